/** Finds the code that one step of a trace ran, and renders it with those lines marked. */
import { say } from '../../core/base/text/language.ts'
import { type Line, plain, toned } from '../../core/base/views/view.ts'
import { wrapSpans } from '../../core/draw/wrap.ts'
import { observeHandlers } from '../../core/node/handlerObserver.ts'
import type { StepInput } from '../../core/node/input.ts'
import { handlerName } from '../../core/node/step.ts'
import type { Run } from '../../core/scenario/session.ts'
import { apply } from '../../core/world/apply.ts'
import { highlightLines, wrapCode } from './listing.ts'
import { type Lines, summaryOf } from './outline.ts'
import type { SourceLibrary } from './protocolSource.ts'

/** A function of a protocol or of an answer. See `SourceFunction` for the fields. */
export interface ListedFunction extends Lines {
  readonly file: string
  readonly name: string
  readonly parent: ListedFunction | null
  readonly text: readonly string[]
  readonly doc: string
  readonly statements: readonly ListedStatement[]
}

export interface ListedStatement extends Lines {
  readonly owner: ListedFunction
}

export interface StepCode {
  /** The handler, followed by the functions that it called, in the order of their first call. */
  readonly functions: readonly ListedFunction[]
  /** The statements that ran, or null for a course's own protocol. */
  readonly ran: readonly ListedStatement[] | null
}

/** Returns the code of the step that led to position `at`. A step such as a crash has no functions. */
export function stepCode(
  library: SourceLibrary,
  { model, origin, worlds, moments }: Run,
  at: number,
): StepCode {
  let input: StepInput | undefined
  const observer = { enter: (one: StepInput) => (input ??= one), leave() {}, usedLate() {} }
  if (at > 0) observeHandlers(observer, () => apply(model, worlds[at - 1]!, moments[at - 1]!.choice))
  if (input === undefined) return { functions: [], ran: [] }
  const source = library.of(origin)
  const role = model.cluster.roleOf[input.identity.self]!
  const ran = source.trace(role, input)
  if (ran === null) return { functions: [source.handler(role, handlerName(input.event)) ?? []].flat(), ran }
  const owners = new Set(ran.map(({ owner }) => owner))
  return { functions: [...owners].filter((one) => !isInside(one.parent, owners)), ran }
}

function isInside(one: ListedFunction | null, functions: ReadonlySet<ListedFunction>): boolean {
  return one !== null && (functions.has(one) || isInside(one.parent, functions))
}

export const MARK_LEGEND = '● ran   ○ tested, branch not taken'

/** Renders a function with line numbers. Statements that didn't run are dimmed. */
export function markedListing(code: ListedFunction, ran: StepCode['ran'], width: number): Line[] {
  const digits = String(code.last).length
  return highlightLines(code.text).flatMap(({ line, index }) => {
    const number = code.first + index
    const isSkipped = ran !== null && isLineSkipped(code, ran, number)
    const gutter = [...toned('dim', String(number).padStart(digits)), ...markAt(code, ran, number)]
    return wrapCode(isSkipped ? line.map(({ text }) => ({ text, tone: 'dim' })) : line, width, gutter)
  })
}

/** Returns whether a line belongs to a statement that didn't run. A condition that was tested did run. */
export function isLineSkipped(code: ListedFunction, ran: readonly ListedStatement[], line: number): boolean {
  const around = code.statements.findLast(({ first, last }) => first <= line && line <= last)
  return around !== undefined && !ran.includes(around) && lineMark(code, ran, line) === null
}

/** Renders a function's numbered comments, each marked like the statement below it. */
export function markedSummary(code: ListedFunction, ran: StepCode['ran'], width: number): Line[] {
  return summaryOf(code).flatMap(({ text, line }) =>
    wrapSpans(plain(say(text)), width, { first: markAt(code, ran, line), rest: plain('      ') }),
  )
}

function markAt(code: ListedFunction, ran: StepCode['ran'], line: number): Line {
  const mark = lineMark(code, ran, line)
  return mark === null ? plain('   ') : mark === 'ran' ? toned('accent', ' ● ') : toned('warn', ' ○ ')
}

/** Returns whether a statement on a line ran, or only tested a condition. Null if none did. */
export function lineMark(code: ListedFunction, ran: StepCode['ran'], line: number): 'ran' | 'tested' | null {
  const isHere = ({ first }: ListedStatement): boolean => first === line
  const own = code.statements.filter(isHere)
  const [head] = own
  if (head === undefined || ran === null || !ran.includes(head)) {
    const isInner = ran?.some((one) => isHere(one) && isInside(one.owner, new Set([code]))) ?? false
    return isInner ? 'ran' : null
  }
  const inner = code.statements.filter(
    (one) => one !== head && head.first <= one.first && one.last <= head.last,
  )
  const isTaken = inner.length === 0 || inner.some((one) => ran.includes(one))
  return isTaken ? 'ran' : 'tested'
}
