/**
 * A key-value store on Raft that logs every request and uses client sessions to deduplicate retries (Ongaro's
 * thesis, sections 6.3 and 6.4).
 */

import type { Json } from '../../base/canonical.ts'
import type { RandomStream } from '../../base/random.ts'
import { type Body, type Context, defineNode, type OperationId, type StateView } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { listCell } from '../basics/pictureCells.ts'
import { linearizableMap } from '../shared/clients.ts'
import { loadOf } from '../shared/load.ts'
import { raftParams } from './raftElection.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import { labelRaft } from './raftLabels.ts'
import { logLabel, logPicture, logView } from './raftLog.ts'
import { type RaftLogRules, raftLogRules } from './raftLogRules.ts'
import { raftPictures, withEntries } from './raftPicture.ts'
import { raftProgress } from './raftProgress.ts'
import { raftSafety } from './raftProperties.ts'
import {
  type ClientCommand,
  type LogState,
  type Machine,
  type ReplicationMessage,
  replication,
} from './raftReplication.ts'
import { logSituations } from './raftSituations.ts'
import type { Image } from './raftSnapshots.ts'
import { despiteMinority, raftTolerances, WRITE_PROBE } from './raftTolerances.ts'

/** The rules of the protocol. See `raftVariants.ts` for faulty variants. */
export interface RaftKeyValueRules extends RaftLogRules {
  /**
   * Whether a client's request `n` is a duplicate. `lastApplied` is the sequence number of that client's last
   * applied request.
   */
  isRepeated(n: number, lastApplied: number): boolean
  /** Whether reads go through the log. If not, each server serves them from its local map. */
  readsLog(): boolean
}

const rules: RaftKeyValueRules = {
  ...raftLogRules,
  firstEntry: () => 'no-op',
  // The outcome is indefinite, because a duplicate of the request may still reach the leader.
  refusalCode: () => 0,
  isRepeated: (n, lastApplied) => n <= lastApplied,
  readsLog: () => true,
}

export type Request =
  | { readonly type: 'read'; readonly key: string }
  | { readonly type: 'write'; readonly key: string; readonly value: Json }
  | { readonly type: 'cas'; readonly key: string; readonly from: Json; readonly to: Json }

/** A logged command, consisting of a request and the ID of the client's operation. */
type Command = {
  readonly op: OperationId | null
  readonly request: Request
}

type Session = {
  readonly n: number
  readonly answer: Body
}

/** The state of a key-value server. */
export interface KeyValueState extends LogState {
  map: Map<string, Json>
  /** The sequence number and result of each client's last applied request. */
  sessions: Map<string, Session>
}

export const emptyMap = (): Pick<KeyValueState, 'map' | 'sessions'> => ({
  map: new Map(),
  sessions: new Map(),
})

type Entries<Value> = readonly (readonly [string, Value])[]

export interface ImageRules {
  /**
   * Returns the sessions to include in a snapshot. Without them, a duplicate request would be applied again.
   */
  savedSessions(sessions: Entries<Session>): Entries<Session>
}

export const imageRules: ImageRules = { savedSessions: (sessions) => sessions }

/** Returns the state machine's snapshot format. A snapshot contains both the map and the client sessions. */
export function imageOfMap(rule: ImageRules): Image<KeyValueState> {
  return {
    take: ({ map, sessions }) => ({
      map: [...map],
      sessions: rule.savedSessions([...sessions]),
    }),
    restore(image) {
      const { map, sessions } = image as { readonly map: Entries<Json>; readonly sessions: Entries<Session> }
      return { map: new Map(map), sessions: new Map(sessions) }
    },
  }
}

/**
 * The reply to a request that is older than its client's last one. The outcome is indefinite, because the
 * session can't tell a late duplicate from a request that was overtaken and never executed.
 */
const SUPERSEDED: Body = { type: 'error', code: 0, text: 'superseded' }

/** Returns the state machine that applies log entries to the map. */
export function keyValueMachine<State extends KeyValueState>(
  rule: Pick<RaftKeyValueRules, 'isRepeated'>,
): Machine<State> {
  return {
    apply(state, _ctx, _index, { command }) {
      // 1. Skip a new leader's no-op entry, which carries no request.
      if (typeof command === 'string') return { type: 'error', code: 13, text: command }
      const { op, request } = command as Command
      const session = op === null ? undefined : state.sessions.get(op.client)
      // 2. Deduplicate a retry by returning the result stored in the client's session.
      if (op !== null && session !== undefined && rule.isRepeated(op.n, session.n))
        return op.n === session.n ? session.answer : SUPERSEDED
      // 3. Execute the request, and store its result in the session.
      const answer = executeRequest(state.map, request)
      if (op !== null) state.sessions.set(op.client, { n: op.n, answer })
      return answer
    },
  }
}

/** Converts a request to a log command, paired with the client that is waiting for it. */
export function clientCommand({ from, op, body }: RequestMessage): ClientCommand {
  return { client: { from, op }, command: { op, request: body } }
}

/** An incoming client request. */
export interface RequestMessage {
  readonly from: string
  readonly op: OperationId | null
  readonly body: Request
}

export function keyValueServer(rule: RaftKeyValueRules) {
  const log = replication<KeyValueState>(rule, keyValueMachine(rule))
  const submit = (state: KeyValueState, message: RequestMessage, ctx: Context<ElectionConfig>) =>
    log.submit(state, ctx, [clientCommand(message)])

  return defineNode<KeyValueState, ElectionMessage | ReplicationMessage | Request, ElectionConfig>({
    start: (ctx) => ({ ...log.start(ctx), ...emptyMap() }),
    on: {
      ...log.on,
      read: (state, message, ctx) =>
        rule.readsLog()
          ? submit(state, message, ctx)
          : ctx.reply(message, executeRequest(state.map, message.body)),
      write: submit,
      cas: submit,
    },
    timers: log.timers,
    view: (state) => keyValueView(state, commandText),
    picture: (state) => keyValuePicture(state, commandText),
  })
}

/**
 * Executes a request against the map. Replies follow Maelstrom's lin-kv workload, with error 20 for a missing
 * key and error 22 for a `cas` that finds a different value.
 */
export function executeRequest(map: Map<string, Json>, request: Request): Body {
  const { key } = request
  const value = map.get(key) ?? null
  switch (request.type) {
    case 'read':
      return value === null
        ? { type: 'error', code: 20, text: `there is no ${key}` }
        : { type: 'read_ok', value }
    case 'write':
      map.set(key, request.value)
      return { type: 'write_ok' }
    case 'cas':
      if (value === null) return { type: 'error', code: 20, text: `there is no ${key}` }
      if (JSON.stringify(value) !== JSON.stringify(request.from))
        return { type: 'error', code: 22, text: `${key} is ${JSON.stringify(value)}` }
      map.set(key, request.to)
      return { type: 'cas_ok' }
  }
}

export const raftKeyValue = defineProtocol({
  name: 'raft-kv',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 6',
  says: 'a key-value store on a Raft log, in which reads and writes are entries that take effect once',
  cluster: ['n1', 'n2', 'n3'],
  rules,
  roles: (rule) => ({ server: keyValueServer(rule) }),
  params: raftParams,
  assign: (names, params) => assignAlike('server', names, params),
  requests: {
    write: { to: 'server', fields: { key: 'x', value: 1 }, says: 'sets the value of a key' },
    read: { to: 'server', fields: { key: 'x' }, says: 'reads the value of a key' },
    cas: {
      to: 'server',
      fields: { key: 'x', from: 1, to: 2 },
      says: 'sets the value of a key if it is `from`',
    },
  },
  properties: [...raftSafety, raftProgress, linearizableMap],
  tolerates: despiteMinority(raftTolerances(['Progress']), WRITE_PROBE),
  situations: logSituations,
  load: loadOf(16, randomRequest),
  label: labelRaft(commandText),
  pictures: withEntries(raftPictures, commandText),
})

/** Returns the fields that diagrams show for a server. `textOf` formats a command. */
export function keyValueView(state: KeyValueState, textOf: (command: Json) => string): StateView {
  const values = [...state.map].map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  return { ...logView(state, textOf), map: values.join(' ') || 'empty' }
}

/** Returns a server's log together with its map, which reflects only the applied entries. */
export function keyValuePicture(state: KeyValueState, textOf: (command: Json) => string): NodePicture {
  const pairs = [...state.map].map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  const picture = logPicture(state, textOf)
  const details = {
    entries: `[${picture.log!.map((entry) => entry!.text).join(', ')}]`,
    sessionClients: [...state.sessions.keys()].join(' '),
  }
  return { ...picture, values: { map: listCell(pairs.sort()) }, details }
}

/**
 * Returns a random request for one of two keys. Every write uses a new value, and a `cas` may or may not
 * match.
 */
function randomRequest(rng: RandomStream, i: number): Request {
  const key = rng.choose(['x', 'y'])
  return rng.choose<Request>([
    { type: 'read', key },
    { type: 'write', key, value: i },
    { type: 'cas', key, from: rng.integer(0, i), to: i },
  ])
}

export function commandText(command: Json): string {
  return typeof command === 'string' ? command : requestText((command as Command).request)
}

function requestText(request: Request): string {
  const json = JSON.stringify
  switch (request.type) {
    case 'read':
      return `read ${request.key}`
    case 'write':
      return `${request.key}=${json(request.value)}`
    case 'cas':
      return `${request.key}=${json(request.to)} if ${json(request.from)}`
  }
}

/** A learner's edited copy of another protocol may import this. */
export const keyValueLabel = logLabel
