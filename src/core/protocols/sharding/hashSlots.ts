/**
 * Redis Cluster's MOVED and ASK redirections, which let a client read keys while the slot that holds them is
 * migrating.
 */

import { sameCanonical } from '../../base/canonical.ts'
import { ownValue } from '../../base/ownValue.ts'
import { type Body, type Context, defineNode, type Message, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { answered } from '../shared/clients.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { commonSlot, keySlot } from './keySlots.ts'
import { slotLabel } from './slotLabels.ts'
import { found, keysStay, rightValue, STORED } from './slotProperties.ts'

type OpenCommand = {
  readonly client: string
  readonly op: OperationId | null
  readonly keys: readonly string[]
}
/** A command that reads one or more keys. */
type Command =
  | { readonly type: 'get'; readonly key: string; readonly asking: boolean }
  | { readonly type: 'mget'; readonly keys: readonly string[]; readonly asking: boolean }
/** The reply to a command. `key` is the command's first key. */
type ServerReply =
  | { readonly type: 'value'; readonly key: string; readonly value: string | null }
  | { readonly type: 'values'; readonly key: string; readonly values: readonly (string | null)[] }
  | { readonly type: 'moved'; readonly key: string; readonly to: string }
  | { readonly type: 'ask'; readonly key: string; readonly to: string }
  | { readonly type: 'crossslot' | 'tryagain'; readonly key: string }
type ToClient =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'mget'; readonly key: string; readonly other: string }
  | ServerReply
type Refusal = Extract<ServerReply, { type: 'crossslot' | 'tryagain' }>
type ToServer =
  | Command
  | { readonly type: 'move'; readonly key: string; readonly to: string }
  | { readonly type: 'importing'; readonly slot: number }
  | { readonly type: 'ready'; readonly slot: number }
  | { readonly type: 'restore'; readonly key: string; readonly value: string }
  | { readonly type: 'restored'; readonly key: string }
  | { readonly type: 'owner'; readonly slot: number }
  | { readonly type: 'owned'; readonly slot: number }

const rules = {
  /** Returns the server that the client uses for the slot after a MOVED redirection, or null to give up. */
  onMoved: (to: string): string | null => to,
  /**
   * Whether an ASK redirection updates the client's slot map. A correct client leaves the map unchanged,
   * because the slot's other keys may not have migrated yet.
   */
  askIsMoved: (): boolean => false,
  /** Returns true if a server accepts a command for a slot that it is still importing. */
  servesImporting: (asking: boolean): boolean => asking,
  /**
   * Returns true if a server executes a multi-key command even though some of the keys are on another server.
   */
  servesHalf: (): boolean => false,
}
type Rules = typeof rules

interface Client {
  /** The cached slot map. Slots that are not listed belong to the first server. */
  slots: { [slot: number]: string }
  /** The commands in flight, by first key. A reply names only that key, so each key has at most one. */
  open: Map<string, OpenCommand>
  /** The commands that wait for an earlier one with the same first key, oldest first. Absent if none do. */
  queued?: readonly OpenCommand[]
}

/** The Redis errors that are passed on to the application. Both guarantee that the command had no effect. */
const REFUSALS = {
  crossslot: { code: 12, text: 'CROSSSLOT' },
  tryagain: { code: 11, text: 'TRYAGAIN' },
} as const

/** Lists the slots that have been reassigned, each with its owner. */
const slotMapCell = (owners: Client['slots']) =>
  listCell(Object.entries(owners).map(([slot, owner]) => `${slot}:${owner}`))

const client = (rule: Rules) => {
  const sendCommand = (state: Client, ctx: Context, to: string, key: string, asking: boolean) => {
    const keys = state.open.get(key)?.keys ?? [key]
    ctx.send(to, keys.length === 1 ? { type: 'get', key, asking } : { type: 'mget', keys, asking })
  }
  const begin = (state: Client, command: OpenCommand, ctx: Context) => {
    const key = command.keys[0]!
    const open = state.open.get(key)
    // 1. If no command for the key is in flight, send this one to the slot's cached owner.
    if (open === undefined) {
      state.open.set(key, command)
      return sendCommand(state, ctx, state.slots[keySlot(key)] ?? ctx.peers[0]!, key, false)
    }
    // 2. Otherwise, queue the command unless it is a duplicate.
    const queued = state.queued ?? []
    if ([open, ...queued].some((other) => sameCanonical(other, command))) return ctx.refuse()
    state.queued = [...queued, command]
  }
  const respond = (state: Client, key: string, body: Body, ctx: Context) => {
    const command = state.open.get(key)
    if (command === undefined) return
    state.open.delete(key)
    // 1. Reply to the application.
    ctx.reply({ from: command.client, op: command.op }, body)
    // 2. Start the next queued command for the same key.
    const { queued = [] } = state
    const next = queued.find(({ keys }) => keys[0] === key)
    if (next === undefined) return
    if (queued.length === 1) delete state.queued
    else state.queued = queued.filter((other) => other !== next)
    begin(state, next, ctx)
  }
  /**
   * Returns true if the command in flight for `key` has several keys. A reply to the other kind of command is
   * stale. Replies name only the first key, so two multi-key commands that share it can't be told apart.
   */
  const isMultiKey = (state: Client, key: string) => (state.open.get(key)?.keys.length ?? 0) > 1
  const refused = (state: Client, { body: { type, key } }: Message<Refusal>, ctx: Context) => {
    if (isMultiKey(state, key)) respond(state, key, { type: 'error', ...REFUSALS[type] }, ctx)
  }
  return defineNode<Client, ToClient>({
    start: () => ({ slots: {}, open: new Map() }),
    on: {
      get: (state, { from, op, body: { key } }, ctx) => begin(state, { client: from, op, keys: [key] }, ctx),
      mget: (state, { from, op, body: { key, other } }, ctx) =>
        begin(state, { client: from, op, keys: [key, other] }, ctx),
      value(state, { body: { key, value } }, ctx) {
        if (!isMultiKey(state, key)) respond(state, key, { type: 'get_ok', key, value }, ctx)
      },
      values(state, { body: { key, values } }, ctx) {
        if (!isMultiKey(state, key)) return
        const { keys } = state.open.get(key)!
        respond(state, key, { type: 'mget_ok', keys, values }, ctx)
      },
      /** Follows a MOVED redirection: updates the cached slot map and retries at the new owner. */
      moved(state, { body: { key, to } }, ctx) {
        const next = rule.onMoved(to)
        if (next === null) return respond(state, key, { type: 'get_ok', key, value: null }, ctx)
        state.slots[keySlot(key)] = next
        sendCommand(state, ctx, next, key, false)
      },
      /** Follows an ASK redirection: retries this one command at the target, with ASKING. */
      ask(state, { body: { key, to } }, ctx) {
        if (rule.askIsMoved()) state.slots[keySlot(key)] = to
        sendCommand(state, ctx, to, key, true)
      },
      crossslot: refused,
      tryagain: refused,
    },
    picture: ({ slots }) => ({ status: 'client', values: { 'slot map': slotMapCell(slots) } }),
  })
}

type ServerConfig = {
  /** The server that initially owns every slot. */
  readonly first: string
}

interface Server {
  data: { [key: string]: string }
  /** The slot map. Slots that are not listed belong to the first server. */
  owners: { [slot: number]: string }
  /** The destination server for each slot that is migrating away from this server. */
  migrating: { [slot: number]: string }
  importing: number[]
  /** The source of each slot that is to come back before its migration away has ended. Absent if none is. */
  returning?: { [slot: number]: string }
}

/** Writes the state durably, so that it survives a crash. */
function persist(state: Server, ctx: Context): void {
  ctx.disk.write('server', state)
  ctx.disk.sync()
}

/** Durably marks the slot as importing, and notifies the source that it can send keys. */
function beginImport(state: Server, slot: number, source: string, ctx: Context): void {
  if (!state.importing.includes(slot)) state.importing.push(slot)
  persist(state, ctx)
  ctx.send(source, { type: 'ready', slot })
}

/** Migrates the next key of a slot. When no keys remain, transfers ownership to the target server. */
function moveNextKey(state: Server, slot: number, ctx: Context): void {
  const to = state.migrating[slot]
  // The message was a duplicate, and the migration has already finished.
  if (to === undefined) return
  const key = Object.keys(state.data)
    .sort()
    .find((one) => keySlot(one) === slot)
  if (key === undefined) return ctx.send(to, { type: 'owner', slot })
  ctx.send(to, { type: 'restore', key, value: state.data[key]! })
}

/**
 * Returns the reply that the Redis Cluster specification prescribes, given the slot's owner, its migration
 * state and the keys that are stored locally.
 */
function executeCommand(
  rule: Rules,
  state: Server,
  command: Command,
  ctx: Context<ServerConfig>,
): ServerReply {
  const keys = command.type === 'get' ? [command.key] : command.keys
  const [key] = keys as [string]
  const slot = commonSlot(keys)
  // 1. Reply CROSSSLOT if the keys are in different slots.
  if (slot === null) return { type: 'crossslot', key }
  const owner = state.owners[slot] ?? ctx.config.first
  const isOwn = owner === ctx.self
  // 2. Reply MOVED unless this server owns the slot, or is importing it and the client sent ASKING.
  if (!isOwn && !(state.importing.includes(slot) && rule.servesImporting(command.asking)))
    return { type: 'moved', key, to: owner }
  const values = keys.map((one) => ownValue(state.data, one) ?? null)
  const to = isOwn ? state.migrating[slot] : undefined
  // 3. Reply ASK if the slot is migrating and none of the keys are here.
  if (to !== undefined && values.every((value) => value === null)) return { type: 'ask', key, to }
  const isPartial = (to !== undefined || (!isOwn && keys.length > 1)) && values.includes(null)
  // 4. Reply TRYAGAIN if the migration has split the keys between two servers.
  if (isPartial && !rule.servesHalf()) return { type: 'tryagain', key }
  // 5. Return the values.
  return command.type === 'get' ? { type: 'value', key, value: values[0]! } : { type: 'values', key, values }
}

const server = (rule: Rules) =>
  defineNode<Server, ToServer, ServerConfig>({
    start: (ctx) =>
      ctx.disk.read<Server>('server') ?? {
        data: ctx.config.first === ctx.self ? { ...STORED } : {},
        owners: {},
        migrating: {},
        importing: [],
      },
    on: {
      get: (state, { from, body }, ctx) => ctx.send(from, executeCommand(rule, state, body, ctx)),
      mget: (state, { from, body }, ctx) => ctx.send(from, executeCommand(rule, state, body, ctx)),
      move(state, message, ctx) {
        const { key, to } = message.body
        const slot = keySlot(key)
        const owner = state.owners[slot] ?? ctx.config.first
        // 1. Refuse unless this server owns the slot, the slot is stable and the target is known.
        if (owner !== ctx.self || slot in state.migrating || !ctx.peers.includes(to)) return ctx.refuse()
        // 2. Durably mark the slot as migrating.
        state.migrating[slot] = to
        persist(state, ctx)
        // 3. Ask the target to import it.
        ctx.send(to, { type: 'importing', slot })
        ctx.reply(message, { type: 'move_ok', slot })
      },
      /** Starts importing a slot, once any earlier migration of it has finished. */
      importing(state, { from, body: { slot } }, ctx) {
        if (!(slot in state.migrating)) return beginImport(state, slot, from, ctx)
        // The `owned` message of the previous migration is still in flight. If it arrived after the slot had
        // come back, this server would give up the slot again, and nobody would own it.
        state.returning = { ...state.returning, [slot]: from }
        persist(state, ctx)
      },
      ready: (state, { body: { slot } }, ctx) => moveNextKey(state, slot, ctx),
      /** Stores a migrated key durably before acknowledging it. */
      restore(state, { from, body: { key, value } }, ctx) {
        state.data[key] = value
        persist(state, ctx)
        ctx.output({ type: 'holds', key })
        ctx.send(from, { type: 'restored', key })
      },
      /** Deletes a key that the target has stored, and migrates the next one. */
      restored(state, { body: { key } }, ctx) {
        if (!(keySlot(key) in state.migrating)) return
        delete state.data[key]
        persist(state, ctx)
        moveNextKey(state, keySlot(key), ctx)
      },
      /** Takes ownership of a slot whose keys have all arrived. */
      owner(state, { from, body: { slot } }, ctx) {
        if (state.importing.includes(slot)) {
          state.owners[slot] = ctx.self
          state.importing = state.importing.filter((other) => other !== slot)
          persist(state, ctx)
        }
        ctx.send(from, { type: 'owned', slot })
      },
      owned(state, { from, body: { slot } }, ctx) {
        if (state.migrating[slot] !== from) return
        // 1. Record the new owner and end the migration.
        state.owners[slot] = from
        delete state.migrating[slot]
        const { [slot]: source, ...others } = state.returning ?? {}
        // 2. Make the change durable.
        if (source === undefined) return persist(state, ctx)
        if (Object.keys(others).length === 0) delete state.returning
        else state.returning = others
        // 3. If the slot is already due to come back, start importing it.
        beginImport(state, slot, source, ctx)
      },
    },
    picture({ data, owners, migrating, importing }) {
      const [target] = Object.values(migrating)
      return {
        status: target !== undefined ? `migrating to ${target}` : importing.length > 0 ? 'importing' : '',
        values: { 'slot map': slotMapCell(owners), keys: listCell(Object.keys(data).sort()) },
      }
    },
  })

const MOVES = { KeysStay: 'the operator moves a slot' }

/** Moves the slot from `a` to `b`, to `c` and back to `a`, while two clients read the same key. */
const TOUR = ['a', 'b', 'c'].flatMap((from, i, servers) => [
  {
    atMs: 300 * i,
    client: 'operator',
    to: from,
    body: { type: 'move', key: '{ann}name', to: servers[(i + 1) % 3]! },
  },
  ...['c1', 'c2'].map((client) => ({
    atMs: 300 * i + 5,
    client,
    to: 'app',
    body: { type: 'get', key: '{ann}name' },
  })),
])

/** Moves two slots to different servers at once, while clients read from both. */
const TWO_SLOTS = spacedRequests(2, [
  ['a', { type: 'move', key: '{ann}name', to: 'b' }],
  ['a', { type: 'move', key: '{bob}name', to: 'c' }],
  ['app', { type: 'get', key: '{bob}name' }],
  ['app', { type: 'get', key: '{ann}name' }],
  ['app', { type: 'mget', key: '{ann}town', other: '{ann}name' }],
  ['app', { type: 'get', key: '{ann}town' }],
])

export const hashSlots = defineProtocol({
  name: 'hash-slots',
  source: 'Redis Cluster specification: hash slots, MOVED redirection, live reconfiguration, ASK redirection',
  says: 'a client reads keys of one slot while the slot moves to another server',
  cluster: ['app', 'a', 'b'],
  rules,
  roles: (rule) => ({ client: client(rule), server: server(rule) }),
  assign(names) {
    const [app, ...servers] = names
    if (app === undefined || servers.length < 2)
      throw new RangeError('hash-slots needs a client and two servers or more, such as: app a b')
    const config = { first: servers[0]! }
    const place = (name: string) => [
      name,
      { role: 'server', peers: servers.filter((other) => other !== name), config },
    ]
    return Object.fromEntries([[app, { role: 'client', peers: servers, config: {} }], ...servers.map(place)])
  },
  requests: {
    get: { to: 'client', fields: { key: '{ann}name' }, says: 'reads a key' },
    mget: {
      to: 'client',
      fields: { key: '{ann}name', other: '{ann}town' },
      says: 'reads two keys in one command',
    },
    move: {
      to: 'server',
      fields: { key: '{ann}name', to: 'b' },
      says: 'moves the slot of a key to a server',
    },
  },
  load: (_rng, { names }, forMs) => [
    { atMs: 0, client: 'c1', to: names[0]!, body: { type: 'get', key: '{ann}name' } },
    { atMs: 0, client: 'operator', to: names[1]!, body: { type: 'move', key: '{ann}name', to: names[2]! } },
    { atMs: 0, client: 'c3', to: names[0]!, body: { type: 'mget', key: '{ann}town', other: '{ann}name' } },
    { atMs: Math.floor(forMs / 2), client: 'c2', to: names[0]!, body: { type: 'get', key: '{ann}town' } },
  ],
  tolerates: [
    { faults: BENIGN_FAULTS, except: MOVES },
    // Without the epochs of Redis, a duplicate from an earlier migration of a slot looks like part of a later
    // one.
    {
      faults: allFaultsExcept('duplicate'),
      names: ['app', 'a', 'b', 'c'],
      limits: { delayMs: 10 },
      requests: TOUR,
      except: MOVES,
    },
    {
      faults: BENIGN_FAULTS,
      names: ['app', 'a', 'b', 'c'],
      requests: TWO_SLOTS,
      except: MOVES,
    },
  ],
  properties: [found, keysStay, answered, rightValue],
  label: slotLabel,
})
