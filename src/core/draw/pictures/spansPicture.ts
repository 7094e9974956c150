/** Places a run's intervals and outputs on one time axis. */

import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import type { SpanLane, SpansPicture } from '../../base/views/statePicture.ts'
import { listReports, listStepEvents } from '../stepEvents.ts'
import { type Interval, intervalsOf, type Point } from './intervals.ts'
import { type RecordedRun, violationOf } from './recordedRun.ts'

/** A lane shows only its latest spans, along with those at the violation. */
const MAX_SPANS = 8
/** More outputs than this would bury the spans, so only those of the violating step are shown. */
const MAX_EVENTS = 8

/** If it `isPlayed`, the picture has what it takes to hide the later steps. */
export function spansPicture(run: RecordedRun, fromMs = 0, isPlayed = false): SpansPicture {
  const { model, moments, worlds } = run
  const pointAt = (step: number): Point => ({ us: worlds[step]!.timeUs, step })
  const end = pointAt(moments.length)
  const start: Point = fromMs === 0 ? pointAt(0) : { us: Math.min(fromMs * 1000, end.us), step: -1 }
  const found = violationOf(run)
  const violation = found !== null && pointAt(found.step).us >= start.us ? found : null
  const wrong = violation?.step ?? Number.NaN
  const intervals = intervalsOf(run).filter(({ to }) => to === null || to.us >= start.us)
  const outputs = moments.flatMap((record, i) =>
    record.timeUs < start.us
      ? []
      : listReports(listStepEvents(model, record)).map(({ node, label }) => ({
          node,
          ...label,
          at: { us: record.timeUs, step: i + 1 },
        })),
  )
  const clients = intervals.filter(({ kind }) => kind === 'operation').map(({ lane }) => lane)
  let omitted = 0
  const latest = <T>(all: readonly T[], limit: number, isKept: (one: T) => boolean): T[] => {
    const kept = all.filter((one, i) => i >= all.length - limit || isKept(one))
    omitted += all.length - kept.length
    return kept
  }
  const lanes = [...new Set([...clients, ...model.cluster.names, 'network'])].map((name) => {
    const own = intervals.filter(({ lane }) => lane === name)
    // An output such as "leader of term 2" only repeats the span that it begins.
    const news = outputs.filter(
      ({ node, at }) =>
        node === name && (at.step === wrong || !own.some(({ from }) => from.step === at.step)),
    )
    return {
      name,
      spans: latest(own, MAX_SPANS, ({ from, to }) => from.step <= wrong && wrong <= (to?.step ?? wrong)),
      events: latest(news, outputs.length > MAX_EVENTS ? 0 : MAX_EVENTS, ({ at }) => at.step === wrong),
    }
  })
  const clipped = (point: Point): Point => (point.us < start.us ? start : point)
  const used = lanes.flatMap(({ spans, events }) => [
    ...spans.flatMap(({ from, to }) => [clipped(from), to ?? end]),
    ...events.map(({ at }) => at),
  ])
  const marked = violation === null ? [] : [pointAt(wrong)]
  const keyOf = ({ us, step }: Point): string => `${us} ${step}`
  const points = [...new Map([start, ...marked, ...used].map((one) => [keyOf(one), one])).values()]
  points.sort((a, b) => a.us - b.us || a.step - b.step)
  const indexes = new Map(points.map((one, i) => [keyOf(one), i]))
  const indexOf = (point: Point): number => indexes.get(keyOf(clipped(point)))!
  return {
    shape: 'spans',
    timesMs: points.map(({ us }) => us / 1000),
    ...(isPlayed && { steps: points.map(({ step }) => step) }),
    lanes: lanes
      .filter(({ spans, events }) => spans.length + events.length > 0)
      .map(
        ({ name, spans, events }): SpanLane => ({
          name,
          ...(!clients.includes(name) && !model.cluster.names.includes(name) && { isNetwork: true }),
          spans: spans.map((one) => ({
            kind: one.kind,
            ...textOf(one),
            ...(isPlayed && one.request && { request: one.request }),
            from: indexOf(one.from),
            to: one.to && indexOf(one.to),
          })),
          events: events.map(({ at, text, marking }) => ({ at: indexOf(at), text, marking })),
        }),
      ),
    omitted,
    violation: violation && { at: indexOf(pointAt(wrong)), property: violation.property },
  }
}

function textOf({ text, deadline }: Interval): LocalizableText {
  if (deadline === null) return text
  const ms = Math.round(deadline.us / 100) / 10
  return deadline.clock === null
    ? sentence`${text}, until ${ms} ms`
    : sentence`${text}, until ${ms} ms (${deadline.clock})`
}
