/** Finds the lines of an algorithm card that one handler call ran, by comparing their evidence with what it did. */

import { canonicalText, sameCanonical } from '../../../core/base/canonical.ts'
import { ownValue } from '../../../core/base/ownValue.ts'
import type {
  Algorithm,
  AlgorithmBlock,
  AlgorithmLine,
  Evidence,
} from '../../../core/base/views/algorithm.ts'
import type { Effect } from '../../../core/node/node.ts'
import { isDiskEffect } from '../../../core/world/disk.ts'
import { isVisible } from '../../../core/world/localOutcome.ts'
import { callsRule, type HandlerCall, isAmong } from './handlerCalls.ts'

export function linesRun({ blocks }: Algorithm, call: HandlerCall): AlgorithmLine[] {
  return blocks.flatMap((block) => blockLinesRun(block, call))
}

/** A line that has only a rule may be a branch that wasn't taken, so it needs a call of that rule. */
export function blockLinesRun(block: AlgorithmBlock, call: HandlerCall): AlgorithmLine[] {
  return blockLinesReached(block, call).filter(
    (line) =>
      line === block.heading || !hasOnlyRules(line) || line.rules.some((rule) => callsRule(call, rule)),
  )
}

function hasOnlyRules({ evidence, rules }: AlgorithmLine): boolean {
  return evidence.length === 0 && rules.length > 0
}

/**
 * Returns the lines that the call ran or skipped on its way to one that it ran. Lines match effects in order, and
 * each block starts again at the call's first effect.
 */
export function blockLinesReached(
  { heading, lines, handlers }: AlgorithmBlock,
  call: HandlerCall,
): AlgorithmLine[] {
  const headingEnd =
    call.crashAfter !== 0 && isAmong(handlers, call) ? matchAll(heading.evidence, call, 0) : null
  if (headingEnd === null) return []
  const performed = performedCount(call)
  const run: AlgorithmLine[] = []
  let waiting: AlgorithmLine[] = []
  let position = 0
  for (const line of lines) {
    waiting.push(line)
    if (line.evidence.length === 0) continue
    const end = syncsNothing(line, waiting[0] === lines[0], call.effects[position - 1])
      ? null
      : matchAll(line.evidence, call, position)
    if (end !== null && end > performed) break
    if (end !== null) run.push(...waiting)
    position = end ?? position
    waiting = []
  }
  // After a crash, it is unknown whether the handler got as far as a rule.
  const ranRule = ({ evidence, rules }: AlgorithmLine): boolean =>
    evidence.length === 0 && call.crashAfter === null && rules.some((rule) => callsRule(call, rule))
  const lit = lines.filter((line) => run.includes(line) || ranRule(line))
  return lit.length > 0 || headingEnd <= performed ? [heading, ...lit] : []
}

/** A line with only `sync` makes the write above it durable, so it doesn't claim the fsync of another write. */
function syncsNothing({ evidence }: AlgorithmLine, isFirst: boolean, last?: Effect): boolean {
  const isBare = evidence.length === 1 && evidence[0]!.verb === 'sync' && !evidence[0]!.isNegated
  return isBare && !isFirst && (last === undefined || verbOf(last) !== 'write')
}

/** Returns the number of effects that took place before a crash. */
function performedCount({ effects, crashAfter }: HandlerCall): number {
  const visible = effects.flatMap((effect, i) => (isVisible(effect) ? [i] : []))
  return crashAfter === null ? effects.length : (visible[crashAfter] ?? effects.length)
}

/** Returns the position after the last effect that the evidence matched, or null if it doesn't hold. */
function matchAll(evidence: readonly Evidence[], call: HandlerCall, from: number): number | null {
  let position = from
  for (const item of evidence) {
    const end = matchOne(item, call, item.isNegated ? 0 : position)
    if (item.isNegated ? end !== null : end === null && !item.isOptional) return null
    position = end ?? position
  }
  return position
}

function matchOne(item: Evidence, { input, result, effects }: HandlerCall, from: number): number | null {
  const { event, state: before } = input
  const holds = (isTrue: boolean): number | null => (isTrue ? from : null)
  switch (item.verb) {
    case 'refuse':
      return holds(result.kind === 'refused')
    case 'nothing':
      return holds(result.kind === 'done' && !effects.some(isVisible) && sameCanonical(before, result.state))
    case 'got':
      return holds(
        event.kind === 'receive' && ['', event.body.type].includes(item.name) && fits(item, event.body),
      )
    case 'set': {
      if (result.kind !== 'done' || before === null) return null
      const value = valueAt(result.state, item.name)
      return holds(!sameCanonical(valueAt(before, item.name), value) && fits(item, value))
    }
    default: {
      const index = effects.findIndex((effect, i) => i >= from && describes(item, effect))
      return index < 0 ? null : index + 1
    }
  }
}

export function describes(item: Evidence, effect: Effect): boolean {
  const { name, data } = contentOf(effect)
  const isVerb = item.verb === effect.kind || item.verb === verbOf(effect)
  return isVerb && ['', name].includes(item.name) && fits(item, data)
}

/** `write` stands for every change to the disk. */
export function verbOf(effect: Effect): string {
  return isDiskEffect(effect) && effect.kind !== 'sync' ? 'write' : effect.kind
}

/** A key or a log is named by its first word, because the rest is usually an id, as in `phase t1`. */
export function contentOf(effect: Effect): { readonly name: string; readonly data?: unknown } {
  if ('body' in effect) return { name: effect.body.type, data: effect.body }
  if ('timer' in effect) return { name: effect.timer, data: effect.arg }
  const place = 'key' in effect ? effect.key : 'log' in effect ? effect.log : ''
  const data = 'value' in effect ? effect.value : 'record' in effect ? effect.record : null
  return { name: /^[\w-]*/.exec(place)![0], data }
}

/** The field `value` of data that has no such field is the data itself. */
function fits({ filters }: Evidence, data: unknown): boolean {
  return filters.every(([path, expected]) => {
    const found = valueAt(data, path) ?? (path === 'value' && typeof data !== 'object' ? data : null) ?? null
    return expected === (typeof found === 'string' ? found : canonicalText(found as never))
  })
}

export function valueAt(data: unknown, path: string): unknown {
  const fieldOf = (at: unknown, name: string): unknown =>
    typeof at === 'object' && at !== null ? ownValue(at as Record<string, unknown>, name) : undefined
  return path.split('.').filter(Boolean).reduce(fieldOf, data)
}
