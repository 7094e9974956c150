/** Defines how a built-in family explains its versions, and the helpers that the families share. */

import { data, type LocalizableText, listed, sentence } from '../../../core/base/text/localizableText.ts'
import type { TableCell, View } from '../../../core/base/views/view.ts'
import { clusterViewOf } from '../../../core/draw/clusterView.ts'
import type { Body } from '../../../core/node/node.ts'
import type { Session } from '../../../core/scenario/session.ts'

/** Is written for one script, and may rely on what all of its states have in common. */
export interface WorkedProblem {
  /** Answers without a search. It may state only facts that the picture or the question shows. */
  solve(session: Session, candidate: string): Working
  /** Draws the picture for `show facts`. */
  facts?(session: Session): View
  /** Labels a message in the run that shows a "yes". Null keeps the protocol's label. */
  label?(body: Body): string | null
}

export interface Working {
  readonly isYes: boolean
  readonly says: LocalizableText
}

export function yes(says: LocalizableText): Working {
  return { isYes: true, says }
}

export function no(says: LocalizableText): Working {
  return { isYes: false, says }
}

export type Named<State> = State & { readonly name: string }

/** Returns the states of the nodes whose names begin with `prefix`. */
export function nodesOf<State>({ world }: Session, prefix: string): Named<State>[] {
  return Object.entries(world.nodes)
    .filter(([name]) => name.startsWith(prefix))
    .map(([name, { state }]) => ({ ...(state as State), name }))
}

/** Returns a cell of `show cluster`, which also covers what a node has only on disk. */
export function shownValue({ current, world }: Session, node: string, column: string): string {
  const { values } = clusterViewOf(current.model, world).nodes.find(({ name }) => name === node)!
  return new Map(values).get(column) ?? ''
}

export function subsets<T>(items: readonly T[], size: number): T[][] {
  if (size === 0) return [[]]
  return items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]))
}

/** Returns the majorities of five nodes that include `member`. */
export function quorumsWith<T>(nodes: readonly T[], member: T): T[][] {
  return subsets(nodes, 3).filter((quorum) => quorum.includes(member))
}

/** In English: "n1, n2 and n3". */
export function namesOf(nodes: readonly { readonly name: string }[]): LocalizableText {
  return allOf(nodes.map(({ name }) => name))
}

export function allOf(words: readonly string[]): LocalizableText {
  return words.length < 2 ? listed(words) : sentence`${listed(words.slice(0, -1))} and ${words.at(-1)!}`
}

/** A string is data, and an empty one becomes a dot. */
export function table(columns: readonly string[], rows: readonly (readonly (string | TableCell)[])[]): View {
  const cellOf = (cell: string | TableCell): TableCell =>
    typeof cell === 'string' ? data(cell || '·') : cell
  return { kind: 'table', columns, rows: rows.map((row) => row.map(cellOf)) }
}
