/** Tests that a failure marks the step that caused it, and describes the run that it shows. */
// @module-tag full

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { CheckedAnswers } from '../answers.ts'

/** Runs one check on the solution with these replacements. */
async function failureOf(
  answers: CheckedAnswers,
  only: string,
  ...changes: readonly (readonly [string, string])[]
): Promise<CheckResult> {
  let source = readFileSync(join(answers.exercise.folder, 'hidden/solution.ts'), 'utf8')
  for (const [original, replacement] of changes) {
    expect(source).toContain(original)
    source = source.replace(original, replacement)
  }
  const { checks } = await answers.checker.check(answers.write('start.ts', source), { types: false, only })
  return checks.find(({ verdict }) => verdict === 'failed')!
}

describe('lease-server', () => {
  const answers = new CheckedAnswers('16-lease-server')

  test('the restart that clears a mark on the disk is blamed, and not one that only changes the rest of the run', async () => {
    const { cause, trace, scene } = await failureOf(
      answers,
      'follows every rule of the task',
      [
        'state.leases[id] = from',
        "ctx.disk.write('granted', true)\nctx.disk.sync()\nstate.leases[id] = from",
      ],
      [
        "const isRecovering = ctx.boot === 'restart'",
        "const isRecovering = ctx.disk.read('granted') === true\nctx.disk.write('granted', false)\nctx.disk.sync()",
      ],
    )
    const restarts = storyOf(trace!.token).trace.flatMap(({ kind }, i) => (kind === 'restart' ? i + 1 : []))
    expect(cause).toBe('this run would be correct if the marked step had not changed the disk')
    expect(trace!.wrongStep).toBe(restarts.at(-2))
    // The crash has deleted the old leases, and not `start`.
    const { changes } = scene!.steps[trace!.wrongStep! - scene!.first]!
    expect(changes).toContainEqual({ name: 'leases', before: null, after: '{}' })
    expect(changes.filter(({ before }) => before !== null)).toEqual([])
  })

  test('a field that a restart loses is named as part of the state', async () => {
    const { cause } = await failureOf(answers, 'follows every rule of the task', [
      "ctx.boot === 'restart'",
      'false',
    ])
    expect(cause).toBe('this run would be correct if the marked restart had preserved state.leases')
  })
})

describe('two-phase-commit', () => {
  const answers = new CheckedAnswers('09-two-phase-commit')
  const unloggedNo = [
    "savePhase(state, ctx, tx, yes ? 'prepared' : 'abort')",
    "if (yes) savePhase(state, ctx, tx, 'prepared')\nelse state.phases.set(tx, 'abort')",
  ] as const

  test('a forgotten no vote is described as one', async () => {
    const { expected } = await failureOf(answers, 'a vote survives a crash', unloggedNo)
    expect(expected).toMatch(/^rm1 votes no/)
  })

  test('a timer that is missing after a restart is shown with one transaction', async () => {
    const { trace } = await failureOf(answers, 'recovers from a lost decision', [
      "if (phase === 'prepared') ctx.arm('inquire', INQUIRE_MS, tx)",
      '',
    ])
    expect(trace!.steps).toBeLessThan(15)
  })
})
