/** Brings `.build` up to date with the source, lessons and exercises, for the tests that need the built program. */

import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { freshen } from '../../cli/build/build.mjs'
import { cacheCourse } from '../../cli/build/cacheCourse.ts'

export default async function setup(): Promise<void> {
  await freshen()
  const root = join(import.meta.dirname, '../..')
  const build = join(root, '.build')
  if (
    newest(root, ['lessons', 'exercises']) >
    (statSync(join(build, 'lessons.jsonl'), { throwIfNoEntry: false })?.mtimeMs ?? 0)
  )
    cacheCourse(root, build)
}

/** Returns the latest modification time of any file in these folders. */
function newest(root: string, folders: readonly string[]): number {
  const files = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
      join(root, folder, file),
    ),
  )
  return Math.max(...files.map((file) => statSync(file).mtimeMs))
}
