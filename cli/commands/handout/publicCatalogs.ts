/** Writes a handout's catalogs anew, with only the translations of today's text, and without any comment. */
import { join } from 'node:path'
import { catchError } from '../../../src/core/base/errors.ts'
import { dropComments } from '../../../src/core/draw/markdown/comments.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { glossaryOf } from '../../../src/lessons/format/glossary.ts'
import { courseCatalog, languagesIn } from '../../../src/lessons/format/language/languages.ts'
import { setTranslator, translator } from '../../../src/lessons/format/language/translator.ts'
import { catalogOf, keyOf } from '../../../src/lessons/translate/catalog.ts'
import { type PoFile, poText, readPo } from '../../../src/lessons/translate/poFile.ts'
import { updateCatalog } from '../../../src/lessons/translate/updateCatalog.ts'
import { readLessons } from '../../course/readLessons.ts'
import { translatableIn } from '../translate/translatable.ts'

const EMPTY: PoFile = { entries: [], obsolete: [], eol: '\n' }

/** Covers the course's names, glossary and screens, and the catalogs called `names`, such as `incident-outage`. */
export function publicCatalogs(
  names: readonly string[],
): readonly (readonly [path: string, bytes: Uint8Array])[] {
  const { folder } = currentCourse()
  const translation = translator()
  setTranslator(null)
  try {
    const { lessons } = readLessons()
    const definitions = glossaryOf(lessons).map(({ says }) => keyOf('', says))
    return languagesIn(join(folder, 'lessons')).flatMap((language) => {
      const catalogs: readonly { file: string; keys?: readonly string[] }[] = [
        ...translatableIn(language, lessons)
          .filter(({ name }) => names.includes(name))
          .map(({ file, passages }) => ({
            file,
            keys: passages.flatMap(({ context, texts }) => texts.map((text) => keyOf(context, text))),
          })),
        { file: courseCatalog(folder, language, 'glossary'), keys: definitions },
        { file: courseCatalog(folder, language, 'names') },
        { file: courseCatalog(folder, language, 'screens') },
      ]
      return catalogs.flatMap(({ file, keys }) => {
        const text = catalogText(file, language, keys)
        return text === null ? [] : [[portablePath(folder, file), Buffer.from(text)] as const]
      })
    })
  } finally {
    setTranslator(translation)
  }
}

/** Without `keys`, every entry counts unless it is obsolete. Returns null if none is left. */
function catalogText(file: string, language: string, keys?: readonly string[]): string | null {
  const read = catchError(CourseProblem, () => readPo(file))
  // Readers would get no translation from an invalid catalog either, and the author is warned of it.
  if (read instanceof CourseProblem) return null
  const entries = [...catalogOf(keys === undefined ? { ...read, obsolete: [] } : read)]
    .filter(([key, { comments }]) => (keys?.includes(key) ?? true) && !comments?.flag?.includes('fuzzy'))
    .map(([, { comments: _, msgid, msgstr, obsolete: __, ...rest }]) => ({
      ...rest,
      msgid: dropComments(msgid),
      msgstr: msgstr.map(dropComments),
    }))
  if (entries.length === 0) return null
  return poText({ ...EMPTY, entries: [...updateCatalog(EMPTY, [], language).entries, ...entries] })
}
