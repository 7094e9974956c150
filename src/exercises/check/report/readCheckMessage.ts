/** Validates the messages from a fork that runs hidden checks. */
import * as v from 'valibot'
import type { CheckMessage } from '../../../library/kit/checkMessages.ts'
import { FUEL_STOP, TRACE_WALK, VIEW } from './traceSchemas.ts'
import { EFFORT, SURVIVED_RUN, WALKTHROUGH } from './walkthroughSchemas.ts'

const text = v.nullable(v.string())
const optionalText = v.optional(v.string())
const advice = { section: optionalText, card: optionalText }
const texts = v.array(v.string())
const number = v.nullable(v.number())
const verdict = v.picklist(['passed', 'failed', 'gaveUp', 'error'])
const fuelStop = v.nullable(FUEL_STOP)

const CHECK_OUTCOME = v.object({
  name: v.string(),
  verdict,
  expected: text,
  happened: text,
  why: text,
  hint: text,
  ...advice,
  cause: optionalText,
  coverage: v.nullable(
    v.object({
      quoted: texts,
      tested: texts,
      undelivered: texts,
      specifications: v.number(),
      hints: v.array(v.object({ name: v.string(), hint: v.string(), ...advice })),
    }),
  ),
  story: v.nullable(
    v.object({
      steps: v.number(),
      token: v.string(),
      picture: VIEW,
      wrongStep: v.optional(v.number()),
      namedStep: v.optional(v.number()),
      listed: v.optional(v.object({ steps: v.array(v.number()), paths: v.number() })),
    }),
  ),
  race: v.optional(VIEW),
  place: optionalText,
  scene: v.optional(WALKTHROUGH),
  survived: v.optional(SURVIVED_RUN),
  effort: v.optional(EFFORT),
  generalWhy: v.exactOptional(v.string()),
  dependsOnOrder: v.exactOptional(v.literal(true)),
  unjudged: v.optional(texts),
  warning: v.optional(v.object({ conditions: v.string(), happened: v.string(), token: text })),
  bounds: v.array(
    v.object({
      driver: v.picklist(['explore', 'simulate', 'by hand']),
      stage: v.exactOptional(v.string()),
      worlds: v.exactOptional(v.number()),
      runs: v.exactOptional(v.number()),
      excused: v.exactOptional(v.number()),
      depth: v.exactOptional(v.number()),
      budgets: texts,
      accurate: v.exactOptional(v.object({ timer: text })),
      partial: v.exactOptional(v.boolean()),
      unfinished: v.exactOptional(v.number()),
    }),
  ),
  cost: v.nullable(v.object({ messages: v.number(), syncs: v.number() })),
  stack: text,
  names: v.array(v.string()),
  fuelStop,
  log: v.array(v.string()),
  dropped: v.number(),
})

const SCENARIO_OUTCOME = v.object({
  file: v.string(),
  verdict: v.picklist([...verdict.options, 'invalid']),
  held: v.number(),
  line: number,
  column: number,
  text,
  effect: v.exactOptional(v.picklist(['changes', 'simulates', 'observes', 'asserts', 'checks', 'searches'])),
  happened: text,
  suggestion: text,
  printed: v.array(VIEW),
  trace: v.nullable(v.object({ steps: v.number(), picture: VIEW })),
  log: v.array(v.string()),
  stack: text,
  fuelStop,
})

const CHECK_MESSAGE = v.variant('kind', [
  v.object({ kind: v.literal('checkStarted'), name: v.string() }),
  v.object({ kind: v.literal('checkEnded'), outcome: CHECK_OUTCOME }),
  v.object({ kind: v.literal('scenarioStarted'), file: v.string() }),
  v.object({ kind: v.literal('scenarioEnded'), outcome: SCENARIO_OUTCOME }),
  v.object({ kind: v.literal('walked'), walked: v.nullable(TRACE_WALK) }),
  v.object({
    kind: v.literal('nondeterministicCall'),
    call: v.object({ check: text, call: v.string() }),
  }),
  v.object({ kind: v.literal('finished') }),
  v.object({ kind: v.literal('idle') }),
])

/** Returns `value` as a `CheckMessage`, or null if it is invalid. */
export function readCheckMessage(value: unknown): CheckMessage | null {
  const { success, output } = v.safeParse(CHECK_MESSAGE, value)
  return success ? output : null
}
