/** Tests which failures `withHint` gives its hint. */
import { expect, test } from 'vitest'
import {
  byHand,
  defineNode,
  defineProtocol,
  makeModel,
  type ScriptedRun,
  withHint,
} from '../../../src/checks.ts'
import { currentRun } from '../../../src/library/kit/checkRun.ts'

const node = defineNode<object, { type: 'go' }>({
  start: () => ({}),
  on: {
    go() {
      throw new Error('broken')
    },
  },
})
const protocol = defineProtocol({ name: 'one', cluster: ['a'], roles: () => ({ node }), properties: [] })

function hintAfter(scenario: (run: ScriptedRun) => void): string | undefined {
  currentRun().reset()
  expect(() => withHint('of the scenario', () => scenario(byHand(makeModel(protocol))))).toThrow()
  const { failure } = currentRun()
  currentRun().reset()
  return failure!.hint
}

test('a failure gets the hint of its scenario, unless it names a rule or is an exception', () => {
  expect(hintAfter((run) => run.fail('no reply'))).toBe('of the scenario')
  expect(hintAfter((run) => run.fail('no reply', { says: 'Reply.', hint: 'of the rule' }))).toBe(
    'of the rule',
  )
  expect(hintAfter((run) => run.receive('a', 'ann', { type: 'go' }))).toBeUndefined()
})
