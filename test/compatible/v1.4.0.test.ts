/** Opens what release 1.4.0 (ca3a60aec) stored. The files in `v1.4.0/` never change. */
// @module-tag full
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { createUserFolder } from '../e2e/userFolder.ts'
import { STRICTER_SINCE_1_4, STRICTER_SINCE_1_5 } from './corrections.ts'

const RELEASED = join(import.meta.dirname, 'v1.4.0')
const readReleased = (path: string): string => readFileSync(join(RELEASED, path), 'utf8')
const readStored = (path: string) => JSON.parse(readReleased(path))

function copyReleased(...flags: string[]) {
  const user = createUserFolder(...flags)
  cpSync(RELEASED, user.folder, { recursive: true })
  return user
}

test('a notebook with application checks and charts passes', () => {
  const { code, all } = copyReleased().run('run notebooks/seats.md --fail-on-warning')
  expect(all).toMatch(/held in all/)
  expect(code, all).toBe(0)
})

describe('a course with an application exercise', () => {
  test('passes the stored answer', { timeout: 300_000 }, () => {
    const { code, all } = copyReleased('--course', 'course').run('check coupon')
    expect(code, all).toBe(0)
  })

  test('keeps the pass in the workspace', () => {
    const { exercises } = JSON.parse(copyReleased('--course', 'course').run('status --json').out)
    expect(exercises).toMatchObject([{ id: 'coupon', standing: 'passed', earned: 2, points: 2 }])
  })
})

test.each(['workspace', 'workspace/courses/course-50ud'])('the progress in %s is read in full', (path) => {
  const { progress, warning } = new ProgressFile(join(copyReleased().folder, path))
  expect(progress).toMatchObject(readStored(`${path}/progress.json`))
  expect(warning).toBeNull()
})

test('a pass is marked as an earlier one only where the checks have become stricter', () => {
  const pass = readStored('workspace/courses/course-50ud/progress.json').exercises.coupon
  const exercises = loadExercises()
  for (const [id, edition] of Object.entries(readStored('versions.json'))) {
    const version = checksVersion(exercises.find((one) => one.id === id))
    const status = exerciseStatusOf({ ...pass, edition, passedEditions: [edition] }, version, true)
    expect
      .soft(status, id)
      .toBe([...STRICTER_SINCE_1_4, ...STRICTER_SINCE_1_5].includes(id) ? 'stale' : 'passed')
  }
})
