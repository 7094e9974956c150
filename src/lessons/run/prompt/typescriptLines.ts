/** Tells a prompt's TypeScript from its other lines, without loading a compiler. */
import type { Session } from '../../../core/scenario/session.ts'
import { TYPED_NAMES } from '../completion.ts'

/** The words with which valid TypeScript can begin, although another word follows. */
const KEYWORDS = new Set(
  `abstract async await class const declare delete do enum export for function if import interface let module namespace new
  return switch this throw try type typeof using var void while yield`.split(/\s+/),
)

/** Returns false only for a line that can't be evaluated unless the learner has declared its first word. */
export function mayBeTypeScript(line: string): boolean {
  const [, first] =
    /^\s*([A-Za-z][\w-]*)(?:(?:\.\w+)?\s+(?:[\w"]|-\d)|\s*;?\s*$|\s+[/*]\s*$)/.exec(line) ?? []
  return first === undefined || KEYWORDS.has(first) || TYPED_NAMES.has(first.split('-')[0]!)
}

/** Reads `n1.log` as `nodes.n1.log`. Call it only if the learner hasn't declared the first word. */
export function qualifyNode(line: string, { run }: Session): string {
  const [, first = ''] = /^\s*(\w+)(?:\.\w+)+\s*$/.exec(line) ?? []
  return run?.model.cluster.names.includes(first) && !TYPED_NAMES.has(first) ? `nodes.${line.trim()}` : line
}
