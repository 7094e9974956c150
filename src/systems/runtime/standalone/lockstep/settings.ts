/** Recognizes a store that is a program of its own, and finds its commands and source files. */
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readSync, realpathSync } from 'node:fs'
import { basename, join } from 'node:path'
import { codeOf, Problem } from '../problem.ts'

export const SETTINGS_FILE = 'project.json'

export interface ProgramSettings {
  /** The real path of the folder in which both shell commands run. */
  readonly folder: string
  readonly program: string
  readonly build: string | null
  /** The paths of the source files within the folder. */
  readonly files: readonly string[]
}

/** This is also true of settings with a syntax error, so that `readSettings` gets to report it. */
export function namesProgram(settings: string): boolean {
  return /"program"/.test(settings)
}

/**
 * Settings that can't be read count as a program's, so that `readSettings` reports them. So do any that are there
 * without `start.ts`, apart from those of the reference store.
 */
export function hasProgram(folder: string): boolean {
  try {
    const text = settingsText(folder)
    return namesProgram(text) || !(existsSync(join(folder, 'start.ts')) || ONLY_REFERENCE.test(text))
  } catch (error) {
    return !isMissing(error)
  }
}

const ONLY_REFERENCE = /^\s*\{\s*(?:"reference"\s*:\s*\w+\s*)?\}\s*$/

/** A byte order mark decides the encoding, because PowerShell saves UTF-16. This folder can't import `decodeText`. */
export function settingsText(folder: string): string {
  const bytes = readFileSync(join(folder, SETTINGS_FILE))
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8'
  return new TextDecoder(encoding).decode(bytes)
}

function isMissing(error: unknown): boolean {
  return codeOf(error) === 'ENOENT' || codeOf(error) === 'ENOTDIR'
}

/** Throws a `Problem` if the settings are invalid. */
export function readSettings(folder: string): ProgramSettings {
  const example = 'write it like { "program": "./store", "build": "make" }, where "build" is optional'
  let settings: { readonly program?: unknown; readonly build?: unknown }
  try {
    settings = JSON.parse(settingsText(folder)) ?? {}
  } catch (error) {
    throw new Problem(
      `${SETTINGS_FILE} can't be read: ${(error as Error).message.replace(/\s+/g, ' ')}`,
      example,
    )
  }
  const { program, build = null } = settings
  if (!isCommand(program) || !(build === null || isCommand(build)))
    throw new Problem(
      `"${isCommand(program) ? 'build' : 'program'}" in ${SETTINGS_FILE} must be a shell command`,
      example,
    )
  if (`${program}${build}`.includes('\ufffd'))
    throw new Problem(`a command in ${SETTINGS_FILE} is not in UTF-8`, 'save the file as UTF-8')
  try {
    return { folder: realpathSync(folder), program, build, files: sourceFiles(folder) }
  } catch (error) {
    throw new Problem(
      `the store can't be read: ${(error as Error).message}`,
      'make all of its files readable',
    )
  }
}

function isCommand(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '' && !value.includes('\0')
}

const OUTPUT_FOLDER = /^(?:target|build|dist|out|obj|venv|node_modules|__pycache__)$/
/** The course's own files, and the backups that `reset` and editors make. */
const NOT_SOURCE = /^(?:task\.md|tsconfig\.json)$|\.\d{4}-\d\d-\d\dT[\d-]+\.|~$/

export function isSourcePath(path: string): boolean {
  const parts = path.split('/')
  const isOutput = parts.slice(0, -1).some((part) => OUTPUT_FOLDER.test(part))
  return !isOutput && !parts.some((part) => part.startsWith('.')) && !NOT_SOURCE.test(path)
}

/** Lists the text files that no build has written, in order. Throws the system's error if one can't be read. */
export function sourceFiles(folder: string, below = ''): string[] {
  try {
    return readdirSync(join(folder, below), { withFileTypes: true })
      .flatMap((entry) => {
        const path = below + entry.name
        if (entry.isDirectory()) return isSourcePath(`${path}/`) ? sourceFiles(folder, `${path}/`) : []
        const mayBeFile = entry.isFile() || entry.isSymbolicLink()
        return mayBeFile && isSourcePath(path) && isText(join(folder, path)) ? [path] : []
      })
      .sort()
  } catch (error) {
    if (isMissing(error)) return []
    throw error
  }
}

function isText(file: string): boolean {
  let fd: number | null = null
  try {
    fd = openSync(file, 'r')
    const start = Buffer.alloc(512)
    const length = readSync(fd, start)
    const isUtf16 = [0xfffe, 0xfeff].includes(start.readUInt16BE())
    return isUtf16 || basename(file) === SETTINGS_FILE || !start.subarray(0, length).includes(0)
  } catch (error) {
    // A link may lead nowhere, in a circle, or to a folder.
    if (isMissing(error) || codeOf(error) === 'ELOOP' || codeOf(error) === 'EISDIR') return false
    throw error
  } finally {
    if (fd !== null) closeSync(fd)
  }
}

/** Python orders a set of strings differently in every process, unless its hash seed is fixed. */
export function programEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, PYTHONHASHSEED: '0' }
}
