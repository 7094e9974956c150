/** Recognizes a store that is a program of its own, and finds its commands and source files. */
import { closeSync, openSync, readdirSync, readFileSync, readSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { Problem } from '../problem.ts'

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

export function hasProgram(folder: string): boolean {
  try {
    return namesProgram(readFileSync(join(folder, SETTINGS_FILE), 'utf8'))
  } catch {
    return false
  }
}

/** Throws a `Problem` if the settings are invalid. */
export function readSettings(folder: string): ProgramSettings {
  const example = 'write it like { "program": "./store", "build": "make" }, where "build" is optional'
  let settings: { readonly program?: unknown; readonly build?: unknown }
  try {
    settings = JSON.parse(readFileSync(join(folder, SETTINGS_FILE), 'utf8')) ?? {}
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
  return { folder: realpathSync(folder), program, build, files: sourceFiles(folder) }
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

/** Lists the text files that no build has written, in order. */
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
  } catch {
    return []
  }
}

function isText(file: string): boolean {
  let fd: number | null = null
  try {
    fd = openSync(file, 'r')
    const start = Buffer.alloc(512)
    return !start.subarray(0, readSync(fd, start)).includes(0)
  } catch {
    return false
  } finally {
    if (fd !== null) closeSync(fd)
  }
}

/** Python orders a set of strings differently in every process, unless its hash seed is fixed. */
export function programEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, PYTHONHASHSEED: '0' }
}
