/** Wraps the handlers of a strict protocol, so that a misspelled name throws at the line that uses it. */
import { editDistance } from '../base/text/text.ts'
import type { AnyNode, Context, Message } from './node.ts'
import { type Receivers, withStrictContext } from './strictContext.ts'
import { strictCopy, strictPrototype, suggestion } from './strictData.ts'

type MessageHandler = (state: object, message: Message, ctx: Context) => unknown
type TimerHandler = (state: object, ctx: Context, arg: unknown) => unknown

export function strictNode(node: AnyNode, receivers: Receivers): AnyNode {
  const adapt = (own: AnyNode): AnyNode => withChecks(own, receivers)
  return node.withOwnHandlers?.(adapt) ?? adapt(node)
}

function withChecks(node: AnyNode, receivers: Receivers): AnyNode {
  const known = { receivers, timers: Object.keys(node.timers ?? {}) }
  const onMessage = (handler: MessageHandler): MessageHandler => {
    const prototype = bodyPrototype(handler)
    return (state, { from, body, op }, ctx) => {
      const message = strictCopy({ from, body: strictCopy(body, prototype), op }, MESSAGE)
      return withStrictState(state, () =>
        withStrictContext(ctx, known, (strict) => handler(state, message, strict)),
      )
    }
  }
  const onTimer =
    (handler: TimerHandler): TimerHandler =>
    (state, ctx, arg) =>
      withStrictState(state, () => withStrictContext(ctx, known, (strict) => handler(state, strict, arg)))
  return {
    ...node,
    start(ctx) {
      const state = withStrictContext(ctx, known, (strict) => node.start(strict))
      rejectUndefined(state)
      return state
    },
    on: wrapAll(node.on, onMessage),
    timers: wrapAll(node.timers ?? {}, onTimer),
  }
}

function wrapAll<Handler>(handlers: AnyNode['on'], wrap: (handler: Handler) => Handler): AnyNode['on'] {
  return Object.fromEntries(Object.entries(handlers).map(([name, one]) => [name, wrap(one as Handler)]))
}

function throwForState(field: string, state: object): never {
  const advice = suggestion(field, Object.keys(state), 'give every field its first value in start')
  throw new TypeError(`the state has no field "${field}"; ${advice}`)
}

const STATE = strictPrototype(throwForState, throwForState)

function withStrictState(state: object, call: () => unknown): unknown {
  if (state instanceof Map || state instanceof Set) return call()
  Reflect.setPrototypeOf(state, STATE)
  try {
    const result = call()
    rejectUndefined(state)
    return result
  } finally {
    Reflect.setPrototypeOf(state, Object.prototype)
  }
}

/** The sandbox would drop such a field, and the next handler would be blamed for using it. */
function rejectUndefined(state: unknown): void {
  for (const [field, value] of Object.entries(state ?? {}))
    if (value === undefined)
      throw new TypeError(`the field "${field}" of the state is undefined; use null for "nothing"`)
}

const MESSAGE = strictPrototype((field, message) => {
  const advice = Object.hasOwn((message as Message).body, field)
    ? `did you mean "body.${field}"?`
    : suggestion(field, Object.keys(message))
  throw new TypeError(`a message has no field "${field}"; ${advice}`)
})

function bodyPrototype(handler: MessageHandler): object {
  return strictPrototype((field, body) => {
    const fields = Object.keys(body)
    const isTypo = field.length > 3 && fields.some((one) => editDistance(field, one, true) === 1)
    if (!isTypo && expectsMissing(handler, field)) return
    const advice = suggestion(field, fields, `if it is optional, test for it with '${field}' in body`)
    throw new TypeError(`the message ${(body as Message['body']).type} has no field "${field}"; ${advice}`)
  })
}

/**
 * Returns whether a handler treats a field as optional, as in `{ field = 0 }`, `field ?? 0`, `field?.name` or
 * `field === undefined`. At run time these are ordinary reads, so only the source can tell.
 */
function expectsMissing(handler: MessageHandler, field: string): boolean {
  if (!/^\w+$/.test(field)) return false
  const withDefault = String.raw`[{,]\s*${field}\s*(?::\s*\w+\s*)?=[^=>]`
  const withTest = String.raw`\b${field}\s*(?:\?\?|\?\.|[!=]==?\s*(?:undefined|void 0))`
  return new RegExp(`${withDefault}|${withTest}`).test(Function.prototype.toString.call(handler))
}
