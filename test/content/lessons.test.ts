/** Every lesson: its cells print what is written, its claims are proven, its challenges can be done. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, inject, test } from 'vitest'
import { kitFile } from '../../src/exercise/check/warmVitest.ts'
import { exerciseFolders } from '../../src/exercise/exerciseFolders.ts'
import { kitCourse } from '../../src/lesson/courseFolder.ts'
import { courseIssues } from '../../src/lesson/courseRules.ts'
import type { Lesson } from '../../src/lesson/lesson.ts'
import { parseLesson } from '../../src/lesson/parseLesson.ts'
import { auditLesson } from '../../src/notebook/auditLesson.ts'
import { CellCache } from '../../src/notebook/claims/cellCache.ts'
import { CellRunner } from '../../src/notebook/claims/cellRunner.ts'
import type { RunOneCell } from '../../src/notebook/claims/proveClaim.ts'
import { Kernel } from '../../src/notebook/kernel/kernel.ts'
import { Notebook } from '../../src/notebook/notebook.ts'
import { alternatives, protocols } from '../../src/protocols/index.ts'
import { commands } from '../../src/scenario/commands/index.ts'
import { keptResults } from '../kept/keptResults.ts'
import { isWhole, testSampled } from '../sample.ts'
import { lessonInputs } from './inputs.ts'
import { sampleLesson } from './sampleLesson.ts'

const input = { protocols, alternatives, commands }
const folder = join(import.meta.dirname, '../../lessons')
const lessons = readdirSync(folder)
  .filter((file) => /^\d\d-.*\.md$/.test(file))
  .map((file) => {
    const source = readFileSync(join(folder, file), 'utf8')
    return { file, source, lesson: parseLesson(file, source) }
  })

const kept = await keptResults(new Map(lessons.map(({ file, lesson }) => [file, lessonInputs(lesson)])))

/** Plays the flaws of claims. They share their results with the command `claims`. */
const runner = new CellRunner((lesson) => new Kernel(lesson, input, kitFile('kernel.js')), 1)
const cache = new CellCache(kitFile('.'))
const runAnew: RunOneCell = (lesson, cell) => runner.run(lesson, cell)
const run = isWhole ? runAnew : cache.cached(runAnew)
afterAll(() => {
  if (!isWhole) cache.save()
  runner.close()
})

/** Nobody has edited this lesson, nor asked for its tests with `-t`. */
const isSampled = (file: string) => !isWhole && !inject('named') && !inject('update') && !kept.isEdited(file)

describe.each(lessons)('$file', ({ file, source, lesson }) => {
  testSampled(
    'its cells print what is written, its claims are proven, its challenges can be done',
    {
      timeout: 600_000,
    },
    async () => {
      if (kept.has(file) && !inject('named') && !inject('update')) return
      if (isSampled(file)) runSample(lesson)
      else await runWhole(file, source, lesson)
      if (!inject('update')) kept.add(file)
    },
  )
})

test('the audit finds no mistake in their texts', () => {
  const exercises = exerciseFolders().map(({ id }) => id)
  expect(courseIssues(kitCourse(), exercises)).toEqual([])
})

/** With the flaws, which must break the proof of each claim. */
async function runWhole(file: string, source: string, lesson: Lesson): Promise<void> {
  const updates = inject('update')
  const { issues, text } = await auditLesson(lesson, source, {
    input,
    entry: kitFile('kernel.js'),
    run,
    updates,
  })
  if (updates && text !== source) writeFileSync(join(folder, file), text)
  expect(issues).toEqual([])
  if (!updates) expect(text).toBe(source)
}

function runSample(lesson: Lesson): void {
  const notebook = new Notebook(sampleLesson(lesson), input)
  notebook.runAll()
  const changed = notebook.cells.filter(({ problem, matches }) => problem !== null || matches === false)
  expect(changed.map(({ cell, problem }) => [cell.id, problem])).toEqual([])
}
