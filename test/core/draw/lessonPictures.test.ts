/** Tests that each picture of state shows the point of the lessons that it is meant for. */
// @module-tag full
import { expect, test } from 'vitest'
import { isValidView } from '../../../src/core/base/views/validateView.ts'
import { fittedSvg } from '../../../src/core/draw/svg/svg.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { lessonPicture } from './lessonRun.ts'

/** The cell, how to draw it, and what its picture must say in words. */
const CASES: readonly (readonly [cell: string, how: string, ...facts: (string | RegExp)[]])[] = [
  [
    '21 hole',
    'show log at 14 now',
    'n1 (leader): entry 1 is a from term 0',
    'n3 (leader): entry 1 is no-op from term 2, committed',
  ],
  ['24 replaces', 'show=log', /n2: .*entry 2 is b .*later lost although it had been committed/],
  [
    '26 bug',
    'show=log',
    'entry 3 is {n1 n3 n4} from term 2, committed',
    /n2 \(leader\): .*entry 3 is no-op from term 3/,
  ],
  [
    '27 drops-behind',
    'show=log',
    /n2: .*entry 3 is y=2/,
    'n3 (leader): snapshot up to entry 2; entry 3 is no-op',
  ],
  [
    '28 zxid-only',
    'show=log',
    /n3: entry 1 is a from term 1, .*later lost/,
    'n3 (leader): entry 1 is b from term 2, committed',
  ],
  [
    '36 rejoin',
    'show log at 40 now',
    's1 (leader): entry 1 is put A, not known to be committed, and later replaced',
    's3 (down): entry 1 is put B',
  ],
  ['37 watermark-truncation', 'show=log', /b2: entry 0 is m1 .*later lost/, 'b2 (leader): empty'],

  ['02 vector', 'show state clock at start now', 'carl, clock: 0 0 0 at start, then 1 2 2 at now'],
  ['06 lost', 'show=state', 'r2, holds: (empty) at start, then 1 at step 3'],
  [
    '10 presumes-commit',
    'show state phase disk at 4 now',
    'rm1, disk: record: prepared at step 4, then record: commit (not all synced) at now',
  ],
  [
    '11 partition',
    'show=state',
    'c, phase: preCommitted at start, then commit',
    'p2, phase: wait at start, then abort',
  ],
  [
    '23 deposed',
    'show state role term at start now',
    'n2, role: follower at start, then leader at now',
    'n1, term: 0 at start, then 2',
  ],
  [
    '28 zxid-only',
    'show=state',
    'n3, history: 1.1 a at start, then 2.1 b',
    'n2, synced: epoch 2 at start, then epoch 4',
  ],
  [
    '30 transfer',
    'show state writes at start now',
    /bob, writes: commit 6, start 5 at start, then .*commit 8, start 7 at now/,
  ],

  [
    '05 inversion',
    'show=votes',
    'put A by ann: s1 stored A. No quorum',
    'Quorum of s2 and s3: read (empty), which violates Linearizable',
    'share s2.',
  ],
  [
    '08 no-delayed-restart',
    'show=votes',
    'majority for ann.',
    'majority for bob, which violates SingleBelief',
    'share s2.',
  ],
  [
    '20 largest-three',
    'show=votes',
    'ballot 0 by p1: a1 voted W, a2 promised. No quorum',
    'E chosen.',
    'W chosen, which violates Agreement',
    'share a2.',
  ],
  [
    '21 two-two',
    'show votes',
    'fast ballot 0: a1 voted A, a2 voted A, a3 voted B, a4 voted B. No quorum',
    /classic ballot 1 by p1: .*A chosen/,
  ],
  [
    '21 hole',
    'show votes',
    'slot 1, ballot 0 by n1: n1 voted a. No quorum',
    /slot 1, ballot 2 by n3: .*no-op chosen/,
  ],
  [
    '22 takes-over',
    'show votes',
    "rm2's vote in ballot 0: tm1 stored Yes. No quorum",
    /rm2's vote in ballot 1 \(led by tm2\): .*Quorum of tm2 and tm3: chosen: No/,
  ],
  [
    '23 unforced-search',
    'show=votes',
    'majority for n1.',
    'majority for n3, which violates ElectionSafety',
    'share n1.',
  ],
  [
    '26 at-once',
    'show=votes',
    'Quorum of n3, n4 and n5: committed',
    'Quorum of n1 and n2: majority for n1',
    'share no node.',
  ],
  [
    '33 five',
    'show votes',
    'Quorum of r0, r1 and r2: A committed.',
    'Quorum of r0, r3 and r4: B committed, which violates',
    'share r0.',
  ],

  [
    '03 one-copy',
    'show spans',
    'From 0 ms to 2 ms, ann: put new: put ok',
    'From 1 ms to 3 ms, bob: get: returns new',
  ],
  [
    '08 paused',
    'show spans',
    'to 41 ms, lock: token 1 for ann',
    /ann: paused.*lock: token 2 for bob.*NoLostUpdate is violated/,
  ],
  [
    '08 failover',
    'show spans',
    'ann: lock valid, until 40 ms',
    'bob: lock valid, until 42 ms',
    'master: down',
  ],
  ['09 in-doubt', 'show spans', /ms on, rm1: t1 in doubt, locks a/, /ms on, tm: down/],
  [
    '16 whole-term',
    'show=spans',
    'From 2 ms to 42 ms, server: lease for c1',
    'From 3 ms to 45 ms, c1: trusts its copy',
    'At 44 ms, c1: read version 0',
  ],
  [
    '25 slow-clock',
    'show spans',
    'n1: lease, until 767.8 ms (clock at 1/4)',
    /n3: leader, term 2.*Linearizable is violated/,
  ],
  [
    '36 split-brain',
    'show spans',
    'ms on, s1: primary, view 1',
    'ms on, s2: primary, view 2',
    'network: partition s1 | s2 s3 monitor',
  ],
  ['38 waiting', 'show spans', 'db: ann locks 8-10', 'db: bob locks 9-11', 'db: ann waits'],
  [
    '38 snapshot-skew',
    'show=spans',
    'db: ann reads snapshot 0',
    'db: bob reads snapshot 0',
    'Serializable is violated',
  ],
  [
    '40 two-segments',
    'show spans',
    /next ID: ID 1\..*next ID: ID 1001.*next ID: ID 2\./,
    'g2: segment up to 2000',
  ],
  [
    '40 rollback',
    'show spans',
    /ann: next ID: ID 1110.*carl: next ID: ID 1110/,
    'g1: clock behind timestamp 13',
  ],

  ['29 registry', 'show tree', 'lock-1: ann; lowest, so it owns the lock; watched by'],
  ['29 old-address', 'show tree n1', 'Under "/ at n1", db: new'],
  [
    '31 six',
    'show tree l3',
    'l3 decides: retreat; 1 attack, 4 retreat; this violates IC2',
    'l4 said: retreat; 2 against 2, so the default',
    'l5 said: retreat; like l4',
  ],
  [
    '32 forged',
    'show tree l2',
    'l2 decides: attack',
    'from l1 (Byzantine): retreat; round 1, chain c:l1: rejected',
  ],
]

test.each(CASES)('lesson %s, %s', (cell, how, ...facts) => {
  const view = lessonPicture(cell, how)
  const words = viewText(view, { width: 10_000, sentences: true }).replace(/\s+/g, ' ')
  for (const fact of facts) expect(words).toMatch(fact)
  expect(isValidView(JSON.parse(JSON.stringify(view)))).toBe(true)
  for (const width of [20, 40, 76, 160])
    expect(Math.max(...viewText(view, { width }).split('\n').map(textWidth))).toBeLessThanOrEqual(width)
  expect(fittedSvg(view, cell, 360).width).toBeLessThanOrEqual(360)
})
