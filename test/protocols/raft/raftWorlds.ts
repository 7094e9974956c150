/** Places in the life of a Raft election from which it shows whether a leader stays: led to step by step. */
import type { Body } from '../../../src/node/node.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import type { Choice } from '../../../src/world/choice.ts'
import type { Model } from '../../../src/world/model.ts'
import type { World } from '../../../src/world/world.ts'
import { lead } from '../stories.ts'

/** n1 leads, and both others have heard it; then these links are cut. */
export function led(model: Model, links: readonly string[]): World {
  const asked = model.params['preVote'] === true ? ['n2 receives PreVote', 'n1 receives PreVoteResult'] : []
  const votes = ['n2 receives RequestVote', 'n3 receives RequestVote', 'n1 receives RequestVoteResult']
  const heard = ['n2 receives AppendEntries', 'n3 receives AppendEntries']
  const cut: Choice[] = links.length > 0 ? [{ kind: 'cut', links }] : []
  const world = lead(model, ["n1's timer election", ...asked, ...votes, ...heard, ...cut])
  return { ...world, wire: [] }
}

/** n1 leads; n3 was alone for two seconds, and is back. */
export function cameBack(model: Model): World {
  const from = led(model, ['n1>n3', 'n2>n3', 'n3>n1', 'n3>n2'])
  return { ...simulate(model, { from, untilMs: 2000 }).last, cut: [] }
}

/** n2 was elected in term 2, by n3, which was down for a moment before. n1 leads term 1, and each has just told the other so. */
export function twoTerms(model: Model): World {
  const votes = ["n2's timer election", 'n3 receives RequestVote', 'n2 receives RequestVoteResult']
  return lead(model, ["n1's timer heartbeat", 'n3 crashes', 'n3 restarts', ...votes], led(model, []))
}

/** n1 leads by the vote of n2, and the link between n1 and n3 is cut: if n3 is elected next, only n2 can tell n1. */
export function cutOff(model: Model): World {
  const elected = ["n1's timer election", 'n2 receives RequestVote', 'n1 receives RequestVoteResult']
  return lead(model, [...elected, { kind: 'cut', links: ['n1>n3', 'n3>n1'] }])
}

/** n1 logged a in term 1, alone. It came back, leads term 2 by the vote of n2, and has logged b. Nothing is in flight. */
export function aheadOfAll(model: Model): World {
  const elected = ["n1's timer election", 'n2 receives RequestVote', 'n1 receives RequestVoteResult']
  const submitted = (command: string): (string | Choice)[] => [
    { kind: 'request', client: `client of ${command}`, to: 'n1', body: { type: 'submit', command } },
    'n1 receives submit',
  ]
  const alone = lead(model, [...elected, ...submitted('a')])
  const back = lead(model, ['n1 crashes', 'n1 restarts', ...elected], { ...alone, wire: [] })
  return { ...lead(model, submitted('b'), { ...back, wire: [] }), wire: [] }
}

const ask = (client: string, to: string, body: Body): (string | Choice)[] => [
  { kind: 'request', client, to, body },
  `${to} receives ${body.type}`,
]
const elect = (node: string, voter: string) => [
  `${node}'s timer election`,
  `${voter} receives RequestVote`,
  `${node} receives RequestVoteResult`,
]
/** The leader and one follower bring their logs in line, and commit them. */
const commit = (leader: string, follower: string) => [
  `${follower} receives AppendEntries`,
  `${leader} receives AppendEntriesResult`,
]
const write = (value: number): Body => ({ type: 'write', key: 'x', value })
const read: Body = { type: 'read', key: 'x' }

/** n1 leads the replicated map by the vote of n2, and has told ann that x is 1. n3 has heard nothing. */
function wroteOne(model: Model): World {
  const asked = lead(model, [...elect('n1', 'n2'), ...commit('n1', 'n2'), ...ask('ann', 'n1', write(1))])
  const written = lead(model, [...commit('n1', 'n2'), 'ann receives write_ok'], only(asked, 'n1', 'n2'))
  return { ...written, wire: [] }
}

/** Without the messages that are not from one of these to the other. */
const only = (world: World, from: string, to: string): World => ({
  ...world,
  wire: world.wire.filter((envelope) => envelope.from === from && envelope.to === to).slice(-1),
})

/** n2 answered n1, was elected by n3, and told ann that x is 2. The answer is under way, and bob asks n1. */
export function oldAnswerUnderWay(model: Model): World {
  const beaten = lead(model, ["n1's timer heartbeat", 'n2 receives AppendEntries'], wroteOne(model))
  const old = only(beaten, 'n2', 'n1').wire
  const elected = lead(model, elect('n2', 'n3'), { ...beaten, wire: [] })
  const asked = lead(model, [...commit('n2', 'n3'), ...ask('ann', 'n2', write(2))], only(elected, 'n2', 'n3'))
  const written = lead(model, [...commit('n2', 'n3'), 'ann receives write_ok'], only(asked, 'n2', 'n3'))
  return lead(model, ask('bob', 'n1', read).slice(0, 1), { ...written, wire: old })
}

/** n1 told ann that x is 1, and crashed. n2 was elected by n3, and bob asks it. */
export function electedWithoutCommit(model: Model): World {
  const elected = lead(model, ['n1 crashes', ...elect('n2', 'n3')], wroteOne(model))
  return lead(model, ask('bob', 'n2', read).slice(0, 1), elected)
}

/** n1 leads, and n2 has just answered it, crashed and come back. n3 hears nothing any more, and asks n2 for its vote. What clients ask is on its way. */
export function voterRestarted(model: Model): World {
  const ofClients = (world: World) => ({ ...world, wire: world.wire.filter(({ from }) => from === 'ann') })
  const beat = ["n1's timer heartbeat", 'n2 receives AppendEntries', 'n1 receives AppendEntriesResult']
  let world = lead(model, [...elect('n1', 'n2'), ...commit('n1', 'n2'), 'n3 receives AppendEntries'])
  const dueUs = world.nodes['n3']!.timers.find(({ timer }) => timer === 'election')!.dueUs
  while (dueUs - world.timeUs > 50_000) world = lead(model, beat, ofClients(world))
  const asked = lead(model, ['n2 crashes', 'n2 restarts', "n3's timer election"], ofClients(world))
  return { ...asked, wire: asked.wire.filter(({ to }) => to !== 'n1') }
}

/** n1 still believes that it leads, and receives a read. n2 has just been elected by n3. */
export function replacedWhileRead(model: Model): World {
  const first = { ...lead(model, elect('n1', 'n2')), wire: [] }
  return lead(model, [...elect('n2', 'n3'), ...ask('bob', 'n1', read)], first)
}
