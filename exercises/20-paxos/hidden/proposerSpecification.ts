/** The rules for proposers, and a monitor that holds one to them among correct acceptors and rival proposers. */
import { type Environment, move, type Random, type Specification, type Trial } from 'splitbrain/checks'
import { HandlerDuties } from '../../shared/handlerDuties.ts'
import { BIASES, namesOf, newestVote } from '../../shared/paxosAcceptors.ts'
import {
  Evidence,
  label,
  quoted,
  RemoteAcceptors,
  type Reply,
  type Request,
  SLOT,
  VALUE_SETS,
} from '../../shared/singleDecree.ts'
import { waitUntil } from '../../shared/waitUntil.ts'

export const proposerRules = {
  begin: {
    says: 'When the first client asks and you know of no decision, begin a ballot by sending `prepare` to all acceptors.',
    hint: 'Every ballot starts with ctx.broadcast of a prepare, and its number is an integer, 0 or greater.',
    section: 'The two phases of a ballot',
    card: 'fsync `b`, and send PREPARE(`b`) to every acceptor',
  },
  fresh: {
    says: 'Never use a ballot from before a crash.',
    hint: 'Sync each new ballot before you send its prepare. After a restart, ignore the promises for older ballots.',
    section: 'Unique ballot numbers',
    card: 'fsync `b`, and send PREPARE(`b`) to every acceptor',
  },
  accept: {
    says: 'Send `accept` to all acceptors once a majority has promised your ballot, and not before.',
    hint: 'Count distinct acceptors, only for the current ballot, and start each ballot with no promises. A majority is more than half.',
    section: 'The two phases of a ballot',
    card: 'send ACCEPT(`b`, `v`) to every acceptor',
  },
  value: {
    says: 'Propose the value of the highest-ballot vote in those promises, or a value that some client proposed if they report no vote.',
    hint: 'Compare vballot as a number, over the promises of this ballot alone. A vote in ballot 0 or for "" counts too.',
    section: 'Choosing the value to propose',
    card: 'let `v` be the value of the highest-ballot `vote` reported',
  },
  oneValue: {
    says: 'Propose only one value in each ballot.',
    hint: 'Once you have sent accept, neither a late promise nor a new client may change the value of that ballot.',
    section: 'Why Paxos is safe',
  },
  decide: {
    says: "Once a majority has voted in your ballot, call `ctx.output({ type: 'decide', value })`.",
    hint: 'Keep a separate set of voters for each ballot, so that a vote from an older one does not disturb the count.',
    section: 'The two phases of a ballot',
    card: 'once a majority has sent it for the same `b`',
  },
  chosen: {
    says: 'Output and reply only a value that you know to be chosen.',
    hint: 'You need votes from more than half of the acceptors, all in the same ballot. The value is the one in those votes.',
    section: 'The two phases of a ballot',
    card: 'once a majority has sent it for the same `b`',
  },
  reply: {
    says: 'After deciding, reply to every waiting and every later request with the chosen value.',
    hint: 'Keep from and op of every request, because a client can have several. Answer later ones at once, even if the decision is "".',
    section: 'The two phases of a ballot',
  },
  retry: {
    says: 'While a client is waiting, begin a higher ballot at least every 3 seconds.',
    hint: 'Arm the timer whenever a ballot begins, retry with a higher number without a limit, and cap any backoff. If messages rearm or disarm it, it may never fire.',
    section: 'Livelock and leaders',
    card: 'take the next of its own ballot numbers',
  },
  rest: {
    says: 'After deciding, begin no further ballot.',
    hint: 'Disarm the timer when you decide, and check for a decision before a new request or a timer starts a ballot.',
    section: 'Livelock and leaders',
    card: 'once a majority has sent it for the same `b`',
  },
}

type In = Reply | { type: 'propose'; value: string }
type Out = Request | { type: 'propose_ok'; value: string }
type Decide = { type: 'decide'; value: string }
type Hooks = Required<
  Pick<Environment<In, Out, Decide>, 'received' | 'fired' | 'sent' | 'emitted' | 'handled' | 'crashed'>
>

const RETRY_MS = 3000
const RETRY = 'begin a higher ballot'
const rules = proposerRules

/** The messages that the proposer has sent and received since its last start. */
class Life {
  readonly ballots = new Set<number>()
  latest = -1
  /** Whether the latest ballot must go on, because no timer has fired and no higher ballot is known. */
  isBound = false
  highestHeard = -1
  readonly voters = new Set<string>()
  readonly waiting = new Set<string>()
  wasAsked = false
  isDecided = false
}

class Monitor implements Hooks {
  life = new Life()
  /** The ballots that the proposer has begun, including those before a crash. */
  readonly ballots = new Set<number>()
  private readonly evidence = new Evidence()
  private readonly proposed = new Map<number, string>()
  private readonly requested = new Set<string>()
  private readonly duties: HandlerDuties
  private readonly majority: number

  constructor(
    private readonly trial: Trial<In>,
    private readonly self: string,
    private readonly acceptors: readonly string[],
  ) {
    this.duties = new HandlerDuties(trial, self)
    this.majority = (acceptors.length >> 1) + 1
  }

  received({ from, body, op }: Parameters<Hooks['received']>[0]): void {
    const { life, duties } = this
    if (body.type === 'propose') {
      const request = `request ${op!.n} of ${from}`
      this.requested.add(body.value)
      life.waiting.add(request)
      if (life.isDecided) duties.add(`reply to ${request}`, rules.reply)
      else this.trial.owes(RETRY, rules.retry, RETRY_MS)
      if (!life.isDecided && !life.wasAsked && life.latest < 0) duties.add('begin a ballot', rules.begin)
      life.wasAsked = true
      return
    }
    const { type, ballot } = body
    this.evidence.add(from, body)
    life.highestHeard = Math.max(life.highestHeard, ballot)
    if (ballot !== life.latest || !life.isBound || life.highestHeard > ballot || life.isDecided) return
    if (type === 'accepted' && life.voters.add(from).size >= this.majority)
      duties.add(`decide, although a majority has voted in ballot ${ballot}`, rules.decide)
    if (!this.proposed.has(ballot) && this.evidence.promisesFor(ballot).length >= this.majority)
      duties.add(`send accept, although a majority has promised ballot ${ballot}`, rules.accept)
  }

  fired(): void {
    this.life.isBound = false
  }

  sent({ to, body, op }: Parameters<Hooks['sent']>[0]): void {
    if (body.type === 'propose_ok') {
      this.revealed(body.value, `replied ${quoted(body.value)} to ${to}`)
      this.life.waiting.delete(`request ${op?.n} of ${to}`)
      this.duties.done(`reply to request ${op?.n} of ${to}`)
      return
    }
    const { type, ballot } = body
    const isOld = this.ballots.has(ballot) && !this.life.ballots.has(ballot)
    this.trial.must(
      !isOld,
      rules.fresh,
      `${this.self} sent ${type} for ballot ${ballot}, which it began before it crashed`,
    )
    if (type === 'accept') this.sentAccept(ballot, body.value)
    else if (!this.ballots.has(ballot)) this.began(ballot)
    this.duties.done(`send ${type} for ballot ${ballot} to ${to}`)
  }

  emitted({ value }: Decide): void {
    this.revealed(value, `decided ${quoted(value)}`)
    this.duties.done(`decide, although a majority has voted in ballot ${this.life.latest}`)
  }

  handled(): void {
    this.duties.verify()
  }

  crashed(): void {
    this.duties.clear()
    this.life = new Life()
  }

  private began(ballot: number): void {
    const { trial, life, self } = this
    const did = `${self} began ballot ${ballot}`
    trial.must(Number.isInteger(ballot) && ballot >= 0, rules.begin, `${did}, which is not a valid number`)
    trial.must(!life.isDecided, rules.rest, `${did} after it had decided`)
    trial.must(ballot > life.latest, rules.retry, `${did} after ballot ${life.latest}`)
    this.ballots.add(ballot)
    life.ballots.add(ballot)
    life.latest = ballot
    life.isBound = true
    life.voters.clear()
    this.duties.done('begin a ballot')
    for (const to of this.acceptors)
      this.duties.add(`send prepare for ballot ${ballot} to ${to}`, rules.begin)
    trial.done(RETRY)
    if (life.waiting.size > 0) trial.owes(RETRY, rules.retry, RETRY_MS)
  }

  private sentAccept(ballot: number, value: string): void {
    const { trial, majority, evidence } = this
    const did = `${this.self} proposed ${quoted(value)} in ballot ${ballot}`
    const earlier = this.proposed.get(ballot)
    trial.must(
      (earlier ?? value) === value,
      rules.oneValue,
      `${did}, where it had already proposed ${quoted(earlier!)}`,
    )
    if (earlier !== undefined) return
    const promises = evidence.promisesFor(ballot).sort((a, b) => (a.vballot ?? -1) - (b.vballot ?? -1))
    const count = `${promises.length} of ${this.acceptors.length}`
    trial.must(promises.length >= majority, rules.accept, `${did} with promises from ${count} acceptors`)
    // Any majority of the promises will do, and each of these is the newest in one of them.
    const isProposed = this.requested.has(value) || evidence.values.has(value)
    const isSafe = promises
      .slice(majority - 1)
      .some(({ vval }) => (vval === null ? isProposed : vval === value))
    const { vballot, vval } = promises.at(-1)!
    const reason =
      vval === null
        ? 'no client has proposed that'
        : `the newest reported vote is ${quoted(vval)} in ballot ${vballot}`
    trial.must(isSafe || evidence.provesChosen(value, () => majority), rules.value, `${did}, but ${reason}`)
    this.proposed.set(ballot, value)
    this.duties.done(`send accept, although a majority has promised ballot ${ballot}`)
    for (const to of this.acceptors)
      this.duties.add(`send accept for ballot ${ballot} to ${to}`, rules.accept)
  }

  private revealed(value: string, did: string): void {
    const { life, duties } = this
    this.trial.must(
      this.evidence.provesChosen(value, () => this.majority),
      rules.chosen,
      () =>
        `${this.self} ${did} with votes from at most ${this.evidence.mostVotesFor(value)} of ${this.acceptors.length} acceptors in any one ballot`,
    )
    if (life.isDecided) return
    life.isDecided = true
    this.trial.done(RETRY)
    duties.done('begin a ballot')
    duties.done(`send accept, although a majority has promised ballot ${life.latest}`)
    for (const request of life.waiting) duties.add(`reply to ${request}`, rules.reply)
  }
}

export const proposerSpecification: Specification<In, Out, Decide> = {
  node: 'proposer',
  rules,
  sends: {
    prepare: { ballot: 'number' },
    accept: { ballot: 'number', value: 'string' },
    propose_ok: { value: 'string' },
  },
  outputs: { decide: { value: 'string' } },
  crashes: true,
  duplicates: true,
  waitsMs: [10, 300, 900],
  restMs: RETRY_MS + 1,
  calls: 14_000,
  label,
  setup(trial, random) {
    const peers = namesOf('a', random.choose([3, 3, 5, 5, 4, 2, 1, 6, 7]))
    const proposers = random.choose([2, 3, 3, 1, 5, 5, 12])
    const rank = random.integer(0, proposers - 1)
    const values = random.sample(random.choose(VALUE_SETS), 4)
    const self = `p${rank + 1}`
    const majority = (peers.length >> 1) + 1
    const monitor = new Monitor(trial, self, peers)
    const rivalBallots = new Set<number>()
    /**
     * The rivals have to guess which numbers the proposer will never use. If they guess wrong, the run is no
     * longer legal, and the rest of it is ignored.
     */
    let isVoid = false
    const deliver = (from: string, body: In): void => void (isVoid || trial.deliver(from, body))
    const remote = new RemoteAcceptors(peers, deliver)
    const { acceptors } = remote

    const propose = (random: Random): void =>
      deliver(random.choose(['ann', 'bob']), { type: 'propose', value: random.choose(values) })
    const latest = (): number => Math.max(-1, ...monitor.ballots)
    const freeBallots = (offsets: readonly number[]): number[] => {
      const own = latest() < 0 ? rank : latest()
      return offsets
        .map((offset) => own + offset)
        .filter((ballot) => ballot >= 0 && (ballot - own) % proposers !== 0)
        .filter((ballot) => !rivalBallots.has(ballot) && !monitor.ballots.has(ballot))
        .filter((ballot) => acceptors.openTo(ballot).length >= majority)
    }
    /** Usually too few acceptors vote, so that the acceptors disagree and the run goes on. */
    const voterCount = (random: Random): number =>
      random.choose([1, 1, majority - 1, majority - 1, 0, majority])
    const playRival = (ballot: number, random: Random, votes = voterCount(random)): void => {
      rivalBallots.add(ballot)
      const reported = acceptors
        .quorumFor(ballot, majority, random.choose(['none', 'stale', 'stale']), random)
        .flatMap((name) => acceptors.prepare(name, ballot)!)
      const value = newestVote(reported, SLOT)?.command ?? random.choose(values)
      for (const name of acceptors.quorumFor(ballot, votes, random.choose(['none', 'stale']), random))
        remote.handle([name, { type: 'accept', ballot, value }], random.chance(0.4))
    }
    const awaitBallot = (stepMs: number, meanwhile?: () => void): void => {
      const before = latest()
      const isOver = () => latest() !== before || monitor.life.waiting.size === 0 || isVoid
      waitUntil(trial, isOver, { limitMs: RETRY_MS, stepMs }, meanwhile)
    }

    return {
      identity: { self, peers, config: { proposers, rank } },
      moves: {
        ...remote.moves(latest),
        propose: move(2, propose),
        rival: move(2, () => freeBallots([-3, -2, -1, 1, 2, 7]), playRival),
        timeout: move(1, () => awaitBallot(50)),
        wholeBallot: move(5, (random) => {
          if (monitor.life.waiting.size === 0) propose(random)
          else awaitBallot(50)
          for (const ballot of freeBallots([-2, -1])) if (random.chance(0.7)) playRival(ballot, random)
          const promises = random.choose([majority, majority, majority, peers.length, majority - 1])
          remote.playBallot(random, latest(), {
            promises,
            votes: voterCount(random),
            bias: random.choose(BIASES),
          })
        }),
        // An old value has more votes than the newest one, and the proposer sees both.
        conflictingBallots: move(2, (random) => {
          if (monitor.life.waiting.size === 0) propose(random)
          for (const votes of [majority - 1, 1]) {
            awaitBallot(50)
            for (const ballot of freeBallots([-1])) playRival(ballot, random, votes)
          }
          remote.playBallot(random, latest(), {
            promises: majority,
            votes: voterCount(random),
            bias: 'informed',
          })
        }),
        busyClients: move(0.3, (random) => awaitBallot(140, () => propose(random))),
        busyAcceptor: move(
          0.7,
          () => remote.replies.where(() => true),
          ([from, reply]) => awaitBallot(140, () => deliver(from, reply)),
        ),
      },
      mayInterrupt: () => true,
      mayRepeat: ({ body }) => body.type !== 'propose' && !isVoid,
      received: (input) => monitor.received(input),
      fired: () => monitor.fired(),
      sent(message) {
        const { to, body } = message
        isVoid ||= body.type === 'prepare' && rivalBallots.has(body.ballot)
        if (isVoid) return trial.done(RETRY)
        monitor.sent(message)
        if (body.type !== 'propose_ok' && peers.includes(to)) remote.requests.add(to, body)
      },
      emitted: (output) => isVoid || monitor.emitted(output),
      handled: () => isVoid || monitor.handled(),
      crashed: () => monitor.crashed(),
    }
  },
}
