# The path "semester" as a course of your own. Copy this folder, and change the id and the dates.
title: Distributed systems in twelve weeks
id: semester
shuffle: true
strict: true
lessons:
  - first-faults: 2027-02-01
  - exploring: 2027-02-01
  - concurrent-requests: 2027-02-01
  - order: 2027-02-08
  - broadcast: 2027-02-08
  - histories: 2027-02-15
  - cap: 2027-02-15
  - base: 2027-02-22
  - consistent-hashing: 2027-02-22
  - failover: 2027-03-01
  - leases: 2027-03-01
  - paxos: 2027-03-08
  - multi-and-fast-paxos: 2027-03-08
  - raft-election: 2027-03-15
  - raft-log: 2027-03-15
  - raft-reads: 2027-03-22
  - raft-at-scale: 2027-03-22
  - serializability: 2027-03-29
  - two-phase-commit: 2027-03-29
  - recovery: 2027-03-29
  - ids-and-clocks: 2027-04-05
  - spanner: 2027-04-05
  - locks: 2027-04-12
  - sharding: 2027-04-12
  - oral-messages: 2027-04-19
  - signed-messages: 2027-04-19
  - pbft: 2027-04-19
# An exercise is worth a point for each minute that it should take.
assignments:
  week1:
    title: Faults, checking and races
    due: 2027-02-08 17:00
    solution: false
    exercises:
      - book-once: 5
      - last-unit: 15
  week2:
    title: Order and broadcast
    due: 2027-02-15 17:00
    solution: false
    exercises:
      - vector-clock: 35
      - total-order: 10 # a warm-up: no node crashes, so a few lines can pass
  week3:
    title: Consistency and CAP
    due: 2027-02-22 17:00
    solution: false
    exercises:
      - abd-register: 45
      - store-durable: 30
  week4:
    title: CRDTs and hashing
    due: 2027-03-01 17:00
    solution: false
    exercises:
      - or-set: 40
      - hash-ring: 30
  week5:
    title: Failover and leases
    due: 2027-03-08 17:00
    solution: false
    exercises:
      - primary-backup: 40
      - store-exactly-once: 30
  week6:
    title: Paxos
    due: 2027-03-15 17:00
    solution: false
    exercises:
      - paxos: 50
  week7:
    title: Raft
    due: 2027-03-22 17:00
    solution: false
    exercises:
      - raft-election: 50
      - raft-log: 60
  week8:
    title: Raft in practice
    due: 2027-03-29 17:00
    solution: false
    exercises:
      - raft-reads: 35
      - store-copies: 90
  week9:
    title: Transactions
    due: 2027-04-05 17:00
    solution: false
    exercises:
      - two-phase-commit: 50
      - store-failover: 180
  week10:
    title: Clocks and Spanner
    due: 2027-04-12 17:00
    solution: false
    exercises:
      - spanner: 30
      - store-reads: 60
  week11:
    title: Locks and sharding
    due: 2027-04-19 17:00
    solution: false
    exercises:
      - shard-handoff: 35
      - store-snapshots: 90
  week12:
    title: Byzantine faults
    due: 2027-04-26 17:00
    solution: false
    exercises:
      - pbft: 55
