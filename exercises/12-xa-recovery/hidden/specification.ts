/** A monitor that holds one manager to the rules, among databases, operators and other managers' branches. */
import { move, type Random, type Specification, type TaskRule } from 'splitbrain/checks'
import {
  backlogIds,
  DECISION,
  type Decision,
  participantNames,
  transactionIds,
} from '../../shared/atomicCommit.ts'
import { DOWN_MS } from '../../shared/downtime.ts'
import { label } from './cluster.ts'
import { ModelDatabase, type Request, type Response, type Status } from './modelDatabase.ts'
import { rules } from './rules.ts'

type In = Response | { type: 'begin'; order: string }
type Output =
  | { type: 'damage'; tx: string; database: string }
  | { type: 'decide'; tx: string; decision: Decision }
type Packet<Body> = { readonly database: string; readonly body: Body }
type Branch = { readonly database: string; readonly tx: string }

const VOTES_MS = 30_000
const SETTLE_MS = 10_000
/** How long a request may wait for a reachable database. */
const STEP_MS = 25
const ORDER_MS = 400
const LOSS_RATE = 0.15
/** Bounds the requests that one step serves, in case the manager retries without a timer. */
const MAX_REQUESTS = 200
/** Bounds the requests that old lists prompt in one move, because each response may bring another old list. */
const MAX_STALE_REQUESTS = 30
/** Bounds the attached branches of a backlog, because the manager retries each of them in every pass. */
const MAX_ATTACHED = 50
const TX = { tx: 'string' } as const

/** The history of one of the manager's own transactions. The sets contain databases. */
class Transaction {
  /** The first decision that the manager revealed. */
  decision: Decision | null = null
  hasNo = false
  /** Whether the manager has been up ever since `begin`. */
  isLive = true
  readonly yes = new Set<string>()
  readonly saidUnknown = new Set<string>()
  readonly saidByHand = new Set<string>()
  readonly reported = new Set<string>()
  /** What operators have done, by database. */
  readonly byHand = new Map<string, Decision>()

  constructor(
    readonly id: string,
    readonly beganMs: number,
  ) {}

  /** Returns the rule to blame if the manager contradicts its decision. */
  ruleForReversal(): TaskRule {
    if (this.decision === 'abort') return rules.lateVote
    return this.isLive ? rules.unconfirmed : rules.final
  }

  /** Returns the rule to blame if `database` is told to forget damage that hasn't been reported. */
  ruleForLostDamage(database: string): TaskRule {
    if (!this.saidByHand.has(database)) return rules.forget
    return this.reported.size > 0 ? rules.eachDatabase : rules.reportFirst
  }
}

export const specification: Specification<In, Request, Output> = {
  node: 'manager',
  rules,
  sends: { prepare: TX, commit: TX, rollback: TX, forget: TX, recover: {} },
  outputs: { damage: { ...TX, database: 'string' }, decide: DECISION },
  crashes: true,
  duplicates: true,
  waitsMs: [10, 1100, 1100, 4100],
  restMs: 1,
  downMs: DOWN_MS,
  calls: 16_000,
label,
  setup(trial, random) {
    const self = random.choose(['tm1', 'tm1', 'tm', 'tm10'])
    const peers = participantNames(random, [2, 1, 2, 3, 4])
    const databases = peers.map((name) => new ModelDatabase(name))
    const orders = transactionIds(random)
    const backlog = peers.length === 1 ? backlogIds(random, 0.2) : []
    const foreign = [`${self}0/`, `x${self}/`, `tm2/${self}/`, `${self.slice(0, -1)}/`].map(
      (one) => one + orders[0],
    )
    for (const database of databases)
      for (const tx of random.sample(foreign, random.choose([0, 1, 2])))
        database.branches.set(tx, random.choose<Status>(['prepared', 'rolled back by hand']))
    // The branches of two stopped managers fill both ends of one database's lists.
    const stranded = random.chance(0.1) ? random.choose([25, 105]) : 0
    for (let n = 1; n <= stranded; n++)
      for (const owner of ['a', 'z']) databases[0]!.branches.set(`${owner}/o${n}`, 'prepared')
    const own = new Map<string, Transaction>()
    /** Every request and response so far stays available, because it can be delayed or duplicated. */
    const requests: Packet<Request>[] = []
    const responses: Packet<Response>[] = []
    let crashes = 0
    let staleLeft = 0
    /** Whether new orders keep arriving while the network works. */
    let isBusy = false
    /** The transactions about which the manager has to be silent by now. */
    let finished: readonly Transaction[] = []

    const databaseOf = (name: string) => databases.find((one) => one.name === name)
    const isOverdue = (tx: Transaction): boolean => trial.now - tx.beganMs >= VOTES_MS
    const isDue = (tx: Transaction): boolean =>
      tx.decision !== null || !tx.isLive || tx.hasNo || tx.yes.size === peers.length || isOverdue(tx)

    function find(id: string, did: string): Transaction {
      trial.must(own.has(id), rules.foreign, `${did}, which is not one of its transactions`)
      return own.get(id)!
    }

    function reveal(tx: Transaction, decision: Decision, did: string): void {
      const earlier = tx.decision === 'commit' ? 'committed' : 'rolled back'
      trial.must(
        (tx.decision ?? decision) === decision,
        tx.ruleForReversal(),
        `${did}, which it had ${earlier}`,
      )
      const missing = peers.find((peer) => !tx.yes.has(peer))
      if (decision === 'commit')
        trial.must(missing === undefined, rules.commit, `${did} without a yes from ${missing}`)
      else if (tx.decision === null) {
        const mayAbort = tx.hasNo || !tx.isLive || isOverdue(tx)
        trial.must(mayAbort, rules.inProgress, `${did}, which was still in progress`)
      }
      tx.decision = decision
    }

    function checkForget(tx: Transaction, { name, branches }: ModelDatabase): void {
      const did = `${self} told ${name} to forget ${tx.id}`
      const status = branches.get(tx.id) ?? 'ended'
      trial.must(
        status !== 'prepared' && status !== 'attached',
        rules.forget,
        `${did}, which is still prepared`,
      )
      const isHarmless = status === 'ended' || tx.byHand.get(name) === tx.decision || tx.reported.has(name)
      trial.must(isHarmless, tx.ruleForLostDamage(name), `${did} before it had output the damage at ${name}`)
    }

    const respond = ({ database, body }: Packet<Response>) => trial.deliver(database, body)
    function execute({ database, body }: Packet<Request>): Packet<Response> {
      if (body.type === 'forget') checkForget(own.get(body.tx)!, databaseOf(database)!)
      responses.push({ database, body: databaseOf(database)!.execute(body) })
      return responses.at(-1)!
    }

    /** Serves the requests from position `from` on, including new ones, and returns the next position. */
    function serve(from: number, reachable: readonly string[], stale: Random | null): number {
      let next = from
      for (; next < Math.min(requests.length, from + MAX_REQUESTS); next++) {
        if (!reachable.includes(requests[next]!.database)) continue
        const response = execute(requests[next]!)
        respond(response)
        if (response.body.type !== 'settled' || response.body.outcome === 'ok') continue
        if (staleLeft <= 0 || !stale?.chance(0.4)) continue
        const lists = responses.filter(
          (one) => one.database === response.database && one.body.type === 'branches',
        )
        if (lists.length === 0) continue
        const before = requests.length
        respond(stale.choose(lists.slice(0, 3)))
        staleLeft -= requests.length - before
      }
      return next
    }

    /** Serves new requests until `isDone` holds, or until the manager has been up for `ms`. */
    function operate(
      ms: number,
      reachable: readonly string[],
      stale: Random | null,
      isDone = () => false,
    ): void {
      staleLeft = MAX_STALE_REQUESTS
      let [next, seenCrashes, untilMs] = [requests.length, crashes, trial.now + ms]
      while (trial.now < untilMs && !isDone()) {
        trial.wait(STEP_MS)
        if (isBusy && trial.now % ORDER_MS < STEP_MS)
          trial.deliver('bob', { type: 'begin', order: `new ${own.size}` })
        next = serve(next, reachable, stale)
        if (crashes > seenCrashes) [seenCrashes, untilMs] = [crashes, trial.now + ms]
      }
    }

    /** Lets the manager reach these databases, and requires it to settle their branches in time. */
    function settle(reachable: readonly string[], stale: Random | null): void {
      const due = branches((status, tx) => status !== 'attached' && isDue(tx))
      const open = () =>
        due.find(({ database, tx }) => reachable.includes(database) && databaseOf(database)!.isOpen(tx))
      const before = responses.length
      operate(SETTLE_MS, reachable, stale, () => open() === undefined)
      const left = open()
      const status = left && databaseOf(left.database)!.branches.get(left.tx)
      const happened = `${left?.database} was reachable for 10 seconds, but still lists ${left?.tx} as ${status}`
      const wasListed = responses
        .slice(before)
        .some(({ database, body }) => database === left?.database && body.type === 'branches')
      const neglect = wasListed ? rules.everyBranch : rules.settle
      trial.must(status !== 'prepared', neglect, happened)
      const knowsOutcome = left === undefined || own.get(left.tx)!.saidByHand.has(left.database)
      trial.must(left === undefined, knowsOutcome ? rules.byHand : neglect, happened)
    }

    /** Lets the manager settle everything, and then requires it to fall silent. */
    function calm(): void {
      settle(peers, null)
      const done = [...own.values()].filter((tx) => isDue(tx) && !databases.some((one) => one.isOpen(tx.id)))
      operate(SETTLE_MS, peers, null)
      finished = done
      operate(SETTLE_MS / 2, peers, null)
      finished = []
    }

    /** Lists the manager's own branches that are open and fit a condition. */
    function branches(fits: (status: Status, tx: Transaction) => boolean): Branch[] {
      return databases.flatMap((database) =>
        [...own.values()]
          .filter((tx) => database.isOpen(tx.id) && fits(database.branches.get(tx.id)!, tx))
          .map((tx) => ({ database: database.name, tx: tx.id })),
      )
    }
    const withStatus = (wanted: Status) => () => branches((status) => status === wanted)
    const setStatus = (status: Status, { database, tx }: Branch) =>
      databaseOf(database)!.branches.set(tx, status)
    function settleByHand(branch: Branch, random: Random): void {
      const decision = random.choose<Decision>(['abort', 'commit'])
      own.get(branch.tx)!.byHand.set(branch.database, decision)
      setStatus(decision === 'commit' ? 'committed by hand' : 'rolled back by hand', branch)
    }
    function loseResponseToDecision(branch: Branch): void {
      const request = requests.findLast(
        ({ database, body }) =>
          database === branch.database &&
          body.tx === branch.tx &&
          (body.type === 'commit' || body.type === 'rollback'),
      )
      if (request !== undefined) execute(request)
    }
    /** Serves the requests of some passes, but loses some messages, and every response to one type of request. */
    function operateWithLoss(passes: number, random: Random): void {
      const unanswered = random.choose([null, 'forget', 'forget', 'commit', 'rollback'])
      let next = requests.length
      for (let pass = 0; pass < passes; pass++) {
        trial.wait(1100)
        for (const end = next + MAX_REQUESTS; next < Math.min(requests.length, end); next++) {
          if (random.chance(LOSS_RATE)) continue
          const response = execute(requests[next]!)
          if (requests[next]!.body.type !== unanswered && !random.chance(LOSS_RATE)) respond(response)
        }
      }
    }
    const some = (random: Random): string[] => random.sample(peers, peers.length - random.choose([0, 0, 1]))

    return {
      identity: { self, peers, config: {} },
      moves: {
        // Runs the prepare phase. A database or its vote may be late, and the decision isn't delivered yet.
        begin: move(
          5,
          () => orders.filter((order) => !own.has(`${self}/${order}`)).slice(0, 1),
          (order, random) => {
            if (random.chance(0.3)) operate(random.choose([1100, 4100]), peers, null)
            if (random.chance(0.25)) databaseOf(random.choose(peers))!.refuses.add(`${self}/${order}`)
            const from = requests.length
            trial.deliver('ann', { type: 'begin', order })
            const votes = requests
              .slice(from)
              .filter(() => !random.chance(0.08))
              .map(execute)
            for (const vote of random.sample(votes, votes.length)) if (!random.chance(0.1)) respond(vote)
          },
        ),
        // Leaves many branches prepared at once, either committed or orphaned by a crash.
        backlog: move(
          20,
          () => (backlog.length > 0 ? [null] : []),
          (_, random) => {
            const commits = random.chance(0.5)
            for (const order of backlog.splice(0)) {
              const from = requests.length
              trial.deliver('ann', { type: 'begin', order })
              const votes = requests.slice(from).map(execute)
              if (commits) for (const vote of votes) respond(vote)
            }
            // Attached branches stay at the head of the list, and must not hide the one behind them.
            const prepared = withStatus('prepared')().sort((a, b) => (a.tx < b.tx ? -1 : 1))
            const attached = prepared.length < MAX_ATTACHED && random.chance(0.5) ? prepared.slice(0, -1) : []
            for (const branch of attached) setStatus('attached', branch)
            trial.crash()
            settle(peers, null)
            for (const branch of attached) setStatus('prepared', branch)
          },
        ),
        exchange: move(
          4,
          () => requests.filter(({ body }) => body.type !== 'recover'),
          (request, random) => {
            const response = execute(request)
            if (!random.chance(0.3)) respond(response)
          },
        ),
        lateRequest: move(1.5, () => requests, execute),
        lateResponse: move(2, () => responses, respond),
        lateOutcome: move(1.5, () => responses.filter(({ body }) => body.type !== 'branches'), respond),
        byHand: move(2, withStatus('prepared'), settleByHand),
        // Every branch of one transaction meets its own fate, before a pass can settle any of them.
        incident: move(
          4,
          () => [...new Set(withStatus('prepared')().map(({ tx }) => tx))],
          (id, random) => {
            for (const branch of branches((status, tx) => status === 'prepared' && tx.id === id)) {
              const fate = random.choose(['none', 'attached', 'by hand', 'ended'] as const)
              if (fate === 'attached') setStatus('attached', branch)
              else if (fate === 'by hand') settleByHand(branch, random)
              else if (fate === 'ended') loseResponseToDecision(branch)
            }
            if (random.chance(0.4)) trial.crash()
            operateWithLoss(random.choose([1, 2]), random)
            for (const branch of withStatus('attached')())
              if (branch.tx === id && random.chance(0.6)) setStatus('prepared', branch)
            if (random.chance(0.3)) calm()
            else if (random.chance(0.5)) settle(peers, null)
          },
        ),
        attach: move(2, withStatus('prepared'), (branch) => setStatus('attached', branch)),
        detach: move(0.7, withStatus('attached'), (branch) => setStatus('prepared', branch)),
        pass: move(1.5, (random) => operate(random.choose([1100, 2100, 4100]), some(random), random)),
        settle: move(2, (random) => settle(some(random), random)),
        // A vote never arrives, and duplicates of the others must not postpone the timeout.
        missingVote: move(
          1,
          () => [...own.values()].filter((tx) => !isDue(tx) && tx.yes.size > 0).map(({ id }) => id),
          (id, random) => {
            const tx = own.get(id)!
            while (!isDue(tx)) {
              trial.wait(Math.min(SETTLE_MS, tx.beganMs + VOTES_MS - trial.now))
              trial.deliver(random.choose([...tx.yes]), { type: 'prepared', tx: id, yes: true })
            }
            settle(peers, null)
          },
        ),
        rush: move(0.5, () => {
          isBusy = true
          settle(peers, null)
          isBusy = false
        }),
        outage: move(
          0.3,
          () => (branches(() => true).length > 0 ? [VOTES_MS - 1000, VOTES_MS, 70_000] : []),
          (ms) => trial.wait(ms),
        ),
        calm: move(0.25, () => (own.size > 0 ? [null] : []), calm),
      },
      mayRepeat: ({ body }) => body.type !== 'begin',
      mayInterrupt: () => !isBusy && finished.length === 0,
      received({ from, body }) {
        if (body.type === 'begin')
          own.set(`${self}/${body.order}`, new Transaction(`${self}/${body.order}`, trial.now))
        else if (body.type === 'prepared' && body.yes) own.get(body.tx)!.yes.add(from)
        else if (body.type === 'prepared') own.get(body.tx)!.hasNo = true
        else if (body.type === 'settled' && body.outcome === 'unknown')
          own.get(body.tx)!.saidUnknown.add(from)
        else if (body.type === 'settled' && body.outcome !== 'ok') own.get(body.tx)!.saidByHand.add(from)
      },
      sent({ to, body }) {
        const database = databaseOf(to)
        if (database === undefined) return
        requests.push({ database: to, body })
        if (body.type === 'recover') return
        const did = `${self} sent ${to} ${body.type} for ${body.tx}`
        const tx = find(body.tx, did)
        if (body.type === 'prepare') return
        trial.must(!finished.includes(tx), rules.quiet, `${did}, which had been settled for over 10 seconds`)
        if (body.type === 'forget') checkForget(tx, database)
        else if (body.type === 'commit') reveal(tx, 'commit', did)
        // An old list can prompt a rollback after the commit has left the log, but it finds no branch.
        else if (tx.decision !== 'commit' || database.isOpen(tx.id)) {
          const trustedUnknown = tx.decision === 'commit' && tx.saidUnknown.has(to)
          trial.must(
            !trustedUnknown,
            rules.unknown,
            `${did}, which it had committed. ${to} answered unknown, but still has the branch`,
          )
          reveal(tx, 'abort', did)
        }
      },
      emitted(output) {
        const did = `${self} output ${output.type === 'damage' ? 'damage' : output.decision} for ${output.tx}`
        const tx = find(output.tx, did)
        if (output.type === 'decide') return reveal(tx, output.decision, did)
        const byHand = tx.byHand.get(output.database)
        const isDamage = byHand !== undefined && byHand !== tx.decision
        trial.must(
          isDamage,
          rules.damage,
          `${did} at ${output.database}, where nobody contradicted its decision`,
        )
        tx.reported.add(output.database)
      },
      crashed() {
        crashes++
        finished = []
        for (const tx of own.values()) tx.isLive = false
      },
    }
  },
}
