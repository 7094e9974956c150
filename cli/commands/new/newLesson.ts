/** Scaffolds a lesson, records the output of its cells and adds it to the course. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { programName } from '../../../src/host/files/programName.ts'
import { algorithmsOf } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { COURSE_FILE } from '../../../src/lessons/format/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/currentCourse.ts'
import { lessonNames } from '../../../src/lessons/format/lessonNames.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { auditAlgorithm } from '../../../src/lessons/run/algorithm/auditAlgorithm.ts'
import { rewrite } from '../../../src/lessons/run/rewrite.ts'
import { newLessonRun, SESSION_INPUT } from '../../course/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { lessonProof } from './lessonProof.ts'
import { nextFreeNumber } from './numberFor.ts'
import type { SearchRequest } from './searchRequest.ts'
import type { Subject } from './templates/exercise.ts'
import { lessonText } from './templates/lesson.ts'
import { lessonFromProtocol } from './templates/lessonFromProtocol.ts'
import { withLies } from './withLies.ts'
import { listLesson, printSteps, requireNew, writeNew } from './writeNew.ts'

export async function newLesson(
  io: Io,
  { name, slug, title }: Subject,
  given: SearchRequest | null,
): Promise<number> {
  const path = join('lessons', `${name}.md`)
  requireNew(io, [path])
  const renaming = resolveClash({ name, slug, title })
  const exercises = existsSync(join(currentCourse().folder, 'exercises', name)) ? [slug] : []
  const request = given && (await withLies(io, given))
  const proof = request && lessonProof(request)
  const text =
    request === null || proof === null
      ? lessonText(title, exercises)
      : lessonFromProtocol(title, request, 'why' in proof ? null : proof, exercises)
  const files = writeNew(io, { [path]: withOutput(`${name}.md`, text) })
  const listed = listLesson({ name, slug })
  return printSteps(io, files, listed, [
    ...renaming.map((step) => `${path}: ${step}`),
    `see it as you write: ${programName()} preview ${slug}`,
    `${path}: fill in unit, needs and sources at the top`,
    'write the opening, a prediction with a reason for each option, and the scenarios',
    'narrate each figure in its comments: "#4:" describes the run up to step 4, and "# Controls:" adds switches',
    ...(text.includes('```algorithm')
      ? ['reword the card before each "|", and add the conditions of its lines']
      : []),
    proof !== null && 'why' in proof
      ? `the draft has no switch or claim, because ${proof.why}. Write them yourself, or delete the file and ${proof.remedy}`
      : 'write a claim for each statement that the scenarios prove',
    `run: ${programName()} audit ${slug} --update`,
    'review the recorded output',
  ])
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
