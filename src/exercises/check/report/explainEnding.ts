/** Explains to the learner why a check was aborted and where to look for the bug. */
import { grouped } from '../../../core/base/text/localizableText.ts'
import type { Ending } from '../../../host/sandbox/ending.ts'
import { OUTSIDE } from '../../../host/sandbox/globals.ts'
import type { FuelStop } from '../../../host/sandbox/realm.ts'
import type { CheckResult } from '../../format/exercise.ts'

type Explanation = Pick<CheckResult, 'verdict' | 'expected' | 'happened' | 'why' | 'place'>

const ONE_STEP = 'a handler is one step: the node receives nothing while it runs.'
const LOADING = 'no check can run before the file is loaded.'
const ENDS_SOON = 'a check ends in a few seconds'
const SKIPPED = 'The checks after this one were not run'

/** Explains why an answer ran out of fuel. The caller adds the location of the loop or function. */
export function explainOutOfFuel({ label, limit, max, breakdown }: FuelStop): Omit<Explanation, 'place'> {
  if (breakdown !== undefined)
    return {
      verdict: 'failed',
      expected: 'the program answers every event quickly, with one line, and always in the same way',
      happened: breakdown.happened,
      why: `${breakdown.why}. ${SKIPPED}`,
    }
  const isLoading = label === OUTSIDE
  const why = isLoading ? LOADING : ONE_STEP
  const expected = isLoading ? 'the file loads quickly' : 'every handler returns quickly'
  const stopped = `${label} was stopped`
  switch (limit) {
    case 'turns':
      return {
        verdict: 'failed',
        expected,
        happened: `${stopped}: it had not returned after ${grouped(max)} loop iterations and calls`,
        why: `${why} Look there for a loop that never ends. ${SKIPPED}`,
      }
    case 'depth':
      return {
        verdict: 'failed',
        expected,
        happened: `${stopped}: functions had called each other ${grouped(max)} deep and none had returned`,
        why: `${why} Look there for a function that calls itself, directly or through others, and never stops. ${SKIPPED}`,
      }
    case 'values':
      return {
        verdict: 'failed',
        expected: 'the state of a node stays small',
        happened: `${stopped}: it left a state with more than ${grouped(max)} values`,
        why: `the state is copied at every step. Look there for a loop that adds too much, and for a list or a Map that the code only adds to. ${SKIPPED}`,
      }
  }
}

/** Explains why a fork exited before finishing its work. */
export function explainEnding(
  ending: Exclude<Ending, { kind: 'dismissed' | 'outOfFuel' }>,
  place: string,
): Explanation {
  const explain = (happened: string, expected: string, why: string): Explanation => ({
    verdict: 'failed',
    expected,
    happened,
    why,
    place,
  })
  switch (ending.kind) {
    case 'hung':
      return explain(
        `${ending.label} was stopped by the clock: it had not returned after ${seconds(ending.ms)} of processor time`,
        'every handler returns quickly',
        `${ONE_STEP} No loop reached its iteration limit, so look for one slow operation: a very large list, Map or string that is built, copied or sorted, a BigInt, or a regular expression. ${SKIPPED}`,
      )
    case 'overtime':
      return explain(
        `the check was stopped: it had not ended after ${seconds(ending.ms)} of processor time`,
        ENDS_SOON,
        `no single handler call takes too long. There are too many calls, or each of them is slow. Look for a timer that repeats every few milliseconds, and for a state that keeps growing. ${SKIPPED}`,
      )
    case 'memory':
      return explain(
        `the answer used up its memory${ending.label === '' ? '' : ` in ${ending.label}`} and was stopped`,
        'state, messages and disk stay small',
        `something grows without bound. Look for a list, a string or a Map that the code only adds to. ${SKIPPED}`,
      )
    case 'exited':
      return explain(
        'the answer ended its own process',
        'handlers return, and never end the process',
        `the scenario decides when a node stops. Return from the handler instead. ${SKIPPED}`,
      )
  }
}

/** Explains that the whole run exceeded its time limit, which is inconclusive. */
export function explainDeadline(ms: number): Omit<Explanation, 'place'> {
  return {
    verdict: 'gaveUp',
    expected: ENDS_SOON,
    happened: `the checks were stopped because they had not finished after ${seconds(ms)}`,
    why: `no CPU time limit was reached, so the machine may be slow. Try again, or raise the limit with --timeout ${Math.ceil(ms / 500)}. ${SKIPPED}`,
  }
}

/** Returns whether the check timed out, in which case its result may differ on another machine. */
export function isOvertime({ expected }: CheckResult): boolean {
  return expected === ENDS_SOON
}

function seconds(ms: number): string {
  return `${ms / 1000} s`
}
