/** Tests that TypeScript cells see the state of the cells above, whether run singly or in a whole lesson. */
import { afterEach, describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { Kernel, type Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { runLesson } from '../../../src/lessons/run/kernel/runLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { rewrite } from '../../../src/lessons/run/rewrite.ts'
import { exportHtml } from '../../../src/teaching/export/exportHtml.ts'
import { exportMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'

const INPUT = { protocols, alternatives, commands }
const KERNEL = kitFile('kernel.js')

const CELLS = `\`\`\`scenario id=first
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
\`\`\`

\`\`\`ts id=flight
const texts = wire.map(({ from, type, to }) => \`\${from} \${type} \${to}\`)
console.log(texts.length, 'in flight')
texts
----
1 in flight
["client begin tm"]
\`\`\`

\`\`\`scenario id=second
crash tm
\`\`\`

\`\`\`ts id=down
bars('up', Object.fromEntries(Object.entries(nodes).map(([n, s]) => [n, s === null ? 0 : 1])))
texts.length + now
\`\`\`

\`\`\`ts
onlyShown(here)
\`\`\`

\`\`\`claim id=X-1 verdict=opinion numbers=flight
One message is in flight.
\`\`\`
`

const source = (cells = CELLS): string =>
  `---\ntitle: A\nunit: U\nminutes: 5\nneeds: []\nexercises: []\nsources: []\n---\n\n${cells}\n`
const lesson = (cells?: string) => parseLesson('42-a-lesson.md', source(cells))
const runAll = (cells?: string) => runLesson(lesson(cells), INPUT, KERNEL)
const stateOf = (notebook: LessonRun, id: string) => notebook.cells.find(({ cell }) => cell.id === id)!

let kernel: Kernel | null = null
afterEach(() => kernel?.close())

function ask(what: Parameters<Kernel['ask']>[0]): Promise<Outcome> {
  return new Promise((done) => kernel!.ask(what, { done }))
}

test('a ts block runs if it has an id or an output, and is display-only otherwise', () => {
  expect(lesson().parts.flatMap((part) => (part.kind === 'cell' ? [part.cell.id] : []))).toEqual([
    'first',
    'flight',
    'second',
    'down',
    'X-1',
  ])
  expect(lesson('```ts\n1 + 1\n----\n2\n```').parts[0]).toMatchObject({ cell: { kind: 'ts', expected: '2' } })
})

describe('a whole lesson', () => {
  test('runs each cell against its own state, compares the output, and proves a numbers claim', {
    tags: 'full',
  }, async () => {
    const notebook = await runAll()
    expect(stateOf(notebook, 'flight')).toMatchObject({ status: 'done', matches: true })
    expect(stateOf(notebook, 'down')).toMatchObject({ status: 'done', problem: null, matches: null })
    expect(stateOf(notebook, 'X-1')).toMatchObject({ status: 'done', unproven: [] })
    const now = rewrite(source(), notebook)
    expect(now).toMatch(/texts.length \+ now\n---- 2\.0\n1\n\nup\ntm .* 0\nrm1 .* 1\nrm2 .* 1\n```/)
    expect(rewrite(now, await runAll(now.split('---\n\n')[1]))).toBe(now)
  })

  test('does not prove a claim if the output differs', { tags: 'full' }, async () => {
    const notebook = await runAll(CELLS.replace('----\n1 in flight\n[', '---- 2.0\n2 in flight\n['))
    expect(stateOf(notebook, 'X-1').unproven).toEqual(['numbers: the cell flight printed something else'])
  })

  test('reports an error with its line, and fails dependent TypeScript cells but not scenarios', {
    tags: 'full',
  }, async () => {
    const notebook = await runAll(
      CELLS.replace("console.log(texts.length, 'in flight')", 'texts.missing.here'),
    )
    expect(stateOf(notebook, 'flight')).toMatchObject({ status: 'failed' })
    expect(stateOf(notebook, 'flight').problem).toMatch(/^texts\.missing\.here\n +\^ /)
    expect(stateOf(notebook, 'down').problem).toBe('it continues the cell "flight", which failed')
    expect(stateOf(notebook, 'second').status).toBe('done')
    const wrong = await runAll(CELLS.replace('texts\n----', 'const = 3\n----'))
    expect(stateOf(wrong, 'flight').problem).toMatch(/^const = 3\n {6}\^ Expected identifier/)
  })

  test('is exported with its code and output', { tags: 'full' }, async () => {
    const notebook = await runAll()
    const whole = { lesson: lesson(), cells: notebook.cells }
    expect(exportHtml(whole)).toMatch(/id="run-down"[\s\S]*<svg[\s\S]*bars/)
    expect(exportMarkdown(whole)).toMatch(/Run `flight`:\n\n```ts\nconst texts[\s\S]*```text\n1 in flight\n/)
  })

  test('stops infinite loops and blocks access to the process', { tags: 'full' }, async () => {
    const loop = await runAll('```ts id=loop\nwhile (true) {}\n```\n\n```ts id=out\nfetch("x")\n```')
    expect(stateOf(loop, 'loop').problem).toContain('it had not returned after')
    const out = await runAll('```ts id=out\nprocess.exit(3)\n```')
    expect(stateOf(out, 'out').problem).toContain('process')
  })
})

test('a notebook without a kernel throws on TypeScript cells', () => {
  expect(() => new LessonRun(lesson(), INPUT).runAll()).toThrow('ask one')
})

test('a single cell matches the whole-lesson result, and its names last until a new run starts', {
  tags: 'full',
}, async () => {
  const whole = await runAll()
  kernel = new Kernel(lesson(), INPUT, KERNEL)
  await ask({ kind: 'cell', id: 'down' })
  expect(stateOf(kernel.notebook, 'down')).toEqual(stateOf(whole, 'down'))
  expect(await ask({ kind: 'line', line: 'texts[0]' })).toMatchObject({ kind: 'done' })
  expect(await ask({ kind: 'line', line: 'const bars = 3' })).toMatchObject({ kind: 'done' })
  // Names declared at the prompt do not affect a cell.
  await ask({ kind: 'cell', id: 'down' })
  expect(stateOf(kernel.notebook, 'down')).toEqual(stateOf(whole, 'down'))
  await ask({ kind: 'cell', id: 'first' })
  expect(await ask({ kind: 'line', line: 'texts[0]' })).toMatchObject({ kind: 'problem' })
})
