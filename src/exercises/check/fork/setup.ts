/** The fork's Vitest setup file, which registers the matchers, awaits a response and reports each check. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, type TestError, TestRunner } from 'vitest'
import { currentRun } from '../../../library/kit/checkRun.ts'
import { matchers } from '../../../library/kit/matchers.ts'
import { blameFirstPicks } from './blameFirstPicks.ts'
import { type Declared, reportCheck, startCheck } from './reportCheck.ts'
import { warmUpUntil } from './warmUp.ts'
import { warnOfSorting } from './warnOfSorting.ts'

const run = currentRun()
const declared = new Map<string, Declared>()

expect.extend(matchers)

// The checks file is already loaded at this point, so the learner doesn't wait for it after saving.
beforeAll(async () => {
  await warmUpUntil(run)
  await run.assigned
})

/**
 * Gives each error an empty `stacks` list so that Vitest skips its slow source lookup. `reportCheck` reports
 * the location instead.
 */
class ErrorsWithPlaces extends Array<TestError> {
  override push(...errors: TestError[]): number {
    return super.push(...errors.map((error) => ({ ...error, stacks: [] })))
  }
}

beforeEach(({ task }) => {
  if (task.result) task.result.errors = new ErrorsWithPlaces()
  declared.set(task.name, task.meta)
  startCheck(run, task.name, task.meta.insertionOrder)
})

afterEach(async ({ task }) => {
  const thrown = task.result?.errors?.[0] ?? null
  const play = TestRunner.getTestFn(task)
  if (thrown === null) await warnOfSorting(run, play)
  const cause = thrown === null ? undefined : await blameFirstPicks(run, play)
  reportCheck(run, task.name, task.meta, thrown, cause)
})

// `afterAll` hooks run in reverse order, so this one runs after the checks' own cleanup. If that cleanup
// throws, `finished` is not sent.
afterAll(async () => {
  playSecondSeries()
  if (run.request.scenarios.length > 0) {
    // Imported lazily, because the scenario language is slow to load and most answers have no scenarios.
    const { playScenarios } = await import('./playScenarios.ts')
    playScenarios(run)
  }
  run.send({ kind: 'finished' })
})

/** The outcome of a check's second series replaces the one that it has already reported. */
function playSecondSeries(): void {
  for (const { check, play } of run.secondSeries) {
    if (run.hasFailedCheck || run.isReplay) return
    startCheck(run, check)
    let thrown: Error | null = null
    try {
      play()
    } catch (error) {
      thrown = error as Error
    }
    reportCheck(run, check, declared.get(check)!, thrown)
  }
}
