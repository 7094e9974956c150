/** Tests that trouble with the machine or the installation is never reported as a failed check. */
// @module-tag full
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { checkExercise } from '../../../src/exercises/check/checker.ts'
import { requireVitest } from '../../../src/exercises/check/requireVitest.ts'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { compileAnswer } from '../../../src/host/compiler/compileAnswer.ts'
import { machineEnding } from '../../../src/host/sandbox/machineProblem.ts'
import { parseMemoryLimits, requireMemory } from '../../../src/host/sandbox/memoryLimits.ts'
import { readText } from '../../house/source.ts'

const root = mkdtempSync(join(tmpdir(), 'splitbrain-'))
const original = exerciseFolders().find(({ id }) => id === 'vector-clock')!.folder
const solutionIn = (folder: string): string => join(folder, 'hidden', 'solution.ts')

afterEach(() => vi.unstubAllEnvs())
afterAll(() => rmSync(root, { recursive: true, force: true }))

function write(name: string, text: string): string {
  const file = join(root, name)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  return file
}

async function verdictOfCopyIn(name: string): Promise<string> {
  const folder = join(root, name, '02-vector-clock')
  cpSync(original, folder, { recursive: true })
  cpSync(join(original, '../shared'), join(folder, '../shared'), { recursive: true })
  return (await checkExercise(loadExercise(folder), solutionIn(folder), { types: false })).verdict
}

test('checks run from a path with #, %20 and ?', async () => {
  expect(await verdictOfCopyIn('C#/a%20b?')).toBe('passed')
})

test("a surrounding project's PostCSS configuration is not executed", async () => {
  const trace = join(root, 'executed')
  write('project/package.json', '{ "workspaces": ["*"] }')
  write('project/postcss.config.cjs', `require('node:fs').writeFileSync(${JSON.stringify(trace)}, '')`)
  expect(await verdictOfCopyIn('project')).toBe('passed')
  expect(existsSync(trace)).toBe(false)
})

test("a location keeps the special characters of a file's name", async () => {
  const compiled = await compileAnswer(write('a#%20.ts', 'export const node = 1'))
  expect(compiled.kind === 'compiled' && compiled.program.declarations.node?.file).toBe('a#%20.ts')
})

test('a missing temporary folder is reported', async () => {
  const exercise = loadExercise(original)
  vi.stubEnv('TMPDIR', join(root, 'missing'))
  await expect(checkExercise(exercise, solutionIn(original))).rejects.toMatchObject({
    kind: 'setup',
    message: `the temporary folder ${join(root, 'missing')} does not exist`,
  })
})

test('another major version of Vitest is reported', () => {
  write('old/node_modules/vitest/package.json', '{ "version": "3.2.4" }')
  write('old/node_modules/vite/package.json', '{}')
  expect(() => requireVitest(join(root, 'old', 'index.js'))).toThrow(/need Vitest 5, but .* is version 3.2.4/)
})

test('a Vitest without its peer Vite is reported', () => {
  write('alone/node_modules/vitest/package.json', '{ "version": "5.1.2" }')
  expect(() => requireVitest(join(root, 'alone', 'index.js'))).toThrow(/needs vite, which was left out/)
})

test('Vite is installed with Vitest, in the version that we test', () => {
  const { optionalDependencies } = JSON.parse(readText('package.json'))
  expect(optionalDependencies.vite).toBe(JSON.parse(readText('node_modules/vite/package.json')).version)
})

test('a memory limit that is too low is reported with its ulimit option', () => {
  const limits = parseMemoryLimits(
    'Max data size   unlimited   unlimited   bytes\nMax address space   2097152000   unlimited   bytes\n',
    'VmSize:\t 1024000 kB\nVmData:\t 512000 kB\n',
  )
  expect(limits).toEqual([{ flag: '-v', limitMb: 2000, usedMb: 1000 }])
  expect(() => requireMemory('run', () => 2001, limits)).toThrow('limited to 2000 MB (ulimit -v)')
  expect(() => requireMemory('run', () => 2000, limits)).not.toThrow()
})

test.each([
  ['SIGKILL', '', 'resources'],
  ['SIGTRAP', '# Fatal process out of memory: Failed to reserve virtual memory for CodeRange', 'resources'],
  ['SIGTRAP', '# Fatal JavaScript invalid size error 169220804', undefined],
])('a fork that ends with %s and %j is machine trouble of the kind %s', (signal, stderr, kind) => {
  expect(machineEnding({ kind: 'exited', code: null, signal, stderr })?.kind).toBe(kind)
})
