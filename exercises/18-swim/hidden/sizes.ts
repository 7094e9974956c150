/** Tests a member with many peers and large incarnation numbers. */
import { type BulkRun, message, output } from '../../shared/bulkRun.ts'
import {
  EVERY_PEER_MS,
  HUNDREDS,
  LARGE_NUMBERS,
  MANY_PEERS,
  type Start,
  withLargeNumbers,
  withMany,
} from '../../shared/largeSizes.ts'
import type { Entry, News, Status } from './cluster.ts'

/** More than 64. Probing them all takes thousands of messages, each of which lists them all. */
const PROBED_PEERS = 70

const memberWith = (peers: readonly string[]) => ({ role: 'member', self: 'a', peers })

function newsOf(names: readonly string[], status: Status, incarnation = 0): News {
  return Object.fromEntries(names.map((name) => [name, { status, incarnation }]))
}

/** Pings a with this news, and returns the news in its ack. */
function ping(run: BulkRun, from: string, news: News): Partial<News> {
  return run.ask('a', from, { type: 'ping', news }, { type: 'ack' })['news'] as News
}

function expectEntry(run: BulkRun, told: Partial<News>, name: string, { status, incarnation }: Entry): void {
  if (told[name]?.status !== status || told[name].incarnation !== incarnation)
    run.fail(`the ack of a does not list ${name} as ${status} with incarnation ${incarnation}`)
}

function tracksEverySuspect(start: Start, peers: readonly string[]): void {
  const run = start(memberWith(peers))
  const suspects = peers.slice(1)
  const news = { ...newsOf(['a', ...peers], 'alive'), ...newsOf(suspects, 'suspect', 1) }
  const lists = (status: Status) => suspects.map((member) => output('a', { type: 'lists', member, status }))
  const told = ping(run, peers[0]!, news)
  for (const name of peers) expectEntry(run, told, name, news[name]!)
  run.expect(lists('suspect')).wait(2990)
  for (const dead of lists('dead')) run.expectNone(dead)
  run.expect(lists('dead'), 17_020)
}

function helpsEveryAsker(start: Start, peers: readonly string[]): void {
  const news = newsOf(['a', ...peers], 'alive')
  const [first, ...others] = peers as [string, ...string[]]
  const manyAskers = others.map((asker) => ({ asker, member: first }))
  const manyTargets = others.map((member) => ({ asker: first, member }))
  for (const asks of [manyAskers, manyTargets]) {
    const run = start(memberWith(peers))
    // An answer may have added fields to its ping, and expect them back.
    run.respond = ({ body }) => (body.type === 'ping' ? { ...body, type: 'ack', news } : null)
    run.receiveAll(asks.map(({ asker, member }) => message(asker, 'a', { type: 'ask', member, news })))
    run.expect(asks.map(({ asker, member }) => message('a', asker, { type: 'heard', member })))
  }
}

function probesEveryPeer(start: Start, peers: readonly string[]): void {
  start(memberWith(peers)).expect(
    peers.map((peer) => message('a', peer, { type: 'ping' })),
    EVERY_PEER_MS,
    { isRandom: true },
  )
}

function comparesLargeIncarnations(start: Start): void {
  const run = start(memberWith(['b', 'c']))
  for (const incarnation of LARGE_NUMBERS) {
    const sender = newsOf(['b'], 'alive')
    const own = ping(run, 'b', { ...sender, ...newsOf(['a', 'c'], 'suspect', incarnation - 1) })['a']
    if (own?.status !== 'alive' || !(own.incarnation >= incarnation))
      run.fail(`a did not refute a suspicion with incarnation ${incarnation - 1}`)
    const told = ping(run, 'b', { ...newsOf(['a', 'b'], 'alive'), ...newsOf(['c'], 'alive', incarnation) })
    expectEntry(run, told, 'c', { status: 'alive', incarnation })
  }
}

export function expectRulesAtLargeSizes(): void {
  withMany(
    'a hears that many members are suspect. It passes all of that on, and lists each as dead after 3 to 20 s',
    tracksEverySuspect,
    HUNDREDS,
  )
  withMany(
    'many members ask a about one, or one asks about many. Each ask gets its heard when the ack arrives',
    helpsEveryAsker,
    MANY_PEERS,
  )
  withMany('a probes each of many members sooner or later', probesEveryPeer, PROBED_PEERS)
  withLargeNumbers(
    'a refutes a suspicion with a large incarnation, and accepts the refutation of another member',
    comparesLargeIncarnations,
  )
}
