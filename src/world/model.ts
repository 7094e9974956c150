/** Protocol: what an author defines. Model: a protocol with a cluster, parameters and rules filled in. */
import type { Json, Value } from '../base/canonical.ts'
import type { RandomStream } from '../base/random.ts'
import type { AnyNode, Body, StateView } from '../node/node.ts'
import type { Signatures } from '../node/signatures.ts'
import type { Choice } from './choice.ts'
import type { DiskMode } from './disk.ts'
import type { AnyProperty, Cluster } from './property.ts'
import type { World } from './world.ts'

/**
 * `set`: a message may be received any number of times. `bag`: each copy once, in any order. `fifo`: each once,
 * and what one node sends to another in the order of sending.
 */
export const WIRES = ['bag', 'set', 'fifo'] as const
export type Wire = (typeof WIRES)[number]

/** A named decision of a protocol, as a plain function. Each protocol types its own. */
// biome-ignore lint/suspicious/noExplicitAny: the one place where rules of all protocols meet
export type Rule = (...args: any[]) => unknown

/** The rules of a protocol whose rule types are not known. */
export type AnyRules = { readonly [name: string]: Rule }

/** Requires every member of `Rules` to be a function. Unlike `AnyRules`, it accepts an interface. */
export type RuleSet<Rules> = { readonly [Name in keyof Rules]: Rule }

export interface Parameter {
  readonly default: Json
  readonly says: string
}

interface RequestKind {
  /** The role that takes it. */
  readonly to: string
  readonly fields: { readonly [field: string]: Json }
  readonly says: string
}

/** What a node of a cluster is and knows. */
export interface Assignment {
  readonly role: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
}

/** What `defineProtocol` takes. Only `name`, `cluster`, `roles` and `properties` are required. */
export interface ProtocolDefinition<Rules extends RuleSet<Rules> = AnyRules> {
  /** Lower case with dashes. */
  readonly name: string
  /** Where it is published: author, title, section. */
  readonly source?: string
  /** One sentence that says what the protocol does. */
  readonly says?: string
  /** The names of the nodes, unless `makeModel` is given others. */
  readonly cluster: readonly string[]
  /** The debatable decisions, which a variant may replace. */
  readonly rules?: Rules
  /** The nodes by role. */
  roles(rules: Rules): { readonly [role: string]: AnyNode }
  /**
   * Gives each name of the cluster its role, peers and config; throws `RangeError` if there are too few names.
   * Default: every node has the only role, all others are its peers, and its config is empty.
   */
  assign?(
    names: readonly string[],
    params: { readonly [name: string]: Json },
  ): { readonly [name: string]: Assignment }
  readonly params?: { readonly [name: string]: Parameter }
  readonly requests?: { readonly [type: string]: RequestKind }
  readonly properties: readonly AnyProperty[]
  /** What clients ask in a random run that goes on for `forMs`; by default a few requests with default fields. */
  load?(dice: RandomStream, cluster: Cluster, forMs: number): readonly TimedRequest[]
  /** Places where it is known to go wrong: random runs begin there as well. */
  readonly situations?: readonly Situation[]
  /**
   * What a traitor may say instead of `said`, or unasked where that is null. It may also withhold and repeat
   * anything. Without it, traitors turn yes into no in what they are asked, and say nothing unasked.
   */
  lies?(said: Body | null, liar: Liar): readonly Body[]
  /**
   * Synchronous: the timer of this name ends a round, and its argument is the number of the round. A search then
   * keeps to what longer rounds than delays would give: all that was sent arrives in its round, rounds end
   * everywhere at once, and their ends are not counted as timeouts.
   */
  readonly rounds?: string
  readonly wire?: Wire
  /** How long a tick of time is in a search that has them, in milliseconds. Default: 10. */
  readonly tickMs?: number
  /** What a message may have turned into when it arrives: for searches with a budget of corruptions. */
  corrupt?(body: Body): readonly Body[]
  /** `stay`: a refused event is not a choice. `consume`: the message is gone. Default: consume. */
  readonly refusals?: 'stay' | 'consume'
  /** Under `stay`, whether a handler that changed nothing counts as refused. Default: refused. */
  readonly unchanged?: 'refused' | 'handled'
  /** The few words an arrow carries for a message; its type if it is left out. `fits` tells a true signature from a forged one. */
  label?(body: Body, fits?: (by: string, value: Json, signature: Json) => boolean): string
  /** Selects the fields that diagrams show, for all roles. Prefer `view` in `defineNode`, where the state is typed. */
  view?(state: Value, role: string): StateView
}

/**
 * A protocol with its defaults filled in. `_Rules` only records the type of its rules, for `Flaw` and `RulesOf`. It
 * doesn't affect assignability, so any protocol can be used in place of any other.
 */
export interface Protocol<_Rules = AnyRules> extends ProtocolDefinition {
  readonly source: string
  readonly says: string
  readonly rules: AnyRules
  assign: NonNullable<ProtocolDefinition['assign']>
}

/** The type of a protocol's rules: `RulesOf<typeof lock>`. */
export type RulesOf<Of extends Protocol> = Of extends Protocol<infer Rules> ? Rules : never

/** The signature of a replacement for the rule `Of`. A rule such as `() => true` may be replaced by any boolean. */
export type Replacement<Of> = Of extends (...args: infer Args) => infer Result
  ? (...args: Args) => Result extends boolean ? boolean : Result
  : never

/**
 * A faulty variant of one rule of the protocol `Of`. The compiler rejects an unknown rule, and a function whose
 * signature differs from that rule's.
 *
 * ```ts
 * import { defineNode, defineProtocol, type Flaw, variant } from 'splitbrain'
 *
 * const voting = defineProtocol({
 *   name: 'voting',
 *   cluster: ['n1', 'n2'],
 *   rules: { quorum: (nodes: number) => Math.floor(nodes / 2) + 1 },
 *   roles: () => ({ voter: defineNode<null, never>({ start: () => null, on: {} }) }),
 *   properties: [],
 * })
 * const half: Flaw<typeof voting> = { rule: 'quorum', name: 'half', is: (nodes) => nodes / 2 }
 * console.log(variant(voting, half.name, { [half.rule]: half.is }).name) // voting/half
 * ```
 */
export type Flaw<Of extends Protocol> = {
  [Name in keyof RulesOf<Of>]: {
    /** The protocol's name. Needed only in a file that exports several protocols. */
    readonly protocol?: string
    readonly rule: Name
    /** The name that selects it in a scenario: `rule.RULE=NAME`. */
    readonly name: string
    /** A clause that describes the bug, such as "the server replies before it syncs". */
    readonly says?: string
    readonly is: Replacement<RulesOf<Of>[Name]>
  }
}[keyof RulesOf<Of>]

/** A named replacement of one rule, kept apart from the reference: the flawed reading a claim is about. */
export interface RuleOverride {
  readonly protocol: string
  readonly rule: string
  readonly name: string
  readonly says: string
  readonly is: Rule
}

/** A place to begin: `in-doubt participant`, `split vote`, `stale leader`. */
export interface Situation {
  readonly name: string
  /** What is the case there, in one sentence. */
  readonly says: string
  /**
   * The choices that lead there from the first world: a list, or a function that plays the model into it.
   * Null if this model cannot get there; a list is then simply not possible.
   */
  readonly play: readonly Choice[] | ((model: Model, first: World) => readonly Choice[] | null)
}

/** A traitor, as a protocol's `lies` sees it. It knows what its friends know. */
export interface Liar {
  readonly self: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
  /** Itself among them, sorted. */
  readonly traitors: readonly string[]
  /** What any of them has received. */
  readonly heard: readonly Body[]
  /** A signature of a traitor. Throws for a loyal node: nobody else has its key. */
  sign(by: string, value: Json): string
}

/** The settings of a model that are not the protocol's own parameters. */
export interface ModelOptions {
  readonly wire: Wire
  readonly refusals: 'stay' | 'consume'
  readonly unchanged: 'refused' | 'handled'
  readonly disk: DiskMode
  /** How long a message travels, in milliseconds; used where time counts. */
  readonly delayMs: readonly [number, number]
  /** How long a forced write takes, in milliseconds: what a handler sends after one leaves so much later. Default: 0. */
  readonly forcedWriteMs?: number
  readonly seed: number
  /** `tags` are short and quick, for searches; `ed25519` are real. */
  readonly signatures: 'tags' | 'ed25519'
  /** What the keys of all nodes are made from; `seed` by default. A run of another seed may keep the keys. */
  readonly keys: number
}

/** A protocol with everything filled in. */
export interface Model {
  readonly protocol: Protocol
  readonly cluster: Cluster
  readonly assignment: { readonly [name: string]: Assignment }
  readonly nodes: { readonly [name: string]: AnyNode }
  readonly params: { readonly [name: string]: Json }
  readonly options: ModelOptions
  readonly signatures: Signatures
  readonly properties: readonly AnyProperty[]
  /** What each client asks, one request after the other. A client is data. */
  readonly clients: { readonly [client: string]: readonly ClientRequest[] }
}

/** One request of a client. The next is sent in the very step in which the answer to this one arrives. */
export interface ClientRequest {
  readonly to: string
  readonly body: Body
}

/** A request at a time of a run, in milliseconds from its beginning. */
export interface TimedRequest extends ClientRequest {
  readonly atMs: number
  readonly client: string
}

/** What `makeModel` fills a protocol in with. Every field has a default. */
export interface ModelInput {
  readonly names?: readonly string[]
  readonly params?: { readonly [name: string]: Json }
  readonly options?: Partial<ModelOptions>
  /** Config of single nodes, over what the protocol assigned: `{ rm2: { votes: 'no' } }`. */
  readonly overrides?: { readonly [name: string]: { readonly [field: string]: Json } }
  readonly clients?: Model['clients']
  /** Which properties are kept track of; all of the protocol's by default. */
  readonly properties?: readonly AnyProperty[]
}
