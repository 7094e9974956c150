/** Finds what `run until` can wait for: the outputs of nodes, and the replies that clients receive. */
import { applyNextDue } from '../run/due.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import type { Run } from './session.ts'

const LOOKAHEAD_STEPS = 100
const MAX_EARLIER_STEPS = 1000
const REPLY = 'reply='

/** Returns the words for which `run until` stops at this step, such as `decide` or `reply=write_ok`. */
export function awaitedAt({ cluster }: Model, { choice, envelope, outputs }: StepRecord): string[] {
  const isReply = choice.kind === 'deliver' && envelope !== null && !cluster.names.includes(envelope.to)
  return [...outputs.map(({ body }) => body.type), ...(isReply ? [REPLY + envelope.body.type] : [])]
}

/** Protocols don't declare these types, so this returns those that are about to occur, and then those that have. */
export function awaitableTypes({ model, worlds, moments }: Run): string[] {
  const ahead: StepRecord[] = []
  let next = applyNextDue(model, worlds.at(-1)!, Infinity)
  while (next !== null && ahead.length < LOOKAHEAD_STEPS) {
    ahead.push(next.moment)
    next = applyNextDue(model, next.world, Infinity)
  }
  return [...ahead, ...moments.slice(-MAX_EARLIER_STEPS)].flatMap((step) => awaitedAt(model, step))
}

/** Adds `reply=` if only a reply, and no output, is known to have the type. */
export function findAwaited(run: Run, type: string): string {
  const known = type.startsWith(REPLY) ? [] : awaitableTypes(run)
  return known.includes(REPLY + type) && !known.includes(type) ? REPLY + type : type
}

/** How far `step until` looks for its message. */
const MAX_STEPS_UNTIL = 500

/** Returns the number of steps after which a message of the type has just been sent, or null if none is coming. */
export function countStepsUntil(run: Run, type: string): number | null {
  return countSteps(run, ({ sent, outputs }) =>
    [...sent, ...outputs].some(({ body }) => body.type.toLowerCase() === type.toLowerCase()),
  )
}

/** Counts the coming steps up to the first that passes the test, or returns null if none does soon. */
export function countSteps({ model, worlds }: Run, isAwaited: (step: StepRecord) => boolean): number | null {
  let next = applyNextDue(model, worlds.at(-1)!)
  for (let steps = 1; next !== null && steps <= MAX_STEPS_UNTIL; steps++) {
    if (isAwaited(next.moment)) return steps
    next = applyNextDue(model, next.world)
  }
  return null
}
