/** Finds the application's own lines among the files that a test has loaded. */
import { readFileSync } from 'node:fs'
import { SourceMap, type SourceMapping } from 'node:module'
import { dirname, join, relative, resolve, sep } from 'node:path'
import process from 'node:process'
import { attempt } from '../../core/base/errors.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import type { Sources } from '../../systems/app/runtime/stack.ts'

interface ProjectFile {
  readonly isGenerated: boolean
  /** Set for a compiled file that has a source map beside it. */
  readonly map: SourceMap | null
}

const OWN_FOLDERS = ['src', '.build'].map((folder) => join(packageRoot(), folder, sep))
/** The usual first lines of a generated file. */
const GENERATED_HEADER = /^.{0,200}(?:@generated|generated.{0,80}do not edit)/is

const files = new Map<string, ProjectFile>()

export const SOURCES: Sources = {
  locate({ file, line, column }) {
    const found = inspectFile(file)
    if (found === null || found.isGenerated) return null
    const entry: Partial<SourceMapping> = found.map?.findEntry(line - 1, column - 1) ?? {}
    const source = resolve(dirname(file), entry.originalSource ?? file)
    const place = { file: relative(process.cwd(), source), line: (entry.originalLine ?? line - 1) + 1 }
    return found.map !== null && entry.generatedLine !== line - 1 ? { ...place, isUnmapped: true } : place
  },
  read: readText,
  isGenerated: (file) => inspectFile(file)?.isGenerated === true,
}

/** Returns null for a file of a package, of Node or of ours. */
function inspectFile(file: string): ProjectFile | null {
  const isPackage =
    file.includes(`${sep}node_modules${sep}`) || OWN_FOLDERS.some((one) => file.startsWith(one))
  if (isPackage || !file.startsWith(sep)) return null
  if (!files.has(file))
    files.set(file, {
      isGenerated:
        relative(process.cwd(), file).split(sep).includes('generated') ||
        GENERATED_HEADER.test(readText(file)),
      map: attempt(() => new SourceMap(JSON.parse(readText(`${file}.map`))), null),
    })
  return files.get(file)!
}

function readText(file: string): string {
  return attempt(() => readFileSync(file, 'utf8'), '')
}
