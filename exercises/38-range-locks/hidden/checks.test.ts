/** The hidden checks of the lock manager, ordered by level. */
import { byHand, conforming, explored, inTwoSeries, scenariosOn } from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { CLIENTS, cluster, play, protocol } from './cluster.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const NEW_ATTEMPT =
  'A client that was aborted starts again under a new tx. Which of its requests never got a reply, and why was it not granted?'

describe('one message', () => {
  test('grants a free range', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Two-phase locking',
      expected: 'a request that conflicts with nothing gets granted, with the same tx and n',
      why: 'no transaction can start without a lock',
      hints: ['Send { type: "granted", tx, n } to message.from.'],
    },
  }, () => {
    play('a S 8 10')
    play('a X 9, a S 8 10')
  })
})

describe('one scenario', () => {
  test('makes conflicting requests wait', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Range locks',
      expected:
        'shared locks coexist, and an exclusive lock waits for every lock that has a key in common with it',
      why: 'an insert into a range that somebody has searched is a phantom',
      hints: [
        'When do two ranges have a key in common? Try one inside the other, and two that share only an end.',
      ],
    },
  }, () => {
    play('a S 8 10, b S 9 11, c X 12, d X 7, e X 8, f X 11')
    play('a X 9, b S 8 10')
    play('a X 8 10, b X 9')
    play('a S 1, a S 3, b X 2, c X 1')
    play('a S 1 9, a X 5, b S 4, c S 5')
    play('a X 5, a S 1 9, b S 4, c S 5')
    play(`a X 1, b X ${2 ** 32 + 1}, c S 2 ${2 ** 40}`)
  })

  test('grants waiting requests after a release', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Two-phase locking',
      expected:
        'a release frees all the locks of that transaction, and every request that is no longer blocked is granted',
      why: 'a request that stays in the queue stalls its client forever',
      hints: ['One release can unblock several requests, and they need not be at the front of the queue.'],
    },
  }, () => {
    play('a X 1, a X 2, b S 1, c S 1, d S 2, a release')
    play('a X 1, b X 2, c S 1, d S 2, b release, a release')
    play('a S 1, b S 1, c X 1, a release, b release')
    const readers = Array.from({ length: 70 }, (_, i) => `r${i} S 1`)
    play(`a X 1, ${readers.join(', ')}, a release`)
    play('t1 X 1, t10 X 2, c X 2, t1 release')
  })

  test('keeps the queue fair', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Two-phase locking',
      expected: 'a new reader waits behind a waiting writer, but a transaction that holds a lock does not',
      why: 'readers could starve the writer, and queueing a holder could create a needless deadlock',
      hints: ['Does the transaction of this request hold any lock yet?'],
    },
  }, () => {
    play('a S 1, b X 1, c S 1, a release, b release')
    play('a S 1, b X 1, c S 1, b release')
    play('a S 1, b X 1, a X 1, a release')
    play('a S 1, b X 1, c S 5, c S 1')
  })

  test('aborts a transaction only in a deadlock', {
    meta: {
      rung: 2,
      points: 3,
      section: 'Deadlock detection',
      expected:
        'every cycle loses a transaction at once, and transactions that only wait in a chain are left alone',
      why: 'the transactions in a cycle would wait forever',
      hints: ['Follow the wait-for edges from the new request. Can you get back to its transaction?'],
    },
  }, () => {
    play('a S 8 10, b S 9 11, a X 9, b X 10')
    play('a X 1, b X 2, c X 3, a X 2, b X 3, c X 1')
    play('a X 1, b X 2, c X 3, b X 1, c X 2, a release')
    play('a S 1, b S 1, c X 2, b X 2, c X 1')
    play('a S 1, b S 1, c X 2, a S 2, b S 2, c X 1')
    play('a X 1, b S 2, c S 2, d X 3, b S 1, c S 1, d X 2')
    play('a S 1, b X 1, c S 1, d X 1')
    // A long chain is not a deadlock until its first transaction waits for the last.
    const links = Array.from({ length: 30 }, (_, i) => `t${i + 1} X ${i + 1}, t${i + 1} X ${i}`)
    play(`t0 X 0, ${links.join(', ')}, t0 X ${links.length}`)
    // Whichever transaction is the victim, its client starts again under a new name.
    play(
      'ann1 S 1, bob1 S 1, carl1 S 2, ann1 X 1, bob1 X 1, ann1 release, bob1 release, ann2 S 1, bob2 S 1',
      NEW_ATTEMPT,
    )
  })

  test('handles duplicates and late requests', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Two-phase locking',
      expected:
        'a duplicate gets the same answer or keeps waiting, and a transaction that has ended gets no lock',
      why: 'nobody would ever release a lock that is granted after its transaction has ended',
      hints: ['What do you remember about a transaction after it has ended?'],
    },
  }, () => {
    play('a X 1, b X 2, a X 2, a again 1, b release, a again 2')
    play('a X 1, b X 1, c X 1, b again 1, a release, b release')
    play('a X 1, a release, a again 1, b X 1')
    play('a release, a X 1, b X 1')
    play('a X 1, b X 1, b release, a release, c X 1')
    play('a S 1, b S 1, a X 1, b X 1, a again 2, b again 2, a again 1, b again 1')
    const others = Array.from({ length: 300 }, (_, i) => `t${i} release`)
    play(`a X 1, a release, ${others.join(', ')}, a again 1`)
  })
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Range locks',
      expected: 'the manager follows every rule, whatever the transactions request and in whatever order',
      why: 'the clients rely on each of these rules',
      hints: ['Read the trace from the end. Which locks were held, and which requests were waiting?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })
})

describe('every schedule', () => {
  test('prevents phantoms in every schedule', {
    meta: {
      rung: 4,
      points: 3,
      section: 'Deadlock detection',
      expected:
        'three clients search overlapping ranges and insert into them. In every schedule, none misses a phantom and all finish',
      why: 'serializability has to hold however the requests interleave',
      hints: ['Which locks did the two clients hold when the second insert was granted?'],
      hintFor: {
        Progress: NEW_ATTEMPT,
      },
    },
  }, () => {
    expect(explored(byHand(cluster(CLIENTS)), { budgets: { timeouts: 0 }, maxWorlds: 100_000 })).toHold()
  })
})
