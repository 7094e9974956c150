/** The globals and the modules that an application sees. All processes share them, so the sandbox must freeze them. */

import { once } from '../../base/once.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { refuse } from '../refusal.ts'
import { createRedis, Pipeline, Redis } from './clients/ioredis.ts'
import { MISSING_EXPORTS, ReplyError } from './clients/ioredisSurface.ts'
import { createPostgres, Pool } from './clients/pg.ts'
import { Client } from './clients/pgClient.ts'
import { DatabaseError, escapeIdentifier, escapeLiteral, Result } from './clients/pgSurface.ts'
import { createQueue } from './clients/queue.ts'
import { fakeApi, oneOf, ownService } from './clients/remote.ts'
import { isProbed } from './clients/sendCall.ts'
import { refuseUse } from './clients/surface.ts'
import { BUILTINS, setTypeParser } from './clients/typeParsers.ts'
import { makeDateClass } from './date.ts'
import { checkApp } from './declarations.ts'
import { getLoop } from './eventLoop.ts'
import { formatValue } from './formatValue.ts'
import { createHash, drawFraction, randomBytes, randomUUID } from './random.ts'
import { SyncPromise } from './syncPromise.ts'
import { clearTimer, sleep, startImmediate, startTimer, Timeout } from './timers.ts'

type Callback = (...args: unknown[]) => void

const LOG_METHODS = ['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace']
/** Any other member is undefined, because packages test for some to find out where they run. */
const PROCESS_METHODS = ['exit', 'abort', 'kill', 'hrtime', 'uptime', 'cwd', 'memoryUsage', 'cpuUsage']

export const API = {
  checkApp,
  createPostgres,
  createMysql,
  createRedis,
  createQueue,
  fakeApi,
  ownService,
  oneOf,
  sleep,
}

/** The classes that we supply, by name, so that a decoded date or database error gets the right prototype. */
export const getClasses = once(
  (): ReadonlyMap<string, { readonly prototype: object }> =>
    new Map(Object.entries({ Date: makeDateClass(), DatabaseError, ReplyError })),
)

export const getModules = once((): { readonly [name: string]: object } => {
  const crypto = refuseOthers('crypto', { randomUUID, randomBytes, createHash })
  const timers = refuseOthers('timers', {
    setTimeout: sleep,
    setImmediate: (value: unknown) => new SyncPromise((resolve) => startImmediate(resolve, value)),
  })
  const types = refuseOthers('pg.types', {
    setTypeParser,
    builtins: refuseOthers('pg.types.builtins', BUILTINS),
  })
  return {
    'splitbrain/app': refuseOthers('splitbrain/app', API),
    pg: refuseOthers('pg', { Pool, Client, DatabaseError, types, escapeIdentifier, escapeLiteral }),
    ioredis: addRedisExports(),
    uuid: refuseOthers('uuid', { v4: randomUUID }),
    crypto,
    'node:crypto': crypto,
    'timers/promises': timers,
    'node:timers/promises': timers,
  }
})

export const getGlobals = once((): { readonly [name: string]: unknown } => {
  const math = Object.getOwnPropertyDescriptors(Math)
  const globals = {
    ...API,
    require: makeRequire(getModules()),
    Promise: SyncPromise,
    Date: getClasses().get('Date'),
    Math: Object.defineProperties({}, { ...math, random: { value: drawFraction } }),
    performance: refuseOthers('performance', { now: () => getLoop().readUptime() }),
    crypto: getModules()['crypto'],
    console: refuseOthers('console', {
      ...Object.fromEntries(LOG_METHODS.map((name) => [name, log])),
      assert,
    }),
    // No signal ever comes, so a listener that would close the clients never runs.
    process: {
      ...Object.fromEntries(PROCESS_METHODS.map((name) => [name, () => failMissing(`process.${name}`)])),
      env: {},
      on() {},
      once() {},
      nextTick: (run: Callback, ...args: unknown[]) => defer('ticks', () => run(...args)),
    },
    queueMicrotask: (run: Callback) => defer('jobs', () => run()),
    setTimeout: (run: Callback, ...args: unknown[]) => startTimer('timeout', run, ...args),
    setInterval: (run: Callback, ...args: unknown[]) => startTimer('interval', run, ...args),
    setImmediate: startImmediate,
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
    fetch: () =>
      getLoop().guard(() => refuse(sentence`fetch; describe the other side with a fakeApi, and call that`)),
  }
  return { ...globals, globalThis: globals }
})

/** Lists the objects that all processes share. The sandbox freezes them, so that no state leaks between processes. */
export function listShared(): unknown[] {
  return [getGlobals(), getModules(), Timeout, Pipeline, Result]
}

/** Returns a `require` that knows only `modules`, and stops the check at any other name. */
export function makeRequire(modules: { readonly [name: string]: object }): (name: string) => unknown {
  return (name) => (Object.hasOwn(modules, name) ? modules[name] : refuseUse(`require('${name}')`))
}

/** The module of `ioredis` is its class, so the exports that we lack can't be left to `refuseOthers`. */
function addRedisExports(): object {
  for (const name of MISSING_EXPORTS)
    Object.defineProperty(Redis, name, { get: () => refuseUse(`ioredis.${name}`), enumerable: true })
  return Object.assign(Redis, { Redis, ReplyError, default: Redis })
}

function createMysql(): never {
  return getLoop().guard(() => refuse('MySQL'))
}

function log(...parts: unknown[]): void {
  getLoop().annotate(
    'log',
    parts.map((part) => (typeof part === 'string' ? part : formatValue(part))).join(' '),
  )
}

function assert(holds: unknown, ...parts: unknown[]): void {
  if (holds) return
  const loop = getLoop()
  if (loop.role === 'loading') loop.refuse(sentence`this console.assert fails`)
  loop.effects.hasFailedAssertion = true
  log(parts.length === 0 ? 'Assertion failed' : 'Assertion failed:', ...parts)
}

/** Unlike a refusal, this leaves it to the code that catches the error to stop the check. */
function failMissing(name: string): never {
  throw new ReferenceError(`${name} is not available here`)
}

function defer(queue: 'jobs' | 'ticks', run: () => void): void {
  getLoop()[queue].push(getLoop().makeJob(run))
}

/** Returns a module with these members. Reading any other stops the check, instead of yielding undefined. */
export function refuseOthers(owner: string, members: object, refuseMember = refuseUse): object {
  const fallback = new Proxy(
    {},
    {
      get: (target, name) =>
        name in target || isProbed(name) ? Reflect.get(target, name) : refuseMember(`${owner}.${name}`),
    },
  )
  return Object.setPrototypeOf({ ...members }, fallback)
}
