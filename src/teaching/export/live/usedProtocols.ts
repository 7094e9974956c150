/** Finds the protocols that the cells of a notebook run. */
import { ignoreError } from '../../../core/base/errors.ts'
import { storyOf, TokenProblem } from '../../../core/run/trace/token.ts'
import { type Cell, chainTo, isRun, type Lesson } from '../../../lessons/format/lesson.ts'
import { clustersIn } from '../../../lessons/run/cellChanges.ts'

const REPLAY = /\breplay\s+([^\s;'"`]+)/g

/** Includes the protocols of the cells that `cell` continues, and those that only a token names. */
export function usedProtocols(notebook: Lesson, cell: Cell): readonly string[] {
  const chain = isRun(cell) ? chainTo(notebook, cell) : [cell]
  return chain.flatMap((one) => [...clustersIn(one), ...replayedIn(one)])
}

function replayedIn({ source }: Cell): readonly string[] {
  const traces = Array.from(source.matchAll(REPLAY), ([, token]) =>
    ignoreError(TokenProblem, () => storyOf(token!)),
  )
  return traces.flatMap((trace) => trace?.program ?? [])
}
