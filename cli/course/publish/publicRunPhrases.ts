/** Selects the translations of a course's own runs that may be published. */
import type { Phrases } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import type { ProtocolCode } from '../../../src/host/protocolLoader/sourcePlatform.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { cellsOf, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { runPhrases } from '../../../src/lessons/translate/useLanguage.ts'

/** Ignores quotes, escapes and comment markers, in which a template differs from its source. */
const lettersOf = (text: string): string => text.replace(/\\n|[^\p{L}]/gu, '')

/** The catalogs also cover private protocols and assigned incidents, so this keeps only text that is public. */
export function publicRunPhrases(
  language: string,
  protocols: readonly ProtocolCode[],
  lessons: readonly Lesson[],
  incidents: readonly Incident[],
  recordings: readonly string[] = [],
): Phrases {
  const { folder } = currentCourse()
  if (folder === packageRoot()) return {}
  const publicText = lettersOf(
    [
      ...protocols.flatMap((code) => Object.values(code.compiled.sources)),
      ...lessons.flatMap(cellsOf).map((cell) => (cell.kind === 'ts' ? cell.source : '')),
      ...incidents.flatMap(({ logs }) => logs.map(({ text }) => text)),
      ...recordings,
    ].join(''),
  )
  const builtIn = runPhrases(language, packageRoot())
  return Object.fromEntries(
    Object.entries(runPhrases(language, folder)).filter(
      ([english, text]) =>
        builtIn[english] !== text &&
        english.split(/\{\d+\}/).every((piece) => publicText.includes(lettersOf(piece))),
    ),
  )
}
