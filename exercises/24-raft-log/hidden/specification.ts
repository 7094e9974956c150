/** Drives one server through the terms of other leaders and its own, while two monitors hold it to the rules. */
import { move, type Random, type Specification, type Trial } from 'splitbrain/checks'
import { ElectionMonitor } from '../../shared/raftElectionMonitor.ts'
import { drawNames, Electorate } from '../../shared/raftElectorate.ts'
import { type Append, type LogMessage, lastOf, raftLabel, VOTE_SHAPES } from '../../shared/raftMessages.ts'
import { LogMonitor } from './logMonitor.ts'
import { COMMANDS, PeerLogs, type Reign, requestOf } from './peerLogs.ts'
import { rules } from './rules.ts'

type In = LogMessage | { type: 'submit'; command: string }
type Out = LogMessage | { type: 'submit_ok'; index: number } | { type: 'error'; code: number }
type Output =
  | { type: 'elected'; term: number; log: readonly number[] }
  | { type: 'commit'; index: number; term: number; by: number }
  | { type: 'apply'; index: number; term: number; command: string }

export const specification: Specification<In, Out, Output> = {
  node: 'server',
  rules,
  sends: {
    ...VOTE_SHAPES,
    AppendEntries: {
      term: 'number',
      prevLogIndex: 'number',
      prevLogTerm: 'number',
      entries: [{ term: 'number' }],
      leaderCommit: 'number',
    },
    AppendEntriesResult: { term: 'number', success: 'boolean' },
    submit_ok: { index: 'number' },
    error: { code: 'number' },
  },
  outputs: {
    elected: { term: 'number', log: ['number'] },
    commit: { index: 'number', term: 'number', by: 'number' },
    apply: { index: 'number', term: 'number' },
  },
  crashes: true,
  // The electorate repeats its own messages, and no client submits a command twice.
  duplicates: false,
  waitsMs: [1, 11, 60],
  restMs: 120,
  steadyLoad: { move: 'lead', gapsMs: [1], times: 150 },
  calls: 12_000,
  label: raftLabel,
  setup(trial, random) {
    const [self, ...peers] = drawNames(random, [3, 3, 3, 5, 5, 5, 4, 4, 2, 1])
    const [electionMs, heartbeatMs] = random.choose([
      [150, 50],
      [150, 50],
      [100, 30],
      [600, 250],
    ] as const)
    const identity = { self, peers, config: { electionMs, heartbeatMs } }
    const others: PeerLogs = new PeerLogs(identity, () => electorate)
    const election: ElectionMonitor = new ElectionMonitor(trial, {
      self,
      peers,
      electionMs,
      // A leader may skip a heartbeat if it has just sent entries.
      heartbeatGapMs: 2 * heartbeatMs,
      resignMs: electionMs,
      durableTerm: rules.persist,
      lasts: () => log.lasts(),
      lostEntries: () => (log.hasCrashed ? rules.persist : null),
      won: (term) => log.won(term),
      deposed: () => log.deposed(),
    })
    const log: LogMonitor = new LogMonitor(trial, self, peers, election, () => others.committed)
    const electorate: Electorate = new Electorate(trial as Trial<LogMessage>, {
      peers,
      electionMs,
      monitor: election,
      lastOf: (peer) => lastOf(others.logOf(peer)),
      won: (peer, term, random) => replicate(others.won(peer, term, random), random),
      appended: (peer, term, request) => others.answer(peer, term, request as Append),
    })
    /** The client of each operation, as `NAME#N` from its second operation on. */
    const clientOf = (op: { client: string; n: number } | null): string =>
      op === null ? 'nobody' : op.n > 1 ? `${op.client}#${op.n}` : op.client

    function replicate(reign: Reign, random: Random): void {
      others.work(reign, random)
      for (let count = random.integer(1, 3); count > 0; count--) {
        const { length } = reign.log
        const matched = reign.matched.get(self) ?? 0
        const prev = random.choose([
          0,
          matched,
          matched,
          length,
          Math.min(length, log.length),
          random.integer(0, length),
        ])
        const last = random.choose([length, length, prev, random.integer(prev, length)])
        electorate.send(reign.leader, requestOf(reign, prev, last), random.chance(0.15))
      }
    }

    function submit(random: Random): void {
      trial.deliver(random.choose(['ann', 'bob']), { type: 'submit', command: random.choose(COMMANDS) })
    }

    /** The server leads, loses entries to a successor and leads again. Then replies from its first term arrive. */
    function comeBack(random: Random): void {
      electorate.elect(random)
      const first = electorate.letters.length
      const [witness, ...rest] = random.sample(peers, peers.length)
      for (let count = random.integer(1, 4); count > 0; count--) submit(random)
      if (peers.length > 2) electorate.answerLatest([witness!], 'AppendEntries', random)
      const old = electorate.letters.slice(random.choose([first, 0]))
      for (let tries = 0; tries < 2 && election.role === 'leader'; tries++)
        electorate.takeOver(random.choose(rest), random)
      const reign = others.reigns.at(-1)
      for (let count = reign ? random.choose([1, 2, 0]) : 0; count > 0; count--)
        electorate.send(reign!.leader, requestOf(reign!, 0, reign!.log.length))
      electorate.elect(random)
      for (let count = random.integer(0, 2); count > 0; count--) submit(random)
      for (const letter of old.filter(([, body]) => body.type === 'AppendEntriesResult').slice(-4))
        electorate.deliver(letter)
      for (const peer of electorate.quorum(random, rest))
        for (let round = 0; round < 2; round++) electorate.answerLatest([peer], 'AppendEntries', random)
      if (random.chance(0.4)) catchUp(witness!)
    }

    /** A new leader overwrites entries that the server got in either role. It may restart before or after that. */
    function overwrite(random: Random): void {
      if (random.chance(0.6)) electorate.elect(random)
      const old = others.reigns.at(-1)
      if (election.role === 'leader')
        for (let count = random.integer(1, 3); count > 0; count--) submit(random)
      else if (old) replicate(old, random)
      if (random.chance(0.4)) trial.crash()
      const rivals = peers.filter((peer) => peer !== old?.leader)
      for (let tries = 0; tries < 3 && others.reigns.at(-1) === old; tries++)
        electorate.takeOver(random.choose(rivals), random)
      const reign = others.reigns.at(-1)
      if (reign === undefined) return
      electorate.send(reign.leader, requestOf(reign, 0, reign.log.length))
      if (random.chance(0.6)) trial.crash()
      probe(random)
    }

    const isLeaderOf = (term: number): boolean =>
      election.role === 'leader' && election.term === term && !election.mayHaveResigned

    /** Once every follower has the whole log, old replies arrive again. The leader must soon send no entries. */
    function settle(random: Random): void {
      const { term } = election
      const carriesEntries = ([, body]: (typeof electorate.requests)[number]): boolean =>
        body.type === 'AppendEntries' && (body as Append).entries.length > 0
      /** Returns whether the leader sent no entries for two heartbeats, while the followers replied at once. */
      const becomesQuiet = (): boolean => {
        let [seen, quietRounds] = [electorate.requests.length, 0]
        for (let round = 0; round < 2 * log.length + 8 && isLeaderOf(term) && quietRounds < 2; round++) {
          if (seen === electorate.requests.length) trial.wait(heartbeatMs)
          const fresh = electorate.requests.slice(seen)
          seen = electorate.requests.length
          quietRounds = fresh.some(carriesEntries) ? 0 : quietRounds + 1
          for (const letter of fresh) electorate.answer(letter)
        }
        return quietRounds >= 2 || !isLeaderOf(term)
      }
      const check = (): void =>
        trial.must(
          becomesQuiet() || peers.some((peer) => log.matchIndex(peer) < log.length),
          rules.quiet,
          `every server has acknowledged the whole log, but ${self} keeps sending entries`,
        )
      check()
      const replies = electorate.letters.filter(
        ([, body]) => body.type === 'AppendEntriesResult' && body.term === term,
      )
      const rejections = replies.filter(([, body]) => 'success' in body && !body.success)
      for (const letter of [...random.sample(replies, 2), ...random.sample(rejections, 2)])
        electorate.deliver(letter)
      check()
    }

    /** The server has to reveal its vote, and where its log ends. */
    function probe(random: Random): void {
      electorate.probe(random)
      const reign = others.reigns.at(-1)
      const matched = reign?.matched.get(self)
      if (reign && matched) electorate.send(reign.leader, requestOf(reign, matched, matched))
      if (random.chance(0.3)) electorate.elect(random)
    }

    /** A follower replies to every request, so its log has to catch up while the server stays the leader. */
    function catchUp(peer: string): void {
      const { term } = election
      const isBehind = (): boolean => isLeaderOf(term) && log.matchIndex(peer) < goal
      // A leader doesn't have to find out whether a follower has its older entries until it has a new one.
      trial.deliver('ann', { type: 'submit', command: 'z' })
      const goal = log.length
      const rounds = 2 * goal + 8
      let seen = electorate.requests.length
      for (let round = 0; round < rounds && isBehind(); round++) {
        const isNew = electorate.requests.slice(seen).some(([to]) => to === peer)
        if (!isNew) trial.wait(heartbeatMs)
        const fresh = electorate.requests.slice(seen)
        seen = electorate.requests.length
        for (const letter of fresh) if (letter[0] === peer || !isNew) electorate.answer(letter)
      }
      trial.must(
        !isBehind(),
        rules.catchUp,
        `${peer} replied for ${rounds} rounds, but ${self} never got it to acknowledge entry ${goal}`,
      )
    }

    return {
      identity,
      moves: {
        ...electorate.moves(),
        replicate: move(
          5,
          () => others.reigns.map(({ term }) => term).slice(-3),
          (term, random) => replicate(others.reigns.find((one) => one.term === term)!, random),
        ),
        submit: move(1, submit),
        lead: move(
          5,
          () => (election.role === 'leader' ? [null] : []),
          (_, random) => {
            for (let count = random.integer(1, 3); count > 0; count--) {
              submit(random)
              if (random.chance(0.6))
                electorate.answerLatest(electorate.quorum(random), 'AppendEntries', random)
            }
          },
        ),
        ...(peers.length > 1 && { comeBack: move(4, comeBack), overwrite: move(3, overwrite) }),
        catchUp: move(2, () => (election.role === 'leader' ? peers : []), catchUp),
        settle: move(
          1,
          () => (election.role === 'leader' ? [null] : []),
          (_, random) => settle(random),
        ),
      },
      probe,
      // The electorate records a message before it delivers it, so an interrupted one can still arrive late.
      mayInterrupt: () => true,
      started: () => election.started(),
      received({ from, body, op }) {
        if (body.type === 'submit') return log.submit(clientOf(op), body.command)
        election.received({ from, body, op })
        if (body.type === 'AppendEntries') log.receivedAppend(from, body)
        if (body.type === 'AppendEntriesResult') log.receivedResult(from, body)
      },
      fired: () => election.fired(),
      sent({ to, body, op }) {
        if (body.type === 'submit_ok') return log.acknowledged(clientOf(op), body.index)
        if (body.type === 'error') return log.rejected(clientOf(op), body.code)
        const request = election.pending?.body
        election.sent(to, body)
        electorate.sent(to, body)
        if (body.type === 'RequestVote') log.requestedVote(body)
        if (body.type === 'AppendEntries') log.sentAppend(to, body)
        if (body.type !== 'AppendEntriesResult') return
        log.sentResult(to, body)
        const reign = others.reigns.find(({ term }) => term === body.term)
        if (reign && body.success && request?.term === body.term) others.acknowledged(reign, self, body.index)
      },
      emitted(output) {
        if (output.type === 'commit') return log.commit(output.index, output.term, output.by)
        if (output.type === 'apply') return log.apply(output.index, output)
        election.elected(output.term)
        log.elected(output.log)
      },
      handled: () => election.handled(),
      crashed() {
        election.crashed()
        log.crashed()
      },
    }
  },
}
