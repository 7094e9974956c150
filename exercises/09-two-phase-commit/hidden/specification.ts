/** The specifications of both roles. The coordinator runs against participants that keep their votes. */
import { move, type OperationId, type Specification, type TaskRule } from 'splitbrain/checks'
import {
  backlogIds,
  DECISION,
  type Decision,
  participantNames,
  transactionIds,
} from '../../shared/atomicCommit.ts'
import { participantSpecification } from '../../shared/commitParticipant.ts'
import { DOWN_MS } from '../../shared/downtime.ts'
import { keepAsking, participantRules, coordinatorRules as rules } from './rules.ts'

type FromParticipant = { type: 'inquire' | 'ack'; tx: string } | { type: 'vote'; tx: string; yes: boolean }
type In = { type: 'begin'; tx: string } | FromParticipant
type Out = { type: 'prepare'; tx: string } | { type: 'decision' | 'begin_ok'; tx: string; decision: Decision }
type Output = { type: 'decide'; tx: string; decision: Decision }

const ROUND_TRIP_MS = 60
const DECIDE_MS = 5000
const ANSWER_MS = 3000
const CHATTER_MS = 200

/** The history of one transaction. The sets contain participants. */
class Transaction {
  /** The client's request, or null if there hasn't been one. */
  request: { readonly op: OperationId | null; readonly atMs: number } | null = null
  /** Whether the coordinator has been up ever since the request. */
  isLive = false
  /** The first decision that the coordinator revealed. */
  decision: Decision | null = null
  hasOutput = false
  hasNo = false
  readonly asked = new Set<string>()
  readonly yes = new Set<string>()
  readonly told = new Set<string>()
  readonly acknowledged = new Set<string>()

  constructor(
    readonly id: string,
    /** The participants that vote no. */
    readonly opponents: readonly string[],
  ) {}
}

export const participant = participantSpecification(participantRules, null)
/** For an answer whose coordinator doesn't resend its decisions. */
export const askingParticipant = participantSpecification({ ...participantRules, recovery: keepAsking }, null)

export const coordinator: Specification<In, Out, Output> = {
  node: 'coordinator',
  rules,
  sends: { prepare: { tx: 'string' }, decision: DECISION, begin_ok: DECISION },
  outputs: { decide: DECISION },
  crashes: true,
  duplicates: true,
  waitsMs: [10, 10, 45, 45, 250, 1500, DECIDE_MS + 1],
  restMs: DECIDE_MS + 1,
  downMs: DOWN_MS,
  calls: 8000,
  setup(trial, random) {
    const peers = participantNames(random, [2, 3, 2, 1, 4, 7])
    const draw = (id: string) => new Transaction(id, random.sample(peers, random.choose([0, 0, 0, 1, 2])))
    const planned = transactionIds(random).map(draw)
    /** A transaction that no client ever begins. */
    const unknown = new Transaction(`${planned[0]!.id}9`, [])
    const all = [...planned, unknown]
    const backlog = peers.length <= 2 ? backlogIds(random) : []
    /** The transaction of the input that the node is handling. */
    let current: Transaction | null = null

    const find = (id: string, rule: TaskRule = rules.final): Transaction => {
      const tx = all.find((one) => one.id === id)
      trial.must(tx !== undefined, rule, `tm named the transaction "${id}", which doesn't exist`)
      return tx!
    }
    const tellDuty = (tx: Transaction, to: string): string => `send ${to} the decision for "${tx.id}"`
    const voteOf = ({ id, opponents }: Transaction, from: string): FromParticipant => ({
      type: 'vote',
      tx: id,
      yes: !opponents.includes(from),
    })
    const begin = (tx: string, client: string) => trial.deliver(client, { type: 'begin', tx })
    const unbegun = (): string[] => planned.flatMap(({ id, request }) => (request ? [] : [id])).slice(0, 1)
    /** A move that delivers one of the messages that `messages` lists for a participant. */
    const fromParticipant = (
      weight: number,
      messages: (tx: Transaction, from: string) => FromParticipant[],
    ) =>
      move(
        weight,
        () =>
          planned.flatMap((tx) =>
            [...tx.asked].flatMap((from) => messages(tx, from).map((body) => ({ from, body }))),
          ),
        ({ from, body }) => trial.deliver(from, body),
      )

    function reveal(tx: Transaction, decision: Decision, verb: string): void {
      const did = `tm ${verb} ${decision} for "${tx.id}"`
      trial.must((tx.decision ?? decision) === decision, rules.final, `${did} after ${tx.decision}`)
      if (tx.decision !== null) return
      const missing = peers.filter((peer) => !tx.yes.has(peer))
      if (decision === 'commit')
        trial.must(missing.length === 0, rules.commit, `${did} without a yes from ${missing.join(' and ')}`)
      else if (tx.isLive && !tx.hasNo) {
        const ms = Math.round(trial.now - tx.request!.atMs)
        trial.must(ms > ROUND_TRIP_MS, rules.patience, `${did} after ${ms} ms, although nobody had voted no`)
      }
      // A transaction that hasn't begun yet can't be decided.
      if (tx.request === null && tx !== unknown) return
      tx.decision = decision
      trial.done(`decide "${tx.id}"`)
      if (!tx.isLive) return
      const leftMs = Math.max(0, tx.request!.atMs + DECIDE_MS - trial.now)
      for (const peer of tx.yes) trial.owes(tellDuty(tx, peer), rules.finish, leftMs)
    }

    return {
      identity: { self: 'tm', peers, config: {} },
      moves: {
        begin: move(3, unbegun, (tx, random) => begin(tx, random.choose(['ann', 'bob']))),
        preparePhase: move(2, unbegun, (id, random) => {
          const tx = find(id)
          begin(id, 'ann')
          trial.wait(random.choose([0, ROUND_TRIP_MS]))
          for (const from of random.sample([...tx.asked], peers.length - random.choose([0, 0, 1])))
            trial.deliver(from, voteOf(tx, from))
        }),
        vote: fromParticipant(6, (tx, from) => (tx.yes.has(from) ? [] : [voteOf(tx, from)])),
        inquire: fromParticipant(4, ({ id, opponents }, from) =>
          opponents.includes(from) ? [] : [{ type: 'inquire', tx: id }],
        ),
        ack: fromParticipant(2, ({ id, told }, from) => (told.has(from) ? [{ type: 'ack', tx: id }] : [])),
        // Some participants acknowledge, possibly twice, and one that hasn't is still in doubt.
        commitPhase: move(
          2,
          () => planned.flatMap(({ id, told }) => (told.size > 0 ? [id] : [])),
          (id, random) => {
            const { told, asked, acknowledged, opponents } = find(id)
            const silent = [...asked].filter((from) => !acknowledged.has(from) && !opponents.includes(from))
            const [slow] = random.sample(silent, 1)
            for (const from of [...told].filter((one) => one !== slow))
              for (let n = random.choose([1, 2]); n > 0; n--) trial.deliver(from, { type: 'ack', tx: id })
            if (random.chance(0.3)) trial.crash()
            if (slow !== undefined) trial.deliver(slow, { type: 'inquire', tx: id })
          },
        ),
        unknown: move(0.3, (random) =>
          trial.deliver(random.choose(peers), { type: 'inquire', tx: unknown.id }),
        ),
        // Neither new transactions nor duplicates may postpone a timeout.
        chatter: move(
          0.5,
          () => planned.flatMap((tx) => (tx.isLive && tx.decision === null ? [tx.id] : [])),
          (id, random) => {
            const tx = find(id)
            const voter = [...tx.yes][0]
            const kind = voter === undefined ? 'begin' : random.choose(['begin', 'vote', 'inquire'] as const)
            for (let ms = 0; ms <= DECIDE_MS && tx.isLive && tx.decision === null; ms += CHATTER_MS) {
              if (kind === 'begin') {
                all.push(new Transaction(`other ${all.length}`, []))
                begin(all.at(-1)!.id, 'bob')
              } else trial.deliver(voter!, kind === 'vote' ? voteOf(tx, voter!) : { type: kind, tx: id })
              trial.wait(CHATTER_MS)
            }
          },
        ),
        // Commits many transactions, and then returns to the oldest ones.
        backlog: move(
          10,
          () => (backlog.length > 0 ? [null] : []),
          (_, random) => {
            const series = backlog.splice(0).map((id) => new Transaction(id, []))
            all.push(...series)
            const unacknowledged = [...series.slice(0, 2), series.at(-1)!]
            for (const tx of series) {
              begin(tx.id, 'bob')
              for (const from of [...tx.asked]) trial.deliver(from, voteOf(tx, from))
              if (unacknowledged.includes(tx)) continue
              for (const from of [...tx.told]) trial.deliver(from, { type: 'ack', tx: tx.id })
            }
            if (random.chance(0.5)) trial.crash()
            for (const { id } of unacknowledged) trial.deliver(peers[0]!, { type: 'inquire', tx: id })
          },
        ),
        outage: move(0.05, () => trial.wait(70_000)),
      },
      mayRepeat: ({ body }) => body.type !== 'begin',
      mayInterrupt: () => true,
      received({ from, body, op }) {
        const tx = find(body.tx)
        current = tx
        if (body.type === 'begin') {
          tx.request = { op, atMs: trial.now }
          tx.isLive = true
          trial.owes(`output decide for "${tx.id}"`, rules.finish, DECIDE_MS)
          trial.owes(`reply to the begin of "${tx.id}"`, rules.finish, DECIDE_MS)
        } else if (body.type === 'vote') {
          if (body.yes) tx.yes.add(from)
          else tx.hasNo = true
        } else if (body.type === 'ack') {
          tx.acknowledged.add(from)
          trial.done(tellDuty(tx, from))
        } else if (tx === unknown) trial.owes(tellDuty(tx, from), rules.unknown, ANSWER_MS)
        else if (tx.decision === null && !tx.isLive) trial.owes(`decide "${tx.id}"`, rules.resume, DECIDE_MS)
        else if (tx.decision !== null && !tx.acknowledged.has(from))
          trial.owes(tellDuty(tx, from), rules.inquire, ANSWER_MS)
      },
      sent({ to, body, op }) {
        const tx = find(body.tx, body.type === 'prepare' ? rules.prepare : rules.final)
        if (body.type === 'prepare') {
          if (peers.includes(to)) tx.asked.add(to)
        } else if (body.type === 'decision') {
          const mayBeForgotten = body.decision === 'abort' && tx.acknowledged.size === peers.length
          if (!mayBeForgotten) reveal(tx, body.decision, 'sent')
          tx.told.add(to)
          trial.done(tellDuty(tx, to))
        } else {
          const awaited = tx.request?.op
          const isAwaited = to === awaited?.client && op?.n === awaited.n
          trial.must(
            isAwaited,
            rules.finish,
            `tm sent begin_ok for "${tx.id}", but not as a reply to its begin`,
          )
          reveal(tx, body.decision, 'replied')
          trial.done(`reply to the begin of "${tx.id}"`)
        }
      },
      emitted({ tx: id, decision }) {
        const tx = find(id)
        reveal(tx, decision, 'output')
        tx.hasOutput = true
        trial.done(`output decide for "${id}"`)
      },
      handled() {
        const tx = current
        current = null
        if (!tx?.isLive || tx.hasOutput) return
        const unasked = peers.filter((peer) => !tx.asked.has(peer)).join(' and ')
        trial.must(unasked === '', rules.prepare, `tm did not send prepare for "${tx.id}" to ${unasked}`)
        trial.must(!tx.hasNo, rules.no, `tm received a no on "${tx.id}" and did not output abort`)
        trial.must(
          tx.yes.size < peers.length,
          rules.commit,
          `tm has every yes on "${tx.id}" and did not output commit`,
        )
      },
      crashed() {
        current = null
        for (const tx of all) tx.isLive = false
      },
    }
  },
}
