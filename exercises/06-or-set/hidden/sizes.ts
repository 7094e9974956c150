/** Tests the set with long elements, many adds and removes, and many replicas. */
import { type BulkRun, message, show } from '../../shared/bulkRun.ts'
import { HUNDREDS, meshOf, type Start, sampleOf, withLongAndMany, withMany } from '../../shared/largeSizes.ts'

function expectList(run: BulkRun, replica: string, elements: readonly string[]): void {
  const reply = run.ask(replica, 'ann', { type: 'get' }, { type: 'get_ok' })
  const [listed, wanted] = [new Set(reply['elements'] as readonly string[]), new Set(elements)]
  const [missing] = wanted.difference(listed)
  const [extra] = listed.difference(wanted)
  if (missing !== undefined) run.fail(`the list of ${replica} lacks ${show(missing)}`)
  if (extra !== undefined) run.fail(`the list of ${replica} has ${show(extra)}, which should not be there`)
}

function update(run: BulkRun, replica: string, type: string, element: string): void {
  run.ask(replica, 'ann', { type, element }, { type: `${type}_ok` })
}

/** The network is down meanwhile, because a replica may send its whole state after each add, and merge it slowly. */
function addAll(run: BulkRun, elements: readonly string[]): void {
  run.loses = () => true
  for (const element of elements) update(run.forget(), 'a', 'add', element)
  run.loses = () => false
}

function mergesLargeSets(start: Start, elements: readonly string[]): void {
  const run = start(...meshOf('replica', ['a', 'b']))
  addAll(run, elements)
  expectList(run.restart('a').wait(1000), 'b', elements)
  const [, middle, last] = sampleOf(elements) as [string, string, string]
  for (const element of [middle, last]) update(run, 'b', 'remove', element)
  update(run.restart('b').wait(1000), 'a', 'add', last)
  run.wait(1000)
  for (const replica of ['a', 'b'])
    expectList(
      run,
      replica,
      elements.filter((element) => element !== middle),
    )
}

/** One remove leaves as many tombstones as many would, at a fraction of the cost. */
function keepsEveryTombstone(start: Start, { length }: readonly string[]): void {
  const run = start(...meshOf('replica', ['a', 'b']))
  addAll(run, Array<string>(length).fill('milk'))
  update(run.wait(1000), 'b', 'remove', 'milk')
  run.restart('b').wait(1000)
  for (const replica of ['a', 'b']) expectList(run, replica, [])
  update(run, 'a', 'add', 'milk')
  expectList(run.wait(1000), 'b', ['milk'])
}

function gossipsToAll(start: Start, peers: readonly string[]): void {
  const run = start({ role: 'replica', self: 'a', peers })
  update(run, 'a', 'add', 'milk')
  run.forget().expect(
    peers.map((peer) => message('a', peer, { type: 'state' })),
    1000,
  )
}

function mergesEveryReplica(start: Start, replicas: readonly string[]): void {
  const run = start(...meshOf('replica', replicas))
  const [hub, last] = [replicas[0]!, replicas.at(-1)!]
  run.loses = ({ to }) => to !== hub
  for (const replica of replicas) update(run, replica, 'add', replica)
  expectList(run.wait(1000), hub, replicas)
  update(run, hub, 'remove', last)
  expectList(run.wait(1000), hub, replicas.slice(0, -1))
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'a adds elements, b removes two of them, and a adds one of those again. Each restarts once, and both have the right list a second after each change',
    mergesLargeSets,
  )
  withMany(
    'a adds milk many times, and b removes it and restarts. It stays off both lists until a adds it again',
    keepsEveryTombstone,
  )
  withMany('a sends its state to each of many replicas within a second', gossipsToAll, HUNDREDS)
  withMany(
    'each of many replicas adds its own name. The first one merges them all, and then removes the last',
    mergesEveryReplica,
    40,
  )
}
