/** Parses a fenced `flow` or `lanes` block. cli/manual/reference/lesson-format.md describes the syntax. */
import { attempt } from '../../base/errors.ts'
import type { Hue } from '../../base/views/scene.ts'
import type { LaneEvent, LaneSpan, SpansPicture } from '../../base/views/statePicture.ts'
import type { DeclaredDrawing, Flow, FlowArrow, FlowBox, FlowGroup, FlowLabel } from './declaredDrawing.ts'

/** A code block, as marked parses it. `lang` is everything after the opening fence. */
export interface Fence {
  readonly lang?: string | undefined
  readonly text: string
}

/** A mistake in a drawing, `line` lines below its opening fence. The message suggests a fix. */
export class DrawingProblem extends Error {
  override readonly name = 'DrawingProblem'
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message)
  }
}

interface Row {
  readonly text: string
  readonly line: number
}

/** Returns the translation of a label. */
type Translate = (text: string) => string

/** Begins the line that a translated lesson adds to a drawing, with pairs of original and translation as JSON. */
export const TRANSLATION = '# Translation: '

const HUES = new Map<string, Hue>([
  ...(['plain', 'good', 'warn', 'bad'] as const).map((hue) => [hue, hue] as const),
  ['down', 'bad'],
  ...['blue', 'teal', 'orange', 'purple'].map((color, i) => [color, `c${i}`] as const),
])
/** The limit on boxes, arrows and bars together, which keeps the layout fast. */
const MAX_PARTS = 80

/** Returns null for any other code block. Without an id and a caption, a block is code. */
export function parseDrawing({ lang = '', text }: Fence): DeclaredDrawing | null {
  const [, kind, id] = /^(flow|lanes)\s(?:.*\s)?id=(\S+)/.exec(lang) ?? []
  if (id === undefined || !/^# Figure:/m.test(text)) return null
  const all = text.split('\n').map((one, i) => ({ text: one.trim(), line: i + 1 }))
  const commentOf = (start: string): Row | undefined => {
    const row = all.findLast((one) => one.text.startsWith(start))
    return row && { ...row, text: row.text.slice(start.length).trim() }
  }
  const translations = new Map<string, string>(JSON.parse(commentOf(TRANSLATION)?.text ?? '[]'))
  const texts = new Set<string>()
  const translate: Translate = (original) => {
    if (/\p{L}/u.test(original)) texts.add(original)
    return translations.get(original) ?? original
  }
  const caption = commentOf('# Figure:')!
  if (caption.text === '')
    throw new DrawingProblem(caption.line, 'the caption is empty; write it after "Figure:"')
  const rows = all.filter((row) => row.text !== '' && !/^#(?: |$)/.test(row.text))
  if (rows.length === 0)
    throw new DrawingProblem(0, `the drawing ${id} is empty; add its rows below the caption`)
  if (rows.flatMap((row) => row.text.split('|')).length > MAX_PARTS)
    throw new DrawingProblem(0, `the drawing ${id} has more than ${MAX_PARTS} parts; split it in two`)
  return {
    id,
    number: /\sfigure=(\S+)$/.exec(lang)?.[1] ?? null,
    caption: translate(caption.text),
    picture:
      kind === 'flow'
        ? parseFlow(rows, translate)
        : parseLanes(rows, commentOf('# Axis:'), commentOf('# Axis title:')?.text, translate),
    texts: [...texts].map((original) => ({ original, shown: translate(original) })),
  }
}

/** Like `parseDrawing`, for a renderer, which shows a drawing that has a mistake as code. */
export function drawingIn(fence: Fence): DeclaredDrawing | null {
  return attempt(() => parseDrawing(fence), null)
}

/** Splits a label into its words, a leading `~`, and a trailing tone such as `{good}`. */
function parseLabel({ text, line }: Row): {
  words: string
  isFaint: boolean
  isDown: boolean
  hue: Hue | undefined
} {
  const [, tilde, words = '', tone] = /^(~?)(.*?)(?:\{([a-z]+)\})?$/s.exec(text.trim())!
  if (tone !== undefined && !HUES.has(tone))
    throw new DrawingProblem(line, `{${tone}} is not a tone; write one of ${[...HUES.keys()].join(', ')}`)
  return { words: words.trim(), isFaint: tilde === '~', isDown: tone === 'down', hue: HUES.get(tone ?? '') }
}

/** A box, with the name by which arrows and groups refer to it. */
interface NamedBox {
  readonly name: string
  readonly box: FlowBox
}

/** The boxes come first, and a line of dashes separates them from the arrows and groups. */
function parseFlow(rows: readonly Row[], translate: Translate): Flow {
  const divider = rows.findIndex(({ text }) => /^-{3,}$/.test(text))
  const hasDivider = divider >= 0
  const named = parseBoxes(hasDivider ? rows.slice(0, divider) : rows, hasDivider, translate)
  if (named.length === 0)
    throw new DrawingProblem(rows[0]!.line, 'a flow begins with its boxes, such as: a | b')

  const arrows: FlowArrow[] = []
  const groups: FlowGroup[] = []
  for (const { text, line } of hasDivider ? rows.slice(divider + 1) : []) {
    const [, ends = '', labelText = ''] = /^(.*?)(?::(?: (.*))?)?$/s.exec(text)!
    const label = parseFlowLabel({ text: labelText, line }, translate)
    const [, from, sign, to = ''] = /^(.+?) (->|<->|--|-x) (.+)$/.exec(ends) ?? []
    if (from === undefined) {
      groups.push({ ...label, members: parseMembers({ text: ends, line }, named, groups) })
      continue
    }
    const link = { from: findBox(from, named, line), to: findBox(to, named, line) }
    arrows.push({ ...label, ...link, sign: sign as FlowArrow['sign'] })
  }
  return { shape: 'flow', boxes: named.map(({ box }) => box), arrows, groups }
}

/** Parses rows such as `client | [db] Database / primary`. A box is named by its `[key]`, or else by its title. */
function parseBoxes(rows: readonly Row[], hasDivider: boolean, translate: Translate): NamedBox[] {
  return rows.flatMap(({ text, line }, row) =>
    text.split('|').flatMap((cell, column): NamedBox[] => {
      if (cell.trim() === '') return []
      if (!hasDivider && / <?-> /.test(cell))
        throw new DrawingProblem(line, 'this arrow is among the boxes; write a line ---- above the arrows')
      const [, key, label = ''] = /^(?:\[([^\]]+)\] +)?(.*)/s.exec(cell.trim())!
      const { words, isFaint, isDown, hue = 'plain' } = parseLabel({ text: label, line })
      const [title = '', ...details] = translate(words).split(' / ')
      const box = { title, details, hue, row, column, isNote: isFaint }
      return [
        { name: key ?? words.split(' / ')[0]!, box: isDown ? { ...box, title: `✗ ${title}`, isDown } : box },
      ]
    }),
  )
}

/** Parses the label of an arrow or a group, such as `**title** / detail / detail {good}`. */
function parseFlowLabel(row: Row, translate: Translate): FlowLabel {
  const { words, hue = 'plain' } = parseLabel(row)
  const [, title = '', rest = ''] = /^(?:\*\*(.+?)\*\*)?(?: \/ )?(.*)/s.exec(translate(words))!
  const lines = rest.trim() === '' ? [] : rest.trim().split(' / ')
  const details = lines.map((line) => line.replace(/\*\*(.+?)\*\*/g, '$1'))
  // A translation may put the bold words later. A line has only one weight, so all of it becomes the title.
  const hasLateTitle = title === '' && details[0] !== lines[0]
  return hasLateTitle ? { title: details[0]!, details: details.slice(1), hue } : { title, details, hue }
}

/** Returns the index of the only box with that name. */
function findBox(written: string, named: readonly NamedBox[], line: number): number {
  const name = written.trim()
  const names = named.map((one) => one.name)
  const index = names.indexOf(name)
  if (index < 0)
    throw new DrawingProblem(line, `no box is called "${name}"; write one of ${names.join(', ')}`)
  if (index !== names.lastIndexOf(name))
    throw new DrawingProblem(line, `two boxes are called "${name}"; rename one, as in: [other] ${name}`)
  return index
}

/** Parses a group such as `(a | b)`, and returns the indexes of its boxes. */
function parseMembers(
  { text, line }: Row,
  named: readonly NamedBox[],
  earlier: readonly FlowGroup[],
): number[] {
  if (!/^\(.+\)$/.test(text))
    throw new DrawingProblem(
      line,
      'this is not an arrow or a group; write "a -> b: LABEL" or "(a | b): LABEL"',
    )
  const names = text.slice(1, -1).split('|')
  const members = names.map((name) => findBox(name, named, line))
  const boxes = named.map(({ box }) => box)
  const outsider = enclosedBy(members, boxes).find((i) => !members.includes(i))
  if (outsider !== undefined)
    throw new DrawingProblem(
      line,
      `the group would enclose "${named[outsider]!.name}"; add that box, or move it`,
    )
  if (earlier.some((group) => group.members.some((i) => members.includes(i))))
    throw new DrawingProblem(line, 'a box can be in only one group; remove it from this one')
  return members
}

/** Returns the boxes in the smallest rectangle around the members. */
function enclosedBy(members: readonly number[], boxes: readonly FlowBox[]): number[] {
  const isBetween = (i: number, axis: 'row' | 'column'): boolean =>
    members.some((m) => boxes[m]![axis] <= boxes[i]![axis]) &&
    members.some((m) => boxes[m]![axis] >= boxes[i]![axis])
  return [...boxes.keys()].filter((i) => isBetween(i, 'row') && isBetween(i, 'column'))
}

/** A bar or an event. `to` equals `from` unless it is a bar that ends. */
interface LaneItem {
  readonly from: number
  readonly to: number
  readonly isBar: boolean
  readonly isOpen: boolean
  readonly isFaint: boolean
  readonly isDown: boolean
  readonly hue: Hue | undefined
  readonly text: string
}

/** Parses items such as `0-3 write | 4- read | 7 crash`. */
function parseItems({ text, line }: Row, translate: Translate): LaneItem[] {
  return text.split('|').map((item) => {
    const [, from, dash, to, label = ''] =
      /^(\d{1,9}(?:\.\d+)?)(-(\d{1,9}(?:\.\d+)?)?)?(?: +(.*))?$/.exec(item.trim()) ?? []
    if (from === undefined)
      throw new DrawingProblem(
        line,
        `"${item.trim()}" has no time; write "0-3 LABEL", "4- LABEL" or "7 LABEL"`,
      )
    if (Number(to) <= Number(from))
      throw new DrawingProblem(
        line,
        `the bar ${from}-${to} must end after it begins; write the smaller time first`,
      )
    const { words, ...look } = parseLabel({ text: label, line })
    return {
      from: Number(from),
      to: Number(to ?? from),
      isBar: dash !== undefined,
      isOpen: dash === '-',
      ...look,
      text: translate(words),
    }
  })
}

/** Lists the times in order. The axis is extended if an event or an open bar comes last, to make room for its label. */
function axisTimes(items: readonly LaneItem[], marks: readonly LaneItem[]): number[] {
  const times = [...new Set([...items, ...marks].flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const last = times.at(-1)!
  const startingLast = items.filter(({ from }) => from === last)
  if (startingLast.length === 0) return times
  const length = last - times[0]!
  if (length === 0) return [...times, last + 1]
  const extension = startingLast.some(({ isOpen }) => isOpen) ? length / 3 : length / 5
  return [...times, last + extension]
}

function parseLanes(
  rows: readonly Row[],
  axis: Row | undefined,
  axisTitle: string | undefined,
  translate: Translate,
): SpansPicture {
  const lanes = rows.map(({ text, line }) => {
    const [, name, items = ''] = /^(.*?): +(.*)/.exec(text) ?? []
    if (name === undefined)
      throw new DrawingProblem(line, 'a lane begins with its name, such as "ann: 0-3 LABEL"')
    return { name: translate(name.trim()), items: parseItems({ text: items, line }, translate) }
  })
  const marks = axis === undefined ? [] : parseItems(axis, translate)
  const timesMs = axisTimes(
    lanes.flatMap(({ items }) => items),
    marks,
  )
  const eventOf = ({ from, text, hue, isDown }: LaneItem): LaneEvent => ({
    at: timesMs.indexOf(from),
    text: isDown ? `✗ ${text}` : text,
    ...(hue && { hue }),
  })
  const spanOf = ({ from, to, text, hue, isFaint, isDown, isOpen }: LaneItem): LaneSpan => ({
    kind: isDown ? 'down' : isFaint ? 'fault' : 'holds',
    text,
    from: timesMs.indexOf(from),
    to: isOpen ? null : timesMs.indexOf(to),
    ...((hue || isFaint) && { hue: hue ?? 'plain' }),
  })
  return {
    shape: 'spans',
    timesMs,
    lanes: lanes.map(({ name, items }) => ({
      name,
      spans: items.filter(({ isBar }) => isBar).map(spanOf),
      events: items.filter(({ isBar }) => !isBar).map(eventOf),
    })),
    omitted: 0,
    violation: null,
    ...(axisTitle && { axisTitle: translate(axisTitle) }),
    marks: marks.map(eventOf).map((mark) => ({ ...mark, text: mark.text || String(timesMs[mark.at]) })),
  }
}
