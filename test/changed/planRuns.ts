/** Divides the selected targets among runs of Vitest. */
import { basename } from 'node:path'
import type { Files } from './selectTests.ts'

/** Returns the arguments of each run. Lessons come first, because other tests read their recordings. */
export function planRuns(files: Files, targets: readonly string[], updates: boolean): string[][] {
  const matching = (pattern: RegExp): string[] => targets.filter((target) => pattern.test(target))
  const byPath = (paths: string[], ...flags: string[]): string[][] =>
    paths.length === 0 ? [] : [[...paths, ...flags]]
  const byTitle = (titles: string[], ...words: string[]): string[][] =>
    titles.length === 0 ? [] : [['-t', `^(?:${titles.join('|')})[: ]`, ...words]]
  const update = updates ? ['--update'] : []
  const lessons = matching(/^lessons\//)
  const withLabs = lessons.filter((lesson) => /^```lab\b/m.test(files.get(lesson) ?? ''))
  const tests = matching(/\.test\.tsx?$/)
  // What a release recorded is only ever compared.
  const released = updates ? tests.filter((file) => file.startsWith('test/compatible/')) : []
  return [
    ...byTitle(
      lessons.map((file) => basename(file)),
      'test/content/lessons/part',
      ...update,
    ),
    ...byTitle(
      matching(/^exercises\//).map((folder) => basename(folder)),
      'test/content/exercises/part',
    ),
    ...byTitle(matching(/^cli\/manual\//), 'test/manual/pages', 'test/house/guides', ...update),
    ...byPath(
      tests.filter((file) => !released.includes(file)),
      ...update,
    ),
    ...byPath(released),
    ...byTitle(
      withLabs.map((file) => basename(file, '.md').replace(/^\d+-/, '')),
      '--mode=labs',
    ),
    ...byPath(matching(/\.labs\.ts$/), '--mode=labs'),
    ...byPath(matching(/\.slow\.ts$/), '--mode=slow'),
  ]
}
