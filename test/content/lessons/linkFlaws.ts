/** Checks that the run behind each breakable line of a card fails, and that the line makes a difference in it. */
import { algorithmLines } from '../../../src/core/base/views/algorithm.ts'
import { worstVerdict } from '../../../src/core/base/views/figure.ts'
import { breakingFigures } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { algorithmsOf } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { settingKey } from '../../../src/lessons/format/figure/controls.ts'

export function linkFlaws(lesson, cells, variants): string[] {
  return algorithmsOf(lesson).flatMap((card) =>
    [...breakingFigures(lesson, card)].flatMap(([line, { id, setting }]) => {
      const run = variants.get(id)?.[settingKey(setting)] ?? cells.find(({ cell }) => cell.id === id).figure
      const decides = run.steps.some(({ lit = [] }) =>
        lit.some((one) => one.line === line && one.decisive.length > 0),
      )
      const flaws = [
        worstVerdict(run) !== 'broken' && 'violates nothing',
        !decides && 'has no step in which the line makes a difference',
      ]
      const { text } = algorithmLines(card.algorithm)[line]!
      return flaws.filter(Boolean).map((flaw) => `"${text}" opens ${id}, which ${flaw}`)
    }),
  )
}
