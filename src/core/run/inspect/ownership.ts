/**
 * Checks the invariants that span the groups of a service with shards. A server may lag, so a group's state is
 * that at the highest commit index which any of its servers has shown.
 */
import { englishList } from '../../base/text/text.ts'
import type { ShardState } from '../../node/description.ts'
import type { Body } from '../../node/node.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { homeOf, layoutOf } from '../../world/shards.ts'
import type { World } from '../../world/world.ts'
import { BrokenInvariant, INSPECT } from './invariants.ts'
import { entryAt, type ServerView } from './serverView.ts'

/** What one server showed at one commit index. */
interface Shown {
  readonly name: string
  readonly committed: number
  readonly shards: readonly ShardState[]
}

interface Group {
  latest: Shown
  /** Later states of servers that crashed in the handler. They may have been lost, so they only ever excuse. */
  doubts: Shown[]
  /** The first server to show each commit index. */
  readonly byIndex: Map<number, Shown>
}

export class Ownership {
  readonly #groups: readonly Group[]
  readonly #layout: ReturnType<typeof layoutOf>

  constructor(
    private readonly model: Model,
    private readonly world: () => Pick<World, 'clients'>,
  ) {
    this.#layout = layoutOf(model)
    const latest: Shown = { name: '', committed: -1, shards: this.#layout.owners.map(() => 'absent') }
    this.#groups = this.#layout.groups.map(() => ({ latest, doubts: [], byIndex: new Map() }))
  }

  /** Returns the state of a shard in each group, or null if the servers don't report it. */
  statesOf(shard: number): readonly ShardState[] | null {
    const isReported = this.#groups.every(({ latest }) => latest.committed >= 0)
    return isReported ? this.#groups.map(({ latest }) => latest.shards[shard]!) : null
  }

  /** Requires a server's memory, or an image of its disk, to agree with the others at its commit index. */
  compare(name: string, { shards, committed }: ServerView, subject: string, owner = name): void {
    if (shards === undefined) return
    const { length } = this.#layout.owners
    if (shards.length !== length)
      throw new BrokenInvariant(
        INSPECT,
        `inspect failed on ${name}: shards must have an item for each of the ${length} shards, but it has ${shards.length}`,
      )
    const { byIndex } = this.#groups[this.#groupOf(name)]!
    const known = byIndex.get(committed)
    if (known === undefined) return void byIndex.set(committed, { name: owner, committed, shards })
    const shard = shards.findIndex((state, i) => state !== known.shards[i])
    if (shard >= 0)
      throw new BrokenInvariant(
        'SameShards',
        `${subject} at commit index ${committed} with shard ${shard} ${shards[shard]}, where ${known.name} had it ${known.shards[shard]}`,
      ).at(committed)
  }

  /** Notes the memory of a server that crashed in its handler, perhaps after it had told another group. */
  doubt(name: string, { shards, committed }: ServerView): void {
    const { latest, doubts } = this.#groups[this.#groupOf(name)]!
    if (shards !== undefined && committed > latest.committed) doubts.push({ name, committed, shards })
  }

  /** Notes a server's memory, whose entries up to `committed` are durable on a majority. */
  advance(name: string, view: ServerView): void {
    const { shards, committed } = view
    const own = this.#groupOf(name)
    const group = this.#groups[own]!
    const before = group.latest
    if (shards === undefined || committed <= before.committed) return
    group.latest = { name, committed, shards }
    group.doubts = group.doubts.filter((doubt) => doubt.committed > committed)
    for (const [shard, state] of shards.entries())
      if (state !== before.shards[shard]) this.#checkChange(own, shard, before, causeOf(name, view, before))
  }

  #checkChange(own: number, shard: number, before: Shown, cause: string): void {
    const state = this.#groups[own]!.latest.shards[shard]
    const isServer = (group: Group, i: number): boolean =>
      i !== own && possibleStates(group, shard).every((one) => one === 'served')
    const rival = this.#groups.findIndex(isServer)
    if (state === 'served' && rival >= 0)
      throw new BrokenInvariant(
        'OneOwner',
        `${cause}, and so group ${own} serves shard ${shard}, but group ${rival} serves it too`,
      )
    if (!this.#groups.some((group) => mayHold(group, shard)))
      throw new BrokenInvariant(
        'ShardKept',
        `${cause}, and so group ${own} dropped shard ${shard}, but no other group has it committed`,
      )
    if (before.shards[shard] === 'served' && this.#homeOf(shard) === own)
      throw new BrokenInvariant(
        'MoveHolds',
        `${cause}, and so group ${own} stopped serving shard ${shard}, although every move of that shard had its result`,
      )
  }

  /** Checks the step in which a client may have got the result of a move. */
  checkResult({ choice }: StepRecord): void {
    if (choice.kind !== 'deliver' || choice.parcel.body.type !== 'ok') return
    const { from, to: client } = choice.parcel
    const request = this.world().clients[client]?.at(-1)?.request as Body | undefined
    if (request?.type !== 'move') return
    const shard = request['shard'] as number
    const home = this.#homeOf(shard)
    if (home >= 0 && this.statesOf(shard) !== null && !mayHold(this.#groups[home]!, shard))
      throw new BrokenInvariant(
        'MoveHolds',
        `${from} acknowledged the move of shard ${shard} to group ${home}, but that group doesn't have it committed`,
      )
  }

  /** Returns -1 while a move has no result. */
  #homeOf(shard: number): number {
    return this.#groupOf(homeOf(this.model, this.world(), { type: 'get', shard })[0] ?? '')
  }

  #groupOf(name: string): number {
    return this.#layout.groups.findIndex((group) => group.includes(name))
  }
}

function possibleStates({ latest, doubts }: Group, shard: number): ShardState[] {
  return [latest, ...doubts].map(({ shards }) => shards[shard]!)
}

function mayHold(group: Group, shard: number): boolean {
  return possibleStates(group, shard).some((state) => state !== 'absent')
}

/** Names the entries without a key that have been applied since `before`, unless they are compacted. */
function causeOf(name: string, view: ServerView, before: Shown): string {
  const types = new Set<string>()
  for (let index = before.committed + 1; index <= view.committed; index++) {
    const { type, key, client, seq } = (entryAt(view, index)?.value ?? {}) as Partial<Body>
    if (typeof type === 'string' && key === undefined)
      types.add(seq === undefined ? type : `${client}'s ${type} #${seq}`)
  }
  if (types.size === 0) return `${name} reached commit index ${view.committed}`
  return `${name} applied ${englishList([...types])} up to index ${view.committed}`
}
