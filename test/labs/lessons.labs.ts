/** Plays every lab of the lessons on real servers. `REPEAT=10` repeats each, and `COURSE=FOLDER` adds a course. */
// @module-tag long
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { goldenText } from '../../src/core/scenario/play.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { kindFiles } from '../../src/systems/lab/courseKinds.ts'
import { LabRunner } from '../../src/systems/lab/labRunner.ts'
import { startsServers } from '../../src/systems/lab/labScript.ts'
import { CI_LESSONS } from '../content/ciSample.ts'

const { REPEAT = '1', COURSE } = process.env
const folders = [packageRoot(), join(import.meta.dirname, 'course'), COURSE ?? []].flat()
const courses = folders.map((folder) => loadCourse(join(folder, 'lessons')))
// CI's sample has all labs of the test course, which use every kind of server.
const sample = [
  ...courses[0]!.lessons.filter(({ file }) => CI_LESSONS.includes(file)),
  ...courses[1]!.lessons,
]
const labs = courses
  .flatMap(({ lessons }) => lessons)
  .flatMap((lesson) =>
    cellsOf(lesson).flatMap((cell) =>
      cell.kind === 'lab'
        ? [{ name: `${lesson.id} ${cell.id}`, cell, tags: sample.includes(lesson) ? ['ci'] : [] }]
        : [],
    ),
  )

// One runner initializes each data folder once, but every run gets new servers.
const runner = new LabRunner({ files: COURSE === undefined ? {} : kindFiles(COURSE), isTrusted: true })
const times: string[] = []
afterAll(async () => {
  await runner.close()
  console.log(['seconds once the servers are up (median, slowest):', ...times].join('\n'))
})

test('every lesson loads, so no lab is missed', { tags: 'ci' }, () => {
  expect(courses.flatMap(({ problems }) => problems)).toEqual([])
  expect(Number(REPEAT), 'REPEAT').toBeGreaterThanOrEqual(1)
})

test("CI's sample starts every kind of server", { tags: 'ci' }, () => {
  const kindsIn = (some: typeof labs) =>
    new Set(
      some.flatMap(({ cell }) =>
        cell.commands.flatMap(({ text }) => (startsServers(text) ? text.trim().split(/\s+/)[1]! : [])),
      ),
    )
  const builtIn = labs.filter(({ cell }) =>
    courses[0]!.lessons.some((lesson) => cellsOf(lesson).includes(cell)),
  )
  expect(kindsIn(labs.filter(({ tags }) => tags.includes('ci')))).toEqual(kindsIn(builtIn))
})

for (const { name, cell, tags } of labs)
  test(name, { timeout: 300_000 * Number(REPEAT), tags }, async () => {
    const seconds: number[] = []
    for (let run = 1; run <= Number(REPEAT); run++) {
      const starts: number[] = []
      const { views } = await runner.play(cell.commands, (text) => {
        if (!startsServers(text)) starts.push(performance.now())
      })
      expect(goldenText(views), `run ${run}`).toBe(cell.expected)
      seconds.push((starts.at(-1)! - starts[0]!) / 1000)
    }
    seconds.sort((a, b) => a - b)
    times.push(`${seconds[seconds.length >> 1]!.toFixed(2)}  ${seconds.at(-1)!.toFixed(2)}  ${name}`)
  })
