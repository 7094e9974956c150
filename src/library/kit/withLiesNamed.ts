/** Puts the lies behind a violation into its report, because a long trace folds them away. */
import { sameCanonical } from '../../core/base/canonical.ts'
import { bodyText, type Choice } from '../../core/world/choice.ts'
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
  const steps = [
    ...traitors.map(({ node }) => `${node} was Byzantine`),
    ...lies.slice(-MAX_NAMED).map(lieText),
  ]
  const happened = [failure.happened, ...steps].join('; ')
  return { ...result, failure: { ...failure, happened, ...(arrival >= 0 && { namedStep: arrival + 1 }) } }
}

function lieText({ node, to, instead, body }: Choice & { readonly kind: 'lie' }): string {
  if (body === null) return `${node} withheld "${bodyText(instead!.body)}" from ${to}`
  if (instead === null) return `${node} sent an extra "${bodyText(body)}" to ${to}`
  return `${node} changed a message to ${to} into "${bodyText(body)}"`
}
