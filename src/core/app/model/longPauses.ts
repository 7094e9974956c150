/**
 * Under `fastCalls`, a sleep ends only when nothing else can run, or in a pause. A process may stay paused while the others
 * go on, so that one pause outlasts any number of their sleeps.
 */
import type { Draft } from './draft.ts'
import type { Firing } from './processMoves.ts'
import type { AppState, Move } from './state.ts'

/** Call this after a move, to record which processes haven't moved since the latest pause. */
export function trackPause(draft: Draft, before: AppState, move: Move): void {
  const { check, isWide } = draft.model
  if (!check.fastCalls || !isWide || draft.isTrial) return
  if (move.kind !== 'pause' && !before.facts.values.stillPaused) return
  const paused = listPaused(before)
  const names = before.processes.flatMap(({ snapshot }) => {
    const hasStayed =
      paused.includes(snapshot.name) && draft.findProcess(snapshot.name)?.snapshot === snapshot
    return move.kind === 'pause' || hasStayed ? snapshot.name : []
  })
  draft.facts = draft.facts.with('stillPaused', names.join('\n'))
}

/** Returns the next of the other processes' `timers`, if only paused processes have `urgent` moves. */
export function findFiringInPause(
  state: AppState,
  urgent: readonly Move[],
  timers: readonly Firing[],
): Firing | undefined {
  if (!state.facts.values.stillPaused || urgent.length === 0) return undefined
  const paused = listPaused(state)
  const waiting = urgent.map((move) => ('process' in move ? move.process : null))
  if (!waiting.every((process) => process !== null && paused.includes(process.snapshot.name)))
    return undefined
  return timers.filter(({ process }) => !waiting.includes(process)).sort((a, b) => a.at - b.at)[0]
}

function listPaused({ facts }: AppState): string[] {
  return facts.values.stillPaused?.split('\n') ?? []
}
