/** Turns the `--after` and budgets of `new exercise` into a script and a search that any answer can run. */

import { catchError } from '../../../src/core/base/errors.ts'
import { readOptions } from '../../../src/core/scenario/commands/checkAndExplore.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Session } from '../../../src/core/scenario/session.ts'
import { splitWords } from '../../../src/core/scenario/words.ts'
import { BudgetProblem, type Budgets, budgetsOf } from '../../../src/core/world/budgets.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import type { Model } from '../../../src/core/world/model.ts'
import type { World } from '../../../src/core/world/world.ts'
import { byHand, type ScriptedRun } from '../../../src/library/kit/scriptedRun.ts'
import { newSession } from '../../course/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { SearchRequest } from './searchRequest.ts'

/** A method of `ScriptedRun`, and its arguments. */
export type Call = readonly [method: keyof ScriptedRun, ...args: readonly unknown[]]

export interface Guidance {
  /** The lines of `--after`. */
  readonly after: readonly string[]
  /** The same situation, as a check scripts it. */
  readonly calls: readonly Call[]
  /** The kinds of step that the protocol takes in it. */
  readonly steps: readonly Choice['kind'][]
  /** The clients that `client` lines define. */
  readonly clients: Model['clients']
  readonly budgets: Partial<Budgets>
  readonly maxStates: number | undefined
}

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
  const steps = moments.map(({ choice }) => choice.kind)
  return { after, calls, steps, clients: model.clients, budgets, maxStates: maxWorlds }
}

export function playCalls(model: Model, calls: readonly Call[]): ScriptedRun {
  const run = byHand(model)
  for (const [method, ...args] of calls) Reflect.apply(run[method] as () => void, run, args)
  return run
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
  const calls = current.moments.slice(before.moments.length).map(({ choice }) => callOf(choice))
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

/** Returns null for a step that refers to a timer's name, a handler's effects or a message's fields. */
function callOf(choice: Choice): Call | null {
  if (('crash' in choice && choice.crash) || ('picks' in choice && choice.picks?.length)) return null
  switch (choice.kind) {
    case 'request':
      return ['request', choice.to, choice.body, choice.client]
    case 'deliver':
    case 'drop':
    case 'duplicate': {
      const { from, to, body } = choice.parcel
      return [choice.kind, { type: body.type, from, to }]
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
    case 'lie':
      return null
    default:
      return ['take', choice]
  }
}
