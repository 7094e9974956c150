/**
 * Uniform reliable broadcast among crash-stop nodes, in which a node relays each post and delivers it once a
 * majority has it. With a quorum of one, it is the reliable broadcast of Chandra & Toueg, Unreliable Failure
 * Detectors for Reliable Distributed Systems, JACM 1996, section 4.
 *
 * The simulator delivers a message even if its sender has crashed since, whereas a real send buffer dies with
 * its machine. So each message first waits in a volatile buffer, from which a timer transmits it.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { deliveredOnce } from '../clocks/causalOrder.ts'
import { agreement, uniformAgreement, validity } from './broadcastProperties.ts'
import { chatLabel, MEMBERS, WRITES, type Write } from './groupChat.ts'

type Post = { readonly type: 'post'; readonly text: string }
type Buffered = { readonly to: string; readonly text: string }
type Config = { readonly buffered: boolean }
type Timers = { transmit: Buffered }

interface State {
  /** For each post, the nodes that are known to have it. A post's text is its ID. */
  holders: { text: string; nodes: string[] }[]
  delivered: string[]
  buffer: Buffered[]
  /** Set by a restart, because a crash-stop node never comes back. */
  isStopped: boolean
}

const rules = {
  /** Returns whether a node passes on a post that it sees for the first time. */
  relays: (_isAuthor: boolean): boolean => true,
  /** The number of nodes that must have a post before it is delivered. */
  quorum: (nodes: number): number => Math.floor(nodes / 2) + 1,
}

function member(rule: typeof rules) {
  function receive(state: State, from: string, text: string, ctx: Context<Config>): void {
    // 1. Pass a new post on to every other node.
    if (!state.holders.some((one) => one.text === text)) {
      state.holders.push({ text, nodes: [ctx.self] })
      if (rule.relays(from === ctx.self)) for (const to of ctx.peers) send(state, { to, text }, ctx)
    }
    // 2. The sender has the post too.
    const { nodes } = state.holders.find((one) => one.text === text)!
    if (!nodes.includes(from)) nodes.push(from)
    nodes.sort()
    // 3. Deliver it once a majority has it, because one of those nodes is correct.
    if (state.delivered.includes(text) || nodes.length < rule.quorum(ctx.peers.length + 1)) return
    state.delivered.push(text)
    ctx.output({ type: 'deliver', text })
  }

  return defineNode<State, Write | Post, Config, Timers>({
    start: (ctx) => ({ holders: [], delivered: [], buffer: [], isStopped: ctx.boot === 'restart' }),
    on: {
      write(state, { body: { text } }, ctx) {
        if (state.isStopped) return ctx.refuse()
        ctx.output({ type: 'wrote', text })
        receive(state, ctx.self, text, ctx)
      },
      post(state, { from, body: { text } }, ctx) {
        if (state.isStopped) return ctx.refuse()
        receive(state, from, text, ctx)
      },
    },
    timers: {
      transmit(state, ctx, { to, text }) {
        state.buffer = state.buffer.filter((one) => one.to !== to || one.text !== text)
        ctx.send(to, { type: 'post', text })
      },
    },
    picture: ({ holders, delivered, buffer, isStopped }) => ({
      isStopped,
      status: isStopped ? 'stopped' : '',
      values: {
        holders: holders.map(({ text, nodes }) => `${text}: ${nodes.join(' ')}`).join(', ') || null,
        buffer: listBuffer(buffer) || null,
        delivered: delivered.join(' ') || null,
      },
      details: { buffer: listBuffer(buffer), delivered: delivered.join(' ') },
    }),
  })
}

function listBuffer(buffer: readonly Buffered[]): string {
  return buffer.map(({ to, text }) => `${text}→${to}`).join(' ')
}

function send(state: State, message: Buffered, ctx: Context<Config>): void {
  if (ctx.config.buffered) {
    state.buffer.push(message)
    ctx.arm('transmit', 1, message)
  } else ctx.send(message.to, { type: 'post', text: message.text })
}

export const uniformBroadcast = defineProtocol({
  name: 'uniform-broadcast',
  source:
    'Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 1996: section 4, with a majority added',
  says: 'a group chat that relays each post, and delivers it once a majority has it',
  cluster: MEMBERS,
  rules,
  roles: (rule) => ({ member: member(rule) }),
  params: {
    buffered: { default: true, says: 'whether messages wait in a send buffer, which a crash erases' },
  },
  assign: (names, config) =>
    Object.fromEntries(
      names.map((name) => [name, { role: 'member', peers: names.filter((one) => one !== name), config }]),
    ),
  requests: { write: { to: 'member', fields: { text: 'hello' }, says: 'broadcasts a post' } },
  properties: [deliveredOnce, validity, agreement, uniformAgreement],
  // Nothing retransmits a lost message, and only a minority may crash.
  tolerates: [
    {
      faults: ['crash', 'duplicate', 'pause', 'drift', 'delay'],
      limits: { mayCrash: ['ann'] },
      requests: WRITES,
    },
  ],
  label: chatLabel,
})
