/** Follows each message of a run from its sender to its fate. */

import { shortened } from '../../base/text/localizableText.ts'
import type { Arrow, DrawOptions } from '../../base/views/spaceTime.ts'
import type { Body } from '../../node/node.ts'
import { findNeededMessages } from '../../run/neededMessages.ts'
import type { Choice } from '../../world/choice.ts'
import { isFaultKind } from '../../world/choiceKinds.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Envelope } from '../../world/world.ts'
import { undelivered } from '../figure/figureSteps.ts'
import { fullLabel, markLabel } from '../labels.ts'
import type { Trace } from '../live/chronicle.ts'
import { type Selection, shownLabel } from '../shown/selection.ts'

const MAX_LABEL = 64
/** The code of an error that answers a read, and so isn't a refusal. */
const KEY_DOES_NOT_EXIST = 20

/** The faults whose messages have a fate of their own. `recordOtherFault` draws a fault that isn't listed. */
const TAMPERED: { readonly [kind in Choice['kind']]?: Arrow['fate'] } = {
  lie: 'lie',
  corrupt: 'corrupted',
  duplicate: 'duplicate',
}

interface Flight extends Pick<Arrow, 'sent'> {
  readonly envelope: Envelope
  ended: Arrow['ended']
  fate: Arrow['fate']
}

/** Records the messages between the run's steps `from` and `to`. */
export function recordArrows(
  trace: Trace,
  from: number,
  to: number,
  isShown: (message: Envelope) => boolean,
  options?: DrawOptions,
  selection: Selection | null = null,
): Arrow[] {
  const flights = recordFlights(trace, from, to).filter(({ envelope }) => isShown(envelope))
  const needed = findNeededMessages(trace.model, { ...trace, moments: trace.moments.slice(0, to) })
  return flights.map((flight) => {
    const { envelope, sent, ended } = flight
    const phase = options?.phases.find(({ types }) => types.includes(envelope.body.type))?.name
    const { body } = envelope
    const label = options?.hasLongLabels
      ? markLabel(fullLabel(trace.model, body))
      : shownLabel(trace.model, selection, body)
    return {
      from: envelope.from,
      to: envelope.to,
      label: shortened(label, MAX_LABEL),
      sent,
      ended,
      fate:
        ended === null && needed.some(({ message }) => message.id === envelope.id)
          ? 'late'
          : fateOf(flight, flights, options?.refused ?? []),
      ...(phase !== undefined && { phase }),
    }
  })
}

/** Returns whether the arrows alone show a fault on a message, as the slope of one shows a delay. */
export function isLeftToArrows(kind: Choice['kind']): boolean {
  return kind === 'drop' || kind === 'delay' || TAMPERED[kind] !== undefined
}

/** `refused` has the types of messages that the author has declared as refused. */
function fateOf(flight: Flight, all: readonly Flight[], refused: readonly string[]): Arrow['fate'] {
  const { fate, envelope } = flight
  if (fate !== 'lost' && refused.includes(envelope.body.type)) return 'refused'
  return fate === 'plain' && all.some((other) => overtakes(other, flight)) ? 'late' : fate
}

function overtakes(fast: Flight, slow: Flight): boolean {
  const isSameLink = fast.envelope.from === slow.envelope.from && fast.envelope.to === slow.envelope.to
  if (!isSameLink || fast.fate === 'lost' || fast.ended === null || slow.ended === null) return false
  return fast.sent > slow.sent && fast.ended < slow.ended
}

function isRefusal(body: Body): boolean {
  if (body.type === 'error') return body['code'] !== KEY_DOES_NOT_EXIST
  return ['ok', 'success', 'granted'].some((field) => body[field] === false)
}

function isCopy(a: Envelope, b: Envelope): boolean {
  return a.from === b.from && a.to === b.to && JSON.stringify(a.body) === JSON.stringify(b.body)
}

function recordFlights(trace: Trace, from: number, to: number): Flight[] {
  const flights = undelivered(trace, from).map((envelope) => newFlight(envelope, from))
  for (let at = from + 1; at <= to; at++) {
    const step = trace.moments[at - 1]!
    const { kind } = step.choice
    if (TAMPERED[kind] !== undefined) recordTampering(flights, trace, at)
    else if (isFaultKind(kind) && !isLeftToArrows(kind)) recordOtherFault(flights, trace, at)
    else {
      if (kind === 'deliver' || kind === 'drop') recordLanding(flights, step, from, at)
      flights.push(...step.sent.map((message) => newFlight(message, at)))
    }
  }
  return flights.sort((a, b) => a.sent - b.sent)
}

/** `start` is the step at which the diagram opens. */
function recordLanding(flights: Flight[], step: StepRecord, start: number, at: number): void {
  if (step.envelope === null) return
  const known = flightOf(step.envelope, flights)
  // With `network=set`, a message can be delivered again without a step that duplicates it.
  const flight = known?.ended === null ? known : newFlight(step.envelope, known?.sent ?? start, 'duplicate')
  if (flight !== known) flights.push(flight)
  land(flight, step, at)
}

/** A lie or a corruption takes the place of the true message, and a duplicate joins it. */
function recordTampering(flights: Flight[], trace: Trace, at: number): void {
  const { choice, envelope } = trace.moments[at - 1]!
  const original = envelope === null ? undefined : flightOf(envelope, flights)
  const { removed, added } = networkChanges(trace, at)
  const replaced = flights.findIndex((flight) => removed.includes(flight.envelope))
  if (replaced >= 0) flights.splice(replaced, 1)
  flights.push(...added.map((message) => newFlight(message, original?.sent ?? at, TAMPERED[choice.kind])))
}

/** The messages that the fault takes out of the network are lost, and those that it puts in begin here. */
function recordOtherFault(flights: Flight[], trace: Trace, at: number): void {
  const { removed, added } = networkChanges(trace, at)
  for (const flight of flights) {
    if (flight.ended !== null || !removed.some(({ id }) => id === flight.envelope.id)) continue
    flight.ended = at
    flight.fate = 'lost'
  }
  flights.push(...added.map((message) => newFlight(message, at)))
}

function newFlight(envelope: Envelope, sent: number, fate?: Arrow['fate']): Flight {
  return { envelope, sent, ended: null, fate: fate ?? (isRefusal(envelope.body) ? 'refusal' : 'plain') }
}

/** Returns the flight of this very message, or else of a copy that is in flight, or else of the latest copy. */
function flightOf(envelope: Envelope, flights: readonly Flight[]): Flight | undefined {
  const copies = flights.filter((flight) => isCopy(flight.envelope, envelope))
  const inFlight = copies.filter(({ ended }) => ended === null)
  return inFlight.find((flight) => flight.envelope.id === envelope.id) ?? inFlight[0] ?? copies.at(-1)
}

/** Ends a flight in the step that delivers or drops it. It counts as refused if the receiver replies with a refusal. */
function land(flight: Flight, { choice, sent }: StepRecord, at: number): void {
  flight.ended = at
  const isRefused = sent.some((reply) => reply.to === flight.envelope.from && isRefusal(reply.body))
  if (choice.kind === 'drop') flight.fate = 'lost'
  else if (isRefused && flight.fate === 'plain') flight.fate = 'refused'
}

/**
 * Compares by object identity, because consecutive states share every envelope that the step didn't touch. An
 * altered message keeps its `id` but is a new object, so it counts as both removed and added.
 */
function networkChanges({ worlds }: Trace, at: number): { removed: Envelope[]; added: Envelope[] } {
  const before = worlds[at - 1]!.wire
  const after = worlds[at]!.wire
  return {
    removed: before.filter((message) => !after.includes(message)),
    added: after.filter((message) => !before.includes(message)),
  }
}
