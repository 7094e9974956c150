/** Validates a fork's descriptions of a failure's steps and of a run that the answer survived. */

import * as v from 'valibot'
import { marking } from '../../../core/base/formats/schema.ts'
import { isValidView } from '../../../core/base/views/validateView.ts'
import type { ClusterView } from '../../../core/base/views/view.ts'
import type { Effort } from '../../../library/kit/checkFacts.ts'
import type { Walkthrough } from '../../../library/kit/failure/walkthrough.ts'
import type { SurvivedRun } from '../../../library/kit/survivedRun.ts'
import type { HandlerCall } from '../../../library/kit/trace.ts'

const text = v.string()
const texts = v.array(text)
const number = v.number()
const percent = v.pipe(number, v.minValue(0), v.maxValue(100))

export const HANDLER_CALL: v.GenericSchema<unknown, HandlerCall> = v.object({
  step: number,
  probes: v.array(number),
  callers: v.array(number),
})

export const WALKTHROUGH: v.GenericSchema<unknown, Walkthrough> = v.object({
  first: number,
  ownNodes: v.optional(texts),
  steps: v.array(
    v.object({
      handler: v.nullable(HANDLER_CALL),
      node: v.nullable(text),
      changes: v.array(v.object({ name: text, before: v.nullable(text), after: v.nullable(text) })),
      received: v.optional(v.object({ from: text, message: text })),
      unchanged: texts,
      did: v.array(v.object({ text, marking })),
      logs: v.optional(v.custom<ClusterView>((value) => isValidView(value) && value.kind === 'board')),
    }),
  ),
  sent: v.optional(v.object({ from: text, to: text, text })),
  lastSent: v.optional(v.object({ from: text, to: text, text })),
  inFlight: v.optional(v.array(v.object({ from: text, to: text, text, sent: number }))),
  effect: v.nullable(
    v.object({
      kind: v.picklist(['send', 'output', 'write']),
      type: text,
      isUnsynced: v.optional(v.boolean()),
    }),
  ),
})

export const SURVIVED_RUN: v.GenericSchema<unknown, SurvivedRun> = v.object({
  isRandom: v.boolean(),
  interest: number,
  steps: number,
  nodes: texts,
  spans: v.array(
    v.object({
      kind: v.picklist(['leads', 'down', 'paused', 'partition', 'owned']),
      node: text,
      text,
      from: percent,
      to: percent,
    }),
  ),
  outputs: v.array(v.object({ node: text, at: percent, text })),
  sent: v.optional(v.array(v.object({ node: text, at: percent, text }))),
  lost: number,
  duplicated: number,
})

export const EFFORT: v.GenericSchema<unknown, Effort> = v.object({
  runs: number,
  states: number,
  inspected: v.optional(v.boolean()),
  reportsShards: v.optional(v.boolean()),
  moved: v.optional(number),
})
