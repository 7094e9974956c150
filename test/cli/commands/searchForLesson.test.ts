/** Tests that `learn` searches for a word that names no lesson. */
// @module-tag full
import { expect, test } from 'vitest'
import { runCli } from '../../e2e/runCli.ts'

test.each([
  ['2pc', '09-two-phase-commit'],
  ['byzantine', '31-oral-messages'],
  ['signatures', '32-signed-messages'],
])('without a terminal, learn %s fails and suggests %s', (word, lesson) => {
  const { status, stderr } = runCli(['learn', word])
  expect([status, stderr.includes(`did you mean ${lesson}?`)]).toEqual([2, true])
})
