/** Drives cell execution as a generator, so that TypeScript cells can be delegated to the kernel thread. */

import type { LineProblem, Played } from '../../core/scenario/play.ts'
import type { SearchObserver, Session } from '../../core/scenario/session.ts'
import type { TypeScriptCell } from '../format/lesson.ts'

/** Executes TypeScript cells. */
export interface TypeScriptRunner {
  /** Clears all declared names at the start of a new run. */
  begin(): void
  /** Runs a cell against the session's current state. */
  type(source: string, session: Session): Promise<Played | LineProblem>
  /** Runs the checks of a `ts app` block. */
  check(cell: TypeScriptCell, observer: SearchObserver | null): Promise<Played | LineProblem>
}

/** An operation that a `LessonRun` delegates to a `TypeScriptRunner`. */
type Step =
  | { readonly kind: 'begin' }
  | { readonly kind: 'type'; readonly cell: TypeScriptCell; readonly session: Session }

export type Steps<T> = Generator<Step, T, Played | LineProblem | null>

/** Runs the steps synchronously. Throws `RangeError` if one of them requires TypeScript. */
export function runSteps<T>(work: Steps<T>): T {
  let next = work.next(null)
  while (!next.done) {
    const { value: step } = next
    if (step.kind === 'type')
      throw new RangeError(`the cell "${step.cell.id}" is TypeScript, which runs on a kernel: ask one`)
    next = work.next(null)
  }
  return next.value
}

export async function runStepsWith<T>(runner: TypeScriptRunner, work: Steps<T>): Promise<T> {
  let next = work.next(null)
  while (!next.done) {
    const { value: step } = next
    if (step.kind === 'begin') runner.begin()
    next = work.next(step.kind === 'type' ? await runTypeScript(runner, step.cell, step.session) : null)
  }
  return next.value
}

function runTypeScript(
  runner: TypeScriptRunner,
  cell: TypeScriptCell,
  session: Session,
): Promise<Played | LineProblem> {
  return cell.isApp ? runner.check(cell, session.onlooker) : runner.type(cell.source, session)
}
