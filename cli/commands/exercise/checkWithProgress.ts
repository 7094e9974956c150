/** Runs a stage's deep check on every core, reporting its progress until it ends or Ctrl-C stops it. */
import { t } from '../../../src/core/base/text/language.ts'
import { grouped } from '../../../src/core/base/text/localizableText.ts'
import { checkDeeply } from '../../../src/exercises/check/checkDeeply.ts'
import type { CheckOptions } from '../../../src/exercises/check/checker.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { maxJudges } from '../../../src/teaching/grade/index.ts'
import { type Io, interruptSignal } from '../command.ts'

/** Returns null if it was stopped before the ordinary checks had finished. */
export async function checkWithProgress(
  io: Io,
  exercise: Exercise,
  file: string,
  options: CheckOptions,
): Promise<CheckReport | null> {
  const workers = maxJudges()
  io.err(`${t('Checking {n} at a time. Ctrl-C stops, and reports the result so far.', { n: workers })}\n`)
  let shownTenths = 0
  const onProgress = (done: number, all: number, runs: number): void => {
    const tenths = Math.floor((10 * done) / all)
    const text = t('{percent}%: {runs} random runs, no failure', {
      percent: Math.floor((100 * done) / all),
      runs: grouped(runs),
    })
    // A terminal has one line that changes, and a log gets a line for every tenth.
    if (io.interactive) io.err(`\r${text}`, 'verbatim')
    else if (tenths > shownTenths) io.err(`${text}\n`)
    shownTenths = tenths
  }
  try {
    return await checkDeeply(exercise, file, { ...options, workers, onProgress, signal: interruptSignal(io) })
  } finally {
    io.onInterrupt(null)
    if (io.interactive) io.err('\n')
  }
}
