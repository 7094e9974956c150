/** Explains a failure that was found with the help of a store's `inspect`. */
import type { Counterexample } from '../../../core/run/hunt/counterexample.ts'
import { INSPECT, INVARIANTS, type Invariant } from '../../../core/run/inspect/invariants.ts'
import type { CheckFailure } from './checkFailure.ts'
import { INSPECT_HINTS } from './inspectHints.ts'

const MALFORMED =
  'inspect must describe every state of a server, with the fields that the brief of stage 3 lists'
const DOUBT =
  "This relies on your inspect. If the trace doesn't bear it out, a wrong inspect could be the cause"

export function inspectFailure(
  property: Invariant | typeof INSPECT,
  { why: found, index, trace, threw, happenedAt = trace.length }: Counterexample,
): Pick<CheckFailure, 'happened' | 'why' | 'hint' | 'step' | 'namedStep' | 'namedIndex' | 'threw' | 'names'> {
  const place = { step: trace.length, ...(threw && { threw }) }
  if (property === INSPECT) return { ...place, happened: found, why: MALFORMED, names: ['server: inspect'] }
  return {
    ...place,
    namedStep: happenedAt,
    namedIndex: index,
    happened: `${property} is violated ${trace.length === 0 ? 'at the first boot' : `at step ${happenedAt}`}: ${found}`,
    why: `${INVARIANTS[property]}. ${DOUBT}`,
    hint: INSPECT_HINTS[property],
  }
}
