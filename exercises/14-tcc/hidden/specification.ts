/** The rules of the task, and a monitor that holds the bank to them while apps send it arbitrary requests. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { DOWN_MS } from '../../shared/downtime.ts'

export const rules = {
  reply: {
    says: 'Reply to every request from its handler, with the same `tx`, to the app that sent it.',
    hint: 'Follow every path through the handler. Each one has to send a reply to message.from.',
  },
  reserve: {
    says: 'A new Try reserves `amount` and gets `reserved` if at least that much is available; otherwise it gets `refused`.',
    hint: 'Compare the amount with what is available, and check that your record belongs to exactly this tx. An amount of 0 is a reservation too.',
    section: 'Reserving instead of locking',
    card: 'if none: reserve the amount',
  },
  finish: {
    says: 'A Confirm spends the reservation and a Cancel releases it, and both get `done`.',
    hint: 'Can the bank still find the reservation? Store it under its tx alone, and sync before you reply. An amount of 0 is a reservation too.',
    section: 'Reserving instead of locking',
  },
  duplicate: {
    says: 'A duplicate of a request that succeeded changes nothing, even after a crash. It gets the same reply as the original, unless it is a Try whose purchase has since been confirmed or canceled.',
    hint: 'Look up the record of the purchase before you compare or change any amount.',
    section: 'Idempotence and the fence log',
  },
  emptyRollback: {
    says: 'A Cancel that finds no reservation (an empty rollback) gets `done` and releases nothing.',
    hint: 'Release only what this purchase has actually reserved, not the amount in the request.',
    section: 'Empty rollback',
    card: 'if tried: release the reservation',
  },
  lateTry: {
    says: 'Refuse every Try that arrives after the Cancel for its purchase, even a duplicate of one that got `reserved`.',
    hint: 'Every Cancel has to leave a durable record that never expires and is never deleted, so that a late Try can find it.',
    section: 'The hanging Try',
    card: 'if tried or none',
  },
  mistake: {
    says: 'A Confirm without a reservation, and a Cancel after a Confirm, get `failed` and change nothing.',
    hint: 'Record durably whether each purchase is reserved, confirmed or canceled, and check that first.',
    section: 'Idempotence and the fence log',
  },
  afterMistake: {
    says: 'A later Try is handled as if that request had never arrived.',
    hint: 'A request that fails must not write a record.',
    section: 'Idempotence and the fence log',
  },
  report: {
    says: 'Output `account` at every start and whenever the available amount changes.',
    hint: 'Call ctx.output in start, and in every handler that changes the available amount.',
  },
  amount: {
    says: "Every amount that you output must be correct and already durable, so that a crash can't undo it.",
    hint: 'Write the record and the money under a single sync, output after it, and change the money only when the record changes.',
    section: 'Idempotence and the fence log',
  },
}

type Rule = (typeof rules)[keyof typeof rules]
type Request = { type: 'try' | 'confirm' | 'cancel'; tx: string; amount: number }
type Reply = { type: 'reserved' | 'refused' | 'done' | 'failed'; tx: string }
type Status = 'new' | 'misconfirmed' | 'refused' | 'reserved' | 'confirmed' | 'canceled'
type Outcomes = { readonly [Type in Reply['type'] | 'nothing']?: Status }

/** Returns the rule that governs a request, and the purchase's next status for each legal reply. */
function outcomesOf(type: Request['type'], status: Status, isAffordable: boolean): [Rule, Outcomes] {
  if (type === 'confirm') {
    if (status === 'reserved') return [rules.finish, { done: 'confirmed' }]
    if (status === 'confirmed') return [rules.duplicate, { done: status }]
    return [rules.mistake, { failed: status === 'new' ? 'misconfirmed' : status }]
  }
  if (type === 'cancel') {
    if (status === 'confirmed') return [rules.mistake, { failed: status }]
    if (status === 'canceled') return [rules.duplicate, { done: status }]
    return [status === 'reserved' ? rules.finish : rules.emptyRollback, { done: 'canceled' }]
  }
  if (status === 'canceled') return [rules.lateTry, { refused: status }]
  if (status === 'reserved') return [rules.duplicate, { reserved: status }]
  if (status === 'confirmed') return [rules.duplicate, { reserved: status, refused: status, nothing: status }]
  const rule = status === 'misconfirmed' ? rules.afterMistake : rules.reserve
  if (!isAffordable) return [rule, { refused: 'refused' }]
  return [rule, status === 'refused' ? { reserved: 'reserved', refused: status } : { reserved: 'reserved' }]
}

/** IDs that are easy to confuse with each other, or with a property or disk key. */
const AWKWARD_IDS = [
  't1',
  't10',
  't',
  'T1',
  '',
  't1 ',
  '0',
  '01',
  'constructor',
  'toString',
  'balance',
  'a:b',
]

/** The purchases of a backlog have these requests in turn. Drawing them would make shrinking slow. */
const HISTORIES = [['try', 'cancel'], ['try', 'confirm'], ['cancel'], ['try']] as const

/** A history that explains the bank's behavior so far. A crash inside a handler leaves several candidates. */
interface Candidate {
  /** The status of each purchase once the current request has taken effect. */
  readonly after: readonly Status[]
  /** The statuses without the current request, or null if the bank has revealed that it took effect. */
  readonly before: readonly Status[] | null
  readonly reply: string | null
}

export const specification: Specification<Request, Reply, { type: 'account'; available: number }> = {
  node: 'bank',
  rules,
  sends: {
    reserved: { tx: 'string' },
    refused: { tx: 'string' },
    done: { tx: 'string' },
    failed: { tx: 'string' },
  },
  outputs: { account: { available: 'number' } },
  crashes: true,
  duplicates: true,
  waitsMs: [10, 5000, 100_000],
  restMs: 1,
  downMs: DOWN_MS,
  setup(trial, random) {
    const balance = random.choose([100, 100, 0, 1, 10, 1000, 2 ** 33])
    const count = random.choose([1, 2, 2, 3, 4, 12, 35, 120])
    const ids =
      count > 4 ? Array.from({ length: count }, (_, i) => `t${i + 1}`) : random.sample(AWKWARD_IDS, count)
    const half = Math.floor(balance / 2)
    const amounts = ids.map(() =>
      random.choose(count > 4 ? [1, 0, 2, 9] : [30, 0, 1, 9, 70, balance, balance + 1, half, half]),
    )
    const availableIn = (statuses: readonly Status[]): number =>
      statuses.reduce(
        (left, one, i) => left - (one === 'reserved' || one === 'confirmed' ? amounts[i]! : 0),
        balance,
      )
    let candidates: Candidate[] = [{ after: ids.map(() => 'new'), before: null, reply: null }]
    let pending: { from: string; request: Request; rule: Rule; isAnswered: boolean } | null = null
    let reported: number | null = null
    /** The purchase of the latest request. */
    let latest = 0
    let hasBacklog = count > 4 && random.chance(0.25)

    const settle = (histories: readonly (readonly Status[])[]): void => {
      const distinct = new Map(histories.map((after) => [after.join(), { after, before: null, reply: null }]))
      candidates = [...distinct.values()]
      pending = null
    }
    const deliver = (type: Request['type'], i: number, random: Random): void => {
      latest = i
      trial.deliver(random.choose(['app', 'app2']), { type, tx: ids[i]!, amount: amounts[i]! })
    }
    const send = (type: Request['type'], weight: number) =>
      move(weight, (random) =>
        deliver(type, random.chance(0.6) ? random.integer(0, count - 1) : latest, random),
      )
    /** Sends the request whose reply differs if the bank has lost the purchase's last change. */
    const reveal = (i: number, random: Random): void => {
      const status = candidates[0]!.after[i]
      deliver(status === 'confirmed' ? 'cancel' : status === 'reserved' ? 'confirm' : 'try', i, random)
    }

    return {
      identity: { self: 'bank', peers: ['app', 'app2'], config: { balance } },
      moves: {
        try: send('try', 3),
        confirm: send('confirm', 2),
        cancel: send('cancel', 2),
        // Makes many purchases, and then returns to the oldest ones.
        backlog: move(
          2,
          () => (hasBacklog ? [null] : []),
          (_, random) => {
            hasBacklog = false
            for (const [i, tx] of ids.entries())
              for (const type of HISTORIES[i % HISTORIES.length]!)
                trial.deliver('app', { type, tx, amount: amounts[i]! })
            if (random.chance(0.6)) trial.crash()
            for (const i of [...HISTORIES.keys(), count - 1]) reveal(i, random)
          },
        ),
      },
      probe: (random) => reveal(latest, random),
      mayInterrupt: () => true,
      started() {
        reported = null
      },
      received({ from, body: request }) {
        const i = ids.indexOf(request.tx)
        candidates = candidates.flatMap(({ after: before }) => {
          const [rule, outcomes] = outcomesOf(request.type, before[i]!, request.amount <= availableIn(before))
          pending = { from, request, rule, isAnswered: false }
          return Object.entries(outcomes).map(([reply, status]) => ({
            before,
            after: before.with(i, status),
            reply,
          }))
        })
      },
      sent({ to, body: { type, tx } }) {
        const isAwaited = pending?.from === to && pending.request.tx === tx
        trial.must(
          isAwaited,
          rules.reply,
          `bank sent ${type} for "${tx}" to ${to}, which wasn't waiting for it`,
        )
        const { request, rule } = pending!
        const legal = [...new Set(candidates.map(({ reply }) => reply))].join(' or ')
        // A refusal for lack of money doesn't have to be durable.
        candidates = candidates
          .filter(({ reply }) => reply === type)
          .map((one) => (type === 'refused' ? one : { ...one, before: null }))
        trial.must(
          candidates.length > 0,
          rule,
          `bank replied ${type} to the ${request.type} of "${request.tx}" for ${request.amount}, instead of ${legal}`,
        )
        pending!.isAnswered = true
      },
      emitted({ available }) {
        const correct = availableIn(candidates[0]!.after)
        reported = available
        candidates = candidates.flatMap((one) => {
          if (one.before !== null && availableIn(one.before) === available) return [one]
          return availableIn(one.after) === available ? [{ ...one, before: null }] : []
        })
        trial.must(
          candidates.length > 0,
          pending?.rule ?? rules.amount,
          `bank reported ${available} as available, instead of ${correct}`,
        )
      },
      handled() {
        if (pending?.isAnswered === false) candidates = candidates.filter(({ reply }) => reply === 'nothing')
        trial.must(
          candidates.length > 0,
          rules.reply,
          () => `bank did not reply to the ${pending!.request.type}`,
        )
        const correct = availableIn(candidates[0]!.after)
        settle(candidates.map(({ after }) => after).filter((after) => availableIn(after) === reported))
        trial.must(
          candidates.length > 0,
          rules.report,
          `bank did not report that ${correct} is now available`,
        )
      },
      crashed: () => settle(candidates.flatMap(({ before, after }) => (before ? [before, after] : [after]))),
    }
  },
}
