/** Builds a store that is a program of its own, and describes it as plain data that any thread can run. */
import { randomUUID } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { PlatformAbortSignal } from '../../core/base/platform/platformTypes.ts'
import type { CompiledCode } from '../../host/compiler/compiledCode.ts'
import type { Diagnostic } from '../../host/compiler/diagnostic.ts'
import { setDeadline } from '../../host/processes/processClock.ts'
import type { AnswerSource } from '../../host/sandbox/answerSource.ts'
import { MAX_SOURCE_BYTES } from '../../host/sandbox/limits.ts'
import { BuildProblem, buildProgram } from '../runtime/standalone/lockstep/buildProgram.ts'
import { programEnvironment, SETTINGS_FILE } from '../runtime/standalone/lockstep/settings.ts'
import { Problem } from '../runtime/standalone/problem.ts'
import type { BuiltProgram } from './builtProgram.ts'
import { probesOf } from './probesOf.ts'

export type ProgramResult =
  | { readonly kind: 'compiled'; readonly program: CompiledCode; readonly built: BuiltProgram }
  | { readonly kind: 'problem'; readonly problem: Diagnostic }

/** Runs the store's build command, outside the sandbox. */
export async function compileProgramStore(
  store: string,
  signal?: PlatformAbortSignal,
): Promise<ProgramResult> {
  try {
    const { folder, program, files } = await buildProgram(store, signal, setDeadline)
    const texts = textsOf(folder, files)
    const source = { files: texts, probes: probesOf(texts) }
    // One event runs at a time, so Go's further threads would only spin.
    const environment = { GOMAXPROCS: '1', GOGC: '400', ...programEnvironment() }
    const built = { id: randomUUID(), folder, program, files, source, environment }
    return { kind: 'compiled', program: asAnswer(built), built }
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    const isBuild = error instanceof BuildProblem
    const place = isBuild ? error.place : { file: SETTINGS_FILE, line: 1 }
    const message = isBuild ? error.reason : error.message
    return {
      kind: 'problem',
      problem: { message, place: place && { ...place, column: 1 }, next: error.next ?? '' },
    }
  }
}

function textsOf(folder: string, files: readonly string[]): AnswerSource['files'] {
  const isShown = (file: string): boolean =>
    !/\.(?:md|json)$|^(?:lockstep|contract)\./.test(file) &&
    (statSync(join(folder, file), { throwIfNoEntry: false })?.size ?? Infinity) <= MAX_SOURCE_BYTES
  return Object.fromEntries(
    files.filter(isShown).map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  )
}

function asAnswer({ files, source }: BuiltProgram): CompiledCode {
  return {
    code: '',
    map: { files, mappings: null },
    sources: source.files,
    sites: [],
    functions: [],
    probes: source.probes,
    declarations: {},
  }
}
