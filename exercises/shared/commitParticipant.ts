/**
 * The specification of a two-phase commit participant. The environment plays the coordinator and, with
 * cooperative termination, the other participants.
 */
import { move, type Specification, type TaskRule } from 'splitbrain/checks'
import {
  backlogIds,
  DECISION,
  type Decision,
  participantNames,
  transactionIds,
  VOTE,
  type Votes,
  voteWord,
} from './atomicCommit.ts'
import { DOWN_MS } from './downtime.ts'

type Rules<Name extends string> = { readonly [Key in Name]: TaskRule }
type BasicRules = Rules<'vote' | 'sameVote' | 'inDoubt' | 'apply' | 'final' | 'name'> & {
  readonly ack?: TaskRule
  /** Present only if the node can't count on the coordinator to resend a decision. */
  readonly recovery?: TaskRule
}
type TerminationRules = Rules<'ask' | 'stop' | 'tell' | 'refuse' | 'keepRefusal' | 'recover'>

type Vote = { type: 'vote'; tx: string; yes: boolean }
type Told = { type: 'decision'; tx: string; decision: Decision }
type In = { type: 'prepare' | 'inquire' | 'uncertain'; tx: string } | Told
type Out = Vote | Told | { type: 'inquire' | 'ack'; tx: string }
type Output = Vote | { type: 'decide'; tx: string; decision: Decision }

const CHATTER_MS = 200
const ASK_PEER_MS = 5000
const ASK_COORDINATOR_MS = 20_000
const RECOVERY_MS = 20_000
/** How long an inquiry waits for its answer while the network works. */
const STEP_MS = 50
/** Waiting for long is affordable with at most this many transactions in doubt. */
const FEW_IN_DOUBT = 4
/** The number of new transactions that arrive in a row while another one is in doubt. */
const TRAFFIC = 26

/** The history of one transaction. */
class Transaction {
  /** The outcome that the environment has settled on, and the one that the node has received. */
  planned: Decision | null = null
  outcome: Decision | null = null
  prepares = 0
  wasInquired = false
  /** The first vote and decision that the node revealed, in a message or an output. */
  vote: boolean | null = null
  decision: Decision | null = null
  hasSentVote = false
  hasOutputVote = false
  hasOutputDecision = false
  /** Whether the node has output the decision since it last started. */
  isDecided = false
  /** Whether the node has to remember the decision after a crash. */
  isDurable = false
  isAcknowledged = false
  /** Whether a crash cut a handler short, so that the node may have stored more than it revealed. */
  wasInterrupted = false
  /** Whether such a crash came after the outcome had arrived. */
  wasInterruptedLate = false
  /** Whether the outcome has arrived since the node last started. */
  isTold = false
  /** The nodes that it has asked since a move began to listen. */
  readonly asked = new Set<string>()
  /** The nodes to which it owes an inquiry. Renewing every duty after every handler call would be slow. */
  readonly owed = new Set<string>()

  constructor(readonly id: string) {}

  /** Whether a crash may have come between storing the decision and its output. */
  get mayHaveLostOutput(): boolean {
    return this.wasInterruptedLate || (this.wasInterrupted && this.vote !== true)
  }

  /** Whether a crash may have come between storing a yes and revealing it. */
  get mayHideYes(): boolean {
    return this.wasInterrupted && this.prepares > 0 && (this.decision === null || this.outcome !== null)
  }
}

/** Pass `termination` if the participants have to ask and answer each other. */
export function participantSpecification(
  rules: BasicRules,
  termination: TerminationRules | null,
): Specification<In, Out, Output> {
  return {
    node: 'participant',
    rules: { ...rules, ...termination },
    sends: { vote: VOTE, decision: DECISION, inquire: { tx: 'string' }, ack: {} },
    outputs: { vote: VOTE, decide: DECISION },
    crashes: true,
    duplicates: true,
    waitsMs: [],
    restMs: 0,
    downMs: DOWN_MS,
    calls: termination === null ? 8000 : 13_500,
    setup(trial, random) {
      const [self = '', ...peers] = participantNames(random, [2, 3, 3, 1, 4, termination === null ? 5 : 7])
      const votes = random.choose<Votes>(['yes', 'any', 'any', 'no', 'yes'])
      // Timers use up most calls, so many runs let no time pass and try more crashes instead.
      const isTimeless = random.chance(0.6)
      const extra = Array.from({ length: isTimeless ? 20 : 0 }, (_, i) => `u${i + 1}`)
      const all = [...transactionIds(random), ...extra].map((id) => new Transaction(id))
      const backlog = isTimeless ? backlogIds(random) : []
      const helpers = termination === null ? [] : peers
      /** The input that the node is handling, and whether it has sent a decision to its sender. */
      let input: { from: string; type: In['type']; tx: Transaction; isAnswered: boolean } | null = null
      let isHandling = false
      let isStarting = false
      let crashes = 0

      const find = (id: string): Transaction => {
        const tx = all.find((one) => one.id === id)
        trial.must(tx !== undefined, rules.name, `${self} used the tx "${id}", which it had never received`)
        return tx!
      }
      const ids = (fits: (tx: Transaction) => boolean): string[] => all.filter(fits).map(({ id }) => id)
      const inDoubt = (): string[] => ids((tx) => tx.vote === true && !tx.isDecided)
      const mayBeStarved = (): boolean => !isTimeless && inDoubt().length === 1
      const askDuty = (tx: Transaction, to: string): string => `send inquire for "${tx.id}" to ${to}`
      const notOutputAgain = (tx: Transaction): string =>
        `${self} did not output ${tx.decision} for "${tx.id}" again`

      function revealVote(tx: Transaction, yes: boolean, isOutput: boolean): void {
        const voted = `${self} voted ${voteWord(yes)} on "${tx.id}"`
        trial.must(tx.prepares > 0, rules.vote, `${voted} before it had received prepare`)
        if (tx.vote !== null) {
          const isMoot = !yes && tx.outcome === 'abort' && (termination !== null || !isOutput)
          trial.must(yes === tx.vote || isMoot, rules.sameVote, `${voted} after voting ${voteWord(tx.vote)}`)
          return
        }
        const hasGivenUp = tx.decision === 'abort' && tx.outcome === null
        trial.must(
          !(yes && hasGivenUp),
          termination?.keepRefusal ?? rules.final,
          `${voted} after aborting it`,
        )
        const mayRefuse = votes !== 'yes' || tx.outcome === 'abort' || tx.wasInquired || tx.wasInterrupted
        trial.must(yes ? votes !== 'no' : mayRefuse, rules.vote, `${voted}, but config.votes is '${votes}'`)
        tx.vote = yes
      }

      function revealDecision(tx: Transaction, decision: Decision, verb: string): void {
        const did = `${self} ${verb} ${decision} for "${tx.id}"`
        trial.must((tx.decision ?? decision) === decision, rules.final, `${did} after ${tx.decision}`)
        const mayAbort = decision === 'abort' && tx.vote !== true
        trial.must(
          tx.outcome === decision || mayAbort,
          tx.outcome === null ? rules.inDoubt : (tx.isAcknowledged && rules.ack) || rules.final,
          `${did}, but it had received ${tx.outcome ?? 'no decision'}`,
        )
        tx.decision = decision
      }

      function checkReply({ from, type, tx, isAnswered }: NonNullable<typeof input>): void {
        const isExcused = tx.mayHaveLostOutput && termination === null
        if (type === 'prepare' && tx.prepares === 1 && tx.outcome === null && !tx.wasInquired) {
          trial.must(tx.hasSentVote, rules.vote, `${self} did not send a vote on "${tx.id}" to tm`)
          trial.must(tx.hasOutputVote, rules.vote, `${self} did not output its vote on "${tx.id}"`)
        } else if (type === 'decision' && tx.vote !== null && !isExcused) {
          trial.must(tx.hasOutputDecision, rules.apply, `${self} did not output decide for "${tx.id}"`)
        } else if (type === 'inquire' && termination !== null) {
          const silent = `${self} did not send ${from} a decision for "${tx.id}"`
          if (tx.vote === false || (tx.vote === null && (votes === 'no' || !tx.mayHideYes)))
            trial.must(isAnswered, termination.refuse, silent)
          else if (tx.isDecided) trial.must(isAnswered, termination.tell, silent)
          // After a yes, a decision that hasn't arrived since the restart can only have come from the disk.
          else if (tx.vote && !tx.isTold) trial.must(!isAnswered, termination.recover, notOutputAgain(tx))
        }
      }

      function checkTermination(tx: Transaction, { recover, ask }: TerminationRules): void {
        if (isStarting && tx.isDurable) trial.must(tx.isDecided, recover, notOutputAgain(tx))
        if (tx.isDecided) tx.isDurable ||= tx.decision === 'commit' || tx.outcome === null
        // A participant that voted no may wait for the decision too, but then it has to ask for it.
        if (tx.vote === null || tx.isDecided || (!tx.vote && tx.hasOutputDecision)) return
        for (const to of tx.vote ? ['tm', ...peers] : ['tm']) {
          if (tx.owed.has(to)) continue
          tx.owed.add(to)
          trial.owes(askDuty(tx, to), ask, to === 'tm' ? ASK_COORDINATOR_MS : ASK_PEER_MS)
        }
      }

      const fromHelper = (
        type: 'inquire' | 'uncertain',
        weight: number,
        fits: (tx: Transaction) => boolean,
      ) =>
        move(
          weight,
          () => (helpers.length > 0 ? ids(fits) : []),
          (tx, random) => trial.deliver(random.choose(helpers), { type, tx }),
        )
      const tell = (tx: Transaction): void => {
        tx.planned ??= tx.vote && tx.hasSentVote ? 'commit' : 'abort'
        trial.deliver('tm', { type: 'decision', tx: tx.id, decision: tx.planned })
      }
      const prepareNew = (): Transaction => {
        const tx = new Transaction(`other ${all.length}`)
        all.push(tx)
        trial.deliver('tm', { type: 'prepare', tx: tx.id })
        return tx
      }
      const decide = (weight: number, fits: (tx: Transaction) => boolean) =>
        move(
          weight,
          () => ids(fits),
          (id, random) => {
            const tx = find(id)
            tx.planned ??= tx.vote && tx.hasSentVote ? random.choose<Decision>(['commit', 'abort']) : 'abort'
            trial.deliver(random.choose(['tm', ...helpers]), {
              type: 'decision',
              tx: id,
              decision: tx.planned,
            })
          },
        )

      /** Answers every new inquiry, and requires the node to decide each transaction that it is in doubt about. */
      function recover(rule: TaskRule): void {
        const [crashesBefore, untilMs] = [crashes, trial.now + RECOVERY_MS]
        const open = (): Transaction[] =>
          all.filter((tx) => tx.vote === true && !tx.hasOutputDecision && !tx.mayHaveLostOutput)
        for (const tx of all) tx.asked.clear()
        while (open().length > 0 && crashes === crashesBefore) {
          trial.must(trial.now <= untilMs, rule, () => `${self} did not output decide for "${open()[0]!.id}"`)
          trial.wait(STEP_MS)
          for (const tx of all) if (tx.asked.delete('tm')) tell(tx)
        }
      }

      /** Waits for one round of inquiries, which takes far fewer calls than waiting for the deadlines. */
      function listen(): void {
        const [open, crashesBefore] = [inDoubt().map(find), crashes]
        const untilMs = trial.now + (open.length > FEW_IN_DOUBT ? ASK_PEER_MS : ASK_COORDINATOR_MS)
        const isPending = (tx: Transaction): boolean => tx.asked.size <= peers.length
        for (const tx of open) tx.asked.clear()
        do trial.wait(2 * CHATTER_MS)
        while (trial.now <= untilMs && crashes === crashesBefore && open.some(isPending))
      }

      return {
        identity: { self, peers, others: ['tm'], config: { coordinator: 'tm', votes } },
        moves: {
          prepare: move(
            3,
            () => ids(() => true),
            (tx) => trial.deliver('tm', { type: 'prepare', tx }),
          ),
          // Begins a transaction, and follows up at once if a crash cuts the handler short.
          firstContact: move(
            isTimeless ? 20 : 2,
            () => ids((tx) => tx.prepares === 0 && !tx.wasInquired).slice(0, 1),
            (tx, random) => {
              const contact = (from: string) =>
                trial.deliver(from, { type: from === 'tm' ? 'prepare' : 'inquire', tx })
              contact(random.choose(['tm', 'tm', ...helpers.slice(0, 1)]))
              if (!find(tx).wasInterrupted) return
              for (const from of random.sample(['tm', ...helpers.slice(0, 1)], 2)) contact(from)
            },
          ),
          decision: decide(3, (tx) => tx.prepares > 0),
          // Once everyone has acknowledged a commit, tm may forget it and answer a late inquire with abort.
          forgotten: move(
            4,
            () => ids((tx) => tx.isAcknowledged && tx.outcome === 'commit'),
            (tx, random) => {
              if (random.chance(0.5)) trial.crash()
              trial.deliver('tm', { type: 'decision', tx, decision: 'abort' })
            },
          ),
          // Finishes many transactions, and then returns to the oldest ones.
          backlog: move(
            20,
            () => (backlog.length > 0 ? [null] : []),
            (_, random) => {
              const series = backlog.splice(0).map((id) => new Transaction(id))
              all.push(...series)
              for (const tx of series) {
                trial.deliver('tm', { type: 'prepare', tx: tx.id })
                tell(tx)
              }
              if (random.chance(0.5)) trial.crash()
              for (const { id: tx } of [...series.slice(0, 4), series.at(-1)!]) {
                if (helpers.length > 0) trial.deliver(helpers[0]!, { type: 'inquire', tx })
                trial.deliver('tm', { type: 'prepare', tx })
              }
            },
          ),
          earlyAbort: decide(0.4, (tx) => tx.prepares === 0),
          inquire: fromHelper('inquire', 3, (tx) => tx.prepares > 0 || tx.wasInquired),
          earlyInquire: fromHelper('inquire', 1, (tx) => tx.prepares === 0),
          uncertain: fromHelper('uncertain', 2, (tx) => tx.prepares > 0),
          wait: move(
            4,
            () => (isTimeless ? [] : [10, 450, 1500, ASK_PEER_MS + 1]),
            (ms) => trial.wait(ms),
          ),
          outage: move(
            0.3,
            () => (!isTimeless && inDoubt().length === 1 ? [21_000, 70_000] : []),
            (ms) => trial.wait(ms),
          ),
          // Messages that bring no news must not keep the node from asking.
          chatter: move(
            0.6,
            () => (isTimeless || helpers.length === 0 ? [] : inDoubt()),
            (tx, random) => {
              const type = random.choose(['inquire', 'uncertain', 'prepare'] as const)
              for (let ms = 0; ms <= ASK_PEER_MS; ms += CHATTER_MS) {
                trial.deliver(type === 'prepare' ? 'tm' : helpers[0]!, { type, tx })
                trial.wait(CHATTER_MS)
              }
            },
          ),
          ...(rules.recovery && { recover: move(2, () => recover(rules.recovery!)) }),
          ...(termination && {
            listen: move(2, listen),
            // Neither must other transactions that begin and end, for as long as either deadline lasts.
            traffic: move(
              0.6,
              () => (mayBeStarved() ? [ASK_PEER_MS, ASK_COORDINATOR_MS] : []),
              (ms) => {
                for (let n = 0; n < TRAFFIC; n++) {
                  tell(prepareNew())
                  trial.wait(ms / (TRAFFIC - 1))
                }
              },
            ),
            // Every transaction in doubt needs its inquiries, however many there are, also after a restart.
            pileUp: move(
              0.2,
              () => (mayBeStarved() ? [null] : []),
              () => {
                const pile = Array.from({ length: TRAFFIC }, prepareNew)
                trial.wait(ASK_PEER_MS + 1)
                trial.crash()
                trial.wait(ASK_PEER_MS + 1)
                pile.forEach(tell)
              },
            ),
          }),
        },
        mayInterrupt: () => true,
        started() {
          isHandling = isStarting = true
        },
        fired() {
          isHandling = true
        },
        received({ from, body }) {
          const { type } = body
          const tx = find(body.tx)
          if (body.type === 'decision') {
            tx.outcome ??= body.decision
            tx.isTold = true
          }
          if (type === 'prepare') tx.prepares++
          if (type === 'inquire') tx.wasInquired = true
          input = { from, type, tx, isAnswered: false }
          isHandling = true
        },
        sent({ to, body }) {
          if (body.type === 'vote') {
            const tx = find(body.tx)
            revealVote(tx, body.yes, false)
            tx.hasSentVote ||= to === 'tm'
          } else if (body.type === 'decision') {
            const tx = find(body.tx)
            revealDecision(tx, body.decision, 'sent')
            if (input?.tx === tx && input.from === to) input.isAnswered = true
          } else if (body.type === 'ack') {
            if (rules.ack === undefined || to !== 'tm') return
            const tx = find(body.tx)
            const early = `${self} sent ack for "${tx.id}" while it was in doubt`
            trial.must(tx.outcome !== null || tx.vote !== true, rules.ack, early)
            tx.isAcknowledged ||= tx.outcome !== null
          } else if (termination === null) all.find(({ id }) => id === body.tx)?.asked.add(to)
          else {
            const tx = find(body.tx)
            tx.asked.add(to)
            trial.must(
              !tx.isDecided,
              termination.stop,
              `${self} asked ${to} about "${tx.id}" after deciding it`,
            )
            tx.owed.delete(to)
            trial.done(askDuty(tx, to))
          }
        },
        emitted(output) {
          const tx = find(output.tx)
          if (output.type === 'vote') {
            revealVote(tx, output.yes, true)
            tx.hasOutputVote = true
            return
          }
          revealDecision(tx, output.decision, 'output')
          tx.hasOutputDecision = tx.isDecided = true
          for (const to of tx.owed) trial.done(askDuty(tx, to))
          tx.owed.clear()
        },
        handled() {
          if (input !== null) checkReply(input)
          if (termination !== null) for (const tx of all) checkTermination(tx, termination)
          input = null
          isHandling = isStarting = false
        },
        crashed() {
          crashes++
          for (const tx of all) {
            const isInterrupted = isHandling && (input === null ? tx.prepares > 0 : input.tx === tx)
            tx.wasInterrupted ||= isInterrupted
            tx.wasInterruptedLate ||= isInterrupted && tx.outcome !== null
            tx.isDecided = tx.isTold = false
            tx.owed.clear()
          }
          input = null
        },
      }
    },
  }
}
