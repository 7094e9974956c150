/** Compares two scenes of a figure with `# Show:`, for its table of variables in any medium. */

import { t } from '../../base/text/language.ts'
import { andList, commaList, sentences } from '../../base/text/phrasing.ts'
import type { Scene, SceneNode, SceneValue } from '../../base/views/scene.ts'
import type { NodeMark } from '../../base/views/statePicture.ts'
import { entryAt, logChanges } from '../nodeChanges.ts'
import { markWord } from '../pictures/nodeMarks.ts'

export interface VariableRow {
  readonly node: SceneNode
  /** The faults that have no mark, such as `cut off`. */
  readonly fault: string
  readonly marks: readonly NodeMark[]
  readonly status: string
  readonly cells: readonly VariableCell[]
  /** The texts of the log entries that the step has removed. One that only gets a new term stays. */
  readonly discarded: readonly string[]
  readonly isChanged: boolean
}

export interface VariableCell extends SceneValue {
  /** The text before the step, which may be empty, or null if it hasn't changed. A message has none. */
  readonly was: string | null
}

/** Returns whether a scene has anything for a table. */
export function hasVariables({ shown, nodes }: Scene): boolean {
  return shown !== undefined && (shown.log !== null || nodes.some(({ values }) => values.length > 0))
}

export function variableRows(scene: Scene, before: Scene): VariableRow[] {
  return scene.nodes.map((node, i) => {
    const old = before.nodes[i]!
    const cells = node.values.map((value, c) => {
      const was = old.values[c]!.text
      return { ...value, was: value.isMessage || was === value.text ? null : was }
    })
    const changes = logChanges(old, node)
    const fault = faultOf(scene, node)
    const status = statusOf(node)
    return {
      node,
      fault,
      marks: marksOf(node),
      status,
      cells,
      discarded: changes.flatMap(({ verb, index, text }) =>
        verb === 'discards' && entryAt(node, index)?.text !== text ? text : [],
      ),
      isChanged:
        fault !== faultOf(before, old) ||
        marksOf(node).some((mark) => !marksOf(old).includes(mark)) ||
        status !== statusOf(old) ||
        changes.length > 0 ||
        cells.some(({ was, isMessage, text }) => was !== null || (isMessage && text !== '')),
    }
  })
}

/** Returns the text of a cell, such as `2 → 3`, in two parts. */
export function cellTexts(cell: VariableCell): readonly [old: string, now: string] {
  return [cell.was ? `${cell.was} → ` : '', currentText(cell)]
}

function currentText({ text, isMessage, conflicts }: VariableCell): string {
  if (conflicts) return `${text} ≠`
  return text === '' && !isMessage ? '–' : text
}

export function marksOf({ marks, mood }: SceneNode): readonly NodeMark[] {
  return marks ?? (mood === 'down' ? ['down'] : [])
}

function statusOf({ status, term }: SceneNode): string {
  return term === null ? status : `${status} (${term.text})`.trim()
}

function faultOf(scene: Scene, node: SceneNode): string {
  const moods: { readonly [mood: string]: string } = {
    paused: t('paused'),
    byzantine: t('Byzantine'),
  }
  return commaList([moods[node.mood] ?? '', cutOf(scene, node)].filter(Boolean))
}

/** The largest side of a partition gets no remark. */
function cutOf({ nodes, cuts }: Scene, { name, side }: SceneNode): string {
  const sizeOf = (one: SceneNode['side']): number => nodes.filter((node) => node.side === one).length
  const others = nodes.filter((node) => node.side !== side)
  if (others.length > 0 && !cuts.some(({ isOneWay }) => isOneWay)) {
    if (others.every((other) => sizeOf(other.side) < sizeOf(side))) return ''
    if (sizeOf(side) === 1) return t('cut off')
  }
  const unreachable = cuts.flatMap(({ from, to, isOneWay }) => {
    if (from === name) return [to]
    return to === name && !isOneWay ? [from] : []
  })
  return unreachable.length === 0 ? '' : t("can't reach {nodes}", { nodes: unreachable.join(' ') })
}

/** Describes rows for a screen reader. */
export function variableWords(rows: readonly VariableRow[], { shown }: Scene): string {
  const described = rows.map(({ node, fault, marks, status, cells, discarded }) => {
    const log = logWords(node, shown?.log ?? '')
    const facts = [
      ...marks.map(markWord),
      fault,
      status,
      ...cells.map(cellWords),
      log,
      discardedWords(discarded),
    ].filter(Boolean)
    return facts.length === 0 ? '' : t('{subject}: {facts}.', { subject: node.name, facts: commaList(facts) })
  })
  return sentences(described)
}

/** Lists the values that each variable takes, given a scene per step. Nodes with the same values share a sentence. */
export function valueHistories(scenes: readonly Scene[]): string[] {
  const histories = scenes[0]!.nodes.flatMap(({ name: node, values, log }, i) => {
    const history = (name: string, textOf: (node: SceneNode) => string, isMessage = false) => ({
      node,
      name,
      values: historyWords(
        scenes.map(({ nodes }) => textOf(nodes[i]!)),
        isMessage,
      ),
    })
    return [
      history(t('status'), statusOf),
      ...values.map(({ column, isMessage }, c) => history(column, (one) => one.values[c]!.text, isMessage)),
      ...(log === null ? [] : [history(scenes[0]!.shown?.log ?? t('log'), entryWords)]),
    ].filter((one) => one.values !== '')
  })
  return [...Map.groupBy(histories, ({ name, values }) => `${name}\n${values}`).values()].map((group) => {
    const { name, values } = group[0]!
    return t('{name} at {nodes}: {values}.', { name, nodes: andList(group.map(({ node }) => node)), values })
  })
}

function historyWords(texts: readonly string[], isMessage: boolean): string {
  const changes = texts.flatMap((text, n) => {
    if (text === (isMessage ? '' : (texts[n - 1] ?? ''))) return []
    return n === 0 ? text : t('{text} (step {n})', { text: text || t('none'), n })
  })
  return changes.reduce((list, item) => (list === '' ? item : t('{list}, then {item}', { list, item })), '')
}

function cellWords({ column, text, was, isMessage }: VariableCell): string {
  if (text === '') return ''
  if (isMessage) return t('receives “{message}”', { message: text })
  if (was) return t('{name} changes from {was} to {text}', { name: column, was, text })
  return t('{name} is {text}', { name: column, text })
}

function logWords(node: SceneNode, name: string): string {
  return node.log === null ? '' : t('{name} is {text}', { name, text: entryWords(node) })
}

function entryWords({ log }: SceneNode): string {
  const entries = (log ?? [])
    .filter((entry) => entry !== null)
    .map(({ text, committed }) => (committed ? t('{text} (committed)', { text }) : text))
  return commaList(entries) || t('empty')
}

export function discardedWords(entries: readonly string[]): string {
  return entries.length === 0 ? '' : t('{entries} discarded', { entries: commaList(entries) })
}

/** Names what a protocol numbers with this letter. */
export function termName(letter: string): string {
  const names: { readonly [letter: string]: string } = { E: t('epoch'), B: t('ballot'), V: t('view') }
  return names[letter.toUpperCase()] ?? t('term')
}
