/** Finds the functions in Python, Go and Rust by their indentation, so that a failure can show the ones that ran. */

import type { SourceProbe } from '../../host/compiler/compiledCode.ts'
import type { AnswerSource } from '../../host/sandbox/answerSource.ts'

const FUNCTION = /^\s*(?:def|func(?: \([^)]*\))?|(?:pub )?fn) (\w+)/

/** Returns a probe for each function, followed by one for each of its further lines. */
export function probesOf(files: AnswerSource['files']): readonly SourceProbe[] {
  const probes: SourceProbe[] = []
  for (const [file, text] of Object.entries(files)) {
    const lines = text.split(/\r?\n/)
    for (let first = 1; first <= lines.length; first++) {
      const name = FUNCTION.exec(lines[first - 1]!)?.[1]
      if (name === undefined) continue
      const [owner, last] = [probes.length, lastLineOf(lines, first)]
      probes.push({ file, first, last, name, owner: -1 })
      while (first < last)
        probes.push({ file, first: ++first, last: first, name: null, owner, isSampled: true })
    }
  }
  return probes
}

function lastLineOf(lines: readonly string[], first: number): number {
  const depth = lines[first - 1]!.search(/\S/)
  let last = first
  for (let i = first; i < lines.length; i++) {
    const indent = lines[i]!.search(/\S/)
    if (indent < 0) continue
    if (indent <= depth && !/^\s*[)}]/.test(lines[i]!)) break
    last = i + 1
    if (indent <= depth && lines[i]!.trim() === '}') break
  }
  return last
}
