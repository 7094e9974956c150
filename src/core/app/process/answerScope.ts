/** The globals and modules of an answer to an exercise. It gets its clients as arguments, and can't declare any. */

import { once } from '../../base/once.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { isProbed } from './clients/sendCall.ts'
import { getLoop } from './eventLoop.ts'
import { API, getClasses, getGlobals, getModules, makeRequire, refuseOthers } from './globals.ts'
import { isObject } from './heap.ts'

export const getAnswerModules = once((): { readonly [name: string]: object } => ({
  ...getModules(),
  'splitbrain/app': refuseOthers('splitbrain/app', { sleep: API.sleep }, refuseClient),
  pg: refuseOthers('pg', { DatabaseError: getClasses().get('DatabaseError') }, refuseClient),
  ioredis: refuseOthers('ioredis', {}, refuseClient),
}))

export const getAnswerGlobals = once((): { readonly [name: string]: unknown } => {
  const allowed = Object.entries(getGlobals()).filter(([name]) => name !== 'globalThis' && !(name in API))
  const globals = { ...Object.fromEntries(allowed), require: makeRequire(getAnswerModules()) }
  return { ...globals, globalThis: globals }
})

/** Returns the answer's exports as the checks see them. Each of its functions gets only what `handOver` allows. */
export function guardExports(exports: object): object {
  const guarded = Object.entries(exports).map(([name, value]: [string, unknown]) => [
    name,
    typeof value === 'function' ? (...args: unknown[]) => value(...args.map(handOver)) : value,
  ])
  return new Proxy(Object.fromEntries(guarded), {
    get: (target, name) =>
      name in target || isProbed(name)
        ? target[name]
        : getLoop().refuse(sentence`your answer must export "${data(name)}"`),
  })
}

/**
 * Prepares an argument for the answer. Plain objects are copied without their getters, so that the answer can call the
 * methods of a `fakeApi` or a queue, but can't read their state. A database's client is frozen instead, so that the
 * answer can't replace a method that an invariant will call.
 */
function handOver(value: unknown): unknown {
  if (!isObject(value)) return value
  if (getLoop().heap.isClient(value)) return Object.freeze(value)
  if (Array.isArray(value)) return value.map(handOver)
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  const fields = Object.entries(Object.getOwnPropertyDescriptors(value))
  return Object.fromEntries(
    fields.flatMap(([name, field]) => (field.get ? [] : [[name, handOver(field.value)]])),
  )
}

function refuseClient(name: string): never {
  return getLoop().refuse(
    sentence`an answer can't use ${data(name)}; use the clients that its functions get as arguments`,
  )
}
