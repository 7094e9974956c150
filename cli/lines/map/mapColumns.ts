/** Arranges the units of the course map in columns, with as much of each as there is room for. */
import { type Line, lineText, plain, toned } from '../../../src/core/base/views/view.ts'
import { meter } from '../../../src/core/draw/live/paintTiles.ts'
import { cutLine, justify, lineWidth, padLine, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { runsOfUnits } from '../../../src/lessons/format/lesson.ts'
import { markSelected } from '../panes.ts'
import { openingOf } from './itemDetail.ts'
import { type MapItem, questionOf, type Unit } from './mapItems.ts'
import { itemLine, titleOf } from './mapLines.ts'
import { isDone } from './mapProgress.ts'

export interface MapColumns {
  readonly columns: readonly (readonly Line[])[]
  readonly columnWidth: number
  /** The marked item's row in its column, or -1. */
  readonly markedRow: number
}

const MIN_COLUMN = 50
/** The widest name with which the texts beside the other units' names are aligned. */
const MAX_NAME = 24
/** The indentation of a lesson's title. */
const TITLE_COLUMN = 8

/** The levels of detail for the units that aren't open. The first that fits is used. */
const DETAILS = ['everything', 'lessons', 'nothing'] as const
type Detail = (typeof DETAILS)[number]

export interface MapPlan {
  readonly detail: Detail
  /** The units of each column. */
  readonly groups: readonly (readonly Unit[])[]
}

export interface MapSelection {
  readonly marked: MapItem | undefined
  /** An item of the unit that is open. */
  readonly opened: MapItem | undefined
  /** The item whose first sentence goes under it. */
  readonly teased: MapItem | undefined
}

/** The plan doesn't depend on the marked item, or the map would rearrange itself as the learner moves. */
export function planMap(
  items: readonly MapItem[],
  width: number,
  height: number,
  hasPreview: boolean,
): MapPlan {
  const units = runsOfUnits(items)
  const most = hasPreview ? Math.max(1, Math.floor(width / MIN_COLUMN)) : 1
  const plans = DETAILS.flatMap((detail) =>
    Array.from({ length: most }, (_, i) => ({ detail, groups: balanceColumns(units, detail, i + 1) })),
  )
  return (
    plans.find((plan) => plan.groups.every((group) => tallest(group, plan.detail) <= height)) ?? plans.at(-1)!
  )
}

/** Returns the items that have a row. The name of a unit that shows none stands for its first. */
export function selectableItems({ detail, groups }: MapPlan, opened: MapItem | undefined): MapItem[] {
  return groups.flat().flatMap((unit) => {
    const shown = opened !== undefined && unit.items.includes(opened) ? unit.items : shownItems(unit, detail)
    return shown.length > 0 ? shown : unit.items.slice(0, 1)
  })
}

export function mapColumns(
  { detail, groups }: MapPlan,
  { marked, opened, teased }: MapSelection,
  width: number,
): MapColumns {
  const units = groups.flat()
  const columnWidth = Math.floor(width / groups.length)
  const nameWidth = Math.min(MAX_NAME, Math.max(...units.map(({ name }) => textWidth(name))))
  const columns = groups.map((group) =>
    group.flatMap((unit, i): { readonly line: Line; readonly item?: MapItem }[] => {
      const isOpen = opened !== undefined && unit.items.includes(opened)
      const rows = (isOpen ? unit.items : shownItems(unit, detail)).flatMap((item) => {
        const line = [...plain(' '), ...itemLine(item, item === marked, columnWidth - 2)]
        const teaser = item === teased ? [{ line: teaserLine(item, columnWidth - 1) }] : []
        return [{ line: item === marked ? markSelected(line, columnWidth) : line, item }, ...teaser]
      })
      const hasGap = (isOpen || detail !== 'nothing') && i < group.length - 1
      const isMarked = rows.length === 0 && marked !== undefined && unit.items.includes(marked)
      const line = unitLine(unit, { detail, isOpen, isMarked, nameWidth }, columnWidth - 1)
      const heading = isMarked ? { line: markSelected(line, columnWidth), item: marked } : { line }
      return [heading, ...rows, ...(hasGap ? [{ line: [] }] : [])]
    }),
  )
  const rows = columns.map((column) => column.findIndex(({ item }) => item !== undefined && item === marked))
  return {
    columns: columns.map((one) => one.map(({ line }) => line)),
    columnWidth,
    markedRow: Math.max(...rows),
  }
}

function shownItems({ items }: Unit, detail: Detail): readonly MapItem[] {
  return detail === 'everything'
    ? items
    : items.filter(({ kind }) => detail === 'lessons' && kind === 'lesson')
}

function heightOf(unit: Unit, detail: Detail): number {
  return shownItems(unit, detail).length + (detail === 'nothing' ? 1 : 2)
}

/** Returns a column's height while its largest unit is open. A few rows may have to scroll. */
function tallest(group: readonly Unit[], detail: Detail): number {
  const opened = Math.max(0, ...group.map((unit) => unit.items.length - shownItems(unit, detail).length))
  return group.reduce((sum, unit) => sum + heightOf(unit, detail), Math.min(opened, 4) - 1)
}

/** Splits the units into at most `count` columns of similar height, without changing their order. */
function balanceColumns(units: readonly Unit[], detail: Detail, count: number): Unit[][] {
  const total = units.reduce((sum, unit) => sum + heightOf(unit, detail), 0)
  let above = 0
  const groups = Map.groupBy(units, (unit) => {
    const middle = above + heightOf(unit, detail) / 2
    above += heightOf(unit, detail)
    return Math.floor((middle * count) / total)
  })
  return groups.size === 0 ? [[]] : [...groups.values()]
}

function teaserLine(item: MapItem, width: number): Line {
  return cutLine(toned('dim', ' '.repeat(TITLE_COLUMN) + (openingOf(item)[0] ?? '')), width)
}

interface UnitLook {
  readonly detail: Detail
  readonly isOpen: boolean
  readonly isMarked: boolean
  readonly nameWidth: number
}

/** Renders a unit's name, its question or the titles that it hides, and once it is begun, how much is done. */
function unitLine(
  { name, items }: Unit,
  { detail, isOpen, isMarked, nameWidth }: UnitLook,
  width: number,
): Line {
  const lessons = items.filter(({ kind }) => kind === 'lesson')
  const counted = lessons.length > 0 ? lessons : items
  const done = counted.filter(isDone).length
  const progress = items.some((item) => item.progress !== null)
    ? [...meter(done / counted.length, 8, 'good'), ...toned('dim', ` ${done}/${counted.length}`)]
    : []
  const isClosed = !isOpen && detail === 'nothing'
  const sign = isMarked ? ' ▸ ' : detail !== 'nothing' ? ' ' : isOpen ? ' ▾ ' : ' › '
  const title = [...toned('dim', sign), ...toned(isClosed ? 'plain' : 'strong', `${name}  `)]
  const padded = padLine(title, Math.max(lineWidth(title), sign.length + nameWidth + 2))
  const room = width - lineWidth(progress) - 1
  const question = isOpen ? (questionOf(items) ?? '') : ''
  const aside = isClosed
    ? toned('dim', listTitles(lessons.map(titleOf), room - lineWidth(padded)))
    : toned('accent', lineWidth(padded) + textWidth(question) <= room ? question : '')
  return justify(cutLine(lineWidth(aside) === 0 ? title : [...padded, ...aside], room), progress, width)
}

/** Joins the titles, up to the last word that fits. */
function listTitles(titles: readonly string[], width: number): string {
  const all = titles.join(' · ')
  if (textWidth(all) <= width) return all
  const [start = []] = wrapSpans(plain(all), Math.max(2, width - 2))
  return `${lineText(start).replace(/ ·$/, '')} …`
}
