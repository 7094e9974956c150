/** The cluster that answers run in: our app, which coordinates purchases, and the learner's bank. */
import { answer, byHand, type Context, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type OperationId, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

type Decision = 'confirm' | 'cancel'

/** A purchase, as the app has it on disk. */
interface Purchase {
  readonly amount: number
  readonly phase: 'trying' | Decision
  /** How often the bank was asked for the reservation. */
  readonly asked: number
  /** True if the bank has executed the decision. */
  readonly over: boolean
}

type ToApp =
  | { readonly type: 'begin'; readonly tx: string; readonly amount: number; readonly ticket: boolean }
  | { readonly type: 'reserved' | 'refused' | 'done' | 'failed'; readonly tx: string }

interface App {
  clients: Map<string, { readonly from: string; readonly op: OperationId | null }>
}

const REPEAT_MS = 200

const read = (ctx: Context, tx: string) => ctx.disk.read<Purchase>(tx)
const bankOf = (ctx: Context) => String(ctx.config['bank'])

function save(ctx: Context, tx: string, purchase: Purchase): void {
  ctx.disk.write(tx, purchase)
  ctx.disk.sync()
  announce(ctx, tx, purchase)
}

function announce(ctx: Context, tx: string, { amount, phase, over }: Purchase): void {
  ctx.output({ type: 'purchase', tx, amount, phase, over, balance: ctx.config['balance']! })
}

function decide(state: App, ctx: Context, tx: string, phase: Decision): void {
  save(ctx, tx, { ...read(ctx, tx)!, phase })
  tell(ctx, tx)
  const client = state.clients.get(tx)
  state.clients.delete(tx)
  if (client !== undefined) ctx.reply(client, { type: 'begin_ok', tx, outcome: phase })
}

function tell(ctx: Context, tx: string): void {
  const { phase, amount } = read(ctx, tx)!
  ctx.send(bankOf(ctx), { type: phase, tx, amount })
  ctx.arm('silence', REPEAT_MS, tx)
}

/** Asks for a reservation up to two times. Without a ticket it cancels at once, so the Cancel can overtake the Try. */
const app = defineNode<App, ToApp>({
  start(ctx) {
    const state: App = { clients: new Map() }
    for (const tx of ctx.disk.keys()) {
      const purchase = read(ctx, tx)!
      announce(ctx, tx, purchase)
      if (purchase.phase === 'trying') decide(state, ctx, tx, 'cancel')
      else if (!purchase.over) tell(ctx, tx)
    }
    return state
  },
  on: {
    begin(state, { from, op, body: { tx, amount, ticket } }, ctx) {
      if (read(ctx, tx) !== null) return
      state.clients.set(tx, { from, op })
      save(ctx, tx, { amount, phase: 'trying', asked: 1, over: false })
      ctx.send(bankOf(ctx), { type: 'try', tx, amount })
      if (ticket) ctx.arm('silence', REPEAT_MS, tx)
      else decide(state, ctx, tx, 'cancel')
    },
    reserved(state, { body: { tx } }, ctx) {
      if (read(ctx, tx)?.phase === 'trying') decide(state, ctx, tx, 'confirm')
    },
    refused(state, { body: { tx } }, ctx) {
      if (read(ctx, tx)?.phase === 'trying') decide(state, ctx, tx, 'cancel')
    },
    done(_state, { body: { tx } }, ctx) {
      const purchase = read(ctx, tx)
      if (purchase === null || purchase.phase === 'trying' || purchase.over) return
      ctx.disarm('silence', tx)
      save(ctx, tx, { ...purchase, over: true })
    },
    // The app goes on asking.
    failed() {},
  },
  timers: {
    silence(state, ctx, arg) {
      const tx = String(arg)
      const purchase = read(ctx, tx)!
      if (purchase.phase !== 'trying') return tell(ctx, tx)
      if (purchase.asked === 2) return decide(state, ctx, tx, 'cancel')
      save(ctx, tx, { ...purchase, asked: 2 })
      ctx.send(bankOf(ctx), { type: 'try', tx, amount: purchase.amount })
      ctx.arm('silence', REPEAT_MS, tx)
    },
  },
})

type Books = {
  readonly balance: number
  /** The available balance that the bank last announced. */
  readonly available: number | null
  readonly purchases: { readonly [tx: string]: { readonly amount: number; readonly state: Counted } }
  readonly wrong: string | null
}

/** Whether the amount of a purchase is missing from what is available: it may be, it has to be, or it must not be. */
type Counted = 'may' | 'yes' | 'no'

const FIRST: Books = { balance: 0, available: null, purchases: {}, wrong: null }

function followBooks(fold: Books, seen: Parameters<Parameters<typeof property<Books>>[0]['see']>[1]): Books {
  if (seen.kind !== 'output') return fold
  if (seen.body.type === 'purchase') {
    const { amount, phase, over, balance } = seen.body
    const state = phase === 'confirm' ? 'yes' : phase === 'cancel' && over === true ? 'no' : 'may'
    const own = { amount: Number(amount), state } as const
    // Own keys only: a purchase may be called __proto__.
    const purchases = Object.fromEntries([...Object.entries(fold.purchases), [String(seen.body['tx']), own]])
    return { ...fold, balance: Number(balance), purchases }
  }
  if (seen.body.type !== 'account') return fold
  const available = Number(seen.body['available'])
  return { ...fold, available, wrong: fold.wrong ?? whyWrong({ ...fold, available }) }
}

/** Why this cannot be available; null if it can. Before the first purchase nothing is known. */
function whyWrong({ balance, available, purchases }: Books): string | null {
  const all = Object.entries(purchases)
  if (available === null || all.length === 0) return null
  if (available < 0 || available > balance) return `the bank has ${available} of ${balance} available`
  const sum = (state: Counted) => all.reduce((n, [, own]) => n + (own.state === state ? own.amount : 0), 0)
  const open = all.flatMap(([, own]) => (own.state === 'may' ? [own.amount] : []))
  if (isSumOfSome(balance - available - sum('yes'), open)) return null
  const words = all.map(
    ([tx, own]) => `${tx === '' ? '(empty)' : tx} takes ${own.amount} and is ${WORDS[own.state]}`,
  )
  return `the bank says that ${available} of ${balance} are available, and that cannot be: ${words.join(', ')}`
}

const WORDS = { yes: 'paid', no: 'cancelled', may: 'not over yet' } as const

function isSumOfSome(sum: number, [first, ...others]: readonly number[]): boolean {
  if (first === undefined) return sum === 0
  return isSumOfSome(sum, others) || isSumOfSome(sum - first, others)
}

/** The announced balance always equals what the purchases have left. */
const rightBooks = property<Books>({
  name: 'RightBooks',
  says: 'Correct balance: paid purchases are deducted from the account, and canceled ones are not',
  first: FIRST,
  see: followBooks,
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

const ends = property<Books>({
  name: 'Ends',
  says: 'Termination: each purchase is eventually paid or canceled, and the account reflects it',
  first: FIRST,
  see: followBooks,
  judge: {
    kind: 'afterRepair',
    open(fold, { names, roleOf }) {
      const node = names.find((name) => roleOf[name] === 'bank')!
      const stale = whyWrong(fold)
      if (stale !== null) return [{ node, what: 'reports what is available', why: stale, state: 'wrong' }]
      return Object.entries(fold.purchases)
        .filter(([, { state }]) => state === 'may')
        .map(([tx]) => ({
          node,
          what: `ends ${tx}`,
          why: `${tx} was cancelled, and the bank has not answered "done"`,
          state: 'reserved',
        }))
    },
  },
})

/** Our app, and the answer's bank. */
export function protocol(): Protocol {
  const { bank } = answer('bank')
  return defineProtocol({
    name: 'tcc',
    says: 'an account that reserves funds, and then spends or releases them',
    cluster: ['app', 'bank'],
    roles: () => ({ app, bank }),
    params: { balance: { default: 100, says: 'the initial balance' } },
    assign(names, { balance = 100 }) {
      const last = names.at(-1)!
      const apps = names.slice(0, -1)
      return {
        ...Object.fromEntries(
          apps.map((name) => [name, { role: 'app', peers: [last], config: { bank: last, balance } }]),
        ),
        [last]: { role: 'bank', peers: apps, config: { balance } },
      }
    },
label: labelBy({ purchase: ({ over, phase }) => (over ? '' : `${phase}`) }, labels.tcc),
    requests: {
      begin: {
        to: 'app',
        fields: { tx: 't1', amount: 30, ticket: true },
        says: 'buys a ticket; with ticket=false there is none, and the purchase is cancelled',
      },
    },
    properties: [rightBooks, ends],
  })
}

export interface ClusterOptions {
  readonly names?: readonly string[]
  readonly balance?: number
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  names = ['app', 'bank'],
  balance = 100,
  properties = ['RightBooks'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names,
    params: { balance },
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

/** A bank that is asked by hand, and not by the purchases of an app. */
export function bank(options: ClusterOptions = {}): ScriptedRun {
  return byHand(cluster({ properties: [], ...options }))
}

/** The last amount that the bank has announced as available; null if it has announced none. */
export function available(run: ScriptedRun): unknown {
  return run.outputs.filter(({ body }) => body.type === 'account').at(-1)?.body['available'] ?? null
}
