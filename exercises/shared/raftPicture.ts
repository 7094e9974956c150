/** Draws a Raft server's role, term and log, as its RPCs and outputs reveal them. */
import type { AnswerPicture, Body, CardChange, Json, SeenStep } from 'splitbrain/checks'
import {
  committedTo,
  type Entry,
  type Fields,
  fieldsOf,
  type Log,
  listOf,
  uncommitted,
  withEntry,
} from './pictureParts.ts'

export interface RaftMemory {
  /** The whole log, including what a snapshot has replaced. */
  readonly entries: Log
  /** The last index of the latest snapshot that the server has installed. */
  readonly snapshot: number
}

type Change = CardChange<RaftMemory>
type Step = SeenStep<RaftMemory>

const FOLLOWER = { status: 'follower', leads: false, waits: false }
const LEADER = { status: 'leader', leads: true, waits: false }

/** Elections only. */
export const electionPicture: AnswerPicture<RaftMemory> = {
  memory: { entries: [], snapshot: 0 },
  start: ({ card }) => ({
    ...FOLLOWER,
    term: card.term ?? 0,
    memory: { entries: uncommitted(card.memory.entries) },
  }),
  received: {
    RequestVoteResult: inTerm,
    AppendEntriesResult: inTerm,
  },
  outputs: { elected: ({ term }) => ({ ...LEADER, term: Number(term) }) },
  sent: {
    RequestVote: ({ term }, { self }) => ({
      status: 'candidate',
      leads: false,
      waits: true,
      term: Number(term),
      values: { 'voted for': self },
    }),
    RequestVoteResult(body, step, candidate) {
      const change = inTerm(body, step)
      return body['voteGranted'] === true ? { ...change, values: { 'voted for': candidate } } : change
    },
    AppendEntries: ({ term }) => ({ ...LEADER, term: Number(term) }),
    AppendEntriesResult: acknowledged,
  },
}

/** Elections and the log. Its entries are the ones that a server has sent, acknowledged or applied. */
export const logPicture: AnswerPicture<RaftMemory> = {
  ...electionPicture,
  outputs: {
    ...electionPicture.outputs,
    commit: ({ index }, { card }) => ({ memory: { entries: committedTo(card.memory.entries, index) } }),
    apply: ({ index, ...entry }, { card }) => ({
      memory: { entries: withEntry(card.memory.entries, index, { ...entryOf(entry), committed: true }) },
    }),
  },
  sent: {
    ...electionPicture.sent,
    AppendEntries: (body, { card }) => ({
      ...LEADER,
      term: Number(body['term']),
      memory: { entries: withAppended(card.memory.entries, body) },
    }),
    AppendEntriesResult(body, step) {
      const [{ received, card }, change] = [step, acknowledged(body, step)]
      if (body['success'] !== true) return change
      if (received?.type === 'InstallSnapshot')
        return { ...change, memory: { snapshot: Math.max(card.memory.snapshot, Number(body['index'])) } }
      if (received?.type !== 'AppendEntries') return change
      return { ...change, memory: { entries: withAppended(card.memory.entries, received) } }
    },
  },
  after: ({ card: { memory } }) => ({
    log: memory.snapshot === 0 ? memory.entries : memory.entries.slice(memory.snapshot),
    logStart: memory.snapshot + 1,
    // The logs need the room.
    values: { 'voted for': undefined },
  }),
}

/** A server that sees a later term becomes a follower in it. */
function inTerm({ term }: Body, { card }: Step): Change {
  const isLater = Number(term) > (card.term ?? 0)
  return isLater ? { ...FOLLOWER, term: Number(term), values: { 'voted for': null } } : {}
}

function acknowledged(body: Body, step: Step): Change {
  const isCurrent = body['term'] === (step.received?.['term'] ?? step.received?.['currentTerm'])
  return { ...inTerm(body, step), ...(isCurrent && FOLLOWER) }
}

function withAppended(log: Log, { prevLogIndex, entries, leaderCommit }: Body): Log {
  const sent = listOf(entries).map(entryOf)
  for (const [i, entry] of sent.entries()) {
    const index = Number(prevLogIndex) + i + 1
    if (log[index - 1]?.term !== entry.term) log = withEntry(log.slice(0, index - 1), index, entry)
  }
  return committedTo(log, Math.min(Number(leaderCommit), Number(prevLogIndex) + sent.length))
}

function entryOf({ term, command, value }: Fields): Entry {
  return { term: Number(term), text: commandText(command ?? value) }
}

function commandText(command: Json | undefined): string {
  if (typeof command === 'string' && /^(?:\{".*\}|"[\w-]*"|null)$/.test(command))
    return commandText(JSON.parse(command))
  if (typeof command !== 'object' || command === null) return String(command ?? '') || 'no-op'
  const { request, members } = fieldsOf(command)
  const { type, key, value } = fieldsOf(request)
  if (members !== undefined) return `{${listOf(members).join(',')}}`
  return type === 'write' ? `${key}=${value}` : String(type ?? 'no-op')
}
