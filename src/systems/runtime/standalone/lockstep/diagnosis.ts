/** Finds the reason and the place of a failure in what a program or its compiler printed. */
import { isAbsolute, relative } from 'node:path'
import type { ProgramSettings } from './settings.ts'

export interface SourceLine {
  readonly file: string
  readonly line: number
}

type Sources = Pick<ProgramSettings, 'folder' | 'files'>

/** Matches `File "store.py", line 3` and `store.go:3`. A path with a space must be quoted or fill its line. */
const MENTION = /"([^"\n]+)", line (\d+)|^\t(\/[^:\n]+):(\d+)|([^\s:("']+\.\w+):(\d+)/gm
const STUB = /^lockstep\./i
const MAX_QUOTED = 160

/** Returns the innermost call in the learner's own files. */
export function placeIn(text: string, { folder, files }: Sources): SourceLine | null {
  const places = [...text.matchAll(MENTION)].flatMap((match) => {
    const [path, line] = match.slice(1).filter((group) => group !== undefined) as [string, string]
    const name = isAbsolute(path) ? relative(folder, path) : path.replace(/^\.\//, '')
    const file = files.find((one) => one === name) ?? files.find((one) => one.endsWith(`/${name}`))
    return file === undefined || STUB.test(file) ? [] : [{ file, line: Number(line) }]
  })
  return (text.includes('most recent call last') ? places.at(-1) : places[0]) ?? null
}

/** Picks the line that says what went wrong. Returns null if nothing was printed. */
export function reasonIn(text: string): string | null {
  const lines = text.split('\n').filter((line) => /\w/.test(line))
  const reason =
    lines.findLast((line) => /^(?:Sorry: )?[\w.]*(?:Error|Exception):/.test(line)) ??
    lines.find((line) => /^(?:panic|fatal error|error\b.*?):|^\S+:\d+:|^Exception in/.test(line)) ??
    lines.at(-1)
  return reason === undefined ? null : quoted(reason.trim().replace(/^Sorry: |^\S+\.\w+(?::\d+)+: /, ''))
}

export function quoted(text: string): string {
  return text.length <= MAX_QUOTED ? text : `${text.slice(0, MAX_QUOTED - 1)}…`
}
