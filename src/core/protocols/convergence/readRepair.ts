/**
 * Read repair, in which a read queries several replicas and sends the newest value to the stale ones
 * (DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, section 5).
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS } from '../../world/tolerance.ts'
import { versionCells } from '../registers/versionCells.ts'
import { answered } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { otherRequesters, type Requester } from '../shared/requesters.ts'
import { describeStamped, isLater, type Stamped } from './lastWriterWins.ts'
import { convergence } from './replicaProperties.ts'

const rules = {
  /** Handles a stale replica that a read has detected. */
  behind: (repair: () => void): void => repair(),
}

type Message =
  | { readonly type: 'put'; readonly value: string }
  | { readonly type: 'get' }
  | { readonly type: 'read'; readonly id: string }
  | { readonly type: 'copy'; readonly id: string; readonly copy: Stamped }
  | { readonly type: 'write'; readonly copy: Stamped }

interface Read {
  readonly id: string
  readonly client: string
  readonly op: OperationId | null
  readonly copies: { readonly [node: string]: Stamped }
  /** The clients of earlier reads that were still waiting when this read began. They share its result. */
  readonly others?: readonly Requester[]
}

interface State {
  copy: Stamped
  /**
   * The most recent client read. It is kept after the client gets its reply, because more replicas may still
   * respond.
   */
  read: Read | null
}

function clientsOf({ client, op, others = [] }: Read): readonly Requester[] {
  return [...others, { from: client, op }]
}

function server(rule: typeof rules) {
  /** Stores the value durably if its timestamp is later (last writer wins). */
  function storeIfNewer(state: State, copy: Stamped, ctx: Context): void {
    if (!isLater(copy, state.copy)) return
    state.copy = copy
    ctx.disk.write('copy', copy)
    ctx.disk.sync()
    ctx.output({ type: 'holds', value: copy.value, heard: [] })
  }

  /**
   * Runs after each replica's response. Replies to the client once two values are known, and repairs stale
   * replicas.
   */
  function replyAndRepair(state: State, ctx: Context): void {
    const { read } = state
    if (read === null) return
    const copies = Object.entries(read.copies)
    // 1. Find the newest value among the responses.
    const newest = copies.map(([, copy]) => copy).reduce((a, b) => (isLater(b, a) ? b : a))
    // 2. Reply to the client once two replicas have responded.
    if (copies.length === 2)
      for (const client of clientsOf(read)) ctx.reply(client, { type: 'get_ok', value: newest.value })
    // 3. Repair each stale replica by sending it the newest value.
    for (const [name, copy] of copies)
      if (copies.length > 1 && isLater(newest, copy))
        rule.behind(() =>
          name === ctx.self
            ? storeIfNewer(state, newest, ctx)
            : ctx.send(name, { type: 'write', copy: newest }),
        )
  }

  return defineNode<State, Message>({
    start(ctx) {
      const copy = ctx.disk.read<Stamped>('copy') ?? { value: null, at: 0, by: '' }
      ctx.output({ type: 'holds', value: copy.value, heard: [] })
      return { copy, read: null }
    },
    on: {
      /** Writes locally and sends the value to each replica once, without waiting for acknowledgments. */
      put(state, message, ctx) {
        storeIfNewer(state, { value: message.body.value, at: state.copy.at + 1, by: ctx.self }, ctx)
        ctx.broadcast({ type: 'write', copy: state.copy })
        ctx.reply(message, { type: 'put_ok' })
      },
      /** Starts a read by querying every replica. */
      get(state, { from, op }, ctx) {
        const id = `${from}.${op?.n ?? 0}`
        const { read } = state
        const waiting = read !== null && Object.keys(read.copies).length < 2 ? clientsOf(read) : []
        const others = otherRequesters(waiting, { from, op })
        state.read = { id, client: from, op, copies: { [ctx.self]: state.copy }, ...others }
        ctx.broadcast({ type: 'read', id })
      },
      read: (state, { from, body: { id } }, ctx) => ctx.send(from, { type: 'copy', id, copy: state.copy }),
      copy(state, { from, body: { id, copy } }, ctx) {
        if (state.read?.id !== id) return
        state.read = { ...state.read, copies: { ...state.read.copies, [from]: copy } }
        replyAndRepair(state, ctx)
      },
      write: (state, { body: { copy } }, ctx) => storeIfNewer(state, copy, ctx),
    },
    view: ({ copy }) => ({ holds: copy.value ?? EMPTY_TEXT }),
    picture: ({ copy: { value, at, by } }) => ({ values: versionCells(value, at, by) }),
  })
}

export const readRepair = defineProtocol({
  name: 'read-repair',
  source:
    "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007, section 5: read repair",
  says: 'a write is sent to each replica once; a read repairs stale replicas',
  cluster: ['a', 'b', 'c'],
  rules,
  roles: (rule) => ({ replica: server(rule) }),
  requests: {
    put: {
      to: 'replica',
      fields: { value: 'A' },
      says: 'writes the value here, and sends it to the others once',
    },
    get: { to: 'replica', fields: {}, says: 'queries all replicas and responds once it has two values' },
  },
  properties: [convergence, { ...answered, quiet: true }],
  tolerates: [
    { faults: allFaultsExcept('loss', 'crash', 'partition') },
    {
      faults: BENIGN_FAULTS,
      except: { Convergence: 'a replica that misses a write stays stale until a read repairs it' },
      staysDown: { count: 1, probe: { type: 'get' } },
    },
  ],
  label: labelBy({
    read: ['read'],
    write: ({ copy }) => ['write', ...describeStamped(copy as Stamped), '|'],
    copy: ({ copy }) => ['read reply', ...describeStamped(copy as Stamped), '|'],
    holds: ({ value }) => `holds ${formatValue(value)}`,
  }),
})
