/** Reports cells that parse but probably don't mean what their author intended. */

import { suggest } from '../../../core/scenario/words.ts'
import { strayComments } from '../figure/figureComments.ts'
import { type Cell, cellsOf, cellsWithoutEvent, isNamed, isRun, type Lesson } from '../lesson.ts'
import { IssueReporter, type LessonIssue, type LessonRule } from './lessonIssue.ts'

type Advice = readonly [rule: LessonRule, message: string, remedy: string]

const SETTINGS: { readonly [kind in Cell['kind']]?: readonly string[] } = {
  algorithm: ['protocol'],
  challenge: ['property', 'steps', 'limit'],
  lab: ['recorded'],
  predict: ['review', 'shuffle', 'preview', 'problem', 'see'],
  question: ['see'],
  scenario: ['occurs', 'gives-up'],
}

const NO_EVENT: Advice = [
  'claim',
  'this cell supports a claim but names no event, so it would also hold if nothing happened in it',
  'add occurs=EVENT to its first line; see "splitbrain manual write/claim"',
]

/** Returns the advice for each cell of `lesson`, whose source is `text`. */
export function cellAdvice(lesson: Lesson, text: string): readonly LessonIssue[] {
  const report = new IssueReporter(lesson.file)
  const lines = text.split(/\r\n?|\n/)
  const claims = cellsOf(lesson).filter((cell) => cell.kind === 'claim')
  const withoutEvent: readonly Cell[] = cellsWithoutEvent(lesson, claims)
  return cellsOf(lesson).flatMap((cell) => {
    // The parser rejects a problem's unknown settings.
    if (cell.kind === 'predict' && cell.generated !== undefined) return []
    const settings = [...(lines[cell.line - 1] ?? '').matchAll(/\s([^\s=]+)=/g)].map(([, name]) => name!)
    const events = withoutEvent.includes(cell) ? [NO_EVENT] : []
    const ignored = [
      ...settingAdvice(cell, settings),
      ...reviewAdvice(cell, lines[cell.line - 1] ?? ''),
      ...optionAdvice(cell),
    ]
    return [
      ...[...idAdvice(cell, settings), ...shuffleAdvice(cell), ...events].map((advice) =>
        report.advice(cell.line, ...advice),
      ),
      ...ignored.map((advice) => report.broken(cell.line, ...advice)),
      ...(isRun(cell) ? strayComments(cell.source) : []).map(({ line, text, form }) =>
        report.broken(cell.line + line, 'figure', `the figure ignores "${text}"`, `write ${form}`),
      ),
    ]
  })
}

function* idAdvice({ id, kind }: Cell, settings: readonly string[]): Generator<Advice> {
  // An explicit id such as `id=cell-3` looks positional, but it doesn't change when cells are added or
  // removed.
  if (!isNamed(id) && !settings.includes('id'))
    yield [
      'cell id',
      `this ${kind === 'predict' ? 'question' : 'cell'} has no id, so saved work goes to the wrong cell if you add or remove one above it`,
      `add id=NAME after "${kind}", or id=${id} if students have already taken the lesson`,
    ]
  else if (id === '') yield ['cell id', 'the id is empty', 'write a name after "id="']
  else if (/^(?:mine-\d+$|#)/.test(id))
    yield [
      'cell id',
      `"${id}" may clash with the id of a learner's own cell or a part of the page`,
      'choose another id',
    ]
}

function* settingAdvice({ kind }: Cell, settings: readonly string[]): Generator<Advice> {
  // The parser rejects a claim's unknown settings.
  const known = kind === 'claim' ? settings : ['id', ...(SETTINGS[kind] ?? [])]
  for (const name of new Set(settings))
    if (!known.includes(name))
      yield [
        'format',
        `a ${kind} cell has no setting "${name}", so it is ignored`,
        suggest(name, known, 'remove it'),
      ]
    else if (settings.indexOf(name) !== settings.lastIndexOf(name))
      yield ['format', `"${name}=" appears more than once, and only the last one counts`, 'write it once']
}

function* reviewAdvice(cell: Cell, firstLine: string): Generator<Advice> {
  if (cell.kind !== 'predict') return
  const value = /\sreview=(\S*)/.exec(firstLine)?.[1] ?? 'no'
  if (value !== 'yes' && value !== 'no')
    yield ['format', `"review=${value}" is ignored, so this prediction is never reviewed`, 'write review=yes']
  const preview = /\spreview=(\S*)/.exec(firstLine)?.[1] ?? 'yes'
  if (preview !== 'yes' && preview !== 'no')
    yield ['format', `"preview=${preview}" is ignored`, 'write preview=no or preview=yes']
  const [problem] = /(?<=\s)(?:problem=(?!no\b)|see=)\S*/.exec(firstLine) ?? []
  if (problem !== undefined && cell.isProblem === undefined)
    yield ['format', `"${problem}" is ignored`, 'write problem=yes']
  const shuffle = /\sshuffle=(\S*)/.exec(firstLine)?.[1]
  if (shuffle !== undefined && cell.shuffle === undefined)
    yield ['format', `"shuffle=${shuffle}" is ignored`, 'write shuffle=no or shuffle=yes']
}

/** Matches wording such as "none of the above" and "the second option". */
const POSITION =
  /\b(?:of the above|(?:first|second|third|last|previous|next) (?:option|answer)|(?:option|answer) \d)\b|以上(?:都|皆|均|选项)/i

function* shuffleAdvice(cell: Cell): Generator<Advice> {
  if (cell.kind !== 'predict') return
  const [words] = cell.answers.flatMap(({ text, reason }) => POSITION.exec(`${text}\n${reason}`) ?? [])
  if (words !== undefined && cell.order !== undefined)
    yield [
      'format',
      `"${words}" seems to refer to a position, but the options are shuffled`,
      'reword it, or add shuffle=no to keep the written order',
    ]
}

function* optionAdvice({ kind, source }: Cell): Generator<Advice> {
  if (kind !== 'predict') return
  for (const [marker] of source.matchAll(/^(?!- \[[ x]\]) *[-*+] *\[[ xX]?\]/gm))
    yield [
      'format',
      `"${marker}" doesn't start an option, so the line becomes part of the text above it`,
      'start each option with "- [ ]" or "- [x]" at the left margin',
    ]
}
