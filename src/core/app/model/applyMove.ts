/** Applies one move to a state. */
import { AppProblem, NO_SITE } from '../process/program.ts'
import { fulfill } from '../process/values.ts'
import { Refusal } from '../refusal.ts'
import type { Action } from '../simulatedServer.ts'
import { beginPhase, deliverReplies, disconnect, findSender, receive, resume, startActor } from './actors.ts'
import type { AppModel } from './appModel.ts'
import { beginLate } from './boundaries.ts'
import { send, sendLate } from './calls.ts'
import { Draft, type MoveContext } from './draft.ts'
import { crash, resend, timeOut } from './faults.ts'
import { trackPause } from './longPauses.ts'
import type { Firing } from './processMoves.ts'
import { type AppState, FAULT_OF_MOVE, type Move } from './state.ts'
import { findLimit } from './timerOrder.ts'
import { advanceToTimer } from './timerZone.ts'

const TIMER_RESULT = fulfill(undefined)

/**
 * Returns the state after each combination of the move's choices, the ordinary one first. The choices become known only
 * as the move makes them, so it is applied once for each combination.
 */
export function listSuccessors(context: MoveContext, state: AppState, move: Move): Draft[] {
  let latest = applyMove(context, state, move)
  const successors = [latest]
  for (let picks = findNextPicks(latest); picks !== null; picks = findNextPicks(latest)) {
    latest = applyMove(context, state, move, picks)
    successors.push(latest)
  }
  return successors
}

/** Advances the last choice that has another option, and forgets those after it. Returns null if none has. */
function findNextPicks({ optionCounts, picks }: Draft): number[] | null {
  const last = optionCounts.findLastIndex((count, i) => (picks[i] ?? 0) + 1 < count)
  if (last < 0) return null
  return Array.from({ length: last + 1 }, (_, i) => (picks[i] ?? 0) + (i === last ? 1 : 0))
}

/**
 * Returns the next state, and leaves `state` unchanged. `picks` has the option for each choice within the move. A mistake
 * or a refusal isn't thrown, but becomes the next state's `problem`. Throws `ModelRefined` if the search must start again.
 */
export function applyMove(
  context: MoveContext,
  state: AppState,
  move: Move,
  picks?: readonly number[],
): Draft {
  const draft = new Draft(context, state, picks)
  draft.facts = move.facts ?? state.facts
  const fault = FAULT_OF_MOVE[move.kind]
  if (fault !== undefined) draft.facts = draft.facts.add(fault)
  if ('isSpare' in move && move.isSpare)
    draft.facts = draft.facts.add(`spareRounds ${move.process.snapshot.slot}`)
  try {
    perform(draft, move)
    trackPause(draft, state, move)
  } catch (error) {
    if (!(error instanceof AppProblem || error instanceof Refusal)) throw error
    draft.problem =
      error instanceof Refusal ? new AppProblem(error.kind, error.localizable, draft.site) : error
    // Without this fact, the search could take the state for one that it has already visited.
    draft.facts = draft.facts.with('problem', error.message)
  }
  return draft
}

/** Returns the state as it would be at a later time, if nothing else happened meanwhile. */
export function lookAhead(model: AppModel, state: AppState, at: number): AppState {
  return applyMove({ model, observer: {}, isTrial: true }, state, { kind: 'wait', at })
}

function perform(draft: Draft, move: Move): void {
  switch (move.kind) {
    case 'begin':
      if (move.at !== undefined) beginLate(draft, move.at)
      return beginPhase(draft, draft.model.check.hasSetup ? 'setup' : 'race')
    case 'afterwards':
      return beginPhase(draft, 'afterwards')
    case 'start':
      if (move.at !== undefined) draft.advance(move.at)
      draft.facts = draft.facts.with(`result ${move.request}`, 'running')
      return startActor(draft, { kind: 'request', actor: move.request })
    case 'send':
      return send(draft, move.process, move.index)
    case 'receive':
      if (move.at !== undefined) draft.advance(move.at)
      return receive(draft, move.process, move.index)
    case 'fire':
      if (move.overtakes) draft.unusual = ['lateTimer']
      return fire(draft, move)
    case 'act':
    case 'duplicate':
      return act(draft, move.server, move.action)
    case 'arrive':
      return sendLate(draft, move.abandoned)
    case 'close':
      draft.removeAbandoned(move.abandoned)
      return disconnect(draft, move.abandoned.server, move.abandoned.channel)
    case 'wait':
    case 'pause':
      return draft.advance(move.at)
    case 'timeOut':
      if (!move.exits) return timeOut(draft, move.process, move.index)
      draft.unusual = ['exit']
      return crash(draft, move.process)
    case 'resend':
      return resend(draft, move.process, move.index)
    case 'crash':
      return crash(draft, move.process)
  }
}

/** While the model has no clock, a timer that fires only brings the others of its process nearer. */
function fire(draft: Draft, firing: Firing): void {
  const { index, at } = firing
  const { snapshot } = firing.process
  if (draft.model.isTimed) draft.advance(at)
  else {
    if (draft.model.observables.has('looseClock'))
      draft.advance(draft.now + (firing.process.statuses[index] as number))
    const { statuses, zone } = advanceToTimer(firing.process, index, (other) => findLimit(firing, other))
    draft.setProcess(snapshot, statuses, zone)
  }
  resume(draft, draft.getProcess(snapshot.name), index, TIMER_RESULT)
}

/** If the server refuses to continue a statement, the line that sent the statement gets the blame. */
function act(draft: Draft, server: number, action: Action): void {
  const sender = findSender(draft.processes, server, action.target)
  draft.site = sender?.process.snapshot.operations[sender.index]?.site ?? NO_SITE
  deliverReplies(draft, server, draft.stepServer(server, action))
}
