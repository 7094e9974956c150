/**
 * Remembers the last `check EXERCISE FILE` of each exercise, so that `hint` can refer to it. These results are kept
 * apart from the progress, because the file may not be the learner's work.
 */
import * as v from 'valibot'
import { attempt, ignoreError } from '../../core/base/errors.ts'
import { objectOf } from '../../core/base/formats/schema.ts'
import { WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { readWorkspaceFile, tryUpdateFile } from './updateFile.ts'
import { workspaceFolder } from './workspace.ts'

const FILE = '.file-checks.json'

const FILE_CHECK = v.object({
  file: v.string(),
  /** The first check that failed, or null. */
  failing: v.nullable(v.string()),
  ruleHint: v.optional(v.string()),
  /** The number of hints shown for this failure. */
  hints: v.number(),
})
const STORED = v.object({ schemaVersion: v.literal(1), exercises: objectOf(FILE_CHECK) })

export type FileCheck = v.InferOutput<typeof FILE_CHECK>

/** Returns the last check of a file, or null if there is none or the learner's answer was checked after it. */
export function lastFileCheck(folder: string | undefined, id: string): FileCheck | null {
  const text = ignoreError(WorkspaceProblem, () =>
    readWorkspaceFile({ folder: workspaceFolder(folder) }, FILE),
  )
  return parse(text).get(id) ?? null
}

/** Stores the last check of a file, or forgets it if `check` is null. Returns false if the workspace is unusable. */
export function saveFileCheck(folder: string | undefined, id: string, check: FileCheck | null): boolean {
  if (check === null && lastFileCheck(folder, id) === null) return true
  const change = (text: string | null): string => {
    const checks = parse(text)
    if (check === null) checks.delete(id)
    else checks.set(id, check)
    return `${JSON.stringify({ schemaVersion: 1, exercises: Object.fromEntries(checks) }, null, 2)}\n`
  }
  // Checking again restores whatever a damaged file held, so it needs no backup.
  return tryUpdateFile({ folder: workspaceFolder(folder) }, FILE, change, new Date(), () => true)
}

function parse(text: string | null): Map<string, FileCheck> {
  return attempt(() => new Map(Object.entries(v.parse(STORED, JSON.parse(text ?? '')).exercises)), new Map())
}
