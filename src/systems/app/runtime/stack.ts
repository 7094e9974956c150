/** Reads the stack, to find the line of the application that is running. */
import { fileURLToPath } from 'node:url'
import type { SourceLine } from '../../../core/base/sourceLine.ts'

export interface Frame {
  readonly file: string
  readonly line: number
  readonly column: number
}

export interface OwnLine extends SourceLine {
  /** Set for a line of a compiled file that has no source, such as one of TypeScript's helper `__awaiter`. */
  readonly isUnmapped?: true
}

/** Knows which frames belong to the application's own code. */
export interface Sources {
  /** Returns null for a frame of a package, of Node or of ours. */
  locate(frame: Frame): OwnLine | null
  /** Returns the text of a located file. */
  read(file: string): string
  /** Whether a tool has written the file into the application's folder, which makes it count as a package. */
  isGenerated?(file: string): boolean
}

const MAX_DEPTH = 60
const FRAME = /^\s*at (?:.*? \()?(?:async )?(.+?):(\d+):(\d+)\)?$/

/** Returns the application's lines on the stack, innermost first. Those that only await this code are left out. */
export function listOwnLines(sources: Sources): OwnLine[] {
  const { prepareStackTrace } = Error
  // A test runner's stacks have the lines of the source, but don't say which frames are asynchronous.
  Error.prepareStackTrace = (_, sites) => sites.filter((site) => !site.isAsync()).length
  const depth = Number(captureStack(MAX_DEPTH, listOwnLines))
  Error.prepareStackTrace = prepareStackTrace
  return locateFrames(sources, captureStack(depth, listOwnLines))
}

/** Tells whether the application's own code has called the running function `callee`. */
export function isCalledByOwnCode(sources: Sources, callee: (...args: never[]) => unknown): boolean {
  return sources.locate(findCallSite(callee)) !== null
}

/** Tells whether the application's own code has triggered the running `hook`, which Node calls on its behalf. */
export function isTriggeredByOwnCode(sources: Sources, hook: (...args: never[]) => unknown): boolean {
  const frames = captureStack(MAX_DEPTH, hook).split('\n')
  const trigger = frames.find((text) => FRAME.exec(text)?.[1]?.startsWith('node:') === false)
  return locateFrames(sources, trigger ?? '').length > 0
}

/** Returns the frame that has called the running function `callee`. It skips a test runner's slow source maps. */
export function findCallSite(callee: (...args: never[]) => unknown): Frame {
  const { prepareStackTrace } = Error
  Error.prepareStackTrace = (_, [site]) => site
  const site = captureStack(1, callee) as unknown as NodeJS.CallSite | undefined
  Error.prepareStackTrace = prepareStackTrace
  const file = toPath(site?.getScriptNameOrSourceURL() ?? '')
  return { file, line: site?.getLineNumber() ?? 0, column: site?.getColumnNumber() ?? 0 }
}

/** Returns the innermost package among the callers of the running function `callee`, or null if there is none. */
export function findCallingPackage(callee: (...args: never[]) => unknown): string | null {
  return findPackage(captureStack(MAX_DEPTH, callee))
}

/** Returns the package of the first path in the text that is inside one. */
export function findPackage(text: string): string | null {
  return /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(text)?.[1] ?? null
}

/** Returns the innermost line of the application in an error's stack, or null if there is none. */
export function locateError(sources: Sources, error: unknown): SourceLine | null {
  return locateFrames(sources, error instanceof Error ? (error.stack ?? '') : '')[0] ?? null
}

/** Returns the variable to which the application assigns the result of the running call of `creator`. */
export function findVariable(sources: Sources, creator: string): string | null {
  const [place] = listOwnLines(sources)
  if (place === undefined) return null
  const lines = sources.read(place.file).split('\n').slice(0, place.line)
  const assignment = new RegExp(
    String.raw`([\w$]+)\s*(?::[^=\n]+)?=\s*(?:await\s+)?(?:\w+\.)?${creator}\b.*$`,
  )
  return assignment.exec(lines.slice(-2).join('\n').trimEnd())?.[1] ?? null
}

function captureStack(depth: number, above: (...args: never[]) => unknown): string {
  const { stackTraceLimit } = Error
  const holder = { stack: '' }
  Error.stackTraceLimit = depth
  Error.captureStackTrace(holder, above)
  Error.stackTraceLimit = stackTraceLimit
  return holder.stack
}

function locateFrames(sources: Sources, stack: string): OwnLine[] {
  return stack.split('\n').flatMap((text) => {
    const [, name, line, column] = FRAME.exec(text) ?? []
    if (name === undefined) return []
    return sources.locate({ file: toPath(name), line: Number(line), column: Number(column) }) ?? []
  })
}

function toPath(name: string): string {
  return name.startsWith('file:') ? fileURLToPath(name) : name
}
