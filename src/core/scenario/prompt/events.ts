/** Turns the steps of a run into the events that an answer can show. */

import { canonicalText } from '../../base/canonical.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { labelOf } from '../../draw/labels.ts'
import type { Body } from '../../node/node.ts'
import { choiceFact } from '../../world/choiceFact.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { choiceSentence, STEP_WORDING, wordFact } from '../../world/stepWording.ts'
import type { Envelope } from '../../world/world.ts'
import type { Run } from '../session.ts'
import { listMessageWords, listRequestWords } from './formatBody.ts'
import { mergeEvents } from './mergeEvents.ts'
import type { RunEvent } from './runEvent.ts'

const COUNTED_STEPS = 2000

/** Returns the events of `steps` in order, including the messages that they sent and that are still `inFlight`. */
export function listEvents(
  model: Model,
  steps: readonly StepRecord[],
  inFlight: readonly Envelope[] = [],
): RunEvent[] {
  const reader = new EventReader(model)
  const pending = new Map(inFlight.map((envelope) => [envelope.id, envelope]))
  const happened = steps.flatMap((step) => reader.readStep(step))
  const sent = steps.flatMap((step) =>
    step.sent
      // A lie or a corruption may have changed it since.
      .flatMap(({ id }) => pending.get(id) ?? [])
      .flatMap((envelope) => reader.readMessage(step, envelope, true)),
  )
  return mergeEvents([...happened, ...sent])
}

/** Puts first the events whose type the run has seen least, because an election says more than another heartbeat. */
export function sortByRarity({ moments }: Run, events: readonly RunEvent[]): RunEvent[] {
  const counts = new Map<string | undefined, number>()
  for (const { sent, outputs } of moments.slice(-COUNTED_STEPS))
    for (const { body } of [...sent, ...outputs]) counts.set(body.type, (counts.get(body.type) ?? 0) + 1)
  const count = ({ bodies }: RunEvent): number => Math.min(...bodies.map(([type]) => counts.get(type) ?? 0))
  return events.toSorted((a, b) => count(a) - count(b))
}

class EventReader {
  /** Heartbeats repeat, and choosing a message's fields takes several calls of the protocol's `label`. */
  private readonly wordsByBody = new Map<string, readonly string[]>()

  constructor(private readonly model: Model) {}

  readStep(step: StepRecord): RunEvent[] {
    return [...this.readCause(step), ...this.readOutputs(step)]
  }

  readMessage(step: StepRecord, { from, to, body, sentUs }: Envelope, isInFlight: boolean): RunEvent[] {
    const { names } = this.model.cluster
    if (!names.includes(to) && !isInFlight && step.choice.kind === 'deliver') return []
    const isRequest = !names.includes(from)
    const lostTo = step.choice.kind === 'drop' && !isInFlight ? [to] : []
    const bodies = [isRequest ? listRequestWords(body) : this.listWords(body)]
    return [
      {
        ...createEvent(isRequest ? 'request' : 'message', step, [from]),
        sentUs,
        to: [to],
        lostTo,
        isInFlight,
        bodies,
      },
    ]
  }

  private readCause(step: StepRecord): RunEvent[] {
    const { choice, envelope } = step
    if (choice.kind === 'request' || choice.kind === 'wait') return []
    if (choice.kind === 'cut') {
      const fact = choiceFact(choice)
      const says = wordFact(fact, STEP_WORDING[fact.verb].row?.says, this.model.cluster.names)
      return [{ ...createEvent('fault', step, []), says }]
    }
    const crashes = step.crashed.map((node) => ({
      ...createEvent('fault', step, []),
      says: sentence`${node} crashes`,
    }))
    if (choice.kind === 'fire')
      return [
        { ...createEvent('timer', step, [choice.node]), says: sentence`timer ${choice.timer} fires` },
        ...crashes,
      ]
    if (envelope !== null && (choice.kind === 'deliver' || choice.kind === 'drop'))
      return [...this.readMessage(step, envelope, false), ...crashes]
    const says = choiceSentence(choice, (body) => data(this.listWords(body).join(' ')))
    return [{ ...createEvent('fault', step, []), says }]
  }

  /** Omits an output that the protocol hides, and one that a message of the same type already shows. */
  private readOutputs(step: StepRecord): RunEvent[] {
    const shown = step.outputs.filter(
      ({ body }) =>
        labelOf(this.model, body) !== '' && !step.sent.some((sent) => sent.body.type === body.type),
    )
    return [...Map.groupBy(shown, ({ node }) => node)].map(([node, outputs]) => ({
      ...createEvent('output', step, [node]),
      bodies: outputs.map(({ body }) => this.listWords(body)),
    }))
  }

  private listWords(body: Body): readonly string[] {
    const key = canonicalText(body)
    let words = this.wordsByBody.get(key)
    if (words === undefined) {
      words = listMessageWords(this.model, body)
      this.wordsByBody.set(key, words)
    }
    return words
  }
}

function createEvent(kind: RunEvent['kind'], step: StepRecord, from: readonly string[]): RunEvent {
  const { timeUs } = step
  return {
    kind,
    timeUs,
    sentUs: timeUs,
    from,
    to: [],
    lostTo: [],
    isInFlight: false,
    bodies: [],
    says: null,
    step,
  }
}
