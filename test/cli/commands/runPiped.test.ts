/** Tests scenarios that are piped into `run -` and `repl`. */
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { runCli } from '../../e2e/runCli.ts'
import { PROGRAM } from '../../e2e/terminal.ts'

test('reads a long scenario to its end and refuses a surplus word', () => {
  const input = `cluster two-phase-commit\n${`# ${'x'.repeat(2000)}\n`.repeat(2000)}crash tm dsk=1\n`
  const { status, stderr } = runCli(['run', '-'], { input })
  expect(stderr).toMatch(/^line 2002, column 10\n.*"dsk=1" is one word too many/s)
  expect(status).toBe(2)
})

test.each([
  ['expect sent begin_ok to rm1\nexpect AC1', 1],
  ['expect no sent begin_ok', 0],
  ['crsh\nexpect sent begin_ok', 2],
  ['expect sent begin_ok\ncrsh', 2],
  ['request ann tm begin\nexplore NonBlocking crashes=1', 0],
])('a piped repl with the lines %j exits with %i', (lines, code) => {
  const words = [PROGRAM, 'repl', 'two-phase-commit']
  const { status, stdout } = spawnSync(process.execPath, words, { input: `${lines}\n`, encoding: 'utf8' })
  expect(status, stdout).toBe(code)
})

test("a failed expect fails a piped repl on a learner's answer too", () => {
  const words = [PROGRAM, 'repl', '--answer', 'book-once', 'exercises/01-book-once/hidden/solution.ts']
  const { status, stdout } = spawnSync(process.execPath, words, {
    input: 'expect sent added\n',
    encoding: 'utf8',
  })
  expect(stdout).toContain('not so')
  expect(status).toBe(1)
})
