/** Collects what a run ever shows, so that one layout has room for all of its scenes. */
import { t } from '../../../../core/base/text/language.ts'
import type { Scene, SceneNode } from '../../../../core/base/views/scene.ts'
import { textPixels } from '../../../../core/draw/svg/textPixels.ts'
import { endsOf } from '../../../../core/world/faults/links.ts'

/** Widths are in pixels. */
export interface Survey {
  /** The nodes of each role, in the order of the cluster. */
  readonly roles: Map<string, RoleSurvey>
  readonly clients: Map<string, ClientSurvey>
  /** The widest label between two names that exchange messages or are cut off, by `pairKey`. */
  readonly links: Map<string, { readonly ends: readonly [string, string]; label: number }>
  /** The different partitions, each as the side of every node. */
  readonly splits: Map<string, ReadonlyMap<string, number>>
  /** The most messages in one scene, apart from equal ones on a link. */
  traffic: number
}

export interface RoleSurvey {
  readonly names: Set<string>
  /** The widest text of each column that ever has one. */
  readonly columns: Map<string, string>
  heading: number
  badge: number
  /** The width of the longest log, or null if the role has none. */
  log: number | null
}

export interface ClientSurvey {
  /** The nodes that the client uses. */
  readonly nodes: Set<string>
  request: number
  reply: number
}

const MAX_CLIENTS = 8

export function pairKey(a: string, b: string): string {
  return a < b ? `${a}\n${b}` : `${b}\n${a}`
}

/** Adds the scenes to `survey`, which only ever grows, and returns it. */
export function surveyScenes(scenes: readonly Scene[], survey: Survey = emptySurvey()): Survey {
  for (const node of new Set(scenes.flatMap(({ nodes }) => nodes))) addNode(survey, node)
  for (const { nodes, clients, messages, cuts, slow = [] } of scenes) {
    for (const { name, to, request, reply } of clients) {
      if (!survey.clients.has(name) && survey.clients.size === MAX_CLIENTS) continue
      const client = survey.clients.get(name) ?? { nodes: new Set(), request: 0, reply: 0 }
      survey.clients.set(name, client)
      client.nodes.add(to)
      client.request = Math.max(client.request, textPixels(`${request}: `))
      client.reply = Math.max(client.reply, textPixels(replyText(reply)))
      addLink(survey, name, to, '')
    }
    for (const { from, to, label } of messages) addLink(survey, from, to, label)
    const sides = new Map(nodes.map(({ name, side }) => [name, side]))
    // A partition also cuts pairs that would never talk, such as two participants.
    for (const { from, to } of cuts)
      if (survey.roles.size === 1 || sides.get(from) === sides.get(to)) addLink(survey, from, to, '')
    for (const link of slow.flatMap(({ links }) => links)) addLink(survey, ...endsOf(link), '')
    if (cuts.length > 0) survey.splits.set([...sides.values()].join(), sides)
    const kinds = new Set(messages.map(({ from, to, label }) => [from, to, label].join()))
    survey.traffic = Math.max(survey.traffic, kinds.size)
  }
  return survey
}

function emptySurvey(): Survey {
  return { roles: new Map(), clients: new Map(), links: new Map(), splits: new Map(), traffic: 0 }
}

function addLink({ links }: Survey, from: string, to: string, label: string): void {
  const link = links.get(pairKey(from, to)) ?? { ends: [from, to], label: 0 }
  link.label = Math.max(link.label, pillWidth(label))
  links.set(pairKey(from, to), link)
}

function addNode({ roles }: Survey, node: SceneNode): void {
  const role = roles.get(node.role) ?? {
    names: new Set(),
    columns: new Map(),
    heading: 0,
    badge: 0,
    log: null,
  }
  roles.set(node.role, role)
  role.names.add(node.name)
  const term = node.term === null ? 0 : textPixels(node.term.text) + 8
  role.heading = Math.max(role.heading, textPixels(node.name, 16) + term)
  role.badge = Math.max(role.badge, textPixels(badgeOf(node)))
  const hasNew = node.values.some(({ column, text }) => text !== '' && !role.columns.has(column))
  for (const { column, text } of node.values) {
    const old = role.columns.get(column) ?? ''
    // A new column takes its place in the node's order, rather than the last.
    if (hasNew) role.columns.delete(column)
    if (old !== '' || text !== '') role.columns.set(column, textPixels(text) > textPixels(old) ? text : old)
  }
  if (node.log === null) return
  const log = node.log.reduce((width, entry) => width + entryWidth(entry?.text ?? ''), 0)
  role.log = Math.max(role.log ?? 0, log)
}

/** Returns the text on the edge of a node's tile, which may be empty. */
export function badgeOf({ mood, status, role }: SceneNode): string {
  if (mood === 'down') return t('down')
  if (mood === 'paused') return t('paused')
  if (mood === 'byzantine') return t('Byzantine')
  return status === role ? '' : status
}

/** Beside its request, a reply such as `put_ok` needn't repeat the operation. */
export function replyText(reply: string | null): string {
  return reply?.replace(/^\w+_ok$/, 'ok') ?? '…'
}

/** Returns the width of a log entry, with the gap after it. */
export function entryWidth(text: string): number {
  return Math.max(20, textPixels(text) + 9) + 2
}

/** Returns the width of a message with its arrow. */
export function pillWidth(label: string): number {
  return label === '' ? 22 : textPixels(label) + 32
}
