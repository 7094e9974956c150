/** Worlds of Zab in which one flawed rule is enough to lose a command. */
import type { Choice } from '../../../src/world/choice.ts'
import type { Model } from '../../../src/world/model.ts'
import type { World } from '../../../src/world/world.ts'
import { lead } from '../stories.ts'

export const silence = (world: World): World => ({ ...world, wire: [] })

export const submit = (to: string, command: string): (string | Choice)[] => [
  { kind: 'request', client: `client of ${command}`, to, body: { type: 'submit', command } },
  `${to} receives submit command=${command}`,
]

/** One server leads the next epoch by the promise of another, which has taken over its history. Everything else is lost. */
const leads = (leader: string, by: string) => [
  `${leader}'s timer election`,
  `${by} receives newEpoch`,
  `${leader} receives ackEpoch`,
  `${by} receives newLeader`,
  `${leader} receives ack`,
]

export const led = (model: Model): World => silence(lead(model, leads('n1', 'n2')))

/** n1 has had `a` applied by itself; n2 has it on its disk, and n3 knows nothing. Then n1 came back. */
export function committed(model: Model): World {
  const done = lead(model, [...submit('n1', 'a'), 'n2 receives propose', 'n1 receives ack'], led(model))
  return silence(lead(model, ['n1 crashes', 'n1 restarts'], done))
}

/** n1 has logged `a` alone, and came back. A client asks n2 for `b`. */
export function alone(model: Model): World {
  const logged = silence(lead(model, submit('n1', 'a'), led(model)))
  return lead(model, ['n1 crashes', 'n1 restarts', submit('n2', 'b')[0]!], logged)
}

/** n3 led epoch 1 and logged these commands alone. Then n2 leads epoch 2 by the promise of n1, and has logged `b` alone. */
export function twoAlone(model: Model, first: readonly string[] = ['a']): World {
  const promised = lead(model, [
    "n3's timer election",
    'n1 receives newEpoch',
    'n3 receives ackEpoch',
    'n2 receives newEpoch',
  ])
  const logged = silence(
    lead(
      model,
      first.flatMap((command) => submit('n3', command)),
      promised,
    ),
  )
  return silence(lead(model, submit('n2', 'b'), lead(model, leads('n2', 'n1'), logged)))
}
