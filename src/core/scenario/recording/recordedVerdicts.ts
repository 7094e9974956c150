/**
 * Reads the verdicts in a recording. These forms are the only part of its text that is a stored format: a new
 * notation adds a pattern here, and never changes one.
 */

export interface RecordedVerdict {
  /** A property, an `expect` line, or an application check with one of its invariants. */
  readonly subject: string
  readonly outcome: 'held' | 'violated' | 'gave up'
  /** The index of the line on which it begins. */
  readonly at: number
}

/** `violated  Agreement  A had been decided`, in the table of `check` or `judge`. */
const ROW = /^(?<outcome>held|violated|gave up)(?: so far)? {2,}(?<name>\S+)/
/** `AC1 AC3  held in all 288 states`. A long list of properties continues on indented lines. */
const SEARCH =
  /^(?<names>\S+(?:(?: |\n {2})\S+)*?)\n? {2}(?<outcome>held(?=\s+in\s)|violated(?=:|\s+in\s)|gave\s+up(?=:))/
/** An `expect` that failed or was undecided. One that holds prints nothing. */
const EXPECTATION = /^(?:not so: (?<failed>.+)|no verdict on (?<undecided>.+?):)/
/** A `replay` that couldn't take all of its steps. */
const STOPPED = /^The story stops at step /
/** `✓ a lease: Fresh, Cached held in all 1,170 states`. One that was refused counts as having given up. */
const CHECK =
  /^[✓✗?] (?<check>.+): (?:(?<names>.+?) (?<outcome>held(?= in (?:all|the) )|is violated\b)|the search gave up|there is an error|this code )/

export function recordedVerdicts(recording: string): RecordedVerdict[] {
  let next = 0
  return recording.split('\n\n').flatMap((paragraph) => {
    const start = next
    const lines = paragraph.split('\n')
    next += lines.length + 1
    const whole = readSearch(paragraph) ?? readExpectation(lines[0]!) ?? readCheck(lines.join(' '))
    if (whole !== null) return whole.map((verdict) => ({ ...verdict, at: start }))
    return lines.flatMap((line, i) => readRow(line).map((verdict) => ({ ...verdict, at: start + i })))
  })
}

type Verdict = Omit<RecordedVerdict, 'at'>

function readRow(line: string): Verdict[] {
  if (STOPPED.test(line)) return [{ subject: 'replay', outcome: 'gave up' }]
  const { outcome, name } = ROW.exec(line)?.groups ?? {}
  return name === undefined ? [] : [{ subject: name, outcome: outcomeOf(outcome) }]
}

function readSearch(paragraph: string): Verdict[] | null {
  const { names, outcome } = SEARCH.exec(paragraph)?.groups ?? {}
  return names?.split(/\s+/).map((subject) => ({ subject, outcome: outcomeOf(outcome) })) ?? null
}

function readExpectation(line: string): Verdict[] | null {
  const { failed, undecided } = EXPECTATION.exec(line)?.groups ?? {}
  if (failed !== undefined) return [{ subject: `expect ${failed}`, outcome: 'violated' }]
  return undecided === undefined ? null : [{ subject: `expect ${undecided}`, outcome: 'gave up' }]
}

function readCheck(headline: string): Verdict[] | null {
  const { check, names = '', outcome } = CHECK.exec(headline)?.groups ?? {}
  if (check === undefined) return null
  return names.split(', ').map((name) => ({ subject: `${check}: ${name}`, outcome: outcomeOf(outcome) }))
}

function outcomeOf(words = ''): Verdict['outcome'] {
  if (words === 'held') return 'held'
  return words.endsWith('violated') ? 'violated' : 'gave up'
}
