/** Scaffolds a lesson, records the output of its cells and adds it to the course. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { currentCourse } from '../../../src/lesson/currentCourse.ts'
import { parseLesson } from '../../../src/lesson/parseLesson.ts'
import { rewrite } from '../../../src/notebook/rewrite.ts'
import { alternatives } from '../../../src/protocols/index.ts'
import { programName } from '../../../src/workspace/programName.ts'
import type { Protocol } from '../../../src/world/model.ts'
import { newNotebook, newSession } from '../../course/newSession.ts'
import type { Io } from '../command.ts'
import type { Subject } from './templates/exercise.ts'
import { lessonText } from './templates/lesson.ts'
import { lessonFromProtocol } from './templates/lessonFromProtocol.ts'
import { listLesson, printSteps, writeNew } from './writeNew.ts'

export function newLesson(io: Io, { name, slug, title }: Subject, protocol: Protocol | null): number {
  const path = join('lessons', `${name}.md`)
  const exercises = existsSync(join(currentCourse().folder, 'exercises', name)) ? [slug] : []
  const text =
    protocol === null
      ? lessonText(title, exercises)
      : lessonFromProtocol({
          title,
          exercises,
          protocol,
          flawed: alternatives.filter((one) => one.protocol === protocol.name),
          newSession,
        })
  const notebook = newNotebook(parseLesson(`${name}.md`, text))
  notebook.runAll()
  const files = writeNew(io, [{ path, text: rewrite(text, notebook) }])
  const listed = listLesson({ name, slug })
  return printSteps(io, files, listed, [
    `${path}: fill in unit, needs and sources at the top`,
    'write the opening, a prediction with a reason for each option, and the scenarios',
    'write a claim for each statement that the scenarios prove',
    `run: ${programName()} audit ${slug} --update`,
    'review the recorded output',
  ])
}
