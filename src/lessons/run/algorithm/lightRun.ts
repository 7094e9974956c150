/** Lights an algorithm card for the steps of a run: the lines that ran, and those whose rule made a difference. */

import { sameCanonical } from '../../../core/base/canonical.ts'
import {
  type Algorithm,
  type AlgorithmBlock,
  type AlgorithmLine,
  type LitAlgorithm,
  type LitLine,
  linesOfVariant,
  ruleOf,
} from '../../../core/base/views/algorithm.ts'
import type { AnyNode } from '../../../core/node/node.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { firstVisible } from '../../../core/world/localOutcome.ts'
import { variantsOf } from '../../format/algorithm/lessonAlgorithms.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { AlgorithmCell, ScenarioCell } from '../../format/lesson.ts'
import { applyWithCalls, type HandlerCall, isAmong, repeatCall } from './handlerCalls.ts'
import { blockLinesRun, linesRun } from './matchEvidence.ts'

export interface Lighting {
  readonly algorithm: LitAlgorithm
  /** Returns the lines of the run's steps after the first `from`, up to and including step `to`. */
  light(from: number, to: number): LitLine[]
}

/** The protocol's nodes with one rule switched, and the lines that state that rule. */
interface Twin {
  readonly roles: { readonly [role: string]: AnyNode }
  readonly lines: readonly AlgorithmLine[]
}

interface Mark {
  readonly line: number
  readonly list: 'nodes' | 'decisive'
  readonly node: string
}

/** Returns null unless the session's run is of the card's protocol. */
export function lightRun(card: AlgorithmCell | null, cell: ScenarioCell, session: Session): Lighting | null {
  const { model, origin, worlds, moments } = session.current
  if (card?.algorithm.protocol !== origin.program) return null
  const { algorithm } = card
  const twins = twinsOf(algorithm, session, figureSpecOf(cell).controls.flatMap(variantsOf))
  const marks: Mark[][] = []
  const marksAt = (at: number): Mark[] =>
    applyWithCalls(model, worlds[at]!, moments[at]!.choice).calls.flatMap((call) => {
      const mark =
        (list: Mark['list']) =>
        ({ id }: AlgorithmLine): Mark => ({ line: id, list, node: call.input.identity.self })
      const decisive = twins.flatMap((twin) => decisiveLines(algorithm, call, twin))
      return [...linesRun(algorithm, call).map(mark('nodes')), ...decisive.map(mark('decisive'))]
    })
  const light = (from: number, to: number): LitLine[] => {
    for (let at = from; at < to; at++) marks[at] ??= marksAt(at)
    return litLines(marks.slice(from, to).flat())
  }
  return { algorithm: { cell: card.id, variants: origin.rules }, light }
}

function litLines(marks: readonly Mark[]): LitLine[] {
  return [...Map.groupBy(marks, ({ line }) => line)]
    .sort(([a], [b]) => a - b)
    .map(([line, own]) => {
      const nodesIn = (list: Mark['list']): string[] => [
        ...new Set(own.filter((one) => one.list === list).map(({ node }) => node)),
      ]
      return { line, nodes: nodesIn('nodes'), decisive: nodesIn('decisive') }
    })
}

/** A faulty variant of the run is compared with the correct rule, and a correct rule with each variant on offer. */
function twinsOf(algorithm: Algorithm, session: Session, offered: readonly string[]): Twin[] {
  const { model, origin } = session.current
  const correct = session.protocols.find(({ name }) => name === origin.program)!.rules
  const faulty = origin.rules.map(ruleOf)
  return session.alternatives.flatMap(({ protocol, rule, name, is }) => {
    const variant = `${rule}=${name}`
    const isInRun = origin.rules.includes(variant)
    const isOffered = offered.includes(variant) && !faulty.includes(rule)
    const lines =
      protocol === origin.program && (isInRun || isOffered) ? linesOfVariant(algorithm, variant) : []
    if (lines.length === 0) return []
    return {
      lines,
      roles: model.protocol.roles({ ...model.protocol.rules, [rule]: isInRun ? correct[rule]! : is }),
    }
  })
}

/** A rule may have lines in several blocks. Those count that define a term, or whose block runs either way. */
function decisiveLines({ blocks }: Algorithm, call: HandlerCall, { roles, lines }: Twin): AlgorithmLine[] {
  const linesIn = (block: AlgorithmBlock): AlgorithmLine[] =>
    lines.filter((line) => line === block.heading || block.lines.includes(line))
  const candidates = blocks.filter(
    (block) => linesIn(block).length > 0 && (block.handlers.length === 0 || isAmong(block.handlers, call)),
  )
  if (candidates.length === 0) return []
  const other = repeatCall(call, roles[call.role]!)
  if (sameCanonical(outcomeOf(call), outcomeOf(other))) return []
  const runs = (block: AlgorithmBlock): boolean =>
    [call, other].some((one) => blockLinesRun(block, one).length > 0)
  return candidates.filter((block) => block.handlers.length === 0 || runs(block)).flatMap(linesIn)
}

function outcomeOf({ result, effects, crashAfter }: HandlerCall): unknown {
  if (crashAfter !== null) return firstVisible(effects, crashAfter)
  return [result.kind, effects, result.kind === 'done' ? result.state : null]
}
