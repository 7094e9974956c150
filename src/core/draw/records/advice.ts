/** Marks the lines of an output that only its author can act on, so that a published notebook can leave them out. */
import type { Line, View } from '../../base/views/view.ts'

export function adviceView(lines: readonly Line[]): View {
  return { kind: 'lines', lines, advice: [...lines.keys()] }
}

export function adviceIn(view: View | null): Line[] {
  if (view?.kind === 'stack') return view.views.flatMap(adviceIn)
  return view?.kind === 'lines' ? view.lines.filter((_, i) => view.advice?.includes(i)) : []
}

/** Returns null if the view has nothing but advice. */
export function withoutAdvice(view: View | null): View | null {
  if (view?.kind === 'stack')
    return { ...view, views: view.views.flatMap((part) => withoutAdvice(part) ?? []) }
  if (view?.kind !== 'lines' || view.advice === undefined) return view
  const lines = view.lines.filter((_, i) => !view.advice!.includes(i))
  return lines.length === 0 ? null : { kind: 'lines', lines }
}
