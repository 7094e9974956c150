/** Samples a run and its likely future, so that the stage has room for them before they play. */
import type { Scene } from '../../base/views/scene.ts'
import { playNext, type Taken } from '../../run/playback.ts'
import { apply } from '../../world/apply.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { sceneWithClocks } from '../figure/sceneAt.ts'
import { followStep } from '../observed/observedTiles.ts'
import type { Trace } from './chronicle.ts'
import { sendRequest } from './liveActions.ts'

const STEPS_AHEAD = 80
const MAX_SCENES = 40

export function previewOf({ model, ...recording }: Trace, mayAsk = true): Scene[] {
  const trace = { model, worlds: [...recording.worlds], moments: [...recording.moments] }
  for (let steps = 0; steps < STEPS_AHEAD; steps++) {
    const world = trace.worlds.at(-1)!
    const next = playNext(model, world, Number.POSITIVE_INFINITY)
    // A run without clients gets one request: halfway, if its timers never let it go quiet.
    const isAsking = Object.keys(world.clients).length === 0 && (next === null || steps === STEPS_AHEAD / 2)
    const taken = (mayAsk && isAsking ? request(model, world) : null) ?? next
    if (taken === null) break
    followStep(model, world, taken.moment, taken.world)
    trace.worlds.push(taken.world)
    trace.moments.push(taken.moment)
  }
  const stride = Math.ceil(trace.worlds.length / MAX_SCENES)
  return trace.worlds.flatMap((_, at) => (at % stride === 0 ? [sceneWithClocks(trace, at)] : []))
}

function request(model: Model, world: World): Taken | null {
  const choice = sendRequest(model, world)
  const taken = typeof choice === 'string' ? null : apply(model, world, choice)
  return taken?.kind === 'refused' ? null : taken
}
