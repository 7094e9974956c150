/** The rules of the task, and a monitor that predicts the one message that each input must produce. */
import {
  canonicalText,
  move,
  type OperationId,
  type Random,
  type Specification,
  type TaskRule,
} from 'splitbrain/checks'
import { plainSlot } from './cluster.ts'

export const rules = {
  crc: {
    says: "A key's slot is the CRC16 of its UTF-8 bytes, modulo 16384.",
    hint: 'Hash every byte that utf8(key) returns, unchanged, and keep the register to 16 bits.',
  },
  tag: {
    says: 'If there is any text between the first `{` and the first `}` after it, hash only that text, the **hash tag**.',
    hint: "Use indexOf('{') and then indexOf('}', open). If either is missing, or the tag is empty, hash the whole key. In a regular expression, a dot doesn't match line breaks.",
  },
  once: {
    says: 'Handle every message at once, and send exactly one message in response.',
    hint: 'Follow every path through the handler. Each one has to call ctx.send or ctx.reply exactly once.',
  },
  follow: {
    says: 'Follow every redirection, however many the read has already had.',
    hint: 'Treat every redirection like the first one: there is no limit, and a server may come up twice.',
  },
  route: {
    says: "For a user's `get`, send `get` with `asking: false` to the server that your table lists for the key's slot.",
    hint: 'The latest MOVED for exactly this slot overrides the initial table, however many slots have moved, and an ASK never does.',
  },
  moved: {
    says: 'After `moved`, update the table for that slot and no other, and send `get` with `asking: false` to the new server.',
    hint: 'Record every MOVED under its slot, even one that follows an ASK or points back to an earlier server.',
  },
  ask: {
    says: 'After `ask`, send `get` with `asking: true` to the named server, and leave the table unchanged.',
    hint: 'An ASK applies to the next request for this key and to nothing else.',
  },
  value: {
    says: 'After `value`, reply to the user who asked for that key, with that value.',
    hint: 'Store from and op under the exact key, and pass the value on unchanged, even if it is empty or null.',
  },
}

type ToClient =
  | { type: 'slot' | 'get'; key: string }
  | { type: 'value'; key: string; value: string | null }
  | { type: 'moved' | 'ask'; key: string; to: string }
type FromClient =
  | { type: 'slot_ok'; slot: number }
  | { type: 'get'; key: string; asking: boolean }
  | { type: 'get_ok'; key: string; value: string | null }

const SLOTS = 16384
/** Keys that share a slot, have adjacent or extreme slots, or are easy to confuse. */
const KEYS = [
  ...['{ann}name', '{ann}town', 'user218', 'user41', 'user41886', 'key3444', 'key7487'],
  ...['', 'foo', 'Foo', 'foo ', 'constructor', 'toString', '0'],
]
const ODD_KEYS = ['foo{}{bar}', '{{a}}b', '}a{b}', 'a{b', '{a}{b}', '{\n}x', '槽', '槽{🔑}']
const CHARACTERS = [...'a{{{}}}B7 .\n$ß槽🔑\0']

const isRedirection = (rule?: TaskRule): boolean => rule === rules.moved || rule === rules.ask

function randomKey(random: Random): string {
  return Array.from({ length: random.choose([1, 3, 5, 8, 50]) }, () => random.choose(CHARACTERS)).join('')
}

/** Adds keys that share a slot with the first ones, and keys with odd braces and characters. */
function withRelatives(keys: readonly string[], random: Random): string[] {
  const twins = keys.slice(0, random.choose([0, 1, 2])).map((key) => `{${key}}.twin`)
  const odd = random.sample(ODD_KEYS, random.choose([0, 1, 3]))
  return [...new Set([...keys, ...twins, ...odd])]
}

export const specification: Specification<ToClient, FromClient, never> = {
  node: 'client',
  rules,
  causes: { ask: rules.ask },
  sends: {
    slot_ok: { slot: 'number' },
    get: { key: 'string', asking: 'boolean' },
    get_ok: { key: 'string', value: 'string?' },
  },
  outputs: {},
  crashes: false,
  duplicates: false,
  waitsMs: [10, 60_000],
  restMs: 60_000,
  calls: 10_000,
  setup(trial, random) {
    const servers = [...'abcdefghijkl'].slice(0, random.choose([2, 3, 3, 12]))
    const count = random.choose([2, 5, 14, 130])
    const keys =
      count > KEYS.length
        ? Array.from({ length: count }, (_, i) => `k${i}`)
        : withRelatives(random.sample(KEYS, count), random)
    const cuts = keys.slice(0, random.integer(0, 5)).map((key) => plainSlot(key) + random.choose([0, 1]))
    const starts = [...new Set([0, ...cuts])].filter((slot) => slot < SLOTS).sort((a, b) => a - b)
    const ranges = starts.map((from, i) => ({
      from,
      to: (starts[i + 1] ?? SLOTS) - 1,
      server: random.choose(servers),
    }))
    const slots = new Map(keys.map((key) => [key, plainSlot(key)]))
    const moved = new Map<number, string>()
    /** For each key that is being read, the user's request and the server that has to respond next. */
    const reads = new Map<string, { readonly op: OperationId | null; server: string }>()
    let expected: { to: string; op: OperationId | null; body: FromClient; rule: TaskRule } | null = null

    const redirect = (key: string, type: 'moved' | 'ask', random: Random): void => {
      const { server } = reads.get(key)!
      trial.deliver(server, { type, key, to: random.choose(servers.filter((other) => other !== server)) })
    }
    const reading = (): string[] => [...reads.keys()]
    const forward = (key: string, to: string, asking: boolean, rule: TaskRule): void => {
      reads.get(key)!.server = to
      expected = { to, op: null, body: { type: 'get', key, asking }, rule }
    }

    return {
      identity: { self: 'app', peers: servers, config: { slots: random.sample(ranges, ranges.length) } },
      moves: {
        slot: move(2, (random) =>
          trial.deliver('ann', {
            type: 'slot',
            key: random.chance(0.3) ? random.choose(keys) : randomKey(random),
          }),
        ),
        get: move(
          4,
          () => keys.filter((key) => !reads.has(key)),
          (key, random) => trial.deliver(random.choose(['ann', 'bob']), { type: 'get', key }),
        ),
        value: move(4, reading, (key, random) => {
          const value = random.choose(['x', null, '', 'y'])
          trial.deliver(reads.get(key)!.server, { type: 'value', key, value })
        }),
        moved: move(2, reading, (key, random) => redirect(key, 'moved', random)),
        ask: move(2, reading, (key, random) => redirect(key, 'ask', random)),
        bounce: move(0.15, reading, (key, random) => {
          const types = random.choose([['moved'], ['ask'], ['moved', 'ask']] as const)
          for (let i = random.choose([12, 12, 110]); i > 0; i--)
            redirect(key, random.choose<'moved' | 'ask'>(types), random)
        }),
        // Several reads of one slot are redirected in turn, so each response may be about an outdated table.
        sameSlot: move(
          1,
          () => keys.filter((key) => !reads.has(key)),
          (key, random) => {
            const group = keys.filter((other) => slots.get(other) === slots.get(key))
            for (const one of group) if (!reads.has(one)) trial.deliver('ann', { type: 'get', key: one })
            for (let n = random.integer(1, 3); n > 0; n--)
              redirect(random.choose(group), random.choose(['moved', 'moved', 'ask'] as const), random)
            trial.deliver(reads.get(key)!.server, { type: 'value', key, value: 'x' })
            trial.deliver('bob', { type: 'get', key })
          },
        ),
        // A resharding moves many slots at once, and the client has to remember all of them.
        reshard: move(0.15, (random) => {
          const idle = keys.filter((key) => !reads.has(key)).slice(0, random.choose([14, 14, 110]))
          for (const isMoving of [true, false])
            for (const key of idle) {
              trial.deliver('ann', { type: 'get', key })
              if (isMoving) redirect(key, 'moved', random)
              trial.deliver(reads.get(key)!.server, { type: 'value', key, value: 'x' })
            }
        }),
      },
      mayInterrupt: () => true,
      received({ from, op, body }) {
        const { key } = body
        const slot = plainSlot(key)
        if (body.type === 'value') {
          const user = reads.get(key)!.op!
          reads.delete(key)
          expected = { to: user.client, op: user, body: { ...body, type: 'get_ok' }, rule: rules.value }
        } else if ('to' in body) {
          if (body.type === 'moved') moved.set(slot, body.to)
          forward(key, body.to, body.type === 'ask', rules[body.type])
        } else if (body.type === 'get') {
          reads.set(key, { op, server: '' })
          const initial = ranges.findLast((range) => range.from <= slot)!.server
          forward(key, moved.get(slot) ?? initial, false, rules.route)
        } else {
          const rule = /[{}]/.test(key) ? rules.tag : rules.crc
          expected = { to: from, op, body: { type: 'slot_ok', slot }, rule }
        }
      },
      sent({ to, op, body }) {
        trial.must(expected !== null, rules.once, `app sent an extra ${body.type} to ${to}`)
        const { rule, ...wanted } = expected!
        expected = null
        if (isRedirection(rule))
          trial.must(
            body.type === 'get',
            rules.follow,
            `app sent ${body.type} instead of following a redirection`,
          )
        const fields = new Map<string, unknown>(Object.entries(body))
        const wrong = Object.entries(wanted.body).find(([field, value]) => fields.get(field) !== value)
        trial.must(
          to === wanted.to,
          rule,
          `app sent ${body.type} to ${to} instead of ${wanted.body.type} to ${wanted.to}`,
        )
        trial.must(
          wrong === undefined,
          rule,
          () =>
            `the ${wrong![0]} of this ${body.type} is ${JSON.stringify(fields.get(wrong![0]))} instead of ${canonicalText(wrong![1])}`,
        )
        trial.must(
          wanted.op === null || op?.n === wanted.op.n,
          rule,
          `app replied to another request of ${to}`,
        )
      },
      handled() {
        trial.must(
          expected === null,
          isRedirection(expected?.rule) ? rules.follow : rules.once,
          () => `app did not send ${expected!.body.type} to ${expected!.to}`,
        )
      },
    }
  },
}
