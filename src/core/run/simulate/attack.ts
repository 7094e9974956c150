/**
 * Plays the Byzantine nodes of a random run. Lies that are drawn independently tend to cancel out, so each run
 * draws a few tactics and keeps to them.
 */

import { canonicalText, sameCanonical } from '../../base/canonical.ts'
import { hashText, type RandomStream, randomStream } from '../../base/random.ts'
import type { Body } from '../../node/node.ts'
import { type Choice, type Parcel, parcelOf } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import { fabricatedMessages, replacementLies } from '../../world/lies.ts'
import { freeFields } from '../../world/lieTable.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import type { SimulationBackend } from './mutableState.ts'

/** Extra messages could otherwise keep triggering each other forever. */
const MAX_EXTRA_MESSAGES = 60

interface Tactics {
  /** Messages that agree in this respect get the same treatment, so that one story is told consistently. */
  readonly audience: 'everyone' | 'receiver' | 'receiverAndType' | 'message'
  /** The probabilities of withholding a message, and of changing one that isn't withheld. */
  readonly withhold: number
  readonly change: number
  /** The probability of an unprompted message after each step. */
  readonly forge: number
  /** Whether a changed message gets the values of an earlier one, which a slow but correct node may confirm. */
  readonly isStale: boolean
  /** How often each message is sent. */
  readonly copies: number
  /** Whether the messages arrive at once, ahead of those from correct nodes. */
  readonly rushes: boolean
}

export class Attack {
  private readonly rng: RandomStream
  private readonly tactics: Tactics
  /** The messages that Byzantine nodes have sent to other nodes or received from them. */
  private readonly replayable: Body[] = []
  /** The latest truthful message for each receiver and type. */
  private readonly previous = new Map<string, Body>()
  private extraMessages = 0
  /** The message that the current step delivers, if any. */
  private received: Body | null = null

  constructor(
    private readonly model: Model,
    private readonly first: World,
    private readonly backend: SimulationBackend,
    private readonly take: (choice: Choice) => boolean,
  ) {
    const rng = randomStream(model.options.seed, 'attack')
    const nodes = model.cluster.names.length
    this.rng = rng
    this.tactics = {
      audience: rng.choose(['everyone', 'receiver', 'receiver', 'receiverAndType', 'message'] as const),
      withhold: rng.choose([0, 0, 0, 0, 0.3, 0.3, 0.5, 1]),
      change: rng.choose([0.3, 1, 1]),
      forge: rng.choose([0, 0, 0.03, 0.15]),
      copies: rng.choose([1, 1, 1, 2, nodes, nodes]),
      isStale: rng.chance(0.5),
      rushes: rng.chance(0.7),
    }
  }

  /** Reacts to a step of the run. Replies to clients stay intact, and a request is forged only if `lies` has it. */
  after({ choice, sent }: StepRecord): void {
    const { traitors } = this.backend.byzantine
    if (choice.kind === 'traitor') {
      for (const message of this.first.wire) if (message.from === choice.node) this.tamper(parcelOf(message))
      if (this.tactics.forge > 0 && this.rng.chance(0.5)) this.forge(choice.node)
    }
    if (traitors.length === 0 || !['deliver', 'fire', 'restart'].includes(choice.kind)) return
    if (
      choice.kind === 'deliver' &&
      traitors.includes(choice.parcel.to) &&
      this.isBetweenNodes(choice.parcel)
    )
      this.replayable.push(choice.parcel.body)
    this.received = choice.kind === 'deliver' ? choice.parcel.body : null
    for (const message of sent) if (traitors.includes(message.from)) this.tamper(parcelOf(message))
    const isOwnDoing = choice.kind === 'deliver' && traitors.includes(choice.parcel.from)
    if (!isOwnDoing && this.rng.chance(this.tactics.forge)) this.forge(this.rng.choose(traitors))
  }

  private isBetweenNodes({ from, to }: Parcel): boolean {
    return from !== to && [from, to].every((name) => this.model.nodes[name] !== undefined)
  }

  private tamper(message: Parcel): void {
    if (!this.isBetweenNodes(message)) return
    const { from: node, to } = message
    this.replayable.push(message.body)
    const body = this.replacement(message)
    if (!sameCanonical(body, message.body)) this.take({ kind: 'lie', node, to, instead: message, body })
    if (body === null) return
    this.rush({ ...message, body })
    this.send(node, to, body, this.tactics.copies - 1)
  }

  private replacement(message: Parcel): Body | null {
    const { to, body } = message
    const stale = this.tactics.isStale ? this.staleVersion(message) : body
    if (!sameCanonical(stale, body)) return stale
    const audience = this.audienceOf(to, body.type)
    if (this.fraction(audience, 'withhold') < this.tactics.withhold) return null
    if (this.fraction(audience, 'change') >= this.tactics.change) return body
    const lies = replacementLies(this.model, this.backend.byzantine, message).filter((lie) => lie !== null)
    // A receiver discards a message with the wrong round or id, so each run leaves some fields as they are.
    const fixed = Object.keys(body).filter((field) => this.fraction(field, 'fixed') < 0.5)
    const plausible = lies.filter((lie) =>
      fixed.every((field) => sameCanonical(lie[field] ?? null, body[field]!)),
    )
    return this.favorite(audience, [body, ...(plausible.length > 0 ? plausible : lies)])
  }

  /** Goes back to the previous message of this type, except in the fields that repeat the message just received. */
  private staleVersion({ to, body }: Parcel): Body {
    const earlier = this.previous.get(`${to}/${body.type}`)
    this.previous.set(`${to}/${body.type}`, body)
    const fields = freeFields(this.model.protocol.lies, body.type).filter(
      (field) =>
        earlier?.[field] !== undefined && !sameCanonical(this.received?.[field] ?? null, body[field] ?? null),
    )
    return { ...body, ...Object.fromEntries(fields.map((field) => [field, earlier![field]!])) }
  }

  private forge(node: string): void {
    const { model, rng } = this
    const replays = this.replayable.filter(({ type }) => model.protocol.requests?.[type] === undefined)
    const bodies = rng.chance(0.25) ? replays : fabricatedMessages(model, this.backend.byzantine, node)
    if (bodies.length === 0) return
    const type = rng.choose([...new Set(bodies.map((body) => body.type))])
    const alike = bodies.filter((body) => body.type === type)
    const shared = rng.chance(0.5) ? rng.choose(alike) : null
    const reach = rng.choose([0.5, 1])
    for (const to of model.cluster.names)
      if (to !== node && Object.hasOwn(model.nodes[to]!.on, type) && rng.chance(reach))
        this.send(node, to, shared ?? this.favorite(this.audienceOf(to, type), alike), this.tactics.copies)
  }

  private send(node: string, to: string, body: Body, copies: number): void {
    for (let i = 0; i < copies && this.extraMessages++ < MAX_EXTRA_MESSAGES; i++)
      if (this.take({ kind: 'lie', node, to, instead: null, body }))
        this.rush({ from: node, to, body, op: null })
  }

  private rush(parcel: Parcel): void {
    if (this.tactics.rushes) this.take({ kind: 'deliver', parcel, atUs: this.backend.timeUs })
  }

  private audienceOf(to: string, type: string): string {
    const message = String(this.rng.integer(0, 1_000_000))
    return { everyone: '', receiver: to, receiverAndType: `${to}/${type}`, message }[this.tactics.audience]
  }

  /** Ranks the bodies by their fields' values, so that an audience hears the same value in every type of message. */
  private favorite(audience: string, bodies: readonly Body[]): Body {
    const scores = bodies.map((body) =>
      Object.entries(body).reduce((sum, field) => sum + this.fraction(audience, canonicalText(field)), 0),
    )
    return bodies[scores.indexOf(Math.max(...scores))]!
  }

  /** Returns a random number from 0 to 1 that stays the same for these words throughout the run. */
  private fraction(...words: readonly string[]): number {
    return hashText([this.model.options.seed, ...words].join('/')) / 2 ** 32
  }
}
