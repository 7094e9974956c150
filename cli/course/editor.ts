/** Opens files and text in the learner's editor. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import { attempt } from '../../src/core/base/errors.ts'
import { decodeLeniently } from '../../src/core/base/formats/decodeText.ts'
import { shellWord } from '../../src/host/files/shellWord.ts'
import { temporaryFolder } from '../../src/host/files/temporaryFolder.ts'
import { MachineProblem } from '../../src/host/sandbox/machineProblem.ts'
import type { EditedText } from './course.ts'

/** Returns the command in `$VISUAL` or `$EDITOR`, or null if neither is set. */
export function editorCommand(): string | null {
  return (process.env['VISUAL'] || process.env['EDITOR'] || '').trim() || null
}

/** The editors to fall back to, starting with the one that is easiest to quit. */
const FALLBACKS = ['nano', 'vim', 'vi']

/** Returns the learner's editor, or else the fallback. */
export function availableEditor(): string | null {
  return editorCommand() ?? fallbackEditor()
}

/**
 * Returns an installed editor. There is no fallback outside a terminal, or if `$EDITOR` is set. Setting it to
 * nothing is how to keep using an editor in another window.
 */
export function fallbackEditor(
  env: NodeJS.ProcessEnv = process.env,
  isTerminal = process.stdin.isTTY === true && process.stdout.isTTY === true,
): string | null {
  if (!isTerminal || env['EDITOR'] !== undefined) return null
  const folders = (env['PATH'] ?? '').split(delimiter).filter(Boolean)
  return FALLBACKS.find((name) => folders.some((folder) => existsSync(join(folder, name)))) ?? null
}

/** The shell's exit codes for a command that is not executable or not found. */
const NOT_STARTED = [126, 127]

/**
 * Opens a file in the editor and waits for the editor to exit. Returns an error message, or null on success.
 */
export function edit(file: string, line?: number): string | null {
  const command = availableEditor()
  if (command === null) return '$EDITOR is not set'
  const quoted = withQuotedPath(command)
  const { status, error } =
    process.platform === 'win32'
      ? spawnSync(`${quoted} "${file}"`, { stdio: 'inherit', shell: true })
      : // Like git, let the shell parse the command, which may contain quotes.
        spawnSync('/bin/sh', ['-c', `${quoted} "$@"`, command, ...argumentsFor(quoted, file, line)], {
          stdio: 'inherit',
        })
  const isStarted = error === undefined && !NOT_STARTED.includes(status ?? 0)
  return isStarted ? null : `$EDITOR is "${command}", which cannot be started`
}

/** If the command begins with the path of a file, quotes that path, which may contain spaces. */
function withQuotedPath(command: string): string {
  const ends = [...command.matchAll(/\s|$/g)].map(({ index }) => index)
  const end = ends.findLast((at) => isFile(command.slice(0, at).replace(/^~(?=\/)/, homedir())))
  if (end === undefined) return command
  const path = command.slice(0, end)
  return (process.platform === 'win32' ? `"${path}"` : shellWord(path)) + command.slice(end)
}

function isFile(path: string): boolean {
  return attempt(() => statSync(path).isFile(), false)
}

/** Returns the arguments that open a file at a line. An unknown editor gets just the file. */
export function argumentsFor(command: string, file: string, line?: number): string[] {
  const [firstWord = ''] = /^(?:'[^']*'|"[^"]*"|\\.|\S)+/.exec(command) ?? []
  const program = basename(firstWord.replace(/['"]/g, ''))
  if (line === undefined) return [file]
  if (/^(?:[gn]?vim?|nano|pico|emacs|emacsclient|micro|kak|joe)$/.test(program)) return [`+${line}`, file]
  if (/^(?:code|codium)$/.test(program)) return ['--goto', `${file}:${line}`]
  return /^(?:hx|subl|zed)$/.test(program) ? [`${file}:${line}`] : [file]
}

/** Opens text in the editor via a temporary file and returns the edited text. */
export function editText(text: string, extension: string): EditedText {
  let folder = ''
  try {
    folder = temporaryFolder()
    const file = join(folder, `cell${extension}`)
    writeFileSync(file, `${text}\n`)
    const says = edit(file)
    if (says !== null) return { kind: 'problem', says: `${says}. Press e to edit the cell without it.` }
    return { kind: 'text', text: decodeLeniently(readFileSync(file)).replace(/\r\n?/g, '\n').trimEnd() }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === undefined && !(error instanceof MachineProblem)) throw error
    return {
      kind: 'problem',
      says: `The cell cannot be opened in your editor: ${message}. Press e to edit it here.`,
    }
  } finally {
    if (folder !== '') rmSync(folder, { recursive: true, force: true })
  }
}
