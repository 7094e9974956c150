/** The template for a lesson about a protocol, with a sample run and, if possible, a proven claim. */

import { capitalize } from '../../../../src/core/base/text.ts'
import { narrate } from '../../../../src/core/draw/figure/narrate.ts'
import { isSearchedByDefault } from '../../../../src/core/world/property.ts'
import { playFigure } from '../../../../src/lessons/incident/experiments.ts'
import { newSession } from '../../../course/newSession.ts'
import { requestLines } from '../findProofs.ts'
import type { LessonProof } from '../lessonProof.ts'
import type { SearchRequest } from '../searchRequest.ts'
import { cardFromProtocol } from './cardFromProtocol.ts'
import { claimId } from './lesson.ts'

/** As many words as fit in a lesson's line. */
const LINE = /\S.{0,99}(?= |$)|\S+/g
const SETUP = '# Setup: The cluster starts, and any requests are on their way.'

export function lessonFromProtocol(
  title: string,
  { protocol, after }: SearchRequest,
  proof: LessonProof | null,
  exercises: readonly string[],
): string {
  const cluster = `cluster ${protocol.name}`
  const judged = protocol.properties.filter(isSearchedByDefault).map(({ name }) => name)
  const opening = [cluster, ...(after.length > 0 ? after : requestLines(protocol))]
  const cells = [
    cardFromProtocol(title, protocol, [...opening, 'run 500ms']),
    'First, an ordinary run:',
    cell('run', [
      '# Figure: An ordinary run',
      SETUP,
      ...opening,
      '',
      '#: The nodes run for half a second, and every message arrives.',
      'run 500ms',
      ...judged.slice(0, 3).map((name) => `check ${name}`),
      'show timeline',
    ]),
    ...(proof === null ? [] : proofCells(proof, cluster, claimId(title))),
  ]
  return `---
title: ${title}
unit: Tools
exercises: [${exercises.join(', ')}]
sources:${protocol.source ? `\n  - ${JSON.stringify(protocol.source)}` : ' []'}
---

Open with a real incident or a practical problem.
This lesson is about ${protocol.name}${protocol.says && `: ${protocol.says}`}.

\`\`\`predict id=prediction
What will happen?
- [ ] What most people expect :: Explain why this is wrong.
- [x] What happens :: Explain why.
\`\`\`

${cells.filter(Boolean).join('\n\n')}
`
}

function cell(id: string, lines: readonly string[]): string {
  return `\`\`\`scenario id=${id}\n${lines.join('\n')}\n----\n\`\`\``
}

function proofCells(
  { property, says, opening, search, flaws, isRandom, event }: LessonProof,
  cluster: string,
  id: string,
): readonly string[] {
  const flaw = flaws[0]!
  const faulty = [`${cluster} rule.${flaw.rule}=${flaw.name}`, ...opening]
  return [
    isRandom ? 'Next, a search by random runs:' : 'Next, a search of every schedule:',
    cell(event === null ? 'right' : `right occurs=${event}`, [
      `# Figure: The protocol satisfies ${property}`,
      cluster,
      ...opening,
      search,
    ]),
    `The same search finds a counterexample ${flaw.says === '' ? 'in a faulty variant' : `if ${flaw.says}`}:`,
    cell('wrong', [
      `# Figure: A faulty variant violates ${property}`,
      `# Controls: rule.${flaw.rule} "Follow the ${flaw.rule} rule"`,
      `# If correct: With the correct rule, ${isRandom ? 'none of these runs' : 'no schedule'} violates ${property}.`,
      SETUP,
      ...faulty,
      '',
      ...narration([...faulty, search]),
      search,
    ]),
    `\`\`\`claim id=${id} verdict=true holds=right:${property} mutant=wrong:${property}\n${sentence(says || `${property} holds`)}\n\`\`\``,
  ]
}

/** Writes out the sentences that the figure would derive, for the author to reword. */
function narration(commands: readonly string[]): string[] {
  const [first, ...steps] = playFigure(newSession(), '', commands).run.steps
  return steps.flatMap(({ at, facts }) =>
    (narrate(facts).match(LINE) ?? []).map((line, i) => `#${i === 0 ? at - first!.at : ''}: ${line}`),
  )
}

/** Capitalizes the text and ends it with a period. */
function sentence(text: string): string {
  return `${capitalize(text.replace(/\.$/, ''))}.`
}
