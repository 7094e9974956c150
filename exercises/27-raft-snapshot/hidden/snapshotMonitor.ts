/** Reconstructs the committed log from what all servers apply, and compares one server's state with it. */
import { type Body, canonicalText, type Json, type Trial } from 'splitbrain/checks'
import type { Packet } from '../../shared/nodeCopy.ts'
import { type Append, type AppendResult, isUpToDate, type Last, lastText } from '../../shared/raftMessages.ts'
import { rules } from './rules.ts'

type Command = {
  readonly members?: readonly string[]
  readonly client?: string
  readonly n?: number
  readonly request?: { readonly type: string; readonly key: string; readonly value?: Json }
}

/** The state after a committed entry. */
interface Committed {
  readonly term: number
  readonly map: ReadonlyMap<string, Json>
  readonly members: readonly string[]
  /** The value that the entry's client must read, unless it has moved on to a later request. */
  readonly read?: Json | undefined
}

export const ELECTION_MS = 150

export class SnapshotMonitor {
  readonly committed: Committed[]
  /** The lowest index whose state the server may have. */
  applied = 0
  /** The last acknowledgment, which holds until a later leader speaks. */
  acknowledged: { readonly leader: string; readonly term: number; readonly index: number } | null = null
  /** For each leader that has committed an entry of its term, how many entries follow its commit index. */
  readonly unapplied = new Map<string, number>()
  /** Whether the server may be ahead of `applied`, because it has restarted or received a snapshot. */
  private mayHaveSkipped = false
  private readonly sessions = new Map<string, { readonly n: number; readonly read: Json | undefined }>()
  /** Every entry that a leader has sent, by `INDEX TERM`, which identifies it and all entries before it. */
  private readonly entries = new Map<string, { readonly command: Command; readonly prevTerm: number }>()
  /** The terms of the entries that each term's leader has sent, by `TERM INDEX`. */
  private readonly leaderLogs = new Map<string, number>()
  private readonly leaderTerms = new Map<string, number>()
  private readonly snapshotTerms = new Map<string, number>()
  /** The highest index that the server has accepted from the leader of each term. */
  private readonly accepted = new Map<number, number>()
  private held: Last = { lastLogIndex: 0, lastLogTerm: 0 }
  /** The latest term that the server may have seen. */
  private term = 0
  /** When the server last got a snapshot from a current leader. */
  private followedAt = Number.NEGATIVE_INFINITY
  private input: { readonly from: string; readonly body: Body; isAnswered: boolean } | null = null
  private campaign: { readonly last: Last; readonly asked: string[] } | null = null

  constructor(
    private readonly trial: Trial,
    private readonly self: string,
    members: readonly string[],
  ) {
    this.committed = [{ term: 0, map: new Map(), members }]
  }

  /** The members as of the last committed entry. */
  get members(): readonly string[] {
    return this.committed.at(-1)!.members
  }

  /** Returns the term of the entry at `index` in the log of the leader of `term`, if that is known. */
  termIn(term: number, index: number): number | undefined {
    return this.leaderLogs.get(`${term} ${index}`) ?? this.committed[index]?.term
  }

  received(from: string, body: Body): void {
    this.input = { from, body, isAnswered: false }
    if (body.type === 'InstallSnapshot') this.mayHaveSkipped = true
    else this.term = Math.max(this.term, Number(body['term'] ?? 0))
  }

  sent({ from, to, body }: Packet): void {
    if (body.type === 'AppendEntries') this.record(from, body as Append)
    if (body.type === 'InstallSnapshot') {
      const key = canonicalText([from, body])
      if (!this.snapshotTerms.has(key)) this.snapshotTerms.set(key, this.leaderTerms.get(from) ?? 0)
    }
    if (from !== this.self) return
    if (body.type === 'AppendEntries')
      this.requireTerm(Number(body['prevLogIndex']), Number(body['prevLogTerm']))
    if (body.type === 'peek_ok') this.peeked(String(this.input?.body['key']), body['value'] ?? null)
    if (body.type === 'read_ok') this.returned(body['value'] ?? null)
    if (body.type === 'AppendEntriesResult') this.trial.done('reply to InstallSnapshot')
    if (body.type === 'AppendEntriesResult' && this.input?.from === to) this.replied(to, body as AppendResult)
    if (body.type === 'RequestVote') {
      this.campaign ??= { last: body as Body & Last, asked: [] }
      this.campaign.asked.push(to)
      this.term = Math.max(this.term, Number(body['term']))
      const waited = Math.round(this.trial.now - this.followedAt)
      this.trial.must(
        waited >= ELECTION_MS,
        rules.follow,
        `${from} started an election only ${waited} ms after an InstallSnapshot from its leader`,
      )
      this.requireTerm(this.campaign.last.lastLogIndex, this.campaign.last.lastLogTerm)
      this.requireHeld(this.campaign.last, 'says that its log ends at')
    }
    if (body['voteGranted'] === true && this.input?.body.type === 'RequestVote')
      this.requireHeld(this.input.body as Body & Last, 'voted for a log that ends at')
  }

  emitted(server: string, output: Body): void {
    const [index, term] = [Number(output['index']), Number(output['term'])]
    if (output.type === 'elected') this.leaderTerms.set(server, term)
    if (output.type !== 'apply') return
    if (index === this.committed.length) this.commit(term, JSON.parse(String(output['command'])) as Command)
    if (server !== this.self) return
    const { trial, applied } = this
    trial.must(
      index > applied,
      rules.forward,
      `${server} applied entry ${index}, although it had already reached ${applied}`,
    )
    trial.must(
      index === applied + 1 || this.mayHaveSkipped,
      rules.state,
      `${server} applied entry ${index} right after ${applied}`,
    )
    trial.must(
      this.committed[index]?.term === term,
      rules.state,
      `${server} applied an entry of term ${term} at index ${index}, which is not the committed one`,
    )
    this.applied = index
    this.mayHaveSkipped = false
    this.hold(index, term)
  }

  handled(): void {
    const { input, campaign, self } = this
    if (input?.body.type === 'InstallSnapshot' && !input.isAnswered && this.termOf(input) >= this.term)
      this.trial.owes('reply to InstallSnapshot', rules.reply, 100)
    const members = campaign && this.membersAt(campaign.last)
    if (campaign && members) {
      const asked = [self, ...campaign.asked]
      this.trial.must(
        members.every((name) => asked.includes(name)) && asked.every((name) => members.includes(name)),
        rules.members,
        `${self} held an election among ${asked.join(' ')}, but by its log the members are ${members.join(' ')}`,
      )
    }
    this.input = null
    this.campaign = null
  }

  restarted(): void {
    this.applied = 0
    this.mayHaveSkipped = true
    this.input = null
    this.campaign = null
  }

  private termOf({ from, body }: { readonly from: string; readonly body: Body }): number {
    return body.type === 'InstallSnapshot'
      ? (this.snapshotTerms.get(canonicalText([from, body])) ?? 0)
      : Number(body['term'])
  }

  private record(leader: string, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: Append): void {
    if (this.committed[leaderCommit]?.term !== term) this.unapplied.delete(leader)
    else this.unapplied.set(leader, prevLogIndex + entries.length - leaderCommit)
    this.leaderLogs.set(`${term} ${prevLogIndex}`, prevLogTerm)
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + i + 1
      this.leaderLogs.set(`${term} ${index}`, entry.term)
      this.entries.set(`${index} ${entry.term}`, {
        command: entry.command as Command,
        prevTerm: entries[i - 1]?.term ?? prevLogTerm,
      })
    }
  }

  private commit(term: number, { members, client = '', n = 0, request }: Command): void {
    const before = this.committed.at(-1)!
    const map = new Map(before.map)
    if (request && n > (this.sessions.get(client)?.n ?? 0)) {
      if (request.type === 'write') map.set(request.key, request.value ?? null)
      this.sessions.set(client, {
        n,
        read: request.type === 'read' ? (map.get(request.key) ?? null) : undefined,
      })
    }
    const session = this.sessions.get(client)
    this.committed.push({
      term,
      map,
      members: members ?? before.members,
      read: session?.n === n ? session.read : undefined,
    })
  }

  private peeked(key: string, value: Json): void {
    const { committed, applied, self } = this
    const valueAt = (index: number): string => canonicalText(committed[index]!.map.get(key) ?? null)
    const matching = committed.flatMap((_, index) => (valueAt(index) === canonicalText(value) ? [index] : []))
    const index = matching.find((one) => one === applied || (one > applied && this.mayHaveSkipped))
    this.trial.must(
      index !== undefined,
      this.mayHaveSkipped && applied > 0 && matching.length > 0 ? rules.forward : rules.state,
      `${self} has ${canonicalText(value)} for the key "${key}", but it has reached entry ${applied}, after which the value is ${valueAt(applied)}`,
    )
    this.applied = index!
  }

  private returned(value: Json): void {
    const { read = value } = this.committed[this.applied]!
    const happened = `${this.self} answered a read with ${canonicalText(value)} instead of ${canonicalText(read)}`
    this.trial.must(canonicalText(value) === canonicalText(read), rules.state, happened)
  }

  private replied(leader: string, { term, success, index }: AppendResult): void {
    const { trial, self, acknowledged } = this
    const input = this.input!
    const leaderTerm = this.termOf(input)
    const isSnapshot = input.body.type === 'InstallSnapshot'
    input.isAnswered = true
    this.term = Math.max(this.term, term)
    trial.must(
      term >= leaderTerm,
      rules.reply,
      `${self} replied with term ${term} to the leader of term ${leaderTerm}`,
    )
    if (term > leaderTerm)
      return trial.must(
        !success,
        rules.reply,
        `${self} is in term ${term}, but acknowledged a message from term ${leaderTerm}`,
      )
    if (isSnapshot) this.followedAt = trial.now
    const request = input.body as Append
    if (!success)
      return trial.must(
        isSnapshot || acknowledged?.term !== term || request.prevLogIndex > acknowledged.index,
        rules.durable,
        `${self} had acknowledged index ${acknowledged?.index}, but then rejected a request that follows index ${request.prevLogIndex}`,
      )
    if (!isSnapshot)
      this.accepted.set(
        term,
        Math.max(this.accepted.get(term) ?? 0, request.prevLogIndex + request.entries.length),
      )
    const certain = Math.max(this.accepted.get(term) ?? 0, this.committed.length - 1)
    trial.must(
      index <= certain,
      rules.reply,
      `${self} acknowledged index ${index}, but its log is known to match the leader's only up to index ${certain}`,
    )
    if (acknowledged?.term !== term || index > acknowledged.index) this.acknowledged = { leader, term, index }
    this.hold(index, this.termIn(term, index) ?? 0)
  }

  /** Remembers an entry that the server has acknowledged or applied, if no leader can overwrite it. */
  private hold(lastLogIndex: number, lastLogTerm: number): void {
    const isCommitted = this.committed[lastLogIndex]?.term === lastLogTerm
    if (isCommitted && lastLogIndex > this.held.lastLogIndex) this.held = { lastLogIndex, lastLogTerm }
  }

  /** The server names one of its entries. If it has applied that entry, the term is the committed one. */
  private requireTerm(index: number, term: number): void {
    const actual = index > 0 && index <= this.applied ? this.committed[index]!.term : term
    const happened = `${this.self} says that entry ${index} is from term ${term}, but it is from term ${actual}`
    this.trial.must(term === actual, rules.members, happened)
  }

  private requireHeld(last: Last, did: string): void {
    const { held, self } = this
    this.trial.must(
      isUpToDate(last, held),
      last.lastLogIndex > held.lastLogIndex ? rules.suffix : rules.durable,
      () => `${self} ${did} ${lastText(last)}, although it had acknowledged ${lastText(held)}`,
    )
  }

  /** Returns the members according to the log with this last entry, or null if some entry was never sent. */
  private membersAt({ lastLogIndex, lastLogTerm }: Last): readonly string[] | null {
    const committed = this.committed[lastLogIndex]
    if (committed?.term === lastLogTerm) return committed.members
    const entry = this.entries.get(`${lastLogIndex} ${lastLogTerm}`)
    if (entry === undefined) return null
    return (
      entry.command.members ?? this.membersAt({ lastLogIndex: lastLogIndex - 1, lastLogTerm: entry.prevTerm })
    )
  }
}
