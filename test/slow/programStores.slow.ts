/** Checks the reference stores in Python and Go at the last stage that they implement. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkExercise } from '../../src/exercises/check/checker.ts'
import { storeEntry } from '../../src/exercises/format/programStore.ts'
import { startProgram } from '../../src/learner/workspace/startProgram.ts'
import { shardOf } from '../content/parts.ts'
import { failures, stage } from '../project/stores.ts'
import { scratch } from '../systems/runtime/scratch.ts'

test.each(shardOf(['python', 'go'] as const))(
  'the store in %s passes',
  { timeout: 900_000 },
  async (template) => {
    const folder = scratch()
    startProgram({ folder }, { template, code: 'raft' })
    const report = await checkExercise(stage(7), storeEntry(join(folder, 'project')), { stopAtFirst: true })
    expect(failures(report)).toEqual([])
    expect(report.checks.at(-1)!.effort?.inspected).toBe(true)
  },
)
