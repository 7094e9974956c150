/** Finds the steps that explain why a change has not reached a node. */
import type { ScriptedRun } from 'splitbrain/checks'
import type { Blame } from '../../shared/drivenCluster.ts'

/**
 * Names the last write of `key` at a node that isn't `lacking` it, and marks a later message to one that is. The
 * first message that made such a node store something is the most suspect, because it passed over the change.
 */
export function missedChange(run: ScriptedRun, key: string, lacking: readonly string[]): Blame {
  const deliveries = run.moments
    .slice(-run.trace.length)
    .flatMap(({ choice, wrote }, i) =>
      choice.kind === 'deliver' ? { ...choice.parcel, step: i + 1, hasStored: wrote.length > 0 } : [],
    )
  const write = deliveries.findLast(
    ({ to, body }) => ['put', 'delete'].includes(body.type) && body['key'] === key && !lacking.includes(to),
  )
  if (write === undefined) return {}
  const news = deliveries.filter(
    ({ from, to, step }) =>
      step > write.step && lacking.includes(to) && run.model.cluster.names.includes(from),
  )
  const chance =
    news.find(({ hasStored }) => hasStored) ??
    news.findLast(({ body }) => body.type === 'tell') ??
    news.at(-1)
  return { namedStep: write.step, ...(chance && { step: chance.step }) }
}
