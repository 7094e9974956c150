/** Tests how `corrupt` parses the new value of a field. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'

test.each([
  ['range=[1,3]', { range: [1, 3] }],
  ['range={"low":1}', { range: { low: 1 } }],
  ['range=[1,', { range: '[1,' }],
  ['step=[1,3]', { step: '[1,3]' }],
])('corrupt reads JSON only for a field that holds a list or an object: %s', (change, fields) => {
  const session = new Session({ protocols, alternatives, commands })
  session.execute('cluster mvcc ann db')
  session.execute(`corrupt select ${change}`)
  expect(session.world.wire[0]!.body).toMatchObject(fields)
})
