/** Tests that a trial runs once, and on the protocols of its own session. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { Trials } from '../../../src/lessons/run/prompt/trials.ts'

test('repeating a cell repeats no trial', () => {
  let clusters = 0
  const zab = SESSION_INPUT.protocols.find(({ name }) => name === 'zab')
  const counting = {
    ...zab,
    assign(...args) {
      clusters++
      return zab.assign(...args)
    },
  }
  const [trials, session] = [new Trials(), new Session({ ...SESSION_INPUT, protocols: [counting] })]
  const cell = () => {
    trials.begin(session)
    return [1, 2, 3].map((seed) => trials.withChanges(trials.run(`cluster zab seed=${seed}; run`).commands))
  }
  const first = cell()
  expect(clusters).toBe(3)
  expect(cell()).toEqual(first)
  expect(clusters).toBe(3)
})
