/** Drives one replica through generated views, among correct and Byzantine peers, while a monitor watches it. */
import { type Environment, move, pbft, type Random, type Specification } from 'splitbrain/checks'
import { Committee, type Execute, type In, type Out, type Proposal } from './committee.ts'
import { lies } from './lies.ts'
import { Monitor } from './monitor.ts'
import { type Fate, Peers } from './peers.ts'
import { rules } from './rules.ts'

const PROPOSAL = { view: 'number', seq: 'number', command: 'string' } as const
const SIGNED = { ...PROPOSAL, signature: 'string' } as const
const REPORT = {
  by: 'string',
  view: 'number',
  certificates: [{ ...PROPOSAL, signatures: [{ by: 'string', signature: 'string' }] }],
  signature: 'string',
} as const

/** Commands whose alphabetical order differs from their order of arrival, and commands that are easy to mishandle. */
const COMMANDS = [
  ['C', 'B', 'A', 'D'],
  ['', 'A', '1', 'A:1'],
]
const FATES: readonly Fate[] = ['arrives', 'arrives', 'arrives', 'arrives', 'arrives', 'delayed', 'lost']

type Operation = Parameters<NonNullable<Environment['sent']>>[0]['op']
const nameOf = (op: Operation): string => `${op?.client}.${op?.n}`

export const specification: Specification<In, Out, Execute> = {
  node: 'replica',
  rules,
  sends: {
    prePrepare: SIGNED,
    prepare: SIGNED,
    commit: PROPOSAL,
    viewChange: REPORT,
    newView: { view: 'number', changes: [REPORT], proposals: [SIGNED] },
    request: { command: 'string' },
    history: { commands: ['string'] },
    submit_ok: { index: 'number' },
  },
  outputs: { execute: { index: 'number', command: 'string' } },
  crashes: false,
  duplicates: true,
  waitsMs: [],
  restMs: 1,
  calls: 6500,
  label: pbft.label!,
  setup(trial, random) {
    const committee = new Committee(trial, random)
    const { self, liars, quorum } = committee
    const monitor = new Monitor(trial, committee)
    const peers = new Peers(trial, committee)
    const commands = random.choose(COMMANDS)
    const farView = random.choose([0, 0, 0, 8, 9, 99])
    const lastInput = new Map<string, unknown>()

    const shuffled = (random: Random): string[] => random.sample(committee.peers, committee.peers.length)
    const nextView = (random: Random): number => {
      const next = Math.max(peers.view + 1, monitor.view + (monitor.isChanging ? 0 : 1))
      return Math.max(
        next + random.choose([0, 0, 0, 1, 2]),
        peers.view > 0 || random.chance(0.5) ? farView : 0,
      )
    }
    const recent = (): Proposal[] => [...peers.logs.values()].slice(-2).flatMap((log) => log.slice(-4))
    const submit = (command: string): void => void trial.deliver('ann', { type: 'submit', command })
    const waitTimeouts = (count: number): void => trial.wait(committee.timeoutOf(monitor.view) * count)
    const isUpToDate = (): boolean =>
      !monitor.isChanging &&
      monitor.view === peers.view &&
      monitor.executed.length === peers.logs.get(peers.view)!.length
    const sendProposal = (proposal: Proposal, fate: Fate): void => {
      const primary = committee.primary(proposal.view)
      peers.send(primary, committee.vote('prePrepare', primary, proposal), fate)
    }

    /** Lets the backups prepare a proposal, and then up to `commits` peers commit it. */
    const vote = (proposal: Proposal, random: Random, commits: number, fates = FATES): void => {
      const backups = shuffled(random).filter((name) => name !== committee.primary(proposal.view))
      for (const name of backups) peers.prepare(name, proposal, random.choose(fates))
      for (const name of shuffled(random).slice(0, commits))
        peers.commit(name, proposal, random.choose(fates))
    }
    const drawCommits = (random: Random): number => random.choose([quorum, quorum - 1, 1, 1, 0, 9])
    /** Plays all phases for a new command in the latest view. The proposal may arrive after the votes. */
    const order = (command: string, random: Random, isSmooth: boolean): void => {
      const { view } = peers
      const isOwn = committee.primary(view) === self
      if (isOwn) submit(command)
      const proposal = isOwn ? peers.logs.get(view)!.at(-1) : peers.propose(view, command)
      if (!proposal) return
      if (!isOwn) sendProposal(proposal, isSmooth ? 'arrives' : random.choose([...FATES, 'delayed']))
      if (isSmooth) vote(proposal, random, quorum - 1, ['arrives'])
      else vote(proposal, random, drawCommits(random))
      const primary = committee.primary(view)
      if (!isOwn && random.chance(0.7)) peers.flush(primary)
    }
    /** Plays a whole view change, and often the votes on the proposals that the new view repeats. */
    const changeView = (random: Random): void => {
      const view = nextView(random)
      const primary = committee.primary(view)
      const askers = primary === self ? quorum : random.choose([0, quorum - 1, 1, quorum])
      for (const name of shuffled(random).slice(0, askers))
        peers.ask(name, view, random, random.choose(FATES))
      if (primary !== self && peers.canAct(primary, view)) {
        const changes = peers.gather(view, random, quorum + random.choose([0, 0, 1]))
        if (changes === null) return
        const body = committee.newView(primary, view, random.sample(changes, changes.length))
        peers.start(body)
        peers.send(primary, body, random.choose([...FATES, 'delayed']))
      }
      for (const proposal of peers.logs.get(view)?.slice(-3) ?? [])
        if (random.chance(0.5)) vote(proposal, random, drawCommits(random))
    }

    /**
     * The others go through one or two views, whose primaries' messages are slow. The replica gets the votes first,
     * and may time out or hear of a still later view before it enters any of them.
     */
    const fallBehind = (random: Random): void => {
      const slow: string[] = []
      for (let count = random.choose([1, 2]); count > 0; count--) {
        let view = nextView(random)
        while (committee.primary(view) === self) view++
        const primary = committee.primary(view)
        const changes = peers.canAct(primary, view) ? peers.gather(view, random, quorum) : null
        if (changes === null) break
        const body = committee.newView(primary, view, changes)
        peers.start(body)
        peers.send(primary, body, 'delayed')
        slow.push(primary)
        const proposal = peers.propose(view, random.choose(commands))
        if (proposal !== null) sendProposal(proposal, 'delayed')
        const fateOf = (name: string): Fate => (slow.includes(name) ? 'delayed' : 'arrives')
        for (const one of peers.logs.get(view)!.slice(-2)) {
          for (const name of committee.peers) if (name !== primary) peers.prepare(name, one, fateOf(name))
          for (const name of committee.peers) peers.commit(name, one, fateOf(name))
        }
      }
      if (random.chance(0.5)) {
        submit(random.choose(commands))
        waitTimeouts(1.1)
      }
      const later = peers.view + 1
      const askers = shuffled(random)
        .filter((name) => !slow.includes(name))
        .slice(0, random.choose([0, committee.f]))
      for (const name of askers) peers.ask(name, later, random, 'arrives')
      for (const name of slow) peers.flush(name)
      if (askers.length > 0 && slow.length > 0) peers.ask(slow[0]!, later, random, 'arrives')
    }

    /** Hides one peer's certificate from the next view, which certifies another command in its place. */
    const certifyRivals = (random: Random): void => {
      const [holder, witness] = shuffled(random) as [string, string]
      const [first, second] = random.sample(commands, 2) as [string, string]
      if (peers.view === 0 && farView > 0) changeView(random)
      const hidden = peers.propose(peers.view, first)
      if (hidden === null) return
      peers.commit(holder, hidden, 'lost')
      let view = Math.max(nextView(random), peers.view > 1 ? 10 : 0)
      while ([self, holder].includes(committee.primary(view))) view++
      for (const name of committee.peers) if (name !== holder) peers.ask(name, view, random, 'arrives')
      const changes = peers.gather(view, random, quorum, holder)
      if (changes === null) return
      const body = committee.newView(committee.primary(view), view, changes)
      peers.start(body)
      peers.send(committee.primary(view), body, random.choose(FATES))
      const rival = peers.propose(view, second)
      if (rival === null) return
      sendProposal(rival, random.choose(FATES))
      peers.commit(witness, rival, random.choose(FATES))
      changeView(random)
    }

    return {
      identity: { self, peers: committee.peers, config: { timeoutMs: committee.timeoutMs } },
      // A correct peer's messages stay in order.
      mayRepeat: ({ from, body }) => liars.includes(from) || lastInput.get(from) === body,
      mayInterrupt: () => true,
      moves: {
        submit: move(1.5, (random) => submit(random.choose(commands))),
        request: move(1, (random) => {
          const command = random.choose([...commands, ...monitor.executed.slice(-1)])
          if (command !== 'no-op') peers.send(random.choose(committee.peers), { type: 'request', command })
        }),
        propose: move(1.5, (random) => {
          const view = random.choose([peers.view, monitor.view])
          const proposal = peers.propose(view, random.choose(commands))
          if (proposal !== null) sendProposal(proposal, random.choose(FATES))
        }),
        prepare: move(2, recent, (proposal, random) =>
          peers.prepare(random.choose(committee.peers), proposal, random.choose(FATES)),
        ),
        commit: move(2, recent, (proposal, random) =>
          peers.commit(random.choose(committee.peers), proposal, random.choose(FATES)),
        ),
        vote: move(1, recent, (proposal, random) => vote(proposal, random, drawCommits(random))),
        order: move(3, (random) => order(random.choose(commands), random, false)),
        orderTen: move(
          0.1,
          () => (peers.logs.get(peers.view)!.length < 5 && quorum === 3 ? [null] : []),
          (_, random) => {
            for (let i = 1; i <= 11; i++) order(`c${i}`, random, true)
            peers.send(committee.peers[0]!, { type: 'request', command: 'c2' })
            changeView(random)
          },
        ),
        pipeline: move(0.5, (random) => {
          const proposals = random.sample(commands, 3).flatMap((one) => peers.propose(peers.view, one) ?? [])
          for (const proposal of proposals) sendProposal(proposal, 'arrives')
          for (const proposal of random.sample(proposals, 3)) vote(proposal, random, quorum - 1, ['arrives'])
        }),
        // A faulty primary can get one command committed at two sequence numbers.
        orderTwice: move(
          1,
          () => (isUpToDate() && liars.includes(committee.primary(peers.view)) ? commands : []),
          (command, random) => {
            order(command, random, true)
            order(command, random, true)
          },
        ),
        // The primary serves one of two pending commands, which earns it more time only if that is the older one.
        censor: move(
          1,
          () => (isUpToDate() ? [null] : []),
          (_, random) => {
            const pending = random.sample(commands, 2)
            for (const command of pending) submit(command)
            waitTimeouts(0.6)
            order(random.choose(pending), random, true)
            waitTimeouts(0.6)
          },
        ),
        certifyRivals: move(1, certifyRivals),
        ask: move(2.5, (random) => {
          const view = Math.max(1, monitor.view + random.choose([1, 0, 0, 1, 2, 3]))
          peers.ask(random.choose(committee.peers), view, random, random.choose(FATES))
        }),
        changeView: move(2.5, changeView),
        fallBehind: move(1.5, fallBehind),
        // The replica times out, the reports of its peers trickle in, and no newView follows.
        stall: move(1.5, (random) => {
          if (!monitor.isChanging) {
            submit(random.choose(commands))
            waitTimeouts(1.1)
          }
          if (!monitor.isChanging) return
          const { view } = monitor
          for (const name of shuffled(random)) {
            peers.ask(name, view + random.choose([0, 0, 0, 1]), random, 'arrives')
            waitTimeouts(random.choose([0, 0.3, 0.6]))
          }
          waitTimeouts(random.choose([1.1, 0.6, 0]))
        }),
        history: move(0.5, (random) => {
          for (const name of shuffled(random).slice(0, random.choose([1, committee.f + 1])))
            peers.send(name, { type: 'history', commands: peers.history })
        }),
        // The replica misses a command, catches up from histories, and then takes part in the next one. The
        // proposal and the votes that it missed may still arrive.
        catchUp: move(1, (random) => {
          const [first, second] = random.sample(commands, 2) as [string, string]
          const missed = peers.propose(peers.view, first)
          if (missed === null) return
          const [primary, fate] = [
            committee.primary(missed.view),
            random.choose(['lost', 'arrives', 'delayed'] as const),
          ]
          sendProposal(missed, fate)
          vote(missed, random, quorum, ['lost'])
          for (const name of committee.peers)
            peers.send(
              name,
              { type: 'history', commands: peers.history },
              name === primary ? 'delayed' : 'arrives',
            )
          peers.flush(primary)
          if (fate !== 'lost') vote(missed, random, 0, ['arrives'])
          order(second, random, true)
        }),
        arrive: move(
          1.5,
          () => committee.peers.filter((name) => peers.inFlight(name).length > 0),
          (name) => void trial.deliver(name, peers.inFlight(name).shift()!),
        ),
        wait: move(3.5, (random) => waitTimeouts(random.choose([1.1, 0.6, 0.6, 0.3]))),
        ...lies(committee, peers, monitor),
      },
      received({ from, body, op }) {
        lastInput.set(from, body)
        monitor.received(from, body, nameOf(op))
      },
      sent({ to, body, op }) {
        monitor.sent(to, body, nameOf(op))
        peers.observe(body)
      },
      emitted: (output) => monitor.emitted(output),
      handled: () => monitor.handled(),
    }
  },
}
