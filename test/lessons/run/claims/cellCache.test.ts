/** Tests cache hits, invalidation, and recovery from a missing, corrupt or unwritable cache file. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { cellsOf, isRun } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { CellCache } from '../../../../src/lessons/run/claims/cellCache.ts'
import type { CellOutcome } from '../../../../src/lessons/run/claims/proveClaim.ts'

const temporary = mkdtempSync(join(tmpdir(), 'splitbrain-cells-'))
afterAll(() => rmSync(temporary, { recursive: true, force: true }))

const HELD: CellOutcome = { status: 'done', matches: null, verdicts: [], problem: null, limit: null }

/** Creates a folder with fake bundles. */
function programFolder(): string {
  const folder = mkdtempSync(join(temporary, 'program-'))
  for (const name of ['kernel.cjs', 'fuzzSupervisor.js', 'fuzzWorker.js'])
    writeFileSync(join(folder, name), name)
  return folder
}

/** Builds a lesson with one cell that runs `command` and another that saves a run. */
function lessonWith(command: string, { prose = 'Read on.', saved = 'cluster saga' } = {}) {
  const front = '---\ntitle: A title\nunit: A unit\nminutes: 5\n---\n'
  const cells = [`scenario\n${command}`, `scenario\n${saved}`].map((text) => `\`\`\`${text}\n\`\`\`\n`)
  const lesson = parseLesson('42-a-lesson.md', [front, prose, ...cells].join('\n'))
  return { lesson, cell: cellsOf(lesson).find(isRun)! }
}

/** Requests a cell through a fresh cache, as a new process would, and returns how often it actually ran. */
async function runsOf(
  folder: string,
  asked: ReturnType<typeof lessonWith>,
  outcome = HELD,
  isPersistent = true,
): Promise<number> {
  let runs = 0
  const cache = new CellCache(pathToFileURL(`${folder}/`), isPersistent)
  const run = cache.cached(async () => {
    runs++
    return outcome
  })
  expect(await run(asked.lesson, asked.cell)).toEqual(outcome)
  cache.save()
  return runs
}

test('reruns a cell if any cell changes, but not if only the prose does', async () => {
  const folder = programFolder()
  const command = 'cluster tcommit'
  expect(await runsOf(folder, lessonWith(command))).toBe(1)
  expect(await runsOf(folder, lessonWith(command))).toBe(0)
  expect(await runsOf(folder, lessonWith(command, { prose: 'Read on,\n\nand on.' }))).toBe(0)
  expect(await runsOf(folder, lessonWith(`${command} wire=set`))).toBe(1)
  expect(await runsOf(folder, lessonWith(command, { saved: 'cluster raft' }))).toBe(1)
  expect(readdirSync(folder).sort()).toEqual([
    'claims.json',
    'fuzzSupervisor.js',
    'fuzzWorker.js',
    'kernel.cjs',
  ])
})

test('a cache that is turned off neither reads nor writes its file', async () => {
  const folder = programFolder()
  const asked = lessonWith('cluster tcommit')
  await runsOf(folder, asked, HELD, false)
  expect(await runsOf(folder, asked)).toBe(1)
  expect(await runsOf(folder, asked, HELD, false)).toBe(1)
})

test('the cache is turned off while tests run', () => {
  const folder = programFolder()
  new CellCache(pathToFileURL(`${folder}/`)).save()
  expect(readdirSync(folder)).not.toContain('claims.json')
})

test('reruns a cell after the program changes', async () => {
  const folder = programFolder()
  const asked = lessonWith('cluster tcommit')
  await runsOf(folder, asked)
  writeFileSync(join(folder, 'fuzzWorker.js'), 'changed')
  expect(await runsOf(folder, asked)).toBe(1)
})

test('reruns a cell that failed', async () => {
  const folder = programFolder()
  const failed: CellOutcome = { ...HELD, status: 'failed', problem: 'out of memory' }
  const asked = lessonWith('cluster tcommit')
  expect([await runsOf(folder, asked, failed), await runsOf(folder, asked, failed)]).toEqual([1, 1])
})

test('caches a search that gave up, together with its limit', async () => {
  const folder = programFolder()
  const verdicts = [{ property: 'AC1', kind: 'gaveUp', steps: null }] as const
  const gaveUp: CellOutcome = { ...HELD, verdicts, limit: '60 states' }
  const asked = lessonWith('cluster tcommit')
  expect([await runsOf(folder, asked, gaveUp), await runsOf(folder, asked, gaveUp)]).toEqual([1, 0])
})

test('runs a cell once if two claims request it concurrently', async () => {
  let runs = 0
  const run = new CellCache(pathToFileURL(`${programFolder()}/`), true).cached(async () => {
    runs++
    return HELD
  })
  const { lesson, cell } = lessonWith('cluster tcommit')
  await Promise.all([run(lesson, cell), run(lesson, cell)])
  expect(runs).toBe(1)
})

test('overwrites a corrupt cache file', async () => {
  const folder = programFolder()
  writeFileSync(join(folder, 'claims.json'), '{"program":')
  const asked = lessonWith('cluster tcommit')
  expect([await runsOf(folder, asked), await runsOf(folder, asked)]).toEqual([1, 0])
})

test('runs every cell if the cache file is unwritable', async () => {
  const folder = programFolder()
  mkdirSync(join(folder, 'claims.json', 'inside'), { recursive: true })
  const asked = lessonWith('cluster tcommit')
  expect([await runsOf(folder, asked), await runsOf(folder, asked)]).toEqual([1, 1])
})
