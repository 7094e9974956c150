/** Repeats a night's events on a suspect's code, and says where the logs would have differed. */
import { sayLabel, t } from '../../core/base/text/language.ts'
import { labelOf } from '../../core/draw/labels.ts'
import type { Run } from '../../core/scenario/session.ts'
import { begin } from '../../core/world/apply.ts'
import type { LocalOutcome } from '../../core/world/localOutcome.ts'
import { envelopeText, localUs, type NodeSlot } from '../../core/world/world.ts'
import { afterStep } from './alibis.ts'
import { type Logger, linesOf, logLine, type NodeStep, repeatStep } from './nodeLog.ts'

/** For each step that would have gone differently, a sentence on how. */
export type Differences = ReadonlyMap<NodeStep, string>

/**
 * Each node gets the messages that it really got. If `isJoint`, it gets what the suspect would have sent in
 * their place, so a difference shows in the receiver's log too.
 */
export function retell(
  code: Omit<Logger, 'node'>,
  run: Run,
  steps: readonly NodeStep[],
  isJoint: boolean,
): Differences {
  const { nodes, wire } = begin(code.model).world
  const slots = { ...nodes }
  const asked = new Set(wire.map(envelopeText))
  const sentAt = new Map<number, LocalOutcome['sent']>()
  const differences = new Map<NodeStep, string>()
  const ahead = new Map(Object.keys(nodes).map((node) => [node, new Set<string>()]))
  for (const real of steps.toSorted((a, b) => a.index - b.index)) {
    const { node, request, choice } = real
    const source = isJoint ? sentAt.get(real.origin) : undefined
    const got = choice.kind === 'deliver' ? choice.parcel : null
    const twin = source?.find(({ to, body }) => to === node && body.type === got?.body.type)
    const unsent = request !== null && !asked.has(envelopeText(request)) ? request : source && !twin && got
    if (unsent) {
      const { from, to, body } = unsent
      const words = { from, to, label: labelOf(code.model, body) || body.type }
      const [line] = logLine({ ...code, node: from }, 'sent', { ...body, to })
      differences.set(
        real,
        line === undefined
          ? t("{from} wouldn't have sent “{label}” to {to} at that point.", words)
          : t("{from} wouldn't have logged “{line}”, which led to this line.", {
              from,
              line: sayLabel(line),
            }),
      )
      if (unsent === got) sentAt.set(real.index, [])
      continue
    }
    const step: NodeStep = twin ? { ...real, event: { kind: 'receive', ...got!, body: twin.body } } : real
    const [suspect, slot, { event }] = [{ ...code, node }, slots[node]!, step]
    const isUnarmed = event?.kind === 'timer' && !isArmed(slot, event)
    const isIdle = event === null || isUnarmed || (!slot.up && event.kind !== 'start')
    const outcome = isIdle ? null : repeatStep(suspect, slot, step)
    const lines = isIdle ? [] : linesOf(suspect, slot, event, outcome)
    sentAt.set(real.index, outcome?.sent ?? [])
    for (const message of outcome?.sent ?? []) asked.add(envelopeText(message))
    if (!isUnarmed) slots[node] = afterStep(suspect, slot, step)
    if (lines.join() !== real.lines.join()) differences.set(real, insteadWords(real, lines, ahead.get(node)!))
  }
  // A timer that only the suspect has, and that was due before the night ended, would have added lines.
  const end = run.worlds.at(-1)!
  for (const step of steps) {
    const [suspect, slot, real] = [{ ...code, node: step.node }, slots[step.node]!, end.nodes[step.node]!]
    for (const { timer, arg, dueUs, order } of slot.timers) {
      const event = { kind: 'timer', timer, arg } as const
      if (order !== step.index || isArmed(real, event) || dueUs > localUs(real.clock, end.timeUs)) continue
      const outcome = repeatStep(suspect, slot, {
        ...step,
        event,
        choice: { ...event, kind: 'fire', node: step.node },
      })
      const words = { node: step.node, lines: linesOf(suspect, slot, event, outcome).join('; ') }
      if (words.lines !== '' && !differences.has(step))
        differences.set(step, t('{node} would later have logged “{lines}”.', words))
    }
  }
  return differences
}

function isArmed({ timers }: NodeSlot, wanted: { readonly timer: string; readonly arg: unknown }): boolean {
  return timers.some(({ timer, arg }) => timer === wanted.timer && arg === wanted.arg)
}

/** Quotes only the lines that differ. `ahead` tracks those that the suspect has logged and the node hasn't yet. */
function insteadWords({ node, lines: real }: NodeStep, lines: readonly string[], ahead: Set<string>): string {
  const added = lines.filter((line) => !real.includes(line))
  const missing = real.filter((line) => !lines.includes(line))
  const isEarly = missing.filter((line) => ahead.delete(line)).length === missing.length
  for (const line of added) ahead.add(line)
  const quote = (some: readonly string[]): string => some.map(sayLabel).join('; ')
  const words = { node, lines: quote(lines), added: quote(added), missing: quote(missing) }
  if (added.length > 0)
    return missing.length > 0
      ? t('{node} would have logged “{added}” instead of “{missing}”.', words)
      : t('{node} would have logged “{added}” here too.', words)
  if (missing.length === 0) return t('{node} would have logged “{lines}” instead.', words)
  return isEarly
    ? t('{node} would have logged “{missing}” earlier.', words)
    : t("{node} wouldn't have logged “{missing}”.", words)
}
