/**
 * Tells a package's housekeeping, such as a pool's eviction of idle connections, from its sleeps. A delay doesn't show
 * which of the two a timer is, so this tries it out. Exploring housekeeping as a sleep would multiply the schedules.
 */
import type { Race } from '../../../core/base/app/race.ts'
import type { Outcome, PlayOptions } from '../run/playSchedule.ts'
import type { CheckContext } from '../run/runState.ts'
import { assumeLateTimer } from '../runtime/virtualTime.ts'

/**
 * Fills `context.housekeeping`, given the first run of the default schedule, which `replay` repeats. A timer that has
 * fired in that run is housekeeping if nothing reacts when it fires after every step, and if the run is the same
 * whether it fires that early, on time, or only when time passes for another reason.
 */
export async function findHousekeeping(
  context: CheckContext,
  first: Outcome,
  replay: (options: PlayOptions) => Promise<Outcome>,
): Promise<void> {
  const { activity, packageSleeps, housekeeping } = context
  const isAsFirst = (outcome: Outcome): boolean => summarizeRun(outcome) === summarizeRun(first)
  for (const origin of [...packageSleeps]) {
    if (activity.problem !== null) return
    housekeeping.add(origin)
    const probe = { origin, hasEffect: false }
    const early = await replay({ probe })
    if (!probe.hasEffect && isAsFirst(early) && isAsFirst(await replay({}))) assumeLateTimer(activity, origin)
    else housekeeping.delete(origin)
  }
  context.isHousekeepingKnown = true
  // In the first run, housekeeping that repeats has looked like polling. The search will notice any real polling again.
  context.hasPolled = false
}

/** Lists a run's calls for comparison. Only ten of a kind count, since a loop that polls until a deadline may vary. */
export function identifyCalls({ events }: Race): string[] {
  const calls = events.flatMap((event) => (event.kind === 'send' ? `${event.actor} ${event.call.verb}` : []))
  return calls.filter((call, i) => calls.slice(0, i).filter((other) => other === call).length < 10)
}

/** Leaves out the values, which may be random. */
function summarizeRun({ race, results }: Outcome): string {
  const throwers = [...results].flatMap(([name, result]) => (result instanceof Error ? name : []))
  return JSON.stringify([identifyCalls(race), throwers, race.violation?.invariant])
}
