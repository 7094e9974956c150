/**
 * Lists the names that the protocol files of every release import. After adding a release to `releases.ts`, run
 * this in a clone with the full history: npx tsx test/compatible/protocolImports.ts
 */
import { writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { gzipSync } from 'node:zlib'
import ts from 'typescript-6'
import { RELEASES, releasedFiles, releasedText } from './releases.ts'

export const STORED_IMPORTS = join(import.meta.dirname, 'protocolImports.json.gz')

/** The first two releases had no `edit`, so nobody has a copy of their files. */
export const RELEASES_WITH_EDIT = RELEASES.slice(RELEASES.indexOf('7e6db826'))

/** Both paths start at the protocols' folder, as they do in a learner's copy. */
export type ProtocolImport = readonly [importer: string, from: string, name: string]

export interface ProtocolImports {
  readonly releases: readonly string[]
  readonly imports: readonly ProtocolImport[]
}

const FOLDER = /^src\/(?:core\/)?protocols\/(?=.*\.ts$)/

/**
 * Leaves out the imports of types. `edit` strips them without checking them, and doesn't load a file from which
 * only types are imported, so a missing type affects nothing but the learner's editor.
 */
export function valueImports(importer: string, source: string): ProtocolImport[] {
  const { statements } = ts.createSourceFile(importer, source, ts.ScriptTarget.Latest)
  return statements.filter(ts.isImportDeclaration).flatMap(({ importClause, moduleSpecifier }) => {
    if (importClause.isTypeOnly) return []
    const from = posix.join(importer, '..', moduleSpecifier.text)
    // The loader of protocols supports only named imports.
    return importClause.namedBindings.elements
      .filter(({ isTypeOnly }) => !isTypeOnly)
      .map(({ name, propertyName = name }) => [importer, from, propertyName.text])
  })
}

function releasedImports(): ProtocolImports {
  const all = RELEASES_WITH_EDIT.flatMap((release) =>
    releasedFiles(release, FOLDER).flatMap((path) =>
      valueImports(path.replace(FOLDER, ''), releasedText(release, path)),
    ),
  )
  const distinct = new Set(all.map((one) => one.join(' ')))
  return { releases: RELEASES_WITH_EDIT, imports: [...distinct].sort().map((one) => one.split(' ')) }
}

if (process.argv[1] === import.meta.filename)
  writeFileSync(STORED_IMPORTS, gzipSync(JSON.stringify(releasedImports()), { level: 9 }))
