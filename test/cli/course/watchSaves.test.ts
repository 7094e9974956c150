/** Watch mode follows the files that an answer imports. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { importedFiles } from '../../../cli/course/exercises/importedFiles.ts'
import { watchAnswer } from '../../../cli/course/watchSaves.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-watch-'))
  write(
    'my.answer.ts',
    "import './clock.utils.ts'\nimport { a } from './lib/a.js'\nexport * from './new/later'\nimport '../outside.ts'",
  )
  write('clock.utils.ts', '')
  write('lib/a.ts', "import { b } from '../b.ts'\nthis is a syntax error")
  write('b.ts', "import './my.answer.ts'")
  write('unrelated.ts', '')
})
afterEach(() => rmSync(folder, { recursive: true }))

function write(name: string, text: string) {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
}

test.each(['my.answer.ts', 'clock.utils.ts', 'lib/a.ts', 'b.ts', 'new/later.ts', 'first.scenario'])(
  'saving %s is reported',
  async (name) => {
    let stop = () => {}
    const saved = new Promise<string>((resolve) => {
      stop = watchAnswer(join(folder, 'my.answer.ts'), () => resolve('saved')).stop
    })
    write(name, 'changed')
    await expect(saved.finally(stop)).resolves.toBe('saved')
  },
)

test('files that are not imported, or are outside the folder, are not followed', () => {
  const files = importedFiles(join(folder, 'my.answer.ts')).map((file) => relative(folder, file))
  expect(files).toContain('b.ts')
  expect(files.filter((file) => /unrelated|outside/.test(file))).toEqual([])
})
