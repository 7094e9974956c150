/** Finds the call that a sleep has overtaken. Without a mark, a picture would show no cause for the time that passes. */
import type { SlowCall } from '../../base/app/race.ts'
import type { AppModel } from '../model/appModel.ts'
import { GRAIN_MS } from '../model/deadlines.ts'
import { type Firing, isQueueReceive } from '../model/processMoves.ts'
import type { AppState } from '../model/state.ts'
import { isAnswered } from '../model/status.ts'
import { describeCall } from './describeCall.ts'

/**
 * A call that waits for a lock isn't slow, and neither is the first one of a polling round. Under `fastCalls`, only a
 * pause can delay a call, and it has its own mark.
 */
export function findSlowCall(model: AppModel, state: AppState, firing: Firing): SlowCall | undefined {
  const ms = firing.at - state.now
  if (!model.isTimed || model.check.fastCalls || ms <= GRAIN_MS) return undefined
  const sleeper = firing.process.snapshot.operations[firing.index]!.actor
  for (const { snapshot, statuses } of state.processes)
    for (const [i, call] of snapshot.operations.entries()) {
      if (call.kind !== 'call' || call.actor === sleeper || isQueueReceive(call)) continue
      if (isAnswered(statuses[i]!) || (statuses[i] === 'unsent' && snapshot.loopHead === null))
        return { actor: call.actor, verb: describeCall(model.app.servers[call.server]!, call).verb, ms }
    }
  return undefined
}
