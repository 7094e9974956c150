/** Collects the `ts protocol` blocks of a notebook, without compiling or running them. */
import type { Part } from '../format/lesson.ts'

export const PROTOCOL_FENCE = 'ts protocol'

export function definesProtocol(info: string): boolean {
  return /^(?:ts|typescript)\s+protocol(?:\s|$)/i.test(info)
}

/** Blank lines take the place of everything else, so the compiler's line numbers are those of the file. */
export function protocolModule(parts: readonly Part[]): string | null {
  const lines: string[] = []
  for (const part of parts) {
    if (part.kind !== 'prose' || part.protocol === undefined) continue
    while (lines.length < part.line) lines.push('')
    lines.push(...part.protocol.split('\n'))
  }
  return lines.length === 0 ? null : lines.join('\n')
}

/** Returns a text that stays the same when the prose between the blocks changes. */
export function withoutLayout(module: string): string {
  return module.replace(/\n{3,}/g, '\n\n').trim()
}
