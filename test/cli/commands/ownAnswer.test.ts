/** Tests `open --continue`, and `hint` after a check of another file. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { findTypeErrorsOfAll } from '../../../src/exercises/check/findTypeErrors.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { withExercise } from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'

let workspace: string
beforeEach(() => {
  workspace = mkdtempSync(join(tmpdir(), 'splitbrain-own-'))
})
afterEach(() => rmSync(workspace, { recursive: true, force: true }))

function splitbrain(...words: string[]) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(packageRoot(), 'cli', 'splitbrain.cjs'), ...words],
    {
      encoding: 'utf8',
      env: { ...process.env, SPLITBRAIN_WORKSPACE: workspace, VISUAL: '', EDITOR: 'true' },
    },
  )
  return { code: status, out: stdout, err: stderr }
}

const own = (id: string, name = 'start.ts') => join(workspace, 'answers', id, name)
const builtIn = (path: string) => join(packageRoot(), 'exercises', path)
const read = (file: string) => readFileSync(file, 'utf8')

function write(id: string, name: string, text: string): void {
  mkdirSync(join(workspace, 'answers', id), { recursive: true })
  writeFileSync(own(id, name), text)
}

/** Stores a passing answer that imports a second file, and returns its text. */
function pass(folder: string): string {
  const id = folder.slice(3)
  const text = `import './mine.ts'\n${read(builtIn(`${folder}/hidden/solution.ts`))}`
  write(id, 'start.ts', text)
  write(id, 'mine.ts', 'export const mine = 1\n')
  new ProgressFile(workspace).record((progress) => withExercise(progress, id, { passed: true }))
  return text
}

test.each([
  ['23-raft-election', 'raft-log', 'submit'],
  ['09-two-phase-commit', 'cooperative-termination', 'uncertain'],
])('an answer to %s continues as %s, without type errors', async (folder, id, handler) => {
  const text = pass(folder)
  expect(splitbrain('open', id).err).toContain(`open ${id} --continue`)
  expect(read(own(id))).not.toContain('mine.ts')
  expect(splitbrain('open', id, '--continue').code).toBe(0)
  for (const part of ["import './mine.ts'", `type: '${handler}'`, ` ${handler}(`, 'To adapt your code:'])
    expect(read(own(id))).toContain(part)
  expect(await findTypeErrorsOfAll([own(id), own(id, 'starter.ts')], 60_000)).toEqual([[], []])
  expect(read(own(folder.slice(3)))).toBe(text)
})

test('never overwrites work on the new exercise', () => {
  pass('23-raft-election')
  write('raft-log', 'mine.ts', '// other work\n')
  expect(splitbrain('open', 'raft-log', '--continue').err).toContain('that would overwrite')
  expect(read(own('raft-log', 'mine.ts'))).toBe('// other work\n')
  expect(existsSync(own('raft-log', 'starter.ts'))).toBe(false)
  write('raft-log', 'start.ts', '// begun\n')
  expect(splitbrain('open', 'raft-log').err).toBe('')
  expect(splitbrain('open', 'raft-log', '--continue').err).toContain('you have already begun raft-log')
  expect(read(own('raft-log'))).toBe('// begun\n')
})

test('refuses an earlier answer that is missing, broken or failing', () => {
  const refusal = () => splitbrain('open', 'raft-log', '--continue').err
  expect(refusal()).toContain('you have no passing answer to raft-election')
  pass('23-raft-election')
  write('raft-election', 'start.ts', 'export const server = (')
  expect(refusal()).toContain('has a syntax error')
  new ProgressFile(workspace).record((progress) => withExercise(progress, 'raft-election', { failing: 'x' }))
  expect(refusal()).toContain('you have no passing answer to raft-election')
})

test('hint follows the most recent check, and checking a file is not progress', () => {
  const file = builtIn('19-hash-ring/start.ts')
  expect(splitbrain('check', 'hash-ring', file).out).toContain('hint hash-ring')
  expect(splitbrain('hint', 'hash-ring').out).toMatch(/failed by .*start\.ts\s+hint 1 of 2/)
  expect(splitbrain('hint', 'hash-ring').out).toContain('hint 2 of 2')
  expect(new ProgressFile(workspace).progress.exercises).toEqual({})
  splitbrain('check', 'hash-ring')
  expect(splitbrain('hint', 'hash-ring').out).toMatch(/^.*\n\nhint 1 of 2/)
})
