/** Renders a puzzle's position as text: each node's state, the learner's steps, and what the last one did. */
import { t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { cutLine, wrapSpans } from '../../src/core/draw/wrap.ts'
import type { PuzzlePosition } from '../../src/lessons/run/puzzle/puzzle.ts'
import { solvedWords, verdictWords } from '../../src/lessons/run/puzzle/solvedWords.ts'
import { networkLines, nodeLines } from './figure/sceneLines.ts'
import { wrapAfter } from './wrapAfter.ts'

export function positionLines({ scene, clients }: PuzzlePosition, width: number): Line[] {
  const clientLine = (name: string): Line => {
    const client = scene.clients.find((one) => one.name === name)
    const words = client === undefined ? '' : `${client.request}: ${client.reply ?? '…'}`
    return cutLine([...toned('strong', `  ${name}  `), ...toned('dim', words)], width)
  }
  return [
    ...networkLines({ ...scene, messages: [] }, 'stage', width),
    ...nodeLines(scene, width).flat(),
    ...clients.map(clientLine),
  ]
}

/** Returns the lines of each step. */
export function storyLines({ story }: PuzzlePosition, width: number): Line[][] {
  return story.map((text, i) => wrapAfter(toned('dim', `${i + 1}. `), plain(text), width))
}

export function statusLines(position: PuzzlePosition, width: number, tips: readonly Line[] = []): Line[] {
  const { done, says, story, isRevealed } = position
  if (done)
    return [
      ...(says === '' ? [] : wrapSpans(toned('strong', verdictWords(position)), width)),
      ...(isRevealed
        ? wrapSpans(plain(solvedWords(position)), width)
        : wrapAfter(toned('good', '✓ '), toned('good', solvedWords(position)), width)),
    ]
  return [
    ...wrapSpans(plain(story.at(-1) ?? t('Select a message to deliver it, or a timer to fire it.')), width),
    ...tips,
    ...(says === '' ? [] : wrapSpans(toned('warn', says), width)),
  ]
}
