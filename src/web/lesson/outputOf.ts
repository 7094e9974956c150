/** Renders the result of a job with the same code as the export. */
import type { View } from '../../core/base/views/view.ts'
import { outputHtml } from '../../teaching/figure/describeRun.ts'
import { el } from '../page/element.ts'

export function outputOf(view: View | null, problem: string | null, title: string): readonly Element[] {
  return [...el('div', { innerHTML: outputHtml(view === null ? [] : [view], problem, title) }).children]
}
