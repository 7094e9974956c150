/** Tells in a few lines how the event that a problem asks about comes to happen. */

import { data, joined, type LocalizableText, sentence } from '../../core/base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../core/base/views/view.ts'
import { labelOf, messageLabel, outputLabel } from '../../core/draw/labels.ts'
import type { Body } from '../../core/node/node.ts'
import { actorOf } from '../../core/world/actors.ts'
import { bodyText } from '../../core/world/choice.ts'
import { bodyData } from '../../core/world/choiceFact.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'
import { choiceSentence } from '../../core/world/stepWording.ts'
import type { Witness } from './reachGoal.ts'

export function witnessSteps({ model, steps, event }: Witness): LocalizableText[] {
  const label = outputLabel(model, event.body)
  // A reply is the last delivery, whereas an output needs a line of its own.
  const isOutput = model.nodes[event.node] !== undefined
  const ending = isOutput
    ? [joined([event.node, label.text === '' ? bodyData(event.body) : label], ': ')]
    : []
  return [...rounds(model, causesOfLast(steps)).map((round) => roundText(model, round)), ...ending]
}

/** `above` has the steps of the other candidate's run, whose beginning isn't told again. */
export function witnessView(
  candidate: string,
  steps: readonly LocalizableText[],
  above: readonly LocalizableText[],
): View {
  const shared = steps.findIndex(({ text }, i) => text !== above[i]?.text || i === steps.length - 1)
  const items = steps.map((text, i): Line => plain(joined([`  ${i + 1}.`, text], ' ')))
  if (shared < 2)
    return linesView(toned('strong', sentence`Yes for ${candidate}, as this run shows:`), ...items)
  const heading = sentence`Yes for ${candidate}, after the same first ${shared} steps:`
  return linesView(toned('strong', heading), ...items.slice(shared))
}

/** Unlike a diagram, a problem needs the fields of a message that its protocol doesn't label. */
export function messageText(model: Model, body: Body): string {
  return model.protocol.label === undefined ? bodyText(body) : labelOf(model, body) || body.type
}

/** Keeps the last step, the steps that happened before it in Lamport's sense, and every crash. */
function causesOfLast(steps: readonly StepRecord[]): StepRecord[] {
  const causes: StepRecord[] = []
  for (const step of steps.toReversed()) {
    const actor = actorOf(step.choice)
    if (actor === null) continue
    const isCauseOf = ({ choice, envelope }: StepRecord): boolean =>
      actorOf(choice) === actor || step.sent.some(({ id }) => id === envelope?.id)
    if (causes.length === 0 || step.crashed.length > 0 || causes.some(isCauseOf)) causes.unshift(step)
  }
  return causes
}

/** Groups the deliveries of one broadcast, or of equal responses to it. No step moves above one of its causes. */
function rounds(model: Model, steps: readonly StepRecord[]): StepRecord[][] {
  const found: StepRecord[][] = []
  for (const step of steps) {
    const isCause = ({ choice, sent }: StepRecord): boolean =>
      actorOf(choice) === actorOf(step.choice) || sent.some(({ id }) => id === step.envelope?.id)
    const earliest = found.findLastIndex((round) => round.some(isCause))
    const round = found.find((one, i) => i >= earliest && one.every((other) => isAlike(model, step, other)))
    if (round === undefined) found.push([step])
    else round.push(step)
  }
  return found
}

function isAlike(model: Model, { envelope: a, crashed }: StepRecord, other: StepRecord): boolean {
  const b = other.envelope
  if (a === null || b === null || crashed.length + other.crashed.length > 0) return false
  return (a.from === b.from || a.to === b.to) && messageText(model, a.body) === messageText(model, b.body)
}

function roundText(model: Model, round: readonly StepRecord[]): LocalizableText {
  const { choice, envelope, crashed } = round[0]!
  // The number of a random pick would read like an option of the problem.
  const told = 'picks' in choice ? { ...choice, picks: [] } : choice
  if (envelope === null || crashed.length > 0)
    return choiceSentence(told, (body) => messageLabel(model, body))
  const names = (end: 'from' | 'to'): string =>
    [...new Set(round.map((one) => one.envelope![end]))].sort().join(', ')
  return data(`${names('from')} → ${names('to')}: ${messageText(model, envelope.body)}`)
}
