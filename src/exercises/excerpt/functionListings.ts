/** Renders each function behind a failure once and whole, with the lines that ran marked. */
import { say, t, tn } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import { type Line, lineText, plain, type Span, toned } from '../../core/base/views/view.ts'
import { highlight } from '../../core/draw/markdown/highlight.ts'
import { lineWidth, wrapSpans } from '../../core/draw/wrap.ts'
import { wrapCode } from '../../lessons/code/listing.ts'
import { isLineSkipped, type ListedFunction } from '../../lessons/code/stepCode.ts'
import { functionsOf, outermost, type ShownHandler } from '../check/report/shownHandler.ts'
import type { CheckResult } from '../format/exercise.ts'
import { branchMark, type Mark } from './branchMark.ts'
import { clausesOf } from './clauses.ts'
import { furtherSteps, listedSteps } from './listedSteps.ts'
import { stepNote } from './stepNote.ts'

export interface FunctionListing {
  /** Identifies the function even after an edit has moved it. */
  readonly id: string
  readonly name: string
  /** Such as `start.ts:35`. */
  readonly place: string
  /** Such as `ran at steps 8, 9`. */
  readonly when: string
  /** Every line of the function and, if it is a handler, what each of its steps did. */
  readonly lines: readonly Line[]
}

/** One step's run of a function. Each step has its own `owner` object for the same function. */
export interface Call {
  readonly handler: ShownHandler
  readonly owner: ListedFunction
}

/** A medium that doesn't page stops adding functions after this many rows. */
const UNPAGED_ROWS = 80
const MIN_DIGITS = 3

/** The functions of the marked step come first. */
export function functionListings(check: CheckResult, width: number): FunctionListing[] {
  const callsIn = (handler: ShownHandler): Call[] => functionsOf(handler).map((owner) => ({ handler, owner }))
  const groups = Map.groupBy(listedSteps(check).flatMap(callsIn), ({ owner }) => placeOf(owner))
  for (const call of furtherSteps(check).flatMap(callsIn))
    if (!groups.has(placeOf(call.owner))) groups.set(placeOf(call.owner), [call])
  return [...groups.values()].map((calls) => listingOf(check, calls, width))
}

/** Divides the listings into those that a report or a web page shows at once, and the rest. */
export function splitListings(all: readonly FunctionListing[]): [FunctionListing[], FunctionListing[]] {
  let [count, rows] = [0, 0]
  while (count < all.length && rows < UNPAGED_ROWS) rows += all[count++]!.lines.length
  return [all.slice(0, count), all.slice(count)]
}

export function codeLegend(): string {
  return `┃ ${t('ran')}   ○ ${t('not taken')}`
}

function placeOf({ file, first }: ListedFunction): string {
  return `${file}:${first}`
}

function listingOf(check: CheckResult, calls: readonly Call[], width: number): FunctionListing {
  const { owner } = calls[0]!
  const inOrder = calls.toSorted((a, b) => a.handler.step - b.handler.step)
  const steps = commaList(inOrder.map(({ handler }) => String(handler.step)))
  const handled = inOrder.filter((call) => call.handler.code.functions[0] === call.owner)
  // Two roles in one file may each have a handler of this name.
  const namesakesAbove = check.scene!.source.probes.filter(
    (probe) => probe?.name === owner.name && probe.file === owner.file && probe.first < owner.first,
  )
  return {
    id: `${owner.file} ${owner.name} ${namesakesAbove.length}`,
    name: owner.name,
    place: placeOf(owner),
    when: tn(calls.length, 'ran at step {steps}', 'ran at steps {steps}', { steps }),
    lines: [
      ...markedLines(calls, width),
      ...handled.flatMap(({ handler }) => stepNote(check, handler.step, width, digitsOf(owner) + 1)),
    ],
  }
}

/** Renders the function of `calls`. A line is marked if it ran in any of them. */
export function markedLines(calls: readonly Call[], width: number): Line[] {
  const { owner } = calls[0]!
  const clauses = clausesOf(owner.text, owner.file)
  return highlight(owner.text.join('\n'), 'ts').flatMap((colored, index) => {
    const number = owner.first + index
    const marks = calls.map((call) => branchMark(call.owner, clauses, call.handler.code.ran, number))
    const isSkipped = calls.every((call) => isLineSkipped(call.owner, call.handler.code.ran, number))
    const gutter = toned('dim', `${String(number).padStart(digitsOf(owner))} ${signOf(marks)} `)
    const line = isSkipped ? toned('dim', lineText(colored)) : colored.map(quiet)
    return [
      ...wrapCode(line, width, gutter),
      ...calls.flatMap((call) => pointerUnder(number, call, lineWidth(gutter), width)),
    ]
  })
}

function digitsOf({ last }: ListedFunction): number {
  return Math.max(MIN_DIGITS, String(last).length)
}

function signOf(marks: readonly Mark[]): string {
  if (marks.includes('ran')) return '┃'
  return marks.includes('tested') ? '○' : ' '
}

/** Leaves only keywords, strings and comments in color, so that the failure's red stands out. */
function quiet(span: Span): Span {
  return span.tone === 'warn' || span.tone === 'strong' ? { ...span, tone: 'plain' } : span
}

/** Points at the statement that had the wrong effect, if it ends on this line. Red means that it is the mistake. */
function pointerUnder(number: number, { handler, owner }: Call, gutter: number, width: number): Line[] {
  const { culprit, step } = handler
  if (culprit?.statement.last !== number || outermost(culprit.statement.owner) !== owner) return []
  const indent = owner.text[culprit.statement.first - owner.first]!.search(/\S/)
  const margin = plain(' '.repeat(gutter + Math.max(0, indent)))
  const text = `^^^ ${t('step {step}: {did}', { step, did: say(culprit.did) })}`
  return wrapSpans(toned(culprit.isAtFault ? 'bad' : 'dim', text), width, { first: margin, rest: margin })
}
