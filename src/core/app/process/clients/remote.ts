/** The clients of `fakeApi` and `ownService`, whose methods run in other processes. */
import { isRecord } from '../../../base/collections.ts'
import { data, sentence } from '../../../base/text/localizableText.ts'
import { requireValid } from '../../requireOptions.ts'
import { declareServer, getDeclarations, refuseMore } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import { SyncPromise } from '../syncPromise.ts'
import { decode } from '../values.ts'
import { isProbed, refuseName, sendCall } from './sendCall.ts'

type Members = Record<string, unknown>

/** Declares a third party's API. Its fields are its state, and each call of a method is one atomic step. */
export function fakeApi(members: Members, ...more: unknown[]): object {
  requireMembers('fakeApi', members, more)
  const fields = selectFields(members)
  const hasMethod = (value: unknown): boolean => isRecord(value) && Object.values(value).some(isMethod)
  const nested = Object.keys(fields).find((name) => hasMethod(fields[name]))
  if (nested !== undefined)
    getLoop().refuse(
      sentence`the methods of a fakeApi must be at its top level, and not inside "${data(nested)}"`,
    )
  return declareServer('api', fields, (server) => connect(server, members), members)
}

/** Declares a service of the application. Each call runs as an actor of its own, which may wait and crash. */
export function ownService(members: Members, ...more: unknown[]): object {
  requireMembers('ownService', members, more)
  getLoop().heap.variables.push({ name: 'this', read: () => members })
  const [field] = Object.keys(selectFields(members))
  if (field !== undefined)
    getLoop().refuse(
      sentence`an ownService has only methods; keep "${data(field)}" in a database or a fakeApi`,
    )
  return declareServer('service', {}, (server) => connect(server, members), members)
}

/** Returns one of the values, and makes the search try each of them. Valid only in a method of a `fakeApi`. */
export function oneOf(...values: unknown[]): unknown {
  const loop = getLoop()
  if (loop.role !== 'api') loop.refuse(sentence`oneOf works only inside a method of a fakeApi`)
  if (values.length < 2) loop.refuse(sentence`oneOf needs at least two values, as separate arguments`)
  return values[Number(loop.read({ kind: 'oneOf', count: values.length }))]
}

export function selectFields(members: Members): Members {
  return Object.fromEntries(Object.entries(members).filter(([, value]) => !isMethod(value)))
}

/** Returns a copy of a server's field in the current state. Stops the check unless an invariant is running. */
export function readField(server: number, name: string): unknown {
  const loop = getLoop()
  if (loop.role !== 'invariant')
    loop.refuse(
      sentence`only an invariant may read "${data(name)}"; other code must call a method, which may use "this"`,
    )
  return decode(String(loop.read({ kind: 'field', server, name })), loop.findPrototype)
}

function connect(server: number, members: Members): object {
  const loop = getLoop()
  const call = (name: string, args: unknown[]): SyncPromise =>
    // An invariant runs alone, so a service needs no process of its own.
    loop.role === 'invariant' && getDeclarations().servers[server]!.kind === 'service'
      ? SyncPromise.try(() => Reflect.apply(members[name] as () => unknown, members, args))
      : sendCall(server, [name, ...args])
  const names = Object.keys(members)
  const methods = names
    .filter((name) => isMethod(members[name]))
    .map((name) => [name, (...args: unknown[]) => call(name, args)])
  return new Proxy(Object.fromEntries(methods), {
    get(target, name) {
      if (name in target || isProbed(name)) return target[name]
      return names.includes(name) ? readField(server, name) : refuseName(name, names)
    },
    set: (_, name) => loop.refuse(sentence`only a method can assign "${data(String(name))}", through "this"`),
  })
}

function requireMembers(creator: string, members: unknown, more: readonly unknown[]): void {
  refuseMore(more)
  const isLiteral = isRecord(members) && Object.getPrototypeOf(members) === Object.prototype
  getLoop().guard(() => requireValid(isLiteral, creator, '{ charge(order) { ... } }'))
  // A getter's value would be copied once, and never change.
  const getter = Object.entries(Object.getOwnPropertyDescriptors(members)).find(([, { get }]) => get)?.[0]
  if (getter !== undefined) getLoop().refuse(sentence`"${data(getter)}" is a getter; make it a method`)
}

function isMethod(value: unknown): boolean {
  return typeof value === 'function'
}
