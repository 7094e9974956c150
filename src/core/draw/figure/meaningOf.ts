/** States what a property means, in the current language. */

import { say } from '../../base/text/language.ts'
import type { FigureProperty } from '../../base/views/figure.ts'

/** A description may open with a title, as in `Agreement: no two…`, which the name replaces. */
export function meaningOf({ says }: Pick<FigureProperty, 'says'>): string {
  return say(says)
    .replace(/^(?:\p{Lu}[^:;]{0,40}: |[^：；，]{1,20}：)/u, '')
    .replace(/[.。]$/, '')
}
