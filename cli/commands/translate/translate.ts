/** The `translate` command, which reports how much of the course is translated, and updates its catalogs. */

import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { languagesOf } from '../../../src/lessons/format/language/languages.ts'
import { languageNamed } from '../../../src/lessons/format/language/languageWords.ts'
import { catalogOf, type Status } from '../../../src/lessons/translate/catalog.ts'
import { coverageOf, type Finding } from '../../../src/lessons/translate/coverage.ts'
import { poText, readPo } from '../../../src/lessons/translate/poFile.ts'
import { updateCatalog } from '../../../src/lessons/translate/updateCatalog.ts'
import { findLesson, readLessons } from '../../course/readLessons.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'
import { alignColumns, type CliCommand, type Commands, EXIT, type Io, printJson } from '../command.ts'
import { templateCatalogs } from './templateSources.ts'
import { type Translatable, translatableIn } from './translatable.ts'

const KINDS = ['translated', 'stale', 'missing', 'invalid'] as const

interface Report extends Translatable {
  readonly findings: readonly Finding[]
}

/** The help of `commands` is part of a translation. */
export const translate = (commands: Commands): CliCommand => ({
  usage: 'translate <language> [lesson]',
  says: 'for translators: report the missing, stale and invalid translations. Only invalid ones fail',
  summary: 'report or update a translation',
  options: [
    ['--update', 'write the catalogs, with an entry for every text, and mark the reworded ones fuzzy'],
    ['--json', 'print JSON'],
  ],
  async run(io, [word = '', only], options) {
    const language = languageNamed(word, languagesOf(currentCourse()))
    if (language === null) throw new UsageProblem(`"${word}" is not a language`, 'write a tag such as zh-CN')
    const { lessons, problems } = readLessons()
    if (problems.length > 0) throw new InvalidFiles(problems)
    // Extracting the templates takes seconds, and no lesson has a slash in its name.
    const generated =
      only?.includes('/') === false
        ? []
        : await templateCatalogs(language, commands, (name) => name === (only ?? name))
    const reports = select([...translatableIn(language, lessons), ...generated], only).map((one) => {
      const po = readPo(one.file, options['update'] === true)
      return { ...one, po, findings: coverageOf(catalogOf(po), one.passages) }
    })
    if (options['update'] === true)
      for (const { file, po, findings } of reports)
        io.writeFile(file, poText(updateCatalog(po, findings, language)))
    const total = countsOf(reports.flatMap(({ findings }) => findings))
    if (options['json'] === true) printJson(io, { language, ...total, catalogs: reports.map(jsonOf) })
    else printReports(io, reports)
    if (options['update'] !== true && total.stale + total.missing > 0)
      io.err(`To add their entries to the catalogs: ${programName()} translate ${language} --update\n`)
    // A stale entry must not fail, or no instructor could reword a lesson without knowing the language.
    return total.invalid > 0 ? EXIT.invalid : EXIT.good
  },
})

function select(all: readonly Translatable[], word: string | undefined): readonly Translatable[] {
  if (word === undefined) return all
  const name = all.some((one) => one.name === word) ? word : findLesson(word).id
  const found = all.filter((one) => one.name === name)
  if (found.length > 0) return found
  throw new UsageProblem(
    `${name} is a built-in lesson, which brings its own translations`,
    'name a lesson of this course',
  )
}

function countsOf(findings: readonly Finding[]): { readonly [kind in Status['kind']]: number } {
  const count = (kind: Status['kind']): number => findings.filter(({ status }) => status.kind === kind).length
  return {
    translated: count('translated'),
    stale: count('stale'),
    missing: count('missing'),
    invalid: count('invalid'),
  }
}

function jsonOf({ name, file, findings }: Report): { readonly [field: string]: unknown } {
  const entries = findings
    .filter(({ status }) => status.kind !== 'translated')
    .map(({ context, original, status: { kind, ...rest } }) => ({ status: kind, context, original, ...rest }))
  return { name, file: displayPath(file), ...countsOf(findings), entries }
}

function printReports(io: Io, reports: readonly Report[]): void {
  const row = (name: string, findings: readonly Finding[]): readonly string[] => {
    const counts = countsOf(findings)
    return [name, ...KINDS.map((kind) => String(counts[kind]))]
  }
  const all = reports.flatMap(({ findings }) => findings)
  const rows = [
    ['catalog', ...KINDS],
    ...reports.map(({ name, findings }) => row(name, findings)),
    row('total', all),
  ]
  io.out(`${alignColumns(rows).join('\n')}\n`)
  for (const { file, findings } of reports)
    for (const { original, status } of findings) {
      if (status.kind !== 'stale' && status.kind !== 'invalid') continue
      const why = status.kind === 'invalid' ? `\n  ${status.why}` : ''
      io.out(`\n${displayPath(file)}: ${status.kind}\n  ${original.split('\n')[0]!.slice(0, 76)}${why}\n`)
    }
}
