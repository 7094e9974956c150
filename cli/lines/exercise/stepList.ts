/** Renders the steps that a failure lists, and the names of the functions that one of them ran. */
import { t } from '../../../src/core/base/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { cutLine, justify, lineWidth, padLine, textWidth } from '../../../src/core/draw/wrap.ts'
import { type ListedStep, listedSteps, listHeading } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { ListedFunction } from '../../../src/lessons/code/stepCode.ts'
import { packLines } from '../panes.ts'

/** A page with fewer rows than this shows only so many steps at a time. */
const SHORT_PAGE = { rows: 26, steps: 3 }

interface ScreenList {
  readonly all: readonly ListedStep[]
  readonly visible: readonly ListedStep[]
  /** The step whose handler the panes show. */
  readonly current: number | undefined
}

/** Returns the list of a page of this height, scrolled so that the step `at` is visible. */
export function screenList(check: CheckResult, at: number, height: number): ScreenList {
  const all = listedSteps(check)
  const current = check.scene?.steps[at - check.scene.first]?.handler?.step
  const size = height < SHORT_PAGE.rows ? SHORT_PAGE.steps : all.length
  const end = Math.max(size, all.findIndex(({ step }) => step === current) + 1)
  return { all, visible: all.slice(end - size, end), current }
}

/** Renders a row for each step, and points at the `current` one. */
export function listRows(listed: readonly ListedStep[], width: number, current?: number): Line[] {
  const table = listed.map(({ step, node, name }) => [t('step {step}', { step }), node, name])
  const widthOf = (column: number): number => Math.max(...table.map((row) => textWidth(row[column]!))) + 2
  return listed.map(({ step, did }, i) => {
    const tone = step === current ? 'you' : 'plain'
    const cells = table[i]!.flatMap((text, column) => padLine(toned(tone, text), widthOf(column)))
    return cutLine([...toned(tone, step === current ? '▸ ' : '  '), ...cells, ...toned('dim', did)], width)
  })
}

/** Renders the screen's list, which shrinks to one line if it needs more than `rows`. */
export function listLines(
  check: CheckResult,
  { all, visible, current }: ScreenList,
  width: number,
  rows: number,
): Line[] {
  if (all.length === 0) return []
  const next = all.some(({ step }) => step !== current) ? t('v: next') : ''
  const withKey = (line: Line, key: string): Line =>
    justify(cutLine(line, width - textWidth(key) - 1), toned('code', key), width)
  const key = visible.length < all.length ? t('v: next of {n}', { n: all.length }) : next
  if (rows > visible.length)
    return [withKey(toned('dim', `  ${listHeading(check, all)}`), key), ...listRows(visible, width, current)]
  const inOneLine = (steps: readonly ListedStep[]): Line => [
    ...toned('dim', `  ${t('Your steps')}`),
    ...steps.flatMap(({ step, name }) =>
      step === current ? toned('you', ` ▸${step} ${name}`) : plain(`  ${step} ${name}`),
    ),
  ]
  const whole = inOneLine(all)
  return [
    lineWidth(whole) + textWidth(next) < width ? withKey(whole, next) : withKey(inOneLine(visible), key),
  ]
}

/** Names the functions, and highlights the `open` ones. If they need more than `rows`, the rest are counted. */
export function functionLines(
  all: readonly ListedFunction[],
  open: readonly ListedFunction[],
  width: number,
  rows: number,
): Line[] {
  const label = toned('code', `  ${t('Tab opens')}  `)
  const names = all.map((one) => (open.includes(one) ? toned('you', `▸${one.name}`) : plain(` ${one.name}`)))
  const pack = (count: number): Line[] => {
    const rest = count < all.length ? [toned('dim', ` +${all.length - count}`)] : []
    return packLines([...names.slice(0, count), ...rest], plain(' '), width - lineWidth(label))
  }
  let count = all.length
  while (count > 1 && pack(count).length > rows) count--
  return pack(count).map((line, i) =>
    cutLine([...padLine(i === 0 ? label : [], lineWidth(label)), ...line], width),
  )
}
