/** Tests selecting messages by their type or their timeline label. */
import { expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'

function played(...lines: readonly string[]) {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session
}

const PAID = [
  'cluster deposit shop bank',
  'request ann shop pay id=o1',
  'deliver pay',
  'deliver add',
  'deliver added',
]

test('a message can be selected by its label as well as its type', () => {
  const [byType, byLabel] = [played(...PAID), played(...PAID)]
  byType.execute('deliver pay_ok')
  byLabel.execute('deliver paid')
  expect(byLabel.world).toEqual(byType.world)
  expect(played(...PAID).complete('deliver ')).toEqual(expect.arrayContaining(['paid', 'pay_ok']))
  expect(() => played(...PAID).execute('deliver pay')).toThrow(
    'no pay is in flight; there is paid o1 (shop to ann)',
  )
})

test('the note lists the other matches of an ambiguous selector', () => {
  const session = played(
    'cluster two-phase-commit tm rm1 rm2',
    'request client tm begin tx=t1',
    'deliver begin',
  )
  expect(session.execute('deliver prepare').note).toMatch(/these words also fit prepare .*\(tm to rm2\)$/)
  expect(session.execute('drop prepare rm2').note).not.toContain('also fit')
})
