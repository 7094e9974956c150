/** Collects the servers and the checks that an application declares at its top level. */
import { data, sentence } from '../../base/text/localizableText.ts'
import type { CheckOptions } from '../check/checkOptions.ts'
import { type Check, type CheckFunctions, readCheck } from '../check/readCheck.ts'
import { type EventLoop, getLoop } from './eventLoop.ts'
import type { ServerDeclaration, ServerKind } from './program.ts'
import { encode } from './values.ts'

export interface DeclaredServer extends Omit<ServerDeclaration, 'name'> {
  readonly client: object
  /** The object whose methods a `fakeApi` or an `ownService` calls. */
  target: Record<string, unknown>
}

export interface Declarations {
  readonly servers: DeclaredServer[]
  readonly checks: { readonly check: Check; readonly functions: CheckFunctions; readonly site: number }[]
}

const byProcess = new WeakMap<EventLoop, Declarations>()

export function getDeclarations(loop = getLoop()): Declarations {
  if (!byProcess.has(loop)) byProcess.set(loop, { servers: [], checks: [] })
  return byProcess.get(loop)!
}

/** Registers a server and returns its client, which `connect` builds from the server's index. Top level only. */
export function declareServer(
  kind: ServerKind,
  settings: object,
  connect: (server: number) => object,
  target = {},
): object {
  const loop = requireTopLevel()
  const { servers } = getDeclarations()
  const encoded = loop.guard(() => encode(settings))
  const client = connect(servers.length)
  servers.push({ kind, site: loop.site, settings: encoded, client, target })
  return client
}

/** Returns the server for a client such as `new Pool()`. Stops the check unless exactly one of that kind exists. */
export function findOnlyServer(kind: ServerKind, creator: string): number {
  const [only, ...more] = getDeclarations().servers.flatMap((server, i) => (server.kind === kind ? i : []))
  if (only !== undefined && more.length === 0) return only
  return getLoop().refuse(
    sentence`an imported client needs exactly one ${data(`${creator}()`)} to connect to`,
  )
}

/** Validates and registers a check, without running it. Every process does so again when it loads its modules. */
export function checkApp(name: string, options: CheckOptions, ...more: unknown[]): void {
  const loop = requireTopLevel()
  const { checks } = getDeclarations()
  refuseMore(more)
  if (checks.some(({ check }) => check.name === name))
    loop.refuse(sentence`two checks are called "${data(name)}"`)
  checks.push({ site: loop.site, ...loop.guard(() => readCheck(name, options)) })
}

/** Stops the check if a call has surplus arguments, which JavaScript would silently ignore. */
export function refuseMore(more: readonly unknown[]): void {
  if (more.length > 0) getLoop().refuse(sentence`this call has too many arguments`)
}

function requireTopLevel(): EventLoop {
  const loop = getLoop()
  return loop.role === 'loading'
    ? loop
    : loop.refuse(sentence`create servers and checks at the top level, not in a request`)
}
