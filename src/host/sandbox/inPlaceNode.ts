/** Runs a guest node's handlers on its own state, without the copies that make the ordinary wrapper slow. */
import type { Json, Value } from '../../core/base/canonical.ts'
import { deepCopy } from '../../core/base/state/structuralSharing.ts'
import type { Describe } from '../../core/node/description.ts'
import type { AnyNode, Context, Message } from '../../core/node/node.ts'
import { copyData } from './copyData.ts'
import { guestContext } from './guestContext.ts'

export type Handler = (...args: unknown[]) => unknown

export interface GuestHandlers {
  readonly start: Handler
  readonly on: ReadonlyMap<string, Handler>
  readonly timers: ReadonlyMap<string, Handler>
  readonly inspect: Handler | null
}

/**
 * Returns the twin that `setInPlaceTwin` describes. The host holds each state but never looks inside it.
 * `inRealm` wraps a function so that it runs with the sandbox's limits.
 */
export function inPlaceNode(
  { start, on, timers, inspect }: GuestHandlers,
  inRealm: (label: string, call: Handler) => Handler,
): AnyNode {
  const states = new Map<string, unknown>()
  const table = <Args extends unknown[]>(
    group: string,
    handlers: GuestHandlers['on'],
    call: (handler: Handler, ...args: Args) => unknown,
  ) =>
    Object.fromEntries(
      [...handlers].map(([key, handler]) => [
        key,
        // The engine only needs to know whether the handler returned something.
        inRealm(`${group}.${key}`, (_, ...args) =>
          call(handler, ...(args as Args)) === undefined ? undefined : {},
        ),
      ]),
    )
  return {
    start: inRealm('start', (ctx) => {
      states.set((ctx as Context).self, start(guestContext(ctx as Context, true)))
      return {}
    }),
    on: table('on', on, (handler, { from, body, op }: Message, ctx: Context) =>
      handler(
        states.get(ctx.self),
        { from, body: deepCopy(body), op: op && { ...op } },
        guestContext(ctx, true),
      ),
    ),
    timers: table('timers', timers, (handler, ctx: Context, arg: Json) =>
      handler(states.get(ctx.self), guestContext(ctx, true), deepCopy(arg)),
    ),
    ...(inspect && { describe: describer(inspect, inRealm, (_, self) => states.get(self)) }),
  }
}

/** The reader runs inside the realm too, because it touches what `inspect` returned. */
export function describer(
  inspect: Handler,
  inRealm: (label: string, call: Handler) => Handler,
  stateOf: (state: Value, self: string) => unknown,
): Describe {
  const describe: Describe = (state, self, read) => read(inspect(stateOf(state, self)), copyData)
  return inRealm('inspect', describe as Handler) as Describe
}
