/** Tests that the time during which a check is suspended counts toward none of its limits. */
// @module-tag full
import { join, resolve } from 'node:path'
import process from 'node:process'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import { checkForks, WarmVitest } from '../../../src/exercises/check/warmVitest.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { compileAnswer } from '../../../src/host/compiler/compileAnswer.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { runAnswer } from '../../../src/host/sandbox/runAnswer.ts'
import { type CheckMessage, DEFAULT_REQUEST } from '../../../src/library/kit/checkMessages.ts'

test('a fork that is stopped for over two minutes while it starts still passes', async () => {
  const exercise = loadExercise(resolve('exercises/02-vector-clock'))
  const forks = checkForks('worker.js', DEFAULT_LIMITS)
  const vitest = await WarmVitest.start(exercise)
  onTestFinished(async () => {
    vi.useRealTimers()
    await forks.close()
    await vitest.close()
  })
  const compiled = await compileAnswer(join(exercise.folder, 'hidden', 'solution.ts'))
  if (compiled.kind !== 'compiled') throw new Error(compiled.problem.message)
  const fork = forks.warm()!
  await fork.ready
  process.kill(fork.process.pid!, 'SIGSTOP')
  const sent = vi.spyOn(fork, 'send')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  const messages: CheckMessage[] = []
  const ending = runAnswer(
    {
      code: compiled.program.code,
      forks,
      input: { ...DEFAULT_REQUEST, exercise: exercise.id, only: exercise.checks[0]!.name },
      onMessage: (message) => messages.push(message),
      drive: () => vitest.run(fork),
    },
    DEFAULT_LIMITS,
  )
  while (!sent.mock.calls.some(([request]) => 'type' in request && request.type === 'start')) await nextTurn()
  await nextTurn()
  await vi.advanceTimersByTimeAsync(130_000)
  process.kill(fork.process.pid!, 'SIGCONT')
  expect(await ending).toEqual({ kind: 'dismissed' })
  expect(JSON.stringify(messages)).toContain('"verdict":"passed"')
})
