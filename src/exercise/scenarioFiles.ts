/** scenariosIn: reads the learner's own scenarios, which are the `.scenario` files beside an answer. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../base/decodeText.ts'
import type { ScenarioFile } from './exercise.ts'

/** Nobody writes larger files by hand, so one that is larger is there by mistake. */
const MAX_BYTES = 64 * 1024
const MAX_FILES = 50

/** Sorted by name. A file that cannot be played has a `problem`, and so has the first of those that are too many. */
export function scenariosIn(folder: string): readonly ScenarioFile[] {
  return namesIn(folder)
    .filter((name) => /^[^.]+\.scenario$/.test(name))
    .sort()
    .slice(0, MAX_FILES + 1)
    .map((name, i) =>
      i < MAX_FILES
        ? readScenario(folder, name)
        : { name, text: '', problem: `only the first ${MAX_FILES} scenarios of a folder are played` },
    )
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((one) =>
      one.isDirectory() ? [] : [one.name],
    )
  } catch {
    return []
  }
}

function readScenario(folder: string, name: string): ScenarioFile {
  const file = join(folder, name)
  try {
    if (statSync(file).size <= MAX_BYTES) return { name, text: decodeText(readFileSync(file)) }
    return { name, text: '', problem: `the file is larger than ${MAX_BYTES / 1024} KB` }
  } catch {
    return { name, text: '', problem: 'the file cannot be read' }
  }
}
