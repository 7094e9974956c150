/**
 * Multi-Paxos properties: all servers apply commands in the same order, and a stable leader needs only one
 * round trip per command.
 */
import { property } from '../../world/property.ts'

type Order = {
  /** The commands in log order. Each position records the command from the first server that applied it. */
  readonly log: readonly string[]
  /** The number of commands each server has applied since it last started. */
  readonly count: { readonly [node: string]: number }
  readonly wrong: string | null
}

/**
 * All servers apply commands in the same order. Servers emit `{ type: 'apply', index, command }`, starting
 * again at index 1 after a restart.
 */
export const sameOrder = property<Order>({
  name: 'SameOrder',
  says: 'Same order: all servers apply the same commands in the same order',
  byName: true,
  first: { log: [], count: {}, wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'apply' || fold.wrong !== null) return fold
    const { node, body } = seen
    const command = String(body['command'])
    const position = body['index'] === 1 ? 0 : (fold.count[node] ?? 0)
    const count = { ...fold.count, [node]: position + 1 }
    const other = fold.log[position]
    if (other === undefined) return { ...fold, count, log: [...fold.log, command] }
    if (other === command) return { ...fold, count }
    return {
      ...fold,
      wrong: `command ${position + 1} of ${node} is ${command}, and that of another server is ${other}`,
    }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

type WaitingClients = { readonly clients: readonly string[]; readonly wrong: string | null }

/**
 * Claims that no request ever waits for phase 1. The claim fails if a leader is elected while a request is
 * pending.
 */
export const oneRoundTrip = property<WaitingClients>({
  name: 'OneRoundTrip',
  says: 'One round trip: no client waits while a server asks for promises',
  byName: 'always',
  first: { clients: [], wrong: null },
  see(fold, seen) {
    if (fold.wrong !== null) return fold
    if (seen.kind === 'invoke') return { ...fold, clients: [...fold.clients, nameOf(seen.op)].sort() }
    if (seen.kind === 'return')
      return { ...fold, clients: fold.clients.filter((client) => client !== nameOf(seen.op)) }
    if (seen.kind !== 'output' || seen.body.type !== 'elected' || fold.clients.length === 0) return fold
    return { ...fold, wrong: `${fold.clients[0]} waited while ${seen.node} asked for promises` }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

function nameOf({ client, n }: { readonly client: string; readonly n: number }): string {
  return n === 1 ? client : `${client} (request ${n})`
}
