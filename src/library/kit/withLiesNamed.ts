/** Puts the lies behind a violation into its report, because a long trace folds them away. */
import { sameCanonical } from '../../core/base/canonical.ts'
import { choiceText } from '../../core/world/stepWording.ts'
import { brokenFailure, type DriverResult } from './matchers.ts'

const MAX_NAMED = 3

/** Names the Byzantine nodes and their last lies, and lists the step in which the last one arrived. */
export function withLiesNamed(result: DriverResult): DriverResult {
  const verdict = result.verdicts.find((one) => one.kind === 'broken')
  if (verdict === undefined) return result
  const { trace } = verdict
  const traitors = trace.filter((choice) => choice.kind === 'traitor')
  const lies = trace.filter((choice) => choice.kind === 'lie')
  const arrival = trace.findLastIndex(
    (choice) =>
      choice.kind === 'deliver' &&
      lies.some(({ node, to, body }) =>
        sameCanonical([node, to, body], [choice.parcel.from, choice.parcel.to, choice.parcel.body]),
      ),
  )
  const failure = brokenFailure(result.model, verdict)
  const steps = [...traitors, ...lies.slice(-MAX_NAMED)].map((choice) => choiceText(choice))
  const happened = [failure.happened, ...steps].join('; ')
  return { ...result, failure: { ...failure, happened, ...(arrival >= 0 && { namedStep: arrival + 1 }) } }
}
