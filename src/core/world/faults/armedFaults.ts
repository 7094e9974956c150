/** Tracks the faults that wait for their moment, from one step to the next. */
import { sameCanonical } from '../../base/canonical.ts'
import type { Body } from '../../node/node.ts'
import { type ArmedFault, type Choice, type MessageTrigger, type Parcel, parcelOf } from '../choice.ts'
import { type StepRecord, sameParcel } from '../draft.ts'
import type { World } from '../world.ts'
import { repairOf } from './repairs.ts'

/**
 * Returns the armed faults of the state that a step has led to. One whose message has come is due from now on, and one that
 * the step has injected gives way to its repair.
 */
export function advanceArmed(state: World, step: StepRecord): World['armed'] {
  const now = { when: 'at', atUs: state.timeUs } as const
  const armed = state.armed!.flatMap((one): ArmedFault[] => {
    const { fault, trigger, forUs, harm = { kind: 'drop' } } = one
    const isDue = trigger.when === 'at' && trigger.atUs <= state.timeUs
    if ((isDue || trigger.when === 'before') && fault !== null && sameCanonical(fault, step.choice)) {
      const repair = { fault: repairOf(fault), trigger: { ...now, atUs: state.timeUs + forUs }, forUs: 0 }
      return forUs > 0 ? [repair] : []
    }
    if (trigger.when === 'at') return isDue && !isPossible(state, fault!) ? [] : [one]
    if (fault !== null) return isTriggered(trigger, step) ? [{ ...one, trigger: now }] : [one]
    const message = step.sent.find(
      (sent) => fitsTrigger(trigger, sent) && [null, sent.from, sent.to].includes(trigger.node),
    )
    return message ? [{ fault: { ...harm, parcel: parcelOf(message) }, trigger: now, forUs }] : [one]
  })
  return armed.length > 0 ? armed : undefined
}

/** Returns the armed fault that must come before this step, or null. */
export function findPreempting({ armed }: World, step: StepRecord): Choice | null {
  return armed?.find(({ trigger }) => trigger.when === 'before' && isTriggered(trigger, step))?.fault ?? null
}

/** Lists the words that name a message: its type, the strings that it carries, and its fields that are true. */
export function listBodyWords(body: Body): string[] {
  return Object.entries(body).flatMap(([field, value]) => {
    if (value === true) return field
    return typeof value === 'string' ? value : []
  })
}

function isTriggered(trigger: MessageTrigger, { choice, sent, outputs }: StepRecord): boolean {
  const { node, from, to, word } = trigger
  const isOwn = (name: string): boolean => node === null || node === name
  return (
    sent.some((message) => isOwn(message.from) && fitsTrigger(trigger, message)) ||
    (choice.kind === 'deliver' && isOwn(choice.parcel.to) && fitsTrigger(trigger, choice.parcel)) ||
    (from === null && to === null && outputs.some((one) => isOwn(one.node) && one.body.type === word))
  )
}

function fitsTrigger({ word, from, to }: MessageTrigger, message: Parcel): boolean {
  return (
    (from ?? message.from) === message.from &&
    (to ?? message.to) === message.to &&
    (word === null || listBodyWords(message.body).includes(word))
  )
}

/** Another fault or repair may have come first. */
function isPossible({ nodes, wire }: World, choice: Choice): boolean {
  if ('parcel' in choice) return wire.some((message) => sameParcel(message, choice.parcel))
  const slot = 'node' in choice ? nodes[choice.node] : undefined
  if (slot === undefined || choice.kind === 'clock') return true
  if (choice.kind === 'pause' || choice.kind === 'resume')
    return slot.up && slot.paused === (choice.kind === 'resume')
  return slot.up !== (choice.kind === 'restart')
}
