/**
 * Compiles the protocols of the course and of one more file, and installs them on this thread.
 *
 * The lists of protocols are global, so one build is installed at a time, and a thread that starts inherits it.
 */

import { existsSync } from 'node:fs'
import { basename } from 'node:path'
import { say } from '../../../src/core/base/text/language.ts'
import { resetProtocols } from '../../../src/core/protocols/index.ts'
import type { OwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'
import {
  type CompiledProtocols,
  compileUnlessCached,
} from '../../../src/host/protocolLoader/compileUnlessCached.ts'
import { forgetLoaded, type LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { ownProtocols, shareProtocols } from '../../../src/host/protocolLoader/ownProtocols.ts'
import type { ProtocolCode } from '../../../src/host/protocolLoader/sourcePlatform.ts'
import { type CodeVersion, codeVersion, protocolsFolder } from './codeVersion.ts'

export interface ProtocolBuild {
  readonly version: CodeVersion
  readonly codes: readonly ProtocolCode[]
  /** A build with a problem must not run. */
  readonly problem: LoadProblem | null
}

type AddProtocols = typeof import('../../../src/host/protocolLoader/addCourseProtocols.ts').addCourseProtocols

/** The course's protocols alone, as they last loaded. */
let course: ProtocolBuild = { version: { course: '', hash: '', exact: '' }, codes: [], problem: null }
let installed = course
/** The problems that the program printed when it started. They keep no other protocol from running. */
let knownProblems: readonly string[] = []
let guard: (() => Promise<void>) | undefined
/** The sandbox is imported only if there is code to run in it. */
let add: AddProtocols | undefined
let latest: { readonly exact: string; readonly build: Promise<ProtocolBuild> } | null = null

/**
 * Loads the protocols of the current course, and returns one message per file that failed to load. `limitThread` is
 * awaited before this thread evaluates any protocol, now or later.
 */
export async function loadOwnProtocols(limitThread?: () => Promise<void>): Promise<readonly string[]> {
  guard ??= limitThread
  const folder = protocolsFolder()
  if (folder === null || !existsSync(folder)) return []
  const version = codeVersion(null)
  const { loadProtocols } = await import('../../../src/host/protocolLoader/courseProtocols.ts')
  await guard?.()
  knownProblems = await loadProtocols(folder)
  installed = course = { version, codes: ownProtocols(), problem: null }
  return knownProblems
}

/** Call this before any other code runs in this thread's sandbox. */
export async function limitMainThread(): Promise<void> {
  await guard?.()
}

export function courseBuild(): ProtocolBuild {
  return course
}

/** Evaluates the code, so call it only when the user has asked for a run. */
export function buildProtocols(own: OwnFile | null): Promise<ProtocolBuild> {
  const version = codeVersion(own)
  if (version.exact === course.version.exact) return Promise.resolve(course)
  if (latest?.exact !== version.exact) latest = { exact: version.exact, build: build(version, own) }
  return latest.build
}

/** Returns the problems of evaluating the build, or none if it is installed already. */
export function install(build: ProtocolBuild): readonly string[] {
  if (build === installed || add === undefined) return []
  installed = build
  resetProtocols()
  forgetLoaded()
  const { usable, problems } = add(build.codes)
  shareProtocols(usable)
  return problems
}

export function problemText({ file, line, reason }: LoadProblem): string {
  return `${file}${line === null ? '' : `:${line}`}: ${say(reason)}`
}

async function build(version: CodeVersion, own: OwnFile | null): Promise<ProtocolBuild> {
  add = (await import('../../../src/host/protocolLoader/addCourseProtocols.ts')).addCourseProtocols
  await guard?.()
  const base = version.course === course.version.course ? course : await rebuildCourse(version.course)
  if (own === null || base.problem !== null) return { ...base, version }
  const { codes, problems } = await compileUnlessCached(
    own.path,
    () => codeVersion(own).exact,
    () => compile(own),
  )
  if (problems[0] !== undefined) return { version, codes: [], problem: problems[0] }
  // An error in the definition has no line of its own.
  const definition = own.text.split('\n').findLastIndex((line) => line.includes('defineProtocol(')) + 1
  const lastLine = own.text.split('\n').length
  return tried({ version, codes: [...base.codes, ...codes], problem: null }, [], definition || lastLine)
}

async function compile(own: OwnFile): Promise<CompiledProtocols<LoadProblem>> {
  const { compileOwnFile } = await import('../../../src/host/protocolLoader/compileOwnFile.ts')
  const code = await compileOwnFile(own)
  if ('compiled' in code) return { codes: [code], problems: [] }
  const { file, line } = code.place ?? { file: basename(own.path), line: null }
  return { codes: [], problems: [{ file, line, reason: `${code.message}; ${code.next}` }] }
}

async function rebuildCourse(hash: string): Promise<ProtocolBuild> {
  const { compileProtocols } = await import('../../../src/host/protocolLoader/courseProtocols.ts')
  const { codes, problems } = await compileProtocols(protocolsFolder()!)
  const rebuilt = tried(
    { version: { course: hash, hash, exact: hash }, codes, problem: null },
    problems,
    null,
  )
  if (rebuilt.problem === null) course = rebuilt
  return rebuilt
}

/** Evaluates a build, and returns it with its first new problem, if it has one. */
function tried(build: ProtocolBuild, earlier: readonly string[], defaultLine: number | null): ProtocolBuild {
  const before = installed
  const text = [...earlier, ...install(build)].find((one) => !knownProblems.includes(one))
  install(before)
  if (text === undefined) return build
  const [, file = '', compiledLine, reason = text] = /^(.*?)(?::(\d+):\d+)?: (.*)$/s.exec(text) ?? []
  const [, bare = reason, thrownFile = file, thrownLine] = /^(.*) \(([^()]*):(\d+)\)$/s.exec(reason) ?? []
  const line = Number(compiledLine ?? thrownLine) || defaultLine
  return { ...build, problem: { file: thrownFile, line, reason: bare } }
}
