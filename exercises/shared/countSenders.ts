/** Counts the replies behind a decision, for the headline of a failure. */
import type { Body, ScriptedRun } from 'splitbrain/checks'

/** Returns the number of distinct senders from which `node` has received a message with these scalar fields. */
export function countSenders(
  steps: readonly ScriptedRun['moments'][number][],
  node: string,
  fields: Body,
): number {
  const senders = steps
    .flatMap(({ choice }) => (choice.kind === 'deliver' ? choice.parcel : []))
    .filter(
      ({ to, body }) => to === node && Object.entries(fields).every(([name, value]) => body[name] === value),
    )
    .map(({ from }) => from)
  return new Set(senders).size
}
