/** The messages of the task, and the effect that each input has on one shard of a correct server. */
import { type Rule, rules } from './rules.ts'

type Row = { key: string; value: number }
type Session = { client: string; seq: number; value: number }
export type Data = { rows: Row[]; sessions: Session[] }

export type Add = { type: 'add'; shard: string; key: string; amount: number; seq: number }
type Install = { type: 'install'; shard: string; epoch: number } & Data
type Installed = { type: 'installed'; shard: string; epoch: number }
export type In = Add | Install | Installed | { type: 'move'; shard: string; epoch: number; to: string }
export type Out =
  | Install
  | Installed
  | { type: 'moved'; shard: string; epoch: number }
  | { type: 'ok'; shard: string; seq: number; value: number }
  | { type: 'wrong_owner'; shard: string; seq: number }

export type Shard = Data & {
  isServing: boolean
  epoch: number
  /** The sessions that reads have replaced or made since their client's last write. A `seq` of 0 stands for none. */
  unsettled?: readonly Session[]
}

const sessionOf = ({ sessions }: Data, from: string): Session | undefined =>
  sessions.find(({ client }) => client === from)

/** Returns the shard after an input. Applying the same input again changes nothing. */
export function shardAfter(shard: Shard, from: string, body: In): Shard {
  if (body.type !== 'add') {
    if (body.type === 'installed' || body.epoch <= shard.epoch) return shard
    const { rows, sessions } = body.type === 'install' ? body : shard
    const isServing = body.type === 'install'
    return { ...(!isServing && shard), rows, sessions, epoch: body.epoch, isServing }
  }
  const { key, seq, amount } = body
  if (!shard.isServing || seq <= (sessionOf(shard, from)?.seq ?? 0)) return shard
  const value = (shard.rows.find((row) => row.key === key)?.value ?? 0) + amount
  return {
    ...shard,
    rows: [...shard.rows.filter((row) => row.key !== key), { key, value }],
    sessions: [...shard.sessions.filter(({ client }) => client !== from), { client: from, seq, value }],
  }
}

/** Returns the states that an input may lead to. A read needn't update its client's session. */
export function shardsAfter(shard: Shard, from: string, body: In): Shard[] {
  const after = shardAfter(shard, from, body)
  if (body.type !== 'add' || after === shard) return [after]
  const { unsettled = [] } = shard
  if (body.amount !== 0) return [{ ...after, unsettled: unsettled.filter(({ client }) => client !== from) }]
  const both = [after, shard]
  const sessions = both.map((one) => sessionOf(one, from) ?? { client: from, seq: 0, value: 0 })
  return both.map((one) => ({ ...one, unsettled: [...unsettled, ...sessions] }))
}

/** Returns the states after a crash, which may undo a read's update of this client's session even if it has shown. */
export function shardsAfterCrash(shard: Shard, from: string): Shard[] {
  const others = shard.sessions.filter(({ client }) => client !== from)
  const restored = (shard.unsettled ?? [])
    .filter(({ client }) => client === from)
    .map((session) => ({ ...shard, sessions: session.seq === 0 ? others : [...others, session] }))
  return [shard, ...restored]
}

/** Returns whether `got` is a correct reply to an `add`. */
export function isCorrectReply(shard: Shard, from: string, add: Add, got: string): boolean {
  const current = shard.rows.find(({ key }) => key === add.key)?.value ?? 0
  const isFreshRead = shard.isServing && add.amount === 0 && got === `ok ${current}`
  return isFreshRead || [null, got].includes(replyTo(shard, from, add)[1])
}

/** Returns the rule that governs an `add`, and its correct reply. Null means that any reply or none will do. */
export function replyTo(shard: Shard, from: string, add: Add): readonly [Rule, string | null] {
  if (!shard.isServing) return [rules.reject, 'wrong_owner']
  const last = sessionOf(shard, from)?.seq ?? 0
  if (add.seq < last) return [rules.old, null]
  const { value } = sessionOf(shardAfter(shard, from, add), from)!
  return [add.seq === last ? rules.retry : rules.apply, `ok ${value}`]
}

/** Describes a shard's data, ignoring order and counters that are 0. */
export function describe({ rows, sessions }: Data): string {
  const counters = rows.filter(({ value }) => value !== 0).map(({ key, value }) => `"${key}"=${value}`)
  const latest = sessions.map(({ client, seq, value }) => `${client} #${seq}=${value}`)
  return `counters [${counters.sort().join(', ')}] and sessions [${latest.sort().join(', ')}]`
}
