/** Tests that tokens and story files outlive changes to a protocol, and that a partial replay never passes. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { EXIT } from '../../../../cli/commands/command.ts'
import { run } from '../../../../cli/commands/run/run.ts'
import { debug } from '../../../../cli/commands/trace/debug.ts'
import { replay } from '../../../../cli/commands/trace/replay.ts'
import { traceText } from '../../../../cli/course/walk.ts'
import { InvalidFiles } from '../../../../cli/errors.ts'
import { replay as replayTrace } from '../../../../src/core/run/replay.ts'
import {
  firstDifference,
  hasDiverged,
  stateHash,
  traceHash,
} from '../../../../src/core/run/trace/stateHash.ts'
import { storyOf, tokenOf } from '../../../../src/core/run/trace/token.ts'
import { readStory } from '../../../../src/core/run/trace/trace.ts'
import { begin } from '../../../../src/core/world/apply.ts'
import type { Choice } from '../../../../src/core/world/choice.ts'
import { walkedTrace } from '../../../../src/library/kit/trace.ts'
import { currentChoice } from '../../../../src/migrations/traces/currentChoice.ts'
import { LOST_COORDINATOR, sessionAfter } from '../../../cli/lostCoordinator.ts'
import { DEPOSIT, HALF_MESSAGE, RAFT_LOG, WRITE_LEASE } from './releasedTokens.ts'
import { runCommand } from './runCommand.ts'

describe('adding properties', () => {
  test.each([DEPOSIT, RAFT_LOG])('leaves released token %# exact', async (token) => {
    expect((await runCommand(replay, token, { exact: true })).code).toBe(EXIT.good)
  })

  const { model: whole, moments } = sessionAfter(LOST_COORDINATOR).current
  const model = { ...whole, properties: whole.properties.slice(0, 7) }
  const trace = moments.map(({ choice }) => choice)
  const { worlds } = replayTrace(model, begin(model).world, trace)

  test.each([[[6]], [[0]], [[4, 5]], [[1, 3, 6]], [model.properties.map((_, i) => i)]])(
    'at %j invalidates no hash, and hides no change of behavior',
    (added) => {
      const before = { ...model, properties: model.properties.filter((_, i) => !added.includes(i)) }
      const met = traceHash(before, trace)
      const hashes = replayTrace(before, begin(before).world, trace).worlds.map(stateHash)
      expect([hasDiverged({ met }, worlds), firstDifference(hashes, worlds)]).toEqual([false, null])
      const changed = worlds.with(3, { ...worlds[3]!, wire: [] })
      expect([hasDiverged({ met }, changed), firstDifference(hashes, changed)]).toEqual([true, 3])
    },
  )
})

describe('a message that has gained a field', () => {
  test('is still delivered, and the replay says that the protocol has changed', async () => {
    const { met: _, ...unhashed } = storyOf(HALF_MESSAGE)
    for (const token of [HALF_MESSAGE, tokenOf(unhashed)]) {
      const { code, out } = await runCommand(replay, token)
      expect(code).toBe(EXIT.good)
      expect(out).toContain('✗ NoLostEvent violated')
      expect(out).toContain('half-message has changed')
    }
  })

  test('is not guessed if several fit, or if a recorded field differs', () => {
    const { world } = sessionAfter(['cluster deposit', 'request ann shop pay id=o1'])
    const sent = world.wire[0]!
    const choice: Choice = { kind: 'deliver', parcel: { ...sent, body: { type: 'pay' } } }
    expect(currentChoice(world, choice)).toMatchObject({ parcel: { body: { id: 'o1' } } })
    const other = { ...sent, body: { type: 'pay', id: 'o2' } }
    expect(currentChoice({ ...world, wire: [sent, other] }, choice)).toBe(choice)
    const different: Choice = { kind: 'deliver', parcel: other }
    expect(currentChoice(world, different)).toBe(different)
  })
})

describe('a replay that stops early', () => {
  test.each([replay, debug])('shows no property as holding in $usage', async (command) => {
    const { code, out } = await runCommand(command, WRITE_LEASE)
    expect(code).toBe(EXIT.failed)
    expect(out).toContain('○ Linearizable open: the replay stopped early')
    expect(out.slice(out.indexOf('── properties'))).not.toContain('✓')
  })

  test.each(['', 'check Linearizable', 'expect Linearizable', 'judge Linearizable'])(
    'gives up in a scenario, with %j',
    async (line) => {
      const { code, out } = await runCommand(run, 'a', {}, { a: `replay ${WRITE_LEASE}\n${line}` })
      expect(code).toBe(EXIT.gaveUp)
      expect(out).toContain('stops at step')
      const session = sessionAfter([`replay ${WRITE_LEASE}`])
      expect(session.execute(line).verdicts.map(({ kind }) => kind)).toEqual(line === '' ? [] : ['gaveUp'])
    },
  )

  test('has verdicts again once the user has continued the run', () => {
    const session = sessionAfter([`replay ${WRITE_LEASE}`, 'crash server'])
    expect(session.execute('check Linearizable').verdicts).toMatchObject([{ kind: 'held' }])
  })

  const session = sessionAfter([`replay ${DEPOSIT}`])
  const savedTrace = readStory(traceText(session))
  const trace = savedTrace.trace.with(2, { kind: 'restart', node: 'bank' })

  test('does not report the violation of a story file as fixed', async () => {
    const a = JSON.stringify({ ...savedTrace, trace, property: 'EffectOnce' })
    const { code, out } = await runCommand(replay, 'a', {}, { a })
    expect(code).toBe(EXIT.failed)
    expect(out).toContain('No verdict on EffectOnce')
  })

  test("shows no property as holding in the last state of an answer's trace", () => {
    const { sights } = walkedTrace(session.current.model, { trace })
    const holds = sights.map(({ properties }) => properties.some(({ kind }) => kind === 'holds'))
    expect(holds).toEqual([true, true, false])
  })
})

test('a story file with an unknown property is invalid', async () => {
  const a = JSON.stringify({ ...readStory(traceText(sessionAfter([`replay ${DEPOSIT}`]))), property: 'Nope' })
  await expect(runCommand(replay, 'a', {}, { a })).rejects.toThrow(InvalidFiles)
})

test('a story file includes the scripted clients', async () => {
  const a = traceText(sessionAfter(['cluster single-copy-register s1', 'client ann s1 get', 'deliver all']))
  expect((await runCommand(replay, 'a', { exact: true }, { a })).code).toBe(EXIT.good)
})

test('a token preserves an unlimited number of drops', () => {
  const budgets = { drops: Number.POSITIVE_INFINITY }
  expect(storyOf(tokenOf({ ...storyOf(DEPOSIT), budgets })).budgets).toEqual(budgets)
})
