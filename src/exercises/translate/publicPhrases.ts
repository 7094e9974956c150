/** Selects the translations of an exercise that may be published. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Phrases } from '../../core/base/text/language.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { languagesIn, templateCatalog } from '../../lessons/format/language/languages.ts'
import { poText } from '../../lessons/translate/poFile.ts'
import { updateCatalog } from '../../lessons/translate/updateCatalog.ts'
import { phrasesIn } from '../../lessons/translate/useLanguage.ts'
import type { Exercise } from '../format/exercise.ts'
import { portablePath } from '../format/handoutRecord.ts'
import { loadExercise } from '../format/loadExercise.ts'
import { exerciseCatalog, isBuiltIn } from './exerciseCatalogs.ts'

type PhrasesOf = (exercise: Exercise, language: string) => Phrases

export function allPhrases(exercise: Exercise, language: string): Phrases {
  return phrasesIn(exerciseCatalog(exercise, language), language, 'exercises')
}

/**
 * An instructor's catalog may still have entries for a check that has since become private, so the returned
 * function keeps only those of today's public text. The parser is loaded only if `course` has such catalogs.
 */
export async function loadPublicPhrases(course: string): Promise<PhrasesOf> {
  const lessons = join(course, 'lessons')
  const hasOwn =
    course !== packageRoot() &&
    languagesIn(lessons).some((tag) => existsSync(join(lessons, tag, 'exercises')))
  const extractor = hasOwn ? await import('./exercisePassages.ts') : null
  return (exercise, language) => {
    const phrases = allPhrases(exercise, language)
    if (isBuiltIn(exercise) || Object.keys(phrases).length === 0) return phrases
    const current = new Set(
      extractor?.exercisePassages(loadExercise(exercise.folder)).flatMap(({ texts }) => texts),
    )
    return Object.fromEntries(Object.entries(phrases).filter(([english]) => current.has(english)))
  }
}

/** Returns the catalogs for a handout by their paths, without their obsolete entries and comments. */
export async function handoutTranslations(
  course: string,
  exercises: readonly Exercise[],
  runPhrases: (language: string) => Phrases,
): Promise<readonly (readonly [path: string, bytes: Uint8Array])[]> {
  const publicPhrases = await loadPublicPhrases(course)
  return languagesIn(join(course, 'lessons')).flatMap((language) =>
    [
      ...exercises.map((one) => [exerciseCatalog(one, language), publicPhrases(one, language)] as const),
      [templateCatalog(course, language, 'runs/protocols'), runPhrases(language)] as const,
    ].flatMap(([file, phrases]) => {
      const entries = Object.entries(phrases).map(([msgid, text]) => ({ msgid, msgstr: [text] }))
      const { entries: header } = updateCatalog({ entries: [], obsolete: [], eol: '\n' }, [], language)
      const text = poText({ entries: [...header, ...entries], obsolete: [], eol: '\n' })
      return entries.length === 0 ? [] : [[portablePath(course, file), Buffer.from(text)] as const]
    }),
  )
}
