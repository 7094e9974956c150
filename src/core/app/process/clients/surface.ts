/**
 * The one rule of the simulated clients: whatever an application reads from one or passes to one is modeled, is harmless,
 * or is reported by name. Something that the code can run on without is a gap, and anything else is refused.
 */
import { data, type LocalizableText, sentence } from '../../../base/text/localizableText.ts'
import { refuse } from '../../refusal.ts'
import { requireOptions } from '../../requireOptions.ts'
import { getLoop } from '../eventLoop.ts'

/** The options of a real client. The `accepted` ones are modeled, or can't change a verdict. */
export interface OptionNames {
  readonly accepted: readonly string[]
  readonly unsimulated: readonly string[]
}

/** The members of a real object that its simulation lacks. */
export interface MissingMembers {
  /** Reading one reports a gap, and returns undefined. */
  readonly properties?: readonly string[]
  /** Calling one is refused. */
  readonly methods?: readonly string[]
}

export interface ParsedUrl {
  readonly user: string | undefined
  readonly host: string | undefined
  readonly port: string | undefined
  readonly path: string | undefined
  readonly query: { readonly [option: string]: string }
}

export function splitWords(text: string): readonly string[] {
  return text.trim().split(/\s+/)
}

export function warnUnsimulated(name: string): undefined {
  getLoop().warn(
    'unsimulated',
    sentence`${data(name)} isn't simulated, so the real client may behave differently`,
  )
}

export function refuseUse(name: string): never {
  return getLoop().guard(() => refuse(name))
}

export function refuseCallback(args: readonly unknown[]): void {
  if (args.some((arg) => typeof arg === 'function'))
    getLoop().guard(() => refuse(sentence`callbacks; use await`))
}

/** Stops the check at a constructor's option that is misspelled, or that is valid but not simulated. */
export function requireClientOptions(options: object, { accepted, unsimulated }: OptionNames): void {
  getLoop().guard(() => {
    requireOptions(options, [...accepted, ...unsimulated])
    for (const name of listSet(options, unsimulated)) refuse(sentence`the option "${data(name)}"`)
  })
}

/** Reports a gap for each of `names` that is set in a URL or in an argument. The real client ignores an unknown name there. */
export function warnOfOptions(options: object, names: readonly string[]): void {
  for (const name of listSet(options, names)) warnUnsimulated(name)
}

/** Returns a client's `options`. The real client would act on a change to them, so that is a gap. */
export function exposeOptions(options: object): object {
  const warnOfChange = (_: object, name: string | symbol): boolean => {
    warnUnsimulated(`options.${String(name)} = …`)
    return true
  }
  return new Proxy(options, { set: warnOfChange, deleteProperty: warnOfChange })
}

function listSet(options: object, names: readonly string[]): string[] {
  return names.filter((name) => Boolean(Reflect.get(options, name)))
}

/** Splits a connection string. The path of a Unix socket counts as its host. */
export function parseUrl(url: string): ParsedUrl {
  const [location = '', query = ''] = url.split('?')
  const [, user, host, port, path] = /^\/(?!\/)/.test(location)
    ? [location, '', location]
    : (/^(?:[\w+]*:?\/\/)?(?:([^:]*).*@)?(\[.*\]|[^:/]*)(?::(\d*))?(?:\/(.*))?$/.exec(location) ?? [])
  return {
    user: user || undefined,
    host: host || undefined,
    port: port || undefined,
    path: path || undefined,
    query: Object.fromEntries(new URLSearchParams(query)),
  }
}

/** Notes where a client's call is meant to go. The parts that its options leave open agree with any other client's. */
export function claimAddress(server: number, parts: { readonly [part: string]: unknown }): void {
  for (const [part, value] of Object.entries(parts))
    if (value !== undefined && value !== '')
      getLoop().claim(
        'addresses',
        `${server} ${part}`,
        String(value).replace('127.0.0.1', 'localhost'),
        describeConflict(part),
      )
}

export function describeConflict(part: string): LocalizableText {
  return sentence`two clients differ in their ${data(`"${part}"`)}, but here all of them reach the same data`
}

/** Completes a class's prototype with its `missing` members, and lets an instance replace any method, as in Node. */
export function completePrototype(
  owner: string,
  prototype: object,
  { properties = [], methods = [] }: MissingMembers = {},
): void {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    if (value !== undefined && name !== 'constructor') defineMember(prototype, name, () => value)
  for (const name of properties) defineMember(prototype, name, () => warnUnsimulated(`${owner}.${name}`))
  for (const name of methods) defineMember(prototype, name, () => () => refuseUse(`${owner}.${name}`))
}

/** The sandbox freezes prototypes, so an instance can assign an inherited member only through a setter. */
function defineMember(prototype: object, name: string, get: () => unknown): void {
  Object.defineProperty(prototype, name, {
    get,
    set(this: object, value: unknown) {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true })
    },
    enumerable: false,
  })
}
