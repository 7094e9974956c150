/** Tests which files of `protocols/` students get if a private protocol consists of several. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { tryReadTree } from '../../../src/host/files/tryRead.ts'
import { PROGRAM } from '../../e2e/terminal.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const FULL = { tags: 'full' }

/** Returns a protocol whose node starts with the value `first`, which `imports` must declare. */
const protocol = (name: string, imports: string): string => `${imports}
import { defineNode, defineProtocol } from 'splitbrain'
const node = defineNode({ start: () => ({ first }), on: {} })
export const made = defineProtocol({ name: '${name}', says: 'a test', cluster: ['n1'], rules: {}, roles: () => ({ node }), properties: [] })
`

const lesson = (name: string): string =>
  `---\ntitle: ${name}\nunit: Tools\nsources: [A paper]\n---\n\n\`\`\`scenario id=run\ncluster ${name}\n----\n\`\`\`\n`

/** The lessons run `exam` and `open`, and nothing runs `spare`. Each file that only `exam` needs says SECRET. */
const FILES = {
  'lessons/01-exam.md': lesson('exam'),
  'lessons/02-open.md': lesson('open'),
  'protocols/exam.ts': protocol(
    'exam',
    `import { first } from './lib/index.ts'\nimport type { Plan } from './lib/plan'\nimport './base.ts' // SECRET`,
  ),
  'protocols/base.ts': protocol('base', 'const first = 1 // SECRET'),
  'protocols/beside.ts': 'export const beside = 1 // SECRET\nexport type Count = number',
  'protocols/lib/index.ts': `export * from './deep/nodes.js' // SECRET`,
  'protocols/lib/plan.ts': 'export type Plan = "SECRET"',
  'protocols/lib/deep/table.json': '["SECRET"]',
  'protocols/lib/deep/old.mjs': 'export const old = 1 // SECRET',
  'protocols/lib/deep/nodes.ts': `// SECRET
import { beside } from '../../beside.ts'
import { shared } from '../shared.ts'
import type { Name } from '../types.ts'
import { old } from './old.mjs'
import table from './table.json'
export const first = beside + shared + old + table.length`,
  'protocols/lib/nodes.backup.ts': 'export const first = 1 // SECRET',
  'protocols/open.ts': protocol(
    'open',
    `// import { first } from './lib/deep/nodes.ts'
import type { Count } from './beside.ts'
import type { Name } from './lib/types.ts'
import { shared as first } from './lib/all.ts'`,
  ),
  'protocols/lib/all.ts': `export * from './shared.ts'`,
  'protocols/lib/shared.ts': 'export const shared = 1',
  'protocols/lib/types.ts': 'export type Name = string',
  'protocols/spare.ts': protocol('spare', `import first from './lib/greeting.txt'`),
  'protocols/lib/greeting.txt': 'hello',
}

const PUBLIC = ['lib/all.ts', 'lib/shared.ts', 'lib/types.ts', 'open.ts']

/** Writes the course with these `protocols:` settings, and returns functions that publish it. */
function course(settings: string, more: Readonly<Record<string, string>> = {}) {
  const folder = scratch()
  const files = { ...FILES, 'course.yaml': `title: T\nprotocols: { ${settings} }\n`, ...more }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, 'course', path)), { recursive: true })
    writeFileSync(join(folder, 'course', path), text)
  }
  const run = (command: string, from = 'course') => {
    const words = [PROGRAM, '--workspace', 'workspace', '--course', from, ...command.split(' ')]
    return spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' })
  }
  const handout = (): { protocols: string[]; warnings: string[] } => {
    const { status, stdout, stderr } = run('handout copy --json')
    expect(status, stdout + stderr).toBe(0)
    const { files: paths, warnings }: { files: string[]; warnings: string[] } = JSON.parse(stdout)
    return { protocols: paths.flatMap((path) => /^protocols\/(.*)/.exec(path)?.[1] ?? []), warnings }
  }
  const secretsIn = (name: string): string[] =>
    tryReadTree(join(folder, name))
      .filter((path) => /\.\w+$/.test(path))
      .filter((path) => /\/\/ SECRET|"SECRET\\*"/.test(readFileSync(join(folder, name, path), 'utf8')))
  return { folder, run, handout, secretsIn }
}

test('neither the handout nor the website has a file that only a private protocol imports', FULL, () => {
  const { run, handout, secretsIn } = course('exam.ts: private')
  const { protocols, warnings } = handout()
  expect(protocols).toEqual(PUBLIC)
  expect(warnings.filter((one) => one.includes('students can read it'))).toEqual([
    expect.stringMatching(/^protocols\/lib\/shared\.ts .*protocols\/exam\.ts.*protocols\/open\.ts/),
  ])
  expect(secretsIn('copy')).toEqual([])
  expect(run('learn open --plain', 'copy')).toMatchObject({ status: 0, stderr: '' })
  expect(run('export --all -o site')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('lib/shared.ts'),
  })
  expect(secretsIn('site')).toEqual([])
})

test('a private file in a subfolder makes its importers private, and a public one is included', FULL, () => {
  const { protocols, warnings } = course(
    'lib/deep/table.json: private, lib/shared.ts: public, lib/plan.ts: public, spare.ts: public',
  ).handout()
  expect(protocols).toEqual([...PUBLIC, 'lib/plan.ts', 'lib/greeting.txt', 'spare.ts'].sort())
  expect(warnings.filter((one) => one.startsWith('protocols/'))).toEqual([
    expect.stringContaining('protocols/exam.ts stays private'),
  ])
})

test("a private protocol that doesn't compile still keeps its files private", FULL, () => {
  const { handout } = course('exam.ts: private', {
    'protocols/exam.ts': `${FILES['protocols/exam.ts']}\nconst = `,
    'lessons/01-exam.md': lesson('open'),
  })
  // Without the compiler, an import of types can't be told from one of code.
  expect(handout().protocols).toEqual(PUBLIC.filter((name) => name !== 'lib/types.ts'))
})

test('a file that public checks import too is handed out, with a warning', FULL, () => {
  const { folder, handout } = course('exam.ts: private', {
    'protocols/exam.ts': protocol('exam', `import { beside as first } from './beside.ts'`),
    'lessons/03-tickets.md': lesson('open').replace('unit:', 'exercises: [tickets]\nunit:'),
  })
  const exercises = join(folder, 'course/exercises')
  cpSync(join(import.meta.dirname, '../../compatible/course/exercises'), exercises, { recursive: true })
  const checks = join(exercises, '14-tickets/hidden/checks.test.ts')
  writeFileSync(checks, `import '../../../protocols/beside.ts'\n${readFileSync(checks, 'utf8')}`)
  const { protocols, warnings } = handout()
  expect(protocols).toContain('beside.ts')
  expect(warnings).toContainEqual(expect.stringMatching(/^protocols\/beside\.ts .*the exercise tickets/))
})

test.each(['exam.ts', 'lib/deep/nodes.ts'])("a page can't publish %s by linking to it", FULL, (file) => {
  const { run } = course('exam.ts: private', {
    'pages/code.md': `# Code\n\n[Read it](../protocols/${file})\n`,
  })
  expect(run('export --all -o site')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining(`pages/code.md:3: protocols/${file} is private`),
  })
})

test("a public protocol with a computed name doesn't quote a private one's handler", FULL, () => {
  const withStart = (name: string, comment: string) =>
    protocol('NAME', 'const first = 1')
      .replace("'NAME'", name)
      .replace('start: () => ({ first })', `start() {\n  return { first } // ${comment}\n}`)
  const { run } = course('exam.ts: private', {
    'protocols/exam.ts': withStart("'exam'", 'SECRET'),
    'protocols/open.ts': withStart("['op', 'en'].join('')", 'PUBLIC'),
    'quote.scenario': 'cluster open\nshow code node\n',
  })
  const { stdout, stderr } = run('run course/quote.scenario')
  expect((stdout + stderr).match(/SECRET|PUBLIC/g), stdout + stderr).toEqual(['PUBLIC'])
})
