/** Scripted Zab states from which a single faulty rule loses a command. */
import type { Choice } from '../../../../src/core/world/choice.ts'
import type { Model } from '../../../../src/core/world/model.ts'
import type { World } from '../../../../src/core/world/world.ts'
import { lead, silence } from '../traces.ts'

export const submit = (to: string, command: string): (string | Choice)[] => [
  { kind: 'request', client: `client of ${command}`, to, body: { type: 'submit', command } },
  `${to} receives submit command=${command}`,
]

/**
 * Returns the steps in which `leader` wins the next epoch with the promise of `by` and synchronizes with it.
 */
const leads = (leader: string, by: string) => [
  `${leader}'s timer election`,
  `${by} receives newEpoch`,
  `${leader} receives ackEpoch`,
  `${by} receives newLeader`,
  `${leader} receives ack`,
]

export const led = (model: Model): World => silence(lead(model, leads('n1', 'n2')))

/** `n1` applied `a` and then restarted. `n2` has `a` on disk, and `n3` has received nothing. */
export function committed(model: Model): World {
  const done = lead(model, [...submit('n1', 'a'), 'n2 receives propose', 'n1 receives ack'], led(model))
  return silence(lead(model, ['n1 crashes', 'n1 restarts'], done))
}

/** `n1` logged `a` without replicating it and then restarted. A client submits `b` to `n2`. */
export function alone(model: Model): World {
  const logged = silence(lead(model, submit('n1', 'a'), led(model)))
  return lead(model, ['n1 crashes', 'n1 restarts', submit('n2', 'b')[0]!], logged)
}

/**
 * `n3` led epoch 1 and logged the commands in `first`. Then `n2` won epoch 2 with the promise of `n1` and
 * logged `b`. Neither leader replicated its commands.
 */
export function twoAlone(model: Model, first: readonly string[] = ['a']): World {
  const promised = lead(model, [...leads('n3', 'n1'), 'n2 receives newEpoch'])
  const logged = silence(
    lead(
      model,
      first.flatMap((command) => submit('n3', command)),
      promised,
    ),
  )
  return silence(lead(model, submit('n2', 'b'), lead(model, leads('n2', 'n1'), logged)))
}
