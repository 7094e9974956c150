/** Judges the result of a `ts app` block as a test, with the lines of the notebook's file. */
import { type AppResult, isExpected, type PlacedText } from '../../core/base/app/appResult.ts'
import { say } from '../../core/base/text/language.ts'
import { joined } from '../../core/base/text/localizableText.ts'
import { describeVerdict } from '../../core/draw/race/resultView.ts'
import type { Lesson, TypeScriptCell } from '../format/lesson.ts'
import { type CellState, viewsOf } from '../run/cellState.ts'
import { compareRecording, type TestResult } from './testCell.ts'

/** Returns one result for each check, or a single one if the block has run none. */
export function testAppCell(notebook: Lesson, cell: TypeScriptCell, state: CellState): TestResult[] {
  const { checks, output, problem, shortProblem, problemLine = 0 } = state
  if (checks === undefined || checks.length === 0) {
    const says = [say(shortProblem ?? problem ?? '')]
    const outcome = checks === undefined ? 'invalid' : 'failed'
    return [{ outcome, line: cell.line + problemLine, setting: '', says, warnings: [] }]
  }
  const results = checks.map((check) => testCheck(notebook, cell, check))
  const last = results.at(-1)!
  const { warnings, advice } = compareRecording(notebook, cell, viewsOf(output))
  return results.with(-1, {
    ...last,
    warnings: [...last.warnings, ...warnings],
    assumptions: [...(last.assumptions ?? []), ...advice],
  })
}

function testCheck(notebook: Lesson, cell: TypeScriptCell, check: AppResult): TestResult {
  const { name, place, verdict } = check
  const headline = say(joined([name, describeVerdict(check)], ': '))
  const result = { line: cell.line + (place?.line ?? 0), setting: '', says: [headline], warnings: [] }
  const outcome = isExpected(check) ? 'passed' : 'failed'
  const locate = ({ text, place }: PlacedText): string =>
    place === null ? say(text) : `${notebook.file}:${cell.line + place.line}: ${say(text)}`
  switch (verdict.kind) {
    case 'held':
      return {
        ...result,
        outcome,
        warnings: verdict.warnings.map(locate),
        assumptions: verdict.assumptions.length === 0 ? [] : [say(joined(verdict.assumptions, '; '))],
      }
    case 'violated':
      return { ...result, outcome }
    case 'gaveUp':
      return {
        ...result,
        outcome: 'gaveUp',
        says: [headline, ...(verdict.gaps ?? []).map(locate), ...verdict.advice.map((text) => say(text))],
      }
    case 'error': {
      const line = verdict.place === null ? result.line : cell.line + verdict.place.line
      return { ...result, outcome: 'invalid', line, says: [headline, say(verdict.text)] }
    }
  }
}
