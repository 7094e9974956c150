/** Compares the types of everything that the package exports, down to the last member, with those of releases. */
// @module-tag full
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { typeChanges } from './typeChanges.ts'
import { typeShapes } from './typeShapes.ts'

const STEP_PATTERN = 'index: HandRun.fail(3) was number | undefined, and is number | object | undefined'

/** A change is accepted if released programs still work, or if cli/UPGRADING.md lists it. */
const ACCEPTED = {
  '01958136': [
    // These five only accept more: as an argument, or as the callback that a check supplies.
    'index: typeof plain(1) was string, and is object | string',
    'index: typeof noteLessons(2) was object, and is object | string',
    STEP_PATTERN,
    'checks: Workload.admins.[key]() requires more arguments',
    'checks: Workload.admins.[key]() was object, and is null | object',
    'index: CheckResult.scene.steps[].did[] was string, and is object',
    'index: CellState.figure.steps[].facts[].values.[key] was Array | number | string, and is Array | number | object | string',
  ],
  badf1a5f: ['index: typeof noteLessons(2) was object, and is object | string', STEP_PATTERN],
  '2c23e90d': [STEP_PATTERN],
  '94f74abd': [],
  // This argument only accepts more.
  '7f77237c': ['index: typeof defineNode(1).on was object, and is object | undefined'],
  ca3a60aec: [],
}

test('no exported member has gone or changed its type', () => {
  const current = typeShapes(packageRoot())
  const changes = Object.keys(ACCEPTED).map((release) => {
    const stored = gunzipSync(readFileSync(join(import.meta.dirname, `types/${release}.json.gz`)))
    return [release, typeChanges(JSON.parse(stored.toString()), current)]
  })
  expect(Object.fromEntries(changes)).toEqual(ACCEPTED)
})
