/** Keeps the messages of a run, and chooses old ones to deliver. It compares numbers, but knows no field. */
import type { RandomStream } from '../../../base/random.ts'
import type { SentMessage } from '../recorder.ts'

/** A type of message is rare if it makes up less than this share of a run's messages. */
const RARE_SHARE = 1 / 25

/** The messages of one type on one link. */
interface Kind {
  readonly all: SentMessage[]
  /** For each numeric field, the latest message with its highest value among the first `ranked`. */
  readonly highest: Map<string, { readonly value: number; readonly message: SentMessage }>
  ranked: number
}

export class OldMessages {
  readonly #byReceiver = new Map<string, Map<string, Kind>>()
  readonly #countByType = new Map<string, number>()
  #total = 0

  constructor(private readonly random: RandomStream) {}

  keep(message: SentMessage): void {
    const { from, to, op, body } = message.envelope
    const name = op === null ? `${from} ${body.type}` : 'request'
    const kinds = this.#byReceiver.get(to) ?? new Map<string, Kind>()
    const kind: Kind = kinds.get(name) ?? { all: [], highest: new Map(), ranked: 0 }
    this.#byReceiver.set(to, kinds.set(name, kind))
    kind.all.push(message)
    this.#countByType.set(body.type, (this.#countByType.get(body.type) ?? 0) + 1)
    this.#total++
  }

  isRare({ envelope }: SentMessage): boolean {
    return this.#countByType.get(envelope.body.type)! < this.#total * RARE_SHARE
  }

  /** Returns up to `most` messages to a node, one per kind, so that rare kinds get an equal chance. */
  sample(to: string, most: number, lastId = Number.POSITIVE_INFINITY): SentMessage[] {
    const { random } = this
    const kinds = [...(this.#byReceiver.get(to)?.values() ?? [])]
    const chosen: SentMessage[] = []
    while (chosen.length < most && kinds.length > 0) {
      const { all } = kinds.splice(random.integer(0, kinds.length - 1), 1)[0]!
      const last = all.findLastIndex(({ envelope }) => envelope.id <= lastId)
      if (last < 0) continue
      const age = random.choose([0, 0, 0, 1, 2, random.integer(0, last)])
      chosen.push(all[Math.max(0, last - age)]!)
    }
    return chosen
  }

  /** Returns a node's peer messages from before `beforeUs` that have the highest value of some field. */
  highest(node: string, end: 'from' | 'to', beforeUs: number): SentMessage[] {
    const found = new Set<SentMessage>()
    for (const kinds of this.#byReceiver.values())
      for (const kind of kinds.values()) {
        const { envelope } = kind.all[0]!
        if (envelope[end] !== node || envelope.op !== null) continue
        while ((kind.all[kind.ranked]?.envelope.sentUs ?? beforeUs) < beforeUs) rankNext(kind)
        for (const { message } of kind.highest.values()) found.add(message)
      }
    return [...found]
  }
}

function rankNext(kind: Kind): void {
  const message = kind.all[kind.ranked++]!
  for (const [field, value] of Object.entries(message.envelope.body))
    if (typeof value === 'number' && value >= (kind.highest.get(field)?.value ?? value))
      kind.highest.set(field, { value, message })
}
