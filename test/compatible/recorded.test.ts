/** Opens a handout whose protocol is private. Version 1.0.0 wrote `recorded/`, so it never changes. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PROGRAM } from '../e2e/terminal.ts'
import { scratch } from '../systems/runtime/scratch.ts'

test('a recorded lesson shows its card, its figures and its claim', { tags: 'full' }, () => {
  const course = join(import.meta.dirname, 'recorded')
  const words = [PROGRAM, '--workspace', scratch(), '--course', course, 'learn', 'tickets', '--plain']
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(stdout).toMatch(
    /Counter, on assign.*✓ Figure 1\.1.*●──assign.*all 10,889 states.*✗ Figure 1\.3.*unsynced writes lost.*True\./s,
  )
})
