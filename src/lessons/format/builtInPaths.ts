/** Lists the paths through the built-in course. A whole lesson always comes after the lessons that it needs. */
import { phrase } from '../../core/base/language.ts'
import { CRASH_COURSE } from './digest/crashCourse.ts'
import type { PlannedPath } from './parsePaths.ts'

function path(id: string, title: string, goal: string, lessons: readonly string[]): PlannedPath {
  return { id, title, goal, lessons: lessons.map((lesson) => ({ lesson, line: 1 })), line: 1 }
}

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
      "Leaves out the lessons on 2PC recovery, XA, leases, gossip, failure detection, Paxos Commit, Percolator, sharding and Byzantine faults, and on Raft's reads, membership changes and snapshots.",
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
        'Leaves out Paxos, Zab, most of ZooKeeper, gossip, database sharding, Percolator, Redis persistence, Byzantine faults, RPC and gateways. Rehearsing the answers aloud takes about two more hours.',
      ),
      topics: CRASH_COURSE,
    },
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
]
