/** Lays a language's catalogs over the exercises. This module is loaded only if a language was chosen. */

import { once } from '../../core/base/once.ts'
import { addTemplates, type Phrases, t } from '../../core/base/text/language.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { templateCatalog } from '../../lessons/format/language/languages.ts'
import { translator } from '../../lessons/format/language/translator.ts'
import type { Replace } from '../../lessons/translate/passages.ts'
import { phrasesIn } from '../../lessons/translate/useLanguage.ts'
import type { Exercise } from '../format/exercise.ts'
import { exerciseMinutes } from '../format/exerciseMinutes.ts'
import { setExerciseTranslator } from '../format/exerciseTranslator.ts'
import { fillStage } from '../format/storeWording.ts'
import { catalogOfFile, exerciseCatalog, GUIDES, isBuiltIn } from './exerciseCatalogs.ts'
import { replaceFile, replaceGuide, replaceTask, withoutOriginals } from './exerciseTexts.ts'

/** Call `useLanguage` first. */
export function translateExercises(
  language: string,
  read = (file: string): Phrases => phrasesIn(file, language, 'exercises'),
): void {
  const tables = new Map<string, Phrases>()
  const table = (file: string): Phrases => {
    return tables.getOrInsertComputed(file, () => read(file))
  }
  const lookUp =
    (file: string): Replace =>
    ({ texts: [text = ''] }) =>
      Object.hasOwn(table(file), text) ? [table(file)[text]!] : null
  setExerciseTranslator({
    exercise: (one) =>
      one.templates === undefined
        ? translateTask(one, lookUp(exerciseCatalog(one, language)))
        : fillStage({
            ...one,
            title: t(one.title),
            templates: { ...one.templates, task: translator().brief(one.templates.task) },
          }),
    file(path, text) {
      const catalog = catalogOfFile(path, language)
      const isEmpty = catalog === null || Object.keys(table(catalog)).length === 0
      return isEmpty ? text : replaceFile(path, text, lookUp(catalog))
    },
    reference: (markdown) => replaceGuide(markdown, lookUp(templateCatalog(packageRoot(), language, GUIDES))),
    useChecks: (one) => addTemplates(table(exerciseCatalog(one, language))),
  })
}

/** The course map needs every title but no task, so the built-in titles are among the course's names. */
function translateTask(exercise: Exercise, replace: Replace): Exercise {
  const title = isBuiltIn(exercise)
    ? t(exercise.title)
    : (replace({ context: '', kind: 'name', texts: [exercise.title] })?.[0] ?? exercise.title)
  const { firstGoal = '' } = exercise
  const goal = (): string | undefined => replace({ context: '', kind: 'name', texts: [firstGoal] })?.[0]
  const task = once(() => replaceTask(exercise, title, replace))
  return Object.defineProperties({} as Exercise, {
    ...Object.getOwnPropertyDescriptors(exercise),
    title: { value: title, enumerable: true },
    minutes: { get: () => exerciseMinutes(exercise), enumerable: true },
    task: { get: () => withoutOriginals(task()), enumerable: true },
    firstGoal: { get: () => goal() ?? exercise.firstGoal, enumerable: true },
    linkableTask: { get: task },
  })
}
