/**
 * Keeps a typed line, such as a verb, as a comment above the commands that it stands for. Every release runs those
 * commands, and the screen shows the line instead. The comment has their checksum, so it lapses once someone changes them.
 */
import { hashText } from '../../../core/base/random.ts'
import { REPLACES_RUN } from '../../../core/scenario/script.ts'

const TYPED = /^#> (.+) \((\d+):([0-9a-f]{6})\)$/

/** A line as the screen shows it, and the lines that the file has for it. */
interface ShownLine {
  readonly text: string
  readonly stored: readonly string[]
}

export function markTyped(line: string, commands: readonly string[]): string[] {
  return [`#> ${line.trim()} (${commands.length}:${sumCommands(commands)})`, ...commands]
}

/** Returns a scenario's text as it was typed. */
export function foldTyped(source: string): string {
  return listShownLines(source)
    .map(({ text }) => text)
    .join('\n')
}

/** Returns true if a scenario begins with a typed line that plays the whole run again, as a setting or `break` does. */
export function repeatsRun(source: string): boolean {
  return REPLACES_RUN.test(listShownLines(source)[0]!.stored[1] ?? '')
}

/** Gives each line of an edited `text` the commands that it had in `source`, if it is still there. */
export function unfoldTyped(text: string, source: string): string {
  const unused = listShownLines(source)
  const unfold = (line: string): readonly string[] => {
    const at = unused.findIndex((one) => one.text === line)
    return at < 0 ? [line] : unused.splice(at, 1)[0]!.stored
  }
  return text.split('\n').flatMap(unfold).join('\n')
}

function listShownLines(source: string): ShownLine[] {
  const lines = source.split('\n')
  const shown: ShownLine[] = []
  for (let at = 0; at < lines.length; at += shown.at(-1)!.stored.length) {
    const [, typed, count, sum] = TYPED.exec(lines[at]!) ?? []
    const stored = lines.slice(at, at + 1 + Number(count))
    const isIntact = typed !== undefined && sumCommands(stored.slice(1)) === sum
    shown.push(isIntact ? { text: typed, stored } : { text: lines[at]!, stored: [lines[at]!] })
  }
  return shown
}

function sumCommands(commands: readonly string[]): string {
  return (hashText(commands.join('\n')) & 0xffffff).toString(16).padStart(6, '0')
}
