/** States properties by what they mean, with their names after them. */

import { t, tn } from '../../../core/base/text/language.ts'
import { andList, commaList } from '../../../core/base/text/phrasing.ts'
import type { FigureProperty, FigureRun } from '../../../core/base/views/figure.ts'
import { meaningOf } from '../../../core/draw/figure/meaningOf.ts'

/** Of a longer list, a figure states only the first two properties, and folds the list away with its commands. */
const MAX_STATED = 3

export function propertyWords(properties: readonly FigureProperty[]): string {
  if (properties.length <= MAX_STATED) return andList(properties.map(meaningAndName))
  return withOthers(commaList(properties.slice(0, 2).map(meaningAndName)), properties.length - 2)
}

function withOthers(list: string, count: number): string {
  return tn(count, '{list} and {n} other property', '{list} and {n} other properties', { list })
}

/** States only the first property, without its name, so that a verdict takes one line. */
export function briefPropertyWords([first, ...others]: readonly FigureProperty[]): string {
  const meaning = meaningOf(first!)
  const words = meaning === '' ? first!.name : t('“{meaning}”', { meaning })
  const count = others.length
  return count === 0 ? words : withOthers(words, count)
}

/** Lists every property that a figure's cell checks, with its whole description. */
export function checkedProperties({ verdicts, checks }: Pick<FigureRun, 'verdicts' | 'checks'>): string[] {
  const all = [...verdicts.flatMap(({ properties }) => properties), ...checks]
  return [...new Set(all.map(meaningAndName))]
}

function meaningAndName(property: FigureProperty): string {
  const [meaning, { name }] = [meaningOf(property), property]
  return meaning === '' ? name : t('“{meaning}” ({name})', { meaning, name })
}
