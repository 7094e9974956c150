/** `fuzz` says when a violation lies outside what a protocol promises. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { toleratedModel } from '../../../src/core/run/fuzz/toleratedRuns.ts'
import { findTolerance, listUnpromised } from '../../../src/core/scenario/faultModel.ts'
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

test('every declared configuration gets the first declaration that was written for it', () => {
  for (const protocol of protocols) {
    const models = (protocol.tolerates ?? []).map((tolerance) => toleratedModel(protocol, tolerance))
    const keys = models.map(({ cluster, params }) => JSON.stringify([cluster.names, params]))
    for (const [i, model] of models.entries())
      expect(findTolerance(model), `${protocol.name} ${keys[i]}`).toBe(
        protocol.tolerates[keys.indexOf(keys[i])],
      )
  }
})

test('tolerated=yes leaves out a property that only these parameters give up', () => {
  const cluster = 'cluster raft-reads electionMs=50 heartbeatMs=20 reads=lease checkQuorum=true'
  const { note, kinds } = play(cluster, 'fuzz Progress Linearizable seed=16 seeds=1 tolerated=yes')
  expect(kinds).toEqual(['held'])
  expect(note).toContain("doesn't promise Progress")
})

test.each([
  ['outbox', ['AtOnce']],
  ['raft-reads reads=local', []],
])('the prompt keeps quiet about the properties that %s never has', (cluster, names) => {
  const session = new Session(SESSION_INPUT)
  session.execute(`cluster ${cluster}`)
  expect(listUnpromised(session.current.model)).toEqual(names)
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
