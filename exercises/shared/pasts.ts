/** Repeats a scripted scenario on clusters that have a past, because a new cluster remembers nothing about its peers. */
import type { DriverResult, ScriptedRun } from 'splitbrain/checks'
import { ABSENCE_MS } from './downtime.ts'

/** What happens before a scenario. The task must allow it, whatever the design of the answer. */
export interface Past {
  /** Completes the sentence "This run began with". */
  readonly says: string
  play(run: ScriptedRun): void
}

const HINT =
  'Look at how this run began. What does the node remember from then, such as a time, a count or a backoff, and does the task allow it to act on that?'
const MAX_WAIT_STEPS = 1500
const MIN_WAIT_MS = 500

export const IDLE: Past = { says: 'a long idle period', play: waitLong }

/**
 * Plays each past on a branch of `start`, and then `scenario`. A failure names the past and gets a hint about it,
 * provided that it comes from `run.fail` or an invariant, outside `withHint`. A past can expose simpler bugs
 * too, so call this after the checks that explain those with a short trace.
 */
export function afterPasts(
  start: ScriptedRun,
  pasts: readonly Past[],
  scenario: (run: ScriptedRun) => void,
): void {
  for (const { says, play } of pasts) {
    const run = start.branch()
    try {
      play(run)
      scenario(run)
    } catch (thrown) {
      // The error carries the same object that the report is built from.
      const { failure } = thrown as Pick<DriverResult, 'failure'>
      if (failure !== undefined && failure.threw === undefined)
        Object.assign(failure, {
          happened: `${failure.happened}; this run began with ${says}`,
          advice: { ...failure.advice, hint: HINT, after: {} },
        })
      throw thrown
    }
  }
}

/**
 * Waits for weeks, or for `MAX_WAIT_STEPS` if timers keep firing. Unlike `skipWeeks`, it pauses no node, so every
 * timer fires on time. Messages to a crashed node or across a partition are lost.
 */
export function waitLong(run: ScriptedRun): ScriptedRun {
  const endUs = run.world.timeUs + ABSENCE_MS * 1000
  const lastStep = run.trace.length + MAX_WAIT_STEPS
  while (run.world.timeUs < endUs && run.trace.length < lastStep) {
    const { nodes, wire, timeUs } = run.world
    const events = [...wire, ...Object.values(nodes).flatMap(({ timers }) => timers)]
    const nextUs = Math.min(endUs, ...events.map(({ dueUs }) => dueUs))
    dropUndeliverable(run.wait(Math.max(MIN_WAIT_MS, Math.ceil((nextUs - timeUs) / 1000))))
  }
  return run
}

function dropUndeliverable(run: ScriptedRun): void {
  const { nodes, wire, cut } = run.world
  for (const { from, to } of wire)
    if (nodes[to]?.up === false || cut.includes(`${from}>${to}`)) run.drop({ from, to })
}

/** The step to mark for a missing retry: the last timer of `node`. An inferred step would be early in the past. */
export function lastTimerStep({ trace }: ScriptedRun, node: string): number | undefined {
  const index = trace.findLastIndex((choice) => choice.kind === 'fire' && choice.node === node)
  return index < 0 ? undefined : index + 1
}
