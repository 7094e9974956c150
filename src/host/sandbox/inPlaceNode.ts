/** Runs a guest node's handlers on its own state, without the copies that make the ordinary wrapper slow. */
import type { Json } from '../../core/base/canonical.ts'
import { deepCopy } from '../../core/base/structuralSharing.ts'
import type { AnyNode, Context, Message } from '../../core/node/node.ts'
import { guestContext } from './guestContext.ts'

export type Handler = (...args: unknown[]) => unknown

export interface GuestHandlers {
  readonly start: Handler
  readonly on: ReadonlyMap<string, Handler>
  readonly timers: ReadonlyMap<string, Handler>
}

/**
 * Returns the twin that `setInPlaceTwin` describes. The host holds each state but never looks inside it.
 * `inRealm` wraps a function so that it runs with the sandbox's limits.
 */
export function inPlaceNode(
  { start, on, timers }: GuestHandlers,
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
  }
}
