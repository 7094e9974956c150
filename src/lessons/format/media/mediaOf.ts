/** Lists the images that a lesson or task needs, and the mistakes in its images, formulas and Markdown. */

import type { Token } from 'marked'
import { footnoteLabels, withFootnotes } from '../../../core/draw/markdown/footnotes.ts'
import { allTokens, lex } from '../../../core/draw/markdown/lexer.ts'
import { isFormula } from '../../../core/draw/media/formulaSyntax.ts'
import { typeset } from '../../../core/draw/media/typeset.ts'
import type { Cell, Lesson } from '../lesson.ts'
import { modelAnswer } from '../modelAnswer.ts'
import type { IssueReporter, LessonIssue } from '../rules/lessonIssue.ts'
import { markdownOf, outlineOf } from '../structure/outline.ts'
import { findImage, type Image, type ImageProblem } from './findImage.ts'
import { unsupportedIn } from './unsupportedMarkdown.ts'

/** Most texts have none of these, and needn't be parsed. */
const MAY_HAVE_MEDIA =
  /!\[|\$|==|:::|!!!|\?\?\?|\{[{%#.:+~=-]|\[[!@]|\^[\w[]|<[a-z/]|\\|\[[\^[]|&\w+;|-\s*\||\|[\s:]*-|\s["']\S.*["']\)|(?:```|~~~) *(?:math|mermaid|plantuml|dot)/i

/** Finding their lines is slow. A file that must not be published is still listed beyond this. */
const MAX_PROBLEMS = 500

export interface Media {
  readonly images: readonly (Image & { readonly description: string })[]
  readonly problems: readonly MediaProblem[]
}

export interface MediaProblem extends ImageProblem {
  readonly kind: 'image' | 'formula' | 'markdown'
  /** The Markdown that has the problem. */
  readonly raw: string
  /** The line on which its block starts at the earliest, and how often `raw` has had the problem since. */
  readonly from: number
  readonly earlier: number
  readonly isMinor?: boolean
}

interface Text {
  readonly markdown: string
  /** The line of its file on which it starts at the earliest. */
  readonly line?: number
  /** The Markdown that readers see, if its footnotes depend on other texts. */
  readonly shown?: string
}

/** A worksheet hides the answers, and so it must not publish their images. */
export function lessonMedia({ parts, sources }: Lesson, hidesAnswers = false): Media {
  const segments = Map.groupBy(outlineOf(parts), ({ index }) => index)
  const texts = parts.flatMap((part, i): Text | Text[] => {
    if (part.kind === 'prose') return { ...part, shown: markdownOf(segments.get(i) ?? []) }
    const { asked, answers } = textsOf(part.cell)
    return (hidesAnswers ? asked : [...asked, ...answers]).map((markdown) => ({ markdown, line: part.line }))
  })
  return mediaOf([...texts, ...sources.map((markdown) => ({ markdown }))])
}

/** The paths in the Markdown `texts` are relative to `folder`, which defaults to the course's `lessons/`. */
export function mediaOf(texts: readonly Text[], folder?: string): Media {
  const images: Media['images'][number][] = []
  const problems: MediaProblem[] = []
  const counts = new Map<string, number>()
  let from = 1
  const add = (one: Omit<MediaProblem, 'from' | 'earlier'>): void => {
    if (problems.length >= MAX_PROBLEMS && one.path === undefined) return
    const key = `${from} ${one.raw}`
    problems.push({ ...one, from, earlier: counts.get(key) ?? 0 })
    counts.set(key, problems.at(-1)!.earlier + 1)
  }
  const visit = (token: Token, strayLabels: ReadonlySet<string>): void => {
    const { raw } = token
    if (token.type === 'image') {
      const image = findImage(token['href'], folder)
      if ('problem' in image) add({ kind: 'image', raw, ...image })
      else images.push({ ...image, description: token['text'] })
    }
    for (const one of unsupportedIn(token, strayLabels)) add({ kind: 'markdown', ...one })
    const math = isFormula(token) ? typeset(token) : null
    if (typeof math === 'string')
      add({
        kind: 'formula',
        raw,
        problem: `this formula is shown as it is written (${math})`,
        remedy: 'correct its TeX, or write \\$ for a dollar sign',
      })
  }
  for (const { markdown, line = 1, shown = withFootnotes(markdown) } of texts) {
    const strayLabels = new Set(footnoteLabels(shown))
    from = line
    for (const block of MAY_HAVE_MEDIA.test(markdown) ? lex(markdown) : []) {
      for (const token of allTokens([block])) visit(token, strayLabels)
      from += block.raw.split('\n').length - 1
    }
  }
  return { images, problems }
}

export function mediaIssue(report: IssueReporter, line: number, one: MediaProblem): LessonIssue {
  return report[one.isMinor ? 'advice' : 'broken'](line, one.kind, one.problem, one.remedy)
}

/** Returns the 1-based line of the problem in its file. */
export function lineOfProblem({ raw, from, earlier }: MediaProblem, source: string): number {
  const rest = source
    .split('\n')
    .slice(from - 1)
    .join('\n')
  // In a list or a quote, the lines of a token have lost their margins.
  const words = raw.trim().slice(0, 200).split(/\s+/).map(RegExp.escape)
  const [found] = rest.matchAll(new RegExp(words.join('[\\s>]+'), 'g')).drop(earlier)
  return from + rest.slice(0, found?.index ?? 0).split('\n').length - 1
}

export function textsOf(cell: Cell): {
  readonly asked: readonly string[]
  readonly answers: readonly string[]
} {
  switch (cell.kind) {
    case 'predict':
      return {
        asked: [cell.question, ...cell.answers.map(({ text }) => text)],
        answers: cell.answers.map(({ reason }) => reason),
      }
    case 'claim':
      return { asked: [cell.statement], answers: [cell.conclusion ?? ''] }
    case 'question':
      return { asked: [cell.question], answers: [modelAnswer(cell)] }
    case 'challenge':
      return { asked: [cell.says], answers: cell.hints ?? [] }
    default:
      return { asked: [], answers: [] }
  }
}
