/** Selects the language in which a command shows the course. */

import { join } from 'node:path'
import { currentLanguage, setPhrases, t } from '../../src/core/base/text/language.ts'
import { setExerciseTranslator } from '../../src/exercises/format/exerciseTranslator.ts'
import { readPreferences } from '../../src/learner/workspace/preferences.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { languagesIn, languagesOf } from '../../src/lessons/format/language/languages.ts'
import { languageNamed } from '../../src/lessons/format/language/languageWords.ts'
import { setTranslator } from '../../src/lessons/format/language/translator.ts'
import { UsageProblem } from '../errors.ts'

let isExplicit = false

/**
 * `word` is the value of `--language`. It takes precedence over the learner's remembered choice, which takes
 * precedence over `course.yaml`. The locale doesn't count, so that scripts print the same on every machine.
 */
export async function chooseLanguage(word: string | undefined): Promise<void> {
  const course = currentCourse()
  isExplicit = word !== undefined
  if (word !== undefined) return setLanguage(requireLanguage(word))
  const { language } = readPreferences()
  const isOffered = language !== undefined && languagesOf(course).includes(language)
  return setLanguage(isOffered ? language : (course.language ?? 'en'))
}

export function requireLanguage(word: string): string {
  const offered = languagesOf(currentCourse())
  const tag = languageNamed(word, offered)
  if (tag !== null && offered.includes(tag)) return tag
  throw new UsageProblem(`this course is not available in "${word}"`, `choose one of: ${offered.join(', ')}`)
}

/** Affects whatever is read afterward. A course that is already open keeps its language. */
export async function setLanguage(language: string): Promise<void> {
  const { id, folder } = currentCourse()
  // An instructor's course may have been translated into English.
  if (language !== 'en' || (id !== null && languagesIn(join(folder, 'lessons')).includes('en'))) {
    ;(await import('../../src/lessons/translate/useLanguage.ts')).useLanguage(language, folder)
    return (await import('../../src/exercises/translate/translateExercises.ts')).translateExercises(language)
  }
  setPhrases('en', {})
  setTranslator(null)
  setExerciseTranslator(null)
}

/** Says how to keep the language that `--language` chose. Null unless that would change anything. */
export function keepingAdvice(program: string): string | null {
  const tag = currentLanguage()
  if (!isExplicit || readPreferences().language !== undefined || tag === (currentCourse().language ?? 'en'))
    return null
  return t('To keep this language without --language: {command}', { command: `${program} language ${tag}` })
}

/** Tells whether the learner has ever picked a language, or passed `--language` this time. */
export function hasChosenLanguage(): boolean {
  return isExplicit || readPreferences().language !== undefined
}
