/** Checks the names of the nodes, messages, timers and parameters that a strict protocol's handler uses in `ctx`. */
import { ownValue } from '../base/ownValue.ts'
import { nearest } from '../base/text/text.ts'
import type { Body, Context } from './node.ts'
import { strictCopy, strictPrototype, suggestion } from './strictData.ts'

/** The types of message that each node of the cluster handles. */
export type Receivers = { readonly [node: string]: readonly string[] }

interface KnownNames {
  readonly receivers: Receivers
  readonly timers: readonly string[]
}

const CONFIG = strictPrototype((name, config) => {
  throw new TypeError(`ctx.config has no parameter "${name}"; ${suggestion(name, Object.keys(config))}`)
})

/** Calls a handler with a checked `ctx`. */
export function withStrictContext<T>(ctx: Context, known: KnownNames, call: (strict: Context) => T): T {
  const { receivers, timers } = known
  const sent = new SentMessages(receivers)
  const checked: Partial<Context> = {
    get config() {
      return strictCopy(ctx.config, CONFIG)
    },
    now: Object.defineProperty(() => ctx.now(), Symbol.toPrimitive, {
      value() {
        throw new TypeError('ctx.now is a function, so write ctx.now()')
      },
    }),
    send(to: string, body: Body) {
      ctx.send(to, body)
      requireNode(to, receivers)
      sent.add(to, body.type)
    },
    broadcast(body: Body) {
      ctx.broadcast(body)
      for (const peer of ctx.peers) sent.add(peer, body.type)
    },
    reply(request, body: Body) {
      ctx.reply(request, body)
      sent.add(request.from, body.type)
    },
    arm(timer, delayMs, arg) {
      requireTimer(timer, timers)
      ctx.arm(timer, delayMs, arg)
    },
    disarm(timer, arg) {
      requireTimer(timer, timers)
      ctx.disarm(timer, arg)
    },
  }
  const result = call(
    new Proxy(checked as Context, {
      get: (own, key) => Reflect.get(Object.hasOwn(own, key) ? own : ctx, key),
    }),
  )
  sent.requireHandlers()
  return result
}

function requireNode(name: string, receivers: Receivers): void {
  if (Object.hasOwn(receivers, name)) return
  const advice = suggestion(name, Object.keys(receivers), 'use ctx.reply to respond to a client')
  throw new TypeError(`the cluster has no node "${name}"; ${advice}`)
}

function requireTimer(timer: string, timers: readonly string[]): void {
  if (!timers.includes(timer))
    throw new TypeError(`"timers" has no handler for "${timer}"; ${suggestion(String(timer), timers)}`)
}

/** A handler may send one message to several roles, so a type needs a handler at only one of its receivers. */
class SentMessages {
  /** Null for a type that is handled. An error is created when the message is sent, so that it has that line. */
  private readonly errors = new Map<string, TypeError | null>()

  constructor(private readonly receivers: Receivers) {}

  add(to: string, type: string): void {
    const handled = ownValue(this.receivers, to)
    if (handled === undefined) return
    if (handled.includes(type)) this.errors.set(type, null)
    else if (!this.errors.has(type)) this.errors.set(type, new TypeError(noHandler(this.receivers, to, type)))
  }

  requireHandlers(): void {
    for (const error of this.errors.values()) if (error !== null) throw error
  }
}

/** Says that a node has no handler for a type of message, and what may have been meant. */
export function noHandler(receivers: Receivers, to: string, type: string): string {
  const others = Object.keys(receivers).filter((name) => receivers[name]!.includes(type))
  if (others.length > 0) return `${to} has no handler for "${type}"; it is handled by ${others.join(', ')}`
  const meant = nearest(type, receivers[to]!, true) ?? nearest(type, Object.values(receivers).flat(), true)
  if (meant !== null) return `${to} has no handler for "${type}"; did you mean "${meant}"?`
  return `${to} has no handler for "${type}"; to ignore it, add an empty handler`
}
