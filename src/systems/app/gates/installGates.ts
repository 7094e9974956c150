/** Gates every copy of a driver that is loaded, now or during a check. */
import { readFileSync } from 'node:fs'
import Module, { createRequire } from 'node:module'
import { join } from 'node:path'
import { attempt } from '../../../core/base/errors.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import type { Activity } from '../runtime/activity.ts'
import type { Method } from '../runtime/patches.ts'
import { gateMysqlConnection } from './mysqlGate.ts'
import { gatePgClient, gatePgPool } from './pgGate.ts'
import { gateRedisClient } from './redisGate.ts'
import { gatePool } from './sessionTable.ts'
import { SUPPORTED_DRIVERS } from './socketGuard.ts'

/** A class of a driver that has a gate. */
interface Part {
  readonly packageName: string
  /** The file that exports it. */
  readonly file: string
  /** The major versions whose internals the gate knows. */
  readonly versions: readonly number[]
  /** A method that the gate replaces, which may be inherited. */
  readonly method: string
  gate(activity: Activity, prototype: object): void
}

const PARTS = {
  pgClient: {
    packageName: 'pg',
    file: 'lib/client.js',
    versions: [8],
    method: 'connect',
    gate: gatePgClient,
  },
  pgPool: {
    packageName: 'pg-pool',
    file: 'index.js',
    versions: [2, 3],
    method: 'connect',
    gate: gatePgPool,
  },
  redisClient: {
    packageName: 'ioredis',
    file: 'built/index.js',
    versions: [5, 6],
    method: 'sendCommand',
    gate: gateRedisClient,
  },
  mysqlConnection: {
    packageName: 'mysql2',
    file: 'lib/connection.js',
    versions: [3],
    method: 'addCommand',
    gate: gateMysqlConnection,
  },
  mysqlPool: {
    packageName: 'mysql2',
    file: 'lib/pool.js',
    versions: [3],
    method: 'getConnection',
    gate: (activity, prototype) => activity.patches.replace(prototype, 'getConnection', gatePool),
  },
} satisfies Record<string, Part>

interface Class {
  readonly prototype: object
}

/** The classes of our own copies, which are bundled, and so unknown to Node. */
const bundled = new Map<Part, Class>()

/** Registers the classes of a driver that we ship, because `installGates` can't find them in Node's module cache. */
export function addBundledDriver(classes: { readonly [part in keyof typeof PARTS]?: Class }): void {
  for (const [name, found] of Object.entries(classes)) bundled.set(PARTS[name as keyof typeof PARTS], found)
}

/** Patches the supported drivers until the activity ends. Using an unsupported version of one stops the check. */
export function installGates(activity: Activity): void {
  const gated = new Set<object>()
  const gate = (part: Part, { prototype }: Class, version: string | null = null): void => {
    let owner: object | null = prototype
    while (owner && !Object.hasOwn(owner, part.method)) owner = Object.getPrototypeOf(owner)
    // The guard stops a driver that has changed beyond recognition.
    if (!owner || gated.has(owner)) return
    gated.add(owner)
    if (version === null || part.versions.includes(Number.parseInt(version, 10))) part.gate(activity, owner)
    else
      activity.patches.replace<Method>(owner, part.method, () => () => {
        const driver = data(`${part.packageName} ${version}`)
        throw activity.stop(
          'unsupported',
          sentence`the calls of ${driver} can't be scheduled; use one of ${SUPPORTED_DRIVERS}`,
        )
      })
  }
  const inspect = ({ filename, exports }: NodeJS.Module): void => {
    for (const part of Object.values<Part>(PARTS)) {
      const version = readVersion(part, filename)
      if (version !== null) gate(part, exports.default ?? exports, version)
    }
  }
  for (const [part, found] of bundled) gate(part, found)
  for (const module of Object.values(createRequire(import.meta.url).cache))
    if (module?.loaded) inspect(module)
  activity.patches.replace<Method<NodeJS.Module>>(
    Module.prototype,
    'load',
    (load) =>
      function (...args) {
        load.apply(this, args)
        inspect(this)
      },
  )
}

/** Returns null unless the file is the part's. Its folder may have any name, as a package's alias does. */
function readVersion({ packageName, file }: Part, path: string | null): string | null {
  if (!path?.endsWith(`/${file}`)) return null
  const manifest = join(path.slice(0, -file.length), 'package.json')
  const { name, version } = attempt(() => JSON.parse(readFileSync(manifest, 'utf8')), {})
  return name === packageName ? version : null
}
