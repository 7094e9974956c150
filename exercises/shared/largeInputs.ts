/**
 * Scripts runs of one node on inputs that are far larger than those of the random runs. They expose limits that a
 * task doesn't have, such as a shortened key, a capped list or wait, or a counter of 32 bits.
 */
import {
  type Body,
  conforming,
  type DriverResult,
  type Environment,
  expecting,
  type Json,
  type Label,
  move,
  type ScriptedRun,
  type Specification,
  type TaskRule,
  type Trial,
} from 'splitbrain/checks'
import { expect } from 'vitest'

/** Exceeds 1,024 items. */
export const MANY = 1030
/** Exceeds 256 items, for runs in which a right answer may need quadratic time or space. */
export const HUNDREDS = 300
/** Exceeds 128 items, for runs in which a right answer may need cubic time. */
export const DOZENS = 130
/** Exceeds the bits of a machine word. */
export const MANY_NODES = 70
/** Exceeds 2^31 ms. */
export const MONTH_MS = 30 * 24 * 3_600_000
/** After each of these, a number needs another digit or a wider integer. */
export const EDGES = [9, 255, 999, 2 ** 16 - 1, 2 ** 31 - 1, 2 ** 32 - 1]

const PADDING = 'x'.repeat(70_000)

/** Returns a string of more than 2^16 characters, which differs from other such strings only in its ending. */
export const lengthen = (ending: string): string => PADDING + ending

/** Returns the results of `create` for the numbers from 1 to `count`. */
export const repeat = <Item>(count: number, create: (n: number) => Item): Item[] =>
  Array.from({ length: count }, (_, i) => create(i + 1))

/** The respect in which a run is large. */
export interface Dimension {
  readonly expected: string
  readonly hint: string
}

export const LONG_STRINGS: Dimension = {
  expected: 'the rules also hold for very long strings, which may differ only at their end',
  hint: 'The strings in this run have about 70,000 characters. Does your code shorten or skip a long one?',
}

export const MANY_ITEMS: Dimension = {
  expected: 'the rules also hold for far more requests, entries or nodes than usual',
  hint: 'This run has far more items than the others. Does your code cap a list, evict old entries, or stop after one batch?',
}

export const LONG_DURATIONS: Dimension = {
  expected: 'the rules also hold if a duration in ctx.config is very long',
  hint: 'A duration in ctx.config is about a month in this run. Does your code cap it, or assume that it is short?',
}

export const LARGE_NUMBERS: Dimension = {
  expected: 'the rules also hold for large numbers',
  hint: 'The numbers in this run go beyond 32 bits. Does your code compare them as text, pack two into one, or use a bitwise operator?',
}

/** Selects messages and outputs by their receiver and fields. Objects may have further fields, at any depth. */
export interface Wanted {
  readonly type: string
  readonly to?: string
  readonly [field: string]: Json | undefined
}

/** A message, or an output if it has no receiver. */
export interface Effect {
  readonly to?: string
  readonly body: Body
  /** The true time at which it happened. */
  readonly atMs: number
}

type Identity = Environment['identity']
type Subject = Pick<Specification, 'node'> & {
  readonly sends: object
  readonly outputs: object
  label?(body: Body): Label
}

/** After this many timers in one `idle`, the node counts as one that polls. */
const MAX_FIRINGS = 200
/** With more messages of one type than this, none is likely to be the wrong version of a missing one. */
const MAX_LOOKALIKES = 12
/** To show more steps and messages than this, a report would need many seconds and too much memory. */
const MAX_SHOWN = 300
const MAX_QUOTED = 24

/** Plays `script` once on the node of a specification, and fails the check if it breaks a rule. */
export function playLarge(
  dimension: Dimension,
  { node, sends, outputs, label }: Subject,
  identity: Identity,
  script: (run: LargeRun) => void,
): void {
  // The script runs only once, which spares a failure the many replays that try to shrink and explain it.
  const scripts = ['script']
  let effects: readonly Effect[] = []
  const scripted = {
    node,
    sends,
    outputs,
    ...(label && { label }),
    rules: {},
    crashes: false,
    duplicates: false,
    waitsMs: [],
    downMs: [1],
    restMs: 0,
    calls: 1,
    setup(trial: Trial): Environment {
      const run = new LargeRun(trial, identity.self, Object.keys(outputs), dimension)
      const play = (): void => {
        scripts.pop()
        effects = run.effects
        script(run)
      }
      return {
        identity,
        moves: { script: move(1, () => scripts, play) },
        fired: () => run.countFiring(),
        sent: ({ to, body }) => run.record({ to, body, atMs: trial.now }),
        emitted: (body) => run.record({ body, atMs: trial.now }),
      }
    },
  } as Specification
  expecting(dimension.expected, () => {
    const result = conforming(scripted)
    const size = (result.failure?.story?.trace.length ?? 0) + effects.length
    expect(size > MAX_SHOWN ? withoutTrace(result) : result).toHold()
  })
}

/** Fails the check at the end of a large run of a whole cluster. */
export function failLarge(
  run: ScriptedRun,
  { hint }: Dimension,
  happened: string,
  { says }: Pick<TaskRule, 'says'>,
): never {
  if (run.trace.length > MAX_SHOWN) {
    const bound = { driver: 'simulate', runs: 1, budgets: [] } as const
    const verdicts = [{ kind: 'broken', property: 'Rules', why: happened, trace: [], bound }] as const
    const failure = { verdict: 'failed', happened, why: `the task says: "${says}"`, hint } as const
    expect(withoutTrace({ model: run.model, verdicts, failure })).toHold()
  }
  return run.fail(happened, { says, hint })
}

function withoutTrace(result: DriverResult): DriverResult {
  if (result.failure === undefined) return result
  const { story: _, happened, ...failure } = result.failure
  return { ...result, failure: { ...failure, happened: `${happened}, in a run that is too long to show` } }
}

export class LargeRun {
  /** All messages and outputs so far. */
  readonly effects: Effect[] = []
  /** Whether `idle` has paused the node, which excuses it from its deadlines. */
  hasPaused = false
  /** The number of effects before the latest input. */
  private start = 0
  private firings = 0
  private readonly forbidden: { readonly wanted: Wanted; readonly rule: TaskRule }[] = []

  constructor(
    readonly trial: Trial,
    private readonly self: string,
    private readonly outputTypes: readonly string[],
    private readonly dimension: Dimension,
  ) {}

  /** Makes `find` and `expect` disregard the effects so far. Every input does so too. */
  forget(): this {
    this.start = this.effects.length
    return this
  }

  receive(from: string, body: Body): this {
    return this.receiveAll([[from, body]])
  }

  /** Delivers several messages, which count as one input. */
  receiveAll(messages: readonly (readonly [from: string, body: Body])[]): this {
    this.forget()
    for (const [from, body] of messages) this.trial.deliver(from, body)
    return this
  }

  restart(): this {
    this.forget().trial.crash()
    return this
  }

  wait(ms: number): this {
    this.trial.wait(ms)
    return this
  }

  /** Waits for a long time. A node that polls would take too many steps, so it is paused for most of that time. */
  idle(ms: number): this {
    const [endMs, lastFiring] = [this.trial.now + ms, this.firings + MAX_FIRINGS]
    for (let spanMs = 100; this.firings < lastFiring; spanMs *= 2) {
      if (this.trial.now + spanMs >= endMs) return this.wait(endMs - this.trial.now)
      this.wait(spanMs)
    }
    this.hasPaused = true
    this.trial.pause(endMs - this.trial.now)
    return this.wait(0)
  }

  /** Waits until there is a matching effect, but no longer than `ms`. */
  waitFor(wanted: Wanted, ms: number): this {
    const stepMs = Math.min(ms / 5, 10)
    for (let leftMs = ms; leftMs > 0 && this.find(wanted) === undefined; leftMs -= stepMs) this.wait(stepMs)
    return this
  }

  /** Returns the last matching effect since the latest input. */
  find(wanted: Wanted): Effect | undefined {
    for (let i = this.effects.length - 1; i >= this.start; i--)
      if (matches(this.effects[i]!, wanted)) return this.effects[i]
    return undefined
  }

  /** Requires a matching effect since the latest input, and returns its body. */
  expect<Fields = Body>(wanted: Wanted, rule: TaskRule): Fields {
    const found = this.find(wanted)
    if (found !== undefined) return found.body as Fields
    const { type, to, ...fields } = wanted
    const similar = this.effects.slice(this.start).filter((one) => matches(one, { type, ...(to && { to }) }))
    const countErrors = ({ body }: Effect): number =>
      Object.keys(fields).filter((field) => findDifference(body[field], fields[field]) !== null).length
    const closest = similar.toSorted((a, b) => countErrors(b) - countErrors(a)).at(-1)
    if (closest !== undefined && similar.length <= MAX_LOOKALIKES)
      this.expectFields(closest.body, fields, rule)
    const what = describe(wanted)
    if (this.outputTypes.includes(type)) return this.fail(`${this.self} did not output ${what}`, rule)
    return this.fail(
      to ? `${this.self} did not send ${what} to ${to}` : `${this.self} did not send ${what}`,
      rule,
    )
  }

  /** Requires these fields in a message or output, whose lists the caller may have sorted. */
  expectFields(body: Body, fields: { readonly [field: string]: Json | undefined }, rule: TaskRule): void {
    const difference = findDifference(body, fields)
    if (difference === null) return
    const [field, actual, right] = [
      difference.path.slice(1),
      quote(difference.actual),
      quote(difference.wanted),
    ]
    this.fail(`in the ${body.type} from ${this.self}, ${field} is ${actual} instead of ${right}`, rule)
  }

  /** Fails at the first matching effect during `play`. */
  forbid(wanted: Wanted, rule: TaskRule, play: () => void): this {
    this.forbidden.push({ wanted, rule })
    play()
    this.forbidden.pop()
    return this
  }

  fail(happened: string, { says }: Pick<TaskRule, 'says'>): never {
    this.trial.must(false, { says, hint: this.dimension.hint }, happened)
    throw new Error('unreachable')
  }

  countFiring(): void {
    this.firings++
  }

  record(effect: Effect): void {
    this.effects.push(effect)
    const broken = this.forbidden.find(({ wanted }) => matches(effect, wanted))
    if (broken === undefined) return
    const what = describe(broken.wanted)
    this.fail(
      effect.to === undefined
        ? `${this.self} must not output ${what} at this point`
        : `${this.self} must not send ${what} to ${effect.to} at this point`,
      broken.rule,
    )
  }
}

function matches({ to, body }: Effect, wanted: Wanted): boolean {
  if (body.type !== wanted.type || (wanted.to !== undefined && wanted.to !== to)) return false
  for (const field in wanted)
    if (field !== 'to' && findDifference(body[field], wanted[field]) !== null) return false
  return true
}

interface Difference {
  /** The way to the value that differs, such as `.entries[3].command.length`. */
  readonly path: string
  readonly actual: unknown
  readonly wanted: unknown
}

/** Returns the first difference. It prefers a difference in length, which is the shortest to report. */
function findDifference(actual: unknown, wanted: unknown): Difference | null {
  if (actual === wanted) return null
  const areLong = typeof actual === 'string' && typeof wanted === 'string' && wanted.length > MAX_QUOTED
  if ((areLong || (Array.isArray(actual) && Array.isArray(wanted))) && actual.length !== wanted.length)
    return { path: '.length', actual: actual.length, wanted: wanted.length }
  if (!isObject(actual) || !isObject(wanted)) return { path: '', actual, wanted }
  for (const key of Object.keys(wanted)) {
    const inner = findDifference(actual[key], wanted[key])
    if (inner === null) continue
    return { ...inner, path: (Array.isArray(wanted) ? `[${key}]` : `.${abbreviate(key)}`) + inner.path }
  }
  return null
}

function isObject(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null
}

/** Leaves out the middle of a long text. */
function abbreviate(text: string): string {
  return text.length <= MAX_QUOTED ? text : `${text.slice(0, 6)}…${text.slice(-6)}`
}

/** Formats a value for a sentence, however large it is. */
export function quote(value: unknown): string {
  return abbreviate(JSON.stringify(value) ?? 'undefined')
}

function describe({ type, to: _, ...fields }: Wanted): string {
  return [type, ...Object.entries(fields).map(([name, value]) => `${name}=${quote(value)}`)].join(' ')
}
