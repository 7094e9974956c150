/**
 * Spanner's transactions (Corbett et al., OSDI 2012, sections 4.1 and 4.2), on two shards of one row each. Writes
 * use locks, two-phase commit and commit wait, and read-only transactions use only timestamps.
 *
 * Left out: Paxos and its followers, crashes, aborts, wound-wait, and the reads of read-write transactions. Without
 * wound-wait, two transactions deadlock if each writes both shards and they have different coordinators.
 */
import type { Hold, NodeSnapshot } from '../../world/pictures.ts'
import { defineProtocol } from '../../world/protocol.ts'
import type { Tolerance } from '../../world/tolerance.ts'
import { answered } from '../shared/clients.ts'
import { formatValue, labelBy, valuePart } from '../shared/labels.ts'
import { assertMillis } from '../timestamps/clockBound.ts'
import { strictlySerializable } from './spannerProperties.ts'
import { reader } from './spannerReader.ts'
import { spannerRules } from './spannerRules.ts'
import { isPrepared, pendingText, type Shard, shard } from './spannerShard.ts'

/** Returns writes to each shard and to both, with a read after each write. */
function mixedRequests(gapMs: number): NonNullable<Tolerance['requests']> {
  return Array.from({ length: 6 }, (_, i) => {
    const write = { type: 'write', value: `v${i}`, other: i % 3 === 2 ? `w${i}` : '' }
    return [
      { atMs: 2 * i * gapMs, client: `c${i}`, to: i % 3 === 1 ? 's2' : 's1', body: write },
      { atMs: (2 * i + 1) * gapMs, client: `r${i}`, to: 'reader', body: { type: 'read' } },
    ]
  }).flat()
}

const label = labelBy({
  write: ({ value, other }) => ['write', other ? `${value} and ${other}` : formatValue(value)],
  prepare: ({ value }) => ['prepare', formatValue(value)],
  prepared: ({ at }) => ['prepared', `timestamp ${at}`],
  commit: ({ at }) => ['commit', `timestamp ${at}`],
  write_ok: ({ at }) => ['write ok', `timestamp ${at}`],
  get: ({ at }) => ['read at', `timestamp ${at}`],
  got: ({ value }) => ['returns', valuePart(value)],
  read_ok: ({ type: _, ...values }) => [
    'returns',
    Object.keys(values)
      .sort()
      .map((shard) => `${shard}=${formatValue(values[shard])}`)
      .join(', '),
  ],
  chosen: ({ earliest, latest, at }) => `now is [${earliest}, ${latest}]: picks timestamp ${at}`,
  served: ({ value, at }) => `reads ${formatValue(value)} at timestamp ${at}`,
})

function holds({ role, state }: NodeSnapshot<Shard>): Hold[] {
  if (role !== 'shard' || state.pendingAt === null) return []
  const pending = pendingText(state)
  return [
    { text: isPrepared(state) ? `prepared: ${pending}` : `commit wait: ${pending}` },
    ...state.reads.map(({ body }) => ({ text: `read at ${body.at} ms waits` })),
  ]
}

export const spanner = defineProtocol({
  name: 'spanner',
  source: "Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012, sections 4.1 and 4.2",
  says: 'shards that timestamp their transactions with TrueTime, so that reads need no locks',
  cluster: ['s1', 's2', 'reader'],
  rules: spannerRules,
  roles: (rule) => ({ shard: shard(rule), reader: reader(rule) }),
  params: {
    epsilonMs: { default: 4, says: 'the assumed bound on the error of a clock' },
    errorMs: { default: 0, says: 'how far ahead or behind every single reading of a clock is' },
  },
  assign(names, config) {
    assertMillis('epsilonMs', config['epsilonMs'])
    assertMillis('errorMs', config['errorMs'])
    if (names.toSorted().join(' ') !== 'reader s1 s2')
      throw new RangeError('spanner has exactly the nodes s1, s2 and reader')
    return {
      s1: { role: 'shard', peers: ['s2'], config },
      s2: { role: 'shard', peers: ['s1'], config },
      reader: { role: 'reader', peers: ['s1', 's2'], config },
    }
  },
  requests: {
    write: {
      to: 'shard',
      fields: { value: 'A', other: '' },
      says: 'writes value to this shard and, in the same transaction, any other to the other shard',
    },
    read: { to: 'reader', fields: {}, says: 'reads both shards at one timestamp, without locks' },
  },
  properties: [strictlySerializable, answered],
  tolerates: [
    { faults: ['pause', 'delay'], params: { errorMs: 4 }, requests: mixedRequests(5) },
    { faults: ['pause', 'delay'], params: { epsilonMs: 50, errorMs: 50 }, requests: mixedRequests(60) },
  ],
  // Smaller than the default bound, or a search couldn't tell a wait of half the length from a full one.
  tickMs: 2,
  label,
  pictures: { holds },
})
