/** `fuzz` says when a violation lies outside what a protocol promises. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/newSession.ts'
import { Session } from '../../../src/core/scenario/session.ts'

function play(...lines) {
  const session = new Session(SESSION_INPUT)
  const { note, verdicts } = lines.map((line) => session.execute(line)).at(-1)
  return { note, kinds: [...new Set(verdicts.map(({ kind }) => kind))] }
}

test.each([
  ['outbox', 'AtOnce EffectOnce', "doesn't promise AtOnce, because the event"],
  ['tcommit', 'AC1', 'assumes a run without faults'],
  ['uniform-broadcast', 'Validity', 'crashes only of ann'],
  ['two-generals', 'Together', 'no lost messages'],
])('%s explains a violation of %s, and holds within its model', (name, properties, reason) => {
  const { note, kinds } = play(`cluster ${name}`, `fuzz ${properties} seeds=60`)
  expect(kinds).toContain('broken')
  expect(note).toContain(reason)
  expect(note).toContain('tolerated=yes')
  expect(play(`cluster ${name}`, `fuzz ${properties} seeds=60 tolerated=yes`).kinds).toEqual(['held'])
})

test.each(['causal-broadcast', 'total-order-broadcast'])('%s never takes two posts for one', (name) => {
  const fuzz = 'fuzz CausalOrder DeliveredOnce seeds=30 crashes=0 inside=0 loss=0 partitions=0'
  expect(play(`cluster ${name}`, fuzz).kinds).toEqual(['held'])
  const sameText = ['request c1 ann write', 'request c2 bob write', 'explore CausalOrder DeliveredOnce']
  expect(play(`cluster ${name}`, ...sameText).kinds).toEqual(['gaveUp'])
})

test('a protocol without properties says so', () => {
  expect(() => play('cluster hot-row', 'fuzz')).toThrow('hot-row has no properties')
})
