/** The properties of Zab beyond total order, such as primary order and at-most-once delivery. */
import { property } from '../../world/property.ts'

/**
 * Servers emit `apply { index, zxid, command }`, where `zxid` is `EPOCH.COUNTER`. The index starts again at 1
 * after a restart.
 */

type Last = {
  readonly last: { readonly [node: string]: string }
  readonly wrong: string | null
}

/**
 * If a leader proposes one command before another, no server delivers the second without the first (Junqueira
 * et al. 2011).
 */
export const primaryOrder = property<Last>({
  name: 'PrimaryOrder',
  says: 'Primary order: who applies a command has applied all that the same leader proposed before it',
  first: { last: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'apply' || fold.wrong !== null) return fold
    const zxid = String(seen.body['zxid'])
    const [epoch = 0, counter = 0] = numbersOf(zxid)
    const before = seen.body['index'] === 1 ? undefined : fold.last[seen.node]
    const [lastEpoch = 0, lastCounter = 0] = numbersOf(before ?? '0.0')
    const expected = epoch === lastEpoch ? lastCounter + 1 : 1
    const last = { ...fold.last, [seen.node]: zxid }
    // A leader may open its epoch with a transaction that has counter 0.
    return counter === expected || counter === 0
      ? { ...fold, last }
      : { last, wrong: `${seen.node} applied ${zxid}, but not ${epoch}.${expected} before it` }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

const numbersOf = (zxid: string) => zxid.split('.').map(Number)

type Positions = { readonly places: { readonly [key: string]: number }; readonly wrong: string | null }

/** No command is applied twice. Each distinct command counts as one request, however often it is resent. */
export const appliedOnce = property<Positions>({
  name: 'AppliedOnce',
  says: 'Applied once: no server applies the same command at two places of its history',
  first: { places: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'apply' || fold.wrong !== null) return fold
    const index = Number(seen.body['index'])
    const command = String(seen.body['command'])
    const key = `${command} at ${seen.node}`
    const other = fold.places[key]
    if (other === index) return fold
    return other === undefined
      ? { ...fold, places: { ...fold.places, [key]: index } }
      : { ...fold, wrong: `${seen.node} applied ${command} at ${other}, and again at ${index}` }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

type RequestedCommands = { readonly asked: readonly string[]; readonly wrong: string | null }

/**
 * Claims that no submitted command is ever lost. No protocol can guarantee this, because a leader may crash
 * before it replicates a command.
 */
export const nothingLost = property<RequestedCommands>({
  name: 'NothingLost',
  says: 'Nothing lost: what clients have asked for is in the history of every later leader',
  byName: 'always',
  first: { asked: [], wrong: null },
  see(fold, seen) {
    if (seen.kind === 'invoke')
      return { ...fold, asked: [...new Set([...fold.asked, String(seen.body['command'])])].sort() }
    if (seen.kind !== 'output' || seen.body.type !== 'elected' || fold.wrong !== null) return fold
    const { epoch, commands } = seen.body
    const missing = fold.asked.find((command) => !(commands as readonly string[]).includes(command))
    return missing === undefined
      ? fold
      : { ...fold, wrong: `${seen.node} leads epoch ${String(epoch)}, and ${missing} is not in its history` }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

type Succession = {
  readonly leader: string | null
  readonly isCutOff: boolean
  readonly succeeded: boolean
}

/**
 * Another server can take over as leader. Intended for searches in which the leader is permanently cut off by
 * a network partition.
 */
export const successor = property<Succession>({
  name: 'Successor',
  says: 'Successor: when the leader is cut off, another server can lead without it',
  byName: 'always',
  first: { leader: null, isCutOff: false, succeeded: false },
  see(fold, seen) {
    if (seen.kind === 'disturbance' && seen.what === 'partition') return { ...fold, isCutOff: true }
    if (seen.kind !== 'output' || seen.body.type !== 'elected') return fold
    const isOther = fold.leader !== null && fold.leader !== seen.node
    return { ...fold, leader: seen.node, succeeded: fold.succeeded || (fold.isCutOff && isOther) }
  },
  judge: { kind: 'sometimes', shown: ({ succeeded }) => succeeded },
})
