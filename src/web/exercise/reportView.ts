/** Renders the parts of a check's report other than a failure. */

import { sum } from '../../core/base/collections.ts'
import { say } from '../../core/base/text/language.ts'
import type { Line } from '../../core/base/views/view.ts'
import { notShownIn, strongerChecksFor, warningText } from '../../exercises/check/report/passWords.ts'
import { costsOf, shownIn, undecidedIn } from '../../exercises/check/report/reportWords.ts'
import { problemSource } from '../../exercises/excerpt/problemSource.ts'
import type { CheckReport, CheckResult } from '../../exercises/format/exercise.ts'
import { pointsIn } from '../../exercises/format/privateChecks.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { el, list } from '../page/element.ts'
import type { AnswerEditor } from './answerEditor.ts'
import { WORDS } from './words.ts'

const CODE_PIXELS = { margins: 80, character: 8.5 }
const SIGNS = { passed: '✓', failed: '✗', error: '✗', gaveUp: '?', skipped: '·' } as const

/** Shows the parts of a check's sentence that are between backticks as code. */
export function withCode(sentence: string): HTMLElement {
  const parts = sentence.split(/`([^`\n]+)`/)
  return el('span', '', ...parts.map((part, i) => (i % 2 === 0 ? part : el('code', '', part))))
}

export function scoreOf({ checks, problem }: CheckReport): string {
  if (problem !== null) return WORDS.notCompiled
  const held = checks.filter(({ verdict }) => verdict === 'passed').length
  return WORDS.score(held, checks.length, sum(checks.map(({ earned }) => earned)), pointsIn(checks))
}

/** Lists the checks. Choosing one that failed calls `open`. */
export function checksView(checks: readonly CheckResult[], open: (check: CheckResult) => void): HTMLElement {
  const rows = checks.map((check) => {
    const [name, { verdict }] = [withCode(say(check.name)), check]
    const sign = el(
      'span',
      { className: `sign ${verdict}`, role: 'img', ariaLabel: WORDS.verdicts[verdict] },
      SIGNS[verdict],
    )
    const onclick = (): void => {
      open(check)
      document.querySelector<HTMLElement>('.failure h2')?.focus()
    }
    const hasDetails = verdict !== 'passed' && verdict !== 'skipped'
    return el(
      'li',
      '',
      sign,
      hasDetails ? el('button', { type: 'button', className: 'link', onclick }, name) : name,
    )
  })
  return el('div', '', el('h2', '', WORDS.everyCheck), el('ul', 'checks', ...rows))
}

export function passedView(report: CheckReport, exercise: WebExercise): HTMLElement {
  const { stage, privatePart } = exercise
  const deepCommand = WORDS.fromTerminal(`${SHARED_PROGRAM} project check --stage ${stage} --deep`)
  const warnings = report.checks.flatMap(({ warning }) =>
    warning ? [warningText(warning), warning.happened] : [],
  )
  const section = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [el('h2', '', title), list(items.map(say).map(withCode))]
  return el(
    'div',
    '',
    privatePart && el('p', '', WORDS.privateChecks(privatePart.checks, privatePart.points)),
    ...section(WORDS.warning, warnings),
    ...section(WORDS.undecided, undecidedIn(report)),
    ...section(WORDS.shown, shownIn(report)),
    ...section(WORDS.notShown, notShownIn(report, exercise)),
    ...section(WORDS.goFurther, strongerChecksFor(report, exercise, deepCommand)),
    ...section(WORDS.reference, costsOf(report)),
  )
}

export function problemView(
  { message, place, next, source }: NonNullable<CheckReport['problem']>,
  editor: AnswerEditor,
): HTMLElement {
  const rows = facts([WORDS.at, place && placeLink(place, editor)], [WORDS.next, next && withCode(say(next))])
  const code = source && codeView(problemSource(source, codeColumns()))
  return el('div', 'failure', el('p', 'happened', say(message)), rows, code)
}

/** Returns the number of characters of code that fit across the panel. */
export function codeColumns(): number {
  const pixels = (document.querySelector('.panes')?.clientWidth || 600) - CODE_PIXELS.margins
  return Math.floor(pixels / CODE_PIXELS.character)
}

export function codeView(lines: readonly Line[]): HTMLElement {
  const spans = lines.flatMap((line) => [...line.map(({ text, tone }) => el('span', tone, text)), '\n'])
  return el('pre', { className: 'code', tabIndex: 0 }, ...spans)
}

export function placeLink(place: string, editor: AnswerEditor): HTMLElement {
  return el('button', { type: 'button', className: 'link', onclick: () => editor.goTo(place) }, place)
}

/** Lays out labels beside their values, leaving out the rows that have no value. */
export function facts(
  ...rows: readonly (readonly [string, Node | string | null | undefined | false])[]
): HTMLElement {
  return el(
    'dl',
    '',
    ...rows.flatMap(([label, value]) => (value ? [el('dt', '', label), el('dd', '', value)] : [])),
  )
}
