/**
 * Defines the types for protocols and for models, which are protocols instantiated for a specific cluster.
 */

import type { Json, Value } from '../base/canonical.ts'
import type { DesignGap } from '../base/doubts.ts'
import type { Label } from '../base/label.ts'
import type { RandomStream } from '../base/random.ts'
import type { Slip } from '../base/verdict.ts'
import type { AnyNode, Body, StateView } from '../node/node.ts'
import type { Signatures } from '../node/signatures.ts'
import type { Choice } from './choice.ts'
import type { DiskMode } from './disk.ts'
import type { Predicate } from './invariants/predicate.ts'
import type { LieTable } from './lieTable.ts'
import type { Pictures } from './pictures.ts'
import type { AnyProperty, Cluster } from './property.ts'
import type { Tolerance } from './tolerance.ts'
import type { World } from './world.ts'

export const WIRES = ['bag', 'set', 'fifo'] as const

/**
 * How the network delivers messages:
 * - `bag`: each message at most once, in any order.
 * - `set`: each message any number of times, in any order.
 * - `fifo`: each message at most once, in the order in which it was sent on its link.
 */
export type Wire = (typeof WIRES)[number]

/**
 * A named design decision of a protocol, expressed as a function. Each protocol declares the signatures of
 * its own rules.
 */
// biome-ignore lint/suspicious/noExplicitAny: must accept the rule signatures of every protocol
export type Rule = (...args: any[]) => unknown

/** The rules of a protocol whose rule types are not known. */
export type AnyRules = { readonly [name: string]: Rule }

/** Requires every member of `Rules` to be a function. Unlike `AnyRules`, it accepts an interface. */
export type RuleSet<Rules> = { readonly [Name in keyof Rules]: Rule }

/** A setting of a protocol, which a scenario changes with `cluster NAME name=value`. */
export interface Parameter {
  readonly default: Json
  /** A one-sentence description, which `help PROTOCOL` prints. */
  readonly says: string
  /**
   * Whether the parameter exists only to keep a search finite, like a maximum term. `says` may then end with a remark
   * on that, in parentheses.
   */
  readonly isBound?: boolean
}

/** A type of request that clients can send. */
export interface RequestKind {
  /** The role that handles the request. */
  readonly to: string
  /** The default value of each field. */
  readonly fields: { readonly [field: string]: Json }
  /** A one-sentence description. */
  readonly says: string
  /**
   * Whether the client signs the request. If so, the node receives an extra field, `client: { by, signature
   * }`, and can prove to other nodes that the client sent the rest of the body.
   */
  readonly signed?: boolean
  /**
   * Makes the request an input of the algorithm, like a proposal in consensus. In random runs and generated checks,
   * every node of the role then gets exactly one such request at the start, with the fields of one element of this
   * list, such as `[{ value: 'A' }, { value: 'B' }]`.
   */
  readonly inputs?: readonly { readonly [field: string]: Json }[]
}

/** The role, peers and configuration of one node. */
export interface Assignment {
  readonly role: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
}

/** The argument to `defineProtocol`. Only `name`, `cluster`, `roles` and `properties` are required. */
export interface ProtocolDefinition<Rules extends RuleSet<Rules> = AnyRules> {
  /** The protocol's name, in lowercase with hyphens. */
  readonly name: string
  /** A citation for the protocol: author, title and section. */
  readonly source?: string
  /** A one-sentence description. */
  readonly says?: string
  /** The default node names, which `makeModel` can override. */
  readonly cluster: readonly string[]
  /** Named functions that each make one design decision, such as the size of a quorum. A faulty variant replaces one. */
  readonly rules?: Rules
  /** Returns the node definition for each role. */
  roles(rules: Rules): { readonly [role: string]: AnyNode }
  /**
   * Assigns a role, peers and a config to each node. Should throw `RangeError` if there are too few nodes.
   *
   * By default, a node's role is taken from its name, so `shop` and `shop2` both get the role `shop`. If the
   * protocol has only one role, every node gets that role. Each node also gets all other nodes as peers, and
   * an empty config, or the parameters if the protocol has `invariants`, `eventually` or an object of `roles`.
   */
  assign?(
    names: readonly string[],
    params: { readonly [name: string]: Json },
  ): { readonly [name: string]: Assignment }
  /** The protocol's settings. `assign` receives their values, and passes them on in each node's `config`. */
  readonly params?: { readonly [name: string]: Parameter }
  /** The requests that clients can send, by type. Scenarios and random runs take their default fields from here. */
  readonly requests?: { readonly [type: string]: RequestKind }
  /** The requirements that are judged from outputs and replies. Create each with `property`. */
  readonly properties: readonly AnyProperty[]
  /**
   * Conditions on the nodes' state that must hold between any two handlers, by name, such as `{ NotOverbooked: ({
   * office }) => office.seats >= 0 }`.
   */
  readonly invariants?: { readonly [name: string]: Predicate }
  /**
   * Like `invariants`, for conditions that must always be able to become true once the faults are repaired. This
   * doesn't rule out a livelock, in which a condition stays reachable but is never reached.
   */
  readonly eventually?: { readonly [name: string]: Predicate }
  /**
   * Turns likely typos into errors. Default: true if the protocol has `invariants` or `eventually`. It rejects:
   * - a message, request or timer without a handler, although one receiver of a broadcast is enough
   * - a parameter or a request's field whose type differs from that of its default
   * - the use of a missing top-level field of a state, a message or `ctx.config`. Declare the state's fields in
   *   `start`. Test for a message's optional field with `in`, or give it a default in the handler itself
   */
  readonly strict?: boolean
  /**
   * The faults under which the properties hold, with one entry for each configuration. An empty list means
   * that random runs don't apply, as for a protocol that is incorrect by design.
   */
  readonly tolerates?: readonly Tolerance[]
  /** The gaps that may remain in a design, such as `['variable']`. A pass then lists them among its assumptions. */
  readonly accept?: readonly DesignGap[]
  /**
   * Generates the client workload for a random run that lasts `forMs`. The default is a few requests with default
   * field values. The `rounds` strategy keeps only the order of each client's requests, and after an error reply it
   * may send them to another node of the same role. A custom course's protocol can't have this function.
   */
  load?(rng: RandomStream, cluster: Cluster, forMs: number): readonly TimedRequest[]
  /**
   * Named states in which the protocol is known to be fragile. `fuzz` starts some of its runs from these
   * states.
   */
  readonly situations?: readonly Situation[]
  /**
   * A function `(said, liar: Liar) => Body[]`, or a table of values. The function returns the messages that a
   * Byzantine node may send in place of `said`, the message that a correct node would send. If `said` is null, it
   * returns the messages that the node may send unprompted. A Byzantine node can always withhold and replay messages
   * as well. By default, it negates one boolean field of a message and fabricates nothing.
   */
  readonly lies?: NonNullable<Protocol['lies']> | LieTable
  /**
   * For a synchronous protocol, the name of the timer that ends a round. The timer's argument is the round
   * number. If this is set, a search assumes that a round outlasts every message delay. Messages arrive in
   * the round in which they were sent, all nodes end a round together, and ending a round doesn't count as a
   * timeout.
   */
  readonly rounds?: string
  /**
   * With `synchronous`, searches and puzzles assume that timeouts are accurate. Every message arrives before time
   * passes, and timers fire in the order of their deadlines, or together if those are equal. A random delay takes its
   * minimum, and a message to an unreachable node is lost. It can't be combined with `rounds`, the budget `ticks` or
   * `wire: 'set'`. Default: `asynchronous`, in which any armed timer may fire at any point.
   */
  readonly timing?: Timing
  /** How the network delivers messages. Default: `bag`. */
  readonly wire?: Wire
  /** The length of a tick in a timed search, in milliseconds. Default: 10. */
  readonly tickMs?: number
  /** Returns the possible corrupted versions of a message. Required for the `corruptions` budget. */
  corrupt?(body: Body): readonly Body[]
  /**
   * Determines what happens to a message that its receiver refuses. With `stay`, the message remains in
   * flight and its delivery isn't enabled. With `consume`, it is discarded. Default: `consume`.
   */
  readonly refusals?: 'stay' | 'consume'
  /**
   * Determines whether a delivery that has no effect counts as refused or as handled. Applies only with
   * `refusals: 'stay'`. Default: `refused`.
   */
  readonly unchanged?: 'refused' | 'handled'
  /**
   * Names a message or an output, in diagrams and at the prompt. The default is its type and its fields. `fits` verifies a
   * signature, so that the label can flag forgeries.
   */
  label?(body: Body, fits?: (by: string, value: Json, signature: Json) => boolean): Label
  /**
   * Selects the state fields that diagrams show, for all roles. Prefer `view` in `defineNode`, where the
   * state is typed.
   */
  view?(state: Value, role: string): StateView
  /** What `show votes`, `show spans` and `show tree` draw. */
  readonly pictures?: Pictures
}

/** The result of `defineProtocol`: the fields of the definition, with their defaults filled in. */
export interface Protocol<_Rules = AnyRules> extends ProtocolDefinition {
  readonly source: string
  readonly says: string
  readonly rules: AnyRules
  /** Set if a notebook, or the file of `repl FILE`, defines it. Its name is then unique only within that file. */
  readonly inNotebook?: boolean
  /**
   * Set unless it is built in.
   * @internal
   */
  readonly isOwn?: boolean
  /** Set along with `inNotebook`. */
  readonly slips?: DesignSlips
  assign: NonNullable<ProtocolDefinition['assign']>
  lies?(said: Body | null, liar: Liar): readonly Body[]
}

/** Extracts the type of a protocol's rules, as in `RulesOf<typeof lock>`. */
export type RulesOf<Of extends Protocol> = Of extends Protocol<infer Rules> ? Rules : never

/**
 * The signature of a replacement for the rule `Of`. A literal return type such as `true` is widened to
 * `boolean`.
 */
export type Replacement<Of> = Of extends (...args: infer Args) => infer Result
  ? (...args: Args) => Result extends boolean ? boolean : Result
  : never

/**
 * A faulty variant of one rule of the protocol `Of`. The compiler rejects an unknown rule name or a function
 * whose signature doesn't match the rule.
 *
 * ```ts
 * import { defineNode, defineProtocol, type Flaw, variant } from 'splitbrain'
 *
 * const voting = defineProtocol({
 *   name: 'voting',
 *   cluster: ['n1', 'n2'],
 *   rules: { quorum: (nodes: number) => Math.floor(nodes / 2) + 1 },
 *   roles: () => ({ voter: defineNode<object, never>({ start: () => ({}), on: {} }) }),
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
    /** The name of the rule to replace. */
    readonly rule: Name
    /** The name that selects this variant in a scenario: `rule.RULE=NAME`. */
    readonly name: string
    /** A clause that describes the bug, such as "the server replies before it syncs". */
    readonly says?: string
    /** Whether the variant violates no invariant. Such a variant is not suggested as a bug to try. */
    readonly safe?: boolean
    /** The function that replaces the rule. */
    readonly is: Replacement<RulesOf<Of>[Name]>
  }
}[keyof RulesOf<Of>]

/** Like `Flaw`, but not checked against the types of a protocol's rules. It is also exported as `Alternative`. */
export interface RuleOverride {
  readonly protocol: string
  /** The name of the rule to replace. */
  readonly rule: string
  readonly name: string
  readonly says: string
  /** True if the variant violates no invariant, although it may prevent progress. */
  readonly safe?: boolean
  /** The function that replaces the rule. */
  readonly is: Rule
}

/** A named starting point for a run, such as `in-doubt participant`, `split vote` or `stale leader`. */
export interface Situation {
  readonly name: string
  /** A one-sentence description. */
  readonly says: string
  /**
   * The trace that leads from the initial state to this situation, or a function that computes it. The function
   * returns null if the model can't reach the situation. In a custom course, it must be a trace.
   */
  readonly play: readonly Choice[] | ((model: Model, first: World) => readonly Choice[] | null)
}

/** Describes a Byzantine node to a protocol's `lies` function. All Byzantine nodes share their knowledge. */
export interface Liar {
  readonly self: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
  /** All Byzantine nodes, including this one, sorted by name. */
  readonly traitors: readonly string[]
  /** The messages that any Byzantine node has received. */
  readonly heard: readonly Body[]
  /** Signs a value with the key of the Byzantine node `by`. Throws `RangeError` if `by` is a correct node. */
  sign(by: string, value: Json): string
}

export const TIMINGS = ['asynchronous', 'synchronous'] as const
export type Timing = (typeof TIMINGS)[number]

/** The model settings that apply to any protocol, such as the network and disk behavior. */
export interface ModelOptions {
  /** How the network delivers messages. Default: the protocol's `wire`. */
  readonly wire: Wire
  /** What happens to a refused message. Default: the protocol's `refusals`. */
  readonly refusals: 'stay' | 'consume'
  /** Whether a delivery without any effect counts as refused. Default: the protocol's `unchanged`. */
  readonly unchanged: 'refused' | 'handled'
  /** Whether timeouts are accurate. Default: the protocol's `timing`. */
  readonly timing?: Timing
  /** Which unsynced writes may survive a power failure. Default: `lose-all`. */
  readonly disk: DiskMode
  /** The shortest and longest delay of a message. Default: `[1, 1]`. A search without `ticks` ignores it. */
  readonly delayMs: readonly [number, number]
  /**
   * The duration of a disk sync in milliseconds. Messages that a handler sends after a sync are delayed by
   * this amount. Default: 0.
   */
  readonly forcedWriteMs?: number
  /** The seed for random delays and timeouts. Default: 1. */
  readonly seed: number
  /**
   * The signature scheme. `tags` uses short, cheap stand-ins that are suitable for searches. `ed25519` uses
   * real signatures.
   */
  readonly signatures: 'tags' | 'ed25519'
  /**
   * The seed for the nodes' signing keys. Default: `seed`. Set it to reuse keys in a run with another seed.
   */
  readonly keys: number
}

/** A protocol instantiated with a cluster, parameters and options, ready to run. See `makeModel`. */
export interface Model {
  readonly protocol: Protocol
  readonly cluster: Cluster
  readonly assignment: { readonly [name: string]: Assignment }
  readonly nodes: { readonly [name: string]: AnyNode }
  readonly params: { readonly [name: string]: Json }
  readonly options: ModelOptions
  readonly signatures: Signatures
  readonly properties: readonly AnyProperty[]
  /** The requests that each client sends, in order. */
  readonly clients: { readonly [client: string]: readonly ClientRequest[] }
  /**
   * Whether a hunt checks the invariants of what the nodes' `inspect` returns.
   * @internal
   */
  readonly isInspected?: boolean
  /**
   * Whether the states of a synchronous search include the time, so that handlers can read their clocks.
   * @internal
   */
  readonly keepsTime?: boolean
}

/** A client request. A client sends its next request in the step that delivers the previous reply. */
export interface ClientRequest {
  readonly to: string
  readonly body: Body
}

/** A client request scheduled `atMs` milliseconds after the start of a run. */
export interface TimedRequest extends ClientRequest {
  readonly atMs: number
  readonly client: string
}

/** The options for `makeModel`. Every field has a default. */
export interface ModelInput {
  /** The names of the nodes. Default: the protocol's `cluster`. */
  readonly names?: readonly string[]
  /** Values for the protocol's parameters, such as `{ retryMs: 50 }`. */
  readonly params?: { readonly [name: string]: Json }
  /** The behavior of the network and the disks, such as `{ delayMs: [5, 10] }`. */
  readonly options?: Partial<ModelOptions>
  /** Per-node overrides of the config that the protocol assigns, such as `{ rm2: { votes: 'no' } }`. */
  readonly overrides?: { readonly [name: string]: { readonly [field: string]: Json } }
  /**
   * Each client's requests, such as `{ ann: [{ to: 'shop', body: { type: 'buy' } }] }`. A client sends its next
   * request when it gets the reply to the previous one.
   */
  readonly clients?: Model['clients']
  /** The properties to track. Default: all of the protocol's properties. */
  readonly properties?: readonly AnyProperty[]
}

/** The mistakes that the sandbox has noticed in a design's code, which can make its verdicts wrong. */
export interface DesignSlips {
  /** `place` has the form `FILE:LINE`. */
  readonly repeatedKeys: readonly { readonly key: string; readonly place: string }[]
  /** The slips found on this thread. The list may lag behind until `refresh` is called. */
  readonly found: readonly Slip[]
  refresh(): void
}
