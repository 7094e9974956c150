/** Lists the catalogs of the text that programs build, and the source files that each is extracted from. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { incidentsIn } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { templateCatalog } from '../../../src/lessons/format/language/languages.ts'
import { cellsOf, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { ownLessons } from '../../../src/lessons/format/rules/courseRules.ts'
import { withoutEvidence } from '../../../src/lessons/format/structure/evidence.ts'
import type { Passage } from '../../../src/lessons/translate/passages.ts'
import type { Extraction } from '../../../src/lessons/translate/templatesIn.ts'
import { readLessons } from '../../course/readLessons.ts'
import type { Commands } from '../command.ts'
import { COMMAND_SOURCES, isCommandLine } from './commandSources.ts'
import { OWN_PROTOCOLS, runSources, type TemplateSource } from './runSources.ts'
import type { Translatable } from './translatable.ts'

const ORDER = ['runs/', 'checks/', 'exercises/', 'commands/help', 'commands/', 'manual/']

function builtInSources(root: string): readonly TemplateSource[] {
  const families = readdirSync(join(root, 'src/core/protocols')).filter((name) => !name.includes('.'))
  return [...runSources(families), ...COMMAND_SOURCES]
}

/** A template that a catalog in `runs` or `checks` has is left out of the later ones. An installed package has no source. */
export async function templateCatalogs(
  language: string,
  commands: Commands,
  hasExercise: (name: string) => boolean,
): Promise<readonly Translatable[]> {
  const { id, folder } = currentCourse()
  if (id === null && !existsSync(join(folder, 'cli', 'main.ts'))) return []
  const sources = id === null ? builtInSources(folder) : [OWN_PROTOCOLS]
  const extract = async (file: string, code: string, how: Extraction): Promise<readonly Passage[]> =>
    (await import('../../../src/lessons/translate/templatesIn.ts')).templatesIn(file, code, how)
  const found = new Map<TemplateSource['name'], readonly Passage[]>()
  for (const source of sources) {
    const files = filesOf(folder, source)
    const each = files.map((file) => extract(file, readFileSync(join(folder, file), 'utf8'), source))
    const templates = (await Promise.all(each))
      .flat()
      .filter(({ texts }) => !(COMMAND_SOURCES.includes(source) && isCommandLine(texts[0]!)))
    found.set(source.name, [...templates, ...labels(source.labels ?? [])])
  }
  const cells = ownLessons(currentCourse(), readLessons().lessons).flatMap((lesson) =>
    cellsOf(withoutEvidence(lesson)).flatMap((cell) =>
      cell.kind === 'ts' && !cell.isApp
        ? [extract(`${lesson.id}.ts`, cell.source, {}), labels(tableHeadings(cell))]
        : [],
    ),
  )
  found.set('runs/cells', (await Promise.all(cells)).flat())
  found.set('runs/logs', incidentsIn(folder).incidents.flatMap(logTemplates))
  const taken = new Set<string | undefined>()
  const exercises = await (await import('./exerciseCatalogs.ts')).exerciseCatalogs(
    language,
    commands,
    hasExercise,
  )
  const rank = ([name]: readonly [string, unknown]): number =>
    ORDER.findIndex((start) => name.startsWith(start))
  return [...found, ...exercises]
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(([name, all]) => {
      // A task or a comment is looked up in its own catalog only.
      const passages = all.filter(
        ({ kind, note, texts }) => kind === 'prose' || !note || !taken.has(texts[0]),
      )
      if (/^(?:runs|checks)\/|\/help$/.test(name)) for (const { texts } of passages) taken.add(texts[0])
      return passages.length === 0 ? [] : { name, file: templateCatalog(folder, language, name), passages }
    })
}

function labels(words: readonly string[]): readonly Passage[] {
  return words.map((word) => ({ context: '', kind: 'name', texts: [word], note: 'a label or a status' }))
}

/** A table's headings are the keys of its rows, which only the recorded output tells apart from other identifiers. */
function tableHeadings({ source, expected }: RunCell): readonly string[] {
  if (!source.includes('table(')) return []
  return (expected ?? '')
    .split('\n\n')
    .flatMap((output) => output.split('\n', 1)[0]!.split(/ {2,}/))
    .filter((heading) => /^[a-z]{3,}$/.test(heading))
}

function logTemplates({ id, logs }: Incident): readonly Passage[] {
  return logs.flatMap(({ text }) => {
    let slots = 0
    const numbered = text.replace(/(?:\{[\w.]+\})+/g, () => `{${++slots}}`)
    return /\p{L}/u.test(numbered)
      ? { context: '', kind: 'name', texts: [numbered], note: `${id}: ${text}` }
      : []
  })
}

function filesOf(root: string, { paths, except }: TemplateSource): readonly string[] {
  const below = (path: string): readonly string[] =>
    readdirSync(join(root, path), { recursive: true, encoding: 'utf8' })
      .map((name) => `${path}/${name.replaceAll(sep, '/')}`)
      .sort()
  return paths
    .filter((path) => existsSync(join(root, path)))
    .flatMap((path) => (/\.tsx?$/.test(path) ? path : below(path)))
    .filter((file) => /\.tsx?$/.test(file) && !except?.test(file))
}
