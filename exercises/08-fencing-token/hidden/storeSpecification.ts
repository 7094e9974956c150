/** The rules for the store, and a monitor that tracks every row that could explain its replies. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { DOWN_MS } from '../../shared/downtime.ts'
import { KEYS, WORKERS } from './names.ts'

export const rules = {
  reply: {
    says: 'Reply to every `read` and `write` exactly once, from its handler, with the same `key` and `token`.',
    hint: 'Follow every path through the handler. Each one has to send a reply to message.from.',
  },
  read: {
    says: "A `read` gets the key's current `value`, which is 0 at first.",
    hint: "Store each key's value separately, sync it before you reply, and change it only for a new write that you accept.",
    section: 'The fencing algorithm',
    card: 'reply with `value`',
  },
  fence: {
    says: 'If a larger token has already read or written the key, a new `write` gets `refused` and changes nothing.',
    hint: 'Keep the highest token per key. Raise it on reads as well as writes, never lower it or let it expire, and sync it before you reply. A refused write must leave no record.',
    section: 'Fencing tokens',
  },
  accept: {
    says: 'Otherwise the write is applied and gets `written`.',
    hint: 'Refuse only tokens that are smaller than the highest one of this key, compared as numbers.',
    section: 'The fencing algorithm',
    card: 'atomically set `value`',
  },
  staleRead: {
    says: 'A `read` may be refused too, but only if a larger token has already read or written the key.',
    hint: 'A token equal to the highest one is current, and each key has its own highest token.',
    section: 'The fencing algorithm',
    card: "if `token < highest`: reject the read's `token`",
  },
  retry: {
    says: 'If a `write` that was applied arrives again, it gets `written` and changes nothing, even if others have written since.',
    hint: 'Remember every token that has written this key, in the same sync as the value, and check that before you compare tokens.',
    section: 'The fencing algorithm',
    card: 'if `token` is in `written`',
  },
}

type Rule = (typeof rules)[keyof typeof rules]
type In =
  | { type: 'read'; key: string; token: number }
  | { type: 'write'; key: string; token: number; value: number }
type Out =
  | { type: 'value'; key: string; token: number; value: number }
  | { type: 'written' | 'refused'; key: string; token: number }

interface Row {
  readonly value: number
  readonly highest: number
  readonly written: readonly number[]
}

/** One grant of a key's lock, with the value that its worker writes. */
interface Turn {
  readonly worker: string
  readonly key: string
  readonly token: number
  readonly value: number
}

function rowAfter(row: Row, request: In): Row {
  const { token } = request
  if (token < row.highest) return row
  if (request.type === 'read' || row.written.includes(token)) return { ...row, highest: token }
  return { value: request.value, highest: token, written: [...row.written, token] }
}

/** Returns the rule that governs a reply if the store holds `row`, and the text of a correct reply. */
function expectation(row: Row, { type, token }: In, reply: Out): [Rule, string] {
  const isStale = token < row.highest
  if (type === 'write') {
    if (row.written.includes(token)) return [rules.retry, 'written']
    return isStale ? [rules.fence, 'refused'] : [rules.accept, 'written']
  }
  if (reply.type !== 'refused') return [rules.read, `the value ${row.value}`]
  return [rules.staleRead, isStale ? 'refused' : `the value ${row.value}`]
}

export const specification: Specification<In, Out, never> = {
  node: 'store',
  rules,
  sends: {
    value: { key: 'string', token: 'number', value: 'number' },
    written: { key: 'string', token: 'number' },
    refused: { key: 'string', token: 'number' },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [10, 5000, 100_000],
  restMs: 1,
  downMs: DOWN_MS,
  steadyLoad: { move: 'wholeTurn', gapsMs: [10, 5000], times: 105 },
  calls: 10_000,
  setup(trial, random) {
    const keys = random.sample(KEYS, random.choose([1, 1, 2, 3]))
    const firstToken = random.choose([1, 1, 8, 98, 2 ** 32 - 2])
    const turns: Turn[] = []
    /** The possible rows of each key. A crash inside a handler leaves more than one. */
    const rows = new Map<string, readonly Row[]>(
      keys.map((key) => [key, [{ value: 0, highest: 0, written: [] }]]),
    )
    let pending: { readonly from: string; readonly request: In } | null = null

    function newTurn(key: string, step: number, random: Random): Turn {
      const current = rows.get(key)![0]!.value
      const value = random.chance(0.4) ? random.choose([0, -1, 1, current, current]) : turns.length + 1
      const last = turns.findLast((turn) => turn.key === key)
      const token = last === undefined ? firstToken : last.token + step
      turns.push({ worker: WORKERS[turns.length % WORKERS.length]!, key, token, value })
      return turns.at(-1)!
    }
    const read = ({ worker, key, token }: Turn): void =>
      void trial.deliver(worker, { type: 'read', key, token })
    const write = ({ worker, ...fields }: Turn): void =>
      void trial.deliver(worker, { type: 'write', ...fields })

    return {
      identity: { self: 'store', peers: WORKERS, config: {} },
      moves: {
        grant: move(2, (random) => newTurn(random.choose(keys), random.choose([1, 1, 2, 10]), random)),
        read: move(3, () => turns, read),
        write: move(3, () => turns, write),
        wholeTurn: move(1, (random) => {
          const turn = newTurn(random.choose(keys), 1, random)
          read(turn)
          write(turn)
        }),
        lateWrite: move(1.5, (random) => {
          const late = newTurn(random.choose(keys), 1, random)
          const next = newTurn(late.key, 1, random)
          if (random.chance(0.5)) read(late)
          for (const send of random.choose([[read], [write], [read, write]])) send(next)
          if (random.chance(0.15)) trial.crash()
          write(late)
          read(next)
        }),
        overtakenRetry: move(1, (random) => {
          const turn = newTurn(random.choose(keys), 1, random)
          if (random.chance(0.5)) read(turn)
          write(turn)
          if (random.chance(0.15)) trial.crash()
          const next = newTurn(turn.key, 1, random)
          read(next)
          if (random.chance(0.5)) write(next)
          write(turn)
          read(next)
        }),
      },
      // The read comes last, because it could restore a highest token that the crash has erased.
      probe(random) {
        if (turns.length === 0) return
        const recent = random.choose(turns.slice(-3))
        write(recent)
        write(turns[0]!)
        read(turns.findLast(({ key }) => key === recent.key)!)
      },
      mayInterrupt: () => true,
      received({ from, body: request }) {
        pending = { from, request }
      },
      sent({ to, body: reply }) {
        const { type, key, token } = reply
        const isAwaited =
          pending?.from === to && pending.request.key === key && pending.request.token === token
        trial.must(
          isAwaited,
          rules.reply,
          `store sent ${type} for "${key}" and token ${token} to ${to}, who wasn't waiting for it`,
        )
        const { request } = pending!
        const before = rows.get(key)!
        const got = reply.type === 'value' ? `the value ${reply.value}` : type
        const legal = before.filter((row) => expectation(row, request, reply)[1] === got)
        const [rule, correct] = expectation(before[0]!, request, reply)
        trial.must(
          legal.length > 0,
          rule,
          `the ${request.type} of "${key}" with token ${token} got ${got} instead of ${correct}, when the highest token was ${before[0]!.highest}`,
        )
        rows.set(
          key,
          legal.map((row) => rowAfter(row, request)),
        )
        pending = null
      },
      handled() {
        trial.must(pending === null, rules.reply, () => `store did not reply to the ${pending!.request.type}`)
      },
      crashed() {
        if (pending === null) return
        const { request } = pending
        const { key, token } = request
        // The request had no effect, only raised the highest token, or took full effect.
        const all = rows
          .get(key)!
          .flatMap((row) => [row, rowAfter(row, { type: 'read', key, token }), rowAfter(row, request)])
        rows.set(key, [...new Map(all.map((row) => [JSON.stringify(row), row])).values()])
        pending = null
      },
    }
  },
}
