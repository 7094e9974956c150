/**
 * The types of a specification: the rules of a task, a generated environment that drives one node, and a
 * monitor that compares the node's inputs and outputs with the rules.
 */
import type { Json } from '../../../core/base/canonical.ts'
import type { Label } from '../../../core/base/label.ts'
import type { AnyNode, Body, DiskImage, Message, OperationId } from '../../../core/node/node.ts'
import type { DiskMode } from '../../../core/world/disk.ts'
import type { TaskRule } from '../failure/checkFailure.ts'
import type { Random } from './random.ts'
import type { Shapes } from './shapes.ts'

type Typed = { readonly type: string }

/**
 * A specification of one node, which receives the messages `In`, sends the messages `Out` and emits the
 * outputs `Output`. Check it with `expect(conforming(spec)).toHold()`.
 */
export interface Specification<
  In extends Typed = Body,
  Out extends Typed = Body,
  Output extends Typed = Body,
> {
  /** The name under which the answer exports the node, or a function that returns the node. */
  readonly node: string | (() => AnyNode)
  /** The rules that the monitor enforces. `audit` verifies the quotations, and that each rule is tested. */
  readonly rules: { readonly [name: string]: TaskRule }
  /**
   * Maps a type of message, `timer` or `start` to the rule that limits what such an input may change. If a failure
   * goes back to a change that this input made, the learner gets that rule's hint.
   */
  readonly causes?: { readonly [input: string]: TaskRule }
  /**
   * The shape of each type of message that the node sends, such as `{ vote: { tx: 'string', yes: 'boolean' } }`. A
   * message with an invalid field fails the check. A message of any other type belongs to the answer's own design and
   * is treated as lost.
   */
  readonly sends: Shapes<Out>
  /** Like `sends`, for the outputs that the node emits. */
  readonly outputs: Shapes<Output>
  /** Whether the node can lose power, between two handlers or after any effect of a handler. */
  readonly crashes: boolean
  /** Whether any earlier input can arrive again. `Environment.mayRepeat` can restrict this. */
  readonly duplicates: boolean
  /** The durations for which the environment may stay silent while timers fire, shortest first. */
  readonly waitsMs: readonly number[]
  /** How long the environment stays silent at the end of a run, so that the remaining deadlines pass. */
  readonly restMs: number
  /** The durations for which a crashed node may stay down, shortest first. Default: `[0]`. */
  readonly downMs?: readonly number[]
  /** Which unsynced writes may survive a crash. Default: `lose-all`. */
  readonly disk?: DiskMode
  /**
   * Describes long runs that end in a restart. For each interval in `gapsMs`, one run plays the move named `move` at
   * that interval, `times` times. It then continues until the node syncs, for at most `times` more. Default: two
   * short runs that repeat the move with the highest weight, at the first two intervals of `waitsMs`.
   */
  readonly steadyLoad?: { readonly move: string; readonly gapsMs: readonly number[]; readonly times: number }
  /** The total number of handler calls in the random runs. Default: 10,000. */
  readonly calls?: number
  /** Formats a message or output for the timeline. The default lists all its fields. */
  label?(body: Body): Label
  /**
   * Creates the environment and monitor of one run. List the simplest value first in every call of
   * `random.choose`, because shrinking moves toward the first value.
   */
  setup(trial: Trial<In>, random: Random): Environment<In, Out, Output>
}

/**
 * The surroundings of the node in one run, together with the **monitor**: the hooks that watch the node, and call
 * `trial.must` to enforce the rules. Only moves may call the node.
 */
export interface Environment<In extends Typed = Body, Out extends Typed = Body, Output extends Typed = Body> {
  /** The node's name, peers and configuration. */
  readonly identity: NodeIdentity
  /** The actions of the environment. The driver adds silence, duplicates and crashes. */
  readonly moves: { readonly [name: string]: Move }
  /**
   * A move that makes the node reveal what it has stored, for example by promoting it. It must always be legal.
   * The driver plays it after crashes and log truncations, before other inputs can repair the damage.
   */
  probe?(random: Random): void
  /** Returns whether an earlier input may arrive again now. Default: always. */
  mayRepeat?(input: Message<In>): boolean
  /**
   * Returns whether the current move may end just before it delivers this input, so that the next move overlaps it.
   * The environment must be consistent at that point. A peer's message then counts as delayed, and may arrive whenever
   * a duplicate of it could. Only the checks in `inTwoSeries` interrupt moves. Default: never.
   */
  mayInterrupt?(from: string, body: In): boolean
  /** Called before the node's `start`. */
  started?(boot: 'first' | 'restart'): void
  /** Called before the node handles an input. `isDuplicate` is true if the driver repeated the input. */
  received?(input: Message<In>, isDuplicate: boolean): void
  /** Called before the node handles one of its timers. */
  fired?(timer: string, arg: Json): void
  /** Called for each message that the node sends. */
  sent?(message: { readonly to: string; readonly body: Out; readonly op: OperationId | null }): void
  /** Called for each output that the node emits. */
  emitted?(output: Output): void
  /** Called for each `ctx.disk.sync()`, with everything that is durable from then on. */
  synced?(disk: DiskImage): void
  /** Called after all effects of a handler, including `start`. Not called if a crash cut the handler short. */
  handled?(): void
  /** Called after a crash. */
  crashed?(): void
}

/** The node's place in its cluster. A sender that is not listed here is a client. */
export interface NodeIdentity {
  readonly self: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
  /** Nodes that the node may send to although they are not among its peers. */
  readonly others?: readonly string[]
}

/** The controls of one run. Moves drive the node with them, and the monitor reports violations. */
export interface Trial<In extends Typed = Body> {
  /** The real time since the run began, in milliseconds. */
  readonly now: number
  /** The time on the node's own clock, in milliseconds. */
  readonly clock: number
  /** Delivers a message. A client's message starts a new operation, whose ID is returned. */
  deliver(from: string, body: In): OperationId | null
  /** Lets time pass while the node's timers fire. */
  wait(ms: number): void
  /** Lets time pass while the node is paused. Its deadlines are extended, and its timers fire late. */
  pause(ms: number): void
  /** Moves the node's clock, and optionally changes its rate to a fraction of real time. */
  setClock(byMs: number, rate?: readonly [number, number]): void
  /** Cuts the node's power and restarts it. */
  crash(): void
  /** Returns what `ctx.sign(value)` returns on the node `by`. */
  sign(by: string, value: Json): string
  /** Fails the run unless `holds` is true. `happened` describes the violation. */
  must(holds: boolean, rule: TaskRule, happened: string | (() => string)): void
  /**
   * Records that the node must `duty` (such as `reply to ann`) within `ms`. If that duty is already pending,
   * its deadline stays. With `ifQuiet`, every input restarts the period. A crash cancels all duties.
   */
  owes(duty: string, rule: TaskRule, ms: number, options?: { readonly ifQuiet?: boolean }): void
  /** Removes a pending duty, or all that match a pattern. */
  done(duty: string | RegExp): void
}

/** One kind of action of the environment. Create it with `move`. */
export interface Move {
  readonly weight: number
  options(): readonly unknown[]
  play(option: unknown, random: Random): void
}

const ALWAYS = [null]

/**
 * Defines a move, which the driver picks with a probability proportional to `weight`.
 *
 * `options` returns the variants that are legal now, as JSON values, oldest first. The move is skipped if
 * there are none, so a shrunk run is as legal as the original. Omit `options` for a move that is always legal.
 */
export function move(weight: number, play: (random: Random) => void): Move
export function move<Option>(
  weight: number,
  options: () => readonly Option[],
  play: (option: Option, random: Random) => void,
): Move
export function move(
  weight: number,
  first: ((random: Random) => void) | Move['options'],
  play?: Move['play'],
): Move {
  if (!(weight > 0)) throw new RangeError(`move: the weight must be a positive number, not ${weight}`)
  if (play !== undefined) return { weight, options: first as Move['options'], play }
  return { weight, options: () => ALWAYS, play: (_, random) => void first(random) }
}
