/** Drafts a lesson on every built-in protocol, and audits it in a new course, as an instructor would. */
import { expect, test } from 'vitest'
import { protocols } from '../../src/core/protocols/index.ts'
import { shardOf } from '../content/parts.ts'
import { createUserFolder } from '../e2e/userFolder.ts'

/** These have effects in varying orders, outputs without a plain name, or a handler that a card can't name. */
const WITH_CARDS = ['tcc', 'redlock', 'lamport-clocks', 'commit-recovery']
const DRAFTS = [...protocols.map(({ name }) => name), ...WITH_CARDS.map((name) => `${name} --card`)]

test.each(shardOf(DRAFTS))('the draft on %s passes its audit', { timeout: 600_000 }, (words) => {
  const { run } = createUserFolder()
  run('new course c')
  const drafted = run(`new lesson draft --protocol ${words} --course c`)
  expect(drafted.code, drafted.all).toBe(0)
  const { code, out } = run('audit draft --json --course c')
  expect(code, out).toBe(0)
  expect(JSON.parse(out).lessons[0].issues).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining('placeholder') }),
  )
})
