/** A hook that judges the properties for the board, cheaply enough for playback. */
import { useMemo } from 'react'
import type { LiveView } from '../../../src/core/base/views/liveView.ts'
import { judgeState, type Now } from '../../../src/core/run/explore/evaluateProperties.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import type { StepRecord } from '../../../src/core/world/draft.ts'
import { defaultProperties } from '../../../src/core/world/protocol.ts'
import type { Walk } from '../../course/walk.ts'
import type { LiveVerdict } from '../../lines/trace/livePage.ts'

/** Returns no verdicts without a `view`. */
export function useLiveVerdicts(
  walk: Walk,
  at: number,
  view: LiveView | null,
  isPlaying: boolean,
): readonly LiveVerdict[] {
  const { run } = walk
  // During playback, the verdicts are renewed only when there is news.
  const judgedAt = isPlaying ? (view?.events.at(-1)?.at ?? 0) : at
  const isExact = !isPlaying || (view !== null && isStuck(view))
  // The trace grows in every frame, but the verdicts on one of its states stay the same.
  const verdicts = useMemo(
    () => (view && run ? withEarlier(verdictsAt(walk, run, judgedAt, isExact), run, judgedAt) : []),
    [view === null, run?.worlds[judgedAt], isExact],
  )
  return view && !run ? walk.sightAt(at).properties : verdicts
}

/** Whether a node waits while a fault lasts and nothing new is on its way. It may then be blocked for good. */
function isStuck({ nodes, inFlight }: LiveView): boolean {
  return (
    nodes.some(({ mood }) => mood === 'waits') &&
    nodes.some(({ mood, side }) => mood === 'down' || side > 0) &&
    inFlight.every(({ fate, isRepeat }) => fate !== 'arrives' || isRepeat)
  )
}

/** Judging liveness takes a search, which is too slow for playback, so it stays open unless `isExact`. */
function verdictsAt(walk: Walk, { model, worlds }: Run, at: number, isExact: boolean): readonly Now[] {
  if (isExact) return walk.sightAt(at).properties
  return defaultProperties(model).map((property): Now => {
    if (property.judge.kind !== 'always') return { property: property.name, kind: 'open', why: null }
    const { kind, why } = judgeState(model, worlds[at]!, property)
    if (kind === 'held') return { property: property.name, kind: 'holds', why }
    return { property: property.name, kind: kind === 'broken' ? 'broken' : 'open', why }
  })
}

/** The properties that have been shown as violated, by the step that led to that state. */
const shownBroken = new WeakMap<StepRecord, readonly string[]>()

/** Marks the violations that were shown at an earlier step, so that a recovery doesn't erase them. */
function withEarlier(verdicts: readonly Now[], { moments }: Run, at: number): readonly LiveVerdict[] {
  const broken = verdicts.filter(({ kind }) => kind === 'broken').map(({ property }) => property)
  if (at > 0 && broken.length > 0) shownBroken.set(moments[at - 1]!, broken)
  const earlier = new Set(moments.slice(0, at).flatMap((step) => shownBroken.get(step) ?? []))
  return verdicts.map((now) => ({ ...now, wasBroken: earlier.has(now.property) }))
}
