/** Names Raft's messages and outputs. Each variant of the protocol, and each exercise, has some of these fields. */
import type { Json } from '../../base/canonical.ts'
import type { Label } from '../../base/label.ts'
import type { Body } from '../../node/node.ts'
import { formatValue, type Labeler, labelBy } from '../shared/labels.ts'

function labelVoteRequest({ type, term, lastLogTerm, lastLogIndex, transfer }: Body): Label {
  return [
    type,
    '|',
    `term ${term}`,
    `lastLogTerm ${lastLogTerm}`,
    `lastLogIndex ${lastLogIndex}`,
    transfer === true && 'for a transfer',
  ]
}

function labelAppendResult({ term, success, answered, index = answered!, conflict }: Body): Label {
  if (success === undefined) return ['heartbeat reply', '|', `term ${term}`]
  if (success) return ['success', '|', `term ${term}`, `index ${index}`]
  // Only a follower that has accepted the leader's term compares the logs.
  const hints = Object.entries(conflict ?? {}).map(([name, value]) => `${name} ${value}`)
  return [
    'rejected',
    '|',
    `term ${term}`,
    hints.length > 0 ? 'mismatch' : answered === undefined && `index ${index}`,
    ...hints,
  ]
}

/** `textOf` writes the command of a log entry. */
export function labelRaft(textOf: (command: Json) => string = formatValue): Labeler {
  return labelBy({
    RequestVote: labelVoteRequest,
    PreVote: labelVoteRequest,
    RequestVoteResult: ({ term, voteGranted }) => [
      voteGranted ? 'vote granted' : 'vote denied',
      '|',
      `term ${term}`,
    ],
    PreVoteResult: ({ term, voteGranted }) => [
      voteGranted ? 'pre-vote granted' : 'pre-vote denied',
      '|',
      `term ${term}`,
    ],
    AppendEntries({ term, entries, prevLogIndex, prevLogTerm, leaderCommit }) {
      if (entries === undefined) return ['heartbeat', '|', `term ${term}`]
      const commands = (entries as readonly { command: Json }[]).map(({ command }) => textOf(command))
      const name = commands.length === 0 ? 'heartbeat' : 'AppendEntries'
      return [
        name,
        '|',
        `term ${term}`,
        commands.join(' and '),
        `prevLogIndex ${prevLogIndex}`,
        `prevLogTerm ${prevLogTerm}`,
        `leaderCommit ${leaderCommit}`,
      ]
    },
    AppendEntriesResult: labelAppendResult,
    InstallSnapshot: ({ currentTerm, snapshot, ...fields }) => {
      const { index, term } = (snapshot ?? fields) as Body
      return ['InstallSnapshot', `to index ${index}`, `term ${currentTerm}`, `lastIncludedTerm ${term}`]
    },
    TimeoutNow: ({ term }) => ['TimeoutNow', '|', `term ${term}`],
    ReadIndex: ['ReadIndex'],
    ReadIndexResult: ({ index }) => ['ReadIndex reply', `index ${index}`],
    submit: ({ command }) => ['submit', textOf(command!)],
    submit_ok: ({ index }) => ['reply', `applied at index ${index}`],
    read: ({ key }) => ['read', formatValue(key)],
    write: ({ key, value }) => [
      'write',
      `${key}=${Array.isArray(value) ? JSON.stringify(value) : formatValue(value)}`,
    ],
    cas: ({ key, from, to }) => ['cas', `${key} from ${formatValue(from)} to ${formatValue(to)}`],
    change: ({ members }) => ['change members', `to ${formatValue(members)}`],
    transfer: ({ to }) => ['transfer leadership', `to ${to}`],
    elected: ({ term }) => `leader of term ${term}`,
    resigned: ({ term }) => `resigns in term ${term}`,
    append: ({ command, index }) => `append ${textOf(command!)}, index ${index}`,
    apply: ({ command, index }) => `apply ${textOf(command!)}, index ${index}`,
    commit: ({ index }) => `commit index ${index}`,
    truncate: ({ index }) => `truncate from index ${index}`,
    restore: ({ index }) => `load snapshot up to index ${index}`,
  })
}

export const raftLabel = labelRaft()

/** Adds the message with which a follower passes on a client's request. */
export function withForwarding(label: Labeler): Labeler {
  return labelBy(
    {
      Forward: ({ client, request }) => [
        'forward',
        [label(request as Body)].flat().join(' '),
        `for ${client}`,
      ],
    },
    label,
  )
}
