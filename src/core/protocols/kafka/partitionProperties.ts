/** The properties that the producer and the consumers of a Kafka partition rely on. */
import { type Observation, property } from '../../world/property.ts'

type Output =
  | { readonly type: 'acked'; readonly sequence: number; readonly left: number }
  | { readonly type: 'stored' | 'committed'; readonly sequences: readonly number[] }
  | { readonly type: 'leads'; readonly epoch: number }

/** The acknowledged records, each broker's log, and the newest leader, which is null in the first epoch. */
type Replicas = {
  readonly acked: readonly number[]
  readonly logs: { readonly [broker: string]: readonly number[] }
  readonly leader: string | null
  readonly epoch: number
}

const NO_REPLICAS: Replicas = { acked: [], logs: {}, leader: null, epoch: 0 }

function seeReplicas(fold: Replicas, seen: Observation<Output>): Replicas {
  if (seen.kind !== 'output') return fold
  const { node, body } = seen
  if (body.type === 'stored') return { ...fold, logs: { ...fold.logs, [node]: body.sequences } }
  if (body.type === 'leads' && body.epoch > fold.epoch) return { ...fold, leader: node, epoch: body.epoch }
  if (body.type !== 'acked' || fold.acked.includes(body.sequence)) return fold
  return { ...fold, acked: [...fold.acked, body.sequence].sort((a, b) => a - b) }
}

export const noLostRecord = property<Replicas, Output>({
  name: 'NoLostRecord',
  says: "No lost record: every acknowledged record is in the newest leader's log",
  first: NO_REPLICAS,
  see: seeReplicas,
  judge: {
    kind: 'always',
    broken({ acked, logs, leader }, { names }) {
      const newest = leader ?? names[1]!
      const lost = acked.find((sequence) => !logs[newest]?.includes(sequence))
      return lost === undefined ? null : `m${lost} was acknowledged, but the leader ${newest} doesn't have it`
    },
  },
})

export const twoCopies = property<Replicas, Output>({
  name: 'TwoCopies',
  says: 'Two copies: every acknowledged record is stored on at least two brokers',
  first: NO_REPLICAS,
  see: seeReplicas,
  judge: {
    kind: 'always',
    broken({ acked, logs }) {
      for (const sequence of acked) {
        const [first, second] = Object.keys(logs).filter((name) => logs[name]!.includes(sequence))
        if (second === undefined)
          return `m${sequence} was acknowledged, but ${first === undefined ? 'no broker' : `only ${first}`} has it`
      }
      return null
    },
  },
})

export const inOrderOnce = property<string | null, Output>({
  name: 'InOrderOnce',
  says: 'In order, once: consumers can read only the records that were sent, in order, with no gaps or duplicates',
  first: null,
  see(wrong, seen) {
    if (wrong !== null || seen.kind !== 'output' || seen.body.type !== 'committed') return wrong
    const { sequences } = seen.body
    const offset = sequences.findIndex((one, i) => one !== i + 1)
    return offset < 0
      ? null
      : `consumers find m${sequences[offset]} at offset ${offset}, instead of m${offset + 1}`
  },
  judge: { kind: 'always', broken: (wrong) => wrong },
})

export const producerProgress = property<boolean, Output>({
  name: 'Progress',
  says: 'Progress: every record is eventually acknowledged once the faults stop',
  first: false,
  see: (isDone, seen) =>
    isDone || (seen.kind === 'output' && seen.body.type === 'acked' && seen.body.left === 0),
  judge: {
    kind: 'afterRepair',
    open(isDone, { names }) {
      const node = names[0]!
      const why = `a record from ${node} is never acknowledged`
      return isDone ? [] : [{ node, what: `${node} has all its acknowledgments`, why, state: 'waits' }]
    },
  },
})
