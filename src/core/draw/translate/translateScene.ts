/** Returns a copy of a scene or a live view in another language. A field that isn't named here is data. */
import type { Say } from '../../base/text/language.ts'
import { label, type Marking, prose } from '../../base/text/localizableText.ts'
import type { LiveNode, LiveView } from '../../base/views/liveView.ts'
import type { Scene } from '../../base/views/scene.ts'
import { translatePicture, translateVotes } from './translateView.ts'

export function translateScene(scene: Scene, say: Say): Scene {
  return {
    ...scene,
    nodes: scene.nodes.map((node) => translateNode(node, say)),
    clients: scene.clients.map(({ markings, ...client }) => ({
      ...client,
      request: say({ text: client.request, marking: markings?.request ?? 'data' }),
      reply: client.reply && say({ text: client.reply, marking: markings?.reply ?? 'data' }),
    })),
    messages: scene.messages.map((message) => translateMessage(message, say)),
    ...(scene.votes && { votes: translateVotes(scene.votes, say) }),
    ...(scene.ideaPicture && { ideaPicture: translatePicture(scene.ideaPicture, say) }),
  }
}

export function translateLive(view: LiveView, say: Say): LiveView {
  return {
    ...view,
    nodes: view.nodes.map((node) => translateNode(node, say)),
    ring: view.ring && { ...view.ring, title: say(label(view.ring.title)) },
    inFlight: view.inFlight.map((message) => translateMessage(message, say)),
    lost: view.lost.map((message) => translateMessage(message, say)),
    // A translation has one form for any number of subjects.
    events: view.events.map(({ plural: _, ...event }) => ({
      ...event,
      says: say({ text: event.says, marking: event.marking }),
      marking: 'data',
    })),
    notes: view.notes.map((note) => say(prose(note))),
  }
}

type Tile = Pick<LiveNode, 'role' | 'status' | 'term'> & {
  readonly values: readonly Pick<LiveNode['values'][number], 'column' | 'isKey'>[]
}

function translateNode<Node extends Tile>(node: Node, say: Say): Node {
  return {
    ...node,
    role: say(label(node.role)),
    status: say(label(node.status)),
    term: node.term && { ...node.term, text: say(label(node.term.text)) },
    values: node.values.map((value) =>
      value.isKey ? value : { ...value, column: say(label(value.column)) },
    ),
  }
}

function translateMessage<Message extends { readonly label: string; readonly marking?: Marking | undefined }>(
  message: Message,
  say: Say,
): Message {
  return {
    ...message,
    label: say({ text: message.label, marking: message.marking ?? 'data' }),
    marking: 'data',
  }
}
