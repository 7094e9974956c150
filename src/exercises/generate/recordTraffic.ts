/** Records what each role of a protocol receives, sends and emits, for the task and the specification. */

import { canonicalText, type Json } from '../../core/base/canonical.ts'
import { attempt } from '../../core/base/errors.ts'
import type { Body } from '../../core/node/node.ts'
import { simulate } from '../../core/run/simulate/simulate.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import { hasInputs } from '../../core/world/inputs.ts'
import type { Assignment, Model, Protocol, TimedRequest } from '../../core/world/model.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { DELAY_MS, RUN_LIMITS } from '../../library/kit/underFaults.ts'
import { type Call, playCalls } from './guidance.ts'
import { runOf, seriesOf } from './trySeries.ts'

/** For each type of message, the `Shape` of each field, such as `number` or `string?`. */
export type FieldTypes = { readonly [type: string]: { readonly [field: string]: string } }

export interface Input {
  readonly type: string
  readonly isRequest: boolean
  /** A few of the messages that the role's first node received. Empty if it never received one. */
  readonly samples: readonly { readonly from: string; readonly body: Body }[]
  /** The type of message that the node sent back every time, or null if there is none. */
  readonly answer: string | null
}

export interface RoleTraffic extends Assignment {
  /** The first node that has the role. */
  readonly self: string
  /** The nodes that aren't among its peers. */
  readonly others: readonly string[]
  readonly inputs: readonly Input[]
  readonly sends: FieldTypes
  readonly outputs: FieldTypes
  readonly usesDisk: boolean
}

const SAMPLES = 4
const RUNS = 10

/** Returns an entry for each role that a node of the default cluster has. */
export function recordTraffic(
  protocol: Protocol,
  requests: readonly TimedRequest[],
  opening: readonly Call[] = [],
  contests: readonly Model['clients'][] = [],
): readonly RoleTraffic[] {
  const model = makeModel(protocol, { properties: [], options: { delayMs: DELAY_MS } })
  const { names, roleOf } = model.cluster
  const stepsWith = (faults: { readonly crashes?: number; readonly loss?: number }): readonly StepRecord[] =>
    Array.from({ length: RUNS }, (_, seed) =>
      simulate(model, { ...RUN_LIMITS, requests, faults: { untilMs: 900, ...faults }, seed }),
    ).flatMap(({ moments }) => moments)
  const contended = contests.flatMap((clients) =>
    Array.from(
      { length: RUNS },
      (_, seed) => simulate({ ...model, clients }, { ...RUN_LIMITS, seed }).moments,
    ).flat(),
  )
  const varied = Array.from(
    { length: hasInputs(protocol) ? 3 * RUNS : 0 },
    (_, n) => runOf(protocol, [], seriesOf([{}]), n).moments,
  ).flat()
  const calm = [...stepsWith({}), ...stepsWith({ loss: 0.2 }), ...contended, ...varied]
  const scripted = attempt(() => playCalls(model, opening).wait(RUN_LIMITS.untilMs).moments, [])
  const all = [...calm, ...stepsWith({ crashes: 2 }), ...(opening.length === 0 ? [] : scripted)]
  const firsts = names.filter((name) => names.find((one) => roleOf[one] === roleOf[name]) === name)
  return firsts.map((self) => {
    const assignment = model.assignment[self]!
    const { role, peers } = assignment
    const deliveries = (steps: readonly StepRecord[], type: string): readonly StepRecord[] =>
      steps.filter(
        ({ choice, envelope }) =>
          choice.kind === 'deliver' && envelope?.to === self && envelope.body.type === type,
      )
    const inputs = Object.keys(model.nodes[self]!.on).map((type): Input => {
      const received = deliveries(all, type).map(({ envelope }) => ({
        from: envelope!.from,
        body: envelope!.body,
      }))
      const [first = [], ...rest] = deliveries(calm, type).map(({ envelope, sent }) =>
        sent.filter(({ to }) => to === envelope!.from).map(({ body }) => body.type),
      )
      return {
        type,
        isRequest: received.every(({ from }) => !names.includes(from)),
        samples: [...new Map(received.map((one) => [canonicalText(one), one])).values()].slice(0, SAMPLES),
        answer: first.find((one) => rest.every((others) => others.includes(one))) ?? null,
      }
    })
    return {
      ...assignment,
      self,
      others: names.filter((name) => name !== self && !peers.includes(name)),
      usesDisk: all.some(({ wrote }) => wrote.some(({ node }) => roleOf[node] === role)),
      inputs,
      sends: fieldTypes(all.flatMap(({ sent }) => sent.filter(({ from }) => roleOf[from] === role))),
      outputs: fieldTypes(all.flatMap(({ outputs }) => outputs.filter(({ node }) => roleOf[node] === role))),
    }
  })
}

function fieldTypes(messages: readonly { readonly body: Body }[]): FieldTypes {
  const types = new Set(messages.map(({ body }) => body.type))
  return Object.fromEntries(
    [...types].map((type) => {
      const bodies = messages.map(({ body }) => body).filter((body) => body.type === type)
      const fields = [...new Set(bodies.flatMap(Object.keys))].filter((field) => field !== 'type')
      return [
        type,
        Object.fromEntries(fields.map((field) => [field, shapeOf(bodies.map((body) => body[field]))])),
      ]
    }),
  )
}

function shapeOf(values: readonly (Json | undefined)[]): string {
  const present = values.filter((value) => value !== null && value !== undefined)
  const [type, other] = new Set(present.map((value) => typeof value))
  if (type === undefined || type === 'object' || other !== undefined) return 'any'
  return present.length < values.length ? `${type}?` : type
}
