/** An election in which a candidate wins unless a node with a later name objects in time. */
import { type Context, defineNode, defineProtocol, type Flaw, property } from 'splitbrain'

const rules = {
  /** Whether a node objects to a candidate with an earlier name. */
  objects: (): boolean => true,
  /** Whether a candidate withdraws after an objection. */
  withdraws: (): boolean => true,
}
type In = { type: 'stand' } | { type: 'candidate' } | { type: 'objection' }

function stand(ctx: Context): void {
  for (const peer of ctx.peers) if (peer > ctx.self) ctx.send(peer, { type: 'candidate' })
  ctx.arm('silence', 100)
}

const voter = (rule: typeof rules) =>
  defineNode<object, In>({
    start(ctx) {
      const earlier = ctx.boot === 'restart' ? ctx.peers.filter((peer) => peer < ctx.self) : []
      for (const peer of earlier) ctx.send(peer, { type: 'objection' })
      return {}
    },
    on: {
      stand(_state, message, ctx) {
        ctx.reply(message, { type: 'stand_ok' })
        stand(ctx)
      },
      candidate(_state, { from }, ctx) {
        if (rule.objects()) ctx.send(from, { type: 'objection' })
        stand(ctx)
      },
      objection(_state, _message, ctx) {
        if (rule.withdraws()) ctx.disarm('silence')
      },
    },
    timers: { silence: (_state, ctx) => ctx.output({ type: 'elected' }) },
  })

const latest = property<string | null>({
  name: 'Latest',
  says: 'a node is elected only if all those with a later name are down',
  seesDown: true,
  first: null,
  see(wrong, seen, { names }) {
    if (seen.kind !== 'output') return wrong
    const rival = names.find((name) => name > seen.node && !seen.down?.includes(name))
    return rival === undefined ? wrong : `${seen.node} was elected while ${rival} was up`
  },
  judge: { kind: 'always', broken: (wrong) => wrong },
})

export const election = defineProtocol({
  name: 'election',
  says: 'the live node with the latest name is elected',
  source: 'none',
  cluster: ['n1', 'n2', 'n3'],
  timing: 'synchronous',
  rules,
  roles: (rule) => ({ voter: voter(rule) }),
  requests: { stand: { to: 'voter', fields: {}, says: 'starts an election' } },
  properties: [latest],
  tolerates: [{ faults: [] }],
})

export const flaws: Flaw<typeof election>[] = [
  { rule: 'objects', name: 'never', says: 'a node never objects', is: () => false },
  { rule: 'withdraws', name: 'never', says: 'a candidate ignores objections', is: () => false },
]
