/** Reduces a run at one step to the scene that is drawn, with a bound on every list and text. */

import { DELETED_TEXT } from '../../base/emptyText.ts'
import { attempt } from '../../base/errors.ts'
import { type LocalizableText, shortened } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import type { LiveMessage, LiveNode, LiveRecord, LiveView } from '../../base/views/liveView.ts'
import type {
  Scene,
  SceneClient,
  SceneCut,
  SceneMessage,
  SceneNode,
  SceneValue,
} from '../../base/views/scene.ts'
import type { Body } from '../../node/node.ts'
import { fateOf, messageDetails } from '../../world/clusterDetails.ts'
import { groupSlowLinks, isCut } from '../../world/faults/links.ts'
import type { Model } from '../../world/model.ts'
import { lostMessages } from '../../world/stepEffects.ts'
import type { World } from '../../world/world.ts'
import { messageLabel } from '../labels.ts'
import { chronicleAt, type Trace } from '../live/chronicle.ts'
import { liveViewOf, withClocks } from '../live/liveViewOf.ts'
import { messageHue, nodeHue, recordHue, textHue, toneHue } from './hues.ts'

const MAX = { messages: 120, clients: 8, entries: 64, values: 12, name: 24, label: 56, value: 80 }

/** Pass a `view` to show a time between this step and the next. */
export function sceneAt(trace: Trace, at: number, view: LiveView = liveViewOf(trace, at)): Scene {
  const world = trace.worlds[at]!
  const { nodes, inFlight } = view
  const hasRoles = new Set(nodes.map(({ role }) => role)).size > 1
  const messages = [
    ...inFlight.map((one) => sceneMessage(one, one.fate)),
    ...blockedMessages(trace, at),
    ...droppedMessages(trace, at),
  ]
  return {
    timeMs: world.timeUs / 1000,
    nodes: nodes.map((node) => sceneNode(hasRoles ? node : { ...node, role: '' })),
    clients: clientsOf(trace.model, world),
    messages: messages.slice(0, MAX.messages).map((one) => withEntries(one, trace, at)),
    cuts: cutsOf(trace.model, world),
    ...(world.slow && { slow: groupSlowLinks(world) }),
  }
}

/** For a run in which the learner can change a clock. */
export function sceneWithClocks(trace: Trace, at: number, view: LiveView = liveViewOf(trace, at)): Scene {
  return sceneAt(trace, at, withClocks(view, trace.worlds[at]!))
}

/** Only a figure does this, because a player would offer to restart a node that is down. */
export function withStoppedAsDown(scene: Scene): Scene {
  if (!scene.nodes.some(({ isStopped }) => isStopped)) return scene
  const asDown = (node: SceneNode): SceneNode =>
    node.isStopped ? { ...node, mood: 'down', status: '' } : node
  return { ...scene, nodes: scene.nodes.map(asDown) }
}

function sceneNode(node: LiveNode): SceneNode {
  const { name, role, status, mood, term, side, log, logStart, records } = node
  const hidden = Math.max(0, (log?.length ?? 0) - MAX.entries)
  const values =
    records.length > 0
      ? records.map(recordValue)
      : node.values.map(({ tone, ...value }) => ({
          ...value,
          hue: tone === 'plain' ? textHue(value.text) : toneHue(tone),
        }))
  return {
    name,
    role,
    mood,
    term,
    side,
    status: ellipsize(status, MAX.label),
    ...(node.isStopped && { isStopped: true }),
    hue: nodeHue(node),
    log: log?.slice(hidden).map((one) => one && { ...one, text: ellipsize(one.text, MAX.name) }) ?? null,
    logStart: logStart + hidden,
    values: values.slice(-MAX.values).map(({ column, text, ...rest }) => ({
      ...rest,
      column: ellipsize(column, MAX.name),
      text: ellipsize(text, MAX.value),
    })),
  }
}

function recordValue(record: LiveRecord): SceneValue {
  const value = { column: record.key, isKey: true, hue: recordHue(record) }
  return record.value === null
    ? { ...value, text: DELETED_TEXT, isDeleted: true }
    : { ...value, text: record.value }
}

function clientsOf(model: Model, { clients }: World): SceneClient[] {
  const label = (body: unknown): LocalizableText => shortened(messageLabel(model, body as Body), MAX.label)
  return Object.values(clients)
    .flatMap((operations) => operations.slice(-1))
    .slice(0, MAX.clients)
    .map(({ client, to, request, answer, outcome }) => {
      const [asked, reply] = [label(request), answer === null ? null : label(answer)]
      const hue = reply === null ? 'plain' : messageHue({ term: null, label: reply.text })
      return {
        name: ellipsize(client, MAX.name),
        to,
        request: asked.text,
        reply: reply?.text ?? null,
        markings: { request: asked.marking, reply: reply?.marking },
        hue: hue === 'plain' && outcome === 'ok' ? 'good' : hue,
      }
    })
}

function sceneMessage(
  message: Omit<LiveMessage, 'fate' | 'dueUs'>,
  fate: SceneMessage['fate'],
): SceneMessage {
  const { id, from, to, sentAt } = message
  const { text: label, marking } = shortened({ text: message.label, marking: message.marking }, MAX.label)
  return {
    id,
    from: ellipsize(from, MAX.name),
    to: ellipsize(to, MAX.name),
    label,
    ...(marking !== 'data' && { marking }),
    hue: messageHue(message),
    sentAt,
    fate,
  }
}

/** Adds the log entries of a message that is in flight, or that this step has lost. */
function withEntries(message: SceneMessage, { model, worlds, moments }: Trace, at: number): SceneMessage {
  const { pictures } = model.protocol
  if (pictures?.carries === undefined) return message
  const envelope = [...worlds[at]!.wire, moments[at - 1]?.envelope].find((one) => one?.id === message.id)
  if (!envelope) return message
  // A corrupted message can have any shape, so the protocol may throw on it, or return entries that aren't any.
  const carries = attempt(() => boundedEntries(pictures.carries?.(envelope.body)), null)
  return carries === null ? message : { ...message, carries }
}

type Carried = NonNullable<SceneMessage['carries']>

function boundedEntries(carried: Carried | null | undefined): Carried | null {
  if (!carried) return null
  const entries = carried.entries.slice(0, MAX.entries)
  return {
    ...carried,
    entries: entries.map((entry) => ({ ...entry, text: ellipsize(entry.text, MAX.name) })),
  }
}

/** Returns the last message that each link has lost to a partition or a crash, unless another is on its way there. */
function blockedMessages(trace: Trace, at: number): SceneMessage[] {
  const { wire } = trace.worlds[at]!
  return chronicleAt(trace, at)
    .lost.filter(({ from, to }) => !wire.some((one) => one.from === from && one.to === to))
    .map((one) => sceneMessage(one, one.fate))
}

/** Returns the messages that step `at` has lost on working links. */
function droppedMessages(trace: Trace, at: number): SceneMessage[] {
  // A message is gone after the step, so only the state and the chronicle before it can describe it.
  const before = at - 1
  const step = trace.moments[before]
  if (step === undefined) return []
  return lostMessages(step).flatMap((envelope) => {
    const wasBlocked = fateOf(trace.worlds[before]!, envelope) !== 'arrives'
    if (wasBlocked) return []
    const dropped = chronicleAt(trace, before).messages.get(envelope.id)
    if (dropped === undefined) return []
    const { sentAt } = messageDetails(trace, before, envelope)
    return [sceneMessage({ ...dropped, sentAt }, 'lost')]
  })
}

function cutsOf({ cluster: { names } }: Model, state: World): SceneCut[] {
  return names.flatMap((from, a) =>
    names.flatMap((to, b) => {
      if (!isCut(state, from, to)) return []
      const isOneWay = !isCut(state, to, from)
      // A link that is cut in both directions is listed once.
      return isOneWay || a < b ? [{ from, to, isOneWay }] : []
    }),
  )
}
