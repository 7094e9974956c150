/** Chooses the number of a new lesson or exercise. */
import { join } from 'node:path'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { lessonNames } from '../../../src/lessons/format/lessonNames.ts'

/** A lesson and an exercise with the same slug share a number. Any other slug gets the next free one. */
export function numberFor(slug: string): string {
  return ownNames().find(({ id }) => id === slug)?.number ?? nextFreeNumber()
}

/** Returns the number after the highest one in use, counting the built-in lessons. */
export function nextFreeNumber(): string {
  const used = [...ownNames(), ...lessonNames(join(packageRoot(), 'lessons'))].map(({ number }) =>
    Number(number),
  )
  return String(Math.max(...used) + 1).padStart(2, '0')
}

function ownNames(): readonly { readonly id: string; readonly number: string }[] {
  const { folder } = currentCourse()
  return [...lessonNames(join(folder, 'lessons')), ...exerciseFolders(join(folder, 'exercises'))]
}
