/** Generates an exercise with `--after`, and audits it, as an instructor would. */
import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PROGRAM } from '../e2e/terminal.ts'
import { scratch } from '../systems/runtime/scratch.ts'

test('an exercise that is generated with --after passes its audit', { timeout: 600_000 }, () => {
  const folder = scratch()
  const run = (...words) => {
    const result = spawnSync(process.execPath, [PROGRAM, ...words], { cwd: folder, encoding: 'utf8' })
    expect(result.status, result.stdout + result.stderr).toBe(0)
  }
  run('new', 'course', 'c')
  cpSync(join(import.meta.dirname, '../cli/commands/election.ts'), join(folder, 'c/protocols/election.ts'))
  const guided = ['--protocol', 'election', '--after', 'crash n3; request ann n1 stand', '--dups', '1']
  for (const kind of ['lesson', 'exercise']) run('--course', 'c', 'new', kind, 'election', ...guided)
  const read = (path) => readFileSync(join(folder, 'c/exercises/41-election', path), 'utf8')
  expect(read('hidden/checks.test.ts')).toContain(".crash('n3')")
  expect(read('task.md')).toMatch(/A node may crash.*\n- A message may arrive twice/)
  run('--course', 'c', 'audit', 'election')
})
