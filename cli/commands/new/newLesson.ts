/** Scaffolds a lesson, records the output of its cells and adds it to the course. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { algorithmsOf } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { lessonNames } from '../../../src/lessons/format/lessonNames.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditAlgorithm } from '../../../src/lessons/run/algorithm/auditAlgorithm.ts'
import type { HandlerCall } from '../../../src/lessons/run/algorithm/handlerCalls.ts'
import { recordedCalls } from '../../../src/lessons/run/algorithm/sampleCalls.ts'
import { recordVariants } from '../../../src/lessons/run/figure/recordFigure.ts'
import { rewrite } from '../../../src/lessons/run/rewrite.ts'
import { newLessonRun, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { lessonProof } from './lessonProof.ts'
import { nextFreeNumber } from './numberFor.ts'
import type { SearchRequest } from './searchRequest.ts'
import { cardFromProtocol } from './templates/cardFromProtocol.ts'
import type { Subject } from './templates/exercise.ts'
import { lessonText } from './templates/lesson.ts'
import { lessonFromProtocol } from './templates/lessonFromProtocol.ts'
import { withLies } from './withLies.ts'
import { listLesson, printSteps, requireNew, writeNew } from './writeNew.ts'

export async function newLesson(
  io: Io,
  { name, slug, title }: Subject,
  given: SearchRequest | null,
  hasCard: boolean,
): Promise<number> {
  const path = join('lessons', `${name}.md`)
  requireNew(io, [path])
  const renaming = resolveClash({ name, slug, title })
  const exercises = existsSync(join(currentCourse().folder, 'exercises', name)) ? [slug] : []
  const { text, steps } =
    given === null
      ? { text: lessonText(title, exercises), steps: [`${path}: replace the example with your own lesson`] }
      : draftLesson({ name, slug, title }, await withLies(io, given), exercises, hasCard)
  const files = writeNew(io, { [path]: withOutput(`${name}.md`, text) })
  const listed = listLesson({ name, slug })
  return printSteps(io, files, listed, [
    ...renaming.map((step) => `${path}: ${step}`),
    ...steps,
    `check it, and record its output: ${programName()} audit ${slug} --update`,
    `see it as students will: ${programName()} preview ${slug}`,
  ])
}

/** Returns the lesson's text without output, and what its author has left to do. */
export function draftLesson(
  { name, title }: Subject,
  request: SearchRequest,
  exercises: readonly string[],
  hasCard: boolean,
): { readonly text: string; readonly steps: readonly string[] } {
  const proof = lessonProof(request)
  const draft = lessonFromProtocol(title, request, proof, exercises)
  const card = hasCard ? cardFromProtocol(title, request.protocol, figureCalls(`${name}.md`, draft)) : ''
  return {
    text: lessonFromProtocol(title, request, proof, exercises, card),
    steps: [
      `${join('lessons', `${name}.md`)}: replace each TODO with your own text`,
      ...(card === '' ? [] : ['reword the card before each "|", and add the conditions of its lines']),
      ...('why' in proof
        ? [
            `the draft has no switch or claim, because ${proof.why}. To get them, delete the file and ${proof.remedy}`,
          ]
        : []),
    ],
  }
}

/** Returns the calls that the correct protocol makes in the lesson's figures, which `audit` compares with its card. */
function figureCalls(file: string, text: string): HandlerCall[] {
  const lesson = parseLesson(file, text)
  return cellsOf(lesson)
    .filter((cell) => cell.kind === 'scenario')
    .flatMap((cell) => Object.values(recordVariants(lesson, cell, SESSION_INPUT)))
    .flatMap(({ token }) => (token === null ? [] : storyOf(token)))
    .filter(({ rules }) => rules.length === 0)
    .flatMap((story) => recordedCalls(story, SESSION_INPUT))
}

/** Runs the lesson's cells, and returns its text with their output. */
export function withOutput(file: string, text: string): string {
  const notebook = newLessonRun(parseLesson(file, text))
  notebook.runAll()
  const { lesson, cells } = notebook
  const cards = algorithmsOf(lesson).flatMap(
    (card) => auditAlgorithm(lesson, card, { cells, variants: new Map() }, SESSION_INPUT).output ?? [],
  )
  return rewrite(text, notebook, cards)
}

/**
 * Handles a number or slug that another lesson in the folder has, which `audit` rejects. In a clone, this is an
 * error. An instructor's course need not list both lessons, so its author gets a to-do item instead.
 */
function resolveClash({ name, slug }: Subject): readonly string[] {
  const course = currentCourse()
  const lessons = lessonNames(join(course.folder, 'lessons'))
  const other =
    lessons.find(({ id }) => id === slug) ??
    lessons.find(({ number }) => Number(number) === Number.parseInt(name, 10))
  if (other === undefined) return []
  const isSlug = other.id === slug
  const problem = `lessons/${other.number}-${other.id}.md already has the ${isSlug ? `name "${slug}"` : `number ${other.number}`}`
  const free = nextFreeNumber()
  const fix = isSlug ? 'choose another name' : `the next free number is ${free}`
  if (course.id !== null) return [`rename it, here and in ${COURSE_FILE}, because ${problem}; ${fix}`]
  throw new UsageProblem(
    problem,
    `nothing was written; ${fix}${isSlug ? '' : `: ${programName()} new lesson ${free}-${slug}`}`,
  )
}
