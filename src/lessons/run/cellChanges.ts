/** Runs the cells of a lesson that use one protocol, and compares their results between two versions of it. */

import { count } from '../../core/base/verdict.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import type { View } from '../../core/base/views/view.ts'
import { goldenText } from '../../core/scenario/play.ts'
import type { Result, Run } from '../../core/scenario/session.ts'
import { cellsOf, chainTo, type Lesson, type ScenarioCell } from '../format/lesson.ts'
import type { KernelClient, Outcome } from './kernel/kernel.ts'

export interface CellRun {
  readonly output: View | null
  readonly verdicts: Result['verdicts']
  /** The reason why the cell didn't run to its end, or null. */
  readonly problem: string | null
  /** The first error that a handler threw, with its line, or null. */
  readonly thrown: string | null
  readonly run: Run | null
  readonly figure?: FigureRun | undefined
}

/** Returns the protocols of the clusters that a cell starts. */
export function clustersIn({ source }: { readonly source: string }): string[] {
  return Array.from(
    source.matchAll(/(?:^|\btrial\(\s*['"`])\s*cluster\s+([^\s;'"`]+)/gm),
    ([, name]) => name!,
  )
}

/** Returns the protocols that a cell runs: its own clusters, and the one that it continues. */
export function protocolsOf(lesson: Lesson, cell: ScenarioCell): readonly string[] {
  const inherited = chainTo(lesson, cell).slice(0, -1).flatMap(clustersIn).slice(-1)
  return [...inherited, ...clustersIn(cell)]
}

export function cellsUsing(lesson: Lesson, protocol: string): readonly ScenarioCell[] {
  return cellsOf(lesson)
    .filter((cell) => cell.kind === 'scenario')
    .filter((cell) => protocolsOf(lesson, cell).includes(protocol))
}

/** Runs each cell once, in order. If the kernel is closed meanwhile, the promise never settles. */
export async function runCells(
  kernel: KernelClient,
  cells: readonly ScenarioCell[],
  onResult: (cell: ScenarioCell, result: CellRun) => void,
): Promise<void> {
  const { notebook } = kernel
  let finished: string | undefined
  let thrown: string | null = null
  for (const cell of cells) {
    const continues = finished !== undefined && chainTo(notebook.lesson, cell).at(-2)?.id === finished
    const outcome = await new Promise<Outcome>((done) =>
      kernel.ask({ kind: 'cell', id: cell.id, continues }, { done }),
    )
    const { output, verdicts, problem, figure } = notebook.cells.find((state) => state.cell.id === cell.id)!
    const result: CellRun =
      outcome.kind === 'done'
        ? {
            output,
            verdicts,
            problem,
            thrown: outcome.thrown ?? (continues ? thrown : null),
            run: notebook.session.run,
            figure,
          }
        : {
            output: null,
            verdicts: [],
            problem: outcome.kind === 'ended' ? outcome.says : outcome.problem.message,
            thrown: null,
            run: null,
          }
    finished = result.problem === null ? cell.id : undefined
    thrown = result.thrown
    onResult(cell, result)
  }
}

/** The ways in which a cell's result can differ, most important first. */
export const CHANGE_KINDS = ['verdict', 'error', 'output', 'same'] as const

export interface CellChange {
  readonly kind: (typeof CHANGE_KINDS)[number]
  /** One phrase per difference, such as `AC1 held → violated in 7 steps`. */
  readonly differences: readonly string[]
}

export function changeOf(original: CellRun, edited: CellRun): CellChange {
  const error = edited.thrown ?? (edited.problem === original.problem ? null : oneLine(edited.problem))
  const unmatched = [...edited.verdicts]
  const verdicts = original.verdicts.flatMap((was) => {
    const at = unmatched.findIndex(({ property }) => property === was.property)
    const [is] = at < 0 ? [] : unmatched.splice(at, 1)
    return is === undefined || is.kind === was.kind
      ? []
      : [`${nameOf(was)} ${wordOf(was)} → ${verdictText(is)}`]
  })
  // A command may list a property only when it is violated.
  const added = unmatched
    .filter(({ kind }) => kind === 'broken')
    .map((is) => `${nameOf(is)} ${verdictText(is)}`)
  const changed = [...new Set([...verdicts, ...added])]
  if (error !== null)
    return { kind: 'error', differences: edited.thrown === null ? [error, ...changed] : [error] }
  if (changed.length > 0) return { kind: 'verdict', differences: changed }
  const textOf = ({ output }: CellRun): string => (output === null ? '' : goldenText([output]))
  if (textOf(original) === textOf(edited)) return { kind: 'same', differences: [] }
  return {
    kind: 'output',
    differences: [edited.verdicts.length > 0 ? 'same verdicts, different output' : 'different output'],
  }
}

/** Rewrites an error that points into a scenario line with a caret. */
function oneLine(problem: string | null): string | null {
  const [, line, reason] = /([^\n]*)\n *\^\s*(.*)/s.exec(problem ?? '') ?? []
  return reason === undefined ? problem : `can't run "${line!.trim()}": ${reason.replace(/\s+/g, ' ')}`
}

type Verdict = Result['verdicts'][number]

/** The verdict of an `expect` line is named after the line's words. */
function nameOf({ property }: Verdict): string {
  return property.includes(' ') ? `"expect ${property}"` : property
}

function wordOf({ kind }: Verdict): string {
  return kind === 'gaveUp' ? 'undecided' : kind === 'broken' ? 'violated' : kind
}

function verdictText(verdict: Verdict): string {
  const { kind, steps } = verdict
  return kind === 'broken' && steps ? `violated in ${count(steps, 'step')}` : wordOf(verdict)
}
