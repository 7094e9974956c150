/**
 * Moves shards between servers while clients append to them. The old owner stops first and hands over the
 * client sessions with the data, as in DSLabs lab 4, but each shard has its own epoch.
 */
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { handoffLabel } from './handoffLabels.ts'
import { appliedOnce, noLostAppend, progressOf } from './reshardingProperties.ts'
import { client, controller } from './shardRouting.ts'
import { serverRules, shardServer } from './shardServer.ts'

const SHARDS = ['x', 'y', 'z']

export const shardHandoff = defineProtocol({
  name: 'shard-handoff',
  source: 'Michael et al., DSLabs, lab 4: Sharded Key/Value Service',
  says: 'a controller moves shards between servers while clients append rows to them',
  cluster: ['ann', 'bob', 'ctl', 's1', 's2'],
  rules: serverRules,
  roles: (rule) => ({ client, controller, server: shardServer(rule) }),
  params: {
    shards: { default: 1, says: 'the number of shards, from 1 to 3, which are named x, y and z' },
    writes: { default: 1, says: 'how many rows each client appends' },
    moves: { default: 1, says: 'how many times each shard moves to the next server' },
    retryMs: { default: 50, says: 'how long a client or the controller waits before it retries' },
    routeEarly: { default: false, says: 'whether lookups name the destination of a move in progress' },
  },
  assign(names, { shards = 1, writes = 1, moves = 1, retryMs = 50, routeEarly = false }) {
    const at = names.indexOf('ctl')
    const servers = names.slice(at + 1)
    if (at < 1 || servers.length < 2)
      throw new RangeError('shard-handoff needs clients, ctl and two or more servers, such as: ann ctl s1 s2')
    if (shards !== 1 && shards !== 2 && shards !== 3)
      throw new RangeError(`shards must be 1, 2 or 3, not ${String(shards)}`)
    for (const [name, count] of Object.entries({ writes, moves }))
      if (!Number.isInteger(count) || Number(count) < 0)
        throw new RangeError(`${name} must be a whole number, not ${String(count)}`)
    if (typeof routeEarly !== 'boolean')
      throw new RangeError(`routeEarly must be true or false, not ${String(routeEarly)}`)
    const usual = { controller: 'ctl', servers, shards: SHARDS.slice(0, shards), writes, moves, retryMs }
    const config = routeEarly ? { ...usual, routeEarly } : usual
    return Object.fromEntries(
      names.map((name, i) => {
        const role = i < at ? 'client' : i === at ? 'controller' : 'server'
        return [name, { role, peers: names.filter((other) => other !== name), config }]
      }),
    )
  },
  tolerates: [
    { faults: BENIGN_FAULTS, params: { writes: 6, moves: 4 }, limits: { delayMs: 20 } },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'bob', 'ctl', 's1', 's2', 's3'],
      params: { shards: 2, writes: 8, moves: 6 },
      limits: { delayMs: 20 },
    },
  ],
  properties: [noLostAppend, appliedOnce, progressOf(['client', 'controller'], 'every write and every move')],
  label: labelBy({ acked: ({ rows }) => `acked [${(rows as string[]).join(' ')}]` }, handoffLabel),
})
