/** Flawed rules for locks, and for updates under a lock. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'

const lockStore = overrideOf('lock-store')
const redlock = overrideOf('redlock')
const lockFailover = overrideOf('lock-failover')
const rowLocks = overrideOf('row-locks')

type Rows = readonly string[]

export const flawedLocks: readonly RuleOverride[] = [
  lockStore('accepts', 'always', 'the store accepts every request, without comparing the tokens', () => true),
  lockStore('accepts', 'never', 'the store refuses everybody', () => false),
  lockStore('marksReads', 'never', 'the store remembers only the tokens of writes', () => false),
  lockStore('forceMark', 'never', 'the store has the token of a read only in memory', () => {}),
  redlock('mayDelete', 'always', 'a server deletes the lock without looking whose it is', () => true),
  redlock(
    'recoverMs',
    'at-once',
    'a restarted server says yes at once, although a worker may have the lock',
    () => 0,
  ),
  redlock('quorum', 'half', 'half of the servers are enough', (servers: number) => Math.ceil(servers / 2)),
  lockFailover('awaitsCopy', 'never', 'the master says yes before the replica has a copy', () => false),
  rowLocks('locked', 'none', 'a transaction locks nothing', () => []),
  rowLocks(
    'locked',
    'only-written',
    'a transaction locks only the row that it writes',
    (_rows: Rows, own: string) => [own],
  ),
  rowLocks('locked', 'own-first', 'each transaction begins with its own row', (rows: Rows, own: string) => [
    own,
    ...rows.filter((row) => row !== own),
  ]),
  rowLocks('compared', 'none', 'the database compares no versions', () => []),
  rowLocks(
    'compared',
    'only-written',
    'the database compares only the version of the row that is written',
    (_rows: Rows, own: string) => [own],
  ),
  rowLocks(
    'readsReplica',
    'always',
    'a transaction locks at the database, and reads at the replica',
    () => true,
  ),
]
