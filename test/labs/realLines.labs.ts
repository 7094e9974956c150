/** Tests which line of the application a picture shows for a statement that a package sends later. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runInThisContext } from 'node:vm'
import ts from 'typescript-6'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createPostgres } from '../../src/real.ts'
import { runReport } from './app/runReport.ts'

vi.setConfig({ testTimeout: 300_000 })

const db = await createPostgres('CREATE TABLE t (n int)')

/** An eager query starts at once, as in TypeORM. A lazy one starts when it is awaited, as in Prisma and Knex. */
const makeOrm = runInThisContext(
  `(db) => {
    const eager = async (name) => { await null; await db.query('SELECT n AS ' + name + ' FROM t') }
    return { eager, lazy: (name) => ({ then: (resolve, reject) => eager(name).then(resolve, reject) }) }
  }`,
  { filename: '/node_modules/orm/index.js' },
)

/** Each statement is named after its line. */
const SOURCE = `async function read(query) {
  return query('line2')
}
export async function handle(query) {
  await query('line5')
  await read(query)
  await query('line7').then(() =>
    query('line8'))
  return query('line9')
}`

/** Returns the line that the picture shows for each statement, or null if it has none. */
async function listLines(kind: 'eager' | 'lazy', target: ts.ScriptTarget): Promise<(number | null)[]> {
  const folder = mkdtempSync(join(tmpdir(), 'lines-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const compilerOptions = { target, module: ts.ModuleKind.CommonJS, sourceMap: true }
  const compiled = ts.transpileModule(SOURCE, { fileName: 'handler.ts', compilerOptions })
  writeFileSync(join(folder, 'handler.js'), compiled.outputText)
  writeFileSync(join(folder, 'handler.js.map'), compiled.sourceMapText!)
  const { handle } = createRequire(import.meta.url)(join(folder, 'handler.js'))
  const ann = handle.bind(null, makeOrm(db)[kind])
  const report = await runReport({ app: () => ({}), requests: { ann }, atEnd: { Never: () => false } })
  return Array.from(report.matchAll(/(\d+)? +SELECT n AS/g), ([, line]) => (line ? Number(line) : null))
}

test.each([
  ['eager', 'ES2022', [5, 2, 7, 8, 9]],
  ['lazy', 'ES2022', [5, 6, 7, 7, null]],
  ['eager', 'ES2016', [5, 2, 7, 8, 9]],
  ['lazy', 'ES2016', [null, null, 7, 7, null]],
] as const)(
  '%s queries, compiled for %s, have a line that leads to them, or none',
  async (kind, target, lines) => {
    expect(await listLines(kind, ts.ScriptTarget[target])).toEqual(lines)
  },
)
