/** Interns the messages of a search and tracks their receivers and canonical order. */
import { lowerBound } from '../../base/collections.ts'
import type { Event } from '../../node/node.ts'
import type { Parcel } from '../../world/choice.ts'
import { linkText } from '../../world/faults/links.ts'
import { placedText } from '../../world/world.ts'
import { Interner } from '../intern.ts'
import { Pairs } from './pairs.ts'

interface Placed {
  readonly parcel: Parcel
  readonly place: number
}

export class PackedMessages {
  /** The index of the receiving node, or -1 for a client, by message id. */
  readonly receivers: number[] = []
  /** Whether the sender is a client, by message id. */
  readonly fromClient: boolean[] = []
  /** The event that the receiver handles, by message id. */
  readonly events: number[] = []
  /**
   * Each message's rank when all messages are sorted by text. Comparing ranks is faster than comparing texts.
   */
  readonly ranks: number[] = []
  /** The id of each message's link. Used on a FIFO network. */
  readonly links: number[] = []
  /** Each message's position in its link's queue. */
  readonly places: number[] = []
  readonly interned = new Interner<Placed>(({ parcel, place }) => placedText(parcel, place))
  private readonly linkIds = new Interner<string>((link) => link)
  private readonly elsewhere = new Pairs()
  private readonly inOrder: number[] = []

  constructor(
    private readonly names: readonly string[],
    private readonly eventIds: Interner<Event>,
  ) {}

  value(id: number): Parcel {
    return this.interned.value(id).parcel
  }

  /** Returns every message that was in flight in some state. */
  all(): Parcel[] {
    return Array.from({ length: this.interned.size }, (_, id) => this.value(id))
  }

  /** Returns the id of the same message at another position in its link's queue. */
  at(id: number, place: number): number {
    if (this.places[id] === place) return id
    const known = this.elsewhere.get(id, place)
    if (known >= 0) return known
    const moved = this.id(this.value(id), place)
    this.elsewhere.add(id, place, moved)
    return moved
  }

  id(message: Parcel, place = 0): number {
    const id = this.interned.id({ parcel: message, place })
    if (id >= this.receivers.length) this.describeNew()
    return id
  }

  /** Fills in the lookup tables for all new messages, including any that other threads have interned. */
  describeNew(): void {
    for (let id = this.receivers.length; id < this.interned.size; id++) {
      const { parcel, place } = this.interned.value(id)
      const { from, to, body, op } = parcel
      this.receivers.push(this.names.indexOf(to))
      this.fromClient.push(!this.names.includes(from))
      this.events.push(this.eventIds.id({ kind: 'receive', from, body, op }))
      this.links.push(this.linkIds.id(linkText(from, to)))
      this.places.push(place)
      this.rank(id)
    }
  }

  /** Inserts a new message into the ranking. This takes linear time, but there are few distinct messages. */
  private rank(id: number): void {
    const text = this.interned.text(id)
    const low = lowerBound(this.inOrder, (other) => this.interned.text(other) < text)
    this.inOrder.splice(low, 0, id)
    for (let place = low; place < this.inOrder.length; place++) this.ranks[this.inOrder[place]!] = place
  }
}
