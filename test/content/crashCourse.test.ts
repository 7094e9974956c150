// isolated: switches the language
/** Checks that the crash course is enough by itself, and that times are the same in both languages. */
// @module-tag full
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { plannedText } from '../../cli/commands/lesson/plannedText.ts'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { readExercises } from '../../cli/course/exercises/readExercises.ts'
import { findSection } from '../../cli/lines/lesson/sectionStart.ts'
import { lineText } from '../../src/core/base/views/view.ts'
import { exerciseMinutes } from '../../src/exercises/format/exerciseMinutes.ts'
import { placementFlashcards, studyPlan } from '../../src/learner/review/studyPlan.ts'
import { NO_PROGRESS } from '../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../src/learner/workspace/progressFile.ts'
import { NO_REVIEWS } from '../../src/learner/workspace/reviews.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { chosenPath } from '../../src/lessons/format/course/paths.ts'
import { CRASH_COURSE } from '../../src/lessons/format/digest/crashCourse.ts'
import { readGlossary } from '../../src/lessons/format/glossary.ts'
import { cellsOf, type Lesson, type Part } from '../../src/lessons/format/lesson.ts'
import { usesIn } from '../../src/lessons/search/termLinks.ts'
import { TermNames } from '../../src/lessons/search/termNames.ts'
import { passagesOf, replaceLesson } from '../../src/lessons/translate/passages.ts'
import { cheatSheetMarkdown, cheatSheetOf, shortSheet } from '../../src/teaching/export/cheatSheet.ts'
import { pathsHtml } from '../../src/teaching/export/siteLists.ts'
import { AnswerFolder } from '../exercises/answers.ts'

/** The terms that an interview answer explains in place, by the question's id. */
const EXPLAINED = {
  'request-timed-out': ['unknown outcome'],
  'exactly-once-delivery': ['two generals problem'],
  'quorums-linearizable': ['ABD algorithm'],
  'what-is-hinted-handoff': ['sloppy quorum', 'hinted handoff'],
  'redis-or-zookeeper-lock': ['Redlock', 'sequential node'],
  'optimistic-or-pessimistic': ['optimistic locking'],
  'write-patterns': ['read-through', 'write-through', 'write-behind'],
  'what-3pc-adds': ['three-phase commit', 'CanCommit', 'XA'],
  '2pc-and-isolation': ['two-phase locking'],
  'database-and-broker': ['change data capture'],
  'outbox-or-half-message': ['half message', 'check-back'],
  'three-tcc-problems': ['fence log'],
  'how-at-mode-works': ['AT mode'],
  'orchestration-or-choreography': ['choreography'],
  'exactly-once': ['idempotent producer'],
  'isr-watermark-epoch': ['leader epoch'],
  'replication-modes': ['synchronous replication'],
  'why-pre-vote': ['pre-vote'],
  'how-raft-replicates': ['consistency check', 'Log Matching property'],
  'why-current-term': ['Figure 8'],
  'acid-and-levels': ['isolation level', 'phantom read'],
  'how-mvcc-works': ['read view'],
  'mysql-phantoms': ['next-key lock'],
  'locking-or-ssi': ['serializable snapshot isolation'],
  'breaker-or-bulkhead': ['bulkhead', "Little's law"],
  'graceful-degradation': ['fallback', 'graceful degradation'],
  'truetime-or-hlc': ['timestamp oracle', 'TrueTime', 'hybrid logical clock'],
}

function edition() {
  const { lessons } = loadCourse('lessons')
  const path = chosenPath('crash-course', lessons)
  const plan = studyPlan(path, NO_PROGRESS, NO_REVIEWS, new Date())
  const times = [
    ...[...lessons, ...plan].map(({ minutes }) => minutes),
    ...readExercises().map(exerciseMinutes),
  ]
  return { path, plan, times }
}

const english = edition()

/** Returns everything that a learner reads in the parts, including captions, narration and cards. */
function textOf(lesson: Lesson, parts: readonly Part[]): string {
  return passagesOf((replace) => replaceLesson({ ...lesson, title: '', parts }, replace))
    .flatMap(({ texts }) => texts)
    .join('\n\n')
    .replace(/\]\(.*?\)/g, ']')
}

test('every glossary term that its sections use is defined on the path, or explained in place', () => {
  const names = new TermNames(readGlossary(), false)
  const defined = CRASH_COURSE.flatMap(({ terms }) => terms)
  expect(defined.filter((name) => !names.terms.some(({ term }) => term === name))).toEqual([])
  const used = new Map<string, string>()
  for (const { lesson, parts } of english.plan.filter(({ heading }) => heading !== null)) {
    const termsIn = (text: string) => Array.from(usesIn(text, names, lesson.id), ({ term }) => term.term)
    const text = textOf(lesson, parts)
    for (const term of termsIn(text)) used.set(term, used.get(term) ?? lesson.id)
    // Lessons stress a term where they introduce it. A longer stressed phrase is a statement.
    const stressed = text.match(/\*\*[^*]+\*\*|\*[^*\s][^*]*\*/g) ?? []
    defined.push(...stressed.filter((phrase) => phrase.split(' ').length < 6).flatMap(termsIn))
    for (const part of parts.filter(({ cell }) => cell?.kind === 'question'))
      defined.push(
        ...termsIn(textOf(lesson, [part])).filter((term) => EXPLAINED[part.cell.id]?.includes(term)),
      )
  }
  expect(used.size).toBeGreaterThan(200)
  const missing = [...used].filter(([term]) => !defined.includes(term)).map(([term, id]) => `${id}: ${term}`)
  expect(missing, 'add these to the terms of their topic in CRASH_COURSE').toEqual([])
})

describe.each([
  [
    'en',
    'partition tolerance,basically available,soft state,penetration,avalanche,double delete,leaky bucket',
  ],
  ['zh-CN', '分区容错性,基本可用,软状态,穿透,雪崩,延迟双删,令牌桶,漏桶'],
])('in %s', (language, memorized) => {
  let course: typeof english
  beforeAll(async () => {
    await setLanguage(language)
    course = edition()
  })

  test('it takes at most five and a half hours, and every section, lesson and exercise as long as in English', () => {
    const { length } = placementFlashcards(course.path)
    expect(length).toBe(CRASH_COURSE.length)
    expect(course.plan.reduce((sum, { minutes }) => sum + minutes, length)).toBeLessThanOrEqual(330)
    expect(course.times).toEqual(english.times)
  })

  test('each topic has definitions, covers its test, and ends with all its interview questions', () => {
    for (const [i, lesson] of course.path.lessons.entries()) {
      const sections = course.plan.filter((one) => one.lesson === lesson)
      expect(sections.filter(({ parts }) => parts.length === 0).map(({ id }) => id)).toEqual([])
      const at = lesson.id === 'cap' ? 2 : 0
      expect(sections[at].heading).toBe(null)
      for (const { heading } of sections.toSpliced(at, 1))
        expect(findSection(lesson, heading).title).toBe(heading)
      const cells = sections.map(({ parts }) => parts.flatMap(({ cell }) => cell ?? []))
      expect(cells.flat().map(({ id }) => id)).toContain(CRASH_COURSE[i].test)
      expect(cells.at(-1)).toEqual(cellsOf(lesson).filter(({ kind }) => kind === 'question'))
    }
  })

  test('in plain text, each section leads to the next, and no answer mentions a skipped figure', () => {
    const files = new AnswerFolder()
    onTestFinished(() => files.remove())
    new ProgressFile(files.folder).record((before) => ({ ...before, path: 'crash-course' }))
    const sections = course.plan.filter(({ heading }) => heading !== null)
    const idsIn = (parts) => parts.flatMap(({ cell }) => cell?.id ?? [])
    const read: string[] = []
    for (const [i, { lesson, heading, parts }] of sections.entries()) {
      const io = { workspace: files.folder, columns: 80 }
      const { pieces, ending } = plannedText(io, lesson, findSection(lesson, heading))
      expect(idsIn(pieces), `${lesson.id}: ${heading}`).toEqual(idsIn(parts))
      read.push(...idsIn(parts))
      expect(read).toEqual(expect.arrayContaining(pieces.flatMap(({ cell }) => cell?.see ?? [])))
      const next = sections[i + 1]
      expect(lineText(ending.at(-1))).toContain(
        next ? `${next.lesson.id} --plain --section "${next.heading}"` : 'review',
      )
    }
  })

  test('the website links to every section, and says what the path leaves out', () => {
    const html = pathsHtml({ paths: [course.path] }).join('\n')
    expect(html.match(/\.html\?plan#(?!main)/g)).toHaveLength(
      course.plan.filter(({ heading }) => heading).length,
    )
    expect(html.match(/<details>/g)).toHaveLength(CRASH_COURSE.length)
    expect(html).toContain('RPC')
  })

  test('the short cheat sheet has the definitions that people memorize', () => {
    const sheet = cheatSheetMarkdown(shortSheet(cheatSheetOf('', course.path.lessons)))
      .join(' ')
      .replace(/\s+/g, ' ')
    const words = [...memorized.split(','), 'NX', 'acks=1', 'Seata', 'RocketMQ']
    expect(words.filter((word) => !sheet.includes(word))).toEqual([])
  })
})
