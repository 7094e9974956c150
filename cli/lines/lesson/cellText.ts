/** Converts a cell to text that can be copied and shared. */

import type { View } from '../../../src/core/base/views/view.ts'
import { goldenText } from '../../../src/core/scenario/play.ts'
import { algorithmMarkdown } from '../../../src/lessons/format/algorithm/algorithmMarkdown.ts'
import { modelAnswer } from '../../../src/lessons/format/modelAnswer.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'

/**
 * Returns the cell's text. A runnable cell is exported as a scenario that includes the prompt lines entered
 * under the cell, so running the scenario reproduces the same state.
 */
export function cellText({ cell, output }: CellState, typed: readonly Exchange[]): string {
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      return scenarioText(cell.source, output, typed)
    case 'challenge': {
      const stage = cell.commands.map(({ text }) => text).join('\n')
      return `# ${cell.says.replaceAll('\n', '\n# ')}\n${scenarioText(stage, output, typed)}`
    }
    case 'predict':
      return [cell.question, '', ...shownOptions(cell).map(({ text }, i) => `${i + 1} ${text}`), ''].join(
        '\n',
      )
    case 'algorithm':
      return `${algorithmMarkdown(cell.algorithm)}\n`
    case 'lab':
      return `${cell.source}\n${cell.expected ? `----\n${cell.expected}\n` : ''}`
    case 'question':
      return `${cell.question}\n\n${modelAnswer(cell)}\n`
    case 'claim':
      return `${cell.id}: ${cell.statement.replace(/\s+/g, ' ')}\n`
  }
}

function scenarioText(source: string, output: View | null, typed: readonly Exchange[]): string {
  const played = typed.filter(({ problem }) => problem === null)
  const views = [output, ...played.map((one) => one.output)].flatMap((view) => view ?? [])
  const lines = [source, ...played.map(({ line }) => line)]
  return `${[...lines, ...(views.length > 0 ? ['----', goldenText(views)] : [])].join('\n')}\n`
}
