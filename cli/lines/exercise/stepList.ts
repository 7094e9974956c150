/** Renders the steps that a failure lists, and the names of the functions that one of them ran. */
import { t } from '../../../src/core/base/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { cutLine, justify, lineWidth, padLine, textWidth } from '../../../src/core/draw/wrap.ts'
import { type ListedStep, listedSteps, listHeading } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { ListedFunction } from '../../../src/lessons/code/stepCode.ts'
import { packLines } from '../panes.ts'

/** A page with fewer rows than this lists only so many steps. */
const SHORT_PAGE = { rows: 26, steps: 3 }

/** Returns the steps that a page of this height lists. */
export function listedOnPage(check: CheckResult, height: number): ListedStep[] {
  return listedSteps(check, height < SHORT_PAGE.rows ? SHORT_PAGE.steps : undefined)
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
  listed: readonly ListedStep[],
  at: number,
  width: number,
  rows: number,
): Line[] {
  if (listed.length === 0) return []
  const current = check.scene?.steps[at - check.scene.first]?.handler?.step
  const key = toned('code', listed.some(({ step }) => step !== current) ? t('v: next') : '')
  const withKey = (line: Line): Line => justify(cutLine(line, width - lineWidth(key) - 1), key, width)
  if (rows > listed.length)
    return [withKey(toned('dim', `  ${listHeading(check, listed)}`)), ...listRows(listed, width, current)]
  const names = listed.flatMap(({ step, name }) =>
    step === current ? toned('you', ` ▸${step} ${name}`) : plain(`  ${step} ${name}`),
  )
  return [withKey([...toned('dim', `  ${t('Your steps')}`), ...names])]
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
