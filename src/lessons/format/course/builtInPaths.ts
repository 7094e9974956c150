/** Lists the paths through the built-in course. A whole lesson always comes after the lessons that it needs. */

import { phrase } from '../../../core/base/text/language.ts'
import { CRASH_COURSE } from '../digest/crashCourse.ts'
import type { PlannedPath, Week } from './parsePaths.ts'

function path(id: string, title: string, goal: string, lessons: readonly string[]): PlannedPath {
  return { id, title, goal, lessons: lessons.map((lesson) => ({ lesson, line: 1 })), line: 1 }
}

/** `lessons/semester/course.yaml` has the same plan, with dates. */
const SEMESTER: readonly Week[] = [
  {
    title: phrase('Faults, checking and races'),
    lessons: ['first-faults', 'exploring', 'concurrent-requests'],
    exercises: ['book-once', 'last-unit'],
  },
  {
    title: phrase('Order and broadcast'),
    lessons: ['order', 'broadcast'],
    exercises: ['vector-clock', 'total-order'],
  },
  {
    title: phrase('Consistency and CAP'),
    lessons: ['histories', 'cap'],
    exercises: ['abd-register', 'store-durable'],
  },
  {
    title: phrase('CRDTs and hashing'),
    lessons: ['base', 'consistent-hashing'],
    exercises: ['or-set', 'hash-ring'],
  },
  {
    title: phrase('Failover and leases'),
    lessons: ['failover', 'leases'],
    exercises: ['primary-backup', 'store-exactly-once'],
  },
  {
    title: phrase('Paxos'),
    lessons: ['paxos', 'multi-and-fast-paxos'],
    exercises: ['paxos'],
  },
  {
    title: phrase('Raft'),
    lessons: ['raft-election', 'raft-log'],
    exercises: ['raft-election', 'raft-log'],
  },
  {
    title: phrase('Raft in practice'),
    lessons: ['raft-reads', 'raft-at-scale'],
    exercises: ['raft-reads', 'store-copies'],
  },
  {
    title: phrase('Transactions'),
    lessons: ['serializability', 'two-phase-commit', 'recovery'],
    exercises: ['two-phase-commit', 'store-failover'],
  },
  {
    title: phrase('Clocks and Spanner'),
    lessons: ['ids-and-clocks', 'spanner'],
    exercises: ['spanner', 'store-reads'],
  },
  {
    title: phrase('Locks and sharding'),
    lessons: ['locks', 'sharding'],
    exercises: ['shard-handoff', 'store-snapshots'],
  },
  {
    title: phrase('Byzantine faults'),
    lessons: ['oral-messages', 'signed-messages', 'pbft'],
    exercises: ['pbft'],
  },
]

export const BUILT_IN_PATHS: readonly PlannedPath[] = [
  {
    ...path('first-hour', 'First steps', 'Try the course: cause a failure by hand, then fix it in code.', [
      'first-faults',
    ]),
    hasExercises: true,
  },
  // The most common interview topics come as early as `needs` allows.
  {
    ...path(
      'interview',
      'Interview preparation',
      'The most-asked topics: 2PC, CAP, locks, caching, Raft, ZooKeeper.',
      [
        'first-faults',
        'exploring',
        'two-phase-commit',
        'order',
        'histories',
        'cap',
        'locks',
        'caching',
        'failover',
        'kafka',
        'base',
        'outbox',
        'raft-election',
        'raft-log',
        'saga',
        'tcc',
        'serializability',
        'consistent-hashing',
        'staying-available',
        'ids-and-clocks',
        'three-phase-commit',
        'paxos',
        'multi-and-fast-paxos',
        'zab',
        'zookeeper',
      ],
    ),
    omits: phrase(
      "Leaves out the lessons on 2PC recovery, XA, leases, gossip, failure detection, Paxos Commit, Percolator, sharding, broadcast, Spanner, application code and Byzantine faults, and on Raft's reads, membership changes and snapshots.",
    ),
  },
  {
    ...path(
      'crash-course',
      'Crash course',
      'An interview in days: a short test, key sections and model answers.',
      CRASH_COURSE.map(({ lesson }) => lesson),
    ),
    digest: {
      minutes: 330,
      omits: phrase(
        'Leaves out Paxos, Zab, most of ZooKeeper, gossip, database sharding, Percolator, Spanner, Redis persistence, Byzantine faults, application code, RPC and gateways. Rehearsing the answers aloud takes about two more hours.',
      ),
      topics: CRASH_COURSE,
    },
  },
  {
    ...path(
      'backend',
      'Backend development',
      'Races in the code that you write at work: SQL, outside APIs and Redis.',
      ['first-faults', 'concurrent-requests', 'external-calls', 'redis-and-sql'],
    ),
    hasExercises: true,
  },
  path('transactions', 'Distributed transactions', '2PC, XA, the outbox, TCC, sagas and Percolator.', [
    'first-faults',
    'exploring',
    'two-phase-commit',
    'recovery',
    'xa',
    'outbox',
    'tcc',
    'saga',
    'order',
    'histories',
    'locks',
    'serializability',
    'percolator',
  ]),
  path('everyday', 'Everyday systems', 'Caches, failover, Kafka, isolation, sharding and IDs.', [
    'first-faults',
    'order',
    'histories',
    'caching',
    'failover',
    'kafka',
    'serializability',
    'exploring',
    'sharding',
    'ids-and-clocks',
  ]),
  {
    ...path('consensus', 'Consensus', 'Raft, Paxos and Zab, and then a replicated store of your own.', [
      'first-faults',
      'exploring',
      'raft-election',
      'raft-log',
      'raft-membership',
      'order',
      'histories',
      'leases',
      'raft-reads',
      'paxos',
      'multi-and-fast-paxos',
      'zab',
    ]),
    hasProject: true,
  },
  {
    ...path('on-call', 'On call', 'Eight incidents to diagnose from logs, each after its lesson.', [
      'first-faults',
      'exploring',
      'two-phase-commit',
      'outbox',
      'tcc',
      'order',
      'histories',
      'locks',
      'caching',
      'failover',
      'gossip',
      'raft-election',
    ]),
    hasIncidents: true,
  },
  {
    ...path(
      'semester',
      'University term',
      'Twelve weeks of lessons, exercises and project stages.',
      SEMESTER.flatMap(({ lessons }) => lessons),
    ),
    omits: phrase(
      "For further reading, take the lessons on ZooKeeper and Percolator, and the project's last two stages.",
    ),
    hasExercises: true,
    weeks: SEMESTER,
  },
]
