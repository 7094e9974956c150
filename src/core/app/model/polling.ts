/**
 * Decides whether a process is only polling: left alone, it would go round a loop forever and change nothing. Such a
 * process doesn't keep a run from ending, and its sleeps don't move the clock.
 */
import { isSameList } from '../../base/collections.ts'
import { SETUP } from '../check/readCheck.ts'
import { applyMove, listSuccessors } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { findNextTimer, identifySolo, listFamily, listSoloMoves } from './processMoves.ts'
import type { Process } from './snapshots.ts'
import type { AppState, Observer } from './state.ts'

export interface Polling {
  readonly sleeps: boolean
  /** Whether each round reaches new states, because it uses up time or random values. */
  readonly isEndless: boolean
}

const MAX_STEPS = 300
const MAX_SLEEPS = 8

export class PollingDetector {
  readonly known = new Map<string, Polling | null>()

  constructor(private readonly model: AppModel) {}

  detect(state: AppState, process: Process): Polling | null {
    const { model } = this
    const { name, isLooping } = process.snapshot
    if (!isLooping) return null
    const polling = this.runAlone(state, name)
    const due = findNextTimer(process)?.at ?? 0
    if (polling === null || !model.isTimed || due <= state.now) return polling
    // A heartbeat changes nothing now, but will when its time has come.
    return this.runAlone(
      applyMove({ model, observer: {}, isTrial: true }, state, { kind: 'wait', at: due }),
      name,
    )
  }

  private runAlone(state: AppState, name: string): Polling | null {
    const key = identifySolo(state, name)
    if (!this.known.has(key)) this.known.set(key, findCycles(this.model, state, name))
    return this.known.get(key)!
  }
}

/** Follows every choice until each path has come back to a loop's head, with the servers as they were at the start. */
function findCycles(model: AppModel, start: AppState, name: string): Polling | null {
  const polling = { sleeps: false, isEndless: false }
  let hasEffect = false
  let steps = 0
  const context = {
    model,
    isTrial: true,
    observer: {
      ran({ effects }) {
        polling.isEndless ||= effects.draws > 0 || effects.now !== null
        hasEffect ||= effects.finished.some(({ actor }) => actor === SETUP || model.requests.includes(actor))
      },
    } satisfies Observer,
  }
  const heads = new Set<string>()
  const returns = (state: AppState, sleeps: number): boolean => {
    const moves = listSoloMoves(model, state, name)
    // A second timer, such as an overall timeout, would never get its turn while the clock stands still.
    if (
      listFamily(state, name).some(
        ({ statuses }) => statuses.filter((due) => typeof due === 'number').length > 1,
      )
    )
      return false
    if (moves.length === 0 || sleeps > MAX_SLEEPS || ++steps > MAX_STEPS) return false
    return moves.every((move) =>
      listSuccessors(context, state, move).every((next) => {
        if (next.problem !== null || hasEffect) return false
        const isUnchanged = isSameList(next.servers, start.servers)
        polling.sleeps ||= move.kind === 'fire'
        polling.isEndless ||= move.kind === 'fire' && model.isTimed && !isUnchanged
        const process = next.findProcess(name)
        const isAtHead = process?.statuses.every(
          (status) => status === 'unsent' || typeof status === 'number',
        )
        const head = isAtHead && isUnchanged ? process?.snapshot.loopHead : null
        if (head && heads.has(head)) return true
        if (head) heads.add(head)
        return returns(next, sleeps + (move.kind === 'fire' ? 1 : 0))
      }),
    )
  }
  return returns(start, 0) ? polling : null
}
