/** Tests how figures show a fault that has no code of its own for drawing or narrating what it does to messages. */
import { expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { sceneAt } from '../../../src/core/draw/figure/sceneAt.ts'
import { stepFacts } from '../../../src/core/draw/figure/stepFacts.ts'
import { chronicleAt, type Trace } from '../../../src/core/draw/live/chronicle.ts'
import { recordSpaceTime } from '../../../src/core/draw/spaceTime/recordSpaceTime.ts'
import { timelineOf } from '../../../src/core/draw/timeline/timeline.ts'
import { Draft } from '../../../src/core/world/draft.ts'
import type { Envelope } from '../../../src/core/world/world.ts'
import { faultsIn } from '../../../src/library/kit/failure/diagnosis.ts'

const PREPARING = ['cluster two-phase-commit tm rm1', 'request ann tm begin tx=t1', 'deliver begin']

/** Returns a run whose third step is a fault that does `act` to the prepare. A clock fault lends it its name. */
function runWithFault(act: (draft: Draft, prepare: Envelope) => void): Trace {
  const session = newSession()
  for (const line of PREPARING) session.execute(line)
  const { model, worlds, moments } = session.current
  const prepare = session.world.wire[0]!
  const draft = new Draft(model, session.world)
  act(draft, prepare)
  const choice = { kind: 'clock', node: 'tm', stepUs: 1000, rate: null, parcel: prepare } as const
  return { model, moments: [...moments, draft.moment(choice, prepare)], worlds: [...worlds, draft.finish()] }
}

function bounce(draft: Draft, prepare: Envelope): void {
  draft.remove(prepare)
  draft.send([{ ...prepare, from: 'rm1', to: 'tm' }])
}

function turnAround(draft: Draft, prepare: Envelope): void {
  draft.replace(prepare, { ...prepare, from: 'rm1', to: 'tm' })
}

test.each([bounce, turnAround])(
  'a diagram ends the old arrow, begins a new one, and has a note: %o',
  (act) => {
    const { arrows, notes } = recordSpaceTime(runWithFault(act), { from: 0, to: 3 })
    expect(arrows.slice(1)).toMatchObject([
      { from: 'tm', to: 'rm1', sent: 2, ended: 3, fate: 'lost' },
      { from: 'rm1', to: 'tm', sent: 3, ended: null, fate: 'plain' },
    ])
    expect(notes.filter(({ at }) => at === 3)).toMatchObject([{ kind: 'event' }])
  },
)

test('no node is said to send the message that a fault puts in the network', () => {
  const run = runWithFault(bounce)
  const { facts } = stepFacts(run.model, run.moments[2]!, sceneAt(run, 2), sceneAt(run, 3))
  expect(facts.map(({ verb }) => verb)).toEqual(['jumps'])
})

test('a live view shows a message as the fault has left it', () => {
  const { messages } = chronicleAt(runWithFault(turnAround), 3)
  expect([...messages.values()]).toMatchObject([{ from: 'rm1', to: 'tm' }])
})

test('timelines, scenes, events and diagnoses all report a removed message as lost', () => {
  const run = runWithFault((draft, prepare) => draft.remove(prepare))
  const lost = { from: 'tm', to: 'rm1', fate: 'lost' }
  expect(timelineOf(run.model, run.moments, { labels: 'step' }).rows.at(-1)).toMatchObject({
    step: 2,
    what: lost,
  })
  expect(sceneAt(run, 3).messages).toMatchObject([lost])
  expect(chronicleAt(run, 3).events.at(-1)!.says).toMatch(/prepare.* to rm1 is lost/)
  expect(faultsIn(run.moments)).toEqual(['loss'])
})
