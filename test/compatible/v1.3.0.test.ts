/** Opens what release 1.3.0 (7f77237c) stored. The files in `v1.3.0/` never change. */
// @module-tag full
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { checksVersion } from '../../src/exercises/format/checksVersion.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { Drafts } from '../../src/learner/workspace/notebooks/drafts.ts'
import { hashOf, outputCache } from '../../src/learner/workspace/notebooks/outputCache.ts'
import { exerciseStatusOf } from '../../src/learner/workspace/progress.ts'
import { runCli } from '../e2e/runCli.ts'
import { readText } from '../house/source.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { STRICTER_SINCE_1_3, STRICTER_SINCE_1_5 } from './corrections.ts'

const SLOW = { timeout: 300_000 }
const readReleased = (path: string): string => readText(`test/compatible/v1.3.0/${path}`)
const readStored = (path: string) => JSON.parse(readReleased(path))

let cwd: string
beforeEach(() => {
  cwd = scratch()
  cpSync(join(import.meta.dirname, 'v1.3.0'), cwd, { recursive: true })
})

/** Runs a command that must succeed, in a copy of the released files. */
function run(line: string, input = ''): string {
  const { status, stdout, stderr } = runCli([...line.split(' '), '--workspace', 'workspace'], { cwd, input })
  expect(status, stdout + stderr).toBe(0)
  return stdout
}

describe('a design with invariants', () => {
  test('has the same verdicts and counts', () => {
    const counts = run('run notebooks/seats.md').match(/\d+ (?:steps|states)/g)
    expect(counts).toEqual(['8 steps', '27 states', '5 states'])
  })

  test('replays its token to the violation', () => {
    const input = `replay ${readReleased('seats.token')}console.log('free is', nodes.db.free)\n`
    expect(run('repl notebooks/seats.md', input)).toContain('free is -1')
  })

  test('keeps its draft and its cached outputs', () => {
    const notebook = join(cwd, 'notebooks/seats.md')
    cpSync(join(cwd, 'draft.json'), join(cwd, `notebooks/.drafts/${hashOf(notebook)}-${process.pid}.json`))
    cpSync(join(cwd, 'outputs.json'), join(cwd, `notebooks/.outputs/${hashOf(notebook)}.json`))
    expect(new Drafts(cwd, notebook).recover()).toEqual(readStored('draft.json'))
    expect(outputCache(cwd, notebook).read()).toMatchObject(readStored('outputs.json'))
  })
})

test('its submissions get the same marks', SLOW, () => {
  run('grade class --course semester --assignment week2 -o marks')
  const totals = readFileSync(join(cwd, 'marks/totals.csv'), 'utf8')
  expect(totals.split(/\r?\n/)).toEqual(readReleased('totals.csv').split(/\r?\n/))
})

test('a pass is marked as an earlier one only where the checks have become stricter', () => {
  const pass = JSON.parse(readText('test/compatible/eighth/workspace/progress.json')).exercises['book-once']
  const exercises = loadExercises()
  for (const [id, edition] of Object.entries(readStored('versions.json'))) {
    const version = checksVersion(exercises.find((one) => one.id === id))
    const status = exerciseStatusOf({ ...pass, edition, passedEditions: [edition] }, version, true)
    expect
      .soft(status, id)
      .toBe([...STRICTER_SINCE_1_3, ...STRICTER_SINCE_1_5].includes(id) ? 'stale' : 'passed')
  }
})
