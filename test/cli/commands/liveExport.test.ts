/** Tests what `export --live` refuses, and what its page reveals. `test/web/livePage.test.ts` plays the page. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { EXIT } from '../../../cli/commands/command.ts'
import { exportLesson } from '../../../cli/commands/lesson/export.ts'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { storyOf, tokenOf } from '../../../src/core/run/trace/token.ts'
import { scratch } from '../../systems/runtime/scratch.ts'
import { fence, runIn, SEATS } from '../../web/liveNotebook.ts'
import { quietIo } from '../quietIo.ts'

const FULL = { tags: 'full' }

const protocol = (name: string): string => `import { defineNode, defineProtocol } from 'splitbrain'
const node = defineNode({ start: () => ({}), on: { ping: (state) => void (state.note = 'CODE OF ${name}') } })
export const made = defineProtocol({ name: '${name}', says: 'a test', cluster: ['n1'], rules: {}, roles: () => ({ node }), properties: [] })
`

const COURSE = {
  'course/course.yaml': 'title: A course\nprotocols: { exam.ts: private }\n',
  'course/lessons/01-a.md': '---\ntitle: A\nunit: Tools\nsources: [A paper]\n---\n\nText.\n',
  'course/protocols/exam.ts': protocol('exam'),
  'course/protocols/open.ts': protocol('open'),
  'course/protocols/spare.ts': protocol('spare'),
}

function folderWith(files: Record<string, string>): string {
  const folder = scratch()
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

/** Returns the page's bundles by their path, and the page itself under the empty one. */
function unpacked(html: string): Record<string, string> {
  const bundles = Array.from(html.matchAll(/data-path="(web[^"]+)">([^<]*)/g), ([, path, packed]) => [
    path,
    gunzipSync(Buffer.from(packed, 'base64')).toString(),
  ])
  return { '': html, ...Object.fromEntries(bundles) }
}

function emptyRunOf(program: string): string {
  const session = newSession()
  session.execute('cluster raft-election n1')
  return tokenOf({ ...storyOf(session.token()), program, params: {} })
}

const pathsWith = (files: Record<string, string>, text: string): string[] =>
  Object.keys(files).filter((path) => files[path].includes(text))

test.each([
  [['a.md'], { to: 'md' }, 'makes a web page, not "md"'],
  [['a.md'], { output: 'a.ipynb' }, 'makes a web page, not "ipynb"'],
  [['a.md'], { withoutAnswers: true }, "can't be a worksheet"],
  [['a.md'], { sheet: '2' }, "can't be a worksheet"],
  [['a.md'], { key: true }, "can't be a worksheet"],
  [[], { all: true }, 'website is always live'],
  [[], {}, 'which notebook?'],
])('--live with %j and %j is refused', async (words, options, message) => {
  await expect(exportLesson.run(quietIo(scratch()), words, { live: true, ...options })).rejects.toThrow(
    message,
  )
})

test('--live with a lesson is refused', FULL, async () => {
  const exporting = exportLesson.run(quietIo(scratch()), ['two-phase-commit'], { live: true })
  await expect(exporting).rejects.toThrow('"two-phase-commit" is a lesson')
})

test('the page is the same from any folder, and the command says that it has the source', FULL, () => {
  const [one, other] = [folderWith({ 'a.md': SEATS }), folderWith({ 'a.md': SEATS })]
  const { stderr, stdout } = runIn(one, 'export', 'a.md', '--live')
  expect(stderr).toContain('includes a.md for anyone to download')
  runIn(other, 'export', join(other, 'a.md'), '--live', '-o', 'a.html')
  expect(readFileSync(join(other, 'a.html'), 'utf8') === stdout).toBe(true)
  expect([one, process.cwd()].flatMap((path) => pathsWith(unpacked(stdout), path))).toEqual([])
})

test(
  'only the public protocols that the cells run are embedded, even if only a token names them',
  FULL,
  () => {
    const folder = folderWith(COURSE)
    const [open, exam] = ['open', 'exam'].map(emptyRunOf)
    const cells = [
      fence('scenario id=open', `replay ${open}`),
      fence('scenario id=exam', 'cluster exam'),
      fence('scenario id=continued', 'crash n1'),
      fence('scenario id=replayed', `replay ${exam}`),
    ]
    writeFileSync(join(folder, 'a.md'), SEATS + cells.join(''))
    const { stdout, stderr, status } = runIn(folder, '--course', 'course', 'export', 'a.md', '--live')
    expect(status, stderr).toBe(0)
    expect(stderr).toMatch(/includes the course's protocols\/open\.ts.*exam is private/s)
    const files = unpacked(stdout)
    expect(pathsWith(files, 'CODE OF open')).toEqual(['web/protocols.js', 'web/sources.js'])
    expect(['CODE OF exam', 'CODE OF spare', folder].flatMap((text) => pathsWith(files, text))).toEqual([])
    expect(files['web/lessons/notebook.js'].replaceAll('\\', '')).toContain(
      '"runs":[{"id":"race","protocol":null},{"id":"open","protocol":null}]',
    )
    expect(stdout).toContain('<template><figure class="fig" id="run-continued">')
  },
)

test('a cell that quotes a private protocol stops the export', FULL, () => {
  const cells = [
    fence('scenario', 'cluster exam'),
    fence('scenario', 'show code ping'),
    fence('scenario', 'cluster open\nshow code ping'),
    fence('ts id=built', "trial('cluster ' + 'exam; show code ping')"),
  ]
  const folder = folderWith({ ...COURSE, 'a.md': `# A\n${cells.join('')}` })
  const { stderr, status } = runIn(folder, '--course', 'course', 'export', 'a.md', '--live', '-o', 'a.html')
  expect(stderr.match(/a\.md:\d+(?=: this cell quotes the private protocol exam)/g)).toEqual([
    'a.md:7',
    'a.md:16',
  ])
  expect([status, existsSync(join(folder, 'a.html'))]).toEqual([EXIT.invalid, false])
})
