/**
 * Total order broadcast through a sequencer, over reliable FIFO links. The first node numbers the posts. Another
 * can be promoted in its place, but that is unsafe, because it knows only the numbers that have reached it.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { drawPosts } from '../clocks/distinctPosts.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { totalOrder, validityAtRest } from './broadcastProperties.ts'
import { chatLabel, MEMBERS, WRITES, type Write } from './groupChat.ts'

type Promote = { readonly type: 'promote' }
type Post = { readonly type: 'post'; readonly text: string }
type Numbered = { readonly type: 'numbered'; readonly text: string; readonly number: number }
type Config = { readonly sequencer: string }

interface State {
  /** The node to which this one sends its posts. */
  sequencer: string
  /** The delivered posts, in order. */
  texts: string[]
  /** Set by a restart, because a crash-stop node never comes back. */
  isStopped: boolean
}

function deliver(state: State, text: string, ctx: Context<Config>): void {
  state.texts.push(text)
  ctx.output({ type: 'deliver', text })
}

function submit(state: State, text: string, ctx: Context<Config>): void {
  if (state.sequencer === ctx.self) {
    ctx.broadcast({ type: 'numbered', text, number: state.texts.length + 1 })
    deliver(state, text, ctx)
  } else ctx.send(state.sequencer, { type: 'post', text })
}

const member = defineNode<State, Write | Promote | Post | Numbered, Config>({
  start: (ctx) => ({ sequencer: ctx.config.sequencer, texts: [], isStopped: ctx.boot === 'restart' }),
  on: {
    write(state, { body: { text } }, ctx) {
      if (state.isStopped) return
      ctx.output({ type: 'wrote', text })
      submit(state, text, ctx)
    },
    post(state, { body: { text } }, ctx) {
      if (!state.isStopped) submit(state, text, ctx)
    },
    numbered(state, { from, body: { text, number } }, ctx) {
      if (state.isStopped) return
      state.sequencer = from
      if (number === state.texts.length + 1) deliver(state, text, ctx)
    },
    promote(state, _request, ctx) {
      if (!state.isStopped) state.sequencer = ctx.self
    },
  },
  picture: ({ sequencer, texts, isStopped }) => ({
    isStopped,
    status: isStopped ? 'stopped' : '',
    values: { sequencer, delivered: texts.join(' ') || null },
  }),
})

export const sequencerBroadcast = defineProtocol({
  name: 'sequencer-broadcast',
  source: 'Kleppmann, Distributed Systems, lecture notes, University of Cambridge: broadcast algorithms',
  says: 'a group chat in which one node numbers the posts',
  cluster: MEMBERS,
  wire: 'fifo',
  rules: {},
  roles: () => ({ member }),
  assign: (names) =>
    Object.fromEntries(
      names.map((name) => [
        name,
        { role: 'member', peers: names.filter((one) => one !== name), config: { sequencer: names[0]! } },
      ]),
    ),
  requests: {
    write: { to: 'member', fields: { text: 'hello' }, says: 'broadcasts a post' },
    promote: { to: 'member', fields: {}, says: 'makes this node the sequencer, without asking the others' },
  },
  load: drawPosts,
  properties: [totalOrder, validityAtRest],
  tolerates: [{ faults: ['pause', 'drift', 'delay'], requests: WRITES }],
  label: labelBy(
    {
      numbered: ({ text, number }) => [`number ${number}:`, formatValue(text)],
    },
    chatLabel,
  ),
})
