/** Follows imports to decide which files in `protocols/` students may read. A file that nobody needs is withheld. */

import { dirname, join, resolve, sep } from 'node:path'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { importCandidates } from '../../../src/host/compiler/importCandidates.ts'
import { readCourseText } from '../../../src/host/files/courseFiles.ts'
import { tryReadTree } from '../../../src/host/files/tryRead.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { bundledFiles } from '../protocols/bundledFiles.ts'
import { accessOf, filesMarked, filesOf, isPrivate } from '../protocols/privateProtocols.ts'

/** The paths of a course's protocols, by what is known before their imports are followed. */
export interface ProtocolGroups {
  /** The public protocols that a lesson or an incident runs. */
  readonly shown: readonly string[]
  /** The private protocols, and solutions that nothing runs. */
  readonly secret: readonly string[]
  /** The others, which may be drafts. */
  readonly unused: readonly string[]
}

/** Something outside `protocols/` that students get together with its imports. */
export interface Importer {
  /** A phrase such as `the exercise tickets`. */
  readonly name: string
  readonly file: string
}

export interface PublicFiles {
  readonly readable: readonly string[]
  /** The files of protocols that aren't secret, but that students don't need. */
  readonly unusedFiles: readonly string[]
  /** The files that are private, or that only private ones import. */
  readonly privateFiles: readonly string[]
  /** A sentence for each file that a private one imports, but that students need too. */
  readonly notes: readonly string[]
}

const TYPE_IMPORT = /^\s*(?:import|export)\s+type\b[^'"]*\bfrom\s*['"](\.[^'"]*)/gm

export function publicFiles(
  { shown, secret, unused }: ProtocolGroups,
  others: readonly Importer[],
): PublicFiles {
  const { folder } = currentCourse()
  const nameOf = (file: string): string => portablePath(folder, file)
  const privateEntries = [...secret.filter(isPrivate), ...filesMarked('private')]
  const secretImports = [...secret, ...privateEntries].flatMap(filesOf)
  const entries = [...shown, ...filesMarked('public').filter((file) => !isPrivate(file))]
  const needed = entries.flatMap(filesOf)
  const readable = withTypes(needed, (file) => secretImports.includes(file) && !needed.includes(file))
  const privateImports = [...new Set(privateEntries.flatMap(filesOf))]
  const importers = [
    ...entries.map((file) => ({ name: nameOf(file), files: filesOf(file) })),
    // Bundling is slow, and matters only if something is private.
    ...(privateImports.length === 0 ? [] : others).map(({ name, file }) => ({
      name,
      files: bundledFiles(file),
    })),
  ].filter(({ files }) => files.every((file) => accessOf(file) !== 'private'))
  const importerOf = (file: string): string | undefined =>
    importers.find(({ files }) => files.includes(file))?.name
  return {
    readable,
    unusedFiles: unused.filter((file) => !secretImports.includes(file)).flatMap(filesOf),
    privateFiles: privateImports.filter((file) => importerOf(file) === undefined),
    notes: privateImports.flatMap((file) => {
      const importer = importerOf(file)
      const owner = privateEntries.find((entry) => filesOf(entry).includes(file))
      if (importer === undefined || owner === undefined || accessOf(file) !== undefined) return []
      const setting = `protocols: { ${portablePath(join(folder, 'protocols'), file)}: public }`
      return `${nameOf(file)} is part of the private ${nameOf(owner)}, but students can read it, because ${importer} needs it too. To decide, add "${setting}" to ${COURSE_FILE}, or write private to withhold it`
    }),
  }
}

/** Adds the files from which these import only types, for a student's editor, unless that reveals a secret one. */
function withTypes(files: readonly string[], isSecret: (file: string) => boolean): readonly string[] {
  const folder = join(currentCourse().folder, 'protocols')
  const existing = tryReadTree(folder).map((name) => join(folder, name))
  const all = new Set(files)
  for (const file of all)
    for (const [, specifier = ''] of readCourseText(file).matchAll(TYPE_IMPORT)) {
      const candidates = importCandidates(resolve(dirname(file), specifier))
      const types = candidates.find((path) => path.endsWith('.ts') && existing.includes(path))
      if (types !== undefined && !filesOf(types).some(isSecret))
        for (const one of filesOf(types)) all.add(one)
    }
  return [...all].filter((file) => file.startsWith(folder + sep))
}
