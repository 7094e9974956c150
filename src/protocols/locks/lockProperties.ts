/** The properties of updates under a lock: none is lost, and each is made in the end. */
import type { Body } from '../../node/node.ts'
import { property } from '../../world/property.ts'

/**
 * Needs outputs `wrote` with the new `value`, the one `before`, and the one that was `read`. Without `read`, the update has added one
 * to what it has read.
 */
export const noLostUpdate = property<string | null>({
  name: 'NoLostUpdate',
  says: 'No lost update: whoever writes has read the newest value',
  first: null,
  see(lost, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'wrote' || lost !== null) return lost
    const before = Number(seen.body['before'] ?? 0)
    const read = Number(seen.body['read'] ?? Number(seen.body['value']) - 1)
    return read === before ? null : `somebody who had read ${read} has overwritten ${before}`
  },
  judge: { kind: 'always', broken: (lost) => lost },
})

/** Needs outputs `wrote` that say how many rows are `notZero`. Each row is a doctor, and 1 means that he is on call. */
export const noWriteSkew = property<boolean>({
  name: 'NoWriteSkew',
  says: 'No write skew: a rule about several rows holds, although each transaction writes only one; here, somebody is on call',
  first: false,
  see: (fold, seen) =>
    fold || (seen.kind === 'output' && seen.body.type === 'wrote' && seen.body['notZero'] === 0),
  judge: { kind: 'always', broken: (fold) => (fold ? 'nobody is on call' : null) },
})

/** Needs outputs `worked` of workers that have the lock `left` times more to take. */
export const workersProgress = property<{ readonly [worker: string]: number }>({
  name: 'Progress',
  says: 'Progress: every worker does what it needs the lock for in the end, once all is repaired and no more faults come',
  first: {},
  see: (fold, seen) =>
    seen.kind === 'output' && seen.body.type === 'worked'
      ? { ...fold, [seen.node]: Number(seen.body['left']) }
      : fold,
  judge: {
    kind: 'afterRepair',
    open: (fold, { names, roleOf }) =>
      names
        .filter((name) => roleOf[name] === 'worker' && fold[name] !== 0)
        .map((node) => ({
          node,
          what: `${node} has done its work`,
          why: `${node} never gets its turn`,
          state: 'waits',
        })),
  },
})

/** What a picture says of an output `worked`. */
export const doneLabel = ({ left }: Body): string => (left === 0 ? 'done' : `${String(left)} more to do`)

type Beliefs = { readonly until: { readonly [worker: string]: number }; readonly two: string | null }

/**
 * Needs outputs `holds` with the times `fromMs` and `untilMs` of the worker's own clock, and `worked` when it gives the lock back. It compares
 * the clocks of workers, so they have to be right. A worker that is paused goes on believing, and no lock can help that.
 */
export const singleBelief = property<Beliefs>({
  name: 'SingleBelief',
  says: 'Single belief: no two workers think at the same time, each by its own clock, that they have the lock',
  first: { until: {}, two: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || fold.two !== null) return fold
    const { [seen.node]: _, ...others } = fold.until
    if (seen.body.type === 'worked') return { ...fold, until: others }
    if (seen.body.type !== 'holds') return fold
    const fromMs = Number(seen.body['fromMs'])
    const other = Object.keys(others).find((worker) => others[worker]! > fromMs)
    const until = { ...others, [seen.node]: Number(seen.body['untilMs']) }
    if (other === undefined) return { ...fold, until }
    return { until, two: `${seen.node} has the lock, and so has ${other}, until ${others[other]} ms` }
  },
  judge: { kind: 'always', broken: ({ two }) => two },
})
