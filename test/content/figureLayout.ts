/** Measures a lesson's figures on a terminal of 80 by 24, in the player and on the page, in the current language. */
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { brokenRulesOf } from '../../cli/lines/algorithm/figureCard.ts'
import { describeFigure } from '../../cli/lines/figure/describeFigure.ts'
import { narrationLines } from '../../cli/lines/figure/figureLines.ts'
import { pageLines, wholeLines } from '../../cli/lines/lesson/figureCell.ts'
import { t } from '../../src/core/base/text/language.ts'
import { worstVerdict } from '../../src/core/base/views/figure.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { meaningOf } from '../../src/core/draw/figure/meaningOf.ts'
import { breakingFigures, suggestedLine } from '../../src/lessons/format/algorithm/breakingFigures.ts'
import { withSwitches } from '../../src/lessons/format/algorithm/figureAlgorithm.ts'
import { initialSetting } from '../../src/lessons/format/figure/controls.ts'
import { figureNumbers } from '../../src/lessons/format/figure/figureNumbers.ts'
import { cellsOf, type Lesson, type ScenarioCell } from '../../src/lessons/format/lesson.ts'
import { mainLineOf } from '../../src/lessons/format/structure/mainLine.ts'
import { damageWords } from '../../src/lessons/run/figure/damageWords.ts'
import { allVerdicts } from '../../src/lessons/run/figure/figureWords.ts'
import { recordFigure } from '../../src/lessons/run/figure/recordFigure.ts'
import { type PlayedFigure, screenAt } from './figureFlaws.ts'

const [PAGE_WIDTH, HEIGHT] = [76, 20]
/** A line of a card: its bar if it is lit, and its number. Only a diagram's step has more spaces before it. */
const CARD_ROW = /^(?:[▌╎][ \d]{2}| [ \d]\d) +[^\s│┆●■○]/
/** A name such as `t1`, `tm1-1` or `1.2`. */
const IDENTIFIER = /\b[a-z]+\d[\w-]*|\b\d\.\d\b/g

export type Place = 'player' | 'page'

function mainCells(lesson: Lesson) {
  return mainLineOf(lesson.parts).flatMap((part) => (part.kind === 'cell' ? [part.cell] : []))
}

/** Records the figures of the main line as they are written. */
export function recordMainFigures(lesson: Lesson): PlayedFigure[] {
  return mainCells(lesson).flatMap((cell) => {
    if (cell.kind !== 'scenario' || !figureNumbers(lesson).has(cell.id)) return []
    const figure = describeFigure(lesson, cell)!
    return { figure, run: recordFigure(lesson, cell, initialSetting(figure.controls), SESSION_INPUT) }
  })
}

/** Records the run that each card of the main line offers to break. */
export function recordBrokenLines(lesson: Lesson): PlayedFigure[] {
  return mainCells(lesson).flatMap((card) => {
    const line = card.kind === 'algorithm' ? suggestedLine(lesson, card) : null
    if (card.kind !== 'algorithm' || line === null) return []
    const { id, setting } = breakingFigures(lesson, card).get(line)!
    const cell = cellsOf(lesson).find((one) => one.id === id) as ScenarioCell
    const figure = {
      ...describeFigure(lesson, cell)!,
      name: id,
      algorithm: withSwitches(card.algorithm, cell),
    }
    return { figure, run: recordFigure(lesson, cell, setting, SESSION_INPUT) }
  })
}

/** Returns the last step in the player, or the figure as the page shows it once it has been played. */
export function lastScreen(played: PlayedFigure, place: Place): string[] {
  const { figure, run } = played
  if (place === 'player') return screenAt(played, Math.max(0, run.steps.length - 1))
  const page = wholeLines(figure, run, PAGE_WIDTH, HEIGHT) ?? pageLines(figure, run, [], PAGE_WIDTH, HEIGHT)
  return page.lines.map(lineText)
}

export function isCut(screen: readonly string[]): boolean {
  return screen.some((row) => row.startsWith(`⋮ ${t('omitted')}`) || row.startsWith(`↑ ${t('more')}`))
}

export function layoutFlaws(played: PlayedFigure, place: Place): string[] {
  const screen = lastScreen(played, place)
  const flaws = [...crowdingFlaws(played, screen), ...verdictFlaws(played, screen)]
  if (place === 'player') flaws.push(...steppingFlaws(played))
  return flaws.map((flaw) => `${played.figure.name} in the ${place} ${flaw}:\n${screen.join('\n')}`)
}

/** The five layers are the caption, the switch or the broken line, the picture, the sentence and the verdict. */
function crowdingFlaws({ figure, run }: PlayedFigure, screen: readonly string[]): string[] {
  const quoted = screen.filter((row) => CARD_ROW.test(row))
  const breaksLine = brokenRulesOf(figure, run).length > 0
  const isIntact = !breaksLine && worstVerdict(run) !== 'broken'
  const tags = screen.filter((row) => row.endsWith(`[${t('off')}]`))
  const allowed = isIntact ? 3 : Number(breaksLine && figure.controls.length === 0 && tags.length === 1)
  return [
    ...(isFull(screen) ? ['has no blank row'] : []),
    ...(quoted.length > allowed ? [`quotes ${quoted.length} lines of its card`] : []),
    ...(screen.some((row) => /^\s*◆ \S+ \S+ \d/.test(row)) ? ['describes its other setting'] : []),
  ]
}

function isFull(screen: readonly string[]): boolean {
  return screen.length >= HEIGHT && screen.slice(0, HEIGHT).every((row) => row.trim() !== '')
}

function verdictFlaws({ figure, run }: PlayedFigure, screen: readonly string[]): string[] {
  const squeeze = (text: string): string => text.replace(/\s/g, '')
  const whole = squeeze(screen.join(''))
  const aboveVerdict = screen
    .slice(
      0,
      screen.findIndex((row) => row.startsWith('✗ ')),
    )
    .join('\n')
  return allVerdicts(run).flatMap((verdict) => {
    if (verdict.kind !== 'broken') return []
    const damage = damageWords(figure.cell, run, verdict)
    if (damage === null || !whole.includes(squeeze(`✗ ${damage}`))) return 'names no damage'
    if (whole.includes(squeeze(`“${meaningOf(verdict.properties[0]!)}”`)))
      return 'quotes the violated property'
    const unseen = (damage.match(IDENTIFIER) ?? []).filter((name) => !aboveVerdict.includes(name))
    return unseen.map((name) => `names ${name}, which it doesn't show`)
  })
}

function steppingFlaws(played: PlayedFigure): string[] {
  const { figure, run } = played
  const screens = run.steps.map((_, step) => screenAt(played, step))
  const rows = screens.map((screen, step) =>
    screen.lastIndexOf(lineText(narrationLines(figure, run, step, 78)[0]!)),
  )
  return [
    ...(screens.some(isFull) ? ['has a step without a blank row'] : []),
    ...(new Set(rows).size > 1 ? [`moves its sentence between the rows ${rows.join(' ')}`] : []),
    ...(rows.some((row) => row < 0 || row >= HEIGHT) ? ['has its sentence off the screen'] : []),
  ]
}
