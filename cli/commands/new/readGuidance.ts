/** Turns the `--after` and budgets of `new exercise` into a script and a search that any answer can run. */

import { sameCanonical } from '../../../src/core/base/canonical.ts'
import { catchError } from '../../../src/core/base/errors.ts'
import { englishList } from '../../../src/core/base/text/text.ts'
import { readOptions } from '../../../src/core/scenario/commands/checkAndExplore.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Session } from '../../../src/core/scenario/session.ts'
import { splitWords } from '../../../src/core/scenario/words.ts'
import { BudgetProblem, budgetsOf } from '../../../src/core/world/budgets.ts'
import type { Choice, Parcel } from '../../../src/core/world/choice.ts'
import { sameParcel } from '../../../src/core/world/draft.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import type { World } from '../../../src/core/world/world.ts'
import type { Call, Guidance } from '../../../src/exercises/generate/guidance.ts'
import { isPromised, promiseOf } from '../../../src/exercises/generate/promisedFaults.ts'
import { matches, type Pattern } from '../../../src/library/kit/script/scriptedRun.ts'
import type { Fate } from '../../../src/library/kit/script/whenSent.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { SearchRequest } from './searchRequest.ts'

/** Returns null if the author gave neither option. Throws `UsageProblem` for one that a check can't follow. */
export function readGuidance({ protocol, after, budgets: words }: SearchRequest): Guidance | null {
  if (after.length + words.length === 0) return null
  const session = newSession()
  session.execute(`cluster ${protocol.name}`)
  const calls = after.flatMap((line) => orUsageProblem(line, () => callsOf(session, line)))
  const { model, moments } = session.current
  const settings = words.join(' ')
  const { budgets = {}, maxWorlds } = orUsageProblem(settings, () => {
    const options = readOptions(session, splitWords(settings), {})
    budgetsOf(model, options.budgets)
    return options
  })
  const script = withToleratedLosses(protocol, calls, session.world.traitors)
  const steps: Choice['kind'][] = moments.map(({ choice }) => choice.kind).filter((kind) => kind !== 'drop')
  if (script.calls.some(isLoss)) steps.push('drop')
  if (script.calls.some(([, , fate]) => fate === 'withhold')) steps.push('traitor')
  return { after, ...script, steps, clients: model.clients, budgets, maxStates: maxWorlds }
}

function isLoss([method, , fate]: Call): boolean {
  return method === 'whenSent' && fate === 'drop'
}

/** Unless the protocol tolerates loss, lets a Byzantine sender withhold each dropped message, or else only delays it. */
function withToleratedLosses(
  protocol: Protocol,
  calls: readonly Call[],
  traitors: readonly string[],
): Pick<Guidance, 'calls' | 'notes'> {
  const senders = [...new Set(calls.filter(isLoss).map(([, pattern]) => (pattern as Pattern).from!))]
  if (senders.length === 0 || isPromised(protocol, 'loss')) return { calls, notes: [] }
  const promise = promiseOf(protocol, 'byzantine')
  const { traitors: most = 1, mayLie = protocol.cluster } = promise?.limits ?? {}
  const liars = [...new Set([...traitors, ...senders])]
  const because = `${protocol.name} doesn't tolerate loss`
  if (promise === undefined || liars.length > most || !senders.every((node) => mayLie.includes(node)))
    return {
      calls: calls.filter((call) => !isLoss(call)),
      notes: [`The messages that --after drops stay in flight, because ${because}.`],
    }
  return {
    calls: [
      ...liars.map((node): Call => ['tryTo', { kind: 'traitor', node }]),
      ...calls.map(
        (call): Call => (isLoss(call) ? ['whenSent', call[1], 'withhold', ...call.slice(3)] : call),
      ),
    ],
    notes: [
      `The messages that --after drops are withheld by a Byzantine ${englishList(senders)}, because ${because}.`,
    ],
  }
}

function orUsageProblem<Result>(typed: string, read: () => Result): Result {
  const result = catchError(BudgetProblem, () => catchError(ScenarioProblem, read))
  if (result instanceof ScenarioProblem || result instanceof BudgetProblem)
    throw new UsageProblem(`"${typed}": ${result.message}`, 'correct --after or the budgets')
  return result
}

/** Executes a line. Its steps depend on the protocol's nodes, so `run` and `deliver all` stay single calls. */
function callsOf(session: Session, line: string): readonly Call[] {
  const before = session.current
  const startUs = session.world.timeUs
  session.execute(line)
  const { world, current } = session
  const [command, argument] = splitWords(line).map(({ text }) => text)
  if (command === 'client') return []
  if (command === 'run') return [['wait', (world.timeUs - startUs) / 1000], ...losses(world)]
  if (command === 'deliver' && argument === 'all') return [['deliverAll'], ...losses(world)]
  const calls = current.moments
    .map(({ choice }, i) => callOf(choice, current.worlds[i]!))
    .slice(before.moments.length)
  if (current.model !== before.model || calls.length === 0 || calls.includes(null))
    throw new UsageProblem(
      `a check can't repeat "${line}" on a learner's nodes`,
      'use requests, faults, "deliver" and "run TIME"; an answer names its own timers, so let "run" fire them',
    )
  return calls.filter((call) => call !== null)
}

/** A scenario loses the messages that can't arrive, but a script keeps them in flight. */
function losses({ nodes, cut }: World): readonly Call[] {
  return [
    ...Object.keys(nodes).flatMap((to): Call[] => (nodes[to]!.up ? [] : [['drop', { to }]])),
    ...cut.map((link) => link.split('>')).map(([from, to]): Call => ['drop', { from, to }]),
  ]
}

/** Returns null for a step that refers to a timer's name, a handler's effects or a message's delay or corruption. */
function callOf(choice: Choice, state: World): Call | null {
  if (('crash' in choice && choice.crash) || ('picks' in choice && choice.picks?.length)) return null
  switch (choice.kind) {
    case 'request':
      return ['request', choice.to, choice.body, choice.client]
    case 'deliver':
    case 'drop':
    case 'duplicate':
      return whenSent(choice.parcel, choice.kind, state)
    case 'traitor':
      return ['tryTo', choice]
    case 'lie': {
      const { instead, body } = choice
      if (instead === null) return ['take', choice]
      const changes = Object.entries(body ?? {}).filter(
        ([field, value]) => !sameCanonical(value, instead.body[field] ?? null),
      )
      return whenSent(instead, body === null ? 'withhold' : Object.fromEntries(changes), state)
    }
    case 'crash':
      return choice.disk === 0 ? ['crash', choice.node] : ['take', choice]
    case 'restart':
    case 'pause':
    case 'resume':
      return [choice.kind, choice.node]
    case 'fire':
    case 'delay':
    case 'corrupt':
      return null
    default:
      return ['take', choice]
  }
}

/** An answer chooses its own ids and timestamps, so a message is known by its type, its link and its place there. */
function whenSent(message: Parcel, fate: Fate, { wire }: World): Call {
  const pattern = { type: message.body.type, from: message.from, to: message.to }
  const older = wire.filter((one) => matches(pattern, one)).findIndex((one) => sameParcel(one, message))
  return ['whenSent', pattern, fate, ...(older > 0 ? [older] : [])]
}
