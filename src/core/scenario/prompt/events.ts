/** Shortens the events of a run's steps to the rows that an answer can show. */
import { sentence } from '../../base/text/localizableText.ts'
import { fullLabel, listLabelParts, markLabel } from '../../draw/labels.ts'
import { filterEvents, listReports, listStepEvents, type StepEvent } from '../../draw/stepEvents.ts'
import { choiceFact } from '../../world/choiceFact.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { choiceSentence, STEP_WORDING, wordFact } from '../../world/stepWording.ts'
import type { Envelope } from '../../world/world.ts'
import type { Run } from '../session.ts'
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
      .flatMap((envelope) => reader.readMessage(step, envelope, 'inFlight')),
  )
  return mergeEvents([...happened, ...sent])
}

/** Puts first the events whose type the run has seen least, because an election says more than another heartbeat. */
export function sortByRarity({ moments }: Run, events: readonly RunEvent[]): RunEvent[] {
  const counts = new Map<string | undefined, number>()
  for (const { sent, outputs } of moments.slice(-COUNTED_STEPS))
    for (const { body } of [...sent, ...outputs]) counts.set(body.type, (counts.get(body.type) ?? 0) + 1)
  const count = ({ bodies }: RunEvent): number => Math.min(...bodies.map(({ type }) => counts.get(type) ?? 0))
  return events.toSorted((a, b) => count(a) - count(b))
}

class EventReader {
  constructor(private readonly model: Model) {}

  readStep(step: StepRecord): RunEvent[] {
    const events = listStepEvents(this.model, step)
    const reports = Array.from(
      Map.groupBy(listReports(events), ({ node }) => node),
      ([node, outputs]) => ({
        ...createEvent('output', step, [node]),
        bodies: outputs.map(({ body: { type }, label }) => ({
          kind: type,
          type,
          parts: [label.text],
          says: label,
        })),
      }),
    )
    // The sentence of a crash that is the step itself says more, such as that only the process has crashed.
    const crashes = step.choice.kind === 'crash' ? [] : filterEvents(events, 'crashed')
    return [
      ...events.flatMap((event) => this.readCause(step, event)),
      ...reports,
      ...crashes.map(({ node }) => ({ ...createEvent('fault', step, []), says: sentence`${node} crashes` })),
    ]
  }

  readMessage(
    step: StepRecord,
    { from, to, body, sentUs }: Envelope,
    fate: 'delivered' | 'lost' | 'inFlight',
  ): RunEvent[] {
    const isInFlight = fate === 'inFlight'
    const { names } = this.model.cluster
    if (!names.includes(to) && fate === 'delivered') return []
    const isRequest = !names.includes(from)
    const lostTo = fate === 'lost' ? [to] : []
    const parts = listLabelParts(this.model, body)
    const bodies = [{ kind: parts[0] ?? '', type: body.type, parts }]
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

  private readCause(step: StepRecord, event: StepEvent): RunEvent[] {
    if (event.kind === 'fired')
      return [{ ...createEvent('timer', step, [event.node]), says: sentence`timer ${event.timer} fires` }]
    if ((event.kind === 'delivered' || event.kind === 'lost') && event.envelope !== null)
      return this.readMessage(step, event.envelope, event.kind)
    const { choice } = step
    const isCause = event.kind === 'chosen' || event.kind === 'delivered' || event.kind === 'lost'
    if (!isCause || choice.kind === 'request' || choice.kind === 'wait') return []
    const fact = choiceFact(choice)
    const says =
      choice.kind === 'cut'
        ? wordFact(fact, STEP_WORDING[fact.verb].row?.says, this.model.cluster.names)
        : choiceSentence(choice, (body) => markLabel(fullLabel(this.model, body)))
    return [{ ...createEvent('fault', step, []), says }]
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
