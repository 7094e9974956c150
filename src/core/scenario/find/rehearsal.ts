/** Tries scenario commands on a copy of a session, with its broken rules or with the correct ones. */
import { catchError } from '../../base/errors.ts'
import type { Verdict } from '../../base/verdict.ts'
import { storyOf, tokenOf } from '../../run/trace/token.ts'
import { listLines } from '../lines/script.ts'
import { ScenarioProblem } from '../problem.ts'
import { keep, replayRun } from '../replayRun.ts'
import type { Progress, Result, Session } from '../session.ts'

export class Rehearsal {
  /** Once the session's observer has cancelled the search, no further command runs. */
  isCancelled = false
  /** The number of random runs in the last `fuzz`. */
  runs = 0
  /** The number of random runs without a violation, in all of its searches. */
  totalRuns = 0
  /** The verdicts of its searches, apart from the violations. */
  readonly passes: Verdict[] = []

  constructor(readonly session: Session) {}

  /** Returns a copy of the session. Its searches stop at the first violation, or after `maxStates`. */
  copy(maxStates = Number.POSITIVE_INFINITY): Session {
    const copy = this.session.copy()
    copy.onlooker = {
      maxBytes: this.session.onlooker?.maxBytes ?? Number.POSITIVE_INFINITY,
      seen: (progress) =>
        this.report(progress) &&
        (progress.kind === 'explore'
          ? progress.worlds < maxStates
          : !('broken' in progress && progress.broken > 0)),
    }
    return copy
  }

  /** Returns a copy with the correct rules, which has executed those of the session's commands that still apply. */
  copyCorrected(): Session {
    const copy = this.copy()
    const saved = keep(this.session)!
    const [first, ...rest] = listLines(this.session.script)
    replayRun(copy, { ...saved, rules: [], trace: saved.trace.slice(0, first?.to) })
    for (const { line } of rest) this.execute(copy, [line])
    return copy
  }

  /** Returns the verdicts of the last line, or none if any line is rejected. */
  execute(copy: Session, lines: readonly string[]): Result['verdicts'] {
    let verdicts: Result['verdicts'] = []
    for (const line of lines) {
      const result = this.isCancelled ? null : catchError(ScenarioProblem, () => copy.execute(line))
      if (result === null || result instanceof ScenarioProblem) return []
      verdicts = result.verdicts
      this.passes.push(...(result.found ?? []).filter(({ kind }) => kind !== 'broken'))
    }
    return verdicts
  }

  private report(progress: Progress): boolean {
    if (progress.kind === 'fuzz') {
      if (progress.broken === 0) this.totalRuns++
      this.runs = progress.runs
    }
    // The observer sees one count that only grows, and no violation that the control may yet dismiss.
    const shown = progress.kind === 'fuzz' ? { ...progress, runs: this.totalRuns, broken: 0 } : progress
    this.isCancelled ||= this.session.onlooker?.seen(shown) === false
    return !this.isCancelled
  }
}

/** Gives every cluster that the lines start exactly these variants, each written as `RULE=NAME`. */
export function replaceRules(lines: readonly string[], rules: readonly string[]): string[] {
  return lines.map((line) => {
    const [command, token] = line.split(' ')
    if (command === 'replay') return `replay ${tokenOf({ ...storyOf(token!), rules, met: undefined })}`
    if (command !== 'cluster') return line
    return [line.replaceAll(/ rule\.\S+/g, ''), ...rules.map((rule) => `rule.${rule}`)].join(' ')
  })
}
