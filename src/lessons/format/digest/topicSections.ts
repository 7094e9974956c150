/** Resolves a topic of the crash course into what a learner reads: definitions, sections and interview questions. */
import { t } from '../../../core/base/text/language.ts'
import { originalLesson } from '../course/course.ts'
import type { Topic } from '../course/parsePaths.ts'
import { readGlossary, type Term } from '../glossary.ts'
import { termLabel } from '../language/termLabel.ts'
import { translator } from '../language/translator.ts'
import type { Lesson, Part } from '../lesson.ts'
import { exactMinutes } from '../lessonMinutes.ts'
import { plainHeading } from '../structure/headings.ts'
import { findHeading, sectionParts, takeawaysOf } from '../structure/mainLine.ts'

export interface TopicSection {
  /** Identifies the section in a lesson's progress, in every language. */
  readonly id: string
  readonly title: string
  /** The heading at which the lesson opens: empty for its introduction, and null for the definitions. */
  readonly heading: string | null
  readonly parts: readonly Part[]
  /** Estimated from the English text, so that it is the same in every language. */
  readonly minutes: number
}

const resolved = new WeakMap<Lesson, readonly TopicSection[]>()

export function topicSections(topic: Topic, lesson: Lesson): readonly TopicSection[] {
  if (!resolved.has(lesson))
    resolved.set(
      lesson,
      lessonSections(topic, lesson).toSpliced(topic.definitionsAt ?? 0, 0, definitions(topic)),
    )
  return resolved.get(lesson)!
}

export function proseOf({ parts }: TopicSection): string {
  return parts.map((part) => (part.kind === 'prose' ? part.markdown : '')).join('')
}

function definitions(topic: Topic): TopicSection {
  const terms = topic.terms.flatMap((name) => readGlossary().filter(({ term }) => term === name))
  const list = (item: (term: Term) => string): Part[] =>
    terms.map((term) => ({ kind: 'prose', markdown: `- ${item(term)}\n`, line: 1 }))
  return {
    id: '#definitions',
    title: t('Definitions'),
    heading: null,
    parts: list((term) =>
      t('**{term}:** {says}', { term: termLabel(term), says: translator().definition(term.says) }),
    ),
    minutes: wholeMinutes(list(({ term, says }) => `${term} ${says}`)),
  }
}

function lessonSections({ sections }: Topic, lesson: Lesson): TopicSection[] {
  const original = originalLesson(lesson)
  const section = (name: string, partsIn: (lesson: Lesson) => readonly Part[]): TopicSection => {
    const heading = plainHeading(findHeading(lesson, name)?.title ?? '')
    const title = heading || t('Introduction')
    return {
      id: `#${name}`,
      title,
      heading,
      parts: partsIn(lesson),
      minutes: wholeMinutes(partsIn(original)),
    }
  }
  return [
    ...sections.map((name) => section(name, (one) => sectionParts(one, name))),
    { ...section('Takeaways', takeawaysOf), title: t('Takeaways and interview questions') },
  ]
}

function wholeMinutes(parts: readonly Part[]): number {
  return Math.max(1, Math.round(exactMinutes(parts)))
}
