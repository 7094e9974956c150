/** Tests the trace of a failed check, including disk annotations, log lines and replay on another answer. */
// @module-tag full
import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from 'vitest'
import { sightSections } from '../../../src/core/draw/inspectView.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { checkOf } from '../../../src/library/kit/trace.ts'
import { answerThat, CheckedAnswers, firstFailure } from '../../exercises/answers.ts'

const answers = new CheckedAnswers('09-two-phase-commit')
const { exercise, checker } = answers
const hidden = `${exercise.folder}/hidden`
const EXHAUSTIVE = 'agrees in every schedule with one crash'
let failed: CheckResult
/** An answer that sends its vote before writing it to disk. */
let early: string

beforeAll(async () => {
  early = await answers.writeKnown(exercise, 'vote-before-sync')
  failed = await resultOf(early, EXHAUSTIVE)
})

async function resultOf(file: string, check: string): Promise<CheckResult> {
  const { checks } = await checker.check(file, { types: false })
  return checks.find(({ name }) => name === check)!
}

async function failureOf(file: string): Promise<CheckResult> {
  return firstFailure(await checker.check(file, { types: false, stopAtFirst: true }))
}

test('shows the writes lost in a crash and the disk contents after the restart', () => {
  const picture = viewText(failed.trace!.picture, { width: 80 })
  expect(picture).toContain('not on the disk of rm2: phase t1=prepared')
  expect(picture).toContain('on the disk of rm2: nothing')
})

test('has a token that names its check', () => {
  const { program } = storyOf(failed.trace!.token)
  expect(checkOf(program)).toEqual({ exercise: exercise.id, check: EXHAUSTIVE })
})

test('replays to completion on the same answer, with the state at each step', async () => {
  const told = await checker.replayTrace(early, failed.trace!.token)
  if (told.kind !== 'walked') return expect.unreachable(told.problem.message)
  expect(told.walked.stopped).toBeNull()
  expect(told.walked.changed).toBeNull()
  expect(told.walked.picture).toEqual(failed.trace!.picture)
  expect(told.walked.steps).toHaveLength(failed.trace!.steps)
  expect(told.walked.sights).toHaveLength(failed.trace!.steps + 1)
  const nodes = sightSections(told.walked.sights.at(-1)!).find(({ title }) => title === 'nodes')!
  expect(viewText(nodes.view, { width: 80 })).toMatch(/~ .*t1.*abort/)
})

test('stops on an answer that syncs its vote first, and reports the step', async () => {
  const told = await checker.replayTrace(`${hidden}/solution.ts`, failed.trace!.token)
  if (told.kind !== 'walked') return expect.unreachable(told.problem.message)
  expect(told.walked.stopped).toBe(
    'The trace cannot continue: step 7 of 9 is not possible now, because no vote from rm2 to tm is in flight.',
  )
})

test('replays to completion on an answer with extra state, and reports that the answer has changed', async () => {
  const text = readFileSync(early, 'utf8')
  const more = text.replace('({ collecting: new Map() })', '({ collecting: new Map(), more: 1 })')
  expect(more).not.toBe(text)
  const told = await checker.replayTrace(answers.write('more.ts', more), failed.trace!.token)
  expect(told).toMatchObject({
    kind: 'walked',
    walked: { stopped: null, changed: expect.stringContaining('The answer has changed') },
  })
})

test('the trace of a random run is matched to its model by node names and parameters', async () => {
  const file = await answers.writeKnown(exercise, 'waits-for-ever')
  const chaos = await resultOf(file, 'terminates once the faults end')
  const told = await checker.replayTrace(file, chaos.trace!.token)
  expect(told).toMatchObject({ kind: 'walked', walked: { stopped: null } })
})

test('a compile error is reported with its location', async () => {
  const told = await checker.replayTrace(
    answers.write('broken.ts', 'export const = 1\n'),
    failed.trace!.token,
  )
  expect(told).toMatchObject({ kind: 'problem', problem: { place: 'broken.ts:1:14' } })
})

test('a line that the answer logs appears once, at its step', async () => {
  const file = answers.write(
    'talks.ts',
    answerThat(`console.log('asked by', from); ctx.log('on', body.tx); state.n = 1`),
  )
  const { trace } = await failureOf(file)
  const picture = viewText(trace!.picture, { width: 100 })
  const lines = picture.split('\n')
  expect(lines.filter((line) => line.includes('asked by tm'))).toHaveLength(
    occurrences(picture, '»', 'on t1'),
  )
  const prepare = lines.findIndex((line) => line.includes('──prepare'))
  expect(lines.slice(prepare + 1, prepare + 3).join('\n')).toMatch(/asked by tm[\s\S]*on t1/)
})

test('a line that the answer logs appears among the effects where it was logged', async () => {
  const handler = `ctx.output({ type: 'first' }); console.log('second'); ctx.log('third'); console.log('fourth')`
  const { trace } = await failureOf(answers.write('between.ts', answerThat(handler)))
  expect(viewText(trace!.picture)).toMatch(/first.*\n.*second.*\n.*third.*\n.*fourth/)
})

function occurrences(text: string, mark: string, words: string): number {
  return text.split('\n').filter((line) => line.includes(mark) && line.includes(words)).length
}

/** Returns the diagram of an answer's first failure, and the lines of the first step that logged any. */
async function loggedBy(name: string, handler: string): Promise<{ picture: string; lines: string[] }> {
  const file = answers.write(name, answerThat(handler))
  const { trace } = await failureOf(file)
  const told = await checker.replayTrace(file, trace!.token)
  if (told.kind !== 'walked') return expect.unreachable(told.problem.message)
  const { logs } = told.walked.sights.find((sight) => sight.logs.length > 0)!
  return { picture: viewText(told.walked.picture), lines: logs.map(({ text }) => text) }
}

const numbered = (length: number): string[] => Array.from({ length }, (_, i) => `line ${i}`)

test('a step has every logged line in full, although the diagram shortens them', async () => {
  const handler = `for (let i = 0; i < 150; i++) console.log('line', i); console.log('x'.repeat(100))`
  const { picture, lines } = await loggedBy('many.ts', handler)
  expect(lines).toEqual([...numbered(150), 'x'.repeat(100)])
  expect(picture).toContain('... 148 lines more')
})

test('a step says so if the sandbox has dropped some of its lines', async () => {
  const { lines } = await loggedBy('flood.ts', `for (let i = 0; i < 300; i++) console.log('line', i)`)
  expect(lines).toEqual([...numbered(200), '... the sandbox dropped the remaining lines of this step'])
})
