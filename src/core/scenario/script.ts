/** Keeps the commands that have led to a run, without those that a rewind has undone. */

export interface ScriptLine {
  readonly line: string
  /** The number of steps that the run had before the command, and after it. */
  readonly from: number
  readonly to: number
}

/** A history that is written by hand needs no cluster either, but it leaves the current one in place. */
export const STARTS_RUN = /^\s*(?:(?:cluster|replay|load)\b|history\s*$)/
export const REPLACES_RUN = /^\s*(?:cluster|replay|load)\b/
export const REWINDS = /^\s*(?:back|goto|branch)\b/

/** Returns the script after a command that has changed the run, and taken it `from` one number of steps `to` another. */
export function scriptAfter(
  script: readonly ScriptLine[],
  line: string,
  from: number,
  to: number,
): readonly ScriptLine[] {
  // A handwritten history isn't part of the run, and in a notebook it would start a cell that has no cluster.
  if (/^\s*history\b/.test(line)) return script
  if (REPLACES_RUN.test(line)) return [{ line: line.trim(), from: 0, to }]
  if (!REWINDS.test(line)) return [...script, { line: line.trim(), from, to }]
  const kept = script.filter((one, i) => i === 0 || one.from < to || one.to === to)
  const last = kept.at(-1)?.to ?? 0
  return last === to ? kept : [...kept, { line: `goto ${to}`, from: last, to }]
}
