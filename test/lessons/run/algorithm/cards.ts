/** Builds small lessons around an algorithm card. */
import { algorithmLines } from '../../../../src/core/base/views/algorithm.ts'
import type { SessionInput } from '../../../../src/core/scenario/session.ts'
import { algorithmsOf } from '../../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { recordFigure } from '../../../../src/lessons/run/figure/recordFigure.ts'

export function sourceWith(card: string, commands: readonly string[] = []): string {
  const figure = commands.length === 0 ? '' : `\n\`\`\`scenario id=run\n${commands.join('\n')}\n\`\`\`\n`
  return `---\ntitle: T\nunit: U\n---\n\n${card}\n${figure}`
}

/** Lists each step's lines as `TEXT @NODES !DECISIVE`. */
export function litTexts(
  input: SessionInput,
  card: string,
  commands: readonly string[],
  ...setting: string[]
): string[][] {
  const lesson = parseLesson('07-t.md', sourceWith(card, commands))
  const lines = algorithmLines(algorithmsOf(lesson)[0].algorithm)
  const cell = cellsOf(lesson).find((one) => one.kind === 'scenario')!
  const names = (mark: string, nodes: readonly string[]) => (nodes.length === 0 ? '' : ` ${mark}${nodes}`)
  return recordFigure(lesson, cell, setting, input)
    .steps.slice(1)
    .map(({ lit }) =>
      lit!.map(({ line, nodes, decisive }) => lines[line].text + names('@', nodes) + names('!', decisive)),
    )
}

/** Covers only the normal case of two-phase commit, in few words. */
export const COMMIT_CARD = `\`\`\`algorithm id=card protocol=two-phase-commit
# Title: 2PC
On PREPARE   | on.prepare
  repeat     | send vote, no write
  lock
  log        | write phase:phase=prepared
  fsync      | sync, rule.forceVote
  vote       | send vote:yes=true
To decide    | on.vote, write decision, send decision
  record     | write decision:value=commit
  announce   | send decision
On a decision | on.decision
  ignore     | nothing
\`\`\``
