/** Follows a page of the manual: writes its files, and runs its commands. CONTRIBUTING.md describes the format. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { marked } from 'marked'
import { expect } from 'vitest'
import { PROGRAM } from '../e2e/terminal.ts'
import { refreshOutput } from './refreshOutput.ts'

const BLOCK = /^((?:<!-- (\w+): ([^\n]+) -->\n)?(`{3,})([^`\n]*)\n)(.*?)^\4$/gms
const EDITS = { write: writeFileSync, append: appendFileSync, cell: replaceCell }

/** This only ends a command that hangs. */
const TIMEOUT_MS = 300_000

/**
 * Runs the page in `home`, and returns it with the output that its commands print today. Throws if a command has
 * the wrong exit code, or if a block would go untested without a reason.
 */
export function runPage(page: string, home: string): string {
  marked.walkTokens(marked.lexer(page.replace(BLOCK, '')), (token) => {
    if (token.type === 'code')
      throw new Error(`fence this block with backticks, and don't indent it:\n${token.raw}`)
  })
  return page.replace(BLOCK, (block, opening, directive, argument, fence, language, text, offset) => {
    if (Object.hasOwn(EDITS, directive)) {
      editFile(directive, join(home, argument), text)
      return block
    }
    if (directive === 'skip') return block
    if (language === 'console' && text.startsWith('$ ') && (directive ?? 'exit') === 'exit')
      return opening + runTranscript(text, home, Number(argument ?? 0)) + fence
    const line = page.slice(0, offset).split('\n').length
    throw new Error(`line ${line}: this block doesn't run; say why above it, with <!-- skip: REASON -->`)
  })
}

export function editFile(edit: keyof typeof EDITS, file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true })
  EDITS[edit](file, text)
}

/** `lastExitCode` applies to the last command, and the others must succeed. */
function runTranscript(transcript: string, home: string, lastExitCode: number): string {
  const exchanges = transcript.split(/^\$ /m).slice(1)
  const refreshed = exchanges.map((exchange, i) => {
    const [command, ...shown] = exchange.trimEnd().split('\n')
    const output = runCommand(command, home, i === exchanges.length - 1 ? lastExitCode : 0)
    return [`$ ${command}`, ...refreshOutput(shown, output), ''].join('\n')
  })
  return refreshed.join('')
}

/** Returns both output streams, as a terminal shows them, with `~` for the home folder. */
export function runCommand(command: string, home: string, exitCode = 0): string {
  const { CI: _, FORCE_COLOR: __, ...env } = process.env
  const script = [
    'exec 2>&1',
    `splitbrain() { "${process.execPath}" "${PROGRAM}" "$@"; }`,
    command.replaceAll('npx splitbrain', 'splitbrain'),
  ].join('\n')
  const { status, stdout } = spawnSync('sh', ['-c', script], {
    cwd: home,
    encoding: 'utf8',
    env: { ...env, HOME: home },
    timeout: TIMEOUT_MS,
  })
  expect(status, `the exit code of ${command}\n${stdout}`).toBe(exitCode)
  return stdout.replaceAll(home, '~')
}

/** Replaces the cell that has the same first line. */
function replaceCell(file: string, cell: string): void {
  const lesson = readFileSync(file, 'utf8')
  const opening = cell.slice(0, cell.indexOf('\n') + 1)
  const old = lesson.match(/^```.*?^```\n/gms)?.find((block) => block.startsWith(opening))
  if (old === undefined) throw new Error(`${file} has no cell that begins with ${opening}`)
  writeFileSync(
    file,
    lesson.replace(old, () => cell),
  )
}
