/** Compiles a module for the sandbox: an answer, a course's protocol or a design. */
import { NAMES } from '../sandbox/globals.ts'
import type { AnswerFolder } from './answerFolder.ts'
import { type BundleResult, bundleFolder } from './bundle.ts'
import type { CompileResult } from './diagnostic.ts'
import { instrument, type ModuleKind } from './instrument.ts'
import { readSourceMap } from './readSourceMap.ts'
import type { Script } from './script.ts'

/** Compiles the entry file and its imports. With `hasProbes`, the code can report the lines that it runs. */
export async function compileFolder(
  folder: AnswerFolder,
  hasProbes: boolean,
  kind: ModuleKind = 'module',
): Promise<CompileResult> {
  return compileBundle(await bundleFolder(folder), folder, hasProbes, kind)
}

export function compileBundle(
  bundled: BundleResult,
  folder: AnswerFolder,
  hasProbes: boolean,
  kind: ModuleKind = 'module',
): CompileResult {
  if (bundled.kind === 'problem') return bundled
  return instrument(readBundle(bundled, folder), { kind, globals: NAMES, hasProbes })
}

export function readBundle(bundled: BundleResult & { kind: 'bundled' }, folder: AnswerFolder): Script {
  const { sources, sourcesContent } = JSON.parse(bundled.map) as {
    sources: string[]
    sourcesContent: string[]
  }
  const paths = sources.map(decodeURIComponent)
  const names = new Map(paths.map((path) => [path, folder.nameOf(path)]))
  const findOriginal = readSourceMap(bundled.map)
  return {
    code: bundled.code,
    sources: Object.fromEntries(paths.map((path, i) => [names.get(path), sourcesContent[i]])),
    locate(line, column) {
      const found = findOriginal(line, column)
      return found && { file: names.get(found.source)!, line: found.line, column: found.column }
    },
  }
}
