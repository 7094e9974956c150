/** Finds the writes that a crash lost, and the message that a node had sent although they weren't durable. */
import { canonicalText, type Value } from '../../../core/base/canonical.ts'
import { brief } from '../../../core/draw/state.ts'
import { isHiddenField } from '../../../core/node/hiddenField.ts'
import { actorOf } from '../../../core/world/actors.ts'
import { apply } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { isFaultKind } from '../../../core/world/choiceKinds.ts'
import type { DiskEffect } from '../../../core/world/disk.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { listEffects } from '../../../core/world/stepEffects.ts'
import type { Envelope, World } from '../../../core/world/world.ts'
import { soloIn } from '../conformance/soloModel.ts'

export interface UnsyncedSend {
  /** Counted from 1. */
  readonly step: number
  readonly message: Envelope
  /** The step that made the latest unsynced write, or was about to. */
  readonly wroteAt: number
}

/**
 * Returns the latest message that was sent ahead of a write that a crash then lost. A message counts only if
 * somebody could have relied on it: it was received, or an output announced it. A script also reads the replies
 * that are still on their way to a client.
 */
export function findUnsyncedSend(
  model: Model,
  states: readonly World[],
  steps: readonly StepRecord[],
  isScripted = false,
): UnsyncedSend | null {
  const delivered = new Set(steps.map(({ choice, envelope }) => choice.kind === 'deliver' && envelope?.id))
  const requesters = new Set(steps.map(({ choice }) => choice.kind === 'request' && choice.client))
  const isObserved = ({ step, message: { id, to, body } }: UnsyncedSend): boolean =>
    delivered.has(id) ||
    steps[step - 1]!.outputs.some((output) => output.body.type === body.type) ||
    // A check reads the messages to a node that it impersonates without delivering them.
    ((isScripted || to in model.nodes) && requesters.has(to)) ||
    soloIn(model.params) !== null
  const found = steps.flatMap(({ crashed }, crash) =>
    crashed
      .filter((node) => lostWrites(model, states, steps, crash, node) !== '')
      .flatMap((node) => sendsAheadOfSync(steps.slice(0, crash + 1), node)),
  )
  const latest = found.findLast(isObserved)
  // Later handlers are innocent if the one that wrote had already sent a message.
  const own = found.filter(({ step }) => step === latest?.wroteAt)
  return own.findLast(isObserved) ?? own.at(-1) ?? latest ?? null
}

/** Returns the messages that a node sent ahead of the writes that were unsynced when it crashed in the last step. */
function sendsAheadOfSync(steps: readonly StepRecord[], node: string): UnsyncedSend[] {
  let sends: UnsyncedSend[] = []
  let isDirty = false
  let wroteAt = 0
  for (const [i, record] of steps.entries()) {
    if (record.choice.kind === 'restart' && record.choice.node === node) [sends, isDirty] = [[], false]
    // A message that the network creates, such as a duplicate, isn't one that the node sent.
    if (isFaultKind(record.choice.kind) && actorOf(record.choice) === null) continue
    const own = record.wrote.filter((one) => one.node === node)
    const isInterrupted = i === steps.length - 1
    // A handler that syncs nothing may also send first and write afterward.
    const writesLater = (own.length > 0 || isInterrupted) && own.every(({ effect }) => effect.kind !== 'sync')
    if (own.length > 0 || !isDirty) wroteAt = i + 1
    for (const one of listEffects(record))
      if (one.list === 'wrote' && one.node === node) {
        isDirty = one.effect.kind !== 'sync'
        if (!isDirty) sends = []
      } else if (one.list === 'sent' && one.from === node && (isDirty || writesLater))
        sends.push({ step: i + 1, message: one, wroteAt })
  }
  return sends
}

/**
 * Describes the writes lost in a crash. These include unsynced writes and writes that the interrupted handler
 * had not made yet.
 */
export function lostWrites(
  model: Model,
  states: readonly World[],
  steps: readonly StepRecord[],
  step: number,
  node: string,
): string {
  const writes: DiskEffect[] = []
  const add = (effects: StepRecord['wrote']): void => {
    for (const { node: writer, effect } of effects)
      if (writer !== node) continue
      else if (effect.kind === 'sync') writes.length = 0
      else writes.push(effect)
  }
  for (const record of steps.slice(0, step + 1)) add(record.wrote)
  const reached = steps[step]!.wrote.length
  for (const { node: writer, effect } of writesWithoutCrash(model, states[step]!, steps[step]!.choice).slice(
    reached,
  ))
    if (writer === node && effect.kind !== 'sync') writes.push(effect)
  const { keys, logs } = states[step + 1]!.nodes[node]!.disk.current
  const lost = new Map<string, string>()
  for (const effect of writes) {
    if (effect.kind === 'write' && !isHiddenField(effect.key) && !same(keys[effect.key], effect.value))
      lost.set(effect.key, `${effect.key}=${brief(effect.value)}`)
    if (effect.kind === 'append' && !(logs[effect.log] ?? []).some((record) => same(record, effect.record)))
      lost.set(`${effect.log} ${canonicalText(effect.record)}`, `${effect.log}: ${brief(effect.record)}`)
  }
  return [...lost.values()].join(', ')
}

/** Returns the writes that the handler would have made if the node hadn't crashed partway through it. */
function writesWithoutCrash(model: Model, state: World, choice: Choice): StepRecord['wrote'] {
  if (!('crash' in choice) || choice.crash === undefined) return []
  const { crash: _, ...whole } = choice
  const applied = apply(model, state, whole)
  return applied.kind === 'applied' ? applied.moment.wrote : []
}

function same(a: Value | undefined, b: Value): boolean {
  return a !== undefined && canonicalText(a) === canonicalText(b)
}
