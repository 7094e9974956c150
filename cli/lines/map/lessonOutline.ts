/** Renders the parts of the map's preview that place a lesson: its sections, exercises and prerequisites. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine } from '../../../src/core/draw/wrap.ts'
import { countedCells, piecesOf, sectionOf, sectionsOf } from '../lesson/pieces.ts'
import type { MapItem } from './mapItems.ts'
import { numberOf, signOf, titleOf } from './mapLines.ts'
import { isDone, isInProgress } from './mapProgress.ts'

/** Returns the blocks that fit in `height` lines, each after an empty line. `all` is the whole map. */
export function lessonOutline(item: MapItem, all: readonly MapItem[], width: number, height: number): Line[] {
  if (item.kind !== 'lesson') return []
  const { lesson, progress } = item
  const listed = (items: readonly MapItem[]): Line[] =>
    items.map((one) => {
      const [sign, tone] = signOf(one)
      return [
        ...toned(tone, sign),
        ...plain(
          ` ${one.kind !== 'exercise' || one.exercise.stage ? `${numberOf(one)} ` : ''}${titleOf(one)}`,
        ),
      ]
    })
  const block = (title: string, lines: readonly Line[]): Line[] =>
    lines.length === 0 ? [] : [[], toned('dim', title), ...lines]
  const sections = sectionsOf(piecesOf(lesson)).filter(({ title }) => title !== '')
  const at = isInProgress(item) ? progress?.at : null
  const here = at ? sectionOf(at.focus ?? at.block, sections) : null
  const counted = countedCells(lesson)
  const outline = sections.map(({ title, pieces }): Line => {
    const cells = pieces.filter(({ id }) => counted.includes(id))
    if (title === here) return [...toned('warn', '◐'), ...plain(` ${title}`)]
    const isOver = isDone(item) || (cells.length > 0 && cells.every(({ id }) => progress?.done.includes(id)))
    return isOver
      ? [...toned('good', '✓'), ...toned('dim', ` ${title}`)]
      : [...toned('dim', '○'), ...plain(` ${title}`)]
  })
  const needs = block(
    t('Builds on'),
    listed(all.filter(({ kind, id }) => kind === 'lesson' && lesson.needs.includes(id))),
  )
  const own = all.filter((one) => one.kind === 'exercise' && one.lesson === lesson)
  const stages = all.filter((one) => one.kind === 'exercise' && one.after === lesson && !own.includes(one))
  const exercises = [
    ...block(own.length > 1 ? t('Exercises') : t('Exercise'), listed(own)),
    ...block(t('Then, in the final project'), listed(stages)),
  ]
  const place = block(t('You stopped at'), here === null ? [] : [plain(here)])
  const choices = [
    [...block(t('Sections'), outline), ...exercises, ...needs],
    [...block(t('Sections'), outline), ...needs],
    [...place, ...exercises, ...needs],
    [...place, ...needs],
    place,
  ]
  return (choices.find((lines) => lines.length <= height) ?? []).map((line) => cutLine(line, width))
}
