/**
 * Decides whether a process is only polling: left alone, it would go round a loop forever and change nothing. Such a
 * process doesn't keep a run from ending, and its sleeps don't move the clock.
 */

import { isSameList } from '../../base/collections.ts'
import { SETUP } from '../check/readCheck.ts'
import { HANDSHAKE_DONE } from '../process/clients/handshake.ts'
import { listSuccessors, lookAhead } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import type { ServerState } from './cachedServer.ts'
import type { Draft, MoveContext } from './draft.ts'
import { findNextTimer, identifySolo, listCallTree, listSoloMoves } from './processMoves.ts'
import type { Edge, Process } from './snapshots.ts'
import type { AppState, Move } from './state.ts'
import { isTimer } from './status.ts'

export interface Polling {
  /** Whether a round includes a timer. A loop without one is a busy wait. */
  readonly sleeps: boolean
  /** Whether each round reaches new states, because it uses up time or random values. Its rounds must then be limited. */
  readonly isEndless: boolean
}

/** A loop that exceeds these counts as useful work, which may cost states, but hides no run. */
const MAX_STEPS = 300
const MAX_SLEEPS = 8

export class PollingDetector {
  /** By the key of `identifySolo`. */
  readonly cache = new Map<string, Polling | null>()

  constructor(private readonly model: AppModel) {}

  /** Returns null unless the process is only polling in this state. */
  detect(state: AppState, process: Process): Polling | null {
    const { model } = this
    const { name, isLooping } = process.snapshot
    if (!isLooping) return null
    const polling = this.runAlone(state, name)
    const due = findNextTimer(process)?.at ?? 0
    if (polling === null || !model.isTimed || due <= state.now) return polling
    // A solo run doesn't move the clock, so a heartbeat that renews a lease may write the same expiry again, and look like
    // polling. We therefore repeat the test at the time when its timer is due. Trying only that time is a heuristic.
    return this.runAlone(lookAhead(model, state, due), name)
  }

  private runAlone(state: AppState, name: string): Polling | null {
    const key = this.model.merger.keys?.identifySolo(state, name) ?? identifySolo(state, name)
    let polling = this.cache.get(key)
    if (polling === undefined) {
      polling = new CycleSearch(this.model, state, name).run()
      this.cache.set(key, polling)
    }
    return polling
  }
}

/** Follows every solo run of one process, until each has come back to a loop's head with the servers as they were. */
class CycleSearch {
  private readonly polling = { sleeps: false, isEndless: false }
  private readonly context: MoveContext
  /** The heads that have been reached with the servers unchanged. Reaching one again closes a cycle. */
  private readonly heads = new Set<string>()
  /** The steps of the present solo run that have ended at a head with the servers changed. */
  private readonly detours: { readonly head: string; readonly state: AppState }[] = []
  private hasEndedRequest = false
  private steps = 0

  constructor(
    private readonly model: AppModel,
    private readonly start: AppState,
    private readonly name: string,
  ) {
    this.context = { model, isTrial: true, observer: { ran: (edge) => this.noteEdge(edge) } }
  }

  run(): Polling | null {
    return this.alwaysCycles(this.start, 0) ? this.polling : null
  }

  /** `sleeps` is the number of timers that have fired on the way to this state. */
  private alwaysCycles(state: AppState, sleeps: number): boolean {
    const moves = listSoloMoves(this.model, state, this.name)
    // A second timer, such as an overall timeout, would never get its turn while the clock stands still.
    const hasTwoTimers = ({ statuses }: Process): boolean => statuses.filter(isTimer).length > 1
    if (listCallTree(state, this.name).some(hasTwoTimers)) return false
    if (moves.length === 0 || sleeps > MAX_SLEEPS || ++this.steps > MAX_STEPS) return false
    return moves.every((move) =>
      listSuccessors(this.context, state, move).every((next) => this.cyclesAfter(move, next, sleeps)),
    )
  }

  private cyclesAfter(move: Move, next: Draft, sleeps: number): boolean {
    if (next.problem !== null || this.hasEndedRequest) return false
    const isUnchanged = isSameList(next.servers, this.start.servers)
    const hasSlept = move.kind === 'fire'
    this.polling.sleeps ||= hasSlept
    this.polling.isEndless ||= hasSlept && this.model.isTimed && !isUnchanged
    const head = findLoopHead(next.findProcess(this.name))
    if (head !== null && isUnchanged) {
      if (this.heads.has(head)) return true
      this.heads.add(head)
    }
    const isDetour = head !== null && !isUnchanged
    if (isDetour && this.repeatsDetour(head, next)) return false
    if (isDetour) this.detours.push({ head, state: next })
    const cycles = this.alwaysCycles(next, hasSlept ? sleeps + 1 : sleeps)
    if (isDetour) this.detours.pop()
    return cycles
  }

  /** Tells whether the run has come round to where it already was, so that it would never return to its start. */
  private repeatsDetour(head: string, state: AppState): boolean {
    const earlier = this.detours.filter((one) => one.head === head).map((one) => one.state)
    if (earlier.some(({ servers }) => isSameList(servers, state.servers))) return true
    // A round that changes only hidden data would be work in one state, and polling in another with the same key.
    const { keys } = this.model.merger
    if (
      this.heads.has(head) ||
      head === findLoopHead(this.start.processes.find(({ snapshot }) => snapshot.name === this.name))
    )
      earlier.push(this.start)
    const differsInHiddenData = (one: AppState): boolean =>
      keys?.identifyServers(one) === keys?.identifyServers(state) &&
      !isSameList(this.listCommitted(one), this.listCommitted(state))
    if (keys !== null && earlier.some(differsInHiddenData)) this.model.merger.revealColumns()
    return false
  }

  private listCommitted({ servers }: AppState): ServerState[] {
    return servers.map((server, i) => this.model.servers[i]!.getCommitted(server))
  }

  private noteEdge({ effects }: Edge): void {
    const isAwaited = (actor: string): boolean => actor === SETUP || this.model.requests.includes(actor)
    this.polling.isEndless ||= effects.draws > 0 || effects.now !== null
    this.hasEndedRequest ||= effects.finished.some(({ actor }) => isAwaited(actor))
  }
}

/** Returns the head that a process has just passed, unless one of its calls has moved on since. */
export function findLoopHead(process: Process | undefined): string | null {
  if (process === undefined) return null
  const isAtHead = process.statuses.every(
    (status) => status === 'unsent' || status === HANDSHAKE_DONE || isTimer(status),
  )
  return isAtHead ? process.snapshot.loopHead : null
}
