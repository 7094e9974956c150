/** Fails a test file that leaves global state changed, before it can break another file in the same worker. */
import { afterAll, expect } from 'vitest'
import { currentLanguage } from '../../src/core/base/text/language.ts'
import { programName } from '../../src/host/files/programName.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { translator } from '../../src/lessons/format/language/translator.ts'

const globals = () => ({
  isLockedDown: Object.isFrozen(Object.prototype),
  prepareStackTrace: Error.prepareStackTrace,
  env: { ...process.env },
  cwd: process.cwd(),
  programName: programName(),
  course: currentCourse(),
  language: currentLanguage(),
  translator: translator(),
})

const before = globals()

afterAll(() => {
  expect(globals(), 'restore this state, or add the line "// isolated: REASON" to the file').toEqual(before)
})
