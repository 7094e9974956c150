/** Finds out what a call would return if it ran alone on some committed data. */
import { nameApiSlot } from '../../base/app/names.ts'
import type { AppModel } from '../model/appModel.ts'
import type { ServerState } from '../model/cachedServer.ts'
import { Draft } from '../model/draft.ts'
import type { AppState } from '../model/state.ts'
import { type Call, type Command, EPOCH } from '../process/program.ts'
import { decode, type Settlement } from '../process/values.ts'
import { Refusal } from '../refusal.ts'

/** Returns undefined if the answer can't be known, as for a Redis transaction or a command that is refused. */
export function ask(
  model: AppModel,
  state: AppState,
  { data }: ServerState,
  { server, command }: Call,
): Settlement | undefined {
  const { backend, declaration } = model.servers[server]!
  if (declaration.kind === 'api') {
    const draft = new Draft({ model, observer: {}, isTrial: true }, state)
    const fresh = model.snapshots.getFresh(nameApiSlot(declaration.name), 0)
    return draft.follow(fresh, { kind: 'api', server, command, fields: data as string }).effects.finished[0]
      ?.result
  }
  const [only, ...more] = backend.translate(decode<Command>(command))
  try {
    return more.length > 0
      ? undefined
      : backend.settle(backend.server.ask(data, only, EPOCH + state.now) as never)
  } catch (error) {
    if (error instanceof Refusal) return undefined
    throw error
  }
}
