/** Gathers everything that the browser stores of a learner's work, for "Download my work". */
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { Work } from '../../learner/archive/workArchive.ts'
import { progressText } from '../../learner/workspace/progress.ts'
import { NO_RESULTS, resultsText } from '../../lessons/run/savedResults.ts'
import { extrasFile, extrasPath, notebookIn, notebookPath, putBackup, putFile, utf8 } from './archiveFiles.ts'
import type { CourseStorage } from './courseStorage.ts'
import type { LessonWork } from './lessonWork.ts'
import { backupOf } from './storedAnswer.ts'

/** `answers` are those that this tab shows, which differ from the stored ones during a conflict. */
export async function exportWork(
  storage: CourseStorage,
  answers: ReadonlyMap<string, AnswerTexts>,
): Promise<Work> {
  const files = new Map(await storage.files())
  for (const [folder, texts] of answers)
    for (const [name, text] of Object.entries(texts)) putFile(files, `${folder}/${name}`, utf8(text))
  for (const [folder, stored] of await storage.answers())
    for (const version of [...stored.backups, backupOf(stored.files ?? {})])
      for (const [name, text] of Object.entries(version.files))
        if (text !== answers.get(folder)?.[name])
          putBackup(files, `${folder}/${name}`, utf8(text), version.at)
  for (const [id, work] of await storage.lessons()) addLesson(files, id, work)
  return { progress: progressText(await storage.progress()), files }
}

function addLesson(files: Map<string, Uint8Array>, id: string, work: LessonWork): void {
  const { changed, edits, moves } = work
  const imported = notebookIn(files, id)
  const notebook = utf8(resultsText({ ...(imported ?? NO_RESULTS), changed }))
  if (imported !== null) files.set(notebookPath(id), notebook)
  else if (changed.length > 0) putFile(files, notebookPath(id), notebook)
  if (Object.keys({ ...edits, ...moves }).length > 0) putFile(files, extrasPath(id), extrasFile(work))
  // The terminal has one version of a protocol, not one per lesson, so it gets the first.
  for (const [protocol, sources] of Object.entries(edits))
    for (const [name, text] of Object.entries(sources))
      if (!files.has(`protocols/${protocol}/${name}`)) files.set(`protocols/${protocol}/${name}`, utf8(text))
}
