/** Matches the items of a `# Show:` comment with what a run has to show. */

import { data, type LocalizableText } from '../../base/text/localizableText.ts'
import type { AlgorithmLine } from '../../base/views/algorithm.ts'
import type { FigurePicture, UnknownItem } from '../../base/views/figure.ts'
import type { Body } from '../../node/node.ts'
import type { Model } from '../../world/model.ts'
import { messageLabel } from '../labels.ts'
import type { Trace } from '../live/chronicle.ts'
import { liveNodes } from '../live/liveNodes.ts'
import { DISK, diskOf, memoryOf, withFieldValues } from './variables.ts'

export interface ShowItem {
  /** A variable or `log`, `status` or `clients`; or else `send` or `got`, if there are `types`. */
  readonly name: string
  readonly types: readonly string[]
  /** The nodes after `@`, if the variable is shown only for those. */
  readonly nodes?: readonly string[]
  /** The words after `with`. The parts of a message's label that contain one are never dropped. */
  readonly promoted?: readonly string[]
  /** The English name after `as`. */
  readonly heading: string | null
  /** The line of the lesson's file. */
  readonly line: number
}

/** The things that a figure shows, in addition to its nodes and their faults. */
export interface Selection {
  readonly picture: FigurePicture
  /** The variables and the received messages, in the author's order. */
  readonly columns: readonly ShowItem[]
  readonly log: ShowItem | null
  readonly hasStatus: boolean
  readonly hasClients: boolean
  /** The types of the messages that are drawn in flight. */
  readonly sent: readonly string[]
  /** The items that select them, which may also change their labels. */
  readonly sends: readonly ShowItem[]
  /** The field of the state that holds each variable of the algorithm card. */
  readonly fields: ReadonlyMap<string, string>
  /** The roles that write each `disk.` key in this run. */
  readonly writers: ReadonlyMap<string, ReadonlySet<string>>
}

/** The parts of a run that an item can name. */
interface Vocabulary extends Survey, Pick<Selection, 'fields'> {
  readonly types: readonly string[]
  readonly nodes: readonly string[]
}

/**
 * `picture` is the one that the cell's commands ask for, and `card` has the lines of its algorithm card. The selection is
 * null if the run has none of the items. With `drawsMessages`, it has all messages unless an item selects some.
 */
export function select(
  trace: Trace,
  items: readonly ShowItem[],
  picture: FigurePicture,
  card: readonly AlgorithmLine[],
  drawsMessages = false,
): { readonly selection: Selection | null; readonly unknown: readonly UnknownItem[] } {
  if (items.length === 0) return { selection: null, unknown: [] }
  const vocabulary = vocabularyOf(trace, card)
  const unknown = [
    ...items.flatMap((item) => unknownWords(item, vocabulary)),
    ...items.flatMap((item) => unknownNodes(item, vocabulary)),
  ]
  const namesAnything = (item: ShowItem): boolean =>
    unknownWords(item, vocabulary).length < wordsOf(item).length
  const selection = items.some(namesAnything) ? selectionOf(items, vocabulary, picture, drawsMessages) : null
  return { selection, unknown }
}

function selectionOf(
  items: readonly ShowItem[],
  { variables, hasLog, types, fields, writers }: Vocabulary,
  picture: FigurePicture,
  drawsMessages: boolean,
): Selection {
  // A variable that is called `status` or `clients` takes precedence over the keyword.
  const keyword = (word: string): ShowItem | undefined =>
    variables.has(word) ? undefined : items.find(({ name }) => name === word)
  const status = keyword('status')
  const log = items.find(({ name }) => name === 'log' && hasLog) ?? null
  const sends = items.filter((item) => item.name === 'send' && item.types.length > 0)
  // Beside messages, a bare `clients` can only mean the clients' lanes.
  const clients =
    keyword('clients') ??
    items.find(({ name, heading }) => name === 'clients' && heading === null && sends.length > 0)
  const hasAllMessages = drawsMessages && sends.length === 0
  const shown = { hasLog: log !== null, hasClients: clients !== undefined, hasMessages: sends.length > 0 }
  return {
    picture: drawsMessages ? 'stage' : pictureFor(picture, shown),
    columns: items.filter((item) => ![status, clients, log, ...sends].includes(item)),
    log,
    hasStatus: status !== undefined,
    hasClients: hasAllMessages || shown.hasClients,
    sent: hasAllMessages ? types : sends.flatMap((item) => item.types),
    sends,
    fields,
    writers,
  }
}

/** A special picture stays. The stage and the logs become a table, unless there are messages or clients to draw. */
function pictureFor(
  requested: FigurePicture,
  { hasLog, hasClients, hasMessages }: { hasLog: boolean; hasClients: boolean; hasMessages: boolean },
): FigurePicture {
  if (requested !== 'stage' && requested !== 'logs') return requested
  if (hasClients) return 'stage'
  if (!hasMessages) return 'variables'
  return hasLog ? requested : 'stage'
}

/** Returns the message types that an item names, or else its variable. */
function wordsOf({ name, types }: ShowItem): readonly string[] {
  return types.length > 0 ? types : [name]
}

function unknownWords(item: ShowItem, vocabulary: Vocabulary): UnknownItem[] {
  const isMessage = item.types.length > 0
  const known = isMessage ? vocabulary.types : itemNames(vocabulary)
  return wordsOf(item)
    .filter((word) => !known.includes(word))
    .map((word) => ({ word, line: item.line, known, isMessage }))
}

function unknownNodes({ nodes = [], line }: ShowItem, { nodes: known }: Vocabulary): UnknownItem[] {
  return nodes
    .filter((word) => !known.includes(word))
    .map((word) => ({ word, line, known, isMessage: false }))
}

function itemNames({ variables, writers, hasLog }: Vocabulary): string[] {
  return [...new Set([...variables, ...writers.keys(), ...(hasLog ? ['log'] : []), 'status', 'clients'])]
}

function vocabularyOf(trace: Trace, card: readonly AlgorithmLine[]): Vocabulary {
  const surveyed = survey(trace)
  const fields = new Map(card.flatMap(({ name, field }) => (name && field ? [[name, field] as const] : [])))
  const variables = new Set([...fields.keys(), ...surveyed.variables])
  return { ...surveyed, variables, fields, types: messageTypes(trace), nodes: trace.model.cluster.names }
}

interface Survey extends Pick<Selection, 'writers'> {
  readonly variables: ReadonlySet<string>
  readonly hasLog: boolean
}

/** A longer run is sampled, because reading every variable of every state would delay its figure. */
const MAX_STATES = 200

function survey({ model, worlds, moments }: Trace): Survey {
  const variables = new Set<string>()
  const writers = new Map<string, Set<string>>()
  const stride = Math.ceil((moments.length + 1) / MAX_STATES)
  const sample = worlds.filter((_, at) => at <= moments.length && (moments.length - at) % stride === 0)
  for (const world of sample) {
    for (const memory of memoryOf(model, world)) for (const name of memory.keys()) variables.add(name)
    for (const [node, role] of Object.entries(model.cluster.roleOf))
      for (const key of diskOf(world.nodes[node]!.disk.current).keys())
        writers.set(key, (writers.get(key) ?? new Set<string>()).add(role))
  }
  const hasLog = sample.some((world) => liveNodes(model, world).nodes.some(({ log }) => log !== null))
  return { variables, writers, hasLog }
}

/** Returns the types that a node handles, and those that only clients receive. */
export function messageTypes({ model, moments }: Trace): string[] {
  const handled = Object.values(model.nodes).flatMap(({ on }) => Object.keys(on))
  return [...new Set([...handled, ...moments.flatMap(({ sent }) => sent.map(({ body }) => body.type))])]
}

export function headingOf({ heading, name, types }: ShowItem): string {
  return heading ?? (name === 'got' && types.length > 0 ? types : [name, ...types]).join(' ')
}

export function isOnDisk(name: string): boolean {
  return name.startsWith(DISK)
}

/** Returns a message's label, or the name that the figure's author has given it. */
export function shownLabel(model: Model, selection: Selection | null, body: Body): LocalizableText {
  const item = selection?.sends.find(({ types }) => types.includes(body.type))
  return item?.heading ? data(withFieldValues(item.heading, body)) : messageLabel(model, body)
}
