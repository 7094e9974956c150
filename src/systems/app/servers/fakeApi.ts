/** The `fakeApi` and `ownService` of a check on real servers. Their calls are scheduled like any other. */
import { inspect } from 'node:util'
import { isProbed } from '../../../core/app/process/clients/sendCall.ts'
import { describeCommand, describeFailure, quoteValue } from '../../../core/app/replay/describeCall.ts'
import { requireValid } from '../../../core/app/requireOptions.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import { isRecord } from '../../../core/base/collections.ts'
import { data, listed, sentence } from '../../../core/base/text/localizableText.ts'
import { rejectCode, submit } from '../runtime/activity.ts'
import { type Call, type Reply, type Server, type Settled, settle } from '../runtime/call.ts'
import { getCaller, runAs } from '../runtime/caller.ts'

export type Members = Record<string, unknown>

/** Holds the fields of a `fakeApi`. An `ownService` has none. */
export class ApiServer implements Server {
  readonly version = null
  fields: Members
  private saved: Members = {}

  constructor(
    readonly name: string,
    members: Members,
  ) {
    const isLiteral = isRecord(members) && Object.getPrototypeOf(members) === Object.prototype
    requireValid(isLiteral, name, '{ charge(order) { ... } }')
    const getter = Object.entries(Object.getOwnPropertyDescriptors(members)).find(([, { get }]) => get)?.[0]
    if (getter !== undefined) rejectCode(sentence`"${data(getter)}" is a getter; make it a method`)
    this.fields = copyFields(members)
  }

  async save(): Promise<void> {
    this.saved = this.fields
  }

  async reset(): Promise<void> {
    this.fields = this.saved
  }

  async fingerprint(): Promise<string> {
    return serialize(this.fields)
  }
}

/** Returns the client of a `fakeApi`. Each method runs in one move, and keeps its changes even if it throws. */
export function connectApi(server: ApiServer, members: Members): object {
  return connect(server, members, (method, args) => {
    const send: Call['send'] = async ({ choose, offsetMs }) => {
      const target = { ...members, ...structuredClone(server.fields) }
      const before = serialize(server.fields)
      const settled = await settle(
        runAs({ role: 'api', choose, readOffset: () => offsetMs }, async () => {
          try {
            return structuredClone(await Reflect.apply(members[method] as () => unknown, target, args))
          } finally {
            server.fields = copyFields(target)
          }
        }),
      )
      return { settled, result: describeSettled(settled), hasWritten: serialize(server.fields) !== before }
    }
    return { ...describeCall(server, method, args), send }
  })
}

/** Returns the client of an `ownService`. A new actor serves a scheduled call, so only unscheduled ones use `send`. */
export function connectService(server: ApiServer, members: Members): object {
  const [field] = Object.keys(server.fields)
  if (field !== undefined)
    rejectCode(sentence`an ownService has only methods; keep "${data(field)}" in a database or a fakeApi`)
  return connect(server, members, (method, args) => {
    const send = async (): Promise<Reply> => {
      const settled = await settle(
        (async () => Reflect.apply(members[method] as () => unknown, members, args))(),
      )
      return { settled, result: describeSettled(settled) }
    }
    return { ...describeCall(server, method, args), isRead: true, serviceRequest: { method, args }, send }
  })
}

/** Returns one of the values, and the search tries each of them. Only a method of a `fakeApi` may call it. */
export function oneOf(...values: unknown[]): unknown {
  const choose = getCaller()?.choose
  if (choose === undefined) rejectCode(sentence`oneOf works only inside a method of a fakeApi`)
  if (values.length < 2) rejectCode(sentence`oneOf needs at least two values, as separate arguments`)
  return values[choose(values.length)]
}

export function describeSettled(settled: Settled): CallResult {
  if ('error' in settled) return describeFailure(settled.error)
  return settled.value === undefined ? { kind: 'done' } : { kind: 'value', text: quoteValue(settled.value) }
}

/** Returns a copy of a field's value. An actor may not read one, because a read isn't a move that we can schedule. */
export function readField(server: Server, name: string, value: unknown): unknown {
  const caller = getCaller()
  if (caller?.role === 'actor' || caller?.role === 'api')
    rejectCode(
      sentence`only an invariant may read "${data(name)}"; other code must call a method, which may use "this"`,
    )
  caller?.noteReading?.({ kind: 'field', name: `${server.name}.${name}`, value: quoteValue(value) })
  return structuredClone(value)
}

function connect(
  server: ApiServer,
  members: Members,
  makeCall: (method: string, args: unknown[]) => Call,
): object {
  const names = Object.keys(members)
  const methods = names
    .filter((name) => typeof members[name] === 'function')
    .map((name) => [name, (...args: unknown[]) => submit(makeCall(name, copyArguments(args)))])
  return new Proxy(Object.fromEntries(methods), {
    get(target, name) {
      if (name in target || isProbed(name)) return target[name]
      if (names.includes(name)) return readField(server, name, server.fields[name])
      // Outside a check, a test runner may look for any property.
      if (getCaller() === undefined) return undefined
      return rejectCode(sentence`there is no "${data(name)}" here, only ${listed(names)}`)
    },
    set: (_, name) => rejectCode(sentence`only a method can assign "${data(String(name))}", through "this"`),
  })
}

function describeCall(server: ApiServer, method: string, args: unknown[]): Omit<Call, 'send'> {
  const described = describeCommand({ kind: 'api', name: server.name }, [method, ...args])
  return { server, session: null, described, isRead: false, isDurable: () => true }
}

function copyArguments(args: unknown[]): unknown[] {
  try {
    return structuredClone(args)
  } catch {
    return rejectCode(
      sentence`a function or a symbol can't be a result or an argument here; was it meant to be called?`,
    )
  }
}

function copyFields(members: Members): Members {
  const fields = Object.entries(members).filter(([, value]) => typeof value !== 'function')
  return structuredClone(Object.fromEntries(fields))
}

function serialize(fields: Members): string {
  return inspect(fields, { depth: null, maxArrayLength: null, maxStringLength: null })
}
