/**
 * Defines the plain-data messages exchanged between the host and the fork that runs an answer for `serve`.
 */
import * as v from 'valibot'
import type { Json } from '../../../core/base/canonical.ts'
import type { Body, DiskImage, Effect, Event } from '../../../core/node/node.ts'
import type { AnswerRequest } from '../../../host/sandbox/answerRequest.ts'
import type { ServedStep, TracedEvent } from '../../../systems/maelstrom/index.ts'
import type { ChecksBundle } from '../../format/bundleChecks.ts'
import { FUEL_STOP, STEP, STEP_DETAILS, TIMELINE } from '../report/traceSchemas.ts'
import type { ServedLife } from './servedLife.ts'

/** The input sent to the fork along with the code. */
export interface ServeInput {
  /** The exercise's checks, which define the answer's protocol, or null for a standalone file. */
  readonly checks: ChecksBundle | null
  /** The export to serve from a standalone file, or null if the file exports only one node. */
  readonly role: string | null
  /** The arguments of the `cluster` command. The fork validates them before it receives the node names. */
  readonly settings: string
}

/** The cluster that the node belongs to, and the node's name. */
interface ServedCluster {
  readonly names: readonly string[]
  readonly self: string
  readonly settings: string
}

/** A message from the host. The answer is sent first, followed by one task at a time. */
export type ServeRequest = AnswerRequest<ServeInput> | { readonly kind: 'task'; readonly task: ServeTask }

export type ServeTask =
  | { readonly kind: 'prepare'; readonly cluster: ServedCluster }
  | {
      readonly kind: 'start'
      readonly boot: 'first' | 'restart'
      readonly disk: DiskImage
      readonly atUs: number
      readonly seed: number
    }
  | { readonly kind: 'take'; readonly event: Event; readonly atUs: number; readonly seed: number }
  | {
      readonly kind: 'walk'
      readonly cluster: ServedCluster
      readonly events: readonly TracedEvent[]
      /** The trace positions at which to return the node's state, or null for every position. */
      readonly places: readonly number[] | null
    }

/** A message from the fork. */
export type ServeMessage = v.InferOutput<typeof SERVE_MESSAGE>
export type ServeProblem = v.InferOutput<typeof PROBLEM>
export type TaskResult = v.InferOutput<typeof TASK_RESULT>

/** An error message and its stack trace, which the host maps to a line of the answer. */
const PROBLEM = v.object({ message: v.string(), stack: v.nullable(v.string()) })

/** Any JSON value. No deeper validation is needed, because everything on the channel is parsed from JSON. */
const json = v.custom<Json>((value) => value !== undefined)
const body = v.custom<Body>((value) => v.is(v.looseObject({ type: v.string() }), value))
const text = v.string()

const EFFECT: v.GenericSchema<unknown, Effect> = v.variant('kind', [
  v.object({
    kind: v.literal('send'),
    to: text,
    body,
    op: v.nullable(v.object({ client: text, n: v.number() })),
  }),
  v.object({
    kind: v.literal('arm'),
    timer: text,
    arg: json,
    delayMs: v.tuple([v.number(), v.number()]),
  }),
  v.object({ kind: v.literal('disarm'), timer: text, arg: json }),
  v.object({ kind: v.literal('write'), key: text, value: json }),
  v.object({ kind: v.literal('append'), log: text, record: json }),
  v.object({ kind: v.literal('truncate'), log: text, length: v.number() }),
  v.object({ kind: v.literal('delete'), key: text }),
  v.object({ kind: v.literal('dropPrefix'), log: text, count: v.number() }),
  v.object({ kind: v.literal('sync') }),
  v.object({ kind: v.literal('output'), body }),
  v.object({ kind: v.literal('log'), text }),
])

const SERVED_STEP: v.GenericSchema<unknown, ServedStep> = v.object({
  refused: v.nullable(v.object({ isKnown: v.boolean() })),
  effects: v.array(EFFECT),
  threw: v.nullable(v.object({ handler: text, message: text, stack: text })),
  next: v.nullable(v.object({ timer: text, arg: json, dueUs: v.number() })),
  hash: text,
})

const SERVED_LIFE: v.GenericSchema<unknown, ServedLife> = v.object({
  picture: TIMELINE,
  steps: v.array(STEP),
  says: v.array(text),
  sights: v.array(v.tuple([v.number(), STEP_DETAILS])),
  changedAt: v.nullable(v.number()),
})

const TASK_RESULT = v.variant('kind', [
  /** `keeps` is true if events that the node refuses stay queued for it. */
  v.object({ kind: v.literal('prepared'), keeps: v.boolean() }),
  v.object({ kind: v.literal('stepped'), step: SERVED_STEP }),
  v.object({ kind: v.literal('walked'), life: SERVED_LIFE }),
  v.object({ kind: v.literal('problem'), problem: PROBLEM }),
])

const SERVE_MESSAGE = v.variant('kind', [
  /** The answer has loaded or failed to load. */
  v.object({ kind: v.literal('opened'), problem: v.nullable(PROBLEM) }),
  /** The answer ran out of fuel. Sent before the task's result. */
  v.object({ kind: v.literal('fuelStop'), fuelStop: FUEL_STOP }),
  v.object({ kind: v.literal('done'), printed: v.pipe(v.array(text), v.readonly()), result: TASK_RESULT }),
])

/** Returns `value` as a `ServeMessage`, or null if it is invalid. */
export function readServeMessage(value: unknown): ServeMessage | null {
  const { success, output } = v.safeParse(SERVE_MESSAGE, value)
  return success ? output : null
}
