/** Shows the warnings of a notebook's commands, as the prompt does. A lesson's recorded output omits them. */

import type { View } from '../../core/base/views/view.ts'
import { unchangedNote } from '../../core/run/passNotes.ts'
import { type Setting, settingKey, settingsOf } from '../format/figure/controls.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import type { Lesson, ScenarioCell } from '../format/lesson.ts'
import type { Expectation } from './expectations.ts'
import { expectationsOf } from './expectations.ts'
import { hasOnlyIncidentalVerdicts } from './figure/openedTrial.ts'
import type { PlayedCell } from './figure/playCell.ts'

const SIGN = '! '

const UNEXPECTED_VIOLATION = '"# Expect:" says held, but there is a violation'
const MISSING_VIOLATION = '"# Expect:" says violated, but no violation was found'
export const NOTHING_CHECKED = '"# Expect:" states a verdict, but the cell has no explore, fuzz or check'

/** A cell that has been played under one setting of its controls. */
export interface PlayedSetting extends Pick<PlayedCell, 'commands'> {
  readonly cell: ScenarioCell
  readonly setting: Setting
}

export function withWarningViews<T extends { readonly views: readonly View[] }>(
  result: T,
  { isNotebook }: Lesson,
  played: PlayedSetting,
): T {
  if (!isNotebook) return result
  const views = [...unmetExpectation(played), ...cellWarnings(played)].map(
    (message): View => ({
      kind: 'lines',
      lines: [
        [
          { text: SIGN, tone: 'warn' },
          { text: message, tone: 'warn' },
        ],
      ],
    }),
  )
  return { ...result, views: [...result.views, ...views] }
}

export function isWarningView(view: View): boolean {
  return view.kind === 'lines' && view.lines[0]?.[0]?.text.startsWith(SIGN) === true
}

/** Returns the warnings among a figure's views that are about a verdict other than the expected one. */
export function wrongVerdictsIn(views: readonly View[]): string[] {
  const texts = views
    .flatMap((view) => (view.kind === 'lines' ? view.lines.flat() : []))
    .map(({ text }) => text)
  return [UNEXPECTED_VIOLATION, MISSING_VIOLATION].filter((one) => texts.includes(one))
}

export function cellWarnings(played: PlayedSetting): string[] {
  const ofCommands = played.commands.flatMap(({ result: { warnings = [], cautions = [] } }) => [
    ...warnings.map(({ message }) => message),
    ...cautions,
  ])
  const all = [...new Set([...ofCommands, ...untestedParts(played)])]
  const properties = played.commands.flatMap(({ result }) => result.verdicts.map(({ property }) => property))
  // The reader of an opened trial sees no verdicts, so a warning about one would only confuse.
  if (hasOnlyIncidentalVerdicts(played.cell, played.commands))
    return all.filter((message) => !properties.some((name) => message.includes(name)))
  if (!expectsViolation(played.cell)) return all
  // The violation shows that the invariant's inputs can change, and a fix may well prevent just that.
  const needless = statedFor(played) === 'held' ? properties.map((name) => unchangedNote(name).text) : []
  return all.filter((message) => !needless.includes(message))
}

function expectsViolation(cell: ScenarioCell): boolean {
  const expectations = expectationsOf(cell)
  return typeof expectations !== 'string' && expectations.some(({ verdict }) => verdict === 'violated')
}

export function statedFor({ cell, setting }: Omit<PlayedSetting, 'commands'>): Expectation['verdict'] {
  const expectations = expectationsOf(cell)
  if (typeof expectations === 'string') return null
  return expectations.find((one) => settingKey(one.setting) === settingKey(setting))?.verdict ?? null
}

function unmetExpectation({ cell, setting, commands }: PlayedSetting): string[] {
  const expectations = expectationsOf(cell)
  if (typeof expectations === 'string') return [expectations]
  const stated = statedFor({ cell, setting })
  const kinds = commands.flatMap(({ result }) => result.verdicts.map(({ kind }) => kind))
  if (stated !== null && kinds.length === 0 && commands.length === cell.commands.length)
    return [NOTHING_CHECKED]
  if (stated === 'held' && kinds.includes('broken')) return [UNEXPECTED_VIOLATION]
  if (
    stated === 'violated' &&
    commands.length === cell.commands.length &&
    kinds.every((kind) => kind === 'held')
  )
    return [MISSING_VIOLATION]
  return []
}

/** A forgotten request or fault leaves no trace in a pass, but it would also hide the bug of a broken version. */
function untestedParts({ cell, commands }: PlayedSetting): string[] {
  const expectations = expectationsOf(cell)
  if (typeof expectations === 'string') return []
  const searches = commands.filter(
    ({ words, model }) =>
      ['explore', 'fuzz'].includes(words[0]!) && (model?.protocol.strict || model?.protocol.inNotebook),
  )
  const verdicts = searches.flatMap(({ result }) => result.verdicts)
  const isTest = verdicts.length > 0 || expectations[0]?.verdict !== null
  if (isTest && expectations.length < settingsOf(figureSpecOf(cell).controls).length)
    return ['"run" tests only one setting; give "# Expect:" one word for each, as in violated|held']
  if (expectsViolation(cell) || verdicts.length === 0 || verdicts.some(({ kind }) => kind !== 'held'))
    return []
  return [
    'nothing shows that this search can fail; add a "# Controls:" switch for the bug, and "# Expect: violated|held"',
  ]
}
