// isolated: the sandbox locks down the process
// @module-tag full
/** Public bugs in application code, each retold beside a fix. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openFile, runChecks, summarize } from './checkText.ts'

const FOLDER = join(import.meta.dirname, 'corpus')
const BUGS = readdirSync(FOLDER).filter((name) => name !== 'shared.ts')

test('the corpus has 16 bugs', () => {
  expect(BUGS).toHaveLength(16)
})

test.each(BUGS)('%s has a bug that is found, and a fix that holds', async (name) => {
  const results = runChecks(await openFile(join(FOLDER, name)))
  const find = (check) => results.find((result) => result.name === check)

  expect(results.map(summarize)).toEqual(results.map((result) => result.expect))
  expect([find('bug').verdict.kind, find('fix').verdict.kind]).toEqual(['violated', 'held'])
  expect(find('fix').verdict.warnings).toEqual([])
})
