/**
 * Checks that a released protocol file can still import everything that it names. Earlier releases updated the files
 * around one that the learner had changed, and imported work has only the changed ones. A missing name is undefined.
 */
// @module-tag full
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { HOST_MODULES } from '../../src/host/protocolLoader/hostModules.ts'
import { type ProtocolImports, RELEASES_WITH_EDIT, STORED_IMPORTS, valueImports } from './protocolImports.ts'

const released: ProtocolImports = JSON.parse(gunzipSync(readFileSync(STORED_IMPORTS)).toString())

/**
 * These files are now called `NAMEVariants.ts`. No learner's copy needs them, because `edit` copies only a protocol's
 * own file and what that imports, and they were imported only by each other and by their family's `index.ts`.
 */
const EXCEPTIONS = `availability/availability basics/deposit byzantine/generals byzantine/pbft
  caching/cache clocks/clock commit/commitRecovery commit/paxosCommit commit/threePhaseCommit
  commit/twoPhaseCommit commit/xa convergence/replica failover/failover gossip/failureDetection
  gossip/gossip ids/id isolation/isolation kafka/kafka locks/lease locks/lock paxos/fastPaxos paxos/paxos
  raft/raft raft/raftAtScale raft/raftComplete raft/raftForwarding raft/raftMembers raft/raftReads
  registers/abd registers/replication resharding/resharding sagas/messaging sagas/saga sagas/seataAt
  sagas/tcc sharding/hashing timestamps/percolator timestamps/timestamp zookeeper/zab`
  .split(/\s+/)
  .map((name) => `${name}Flaws.ts`)

/** Returns what a copy gets when it imports a file. Outside the protocols' folder, the loader must list the file. */
async function exportsOf(from: string): Promise<object | undefined> {
  if (from.startsWith('../')) return HOST_MODULES[from]
  const path = join(packageRoot(), 'src/core/protocols', from)
  return existsSync(path) ? import(path) : undefined
}

test('the stored list covers every release', () => {
  expect(released.releases, 'run npx tsx test/compatible/protocolImports.ts').toEqual(RELEASES_WITH_EDIT)
})

test('every name that a released protocol imports still exists', async () => {
  const missing: string[] = []
  for (const [importer, from, name] of released.imports)
    if (!EXCEPTIONS.includes(from) && !(name in ((await exportsOf(from)) ?? {})))
      missing.push(`${importer} imports ${name} from ${from}`)
  expect(missing, 'export the old name from the old file as well').toEqual([])
})

test('every exception is gone, and no copied file imported it', async () => {
  for (const file of EXCEPTIONS) {
    const importers = released.imports.flatMap(([importer, from]) => (from === file ? importer : []))
    const uncopied = importers.filter((one) => one.endsWith('/index.ts') || EXCEPTIONS.includes(one))
    expect(await exportsOf(file), file).toBeUndefined()
    expect(importers, file).not.toEqual([])
    expect(importers, file).toEqual(uncopied)
  }
})

test('values are listed under their exported names, and types are left out', () => {
  const source = `import type { Node } from '../../node/node.ts'
    import { property as define, type Observation } from '../../world/property.ts'
    // import { removed } from './log.ts'
    import {
      append,
    } from './log.ts'`
  expect(valueImports('raft/raft.ts', source)).toEqual([
    ['raft/raft.ts', '../world/property.ts', 'property'],
    ['raft/raft.ts', 'raft/log.ts', 'append'],
  ])
})
