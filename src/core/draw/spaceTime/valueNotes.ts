/** Records the values that a space-time diagram writes on a node's lane, each at the step in which it changes. */
import { push } from '../../base/collections.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { data, label, shortened } from '../../base/text/localizableText.ts'
import type { Scene, SceneNode } from '../../base/views/scene.ts'
import type { Note } from '../../base/views/spaceTime.ts'
import type { Trace } from '../live/chronicle.ts'
import type { Selection } from '../shown/selection.ts'

export const MAX_NOTE_LENGTH = 48
/** Unless the author selects them, a lane tracks at most this many variables. */
const MAX_VARIABLES = 2
const MAX_LOG_ENTRIES = 3
/** These keys start with a space, so that no variable can have them. */
const STATUS = ' status'
const LOG = ' log'

type Value = Pick<Note, 'name' | 'label' | 'hue' | 'isTerm'>

/** The notes about each of a node's variables, by its key. */
type Histories = ReadonlyMap<string, readonly Note[]>

/** A node in one scene, which shows the run after `at` steps. */
interface Sighting {
  readonly node: SceneNode
  readonly scene: Scene
  readonly at: number
}

/** Returns a note for the opening value and for each change. `scenes` has one scene for each step, starting at `from`. */
export function valueNotes(
  trace: Trace,
  scenes: readonly Scene[],
  from: number,
  selection: Selection | null,
  hasStatus = true,
): Note[] {
  const sightings = scenes.flatMap((scene, i) => scene.nodes.map((node) => ({ node, scene, at: from + i })))
  const byNode = Map.groupBy(sightings, ({ node }) => node.name)
  // A design's state is small, and its invariant may read any field.
  const limit = trace.model.protocol.strict ? Number.POSITIVE_INFINITY : MAX_VARIABLES
  const notes = [...byNode.values()].flatMap((own) => {
    const histories = historiesOf(own, selection !== null)
    if (!hasStatus) histories.delete(STATUS)
    return selection === null ? mostTelling(histories, from, limit) : selected(histories, own, selection)
  })
  return notes.map((note) => beforeCrash(trace, from, note))
}

function historiesOf(sightings: readonly Sighting[], isSelected: boolean): Map<string, Note[]> {
  const histories = new Map<string, Note[]>()
  for (const { node, scene, at } of sightings) {
    const values = valuesOf(node, scene)
    for (const key of new Set([...histories.keys(), ...values.keys()])) {
      const last = histories.get(key)?.at(-1)
      const value = values.get(key) ?? { ...last, label: data(''), hue: 'plain' }
      if (isIgnored(key, value, node, isSelected)) continue
      const change = changeOf(value, last)
      if (change !== null) push(histories, key, { ...change, at, lane: node.name, kind: 'value' })
    }
  }
  return histories
}

function isIgnored(key: string, value: Value, node: SceneNode, isSelected: boolean): boolean {
  const isGone = value.label.text === ''
  // The end of a status shows in the bar on the lane.
  if (key === STATUS && isGone) return true
  // A crash empties the memory, which shows at the restart. Only a selected variable can be on disk.
  const isOnDisk = isSelected && !isGone && key !== LOG
  return node.mood === 'down' && !isOnDisk
}

/** Returns null if the value is the same as the `last` one, or has been empty from the start. */
function changeOf(value: Value, last: Value | undefined): Value | null {
  const isEmpty = value.label.text === '' || value.label.text === EMPTY_TEXT
  if (last === undefined) return isEmpty ? null : value
  const now: Value = isEmpty ? { ...value, label: label(EMPTY_TEXT), hue: 'plain' } : value
  const isSame = last.label.text === now.label.text && last.name?.text === now.name?.text
  return isSame ? null : now
}

/** The status of a node that leads or waits is shown even if the author hasn't selected it. */
function selected(histories: Histories, sightings: readonly Sighting[], { hasStatus }: Selection): Note[] {
  const variables = [...histories].flatMap(([key, notes]) => (key === STATUS ? [] : notes))
  const leadsOrWaits = sightings.some(({ node }) => node.mood === 'leads' || node.mood === 'waits')
  return hasStatus || leadsOrWaits ? [...variables, ...(histories.get(STATUS) ?? [])] : variables
}

/** Prefers the variables that change. A value with a color is an outcome, and says more than the bookkeeping beside it. */
function mostTelling(histories: Histories, from: number, limit: number): Note[] {
  const all = [...histories.values()]
  const changing = all.filter((notes) => notes.some(({ at }) => at > from))
  const candidates = changing.length > 0 ? changing : all
  const isOutcome = (notes: readonly Note[]): boolean => notes.some(({ hue }) => hue !== 'plain')
  const ranked = candidates.toSorted((a, b) => Number(isOutcome(b)) - Number(isOutcome(a)))
  return ranked.slice(0, changing.length > 0 ? limit : MAX_VARIABLES).flat()
}

/** Returns the node's status, log and values, by a key that is the same in every scene. */
function valuesOf(node: SceneNode, { shown }: Scene): Map<string, Value> {
  const values = new Map<string, Value>()
  const status = statusOf(node)
  if (status !== null) values.set(STATUS, status)
  if (node.log !== null) {
    const name = shown?.log ? data(shown.log) : label('log')
    values.set(LOG, { name, label: data(logText(node.log)), hue: 'plain' })
  }
  for (const { column, isKey, text, hue } of node.values) {
    const name = isKey ? data(column) : label(column)
    values.set(column, { name, label: shortened(data(text), MAX_NOTE_LENGTH), hue })
  }
  return values
}

function statusOf({ status, role, term, mood, hue }: SceneNode): Value | null {
  const state = status === role ? '' : status
  if (term !== null) return { name: label(state), label: label(term.text), hue, isTerm: true }
  if (state === '') return null
  return { label: label(state), hue: mood === 'waits' ? 'warn' : 'plain' }
}

/** Returns the end of a log, such as `… x=1✓ · x=3`, where the dot is a missing entry. */
function logText(log: NonNullable<SceneNode['log']>): string {
  const entries = log.slice(-MAX_LOG_ENTRIES).map((entry) => {
    if (entry === null) return '·'
    return entry.committed ? `${entry.text}✓` : entry.text
  })
  return (log.length > MAX_LOG_ENTRIES ? ['…', ...entries] : entries).join(' ')
}

/**
 * If a handler writes a vote to the disk and crashes, the scenes show that vote only after the restart. Moves the note
 * about such a value back to the step of the crash, which is when it really changed.
 */
function beforeCrash({ moments }: Trace, from: number, note: Note): Note {
  const step = moments[note.at - 1]
  const isReadBack =
    step?.choice.kind === 'restart' && step.wrote.length === 0 && note.label.text !== EMPTY_TEXT
  if (!isReadBack) return note
  const at = 1 + moments.findLastIndex(({ crashed }, i) => i < note.at && crashed.includes(note.lane))
  const crash = moments[at - 1]
  const hasKeptWrites = crash !== undefined && crash.wrote.length > 0 && !crash.lostWrites
  return at > from && hasKeptWrites ? { ...note, at } : note
}
