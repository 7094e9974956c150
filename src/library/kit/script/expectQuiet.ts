/** Checks that a cluster that has finished its work goes quiet again after late and duplicated messages. */
import { canonicalText } from '../../../core/base/canonical.ts'
import type { TaskRule } from '../failure/checkFailure.ts'
import { matches, type Pattern, type ScriptedRun } from './scriptedRun.ts'

type Sent = ScriptedRun['sent'][number]

/** The number of late messages that are also tried one at a time. */
const MAX_ALONE = 6

/** The options of `expectQuiet`. */
export interface QuietOptions {
  /** The messages between nodes that arrive again, usually replies. */
  readonly late: Pattern
  /** How long the nodes may react to them. */
  readonly settleMs: number
  /** How long the cluster then has to stay quiet. */
  readonly quietMs: number
  /** Describes a message that a quiet cluster doesn't send, such as `n1 sent entries to n2`. Otherwise null. */
  noise(message: Sent): string | null
  /** The rule of the task that a failure quotes, or the reason why the noise is wrong. */
  readonly rule: TaskRule | string
}

/**
 * Tests that late duplicates don't start an endless exchange of messages. It delivers old messages that match `late`
 * again, gives the nodes `settleMs` to react, and fails if `noise` describes any message during the next `quietMs`.
 * It tries this without any duplicate, with each of the oldest ones, and with all of them, newest first. `run` itself
 * is unchanged.
 */
export function expectQuiet(run: ScriptedRun, { late, settleMs, quietMs, noise, rule }: QuietOptions): void {
  const isNode = (name: string): boolean => Object.hasOwn(run.world.nodes, name)
  const sent = run.sent.filter((one) => isNode(one.from) && isNode(one.to) && matches(late, one))
  const distinct = [
    ...new Map(sent.map((one) => [canonicalText([one.from, one.to, one.body]), one])).values(),
  ]
  for (const again of [[], ...distinct.slice(0, MAX_ALONE).map((one) => [one]), distinct.toReversed()]) {
    const one = run.branch()
    for (const { to, from, body } of again) one.receive(to, from, body)
    const { length } = one.wait(settleMs).sent
    const happened = one
      .wait(quietMs)
      .sent.slice(length)
      .map(noise)
      .find((text) => text !== null)
    if (happened === undefined) continue
    one.fail(
      again.length > 0 ? `${happened}, more than ${settleMs} ms after the last late duplicate` : happened,
      rule,
    )
  }
}
