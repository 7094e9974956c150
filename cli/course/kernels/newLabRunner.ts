/** Creates the runner for labs, with the kinds of server that the current course defines. */

import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { kindFiles, LabRunner } from '../../../src/systems/lab/index.ts'

/** The runner refuses to load the course's own kinds unless `isTrusted` is set. */
export function newLabRunner(isTrusted: boolean): LabRunner {
  return new LabRunner({ files: kindFiles(currentCourse().folder), isTrusted })
}
