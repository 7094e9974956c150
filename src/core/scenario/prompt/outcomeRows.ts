/** Describes the results that no answer may leave out: the replies that clients got, and violations. */

import { catchError } from '../../base/errors.ts'
import type { Operation } from '../../base/operation.ts'
import { data, joined, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, plain, toned } from '../../base/views/view.ts'
import { fullLabel, markLabel } from '../../draw/labels.ts'
import { HistoryProblem } from '../../history/history.ts'
import type { Body } from '../../node/node.ts'
import { dueInOrder } from '../../run/due.ts'
import { currentViolation } from '../../run/explore/evaluateProperties.ts'
import { alarmOf } from '../../run/playback.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { defaultProperties } from '../../world/protocol.ts'
import type { World } from '../../world/world.ts'
import { listUnpromised } from '../faultModel.ts'
import type { Run } from '../session.ts'

/** Returns the operation that a step has answered, if it delivered a reply to a client. */
export function findAnswered(
  { model, worlds }: Run,
  { choice, envelope }: StepRecord,
): Operation | undefined {
  if (choice.kind !== 'deliver' || envelope === null || model.cluster.names.includes(envelope.to))
    return undefined
  return worlds.at(-1)!.clients[envelope.to]?.find(({ n }) => n === envelope.op?.n)
}

/** `sentUs` is the time of the request if the same line has sent it. Otherwise the row repeats the request. */
export function drawReply(
  model: Model,
  { envelope, timeUs }: StepRecord,
  operation: Operation,
  sentUs: number | null,
): Line {
  const { from, body } = envelope!
  const request = fullLabel(model, operation.request as Body)
  const origin =
    sentUs === null
      ? sentence`from ${from}, for ${request}`
      : sentence`from ${from}, after ${Math.round((timeUs - sentUs) / 1000)} ms`
  const detail = [...plain('  '), ...toned('dim', origin)]
  if (body.type !== 'error')
    return [...toned('good', joined(['✓', markLabel(fullLabel(model, body))], ' ')), ...detail]
  const reason = typeof body['text'] === 'string' ? prose(body['text']) : data(`code ${body['code']}`)
  const error = operation.outcome === 'fail' ? sentence`✗ error: ${reason}` : sentence`? error: ${reason}`
  return [...toned('warn', error), ...detail]
}

/** Returns a row for the first handler error or violated safety property in the steps from `from` on, if there is one. */
export function drawAlarm({ model, worlds, moments }: Run, from: number): Line[] {
  const unpromised = listUnpromised(model)
  for (let i = from; i < moments.length; i++) {
    const taken = { kind: 'applied', world: worlds[i + 1]!, moment: moments[i]! } as const
    const alarm = catchError(
      HistoryProblem,
      () =>
        alarmOf(model, worlds[i]!, taken, unpromised) ??
        alarmAtRest(model, worlds[i]!, taken.world, unpromised),
    )
    if (alarm instanceof HistoryProblem)
      return [toned('warn', sentence`! The history can't be judged: ${alarm.message}`)]
    if (alarm !== null) return [toned('bad', sentence`✗ ${prose(alarm)}`)]
  }
  return []
}

/** Some properties, such as the generals' agreement, can be judged only once nothing is left to happen. */
function alarmAtRest(model: Model, before: World, state: World, ignored: readonly string[]): string | null {
  const isAtRest = (one: World): boolean => one.wire.length === 0 && dueInOrder(one).length === 0
  if (!isAtRest(state)) return null
  for (const property of defaultProperties(model)) {
    if (property.judge.kind !== 'atRest' || ignored.includes(property.name)) continue
    const why = currentViolation(model, state, property)
    const isNew = !isAtRest(before) || currentViolation(model, before, property) === null
    if (why !== null && isNew) return `${property.name} is violated: ${why}`
  }
  return null
}
