/** Compares the output of a `ts app` block with its recording, apart from what a better search may change. */
import { linesView, lineText, type View } from '../../../core/base/view.ts'
import { goldenText } from '../../../core/scenario/play.ts'

/** The numbers of states and of warnings in the headline of a pass. */
const COUNTS = /held in all [\d,]+ states?(?:, with \d+ warnings?)?(?=$|, but a violation was expected$)/
/** The table below a verdict: what was tried and assumed, the results, the warnings and any advice. */
const TABLE = /^(?:(?: {2}|! ).*(?:\n|$))+$/
/** Distinguishes a headline from the steps of a run, which may also begin with `✗`. */
const VERDICT = /^[✓?] |\b(?:is\sviolated|was\sexpected)\b/
/** The notes below a run begin with neither a headline's mark nor a table's indentation. */
const NOTES = /^[^✓✗? ]/

/**
 * Returns whether each check has the same verdict on the same invariants. `views` come from `showResult`. A recording
 * is only text, always in English, so each view must account for its next paragraphs, and any text that isn't
 * recognized is a difference.
 */
export function matchChecks(views: readonly View[], recording: string): boolean {
  const paragraphs = recording.split('\n\n')
  for (const view of views) {
    const recorded = paragraphs.shift()
    if (recorded === undefined || !matchParagraph(view, recorded)) return false
    if (view.kind === 'race' && NOTES.test(paragraphs[0] ?? '')) paragraphs.shift()
  }
  return paragraphs.length === 0
}

function matchParagraph(view: View, recorded: string): boolean {
  switch (view.kind) {
    case 'race':
      return !VERDICT.test(recorded)
    case 'table':
      return TABLE.test(recorded)
    case 'lines': {
      // Other counts can move the line breaks, so the headline is drawn again with the recorded ones.
      const counts = COUNTS.exec(recorded.replaceAll('\n', ' '))?.[0]
      const lines = view.lines.map((line) => lineText(line).replace(COUNTS, (own) => counts ?? own))
      return goldenText([linesView(...lines)]) === recorded
    }
    default:
      return false
  }
}
