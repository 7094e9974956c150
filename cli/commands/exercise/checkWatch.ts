/** Implements `check --watch` in plain text, printing a report after every save. */
import { plain } from '../../../src/core/base/views/view.ts'
import { Checker, type CheckOptions } from '../../../src/exercises/check/checker.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { watchAnswer } from '../../course/watchSaves.ts'
import { dimLine, EXIT, type Io, print } from '../command.ts'

/**
 * Checks the answer on every save until the user quits, and passes each report to `show`. If the user saves
 * during a check, that check is aborted and a new one starts.
 */
export async function checkWatch(
  io: Io,
  exercise: Exercise,
  file: string,
  options: CheckOptions,
  show: (report: CheckReport) => void,
): Promise<number> {
  io.endWithOutput()
  const checker = Checker.watching(exercise)
  let run: AbortController | null = null
  let again = false
  let last: Promise<void> = Promise.resolve()
  const check = async (): Promise<void> => {
    run = new AbortController()
    const { signal } = run
    print(io, [dimLine('Checking your answer ...')])
    const report = await checker.check(file, { ...options, signal })
    run = null
    if (!signal.aborted) {
      show(report)
      print(io, [dimLine('Waiting for the next save. To stop, type q and Enter.'), plain('')])
    }
    if (!again) return
    again = false
    await check()
  }
  const saved = (): void => {
    if (run === null) last = check()
    else {
      again = true
      run.abort()
    }
  }
  const saves = watchAnswer(file, saved)
  saved()
  try {
    for await (const line of io.lines('', () => [])) if (line.trim() === 'q') return EXIT.good
    // Standard input has ended. In non-interactive mode, keep watching until a signal arrives.
    if (!io.interactive) await new Promise<never>(() => {})
    return EXIT.good
  } finally {
    saves.stop()
    again = false
    ;(run as AbortController | null)?.abort()
    await last
    await checker.close()
  }
}
