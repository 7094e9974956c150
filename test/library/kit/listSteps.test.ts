/** Tests which steps a failure lists. */
import { expect, test } from 'vitest'
import { listSteps } from '../../../src/library/kit/failure/listSteps.ts'

/** Each letter is a step that ran one path, and a dot is a step that ran none of the answer. */
function traceOf(paths: string) {
  return {
    handlers: [...paths].map((path, i) =>
      path === '.' ? null : { step: i + 1, probes: [path.charCodeAt(0)], callers: [-1] },
    ),
  }
}

test.each([
  ['skips a step that repeats a path', 'ab.bba', 6, 0, [6, 5], 2],
  ['stops at four, and counts the rest', 'abcdef', 6, 0, [6, 5, 4, 3], 6],
  ['takes later steps once the earlier ones run out', 'abcde', 2, 0, [2, 1, 5, 4], 5],
  ['prefers the step that the failure names', 'abcdef', 6, 1, [6, 1, 5, 4], 6],
  ['starts before a marked step that ran no code', 'ab.', 3, 0, [2, 1], 2],
  ['counts a step that is too far away to describe', `a${'b'.repeat(400)}`, 401, 0, [401], 2],
])('%s', (_, trace, marked, named, steps, paths) => {
  expect(listSteps(traceOf(trace), marked, named)).toEqual({ steps, paths })
})
