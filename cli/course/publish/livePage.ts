/** Decides which code a notebook's live page gets, for `export --live` and for the notebook's menu. */
import { currentLanguage, type Phrases, t } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { ownProtocols } from '../../../src/host/protocolLoader/ownProtocols.ts'
import type { ProtocolCode } from '../../../src/host/protocolLoader/sourcePlatform.ts'
import { type Cell, cellsOf, isRun, type Lesson, type Part } from '../../../src/lessons/format/lesson.ts'
import { runCell } from '../../../src/lessons/format/readCell.ts'
import { runPhrases } from '../../../src/lessons/translate/useLanguage.ts'
import { type ExportInput, exportLiveHtml, usedProtocols } from '../../../src/teaching/export/index.ts'
import { InvalidFiles } from '../../errors.ts'
import { readExercises } from '../exercises/readExercises.ts'
import { namesIn, privateNames } from '../protocols/privateProtocols.ts'
import { type PublicProtocols, publicProtocols } from './publicProtocols.ts'
import { publicRunPhrases } from './publicRunPhrases.ts'

export interface LivePage {
  readonly html: string
  /** Sentences for the author about what the page reveals and withholds. */
  readonly notes: readonly string[]
}

/** The protocols that the cells ran on must be installed. Throws `InvalidFiles` if a cell quotes a private one, or runs an undecided one. */
export function livePage(input: ExportInput, source: Buffer): LivePage {
  const { lesson } = input
  const secret = privateNames()
  refuseQuotes(lesson, secret)
  const usedBy = (cells: readonly Cell[]): string[] => [
    ...new Set(cells.flatMap((cell) => usedProtocols(lesson, cell))),
  ]
  // A TypeScript cell never runs on the page, so its protocols stay behind.
  const used = usedBy(cellsOf(lesson).filter(({ kind }) => kind !== 'ts'))
  const withheld = used.filter((name) => secret.includes(name))
  const course = publicProtocolsNamed(
    lesson,
    used.filter((name) => !secret.includes(name)),
  )
  if (course.undecided.length > 0) throw new InvalidFiles(course.undecided)
  const protocols = [...course.published, ...ownProtocols().filter(({ isDesign }) => isDesign)]
  const html = exportLiveHtml(input, source, { protocols, withheld, runPhrases: phrasesFor(protocols) })
  const notes = [
    t('The page includes {file} for anyone to download. Of its comments, only those in TypeScript remain.', {
      file: lesson.file,
    }),
    ...course.publishedFiles.map((file) => t("It also includes the course's {file}.", { file })),
    ...withheld.map((name) =>
      t("The protocol {name} is private, so its cells are recorded figures, which readers can't rerun.", {
        name,
      }),
    ),
    ...course.notes,
  ]
  return { html, notes }
}

/** The output of such a cell is code, and the file may have a recorded copy of it. */
function refuseQuotes(notebook: Lesson, secret: readonly string[]): void {
  const problems = cellsOf(notebook)
    .filter(isRun)
    .filter(({ source }) => /\bshow\s+(?:code|flaw)\b/.test(source))
    .flatMap((cell) => {
      // TypeScript can build a command from pieces, and get them from another cell.
      const names = cell.kind === 'ts' ? wordsIn(notebook) : usedProtocols(notebook, cell)
      const name = names.find((one) => secret.includes(one))
      if (name === undefined) return []
      const reason = t(
        'this cell quotes the private protocol {name}, which a live page must not include; remove "show code" and "show flaw"',
        { name },
      )
      return `${notebook.file}:${cell.line}: ${reason}`
    })
  if (problems.length > 0) throw new InvalidFiles(problems)
}

function wordsIn(notebook: Lesson): readonly string[] {
  return cellsOf(notebook).flatMap((cell) => [
    ...cell.source.split(/[^\w-]+/),
    ...usedProtocols(notebook, cell),
  ])
}

/** `publicProtocols` looks only for `cluster` commands, so it gets one for each name. */
function publicProtocolsNamed(
  notebook: Lesson,
  names: readonly string[],
): Pick<PublicProtocols, 'published' | 'publishedFiles' | 'notes' | 'undecided'> {
  const ofCourse = ownProtocols()
    .filter(({ isDesign }) => !isDesign)
    .flatMap(namesIn)
  const parts = names
    .filter((name) => ofCourse.includes(name))
    .map((name): Part => ({ kind: 'cell', cell: runCell('scenario', name, `cluster ${name}`, 0), line: 0 }))
  if (parts.length === 0) return { published: [], publishedFiles: [], notes: [], undecided: [] }
  return publicProtocols([{ ...notebook, id: notebook.file, parts }], readExercises())
}

function phrasesFor(protocols: readonly ProtocolCode[]): Phrases {
  const language = currentLanguage()
  if (language === 'en') return {}
  return { ...runPhrases(language, packageRoot()), ...publicRunPhrases(language, protocols, [], []) }
}
