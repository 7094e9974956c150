/** Scans every file of a worksheet's website for what must stay private. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { fromPool } from '../../src/core/base/views/pool.ts'
import { exportCourse } from './site.ts'
import { SMALL_COURSE } from './smallLesson.ts'

const PROTOCOL = readFileSync(
  new URL('../compatible/second/course/protocols/ticketServer.ts', import.meta.url),
  'utf8',
)
const UNUSED = `import { defineNode, defineProtocol } from 'splitbrain'
const node = defineNode({ start: () => ({}), on: {} })
export const exam = defineProtocol({ name: 'exam', says: 'airship', cluster: ['n1'], rules: {}, roles: () => ({ node }), properties: [] })
`

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
const files = new Map<string, string>()

beforeAll(() => {
  const site = exportCourse(folder, {
    files: {
      ...SMALL_COURSE.files,
      'course.yaml': `${SMALL_COURSE.files['course.yaml']}protocols: { ticketServer.ts: private }\n`,
      'protocols/exam.ts': UNUSED,
      'protocols/ticketServer.ts': PROTOCOL,
      'lessons/zh-CN/runs/protocols.po': 'msgid "airship"\nmsgstr "飞艇"\n',
    },
    copies: { exercises: 'test/compatible/course/exercises' },
    flags: ['--without-answers'],
  })
  for (const entry of readdirSync(site, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name)
    if (entry.isFile()) files.set(path.slice(site.length + 1), readFileSync(path, 'utf8'))
  }
})

afterAll(() => rmSync(folder, { recursive: true, force: true }))

const filesWith = (text: string): string[] =>
  [...files].flatMap(([name, all]) => (all.includes(text) ? [name] : []))

test('the scripts have the cells of the worksheet', () => {
  expect(filesWith('explore AC1 crashes=1 timeouts=0')).toEqual(
    expect.arrayContaining(['web/lessons/commit.cells.js']),
  )
  expect(files.get('web/lessons/commit.js')).toContain('NonBlocking')
})

test('no file has an answer, a reason, a hint, a later cell or a solution', () => {
  expect(['zeppelin', 'Zeppelin'].flatMap(filesWith)).toEqual([])
  for (const name of ['commit', 'commit.cells'])
    expect(files.get(`web/lessons/${name}.js`)).not.toMatch(/crash tm|forceVote|literal/)
})

test('the figure that answers a question has its commands, but no scene, verdict or setting', () => {
  const figureOf = (id: string): string =>
    new RegExp(`<figure class="fig" id="run-${id}">.*?</figure>`, 's').exec(files.get('01-commit.html')!)![0]
  const dataOf = (id: string): unknown => fromPool(JSON.parse(/json">(.*)<\/script>/.exec(figureOf(id))![1]!))
  expect(dataOf('happy')).toMatchObject({ runs: { '': { token: expect.any(String) } } })
  expect(dataOf('task-1')).toEqual({
    controls: [],
    caption: '',
    runs: { '': expect.objectContaining({ scenes: [], steps: [], verdicts: [], token: null }) },
  })
  expect(figureOf('task-1')).toContain('explore AC1 crashes=1 timeouts=0')
  expect(figureOf('task-1')).not.toMatch(/Violated|Holds in|is-broken/)
})

test("no file has a private protocol, or one that no lesson runs, or the instructor's path", () => {
  expect(files.has('zh-CN/web/runs.js')).toBe(true)
  expect(['airship', 'state.given += 1', folder].flatMap(filesWith)).toEqual([])
  expect(files.get('02-tickets.html')).toContain('ticket 1')
  expect(files.get('web/lessons/tickets.js')).toContain('\\"runs\\":[]')
})
