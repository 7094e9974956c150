/** Decides which picture a cell's figure has, and which of the cell's outputs that picture replaces. */
import type { FigurePicture } from '../../../core/base/views/figure.ts'
import type { View } from '../../../core/base/views/view.ts'
import { flatViews, type Subject } from './figureSubject.ts'
import { isCheck } from './figureVerdicts.ts'
import type { PlayedCommand } from './playCell.ts'

/** The tiles of a larger cluster have no room for its values. */
const MAX_NODES_WITH_VALUES = 8

export const PICTURES: { readonly [shape: string]: FigurePicture } = {
  logs: 'logs',
  votes: 'quorums',
  spans: 'lanes',
  levels: 'levels',
  idea: 'idea',
}

export interface Outputs {
  /** The command whose view is the figure's picture. */
  readonly drawn: { readonly command: PlayedCommand; readonly view: View } | null
  readonly picture: FigurePicture
  readonly checks: readonly PlayedCommand[]
  /** Whether the cell says anything about its run, rather than only about code, costs or charts. */
  readonly showsRun: boolean
  readonly views: readonly View[]
}

/**
 * In a cell that wasn't written as a figure, further counterexamples and comparisons of several points stay,
 * because the lesson's text refers to them.
 */
export function sortOutputs(
  commands: readonly PlayedCommand[],
  subject: Subject,
  isWrittenAsFigure: boolean,
): Outputs {
  // The picture shows a verb's reply.
  const printing = commands.filter(({ result }) => result.answer === undefined)
  const all = printing.flatMap((command) => flatViews(command.result.view).map((view) => ({ command, view })))
  const own = all.filter(({ command }) => subject.includes(command))
  const pictures = own.filter(({ command, view }) => pictureOf(command, view) !== null)
  const drawn =
    pictures.findLast(({ command, view }) => pictureOf(command, view) !== 'stage') ??
    pictures.findLast(({ view }) => view.kind === 'board') ??
    pictures.at(-1) ??
    null
  const picture = (drawn && pictureOf(drawn.command, drawn.view)) ?? 'stage'
  const checks = commands.filter((command) => subject.includes(command) && isCheck(command))
  const isReplaced = (output: (typeof all)[number]): boolean => {
    const { command, view } = output
    if (view.kind === 'verdict')
      return (
        (command.result.found !== undefined || command.result.counterexample !== undefined) &&
        (isWrittenAsFigure || view.picture === null || view === subject.counterexample)
      )
    if (checks.includes(command) || (command === subject.search && command.result.levels)) return true
    if (!pictures.includes(output)) return false
    if (view.kind === 'timeline') return true
    if (view.kind === 'board' && view.nodes.length > MAX_NODES_WITH_VALUES) return false
    if (isWrittenAsFigure) return pictureOf(command, view) === picture
    const compares =
      view.kind === 'picture' && view.picture.shape === 'logs' && view.picture.points.length > 1
    return output === drawn && (!compares || command === subject.search)
  }
  return {
    drawn,
    picture,
    checks,
    showsRun: all.length === 0 || all.some(isReplaced) || pictures.length > 0,
    views: all.filter((output) => !isReplaced(output)).map(({ view }) => view),
  }
}

/** Returns the picture that a search asks for with `show=`. It draws none itself if the property holds. */
export function requestedPicture(commands: readonly PlayedCommand[]): FigurePicture | undefined {
  const [, kind = ''] = /\bshow=(\w+)/.exec(commands.flatMap(({ words }) => words).join(' ')) ?? []
  return kind === 'log' ? 'logs' : PICTURES[kind]
}

function pictureOf({ words }: PlayedCommand, view: View): FigurePicture | null {
  if (words[0] === 'compare') return null
  if (view.kind === 'picture' && words.some((word) => /^(?:show=)?idea$/.test(word))) return 'idea'
  if (view.kind === 'picture') return PICTURES[view.picture.shape] ?? null
  if (view.kind === 'timeline') return 'stage'
  if (view.kind !== 'board') return null
  return /^logs?$/.test(words[1] ?? '') && view.nodes.some(({ log }) => log !== null) ? 'logs' : 'stage'
}
