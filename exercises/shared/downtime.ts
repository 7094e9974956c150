/** Long absences of a node, for tasks that never let a record expire. */
import type { ScriptedRun } from 'splitbrain/checks'

/** Outlasts the retention periods that real systems default to. */
export const ABSENCE_MS = 40 * 86_400_000

/** How long a crashed node stays down, for a specification's `downMs`. */
export const DOWN_MS = [0, 0, 0, ABSENCE_MS]

/**
 * Pauses every running node for weeks. That is far cheaper than waiting, and it expires the same records, because
 * the clocks advance and every timer is due afterward.
 */
export function skipWeeks(run: ScriptedRun): ScriptedRun {
  const running = run.model.cluster.names.filter((node) => run.world.nodes[node]?.up)
  for (const node of running) run.pause(node)
  run.wait(ABSENCE_MS)
  for (const node of running) run.resume(node)
  return run
}
