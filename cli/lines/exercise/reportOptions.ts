/** Rendering options and helpers shared by all parts of a check report. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, lineText, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { padLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'

export interface ReportOptions {
  readonly width: number
  readonly ascii: boolean
  /** Whether to render for a screen reader, with diagrams as sentences and symbols as words. */
  readonly aloud: boolean
  /** The number of revealed hints for the failed check. */
  readonly hints: number
  /**
   * Whether to show only a count of the checks that passed before the failure. Up to three such checks are
   * always listed by name.
   */
  readonly brief: boolean
  /** Whether the exercise's name and the checks that passed have already been printed. */
  readonly isContinued?: boolean
  /** Whether to suggest keys, as on an interactive screen, instead of shell commands. */
  readonly keys: boolean
  /** The exercise, which is used to link to its lesson and to list what passing the checks does not prove. */
  readonly exercise: Exercise | null
  /** The file that was checked, unless it is the learner's answer. */
  readonly file?: string | undefined
  /** The course's lessons, in which a section that a check names is looked up for its current heading. */
  readonly lessons?: readonly Lesson[]
  /** Whether the learner has passed only an earlier version of the checks. */
  readonly passedEarlier?: boolean
  /** The screen height. If set, a failure's diagram is fitted to the first page. */
  readonly height?: number
  /** The width for diagrams and code, which may exceed that of the text. */
  readonly codeWidth?: number
  /** Whether to leave out the learner's code and state, because other people will read the report. */
  readonly hidesCode?: boolean
  readonly hidesPoints?: boolean
  /** Whether private checks are left out. The exercise also tells that, if there is one. */
  readonly hasPrivate?: boolean
  /** The suggested next steps after a pass, shown directly below the result. */
  readonly offers?: readonly Line[]
  /** The suggested next steps, worded by the caller. */
  readonly next: readonly Line[]
}

/** The width below which there is no room for a label column. */
const NARROW = 48

/**
 * Renders text with a label. The label gets its own column if there is room, and becomes a prefix otherwise.
 */
export function renderLabelled(label: string, words: Line | null, options: ReportOptions): Line[] {
  if (words === null) return []
  const wide = options.width >= NARROW
  const head: Line = toned(
    'dim',
    wide ? lineText(padLine(plain(`  ${label}`), 13)) : label === '' ? '    ' : `  ${label}: `,
  )
  return wrapSpans(words, options.width, { first: head, rest: plain(wide ? ' '.repeat(13) : '    ') })
}

/** Renders a check's status symbol and name, wrapping the name instead of truncating it. */
export function checkLines(
  check: CheckResult,
  options: Pick<ReportOptions, 'width' | 'ascii' | 'aloud'>,
  nameTone: Tone = 'plain',
): Line[] {
  const [sign, tone] = SIGNS[check.verdict]
  return wrapSpans(toned(nameTone, say(check.name)), options.width, {
    first: [{ text: `${mark(sign, options)} `, tone }],
    rest: plain('  '),
  })
}

const SIGNS: { readonly [verdict in CheckResult['verdict']]: readonly [string, Tone] } = {
  passed: ['✓', 'good'],
  failed: ['✗', 'bad'],
  gaveUp: ['…', 'warn'],
  error: ['✗', 'bad'],
  skipped: ['·', 'dim'],
}

export function mark(sign: string, options: Pick<ReportOptions, 'ascii' | 'aloud'>): string {
  if (options.aloud)
    return { '✓': t('Passed:'), '✗': t('Failed:'), '…': t('Gave up:'), '·': t('Not reached:') }[sign] ?? sign
  if (!options.ascii) return sign
  return { '✓': '+', '✗': 'x', '…': '~', '·': '-' }[sign] ?? sign
}
