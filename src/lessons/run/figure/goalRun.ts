/**
 * Continues the figure of a goal in `eventually`. Its counterexample ends as soon as the goal is out of reach, which is
 * often before anything looks wrong, and the same schedule with the fix ends before the goal is true.
 */
import { applyNextDue, dueInOrder } from '../../../core/run/due.ts'
import { needsRepair } from '../../../core/run/judgeRun.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { slotText } from '../../../core/world/world.ts'
import { take } from './fork.ts'

const MAX_STEPS = 100

/**
 * Plays without faults until the goals among `properties` are true, or else as long as some node reaches a new state.
 * Returns whether the run has grown.
 */
export function continueToGoal(session: Session, properties: readonly string[]): boolean {
  const { model } = session.current
  const isWaiting = (): boolean =>
    model.properties.some(
      ({ name, readState, judge }, i) =>
        properties.includes(name) &&
        readState !== undefined &&
        judge.kind === 'afterRepair' &&
        judge.open(session.world.folds[i]!, model.cluster).length > 0,
    )
  if (!isWaiting()) return false
  const describeNodes = (): string =>
    Object.values(session.world.nodes)
      .map((slot) => slotText({ ...slot, timers: [] }))
      .join('\n')
  const seen = new Set([describeNodes()])
  const start = session.current.moments.length
  let end = start
  if (needsRepair(session.world)) take(session, { kind: 'repair' })
  for (let step = 0; step < MAX_STEPS && isWaiting(); step++) {
    const applied = applyNextDue(model, session.world, Number.POSITIVE_INFINITY, dueInOrder(session.world))
    if (applied === null || applied.moment.threw !== null) break
    session.push(applied.world, applied.moment)
    const nodes = describeNodes()
    if (!seen.has(nodes)) end = session.current.moments.length
    seen.add(nodes)
  }
  if (isWaiting()) session.goto(end)
  return session.current.moments.length > start
}
