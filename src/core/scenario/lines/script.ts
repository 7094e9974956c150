/** Keeps the list of lines that has led to a run. */

export interface ScriptLine {
  readonly line: string
  /** The number of steps that the run had before the line, and after it. */
  readonly from: number
  readonly to: number
}

/** One line that was typed, or the lines that one click stands for. `undo` removes an entry. */
export interface ScriptEntry {
  /** The lines that a file or a link keeps. Typing these again, entry after entry, gives the same script. */
  readonly typed: readonly string[]
  /** The lines that it adds to those of the run. */
  readonly lines: readonly ScriptLine[]
  /** Set if they are all the run's lines, because the entry has started a run, rewound it or repeated it. */
  readonly isWhole: boolean
}

export type Script = readonly ScriptEntry[]

/** How a line has changed the run. A line that `rebuilds` it, as `client` does, keeps the earlier lines but not their states. */
export type LineEffect = 'continues' | 'starts' | 'rewinds' | 'rebuilds'

/** A history that is written by hand needs no cluster either, but it leaves the current one in place. */
export const STARTS_RUN = /^\s*(?:(?:cluster|load)\b|replay\s+[^\s#]|history\s*$)/
export const REPLACES_RUN = /^\s*(?:(?:cluster|load)\b|replay\s+[^\s#])/
export const REWINDS = /^\s*(?:back|goto|branch|reset)\b/

/** Returns the lines that make the current run: its `cluster` with every later setting, and no line that a rewind has undone. */
export function listLines(script: Script): ScriptLine[] {
  const start = script.findLastIndex(({ isWhole }) => isWhole)
  return script.slice(Math.max(0, start)).flatMap(({ lines }) => lines)
}

export function addLine(script: Script, added: ScriptLine, effect: LineEffect): Script {
  const entry = {
    typed: [added.line],
    lines: linesAfter(script, added, effect),
    isWhole: effect !== 'continues',
  }
  return script.concat(entry)
}

/** Merges the entries from the index `first` on. `typed` replaces their text. */
export function joinEntries(script: Script, first: number, typed?: readonly string[]): Script {
  const joined = script.slice(first)
  if (joined.length === 0 || (joined.length === 1 && typed === undefined)) return script
  return script.toSpliced(first, joined.length, {
    typed: typed ?? joined.flatMap((entry) => entry.typed),
    lines: listLines(joined),
    isWhole: joined.some(({ isWhole }) => isWhole),
  })
}

/** Returns the index of the last entry that has changed the run, or -1. A `step` with nothing due changes nothing. */
export function findLastChange(script: Script): number {
  return script.findLastIndex(({ lines, isWhole }) => isWhole || lines.some(({ from, to }) => from !== to))
}

/** Returns the number of steps that the run had before the last line that changed it. */
export function findLineStart(script: Script): number {
  const last = script[findLastChange(script)]
  return last === undefined || last.isWhole ? 0 : last.lines[0]!.from
}

function linesAfter(script: Script, added: ScriptLine, effect: LineEffect): readonly ScriptLine[] {
  if (effect === 'continues') return [added]
  if (effect === 'starts') return [{ ...added, from: 0 }]
  if (effect === 'rebuilds') return [...listLines(script), added]
  const { to } = added
  const kept = listLines(script).filter((one, i) => i === 0 || one.from < to || one.to === to)
  const last = kept.at(-1)?.to ?? 0
  return last === to ? kept : [...kept, { line: `goto ${to}`, from: last, to }]
}
