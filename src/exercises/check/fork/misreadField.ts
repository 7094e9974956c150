/** Detects the most common first mistake: reading `message.key` instead of `message.body.key`. */
import type { HandlerError } from '../../../core/node/step.ts'
import { apply, begin } from '../../../core/world/apply.ts'
import { withBodyTraps } from '../../../host/sandbox/bodyTraps.ts'
import type { RecordedRun } from '../../../library/kit/checkRun.ts'

/** The mistake shows in the first message of its type, so a long trace needn't be replayed to its end. */
const MAX_STEPS = 200

/** Replays a failed run, and returns an error at the first line that reads a body's field from the message. */
export function findMisreadField({
  model,
  trace,
}: Pick<RecordedRun, 'model' | 'trace'>): HandlerError | null {
  let { world } = begin(model)
  const tried = new Set<string>()
  for (const choice of trace.slice(0, MAX_STEPS)) {
    const handler = choice.kind === 'deliver' ? `${choice.parcel.to} ${choice.parcel.body.type}` : null
    if (handler !== null && !tried.has(handler)) {
      tried.add(handler)
      const misreads: string[] = []
      const trapped = withBodyTraps(
        () => apply(model, world, choice),
        (message) => misreads.push(message),
      )
      const threw = trapped.kind === 'applied' ? trapped.moment.threw : null
      // The handler may have caught a trap's error and failed for another reason.
      const misread = misreads.find((message) => threw?.message.includes(message))
      if (threw !== null && misread !== undefined) return { ...threw, message: `${threw.handler} ${misread}` }
    }
    const applied = apply(model, world, choice)
    if (applied.kind === 'refused') break
    world = applied.world
  }
  return null
}
