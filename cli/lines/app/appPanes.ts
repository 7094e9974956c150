/** Renders the parts that an application's figure shares with a run by hand. */
import type { Frame } from '../../../src/core/base/app/playback.ts'
import type { RaceView } from '../../../src/core/base/app/raceView.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, linesView, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { beside, groupToFit, widest } from '../../../src/core/draw/pictures/cells.ts'
import { foldToFit } from '../../../src/core/draw/race/excerpt.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { cutLine, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'

const GAP = 3
const MIN_CODE_LINES = 3
const MAX_CODE_LINES = 7

export const MAX_WIDTH = 110

/** The picture keeps this many lines, even if the page then has to scroll. */
export const MIN_RACE_LINES = 4

/** Draws only the rows of a race, and folds those that don't fit. */
export function drawRows(view: RaceView, width: number, height = Infinity): Line[] {
  const rows = { ...view, files: [], explanation: [], conclusion: [] }
  return renderView(height === Infinity ? rows : foldToFit(rows, height, { width }), { width })
}

export function drawExplanation({ explanation, conclusion }: RaceView, width: number): Line[] {
  return renderView(linesView(...explanation, ...conclusion), { width })
}

/** Sets the tables side by side as far as they fit. If they need more than `height` lines, the changed ones come first. */
export function drawServers({ panels, waits }: Frame, width: number, height = Infinity): Line[] {
  const layOut = (shown: Frame['panels']): Line[] => {
    const blocks = shown.map(({ title, view, hasChanged }) => {
      const body = renderView(view, { width })
      const blockWidth = Math.min(width, Math.max(widest(body), textWidth(say(title)) + 6))
      return [drawRule(say(title), blockWidth, hasChanged ? 'accent' : 'dim'), ...body]
    })
    return groupToFit(blocks, widest, GAP, width).flatMap((group) => beside(group, GAP))
  }
  const waiting = waits.flatMap((text) => wrapSpans(toned('warn', `‖ ${say(text)}`), width))
  const inOrder = [...layOut(panels), ...waiting]
  if (inOrder.length <= height) return inOrder
  return [...waiting, ...layOut(panels.toSorted((a, b) => Number(b.hasChanged) - Number(a.hasChanged)))]
}

/** Numbers every line of the block, and marks the one that the step has run. */
export function drawSource(source: string, marked: number | null): Line[] {
  return highlight(source, 'ts').map((line, i) => [
    ...(i + 1 === marked ? toned('you', '▸') : plain(' ')),
    ...toned(i + 1 === marked ? 'you' : 'dim', `${String(i + 1).padStart(3)} `),
    ...line,
  ])
}

/** Shows the code around a line, under its request's name. Returns nothing if `room` has too few lines for that. */
export function drawExcerpt(
  source: string,
  actor: string | null,
  line: number | null,
  width: number,
  room: number,
): Line[] {
  const height = Math.min(MAX_CODE_LINES, room - 1)
  if (height < MIN_CODE_LINES) return []
  if (line === null) return padLines([], height + 1)
  const all = drawSource(source, line)
  const from = Math.max(0, Math.min(line - Math.ceil(height / 2), all.length - height))
  const excerpt = all.slice(from, from + height).map((one) => cutLine(one, width))
  return [drawRule(actor ?? t('Code'), width), ...padLines(excerpt, height)]
}

export function padLines(lines: readonly Line[], height: number): Line[] {
  return Array.from({ length: Math.max(height, lines.length) }, (_, i) => lines[i] ?? [])
}

export function drawRule(title: string, width: number, tone: Tone = 'dim'): Line {
  const rest = '─'.repeat(Math.max(0, width - textWidth(title) - 4))
  return cutLine([...toned('dim', '── '), ...toned(tone, title), ...toned('dim', ` ${rest}`)], width)
}

/** Puts a blank line between the parts that aren't empty. */
export function stackParts(...parts: readonly (readonly Line[])[]): Line[] {
  return parts.filter((part) => part.length > 0).flatMap((part, i) => (i === 0 ? part : [[], ...part]))
}
