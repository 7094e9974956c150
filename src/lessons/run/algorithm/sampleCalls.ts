/** Produces the handler calls against which `audit` checks an algorithm card. */
import { FAULTS_MS } from '../../../core/run/fuzz/phasedRun.ts'
import { drawPlan } from '../../../core/run/fuzz/swarm.ts'
import { limitsFor, toleratedModel } from '../../../core/run/fuzz/toleratedRuns.ts'
import { simulate } from '../../../core/run/simulate/simulate.ts'
import type { Story } from '../../../core/run/trace/token.ts'
import { createCluster } from '../../../core/scenario/replayRun.ts'
import { Session, type SessionInput } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { Model, Protocol } from '../../../core/world/model.ts'
import { BENIGN_FAULTS, type Tolerance } from '../../../core/world/tolerance.ts'
import type { World } from '../../../core/world/world.ts'
import { currentChoice } from '../../../migrations/traces/currentChoice.ts'
import { applyWithCalls, type HandlerCall } from './handlerCalls.ts'

const MAX_STEPS = 400

export function recordedCalls(story: Story, input: SessionInput): HandlerCall[] {
  const session = new Session(input)
  createCluster(session, story, {})
  return callsAlong(session.current.model, session.world, story.trace)
}

/** Consecutive seeds take the configurations in the protocol's `tolerates` in turn. */
export function randomCalls(protocol: Protocol, seed: number): HandlerCall[] {
  const { tolerates = [] } = protocol
  const tolerance: Tolerance = tolerates[seed % tolerates.length] ?? { faults: BENIGN_FAULTS }
  const base = toleratedModel(protocol, tolerance)
  const { faults, requests, delayMs, disk } = drawPlan(
    base,
    seed,
    limitsFor(tolerance, seed),
    FAULTS_MS,
    true,
  )
  const wire = base.options.wire === 'fifo' ? 'fifo' : 'bag'
  const model: Model = { ...base, properties: [], options: { ...base.options, wire, seed, delayMs, disk } }
  const plan = { seed, faults, requests: tolerance.requests ?? requests }
  const { first, trace } = simulate(model, { ...plan, untilMs: 2 * FAULTS_MS, maxSteps: MAX_STEPS })
  return callsAlong(model, first, trace)
}

export function callsAlong(model: Model, first: World, trace: readonly Choice[]): HandlerCall[] {
  let world = first
  return trace.flatMap((choice) => {
    const { applied, calls } = applyWithCalls(model, world, currentChoice(world, choice))
    if (applied.kind === 'applied') world = applied.world
    // A crash hides nothing about the code.
    return calls.map((call) => ({ ...call, crashAfter: null }))
  })
}
