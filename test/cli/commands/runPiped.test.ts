/** Tests `run -` on input that is larger than a pipe's buffer. */
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { PROGRAM } from '../../e2e/terminal.ts'

test('reads a long scenario to its end and warns about an ignored word', () => {
  const input = `cluster two-phase-commit\n${`# ${'x'.repeat(2000)}\n`.repeat(2000)}crash tm dsk=1\n`
  const { status, stderr } = spawnSync(process.execPath, [PROGRAM, 'run', '-'], { input, encoding: 'utf8' })
  expect(stderr).toBe(
    'line 2002, column 10: warning: "dsk=1" made no difference; usage: crash NODE [process] [disk=N]\n',
  )
  expect(status).toBe(0)
})
