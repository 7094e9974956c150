/** The template for a short lesson about a protocol: a prediction, a figure and, if possible, a proven claim. */

import { capitalize } from '../../../../src/core/base/text/text.ts'
import { isSearchedByDefault } from '../../../../src/core/world/property.ts'
import { type Proof, requestLines } from '../findProofs.ts'
import { flawSetting } from '../flawedAnswers.ts'
import type { LessonProof, NoLessonProof } from '../lessonProof.ts'
import type { SearchRequest } from '../searchRequest.ts'
import { claimId } from './lesson.ts'

/** Limits a run by its steps, because some protocols take thousands of them in no time. */
const ORDINARY_STEPS = 20
const SETUP = '# Setup: The cluster starts, and any requests are on their way.'

/** `card` is the text of an algorithm card, or empty. */
export function lessonFromProtocol(
  title: string,
  request: SearchRequest,
  proof: LessonProof | NoLessonProof,
  exercises: readonly string[],
  card = '',
): string {
  const { name, says, source } = request.protocol
  const front = [
    `title: ${title}`,
    ...(exercises.length === 0 ? [] : [`exercises: [${exercises.join(', ')}]`]),
    ...(source ? ['sources:', `  - ${JSON.stringify(source)}`] : []),
  ]
  const blocks = [
    ['---', ...front, '---'].join('\n'),
    `TODO: Open with a real incident or a practical problem.\nThis lesson is about ${name}${says && `: ${says}`}.`,
    card,
    `\`\`\`predict id=prediction
TODO: Ask what will happen in the figure below.
- [ ] What most people expect :: TODO: Explain why this is wrong.
- [x] What happens :: TODO: Explain why.
\`\`\``,
    ...figureBlocks(title, request, proof),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

function figureBlocks(
  title: string,
  request: SearchRequest,
  proof: LessonProof | NoLessonProof,
): readonly string[] {
  const cluster = `cluster ${request.protocol.name}`
  if (!('why' in proof)) return provenBlocks(proof, cluster, claimId(title))
  return [proof.counterexample ? flawCell(proof.counterexample, cluster, []) : ordinaryCell(request, cluster)]
}

function cell(id: string, lines: readonly string[]): string {
  return `\`\`\`scenario id=${id}\n${lines.join('\n')}\n----\n\`\`\``
}

function ordinaryCell({ protocol, after }: SearchRequest, cluster: string): string {
  // The run may stop before the nodes come to rest.
  const judged = protocol.properties
    .filter((one) => isSearchedByDefault(one) && one.judge.kind !== 'atRest')
    .slice(0, 3)
  return cell('run', [
    '# Figure: An ordinary run',
    SETUP,
    cluster,
    ...(after.length > 0 ? after : requestLines(protocol)),
    '',
    `step ${ORDINARY_STEPS}`,
    ...judged.map(({ name }) => `check ${name}`),
    'show timeline',
  ])
}

/** The figure narrates its own steps until the author does. */
function flawCell(
  { property, opening, search, flaws }: Proof,
  cluster: string,
  controls: readonly string[],
): string {
  const flaw = flaws[0]!
  return cell('wrong', [
    `# Figure: ${capitalize(flaw.says) || `A faulty variant violates ${property}`}`,
    ...controls,
    SETUP,
    `${cluster} ${flawSetting(flaw)}`,
    ...opening,
    '',
    search,
  ])
}

function provenBlocks(proof: LessonProof, cluster: string, id: string): readonly string[] {
  const { property, says, opening, search, flaws, isRandom, event } = proof
  const { rule } = flaws[0]!
  return [
    flawCell(proof, cluster, [
      `# Controls: rule.${rule} "Fix the bug"`,
      `# If correct: With the correct rule, ${isRandom ? 'none of these runs' : 'no schedule'} violates ${property}.`,
    ]),
    `Without that bug, the same ${isRandom ? 'random runs find' : 'search finds'} no violation:`,
    cell(event === null ? 'right' : `right occurs=${event}`, [
      `# Figure: The protocol satisfies ${property}`,
      cluster,
      ...opening,
      search,
    ]),
    `\`\`\`claim id=${id} verdict=true holds=right:${property} mutant=wrong:${property}\n${sentence(says || `${property} holds`)}\n\`\`\``,
  ]
}

/** Capitalizes the text and ends it with a period. */
function sentence(text: string): string {
  return `${capitalize(text.replace(/\.$/, ''))}.`
}
