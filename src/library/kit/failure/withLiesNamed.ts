/** Puts the inputs and lies behind a violation into its report, because a long trace folds them away. */

import { sameCanonical } from '../../../core/base/canonical.ts'
import { bodyText, type Choice } from '../../../core/world/choice.ts'
import { isInput } from '../../../core/world/inputs.ts'
import type { Model } from '../../../core/world/model.ts'
import { brokenFailure, type DriverResult } from '../matchers.ts'

const MAX_NAMED = 3

/** Names the inputs, the Byzantine nodes and their last lies, and lists the step in which the last one arrived. */
export function withLiesNamed(result: DriverResult): DriverResult {
  const verdict = result.verdicts.find((one) => one.kind === 'broken')
  if (verdict === undefined) return result
  const trace = withoutEmptyWaits(verdict.trace)
  const traitors = trace.flatMap((choice) => (choice.kind === 'traitor' ? choice.node : []))
  const lies = trace.filter((choice) => choice.kind === 'lie')
  const arrival = trace.findLastIndex(
    (choice) =>
      choice.kind === 'deliver' &&
      lies.some(({ node, to, body }) =>
        sameCanonical([node, to, body], [choice.parcel.from, choice.parcel.to, choice.parcel.body]),
      ),
  )
  const failure = brokenFailure(result.model, { ...verdict, trace })
  const steps = [
    ...inputTexts(result.model, trace, traitors),
    ...traitors.map((node) => `${node} was Byzantine`),
    ...lies.slice(-MAX_NAMED).map(lieText),
  ]
  const happened = [failure.happened, ...steps].join('; ')
  return {
    ...result,
    failure: {
      ...failure,
      happened,
      symptom: failure.happened,
      ...(arrival >= 0 && { namedStep: arrival + 1 }),
    },
  }
}

/** The simulator waits before each planned step, even if that step is due at the same time as the previous one. */
function withoutEmptyWaits(trace: readonly Choice[]): readonly Choice[] {
  let reachedUs = 0
  return trace.filter((choice) => {
    if (choice.kind !== 'wait') return true
    const isEmpty = choice.untilUs === reachedUs
    reachedUs = choice.untilUs
    return !isEmpty
  })
}

/** Returns a clause for each input that a correct node had. */
function inputTexts({ protocol }: Model, trace: readonly Choice[], traitors: readonly string[]): string[] {
  const inputs = trace
    .filter((choice) => choice.kind === 'request')
    .filter(({ to, body }) => isInput(protocol, body.type) && !traitors.includes(to))
  return [...Map.groupBy(inputs, ({ body }) => bodyText(body))].map(([input, requests]) => {
    const nodes = requests.map(({ to }) => to).join(', ')
    return `the input of ${nodes} was "${input}"`
  })
}

function lieText({ node, to, instead, body }: Choice & { readonly kind: 'lie' }): string {
  if (body === null) return `${node} withheld "${bodyText(instead!.body)}" from ${to}`
  if (instead === null) return `${node} sent an extra "${bodyText(body)}" to ${to}`
  return `${node} changed a message to ${to} into "${bodyText(body)}"`
}
