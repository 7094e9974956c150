/** Runs `claims --mutate` on the built-in lessons, for the sample in CI and for the full, slow suite. */
import { join } from 'node:path'
import { kitFile } from '../../src/host/files/kitFile.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import type { Bug } from '../../src/lessons/run/mutation/bugCatalog.ts'
import { readBugNotes } from '../../src/lessons/run/mutation/bugNotes.ts'
import { mutateLesson } from '../../src/lessons/run/mutation/mutateLesson.ts'
import type { Mutation } from '../../src/lessons/run/mutation/openMutation.ts'
import { openMutation } from '../../src/lessons/run/mutation/openMutation.ts'

const folder = join(packageRoot(), 'lessons')
export const { lessons } = loadCourse(folder)
export const { notes, problems: invalidNotes } = readBugNotes([folder])

export const open = (threads: number) => openMutation(kitFile('.'), threads, false)

/** Returns the number of bugs tested, and a line for each unexplained bug and each error. */
export async function findings(mutation: Mutation, lesson: Lesson, isSelected?: (bug: Bug) => boolean) {
  const { outcomes, problems } = await mutateLesson(lesson, { ...mutation, notes, lessons }, isSelected)
  const survivors = outcomes
    .filter(({ status }) => status === 'survived')
    .map(({ bug }) => `${bug.id} survives`)
  const missed = outcomes.flatMap(({ bug, missedBy }) => missedBy.map((claim) => `${claim} misses ${bug.id}`))
  return { tested: outcomes.length, unexplained: [...survivors, ...missed, ...problems] }
}
