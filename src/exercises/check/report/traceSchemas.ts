/** Validates the traces that a fork sends, because an answer that escaped its realm could send anything. */

import * as v from 'valibot'
import type { Json } from '../../../core/base/canonical.ts'
import { marking } from '../../../core/base/formats/schema.ts'
import { isValidView } from '../../../core/base/views/validateView.ts'
import type { Mark, TimelineView, View } from '../../../core/base/views/view.ts'
import type { StepDetails } from '../../../core/draw/inspect.ts'
import type { StepSummary } from '../../../core/draw/steps.ts'
import type { Body } from '../../../core/node/node.ts'
import { isChoice } from '../../../core/run/trace/isChoice.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { NODE_STATUSES } from '../../../core/world/clusterDetails.ts'
import type { FuelStop } from '../../../host/sandbox/realm.ts'
import type { StoryWalk } from '../../../library/kit/trace.ts'
import { HANDLER_CALL } from './walkthroughSchemas.ts'

const text = v.string()
const texts = v.array(text)
const number = v.number()
const flag = v.boolean()
const change = v.picklist(['+', '~', '-', ' '])

export const FUEL_STOP: v.GenericSchema<unknown, FuelStop> = v.object({
  label: text,
  site: number,
  limit: v.picklist(['turns', 'depth', 'values']),
  max: number,
  breakdown: v.optional(v.object({ happened: text, why: text, stack: text })),
})

export const VIEW: v.GenericSchema<unknown, View> = v.custom<View>(isValidView)

export const TIMELINE: v.GenericSchema<unknown, TimelineView> = v.custom<TimelineView>(
  (value) => isValidView(value) && value.kind === 'timeline',
)

export const STEP: v.GenericSchema<unknown, StepSummary> = v.object({
  node: v.nullable(text),
  who: texts,
  types: texts,
  isFault: flag,
  isSeen: flag,
  did: v.array(
    v.object({
      node: text,
      mark: v.custom<Mark>((value) => typeof value === 'string'),
      text,
      marking,
      effect: number,
    }),
  ),
})

const fact = { name: text, text, isEmpty: v.optional(v.literal(true)), node: text, change }

const timer = v.object({ name: text, arg: v.custom<Json>((arg) => arg !== undefined), dueUs: number })

const message = {
  id: number,
  from: text,
  to: text,
  body: v.custom<Body>((body) => v.is(v.object({ type: text }), body)),
  op: v.nullable(v.object({ client: text, n: number })),
  sentAt: number,
  dueUs: number,
  fate: v.picklist(['arrives', 'cut', 'down']),
}

export const STEP_DETAILS: v.GenericSchema<unknown, StepDetails> = v.object({
  nodes: v.array(
    v.object({ name: text, status: v.picklist(NODE_STATUSES), isByzantine: flag, timers: v.array(timer) }),
  ),
  handled: v.nullable(v.object(message)),
  timeUs: number,
  says: text,
  marking,
  memory: v.array(v.object({ ...fact, about: v.optional(v.picklist(['down', 'paused', 'timers'])) })),
  disk: v.array(v.object({ ...fact, safe: flag })),
  wire: v.array(v.object({ ...message, type: text, text, isNew: flag, isCut: flag })),
  cut: texts,
  clocks: v.array(v.object({ node: text, us: number, rate: v.nullable(text) })),
  clients: v.array(
    v.object({
      client: text,
      to: text,
      asked: text,
      outcome: v.picklist(['open', 'ok', 'fail', 'info']),
      answer: text,
      change,
    }),
  ),
  properties: v.array(
    v.object({ property: text, kind: v.picklist(['holds', 'broken', 'open']), why: v.nullable(text) }),
  ),
  logs: v.array(v.object({ node: text, text })),
})

export const TRACE_WALK: v.GenericSchema<unknown, StoryWalk> = v.object({
  picture: TIMELINE,
  nodes: texts,
  scripted: v.optional(texts),
  steps: v.array(STEP),
  sights: v.array(STEP_DETAILS),
  next: v.array(v.custom<Choice>(isChoice)),
  stopped: v.nullable(text),
  changed: v.nullable(text),
  handlers: v.optional(v.array(v.nullable(HANDLER_CALL))),
})
