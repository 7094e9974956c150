# The path "semester" as a course of your own. Copy this folder, and change the id and the dates.
title: Distributed systems in twelve weeks
id: semester
shuffle: true
strict: true
rules: 4
lessons:
  - first-faults: 2027-02-01
  - exploring: 2027-02-01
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
assignments:
  week1:
    title: Faults and checking
    due: 2027-02-08 17:00
    exercises: [book-once]
  week2:
    title: Order and broadcast
    due: 2027-02-15 17:00
    exercises: [vector-clock, total-order]
  week3:
    title: Consistency and CAP
    due: 2027-02-22 17:00
    exercises: [abd-register, store-durable]
  week4:
    title: CRDTs and hashing
    due: 2027-03-01 17:00
    exercises: [or-set, hash-ring]
  week5:
    title: Failover and leases
    due: 2027-03-08 17:00
    exercises: [primary-backup, store-exactly-once]
  week6:
    title: Paxos
    due: 2027-03-15 17:00
    exercises: [paxos]
  week7:
    title: Raft
    due: 2027-03-22 17:00
    exercises: [raft-election, raft-log]
  week8:
    title: Raft in practice
    due: 2027-03-29 17:00
    exercises: [raft-reads, store-copies]
  week9:
    title: Transactions
    due: 2027-04-05 17:00
    exercises: [two-phase-commit, store-failover]
  week10:
    title: Clocks and Spanner
    due: 2027-04-12 17:00
    exercises: [spanner, store-reads]
  week11:
    title: Locks and sharding
    due: 2027-04-19 17:00
    exercises: [shard-handoff, store-snapshots]
  week12:
    title: Byzantine faults
    due: 2027-04-26 17:00
    exercises: [pbft]
