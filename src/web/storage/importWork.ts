/** Stores an imported archive in the browser. What no page shows is kept for the next download. */
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { ImportedWork } from '../../learner/archive/workArchive.ts'
import { answerPath, backupPath, isCode, timeOf } from '../../learner/archive/workPaths.ts'
import { mergeProgress, type Progress, readStoredProgress } from '../../learner/workspace/progress.ts'
import { mergeReviews, storedReviews } from '../../learner/workspace/reviews.ts'
import { keepsResults, mergeResults } from '../../lessons/run/mergeResults.ts'
import { NO_RESULTS, resultsText, type SavedResults } from '../../lessons/run/savedResults.ts'
import {
  type Extras,
  extrasFile,
  extrasIn,
  extrasPath,
  notebookIn,
  notebookPath,
  putBackup,
  putFile,
  utf8,
} from './archiveFiles.ts'
import type { CourseStorage } from './courseStorage.ts'
import { type LessonWork, NO_WORK } from './lessonWork.ts'
import { type Backup, backupOf, withBackups, withReplaced } from './storedAnswer.ts'

export interface Imported {
  readonly answers: number
  /** Whether some of the progress was damaged or comes from a newer version. */
  readonly isDamaged: boolean
  /** Whether the browser now keeps files that no page shows. */
  readonly keepsFiles: boolean
}

/**
 * `folders` are those of the answers that this site has a page for. Returns null, and changes nothing, if the stored
 * work in lessons can't be read, because the import would replace it unseen.
 */
export async function importWork(
  storage: CourseStorage,
  work: ImportedWork,
  folders: readonly string[],
): Promise<Imported | null> {
  const lessons = await storage.lessons()
  const rest = new Map(work.files)
  const ids = new Set([...rest.keys()].flatMap((path) => /^notebooks\/([^/.]+)\./.exec(path)?.[1] ?? []))
  if (ids.size > 0 && storage.hasUnreadLessons) return null

  const answers = [...work.answers].filter(([folder]) => folders.includes(folder))
  for (const [folder, files] of answers) {
    const [next, backups] = [backupOf(files), takeAnswer(rest, folder, files)]
    await storage.changeAnswer(folder, (stored) => withBackups(withReplaced(stored, next), backups))
  }
  for (const id of ids) {
    const [notebook, extras] = [notebookIn(rest, id), extrasIn(rest, id)]
    if (notebook !== null) rest.delete(notebookPath(id))
    if (extras !== null) rest.delete(extrasPath(id))
    const own = lessons.get(id) ?? NO_WORK
    if (notebook !== null) await importNotebook(storage, id, own, notebook)
    if (extras !== null) await importExtras(storage, id, own, extras, rest)
  }
  const kept = await storage.changeFiles((files) => {
    for (const [path, bytes] of rest) putFile(files, path, bytes)
  })
  const { progress, state } = readStoredProgress(work.progress)
  await storage.record((own) => ({ ...mergeProgress(progress, own), ...reviewsOf(progress, own) }))
  return { answers: answers.length, isDamaged: state !== 'whole', keepsFiles: kept.size > 0 }
}

/** Removes an answer's code from `rest`, and returns the earlier versions that were among it. */
function takeAnswer(rest: Map<string, Uint8Array>, folder: string, files: AnswerTexts): readonly Backup[] {
  const backups = new Map<string, Backup>()
  for (const [path, bytes] of rest) {
    const place = answerPath(path)
    if (place?.folder !== folder || !isCode(place.name)) continue
    rest.delete(path)
    const { original, stamp } = backupPath(place.name) ?? {}
    if (original === undefined || stamp === undefined) continue
    const texts = { ...(backups.get(stamp)?.files ?? files), [original]: decodeLeniently(bytes) }
    backups.set(stamp, { id: stamp, at: timeOf(stamp), files: texts })
  }
  return [...backups.values()]
}

/** The lesson's page gets the edited cells. The notebook, which has any edit that they replace, is stored first. */
async function importNotebook(
  storage: CourseStorage,
  id: string,
  own: LessonWork,
  imported: SavedResults,
): Promise<void> {
  await storage.changeFiles((files) => {
    const before = notebookIn(files, id)
    const merged = mergeResults({ ...(before ?? NO_RESULTS), changed: own.changed }, imported)
    if (before !== null && keepsResults(before, merged)) files.delete(notebookPath(id))
    putFile(files, notebookPath(id), utf8(resultsText(merged)))
  })
  await storage.changeLesson(id, ({ changed }) => ({
    changed: mergeResults({ ...NO_RESULTS, changed }, imported).changed,
  }))
}

/** Removes the terminal's copies of the same edits from `rest`, so that they can't hide later ones. */
async function importExtras(
  storage: CourseStorage,
  id: string,
  own: Extras,
  imported: Extras,
  rest: Map<string, Uint8Array>,
): Promise<void> {
  for (const [protocol, sources] of Object.entries(imported.edits))
    for (const [name, text] of Object.entries(sources)) {
      const copy = rest.get(`protocols/${protocol}/${name}`)
      if (copy !== undefined && decodeLeniently(copy) === text) rest.delete(`protocols/${protocol}/${name}`)
    }
  const merged = mergeExtras(own, imported)
  const replacesOwn = JSON.stringify(merged) !== JSON.stringify(mergeExtras(merged, own))
  if (replacesOwn)
    await storage.changeFiles((files) => putBackup(files, extrasPath(id), extrasFile(own), Date.now()))
  await storage.changeLesson(id, (work) => mergeExtras(work, imported))
}

function mergeExtras(earlier: Extras, later: Extras): Extras {
  const edits = Object.entries(later.edits).map(([name, sources]) => [
    name,
    { ...earlier.edits[name], ...sources },
  ])
  return {
    edits: { ...earlier.edits, ...Object.fromEntries(edits) },
    moves: { ...earlier.moves, ...later.moves },
  }
}

/** This site has no reviews of its own, so it keeps the imported ones for the way back. */
function reviewsOf(...all: readonly Progress[]): { readonly reviews?: unknown } {
  const found = all.flatMap((one) => ('reviews' in one ? storedReviews(one.reviews).reviews : []))
  return found.length === 0 ? {} : { reviews: found.reduce(mergeReviews) }
}
