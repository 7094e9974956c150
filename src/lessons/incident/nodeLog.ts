/** Derives a node's log from its steps and the incident's templates. Faults write nothing, except a restart. */
import type { Json } from '../../core/base/canonical.ts'
import { messageOf } from '../../core/base/errors.ts'
import { joinParts, listParts } from '../../core/base/label.ts'
import { t } from '../../core/base/text/language.ts'
import { labelOf, readWholeLabel } from '../../core/draw/labels.ts'
import type { Body, Event } from '../../core/node/node.ts'
import { stepTwice } from '../../core/node/step.ts'
import { fieldOf } from '../../core/scenario/eventLog.ts'
import type { Run } from '../../core/scenario/session.ts'
import type { Choice, HandlerPath } from '../../core/world/choice.ts'
import { sameParcel } from '../../core/world/draft.ts'
import { identityOf, type LocalOutcome, localOutcome } from '../../core/world/localOutcome.ts'
import type { Model } from '../../core/world/model.ts'
import type { Arm } from '../../core/world/timers.ts'
import { localUs, type NodeSlot } from '../../core/world/world.ts'
import { restoreLoggedLabel, restoreLoggedValue } from '../../migrations/incidentLogs.ts'
import type { LogTemplate } from '../format/incident/incident.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import { RESTART_LINE } from './mystery.ts'

/** One node under one version of the code. */
export interface Logger {
  readonly model: Model
  readonly node: string
  readonly templates: readonly LogTemplate[]
}

/** A step that a node took during the night. A crash between two handlers has no event. */
export interface NodeStep {
  readonly node: string
  /** Its index among the steps of all nodes. */
  readonly index: number
  /** The index of the step that sent its message, or -1. */
  readonly origin: number
  /** The node's own message that this one answers, or null if there is none or the answerer keeps no log. */
  readonly request: Parcel | null
  readonly event: Event | null
  readonly choice: Choice
  /** The time on the node's own clock. */
  readonly nowUs: number
  readonly lines: readonly string[]
  readonly after: NodeSlot
}

type Parcel = (Choice & { kind: 'deliver' })['parcel']

export function stepsOf(run: Run, logger: Logger): NodeStep[] {
  const { node } = logger
  return run.moments.flatMap(({ choice, timeUs, crashed }, i): NodeStep[] => {
    const event = eventAt(choice, node)
    if (event === null && !crashed.includes(node)) return []
    const slot = run.worlds[i]!.nodes[node]!
    const origin = run.moments.findLastIndex(
      (one, at) =>
        at < i &&
        choice.kind === 'deliver' &&
        eventAt(one.choice, choice.parcel.from) !== null &&
        one.sent.some((message) => sameParcel(message, choice.parcel)),
    )
    const cause = run.moments[origin]?.choice
    const request = cause?.kind === 'deliver' && cause.parcel.from === node ? cause.parcel : null
    const step = {
      node,
      index: i,
      origin,
      request,
      event,
      choice,
      nowUs: localUs(slot.clock, timeUs),
      after: run.worlds[i + 1]!.nodes[node]!,
    }
    return [
      { ...step, lines: event === null ? [] : linesOf(logger, slot, event, repeatStep(logger, slot, step)) },
    ]
  })
}

/** Gives a node the event of a recorded step, with the same picks and crash point. Null if it refuses. */
export function repeatStep(
  { model, node }: Logger,
  slot: NodeSlot,
  { event, choice, nowUs, index }: Omit<NodeStep, 'lines'>,
): LocalOutcome | null {
  const arm: Arm = ([, latestMs]) => ({ dueUs: nowUs + latestMs * 1000, fromUs: 0, order: index })
  const outcome = localOutcome(model, node, slot, event!, nowUs / 1000, choice as HandlerPath, arm, stepTwice)
  return outcome.kind === 'done' ? outcome : null
}

/** Returns what a node logs for an event. Without an outcome, that is only the arrival of the event. */
export function linesOf(
  logger: Logger,
  before: NodeSlot,
  event: Event,
  outcome: LocalOutcome | null,
): string[] {
  const got = event.kind === 'receive' ? event.body : null
  const log = (kind: LogTemplate['kind'], body: Body): string[] => logLine(logger, kind, { ...body, got })
  const lines =
    event.kind === 'receive'
      ? log('got', { ...event.body, from: event.from })
      : event.kind === 'timer'
        ? log('timer', { type: event.timer, arg: event.arg })
        : [RESTART_LINE]
  if (outcome === null) return lines
  for (const template of logger.templates) {
    const { kind, name } = template
    const value = kind === 'changed' ? tileValue(logger, outcome.slot, template) : undefined
    if (value !== undefined && value !== tileValue(logger, before, template))
      lines.push(...log(kind, { type: name, value }))
  }
  // A node repeats its earlier outputs when it recovers, which would read as if they had happened again.
  for (const effect of event.kind === 'start' ? [] : outcome.effects)
    if (effect.kind === 'output') lines.push(...log('output', effect.body))
    else if (effect.kind === 'send') lines.push(...log('sent', { ...effect.body, to: effect.to }))
  // A broadcast is logged once.
  return lines.filter((line, i) => line !== lines[i - 1])
}

/** Names a message only if its arrival isn't logged, because the log has its own words for it. */
export function eventWords(logger: Logger, event: Event): string {
  const { model } = logger
  if (event.kind === 'start') return t('a restart')
  if (event.kind === 'receive' && logLine(logger, 'got', { ...event.body, from: event.from }).length > 0)
    return t('the message from {from}', { from: event.from })
  return event.kind === 'timer'
    ? t('its “{timer}” timer', { timer: event.timer })
    : t('“{label}” from {from}', { label: labelOf(model, event.body) || event.body.type, from: event.from })
}

export function logLine({ model, node, templates }: Logger, kind: LogTemplate['kind'], body: Body): string[] {
  const field = (path: string): string => {
    if (path === 'label')
      return model.protocol.label === undefined
        ? body.type
        : restoreLoggedLabel(model.protocol.name, joinParts(listParts(readWholeLabel(model, body))))
    if (path === 'node') return node
    const value = fieldOf(body, path) ?? 'nothing'
    if (kind === 'changed' && typeof value === 'string') return restoreLoggedValue(model.protocol.name, value)
    return Array.isArray(value)
      ? value.join(' ') || 'nothing'
      : typeof value === 'object'
        ? JSON.stringify(value)
        : String(value)
  }
  const template = templates.find(
    (one) =>
      one.kind === kind &&
      one.name === body.type &&
      one.where.every(([path, value]) => field(path) === value),
  )
  return template === undefined
    ? []
    : [template.text.replace(/\{([\w.]+)\}/g, (_, path: string) => field(path))]
}

function tileValue(
  { model, node }: Logger,
  { up, state, disk }: NodeSlot,
  { name, file, line }: LogTemplate,
): Json | undefined {
  if (!up) return undefined
  const identity = identityOf(node, model.assignment[node]!)
  try {
    // A course's protocol accepts only plain data, and a disk image may be an instance of a class.
    const picture = model.nodes[node]!.picture?.(state as never, { ...disk.current }, identity as never)
    return name === 'status' ? picture?.status : (picture?.values?.[name] as Json | undefined)
  } catch (error) {
    throw new LessonProblem(file, line, `"changed ${name}" cannot be logged: ${messageOf(error)}`)
  }
}

function eventAt(choice: Choice, node: string): Event | null {
  if (choice.kind === 'deliver' && choice.parcel.to === node) return { kind: 'receive', ...choice.parcel }
  if (choice.kind === 'fire' && choice.node === node)
    return { kind: 'timer', timer: choice.timer, arg: choice.arg }
  return choice.kind === 'restart' && choice.node === node ? { kind: 'start', boot: 'restart' } : null
}
