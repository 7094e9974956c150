/** Reads the learner's scenarios, which are the `.scenario` files next to an answer. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { attempt } from '../../core/base/errors.ts'
import { decodeText, EncodingProblem } from '../../core/base/formats/decodeText.ts'
import type { ScenarioFile } from '../../library/kit/checkFacts.ts'

/**
 * The size limit for a scenario. Scenarios are handwritten, so a larger file is probably there by mistake.
 */
const MAX_BYTES = 64 * 1024
const MAX_FILES = 50

/**
 * Returns the scenarios in `folder`, sorted by name. `problem` is set for a file that is too large or
 * unreadable, and for the first file beyond `MAX_FILES`.
 */
export function scenariosIn(folder: string): readonly ScenarioFile[] {
  return attempt(() => readdirSync(folder, { withFileTypes: true }), [])
    .flatMap((one) => (one.isDirectory() ? [] : [one.name]))
    .filter((name) => /^[^.]+\.scenario$/.test(name))
    .sort()
    .slice(0, MAX_FILES + 1)
    .map((name, i) =>
      i < MAX_FILES
        ? readScenario(folder, name)
        : { name, text: '', problem: `only the first ${MAX_FILES} scenarios of a folder are played` },
    )
}

function readScenario(folder: string, name: string): ScenarioFile {
  const file = join(folder, name)
  try {
    if (statSync(file).size <= MAX_BYTES) return { name, text: decodeText(readFileSync(file)) }
    return { name, text: '', problem: `the file is larger than ${MAX_BYTES / 1024} KB` }
  } catch (error) {
    const problem =
      error instanceof EncodingProblem ? `${error.message}; ${error.next}` : 'the file cannot be read'
    return { name, text: '', problem }
  }
}
