/** failureLines: a check that failed. First what happened in one sentence, then what was expected and why, then the shortest story. */

import { count } from '../../../src/base/verdict.ts'
import { type Line, plain, toned, type View } from '../../../src/base/view.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/draw/wrap.ts'
import type { CheckReport, CheckResult } from '../../../src/exercise/exercise.ts'
import { programName } from '../../../src/workspace/programName.ts'
import { storyPicture } from '../story/storyPicture.ts'
import { labelled, mark, NARROW, type ReportLook, SIGNS } from './reportLook.ts'

/** Lines that an answer logs are many; so many of them stand under a check without a story. */
const MAX_LOGGED = 12

export function failureLines(report: CheckReport, check: CheckResult, look: ReportLook): Line[] {
  const facts = [
    ...labelled('Expected', sentence(check.expected, check), look),
    ...labelled('Why', sentence(check.why, check), look),
    ...labelled('At', check.place === null ? null : toned('code', check.place), look),
  ]
  // Where a screen is narrow, the story is in view first.
  const isNarrow = look.height !== undefined && look.width < NARROW
  const above = [...headline(check, look), plain(''), ...happened(check, look), ...(isNarrow ? [] : facts)]
  const opened = hints(check, look)
  const isCrowded = look.height !== undefined && opened.length > 0
  const below = [
    ...(isNarrow ? facts : []),
    ...(isCrowded ? [] : [...section(check, look), ...others(report, check, look)]),
    ...opened,
  ]
  const end = below.length === 0 ? [] : [plain(''), ...below]
  if (check.trace === null) return [...above, ...logged(check, look), ...end]
  const rows =
    look.height === undefined ? {} : { rows: look.height - above.length - 1 - (isNarrow ? 0 : end.length) }
  const picture = storyPicture(check.trace.picture, { ...look, ...rows, width: look.width - 2 })
  return [...above, plain(''), ...picture.map((line) => [...plain('  '), ...line]), ...end]
}

function headline(check: CheckResult, look: ReportLook): Line[] {
  const [sign, tone] = SIGNS[check.verdict]
  const worth = toned('dim', check.points === 0 ? '' : `worth ${count(check.points, 'point')}`)
  const named: Line = [...toned(tone, `${mark(sign, look)} `), ...toned('strong', check.name)]
  return lineWidth(named) + lineWidth(worth) < look.width
    ? [justify(named, worth, look.width)]
    : wrapSpans(named, look.width, { first: [], rest: plain('  ') })
}

function happened(check: CheckResult, look: ReportLook): Line[] {
  const margin = plain('  ')
  const says = sentence(check.happened, check)
  return says === null ? [] : wrapSpans(says, look.width, { first: margin, rest: margin })
}

/** A text of a check as a sentence. It keeps its small letter where it begins with the name of a node. */
function sentence(words: string | null, { trace }: CheckResult): Line | null {
  if (words === null || words === '') return null
  const first = /^[a-z]+(?= )/.exec(words)?.[0]
  const isName = first === undefined || lanesOf(trace?.picture ?? null).includes(first)
  const text = isName ? words : `${words[0]!.toUpperCase()}${words.slice(1)}`
  return plain(/[.?!]$/.test(text) ? text : `${text}.`)
}

function lanesOf(view: View | null): readonly string[] {
  return view?.kind === 'timeline' ? view.lanes : []
}

/** What the answer logged stands in the story, at its step; where there is no story, here. */
function logged({ log }: CheckResult, look: ReportLook): Line[] {
  return log
    .slice(0, MAX_LOGGED)
    .flatMap((line, i) => labelled(i === 0 ? 'It logged' : '', toned('dim', line), look))
}

function section({ section: heading }: CheckResult, look: ReportLook): Line[] {
  if (heading === null || look.exercise === null) return []
  const { number, lesson } = look.exercise
  const place = `lesson ${number}, ${heading}`
  if (look.keys) return labelled('Read', [...plain(place), ...toned('dim', '   l opens it')], look)
  // A command of its own line can be copied whole.
  return [
    ...labelled('Read', plain(place), look),
    ...labelled('', toned('dim', `${programName()} learn ${lesson}`), look),
  ]
}

/** What else fails, and how much was not reached. */
function others({ checks }: CheckReport, failed: CheckResult, look: ReportLook): Line[] {
  const rest = checks.slice(checks.indexOf(failed) + 1)
  const broken = rest.filter(({ verdict }) => verdict === 'failed' || verdict === 'error')
  const open = rest.filter(({ verdict }) => verdict === 'skipped' || verdict === 'gaveUp')
  const words = [
    ...(broken.length === 0 ? [] : [`${broken.length} more: ${namesOf(broken)}`]),
    ...(open.length === 0 ? [] : [`${count(open.length, 'check')} without a verdict yet`]),
  ]
  return labelled('Then', words.length === 0 ? null : plain(words.join('; ')), look)
}

/** A few names, and how many more: what fails first comes first, the others often fail with it. */
function namesOf(checks: readonly CheckResult[]): string {
  const shown = checks.slice(0, 2).map((check) => check.name)
  const more = checks.length - shown.length
  return shown.join(' · ') + (more > 0 ? ` · and ${more} more` : '')
}

function hints(check: CheckResult, look: ReportLook): Line[] {
  return check.hints
    .slice(0, look.hints)
    .flatMap((hint, i) => labelled(check.hints.length === 1 ? 'Hint' : `Hint ${i + 1}`, plain(hint), look))
}
