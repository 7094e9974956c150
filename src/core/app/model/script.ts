/**
 * Lists the moves of a scripted stage, which follows one schedule, so that its runs can be far longer than a search's.
 * Requests start in their order, each once the earlier ones can't go on, and workers have their rounds last. Runs differ
 * only in the values of `oneOf`, and in the call at which each fault begins:
 *
 * - The budget of `timeouts` is one **outage**, in which every call to the servers in `mayTimeOut` fails.
 * - A pause stalls one process, while the requests that have yet to start run, wait or retry.
 */
import type { Call, Command } from '../process/program.ts'
import { decode } from '../process/values.ts'
import type { AppModel } from './appModel.ts'
import { canCrash, findNextTimer, isRound, listSteps } from './processMoves.ts'
import type { Process } from './snapshots.ts'
import type { AppState, Move } from './state.ts'
import type { StateFacts } from './stateFacts.ts'

const MINUTE_MS = 60_000
const DAY_MS = 24 * 60 * MINUTE_MS
const YEAR_MS = 365 * DAY_MS

/** The time before a worker's next round, by the number of rounds in a row that have changed nothing. */
const ROUND_GAPS_MS = [DAY_MS, DAY_MS, 30 * DAY_MS, 10 * YEAR_MS, 100 * YEAR_MS]
/** An outage may also end after so many calls, which gives most bugs a short counterexample. */
const SHORT_OUTAGES = [1, 12]
/** A longer sleep ends an outage, because a backoff without a cap would soon overflow Node's timers. */
const MAX_BACKOFF_MS = 2 * DAY_MS
/** A stall ends at either limit, or once the other processes can't go on. */
const MAX_STALL_MS = DAY_MS
const MAX_STALL_CALLS = 5000

/** `serverSteps` are the moves that the servers can make for no waiting client. A run ends when there is no move. */
export function listScriptedMoves(model: AppModel, state: AppState, serverSteps: readonly Move[]): Move[] {
  const { facts, abandoned } = state
  const [late] = abandoned
  if (late !== undefined) {
    const lose: Move = { kind: 'close', abandoned: late }
    // Only the first call of an outage may take effect, and so may the last one of a process that has crashed.
    const mayArrive = late.calls.length > 0 && facts.count('timeouts') <= 1
    return mayArrive ? [lose, { kind: 'arrive', abandoned: late }] : [lose]
  }
  if (serverSteps.length > 0) return [serverSteps[0]!]

  const isStalled = facts.count('stallEndsAt') > state.now && facts.count('stallCalls') < MAX_STALL_CALLS
  const running = state.processes.filter(
    ({ snapshot }) => !isStalled || snapshot.name !== facts.values.stalled,
  )
  const moves = listProcessMoves(model, state, running, isStalled)
  if (moves.length > 0) return moves
  if (!isStalled) return listRoundMoves(model, state)
  const resumed = { ...state, facts: facts.with('stallEndsAt', 0) }
  return listScriptedMoves(model, resumed, []).map((move) => ({ facts: resumed.facts, ...move }))
}

/** Returns the next step of these processes, or else starts a request, or else lets time pass until one of them wakes. */
function listProcessMoves(
  model: AppModel,
  state: AppState,
  processes: readonly Process[],
  isStalled: boolean,
): Move[] {
  const { facts, now } = state
  for (const process of processes) {
    const [step] = listSteps(model, state, process)
    if (step === undefined) continue
    if (step.kind !== 'send' || facts.values.phase === 'setup') return [step]
    return isStalled ? [{ ...step, facts: facts.add('stallCalls') }] : listFates(model, state, step)
  }
  const request = model.requests.find((one) => facts.waiting.includes(one))
  if (request !== undefined) return [{ kind: 'start', request }]

  const timers = processes.flatMap((process) => findNextTimer(process) ?? [])
  const first = timers.find(
    (timer) => isRound(timer) && !facts.values[`hasRun ${timer.process.snapshot.slot}`],
  )
  if (first !== undefined)
    return [{ ...first, facts: facts.with(`hasRun ${first.process.snapshot.slot}`, true) }]
  const [sleep] = timers.filter((timer) => !isRound(timer)).sort((a, b) => a.at - b.at)
  // A statement that waits for a lock may have a time limit.
  const isBlocked = processes.some(({ statuses }) => statuses.includes('sent'))
  const deadline = isBlocked ? findDeadline(model, state) : Infinity
  if (deadline < (sleep?.at ?? Infinity)) return [{ kind: 'wait', at: deadline }]
  if (sleep === undefined) return []
  // Timers run late during a stall, so that a loop of short sleeps reaches the end of a lease.
  if (isStalled) return [{ ...sleep, at: Math.max(sleep.at, now + MINUTE_MS) }]
  return [sleep.at - now > MAX_BACKOFF_MS ? { ...sleep, facts: endOutage(facts) } : sleep]
}

/** Returns the ways in which a call that is about to be sent may fare. */
function listFates(
  model: AppModel,
  { facts, now }: AppState,
  send: Extract<Move, { index: number }>,
): Move[] {
  const { faults, mayTimeOut } = model.check
  const { process, index } = send
  const call = process.snapshot.operations[index] as Call
  const { kind, name } = model.app.servers[call.server]!
  // A consumer that loses the queue only gets its message again, as it does in a short outage.
  const isConsumer = kind === 'queue' && decode<Command>(call.command)[0] !== 'publish'
  const isExposed = !isConsumer && mayTimeOut?.includes(name) !== false
  const timeouts = facts.count('timeouts')
  if (facts.values.isDown && isExposed) {
    const [fail, succeed]: Move[] = [
      { kind: 'timeOut', process, index },
      { ...send, facts: endOutage(facts) },
    ]
    if (timeouts === faults.timeouts) return [succeed!]
    return SHORT_OUTAGES.includes(timeouts) ? [succeed!, fail!] : [fail!]
  }
  // A fault in a round that repeats an idle one would add nothing.
  if (facts.count('idleRounds') > 0) return [send]

  const moves: Move[] = [send]
  if (isExposed && timeouts === 0 && faults.timeouts > 0)
    moves.push({ kind: 'timeOut', process, index, facts: facts.with('isDown', true) })
  if (facts.count('crashes') < faults.crashes && canCrash(model, process))
    moves.push({ kind: 'crash', process })
  if (facts.count('pauses') < faults.pauses && facts.waiting.length > 0) {
    const stalled = facts.with('stalled', process.snapshot.name).with('stallEndsAt', now + MAX_STALL_MS)
    moves.push({ kind: 'pause', at: now + MINUTE_MS, facts: stalled })
  }
  return moves
}

/** Lets time pass before the workers' next rounds, which go on until they change nothing, however late they come. */
function listRoundMoves(model: AppModel, state: AppState): Move[] {
  const { facts, now } = state
  const rounds = state.processes.flatMap((process) => findNextTimer(process) ?? [])
  const key = JSON.stringify([
    state.servers.map(({ id }) => id),
    state.processes.map(({ snapshot }) => snapshot.likeness),
  ])
  const idleRounds = key === facts.values.lastRound ? facts.count('idleRounds') + 1 : 0
  const gap = ROUND_GAPS_MS[idleRounds]
  if (rounds.length === 0 || gap === undefined) {
    const { requests, workers } = model.check.afterwards
    const isDue = facts.values.phase === 'race' && requests.length + workers.length > 0
    const hasEnded = model.check.requests.every((request) => facts.getResult(request) !== undefined)
    return isDue && hasEnded ? [{ kind: 'afterwards', facts: forgetIdleRounds(facts) }] : []
  }
  let next = facts.with('lastRound', key).with('idleRounds', idleRounds)
  for (const { process } of rounds) next = next.with(`hasRun ${process.snapshot.slot}`, false)
  // The rest of the outage would only repeat these rounds.
  if (facts.values.isDown && gap === ROUND_GAPS_MS.at(-1))
    return [{ kind: 'wait', at: now + DAY_MS, facts: endOutage(next) }]
  return [{ kind: 'wait', at: now + gap, facts: next }]
}

function endOutage(facts: StateFacts): StateFacts {
  return facts.values.isDown ? forgetIdleRounds(facts.with('isDown', false)) : facts
}

function forgetIdleRounds(facts: StateFacts): StateFacts {
  return facts.with('lastRound', '').with('idleRounds', 0)
}

function findDeadline(model: AppModel, { servers, now }: AppState): number {
  return Math.min(...servers.flatMap((server, i) => model.servers[i]!.getMoment(server, now).deadlines))
}
