/** Crashes a node at every point of the handlers that write to its disk in a scripted run. */
import { canonicalText } from '../../../core/base/canonical.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { ScriptedRun } from './scriptedRun.ts'

/** The number of subsets of the unsynced writes that are tried at one point. */
const MAX_DISKS = 16

/**
 * Plays `action` on a branch of `run`, and crashes `node` at each point of each handler that writes to its disk,
 * such as between two syncs. Yields one run for each distinct disk and set of sent messages, and then one that
 * crashes after the whole action. The node has restarted in each, and `run` itself is unchanged.
 *
 * `for (const one of everyCrash(run, 'n1', (one) => one.deliverAll())) expectNothingLost(one)`
 */
export function* everyCrash(
  run: ScriptedRun,
  node: string,
  action: (run: ScriptedRun) => unknown,
): Generator<ScriptedRun> {
  const whole = run.branch()
  action(whole)
  const steps = whole.moments.slice(run.moments.length)
  const before = run.branch()
  for (const [i, choice] of whole.trace.slice(run.trace.length).entries()) {
    const { sent, outputs, wrote } = steps[i]!
    if (wrote.some((write) => write.node === node))
      yield* crashesIn(before, node, choice, sent.length + outputs.length + wrote.length)
    before.take(choice)
  }
  yield whole.crash(node).restart(node)
}

function* crashesIn(run: ScriptedRun, node: string, choice: Choice, effects: number): Generator<ScriptedRun> {
  const seen = new Set<string>()
  for (let after = 0; after <= effects; after++) {
    const disks = new Set<string>()
    for (let disk = 0; disk < MAX_DISKS; disk++) {
      const one = run.branch().take({ ...choice, crash: { after, disk } } as Choice)
      const image = canonicalText(one.world.nodes[node]!.disk.current)
      // An index beyond the last possible disk selects the first one again.
      if (disks.has(image)) break
      disks.add(image)
      const state = `${one.moments.at(-1)!.sent.length} ${image}`
      if (!seen.has(state)) yield one.restart(node)
      seen.add(state)
    }
  }
}
