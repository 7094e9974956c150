/**
 * Renders the learner's code behind one step of a failed trace. An excerpt names each function, marks every gap,
 * and shows a line only together with the conditions around it.
 */
import { say, t } from '../../core/base/language.ts'
import { type Line, lineText, plain, toned } from '../../core/base/view.ts'
import { highlight } from '../../core/draw/markdown/highlight.ts'
import { cutLine, textWidth } from '../../core/draw/wrap.ts'
import { asCode, headingOf, wrapBetweenNames } from '../../lessons/code/listing.ts'
import { isLineSkipped, type ListedFunction } from '../../lessons/code/stepCode.ts'
import { functionsOf, leadingFunctions, outermost, type ShownHandler } from '../check/shownHandler.ts'
import { branchMark } from './branchMark.ts'
import { type Clause, clausesOf, isSignature } from './clauses.ts'
import { exitsBefore, type OwnedClause, rankClauses, rankFunctions, withContext } from './rankClauses.ts'

/** A line of the source. */
interface Row {
  readonly owner: ListedFunction
  readonly number: number
  /** Undefined for a comment or a blank line. */
  readonly clause: OwnedClause | undefined
  /** The early exits that are shown whenever the line is. */
  readonly exits: readonly Clause[]
  readonly isCulprit: boolean
  /** The line with its mark but without its number, wrapped to the width. */
  wrapped: readonly Line[]
}

const GAP = '┆'
/** A pane with fewer columns than this wraps most lines, so it has no rows to spare. */
const NARROW = 60

export interface CodePage {
  readonly lines: readonly Line[]
  /** The functions that have lines on the page. */
  readonly functions: readonly ListedFunction[]
}

/**
 * Lists every function that ran, in full, and splits only those that are longer than a page. Each page starts with a
 * heading, and repeats the conditions it is under.
 */
export function handlerPages(handler: ShownHandler, width: number, height: number): CodePage[] {
  const excerpt = new Excerpt(handler, rankFunctions(handler), width, height)
  const pages: CodePage[] = []
  const turnPage = (carried: readonly Row[]): void => {
    const [heading = [], ...rest] = excerpt.draw()
    const functions = [...new Set([...excerpt.shown].map(({ owner }) => owner))]
    // A line may be taller than a page, together with its conditions.
    while (rest.length > 0)
      pages.push({ lines: [heading, ...rest.splice(0, Math.max(1, height - 1))], functions })
    excerpt.shown = excerpt.withGuards(carried)
  }
  for (const rows of Map.groupBy(excerpt.rows, ({ owner }) => owner).values()) {
    if (excerpt.add(rows)) continue
    turnPage([])
    for (const row of rows) if (!excerpt.add([row])) turnPage([row])
  }
  turnPage([])
  return pages
}

/** Fits the culprit and the most telling lines of `functions` into `height` rows, the first of which is a heading. */
export function handlerSummary(
  handler: ShownHandler,
  width: number,
  height: number,
  functions = functionsOf(handler),
): Line[] {
  const excerpt = new Excerpt(handler, functions, width, height)
  const { rows } = excerpt
  if (excerpt.add(rows)) return excerpt.draw()
  const clauses = rankClauses(handler, [...new Set(rows.flatMap(({ clause }) => clause ?? []))])
  const ranked = clauses.flatMap((clause) => rows.filter((row) => row.clause === clause))
  const culprit = rows.filter(({ isCulprit }) => isCulprit)
  if (!excerpt.add(culprit)) excerpt.squeeze(culprit[0]!)
  for (const clause of clauses) {
    const wanted = width < NARROW ? [clause] : withContext(handler, clause, clauses)
    excerpt.add(rows.filter((row) => row.clause && wanted.includes(row.clause)))
  }
  for (const row of ranked) excerpt.add([row])
  for (const row of [...ranked, ...rows]) if (excerpt.shown.size === 0) excerpt.squeeze(row)
  // The remaining lines make a function look familiar, and a short one takes no more room than the mark of its gap.
  const owners = new Set([...excerpt.shown].map(({ owner }) => owner))
  for (const row of rows) if (owners.has(row.owner) && /\w/.test(row.clause?.code ?? '')) excerpt.add([row])
  for (const [i, row] of rows.entries())
    if (row.number > row.owner.first && excerpt.shown.has(rows[i - 1]!) && !isComment(row)) excerpt.add([row])
  return excerpt.draw()
}

function isComment({ clause, owner, number }: Row): boolean {
  return clause === undefined && owner.text[number - owner.first]!.trim() !== ''
}

/** Returns as much of the legend as fits. */
export function codeLegend({ culprit }: ShownHandler, width: number): string {
  const blame = culprit === null ? '' : `  ${lineText(signOf(culprit))} ${say(culprit.did)}`
  const whole = `┃ ${t('ran')}  ○ ${t('not taken')}${blame}`
  return textWidth(whole) <= width ? whole : `┃ ${t('ran')}${blame}`
}

/** A selection of lines that grows for as long as it fits. */
class Excerpt {
  readonly rows: readonly Row[]
  shown = new Set<Row>()
  private readonly digits: number

  constructor(
    handler: ShownHandler,
    functions: readonly ListedFunction[],
    private readonly width: number,
    private readonly height: number,
  ) {
    this.digits = String(Math.max(...functions.map(({ last }) => last))).length
    this.rows = functions.flatMap((owner) => rowsOf(handler, owner, width - this.digits))
  }

  /** Adds all of the rows and their conditions, or returns false and adds nothing. */
  add(rows: readonly Row[]): boolean {
    const trial = new Set([...this.shown, ...this.withGuards(rows)])
    const fits = this.draw(trial).length <= this.height
    if (fits) this.shown = trial
    return fits
  }

  /** Makes room for a row by cutting it, and then its conditions. The mistake may be anywhere, so this is a last resort. */
  squeeze(row: Row): void {
    const whole = new Map([...this.withGuards([row])].map((one) => [one, one.wrapped]))
    for (const one of whole.keys())
      while (!this.add([row]) && one.wrapped.length > 1) {
        const end = cutLine([...one.wrapped.at(-2)!, ...plain(' …')], this.width - this.digits)
        one.wrapped = [...one.wrapped.slice(0, -2), end]
      }
    if (!this.shown.has(row)) for (const [one, wrapped] of whole) one.wrapped = wrapped
  }

  /** Returns the rows together with the beginnings of their clauses, and the conditions around those. */
  withGuards(rows: readonly Row[]): Set<Row> {
    const needed = new Set(rows)
    for (const { clause, exits, number } of needed) {
      // The heading replaces the signature.
      const guards = [...exits, ...(clause?.guards ?? [])].filter((one) => !isSignature(one))
      for (const row of this.rows)
        if (row.clause && (row.clause === clause ? row.number < number : guards.includes(row.clause)))
          needed.add(row)
    }
    return needed
  }

  /** A gap is marked among the line numbers: beside a heading or a narrow pane's wrapped line, or on its own row. */
  draw(shown: ReadonlySet<Row> = this.shown): Line[] {
    const rows = this.rows.filter((row) => shown.has(row))
    const margin = (text: string): Line => toned(text === GAP ? 'accent' : 'dim', text.padStart(this.digits))
    const isPartial = (row: Row | undefined): boolean => row !== undefined && row.number < row.owner.last
    return rows.flatMap((row, i) => {
      const { owner, number, wrapped } = row
      const [before, after] = [rows[i - 1], rows[i + 1]]
      const margins = [String(number), ...wrapped.slice(1).map(() => '')]
      const hasGap = after === undefined ? isPartial(row) : after.owner === owner && after.number > number + 1
      if (hasGap) margins[this.width < NARROW ? Math.max(1, wrapped.length - 1) : wrapped.length] = GAP
      const lines = margins.map((text, at) => [...margin(text), ...(wrapped[at] ?? [])])
      if (before?.owner === owner) return lines
      const sign = margin(isPartial(before) || number > owner.first ? GAP : '')
      const heading = cutLine([...sign, ...plain(' '), ...headingOf(owner.name, owner)], this.width)
      return [...asCode([heading]), ...lines]
    })
  }
}

function rowsOf(handler: ShownHandler, owner: ListedFunction, width: number): Row[] {
  const { code, culprit } = handler
  const clauses = clausesOf(owner.text, owner.file).map((clause, _, all) =>
    Object.assign(clause, { owner, mark: branchMark(owner, all, code.ran, owner.first + clause.first) }),
  )
  // A narrow pane has few columns to spare for indentation.
  const text = width < NARROW ? owner.text.map(halfIndented) : owner.text
  // A helper gets few lines, which would look unconditional without its early exits.
  const showsExits = width >= NARROW && !leadingFunctions(handler).includes(owner)
  const blamed = culprit !== null && outermost(culprit.statement.owner) === owner ? culprit : null
  return highlight(text.join('\n'), 'ts').map((colored, index): Row => {
    const number = owner.first + index
    const isCulprit = blamed !== null && blamed.statement.first <= number && number <= blamed.statement.last
    const mark = branchMark(owner, clauses, code.ran, number) ?? 'none'
    const sign = number === blamed?.statement.first ? signOf(blamed) : SIGNS[mark]
    const usual = isLineSkipped(owner, code.ran, number) ? toned('dim', lineText(colored)) : colored
    const line = isCulprit && blamed.isAtFault ? toned('bad', lineText(colored)) : usual
    const clause = clauses.find(({ first, last }) => first <= index && index <= last)
    const wrapped = wrapBetweenNames(line, width, [...plain(' '), ...sign, ...plain(' ')], '  ')
    const exits = clause && showsExits ? exitsBefore(clause, clauses) : []
    return { owner, number, clause, exits, isCulprit, wrapped }
  })
}

const SIGNS = { ran: toned('you', '┃'), tested: toned('warn', '○'), none: plain(' ') }

function signOf({ isAtFault }: NonNullable<ShownHandler['culprit']>): Line {
  return isAtFault ? toned('bad', '✗') : toned('accent', '▶')
}

function halfIndented(row: string): string {
  return row.replace(/^\s+/, (blank) => ' '.repeat(Math.ceil(blank.length / 2)))
}
