/** Checks that a learner who follows a task can use `ctx.config` without a type error or a cast. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startFiles } from '../../src/exercises/format/answerFiles.ts'
import { exerciseFolders } from '../../src/exercises/format/exerciseFolders.ts'
import { solutionFiles } from '../../src/exercises/format/solution.ts'

const textOf = (files: readonly { path: string }[]) =>
  files.map(({ path }) => readFileSync(path, 'utf8')).join('\n')

const configured = exerciseFolders()
  .map((exercise) => {
    const starter = textOf(startFiles(exercise))
    const solution = textOf(solutionFiles(exercise))
    const all = [textOf([{ path: join(exercise.folder, 'task.md') }]), starter, solution].join('\n')
    return { ...exercise, starter, solution, all }
  })
  .filter(({ all }) => all.includes('ctx.config'))

/** Returns the number of type arguments of each call of `defineNode`. */
function typeArgumentCounts(code: string): number[] {
  return [...code.matchAll(/defineNode<(.*?)>\(/gs)].map(([, list]) => {
    let flat = list!
    for (let before = ''; before !== flat;)
      [before, flat] = [flat, flat.replace(/[<{[][^<>{}[\]]*[>}\]]/g, '')]
    return flat.split(',').length
  })
}

test.each(configured)(
  '$number-$id: the starter declares the type of ctx.config',
  ({ starter, solution, all }) => {
    expect(
      Math.max(0, ...typeArgumentCounts(starter)),
      'type arguments of defineNode',
    ).toBeGreaterThanOrEqual(3)
    const fields = [...all.matchAll(/ctx\.config(?:\.|\[['"])(\w+)/g)].map(([, field]) => field)
    expect(fields.filter((field) => !new RegExp(`\\b${field}\\??: `).test(starter))).toEqual([])
    const workaround = /(?:Number|String)\(ctx\.config.*|ctx\.config(?:\.\w+|\['\w+'\])? as .*/g
    expect(`${starter}\n${solution}`.match(workaround)).toBeNull()
  },
)
