/** Puts the names after `as` in a figure's `# Show:` and `# Draw:` into the language of its lesson. */
import type { Fact, FigureRun } from '../../../core/base/views/figure.ts'
import type { Scene } from '../../../core/base/views/scene.ts'
import { figureText } from '../../format/figure/figureSpec.ts'
import { parseShow } from '../../format/figure/parseShow.ts'
import type { RunCell } from '../../format/lesson.ts'

const renamed = new WeakMap<FigureRun, { readonly cell: RunCell; readonly run: FigureRun }>()

export function withShownNames(cell: RunCell, run: FigureRun): FigureRun {
  if (cell.figureSays === undefined || !(run.scenes[0]?.shown || run.spaceTime)) return run
  if (renamed.get(run)?.cell !== cell) renamed.set(run, { cell, run: rename(cell, run) })
  return renamed.get(run)!.run
}

function rename(cell: RunCell, run: FigureRun): FigureRun {
  const headings = parseShow(cell).items.map(({ heading }) => heading)
  const nameOf = (name: string): string => (headings.includes(name) ? figureText(cell, name) : name)
  const inScene = ({ nodes, shown, ...scene }: Scene): Scene => ({
    ...scene,
    nodes: nodes.map((node) => ({
      ...node,
      values: node.values.map((value) => ({ ...value, column: nameOf(value.column) })),
    })),
    ...(shown && { shown: { ...shown, log: shown.log && nameOf(shown.log) } }),
  })
  const inFact = (fact: Fact): Fact =>
    fact.verb === 'changes'
      ? { ...fact, values: { ...fact.values, column: nameOf(String(fact.values['column'])) } }
      : fact
  const steps = run.steps.map((step) => ({ ...step, facts: step.facts.map(inFact) }))
  const twin = run.twin && { twin: { ...run.twin, facts: run.twin.facts.map(inFact) } }
  const spaceTime = run.spaceTime && {
    ...run.spaceTime,
    arrows: run.spaceTime.arrows.map((one) =>
      one.phase ? { ...one, phase: figureText(cell, one.phase) } : one,
    ),
    notes: run.spaceTime.notes.map((one) =>
      one.name ? { ...one, name: { ...one.name, text: nameOf(one.name.text) } } : one,
    ),
  }
  return { ...run, ...twin, ...(spaceTime && { spaceTime }), scenes: run.scenes.map(inScene), steps }
}
