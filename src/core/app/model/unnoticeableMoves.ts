/** Finds the moves of a database that may as well happen at once, because no code could tell when they did. */
import type { Call } from '../process/program.ts'
import type { AppModel } from './appModel.ts'
import type { Abandoned, AppState, Move } from './state.ts'

/** Matches an encoded statement that only begins or ends a transaction. */
const CONTROL = /^\["query","\s*(?:BEGIN|START|COMMIT|ROLLBACK)\b/i

/** `last` is the move that has led from `before` to `state`. */
export function findUnnoticeableMove(
  model: AppModel,
  before: AppState,
  last: Move,
  state: AppState,
): Move | undefined {
  if (state.problem !== null) return undefined
  const idle = state.abandoned.find((abandoned) => isIdle(model, state, abandoned))
  if (idle !== undefined) return { kind: idle.calls.length > 0 ? 'arrive' : 'close', abandoned: idle }

  if (last.kind !== 'send' && last.kind !== 'arrive') return undefined
  const { server } =
    'process' in last ? (last.process.snapshot.operations[last.index] as Call) : last.abandoned
  const { reduction } = model.servers[server]!.backend.server
  const target = reduction?.findNeedlessPause(before.servers[server]!.data, state.servers[server]!.data)
  if (target === undefined) return undefined
  return {
    kind: 'act',
    server,
    action: model.listActions(state, server).find((one) => one.target === target)!,
  }
}

/** Tells whether a closed connection holds nothing, and can't come to hold anything. */
function isIdle(model: AppModel, { servers }: AppState, { server, channel, calls }: Abandoned): boolean {
  const { reduction } = model.servers[server]!.backend.server
  return (
    reduction !== undefined &&
    calls.every(({ command }) => CONTROL.test(command)) &&
    reduction.holdsNothing(servers[server]!.data, channel)
  )
}
