/** Names the messages of Zab, of ZooKeeper's clients, and of its lock recipe. */
import type { Json } from '../../base/canonical.ts'
import type { Body } from '../../node/node.ts'
import { fencingLabel } from '../locks/lockLabels.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

type Proposal = { readonly epoch: number; readonly counter: number; readonly command: Json }

function describeHistory(history: Json | undefined): string {
  const last = (history as readonly Proposal[]).at(-1)
  return last === undefined ? 'empty history' : `last zxid ${last.epoch}.${last.counter}`
}

function describeCommand(command: Json | undefined): string {
  const { key, value } = (command ?? {}) as Body
  return key === undefined ? formatValue(command) : `${key}=${formatValue(value)}`
}

export const zabLabel = labelBy({
  newEpoch: ({ epoch }) => ['NEWEPOCH', `epoch ${epoch}`],
  ackEpoch({ epoch, report, synced, history }) {
    const state = (report ?? { current: synced, history }) as Body
    return [
      'ACKEPOCH',
      `currentEpoch ${state['current']}, ${describeHistory(state['history'])}`,
      `for epoch ${epoch}`,
    ]
  },
  newLeader: ({ epoch, history }) => ['NEWLEADER', `epoch ${epoch}, ${describeHistory(history)}`],
  propose({ next, epoch }) {
    const proposal = next as Proposal
    return [
      'PROPOSE',
      describeCommand(proposal.command),
      `zxid ${proposal.epoch}.${proposal.counter}`,
      '|',
      `epoch ${epoch}`,
    ]
  },
  ack: ({ length, epoch }) => ['ACK', '|', `position ${length}`, `epoch ${epoch}`],
  commit: ({ length, epoch }) => ['COMMIT', '|', `position ${length}`, `epoch ${epoch}`],
  ping: ({ epoch, committed, length }) => [
    'PING',
    '|',
    `epoch ${epoch}`,
    `${committed} of ${length} committed`,
  ],
  sync: ({ epoch }) => (epoch === undefined ? ['sync call'] : ['SYNC', `epoch ${epoch}`]),
  refused: ({ epoch }) => ['REFUSED', `epoch ${epoch}`],
  submit: ({ command }) => ['submit', formatValue(command)],
  submit_ok: ({ index }) => ['reply', `applied at position ${index}`],
  read: ({ key }) => ['read', formatValue(key)],
  write: ({ key, value }) => ['write', `${key}=${formatValue(value)}`],
  flush: ['flush'],
  flushed: ({ committed }) => ['flushed', `to position ${committed}`],
  elected: ({ epoch }) => `leads epoch ${epoch}`,
  apply: ({ command, zxid }) => `apply ${command}, zxid ${zxid}`,
})

export const lockRecipeLabel = labelBy(
  {
    create: ['create', 'ephemeral znode'],
    created: ({ number }) => ['created', `lock-${number}`],
    list: ['getChildren'],
    nodes: ({ numbers }) => [
      'children',
      formatValue((numbers as number[]).map((number) => `lock-${number}`)),
    ],
    watch: ({ number }) => ['exists', `lock-${number}, with a watch`],
    gone: ({ number }) => ['NodeDeleted', `lock-${number}`],
    remove: ({ number }) => ['delete', `lock-${number}`],
    removed: ({ number }) => ['deleted', `lock-${number}`],
    ping: ['session ping'],
    expired: ['session expired'],
    holds: ({ number }) => `holds lock-${number}`,
    wrote: ({ number }) => `stored the write with token ${number}`,
  },
  fencingLabel,
)
