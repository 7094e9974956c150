/** Finds the figure whose diagram a challenge borrows. */
import type { ShowItem } from '../../../core/draw/shown/selection.ts'
import { figureText } from '../../format/figure/figureSpec.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import { parseShow } from '../../format/figure/parseShow.ts'
import {
  type ChallengeCell,
  cellsOf,
  chainTo,
  type Lesson,
  type RunCell,
  type ScenarioCell,
} from '../../format/lesson.ts'
import { withoutEvidence } from '../../format/structure/evidence.ts'
import { cellsUsing, clustersIn } from '../cellChanges.ts'
import type { PuzzleLook } from './puzzle.ts'

/** Takes the nearest figure of the same protocol that draws its messages downward, if there is one. */
export function borrowedLook(challenge: ChallengeCell, lesson: Lesson): PuzzleLook | undefined {
  const ids = cellsOf(lesson).map(({ id }) => id)
  const distance = ({ id }: ScenarioCell): number => Math.abs(ids.indexOf(id) - ids.indexOf(challenge.id))
  const [figure] = cellsUsing(withoutEvidence(lesson), clustersIn(challenge).at(-1) ?? '')
    .filter((one) => isDrawnDown(one) && sharesNodes(challenge, chainTo(lesson, one)))
    .sort((a, b) => distance(a) - distance(b))
  if (figure === undefined) return undefined
  const items = parseShow(figure).items.flatMap((item): ShowItem[] => {
    const { name, types, heading } = item
    if (types.length === 0) return [{ ...item, heading: heading && figureText(figure, heading) }]
    // Moves and hints use a message's own name, so another one may only add fields to it.
    return name === 'send' && heading?.startsWith(`${types[0]} {`) ? [item] : []
  })
  return { items, lanes: parseDraw(figure).lanes }
}

/** A figure of other nodes tells another story, in which the seats of a flight may be called a balance. */
function sharesNodes({ source }: ChallengeCell, figure: readonly RunCell[]): boolean {
  const nodesIn = (text: string): string[] =>
    (/^\s*cluster +\S+ +(.*\S)/m.exec(text)?.[1]?.split(/ +/) ?? []).filter((word) => !word.includes('='))
  const [own, theirs] = [nodesIn(source), figure.flatMap((cell) => nodesIn(cell.source))]
  return own.filter((name) => theirs.includes(name)).length >= own.length / 2
}

function isDrawnDown(figure: ScenarioCell): boolean {
  const { form } = parseDraw(figure)
  return form === null ? parseShow(figure).items.some(({ name }) => name === 'send') : form === 'down'
}
