/** Tests that no edit to a watched file goes unnoticed. */
import { statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { fingerprint } from '../../cli/course/watchSaves.ts'
import { scratch, until } from '../systems/runtime/scratch.ts'

test('an edit that keeps the size and the modification time changes the fingerprint', async () => {
  const file = join(scratch(), 'note.md')
  const save = (text: string): number => {
    writeFileSync(file, text)
    utimesSync(file, 1, 1)
    return statSync(file).ctimeMs
  }
  const [savedAt, before] = [save('a'), fingerprint([file])]
  // The file system's clock is coarse.
  await until(() => save('b') > savedAt)
  expect(fingerprint([file])).not.toBe(before)
})
