/**
 * Loads the protocols of an instructor's course into the sandbox, both on this thread and on any threads that
 * it starts.
 */

import { join } from 'node:path'
import { type CompiledCode, placeText } from '../compiler/compiledCode.ts'
import { courseFileNames } from '../files/courseFiles.ts'
import { addCourseProtocols } from './addCourseProtocols.ts'
import { compilerInputHash } from './compilerInputHash.ts'
import { type CompiledProtocols, compileUnlessCached } from './compileUnlessCached.ts'
import { shareProtocols } from './ownProtocols.ts'
import type { ProtocolCode } from './sourcePlatform.ts'

/**
 * Loads every `.ts` file in `folder` except tests and declaration files. Returns a one-sentence message for
 * each problem found.
 */
export async function loadProtocols(folder: string): Promise<readonly string[]> {
  const { codes, problems } = await compileProtocols(folder)
  if (codes.length === 0) return problems
  const { usable, problems: more } = addCourseProtocols(codes)
  shareProtocols(usable)
  return [...problems, ...more]
}

/** Compiles the files that `loadProtocols` loads, unless they are cached. It runs none of their code. */
export function compileProtocols(folder: string): Promise<CompiledProtocols> {
  return compileUnlessCached(
    folder,
    () => compilerInputHash(folder),
    () => compileFiles(folder),
  )
}

async function compileFiles(folder: string): Promise<CompiledProtocols> {
  const { compileAnswer } = await import('../compiler/compileAnswer.ts')
  const files = courseFileNames(folder).filter(
    (name) => name.endsWith('.ts') && !/\.(?:d|test)\.ts$/.test(name),
  )
  const problems: string[] = []
  const codes: ProtocolCode[] = []
  for (const name of files) {
    const compiled = await compileAnswer(join(folder, name))
    if (compiled.kind === 'compiled') codes.push(describeCourseFile(join(folder, name), compiled.program))
    else {
      const { message, place, next } = compiled.problem
      problems.push(`protocols/${place === null ? name : placeText(place)}: ${message}; ${next}`)
    }
  }
  return { codes, problems }
}

/** The sources are published with the protocol, so they omit imported data, of which it may use only a part. */
function describeCourseFile(file: string, compiled: CompiledCode): ProtocolCode {
  const sources = Object.fromEntries(
    Object.entries(compiled.sources).filter(([name]) => name.endsWith('.ts')),
  )
  return { file, compiled: { ...compiled, sources }, isDesign: false }
}
