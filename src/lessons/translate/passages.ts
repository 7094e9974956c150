/** Walks the translatable text of a lesson. Extraction and translation share the walk, so they can't disagree. */

import type { Token, Tokens } from 'marked'
import { currentLanguage, t } from '../../core/base/text/language.ts'
import type { Algorithm, AlgorithmLine } from '../../core/base/views/algorithm.ts'
import { drawingIn, TRANSLATION } from '../../core/draw/declared/parseDrawing.ts'
import { standardLexer } from '../../core/draw/markdown/lexer.ts'
import { isAligned } from '../../core/draw/markdown/typedDrawing.ts'
import { breaksAnyLine } from '../format/algorithm/breakingFigures.ts'
import { figureTexts } from '../format/figure/figureSpec.ts'
import type { Change, Incident } from '../format/incident/incident.ts'
import type { Cell, Lesson, PredictCell, QuestionCell } from '../format/lesson.ts'
import type { Generated } from '../format/problem/family.ts'
import { versionCell } from '../format/problem/versionCells.ts'
import { setupOf } from '../format/setup.ts'
import { evidenceOf, withoutEvidence } from '../format/structure/evidence.ts'
import { FORMER_HEADING } from '../format/structure/outline.ts'

/** Texts that are translated together or not at all: a block of prose, or the fields of one cell. */
export interface Passage {
  /** The id of the cell or drawing, or an empty string for prose, which therefore keeps its translation when it moves. */
  readonly context: string
  readonly kind: Cell['kind'] | 'name' | 'prose' | 'drawing'
  readonly texts: readonly string[]
  /** A comment for the translator. */
  readonly note?: string
}

/** Returns a replacement for each of the passage's texts, or null to keep them. */
export type Replace = (passage: Passage) => readonly string[] | null

/** Returns the passages that a walk offers for replacement. */
export function passagesOf(walk: (replace: Replace) => unknown): Passage[] {
  const found: Passage[] = []
  walk((passage) => {
    found.push(passage)
    return null
  })
  return found
}

/** Returns the lesson in other words. Ids, commands, outputs, verdicts, sources and the evidence's prose don't change. */
export function replaceLesson(lesson: Lesson, replace: Replace): Lesson {
  const title = replaceOne(replace, 'name', lesson.title) ?? lesson.title
  const parts = withoutEvidence(lesson).parts.map((part) =>
    part.kind === 'cell'
      ? { ...part, cell: replaceCell(part.cell, replace) }
      : { ...part, markdown: replaceProse(part.markdown, replace) },
  )
  const evidence = evidenceOf(lesson).map((part) => {
    if (part.kind === 'prose') return { ...part, markdown: markedAsOriginal(part.markdown) }
    const isRead = part.cell.kind === 'claim' || breaksAnyLine(lesson, part.cell)
    return isRead ? { ...part, cell: replaceCell(part.cell, replace) } : part
  })
  return { ...lesson, title, parts: [...parts, ...evidence] }
}

/** Gives the evidence a title in the reader's language, which says that the text below it isn't translated. */
function markedAsOriginal(markdown: string): string {
  if (currentLanguage() === 'en') return markdown
  return markdown.replace(
    /(?<=^<details>\n<summary>).*(?=<\/summary>)/,
    (title) => `${t('Further evidence, in English')}<!-- formerly: ${title} -->`,
  )
}

/** Logs are translated only when they are displayed, because saved answers depend on their text. */
export function replaceIncident(incident: Incident, replace: Replace): Incident {
  const prose = (text: string): string => (text === '' ? '' : (replaceOne(replace, 'prose', text) ?? text))
  const change = (one: Change): Change => ({
    ...one,
    says: prose(one.says),
    note: prose(one.note),
    cases: one.cases.map(({ causes, note }) => ({ causes, note: prose(note) })),
  })
  return {
    ...incident,
    title: replaceOne(replace, 'name', incident.title) ?? incident.title,
    ticket: replaceProse(incident.ticket, replace),
    episodes: incident.episodes.map((one) => ({ ...one, says: prose(one.says) })),
    causes: incident.causes.map(change),
    fixes: incident.fixes.map(change),
    debrief: replaceProse(incident.debrief, replace),
  }
}

export function replaceProse(markdown: string, replace: Replace): string {
  // These blocks are the keys of catalogs, so our extensions must not move their boundaries.
  const blocks = standardLexer().blockTokens(markdown, [])
  return blocks
    .map((token) => token.raw.replace(token.raw.trim(), (raw) => replaceBlock(token, replace) ?? raw))
    .join('')
}

function replaceOne(replace: Replace, kind: Passage['kind'], text: string): string | undefined {
  return replace({ context: '', kind, texts: [unwrapParagraphs(text)] })?.[0]
}

function replaceBlock(token: Token, replace: Replace): string | undefined {
  const raw = token.raw.trim()
  // Links and hints name the original heading, and find it as they would find a renamed one.
  const heading = (text: string, gap: string): string => {
    const now = replaceOne(replace, 'name', text.replace(FORMER_HEADING, '')) ?? text
    return now === text ? text : `${now}${gap}<!-- formerly: ${text} -->`
  }
  switch (token.type) {
    case 'heading':
      return `${'#'.repeat((token as Tokens.Heading).depth)} ${heading((token as Tokens.Heading).text, '\n')}`
    case 'html':
      return raw.replace(/(?<=<summary>).*?(?=<\/summary>)/gs, (text) => heading(text, ''))
    case 'list':
      return replaceItems(token as Tokens.List, replace)
    case 'paragraph':
    case 'blockquote':
    case 'table':
      return replaceOne(replace, 'prose', raw)
    case 'code':
      return (
        replaceDrawing(token as Tokens.Code, replace) ?? replaceTypedDrawing(token as Tokens.Code, replace)
      )
    default:
      return undefined
  }
}

/** Adds the translation as a line of its own, because arrows refer to boxes by their original names. */
function replaceDrawing(fence: Tokens.Code, replace: Replace): string | undefined {
  const drawing = drawingIn(fence)
  const originals = drawing?.texts.map(({ original }) => original) ?? []
  const texts = drawing && replace({ context: drawing.id, kind: 'name', texts: originals })
  if (texts === null) return undefined
  const pairs = JSON.stringify(originals.map((original, i) => [original, texts[i]]))
  return fence.raw.trim().replace('\n', () => `\n${TRANSLATION}${pairs}\n`)
}

/** The translator redraws the whole block. */
function replaceTypedDrawing({ raw, lang = '', text }: Tokens.Code, replace: Replace): string | undefined {
  if (!['', 'text', 'txt'].includes(lang) || !isAligned(text) || !raw.includes(text)) return undefined
  const note = 'A drawing. Keep its columns aligned: a Chinese character takes two.'
  const [drawn] = replace({ context: '', kind: 'drawing', texts: [text], note }) ?? []
  return drawn && raw.trim().replace(text, () => drawn)
}

function replaceItems({ raw, items }: Tokens.List, replace: Replace): string {
  let [done, rest] = ['', raw.trim()]
  for (const item of items) {
    const written = item.raw.trim()
    const [mark = ''] = /^\S+ +/.exec(written) ?? []
    const text = replaceOne(replace, 'prose', item.text)?.replace(/\n(?!\n)/g, `\n${' '.repeat(mark.length)}`)
    const at = rest.indexOf(written)
    if (at < 0) continue
    done += rest.slice(0, at) + (text === undefined ? written : mark + text)
    rest = rest.slice(at + written.length)
  }
  return done + rest
}

function replaceCell(cell: Cell, replace: Replace): Cell {
  if (cell.kind === 'predict' && cell.generated) return replaceProblem(cell, cell.generated, replace)
  const fields = (...texts: readonly string[]): readonly string[] =>
    replace({ context: cell.id, kind: cell.kind, texts: texts.map(unwrapParagraphs) }) ?? []
  switch (cell.kind) {
    case 'predict': {
      const [question, ...texts] = fields(
        cell.question,
        ...cell.answers.flatMap(({ text, reason }) => [text, reason]),
      )
      if (question === undefined) return cell
      const answers = cell.answers.map(({ text, right }, i) => ({
        text: texts[2 * i]!,
        right,
        reason: texts[2 * i + 1]!,
        original: text,
      }))
      return { ...cell, question, answers }
    }
    case 'claim': {
      const [statement, conclusion] = fields(cell.statement, cell.conclusion ?? '')
      return statement === undefined ? cell : { ...cell, statement, ...(conclusion && { conclusion }) }
    }
    case 'question':
      return replaceQuestion(cell, fields)
    case 'challenge': {
      const labels = cell.moves?.map(({ label }) => label) ?? []
      const [says, ...rest] = fields(
        cell.says,
        ...labels,
        ...(cell.hints ?? []),
        ...(cell.solved ? [cell.solved] : []),
      )
      if (says === undefined) return cell
      const moves = cell.moves?.map((move, i) => ({ ...move, label: rest[i]! }))
      return {
        ...cell,
        says,
        ...(moves && { moves }),
        ...(cell.solved && { solved: rest.pop()! }),
        ...(cell.hints && { hints: rest.slice(labels.length) }),
      }
    }
    case 'scenario':
    case 'ts': {
      const setup = setupOf(cell)
      const [setupSays] = setup === null ? [] : fields(setup.says)
      const figure = figureTexts(cell).flatMap((text) => fields(text).map((says) => [text, says]))
      return {
        ...cell,
        ...(setupSays !== undefined && { setupSays }),
        ...(figure.length > 0 && { figureSays: Object.fromEntries(figure) }),
      }
    }
    case 'algorithm':
      return { ...cell, algorithm: replaceAlgorithm(cell.algorithm, (text) => fields(text)[0] ?? text) }
    case 'lab':
      return cell
  }
}

/** All versions of a problem share one passage. Their pictures are translated when they are drawn. */
function replaceProblem(cell: PredictCell, generated: Generated, replace: Replace): PredictCell {
  const { family } = generated
  const texts = [family.question, family.rule, ...family.options, ...family.mistakes.map(({ says }) => says)]
  if (family.again !== undefined) texts.push(family.again)
  const [question, rule = '', ...rest] = replace({ context: family.id, kind: cell.kind, texts }) ?? []
  if (question === undefined) return cell
  const options = rest.slice(0, family.options.length)
  const mistakes = family.mistakes.map((one, i) => ({ ...one, says: rest[options.length + i]! }))
  const replaced = versionCell(cell.id, {
    ...generated,
    family: { ...family, question, rule, options, mistakes, again: family.again && rest.at(-1) },
  })
  return {
    ...replaced,
    answers: replaced.answers.map((one, i) => ({ ...one, original: cell.answers[i]!.text })),
  }
}

/** Each line is a passage of its own, so that editing one keeps the translations of the others. */
function replaceAlgorithm(algorithm: Algorithm, replace: (text: string) => string): Algorithm {
  const replaceLine = (line: AlgorithmLine): AlgorithmLine => ({
    ...line,
    text: replace(line.text),
    original: line.text,
    variants: line.variants.map(({ name, text }) => ({ name, text: text && replace(text) })),
  })
  return {
    ...algorithm,
    title: replace(algorithm.title),
    blocks: algorithm.blocks.map(({ heading, lines, handlers }) => ({
      heading: replaceLine(heading),
      lines: lines.map(replaceLine),
      handlers,
    })),
    ...(algorithm.parts && {
      parts: algorithm.parts.map((part) => ({
        ...part,
        name: replace(part.name),
        summary: replace(part.summary),
      })),
    }),
    ...(algorithm.assumes && { assumes: replace(algorithm.assumes) }),
    leftOut: algorithm.leftOut && replace(algorithm.leftOut),
  }
}

function replaceQuestion(
  cell: QuestionCell,
  fields: (...texts: readonly string[]) => readonly string[],
): QuestionCell {
  const { keyPoints, followUp } = cell
  const [question, answer = '', asked = '', reply = '', ...points] = fields(
    cell.question,
    cell.answer,
    followUp?.question ?? '',
    followUp?.answer ?? '',
    ...(keyPoints ?? []),
  )
  if (question === undefined) return cell
  return {
    ...cell,
    question,
    answer,
    ...(keyPoints && { keyPoints: points }),
    ...(followUp && { followUp: { question: asked, answer: reply } }),
  }
}

/** Joins the lines of each paragraph, so that rewrapping the original doesn't outdate its translation. */
function unwrapParagraphs(text: string): string {
  if (/^ *(?:```|~~~)/m.test(text)) return text.trim()
  const isQuote = text.trimStart().startsWith('>')
  const joined = text.trim().replace(/(?<!\n)\n *(?![\s|>]|[-*] |\d+\. )/g, ' ')
  return isQuote ? joined.replace(/(?<!\n>)\n> (?![-*] |\d+\. )/g, ' ') : joined
}
