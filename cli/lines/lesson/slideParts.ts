/** Renders the two parts of a slide: its source (the commands or the question) and its result. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { sentences } from '../../../src/core/base/text/phrasing.ts'
import { type Line, lineText, plain, type Tone, toned, type View } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { lexBlocks } from '../../../src/core/draw/markdown/lexer.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { placeTokens } from '../../../src/core/draw/markdown/placeTokens.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { lineWidth, safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { type Cell, isNamed, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { feedbackOn } from '../../../src/lessons/format/problem/feedback.ts'
import { setupOf, shownCommands, shownSource } from '../../../src/lessons/format/setup.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { claimWords, VERDICT_TONES, VERDICT_WORDS } from '../../../src/lessons/run/claimWords.ts'
import { recordedOutput, recordedWords } from '../../../src/lessons/run/labOutput.ts'
import { wholeAlgorithmLines } from '../algorithm/wholeCard.ts'
import { controlLines } from '../figure/controlLines.ts'
import type { Figure } from '../figure/describeFigure.ts'
import { captionLines, panelAsWritten, situationLines } from '../figure/figureLines.ts'
import { blockLetters } from './blockLetters.ts'
import { inlineMarkdown } from './cellParts.ts'
import { listCode } from './codeListing.ts'
import { renderCommandLegend } from './commandLegend.ts'

/** The preferred text width. Longer lines are hard to read from a distance. */
export const TEXT_WIDTH = 60

/** A paragraph, diagram or list item. */
export interface Block {
  readonly lines: readonly Line[]
  /** Whether the block continues a list. If so, the blank line before it can be dropped to save space. */
  readonly isItem?: boolean
}

/** Renders Markdown with a block for each item of a bulleted list, so that the items can be spread out. */
export function proseBlocks(markdown: string, width: number): readonly Block[] {
  const tokens = placeTokens(markdown, lexBlocks(markdown))
  const starts = tokens.flatMap(({ token, parent, from }) =>
    token.type === 'list_item' && parent?.parent === null && /^[-*]/.test(token.raw) ? from : [],
  )
  const cuts = tokens.some(({ token }) => token.type === 'code') ? [0] : [0, ...starts]
  const parts = cuts.map((from, i) => markdown.slice(from, cuts[i + 1])).filter((part) => part.trim() !== '')
  return items(parts.map((part) => renderMarkdown(part, width)))
}

/** Renders a cell before its result is revealed. A figure shows its commands only if it has no caption. */
export function closedBlocks(cell: Cell, figure: Figure | null, width: number): readonly Block[] {
  const source = sourceBlocks(cell, width)
  if (figure !== null)
    return [
      { lines: captionLines(figure, width) },
      { lines: cell.kind === 'ts' ? [] : situationLines(figure, width) },
      { lines: controlLines(panelAsWritten(figure), width) },
      ...(figure.caption === null || cell.kind === 'ts' ? source : []),
    ]
  switch (cell.kind) {
    case 'lab':
      return isNamed(cell.id) ? [words(toned('dim', cell.id), width), ...source] : source
    case 'predict':
      return [
        ...source,
        ...items(
          shownOptions(cell).map(({ text }, i) => renderListItem(`${i + 1}`, inlineMarkdown(text), width)),
        ),
      ]
    case 'question':
      return [words(toned('dim', t('Interview question')), width), ...source]
    case 'claim':
      return [words(toned('dim', t('Is this true?')), width), ...source]
    case 'challenge': {
      const setup = cell.commands.map(({ text }) => text)
      return [...source, { lines: renderCommandLegend(setup, width) }]
    }
    default:
      return source
  }
}

/** Renders the part of a cell that stays on the screen with its result. */
export function sourceBlocks(cell: Cell, width: number): readonly Block[] {
  switch (cell.kind) {
    case 'scenario':
      return [...setupBlocks(cell, width), ...commands(shownCommands(cell), width)]
    case 'algorithm':
      return [{ lines: wholeAlgorithmLines(cell.algorithm, width) }]
    case 'lab':
      return commands(cell.commands, width)
    case 'ts':
      return [
        ...setupBlocks(cell, width),
        {
          lines: cell.isApp
            ? listCode(cell, width)
            : highlight(shownSource(cell), 'ts').flatMap((line) => hanging(line, width)),
        },
      ]
    case 'predict':
      return [
        { lines: strong(renderMarkdown(cell.question, width)) },
        ...(cell.generated ? [{ lines: renderView(cell.generated.version.picture, { width }) }] : []),
      ]
    case 'question':
      return [{ lines: strong(renderMarkdown(cell.question, width)) }]
    case 'claim':
      return [{ lines: strong(renderMarkdown(cell.statement, width)) }]
    case 'challenge':
      return [
        words(
          toned(
            'strong',
            cell.isUnlimited
              ? t('Challenge')
              : t('Break {property} in at most {n} steps', { property: cell.property, n: cell.steps }),
          ),
          width,
        ),
        { lines: renderMarkdown(cell.says, width) },
        ...commands(cell.commands, width),
      ]
  }
}

/** Renders a cell's output, answer, verdict or solution. Only block letters adapt to `height`. */
export function resultBlocks(state: CellState, width: number, height: number): readonly Block[] {
  const { cell, output, problem } = state
  if (state.status === 'idle' && problem !== null) return [words(toned('warn', problem), width)]
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      return [
        ...(output === null ? [] : [{ lines: renderView(output, { width }) }]),
        ...(problem === null ? [] : [words(toned('bad', say(problem)), width)]),
        ...(output === null && problem === null ? [words(plain(t('It ran without output.')), width)] : []),
      ]
    case 'algorithm':
      return []
    case 'lab': {
      const recorded = recordedOutput(cell)
      const lines = recorded === null ? [] : renderView(recorded, { width })
      return [words(toned('dim', recordedWords(cell)), width), { lines }]
    }
    case 'predict':
      return items(
        shownOptions(cell).map(({ text, right, ...option }, i) =>
          right
            ? [
                ...renderListItem('✓', withTone(inlineMarkdown(text), 'good'), width),
                ...feedbackOn(cell, option).flatMap((one) => renderListItem(' ', inlineMarkdown(one), width)),
              ]
            : renderListItem(`${i + 1}`, withTone(inlineMarkdown(text), 'dim'), width),
        ),
      )
    case 'question':
      return [{ lines: renderMarkdown(cell.answer, width) }]
    case 'claim': {
      const tone = VERDICT_TONES[cell.verdict]
      const verdict = state.status === 'done' ? t(VERDICT_WORDS[cell.verdict]) : t('Not proven by its cells.')
      const why = state.status === 'done' ? sentences(claimWords(cell)) : say(state.unproven.join('; '))
      const conclusion = state.status === 'done' ? cell.conclusion : undefined
      const lines =
        conclusion === undefined ? wrapSpans(plain(why), width) : renderMarkdown(conclusion, width)
      return [{ lines: largeLines(verdict, tone, width, height - lines.length - 1) }, { lines }]
    }
    case 'challenge':
      return [
        words(toned('strong', t('One solution')), width),
        { lines: cell.solution.flatMap((text) => commandLines(text, width)) },
        { lines: renderCommandLegend(cell.solution, width) },
      ]
  }
}

/** Returns the text of the line that names the nodes, for each timeline in a view. */
export function laneHeaders(view: View | null, width: number): readonly string[] {
  if (view?.kind === 'stack') return view.views.flatMap((one) => laneHeaders(one, width))
  if (view?.kind === 'verdict') return laneHeaders(view.picture, width)
  if (view?.kind !== 'timeline') return []
  const first = lineText(renderView(view, { width })[0] ?? [])
  // A timeline with too many nodes for the width is drawn as a list, which has no header.
  return view.lanes.every((lane) => first.includes(lane.slice(0, 3))) ? [first] : []
}

function setupBlocks(cell: RunCell, width: number): readonly Block[] {
  const setup = setupOf(cell)
  return setup === null ? [] : [words(inlineMarkdown(setup.says), width)]
}

function words(line: Line, width: number): Block {
  return { lines: wrapSpans(line, width) }
}

function commands(lines: readonly { readonly text: string }[], width: number): readonly Block[] {
  return items(lines.map(({ text }) => commandLines(text, width)))
}

export function commandLines(text: string, width: number): readonly Line[] {
  return hanging(toned('code', safeLine(text)), width)
}

function hanging(line: Line, width: number): readonly Line[] {
  return lineWidth(line) <= width ? [line] : wrapSpans(line, width, { first: [], rest: plain('  ') })
}

function items(all: readonly (readonly Line[])[]): readonly Block[] {
  return all.map((lines, i) => ({ lines, isItem: i > 0 }))
}

function renderListItem(sign: string, text: Line, width: number): readonly Line[] {
  return wrapSpans(text, width, { first: toned(text[0]?.tone ?? 'plain', `${sign}  `), rest: plain('   ') })
}

function strong(lines: readonly Line[]): readonly Line[] {
  return lines.map((line) => withTone(line, 'strong'))
}

function withTone(line: Line, tone: Tone): Line {
  return line.map((span) => ({ ...span, tone }))
}

/** Renders text in block letters, falling back to ordinary text. */
export function largeLines(words: string, tone: Tone, width: number, height: number): readonly Line[] {
  const large = blockLetters(words.replace(/[*`]/g, ''), width, height)
  return large === null
    ? wrapSpans(toned(tone, words), Math.min(width, TEXT_WIDTH))
    : large.map((row) => (row === '' ? [] : toned(tone, row)))
}
