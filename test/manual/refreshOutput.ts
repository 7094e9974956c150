/** Brings the output that a page shows up to date, while keeping its omissions. */

const OMISSION = '...'

/**
 * Returns `shown` unchanged if it is true to `output`. A line of three dots stands for any number of lines, and a
 * command that shows nothing may print anything.
 */
export function refreshOutput(shown: readonly string[], output: string): string[] {
  if (shown.length === 0) return []
  let rest = output
    .trimEnd()
    .split('\n')
    .map((line) => line.trimEnd())
  const passages: string[][] = [[]]
  for (const line of shown) {
    if (line === OMISSION) passages.push([])
    else passages.at(-1).push(line)
  }
  if (passages.length === 1) return rest
  return passages.flatMap((passage, i) => {
    const isLast = i === passages.length - 1
    let start = 0
    if (i > 0) start = isLast ? Math.max(0, rest.length - passage.length) : findClosest(passage, rest)
    const current = rest.slice(start, start + passage.length)
    rest = rest.slice(start + passage.length)
    return isLast ? current : [...current, OMISSION]
  })
}

/** Returns the index of the passage in `lines`, or else of the lines that share the most words with it. */
function findClosest(passage: readonly string[], lines: readonly string[]): number {
  const wanted = passage.join('\n')
  const candidates = lines.map((_, start) => lines.slice(start, start + passage.length).join('\n'))
  if (candidates.includes(wanted)) return candidates.indexOf(wanted)
  const words = new Set(wanted.split(/\s+/))
  const scores = candidates.map((text) => words.intersection(new Set(text.split(/\s+/))).size)
  return Math.max(0, scores.indexOf(Math.max(...scores)))
}
