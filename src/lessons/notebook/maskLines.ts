/** Replaces the lines of a notebook that the parser must not see, without changing the number of any line. */

import { lineExcess } from '../../core/base/formats/markdownLimits.ts'
import { say, t } from '../../core/base/text/language.ts'
import { codeBlocksIn } from '../../core/draw/markdown/lexer.ts'
import type { NotebookFacts, PartProblem } from '../format/lesson.ts'
import { isCell } from '../format/readCell.ts'
import { problemWords } from '../run/problemWords.ts'

export interface MaskedText extends Pick<NotebookFacts, 'problems' | 'pastedImages'> {
  readonly lines: readonly string[]
  /** The numbers of the lines that differ from the file's, counted from 1, and why a cell can't contain them. */
  readonly changed: readonly PartProblem[]
}

const PASTED_IMAGE = /data:image\/[\w+.-]+;base64,[\w+/=]+/g
/** Captures our side of a conflict, and then the base and their side with their markers. */
const CONFLICT =
  /^<{7} .*\n((?:(?![<|=]{7}).*\n)*)((?:\|{7} .*\n(?:(?![<=]{7}).*\n)*)?={7}\n(?:(?![<>]{7}).*\n)*>{7} .*)/gm

/** Matches the token of a trace, which may be longer than a line of prose can be. */
export const TOKEN = /(?<=^```scenario id=\S+\nreplay )[\w.-]+$/gm

export function maskLines(text: string): MaskedText {
  const lines = text.split('\n')
  const problems: PartProblem[] = []
  const changed: PartProblem[] = []
  const pastedImages: Record<string, string> = {}
  const replace = (problem: PartProblem): void => {
    lines[problem.line - 1] = problemMarkdown(problem)
    problems.push(problem)
  }
  const setAside = (image: string): string => {
    const address = `pasted-image-${Object.keys(pastedImages).length + 1}`
    pastedImages[address] = image
    return address
  }

  for (const [i, line] of text.replace(TOKEN, '').split('\n').entries()) {
    const excess = lineExcess(line)
    if (excess === null) continue
    const problem: PartProblem = { line: i + 1, reason: say(excess), kind: 'text' }
    changed.push(problem)
    lines[i] = line.replace(PASTED_IMAGE, setAside)
    if (lineExcess(lines[i]) !== null) replace(problem)
  }

  // Our side alone is valid Markdown, whereas the two together may close a fence twice.
  for (const { line, theirs, end } of conflictsIn(lines.join('\n'))) {
    const reason = t(
      'this merge conflict is unresolved, so only its first side is shown. Keep what you want of lines {line} to {end}, and delete the markers',
      { line, end },
    )
    lines.fill('', theirs - 1, end)
    replace({ line, reason, kind: 'conflict' })
    changed.push(problems.at(-1)!)
  }
  return { lines, problems, changed, pastedImages }
}

/** A listing may quote a conflict, which then hides nothing. */
function conflictsIn(
  text: string,
): { readonly line: number; readonly theirs: number; readonly end: number }[] {
  const found = [...text.matchAll(CONFLICT)]
  const listings =
    found.length === 0 ? [] : codeBlocksIn(text).filter((one) => !isCell(one.lang ?? '', one.text))
  const breaks = (part: string): number => part.split('\n').length - 1
  return found
    .filter(([whole]) => !listings.some((listing) => listing.text.includes(whole)))
    .map(({ 0: whole, 1: ours = '', index }) => {
      const line = breaks(text.slice(0, index)) + 1
      return { line, theirs: line + 1 + breaks(ours), end: line + breaks(whole) }
    })
}

/** Returns one line of Markdown. */
export function problemMarkdown(problem: PartProblem): string {
  return `**✗ ${problemWords(problem).replace(/[\\`*_<$&]/g, '\\$&')}**`
}
