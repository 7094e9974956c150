/** Tests what the engine does by default for a new fault. `delay` stands in for one, because it has no budget. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { sharedStateStepping } from '../../../src/core/node/stepStrategies.ts'
import { MutableState } from '../../../src/core/run/simulate/mutableState.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import { CHOICE_KINDS } from '../../../src/core/world/choiceKinds.ts'
import { Draft } from '../../../src/core/world/draft.ts'
import type { Model } from '../../../src/core/world/model.ts'
import { lostMessages } from '../../../src/core/world/stepEffects.ts'
import { take } from '../../../src/core/world/take.ts'
import type { World } from '../../../src/core/world/world.ts'

/** Returns a cluster with two prepares in flight, and a choice that delays the first. */
function preparing(): { model: Model; world: World; delay: Choice } {
  const session = newSession()
  for (const line of ['cluster two-phase-commit tm rm1 rm2', 'request ann tm begin tx=t1', 'deliver begin'])
    session.execute(line)
  const { world, current } = session
  return { model: current.model, world, delay: { kind: 'delay', parcel: world.wire[0]!, byUs: 1 } }
}

function plainDraft(model: Model, world: World): Draft {
  return new Draft(model, world)
}

function mutableState(model: Model, world: World): MutableState {
  return new MutableState(model, world, sharedStateStepping(), () => 0)
}

describe.each([plainDraft, mutableState])('%o', (open) => {
  test('properties observe the disturbance of a fault without a budget, unless it is refused', () => {
    const { model, world, delay } = preparing()
    const draft = open(model, world)
    const see = vi.spyOn(draft, 'see')
    take(draft, delay)
    expect(see).not.toHaveBeenCalled()

    Object.assign(CHOICE_KINDS.delay, { disturbance: 'loss' })
    onTestFinished(() => void Object.assign(CHOICE_KINDS.delay, { disturbance: null }))
    take(draft, delay)
    draft.remove(draft.find(world.wire[0]!)!)
    take(draft, delay)
    expect(see.mock.calls).toEqual([[{ kind: 'disturbance', what: 'loss' }]])
  })

  test('a fault can remove every message in flight, and only its own step records them', () => {
    const { model, world, delay } = preparing()
    const draft = open(model, world)
    for (const envelope of draft.inFlight()) draft.remove(envelope)
    expect(draft.inFlight()).toEqual([])
    expect(lostMessages(draft.moment(delay, null))).toMatchObject([{ to: 'rm1' }, { to: 'rm2' }])
    expect(draft.moment(delay, null)).not.toHaveProperty('removed')
  })
})

test("a simulation's compact record keeps the removed messages", () => {
  const { model, world, delay } = preparing()
  const state = mutableState(model, world)
  vi.spyOn(state, 'replace').mockImplementation((old) => state.remove(old))
  expect(lostMessages(state.take(delay)!.toRecord())).toMatchObject([{ to: 'rm1' }])
})
