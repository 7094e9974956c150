/** Tests the explanations that lead from a failed check to the mistake. */
// @module-tag full

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { verdictPage } from '../../../cli/lines/exercise/exercisePage.ts'
import { firstFailure } from '../../../cli/lines/exercise/report.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { functionListings } from '../../../src/exercises/excerpt/functionListings.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { CheckedAnswers } from '../answers.ts'

const answers = new CheckedAnswers('14-tcc')
const { lessons } = loadCourse(join(packageRoot(), 'lessons'))
const solution = readFileSync(join(answers.exercise.folder, 'hidden/solution.ts'), 'utf8')

async function reportWith(original: string, replacement: string, only?: string) {
  expect(solution).toContain(original)
  const file = answers.write('start.ts', solution.replace(original, replacement))
  return answers.checker.check(file, { types: false, stopAtFirst: true, ...(only && { only }) })
}

async function failureWith(original: string, replacement: string) {
  return firstFailure(await reportWith(original, replacement))!
}

function screenOf(report: CheckReport, width = 78, height = 40): string {
  const options = { width, height, exercise: answers.exercise, lessons, hints: 1, unit: [] }
  return verdictPage(report, options).lines.map(lineText).join('\n')
}

function pointerTones(report: CheckReport): string[] {
  const spans = functionListings(firstFailure(report)!, 78).flatMap(({ lines }) => lines.flat())
  return spans.filter(({ text }) => text.includes('^^^')).map(({ tone }) => tone)
}

/** A bank that deletes the record of a Cancel after a while. */
function forgettingAfter(ms: number, only: string) {
  const end = "      ctx.send(from, { type: 'done', tx })\n    },\n  },\n})"
  const timers =
    "timers: {\nforget(_state, ctx, tx) {\nctx.disk.delete('tx ' + tx)\nctx.disk.sync()\n} },\n})"
  return reportWith(end, `ctx.arm('forget', ${ms}, tx)\n${end.replace(/}\)$/, timers)}`, only)
}

test('reading a field from the message instead of its body is explained at its line', async () => {
  const original = 'confirm(_state, { from, body: { tx } }, ctx) {'
  const { happened, place, hints } = await failureWith(original, 'confirm(_state, { from, tx }: any, ctx) {')
  expect(happened).toBe(
    'on.confirm reads message.tx, which is undefined. The fields of a message are in message.body: write message.body.tx',
  )
  const line = solution.split('\n').findIndex((one) => one.includes(original)) + 1
  expect(place).toMatch(new RegExp(`^start\\.ts:${line}:`))
  expect(hints[0]).toContain('message.body')
})

test('the first hint belongs to the broken rule', async () => {
  const original = 'if (row === null || row.status ==='
  const blocks = `if (row === null) save(ctx, tx, { status: 'cancelled', amount: 0 })\n${original}`
  const { name, why, hints, trace } = await failureWith(original, blocks)
  expect([name, trace?.wrongStep]).toEqual(['rejects an invalid Confirm or Cancel', 2])
  expect(why).toContain('A later Try is handled as if that request had never arrived.')
  expect(hints[0]).toBe('A request that fails must not write a record.')
})

test('a wrong reply is traced to an earlier change, and to its section and line', async () => {
  const report = await forgettingAfter(50_000, 'follows every rule of the task')
  const { cause, section, hints, trace } = firstFailure(report)!
  expect(cause).toBe('this run would be correct if the marked step had not changed the disk')
  expect(trace!.wrongStep).toBeLessThan(trace!.steps)
  expect(section).toBe('The hanging Try')
  expect(hints.join(' ')).not.toMatch(/crash|sync/)
  expect(screenOf(report)).toMatch(/┃ +ctx\.disk\.delete/)
  expect(screenOf(report)).toMatch(/Algorithm +line \d+ \(Participant, on Cancel\): if tried or none/)
})

test('a search blames a silent timer without which the invariant holds', async () => {
  const report = await forgettingAfter(86_400_000, 'reports the correct balance in every schedule')
  expect(firstFailure(report)!.hints[0]).toMatch(/^The marked timer/)
  expect(firstFailure(report)!.hints.join(' ')).not.toMatch(/crash|sync/)
  expect(screenOf(report)).toMatch(/┃ +ctx\.disk\.delete/)
})

test('a missing sync marks the write, and a wrong reply marks no line as faulty', async () => {
  const unsynced = await reportWith('  ctx.disk.sync()\n', '')
  expect(screenOf(unsynced)).toMatch(/ctx\.disk\.write.*\n +\^\^\^ step \d+: wrote without a sync/)
  expect(pointerTones(unsynced)).toEqual(['bad'])
  const wrong = await reportWith(
    "row?.status === 'confirmed'",
    "row?.status === 'never'",
    'follows every rule of the task',
  )
  expect(screenOf(wrong)).toMatch(/ctx\.(?:send|output).*\n +\^\^\^/)
  expect(pointerTones(wrong)).toEqual(['dim'])
  expect(screenOf(wrong, 40, 18)).not.toMatch(/^ *\d+ [┃○] .*…/m)
})
