/** Raft with a replicated log of opaque commands (Ongaro & Ousterhout 2014, sections 5.2 to 5.4). */

import { canonicalText, type Json } from '../../base/canonical.ts'
import type { Label } from '../../base/label.ts'
import { type Body, defineNode } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { loadOf } from '../shared/load.ts'
import { electionView, raftParams } from './raftElection.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import { logLine } from './raftEntries.ts'
import { labelRaft } from './raftLabels.ts'
import { appliedAsSubmitted } from './raftLogProperties.ts'
import { type RaftLogRules, raftLogRules } from './raftLogRules.ts'
import { raftPictures, withEntries } from './raftPicture.ts'
import { raftProgress } from './raftProgress.ts'
import { raftSafety } from './raftProperties.ts'
import { type LogState, type ReplicationMessage, replication } from './raftReplication.ts'
import { logSituations } from './raftSituations.ts'
import { despiteMinority, raftTolerances } from './raftTolerances.ts'

type Message = ElectionMessage | ReplicationMessage | { readonly type: 'submit'; readonly command: string }

function server(rule: RaftLogRules) {
  const log = replication<LogState>(rule, { apply: (_state, _ctx, index) => ({ type: 'submit_ok', index }) })
  return defineNode<LogState, Message, ElectionConfig>({
    start: log.start,
    on: {
      ...log.on,
      submit: (state, { from, op, body: { command } }, ctx) =>
        log.submit(state, ctx, [{ client: { from, op }, command }]),
    },
    timers: log.timers,
    view: (state) => logView(state, commandText),
    picture: (state) => logPicture(state, commandText),
  })
}

export const raftLog = defineProtocol({
  name: 'raft-log',
  source:
    'Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, sections 5.2 to 5.4',
  says: 'Raft log replication: an entry from the current term commits, with all earlier ones, once a majority has it',
  cluster: ['n1', 'n2', 'n3'],
  rules: raftLogRules,
  roles: (rule) => ({ server: server(rule) }),
  params: raftParams,
  assign: (names, params) => assignAlike('server', names, params),
  requests: {
    submit: { to: 'server', fields: { command: 'x' }, says: 'asks the leader to append a command' },
  },
  properties: [...raftSafety, raftProgress, appliedAsSubmitted],
  tolerates: despiteMinority(raftTolerances(['Progress']), { type: 'submit', command: 'probe' }),
  situations: logSituations,
  load: loadOf(12, (_rng, i) => ({ type: 'submit', command: `x${i}` })),
  label: labelRaft(commandText),
  pictures: withEntries(raftPictures, commandText),
})

function commandText(command: Json): string {
  return typeof command === 'string' ? command : canonicalText(command)
}

/** Returns the fields that diagrams show for a server, with its log on one line. */
export function logView(state: LogState, textOf: (command: Json) => string) {
  const { log, lastIncluded, commitIndex, matchIndex, role } = state
  return {
    ...electionView(state),
    ...(lastIncluded.index > 0 && { snapshot: `up to ${lastIncluded.index}` }),
    log: logLine(log, commitIndex - lastIncluded.index, textOf),
    ...(role === 'leader' && { matchIndex }),
  }
}

export function logPicture(state: LogState, textOf: (command: Json) => string): NodePicture {
  const { role, currentTerm, log, lastIncluded, commitIndex } = state
  const logStart = lastIncluded.index + 1
  return {
    status: `${role}, term ${currentTerm}`,
    leads: role === 'leader',
    term: currentTerm,
    logStart,
    log: log.map(({ term, command }, i) => ({
      term,
      text: command === null ? 'no-op' : textOf(command),
      committed: logStart + i <= commitIndex,
    })),
  }
}

/** A learner's edited copy of another protocol may import this. */
export function logLabel(body: Body, textOf: (command: Json) => string): Label {
  return labelRaft(textOf)(body)
}
