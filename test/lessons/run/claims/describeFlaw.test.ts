/** Tests that a flaw is described in one sentence that names the cell, the property and the change. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { describeFlaw } from '../../../../src/lessons/run/claims/describeFlaw.ts'

const lesson = parseLesson(
  '90-court.md',
  `---
title: Court
unit: Tools
minutes: 5
---

\`\`\`scenario id=paxos
cluster paxos p1 a1 a2 a3 rule.quorum=flexible
\`\`\`

\`\`\`scenario id=leases
cluster leases server a b termMs=400
\`\`\`

\`\`\`scenario id=register
cluster abd
\`\`\`
`,
)

test.each([
  [
    'paxos',
    'rule.quorum=half',
    'half of the acceptors are enough, so two quorums may have no member in common (rule.quorum=half)',
  ],
  [
    'paxos',
    'rule.quorum=',
    'it runs without rule.quorum=flexible (a majority must promise, but only half of the acceptors must vote)',
  ],
  ['paxos', 'p1 p2 a1', 'its nodes are p1, p2, a1 instead of p1, a1, a2, a3'],
  ['leases', 'termMs=40', 'termMs is 40 instead of 400 (how long a lease lasts by the clock of the server)'],
  ['leases', 'traitors=b lies=1', 'b may lie once'],
  ['leases', 'traitors=2 lies=3', '2 nodes may lie 3 times'],
  ['register', 's1 s2', 'its nodes are s1, s2 instead of s1, s2, s3'],
  [
    'register',
    'protocol=raft-kv rule.readsLog=never',
    'it runs the protocol raft-kv instead of abd, and every server serves reads from its local state (rule.readsLog=never)',
  ],
])('in the cell %s with %s', (cell, flaw, says) => {
  const describe = (property: string | null) =>
    describeFlaw(lesson, { cell, property, flaw }, { protocols, alternatives })
  expect(describe('Agreement')).toBe(`The cell "${cell}" breaks Agreement if ${says}.`)
  expect(describe(null)).toBe(`The cell "${cell}" no longer holds if ${says}.`)
})
