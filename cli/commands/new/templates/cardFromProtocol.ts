/** The template for an algorithm card, whose lines are what a protocol's handlers do in random runs. */

import { sameCanonical } from '../../../../src/core/base/canonical.ts'
import { capitalize } from '../../../../src/core/base/text/text.ts'
import type { Algorithm } from '../../../../src/core/base/views/algorithm.ts'
import { handlersOf } from '../../../../src/core/node/step.ts'
import { alternatives } from '../../../../src/core/protocols/index.ts'
import type { Protocol, RuleOverride } from '../../../../src/core/world/model.ts'
import { parseAlgorithm } from '../../../../src/lessons/format/algorithm/parseAlgorithm.ts'
import {
  callsRule,
  type HandlerCall,
  isAmong,
  repeatCall,
} from '../../../../src/lessons/run/algorithm/handlerCalls.ts'
import {
  contentOf,
  describes,
  linesRun,
  valueAt,
  verbOf,
} from '../../../../src/lessons/run/algorithm/matchEvidence.ts'
import { randomCalls } from '../../../../src/lessons/run/algorithm/sampleCalls.ts'

/** `audit` tries the same seeds, so it lights every line. */
const SEEDS = 24
const TEXT_WIDTH = 40
/** The text of a line, by the verb of its evidence. */
const TEXTS: { readonly [verb: string]: string } = {
  send: 'send NAME',
  output: 'announce NAME',
  arm: 'start the timer NAME',
  set: 'update NAME',
  write: 'write to the disk',
  sync: 'fsync',
}

/** `shown` are the calls in the lesson's figures. Their requests compete, which random ones seldom do. */
export function cardFromProtocol(
  title: string,
  protocol: Protocol,
  shown: readonly HandlerCall[] = [],
): string {
  const calls = [...Array.from({ length: SEEDS }, (_, i) => randomCalls(protocol, i + 1)).flat(), ...shown]
  const flaws = alternatives.filter((one) => one.protocol === protocol.name)
  const roles = Object.entries(protocol.roles(protocol.rules))
  // A card can't name a handler that has a space in its name, except by omitting its whole role.
  const omitted = roles.flatMap(([role, node]) =>
    handlersOf(node).some(([path]) => /\s/.test(path)) ? role : [],
  )
  const described = roles.filter(([role]) => !omitted.includes(role))
  const placed = new Set<string>()
  const blocks = described.flatMap(([role, node]) =>
    handlersOf(node).flatMap(([path]) => {
      const own = calls.filter((call) => call.role === role && call.path === path)
      const name = roles.length > 1 ? `${role}.${path}` : path
      const lines = withoutDarkRepeats(merged(own.map(evidenceOf)), own)
      if (lines.length === 0) omitted.push(name)
      const changed = flaws.map((flaw) => changedEvidence(protocol, flaw, own, lines))
      const rows = (text: string, evidence: string, mark = evidence): string[] => {
        const here = flaws.filter((_, i) => changed[i] === mark)
        const rules = [...new Set(here.map(({ rule }) => `rule.${rule}`))]
        for (const rule of rules) placed.add(rule)
        return [
          `${text.padEnd(TEXT_WIDTH)} | ${[evidence, ...rules].join(', ')}`,
          ...here.map(({ rule, name, says }) => `  ~${rule}=${name}: ${says.replace(/[|`]/g, '')}`.trimEnd()),
        ]
      }
      const event = path.replace(/^on\.(.*)/, '`$1`').replace(/^timers\.(.*)/, 'the timer `$1`')
      const heading = capitalize(`${roles.length > 1 ? `${role}, ` : ''}on ${event}`)
      return lines.length === 0
        ? []
        : [...rows(heading, name, ''), ...lines.flatMap((line) => rows(`  ${textOf(line)}`, line))]
    }),
  )
  if (blocks.length === 0) return ''
  const listed = calls.filter((call) => !isAmong(omitted, call))
  omitted.push(
    ...Object.keys(protocol.rules).flatMap((rule) => (placed.has(`rule.${rule}`) ? [] : `rule.${rule}`)),
    ...unlitEffects(parseAlgorithm(protocol.name, [`# Title: ${title}`, ...blocks].join('\n')), listed),
  )
  const omits = omitted.length === 0 ? [] : [`# Omits: | ${omitted.join(' ')}`]
  const rows = [
    `\`\`\`algorithm id=card protocol=${protocol.name}`,
    `# Title: ${title}`,
    ...omits,
    ...blocks,
    '```',
  ]
  return rows.join('\n')
}

/** Lists the effects that some call has in another order than its block, as `# Omits:` names them. */
function unlitEffects(card: Algorithm, calls: readonly HandlerCall[]): Set<string> {
  const unlit = calls.flatMap((call) => {
    const evidence = linesRun(card, call).flatMap((line) => line.evidence)
    return call.effects.filter((effect) => !evidence.some((item) => describes(item, effect)))
  })
  const names = unlit.map((effect) => `${verbOf(effect)}:${contentOf(effect).name}`)
  return new Set(names.filter((name) => /^(?:send|write|arm):[\w-]+$/.test(name)))
}

function textOf(evidence: string): string {
  const [verb, name] = evidence.split(' ')
  return TEXTS[verb!]!.replace('NAME', name === undefined ? 'one' : `\`${name}\``)
}

/** Lists a call's distinct effects, or the fields that it changed if it has none. A key is usually data. */
function evidenceOf({ input, result, effects }: HandlerCall): string[] {
  const named = (verb: string, name: string): string =>
    verb !== 'write' && /^[\w-]+$/.test(name) ? `${verb} ${name}` : verb
  // An output needs no line, and one without a name would take the outputs of the lines below it.
  const shown = effects.filter(
    (effect) => verbOf(effect) in TEXTS && named(verbOf(effect), contentOf(effect).name) !== 'output',
  )
  if (shown.length > 0 || result.kind !== 'done' || input.state === null)
    return [...new Set(shown.map((effect) => named(verbOf(effect), contentOf(effect).name)))]
  return Object.keys(result.state ?? {})
    .filter((field) => !sameCanonical(valueAt(input.state, field), valueAt(result.state, field)))
    .map((field) => named('set', field))
}

/**
 * Returns a list that contains each of the lists in its own order. Where that leaves a choice, changes of state come
 * first, and effects follow in the order in which they first occurred.
 */
function merged(lists: readonly (readonly string[])[]): string[] {
  const seen = [...new Set(lists.flat())]
  const rank = (item: string): number => (item.startsWith('set') ? -1 : seen.indexOf(item))
  const all: string[] = []
  for (const list of lists.toSorted((a, b) => b.length - a.length)) {
    let at = 0
    for (const item of list) {
      if (!all.includes(item, at)) {
        while (at < all.length && !list.includes(all[at]!) && rank(all[at]!) < rank(item)) at++
        all.splice(at, 0, item)
      }
      at = all.indexOf(item, at) + 1
    }
  }
  return all
}

/** Drops the repeats that no call lights, because an earlier line takes their effect. The calls share a handler. */
function withoutDarkRepeats(lines: readonly string[], calls: readonly HandlerCall[]): readonly string[] {
  if (new Set(lines).size === lines.length) return lines
  const rows = [`On event | ${calls[0]!.path}`, ...lines.map((line) => `  ${textOf(line)} | ${line}`)]
  const card = parseAlgorithm('', ['# Title: Block', ...rows].join('\n'))
  const lit = new Set(calls.flatMap((call) => linesRun(card, call)))
  return lines.filter((line, i) => lines.indexOf(line) === i || lit.has(card.blocks[0]!.lines[i]!))
}

/** Returns the first effect that a flaw adds or removes, '' if these calls use its rule in another way, or else null. */
function changedEvidence(
  protocol: Protocol,
  { rule, is }: RuleOverride,
  calls: readonly HandlerCall[],
  lines: readonly string[],
): string | null {
  const roles = protocol.roles({ ...protocol.rules, [rule]: is })
  for (const call of calls) {
    const other = repeatCall(call, roles[call.role]!)
    if (sameCanonical(call.result, other.result)) continue
    const effects = [...call.effects, ...other.effects].filter((effect) =>
      [call, other].some((side) => !side.effects.some((one) => sameCanonical(one, effect))),
    )
    return evidenceOf({ ...call, effects }).find((one) => lines.includes(one)) ?? ''
  }
  return calls.some((call) => callsRule(call, rule)) ? '' : null
}
