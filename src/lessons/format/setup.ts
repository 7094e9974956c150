/** Separates the setup of a cell, which readers see as one sentence, from the commands that make its point. */
import { withoutFigureComments } from './figure/figureComments.ts'
import type { RunCell, ScenarioCell } from './lesson.ts'

export interface Setup {
  /** The situation that the setup creates, in one sentence. */
  readonly says: string
  /** The folded lines of the cell's source, and the lines that follow them. */
  readonly source: string
  readonly rest: string
  /** The number of folded commands, or of lines of TypeScript. */
  readonly length: number
}

/** Matches a first line `# Setup: SENTENCE`, the lines up to the first blank one, and the rest. */
const SETUP = /^(?:#|\/\/) Setup: +(\S.*)((?:\n *\S.*)+)(?: *\n)*([\s\S]*)$/

/** Starts a further `# Setup:` line, which continues the sentence. */
const CONTINUATION = /(?<=^(?:(?:#|\/\/) Setup: .*\n)*(?:#|\/\/) Setup: .*)\n(?:#|\/\/) Setup: +/g

/** Returns the setup with its sentence translated, unless the cell is no longer the lesson's own. */
export function setupOf(cell: RunCell): Setup | null {
  const setup = untranslatedSetup(cell)
  if (setup === null || cell.own !== null) return setup
  return { ...setup, says: cell.setupSays ?? setup.says }
}

/** Returns the setup with the sentence that the cell's source has. */
export function untranslatedSetup({ kind, source: text }: RunCell): Setup | null {
  const joined = withoutFigureComments(text).replace(CONTINUATION, ' ')
  const [, says, folded = '', rest = ''] = SETUP.exec(joined) ?? []
  if (says === undefined) return null
  const source = folded.slice(1)
  const { length } = source.split('\n').filter((line) => kind === 'ts' || !/^ *#/.test(line))
  return { says, source, rest, length }
}

/** Returns the commands that follow the setup, or all of them if the cell has none. */
export function shownCommands(cell: ScenarioCell): ScenarioCell['commands'] {
  return cell.commands.slice(setupOf(cell)?.length ?? 0)
}

/** Returns the source that follows the setup, or all of it if the cell has none. */
export function shownSource(cell: RunCell): string {
  return setupOf(cell)?.rest ?? withoutFigureComments(cell.source)
}

/** Returns the lines of `shownSource`, each with its number in the whole source. */
export function numberShownLines(cell: RunCell): { readonly number: number; readonly text: string }[] {
  const all = cell.source.split('\n')
  let index = all.length
  // The hidden lines are at the top, apart from comments, so matching from the bottom can't mistake one for another.
  return shownSource(cell)
    .split('\n')
    .toReversed()
    .map((text) => {
      index = all.lastIndexOf(text, index - 1)
      return { number: index + 1, text }
    })
    .toReversed()
}
