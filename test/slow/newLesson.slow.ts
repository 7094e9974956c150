/** Drafts a lesson on every built-in protocol, and audits it in a new course, as an instructor would. */
import { expect, test } from 'vitest'
import { protocols } from '../../src/core/protocols/index.ts'
import { shardOf } from '../content/parts.ts'
import { createUserFolder } from '../e2e/userFolder.ts'

test.each(shardOf(protocols).map(({ name }) => name))(
  'the draft on %s passes its audit',
  { timeout: 600_000 },
  (name) => {
    const { run } = createUserFolder()
    run('new course c')
    const drafted = run(`new lesson draft --protocol ${name} --card --course c`)
    expect(drafted.code, drafted.all).toBe(0)
    const { code, out } = run('audit draft --json --course c')
    expect(JSON.parse(out).lessons[0].issues).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('placeholder') }),
    )
    expect(code, out).toBe(0)
  },
)
