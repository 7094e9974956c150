/** Wraps a handler's context so that it can be passed safely to guest code. */

import type { Json } from '../../core/base/canonical.ts'
import { deepCopy } from '../../core/base/state/structuralSharing.ts'
import { grouped } from '../../core/base/text/localizableText.ts'
import type { Body, Context, OperationId, Refusal } from '../../core/node/node.ts'
import { presentInput } from '../../core/node/reorder.ts'
import { copyData, textOf } from './copyData.ts'
import { exposeToGuest } from './exposeToGuest.ts'
import type { SlipLog } from './slipLog.ts'
import { types } from './valueKinds.ts'

/**
 * The maximum number of effects (messages, writes, outputs and log lines) per handler call. The limit is far
 * higher than any normal handler needs.
 */
const MAX_EFFECTS = 10_000
/**
 * The maximum length of a `ctx.pick` list. A limit is needed because `explore` creates a state for each
 * element.
 */
const MAX_PICKS = 10_000

/**
 * Returns an immutable wrapper around `ctx` that copies every value that guest code passes in. A state that is
 * changed `inPlace` is never copied, so it gets mutable copies from the disk, and can't refuse an event.
 */
export function guestContext(ctx: Context, inPlace = false, slipLog?: SlipLog): Context {
  if (!Object.isFrozen(GuestContext.prototype))
    for (const guestClass of [GuestContext, GuestDisk]) hardenClass(guestClass)
  return new GuestContext(ctx, inPlace, slipLog)
}

/** Secures a prototype that guest code can reach, by removing its link to the constructor and freezing it. */
function hardenClass(guestClass: typeof GuestContext | typeof GuestDisk): void {
  Reflect.deleteProperty(guestClass.prototype, 'constructor')
  harden(guestClass.prototype)
}

/** Counts the effects of one handler call. */
class EffectCounter {
  private count = 0

  /** Exposes a function to guest code, counting each call as an effect. */
  expose<Args extends unknown[], Result>(call: (...args: Args) => Result) {
    return exposeToGuest((...args: Args): Result => {
      if (++this.count > MAX_EFFECTS)
        throw new RangeError(`one handler call asked for more than ${grouped(MAX_EFFECTS)} effects`)
      return call(...args)
    })
  }
}

/**
 * The guest's view of the context. Getters create each function on demand, since a handler uses only a few.
 * The functions are bound, so the context can be destructured.
 */
class GuestContext implements Context {
  readonly #ctx: Context
  readonly #inPlace: boolean
  readonly #slipLog: SlipLog | undefined
  readonly #effects = new EffectCounter()

  constructor(ctx: Context, inPlace: boolean, slipLog: SlipLog | undefined) {
    this.#ctx = ctx
    this.#inPlace = inPlace
    this.#slipLog = slipLog
    Object.freeze(this)
  }

  get self() {
    return this.#ctx.self
  }

  get peers() {
    return this.#ctx.peers
  }

  get config() {
    return presentInput(this.#ctx.config)
  }

  get boot() {
    return this.#ctx.boot
  }

  get disk(): Context['disk'] {
    return new GuestDisk(this.#ctx.disk, this.#effects, this.#inPlace)
  }

  get send() {
    const ctx = this.#ctx
    return this.#effects.expose((to: string, message: Body) => ctx.send(asName(to), body(message, 'message')))
  }

  get broadcast() {
    const ctx = this.#ctx
    return this.#effects.expose((message: Body) => ctx.broadcast(body(message, 'message')))
  }

  get reply() {
    const ctx = this.#ctx
    return this.#effects.expose((request: unknown, message: Body) =>
      ctx.reply(requestOf(request), body(message, 'message')),
    )
  }

  get arm() {
    const [ctx, slipLog] = [this.#ctx, this.#slipLog]
    return this.#effects.expose((timer: string, delay: unknown, arg?: Json) => {
      ctx.arm(asName(timer), copyData(delay, 'the delay') as number, argument(arg))
      slipLog?.noteTimerArgument(arg)
    })
  }

  get disarm() {
    const ctx = this.#ctx
    return this.#effects.expose((timer: string, arg?: Json) => ctx.disarm(asName(timer), argument(arg)))
  }

  get now() {
    const ctx = this.#ctx
    return exposeToGuest(() => ctx.now())
  }

  get pick() {
    const ctx = this.#ctx
    return exposeToGuest((list: readonly unknown[]) => pick(ctx, list)) as Context['pick']
  }

  get sign() {
    const ctx = this.#ctx
    return exposeToGuest((value: unknown) => ctx.sign(copyData(value, 'signed value')))
  }

  get verify() {
    const ctx = this.#ctx
    return exposeToGuest((by: string, value: unknown, signature: unknown) =>
      ctx.verify(
        asName(by),
        copyData(value, 'signed value'),
        typeof signature === 'string' ? signature : null,
      ),
    )
  }

  get output() {
    const ctx = this.#ctx
    return this.#effects.expose((message: Body) => ctx.output(body(message, 'output')))
  }

  get log() {
    const ctx = this.#ctx
    return this.#effects.expose((...parts: unknown[]) => ctx.log(...parts.map(textOf)))
  }

  get refuse() {
    const [ctx, inPlace] = [this.#ctx, this.#inPlace]
    return exposeToGuest((): Refusal => {
      if (inPlace) throw new TypeError("a real server can't undo a handler, so return without ctx.refuse()")
      return ctx.refuse()
    })
  }
}

class GuestDisk {
  readonly #disk: Context['disk']
  readonly #effects: EffectCounter
  readonly #own: (stored: Json) => unknown

  constructor(disk: Context['disk'], effects: EffectCounter, inPlace: boolean) {
    this.#disk = disk
    this.#own = inPlace ? deepCopy : freezeStored
    this.#effects = effects
    Object.freeze(this)
  }

  get read() {
    const [disk, own] = [this.#disk, this.#own]
    return exposeToGuest((key: string) =>
      presentInput(own(disk.read(asName(key)))),
    ) as Context['disk']['read']
  }

  get write() {
    const disk = this.#disk
    return this.#effects.expose((key: string, value: unknown) =>
      disk.write(asName(key), copyData(value, `disk.${asName(key)}`)),
    )
  }

  get keys() {
    const disk = this.#disk
    return exposeToGuest(() => Object.freeze(disk.keys()))
  }

  get delete() {
    const disk = this.#disk
    return this.#effects.expose((key: string) => disk.delete(asName(key)))
  }

  get logs() {
    const disk = this.#disk
    return exposeToGuest(() => Object.freeze(disk.logs()))
  }

  get records() {
    const [disk, own] = [this.#disk, this.#own]
    return exposeToGuest((log: string) =>
      presentInput(own(disk.records(asName(log)))),
    ) as Context['disk']['records']
  }

  get torn() {
    const disk = this.#disk
    return exposeToGuest((log: string) => disk.torn(asName(log)))
  }

  get append() {
    const disk = this.#disk
    return this.#effects.expose((log: string, record: unknown) =>
      disk.append(asName(log), copyData(record, `disk log ${asName(log)}`)),
    )
  }

  get truncate() {
    const disk = this.#disk
    return this.#effects.expose((log: string, length: number) => disk.truncate(asName(log), number(length)))
  }

  get dropPrefix() {
    const disk = this.#disk
    return this.#effects.expose((log: string, count: number) => disk.dropPrefix(asName(log), number(count)))
  }

  get sync() {
    const disk = this.#disk
    return this.#effects.expose(() => disk.sync())
  }
}

function freezeStored(stored: Json): Json {
  return Object.freeze(stored)
}

function body(value: unknown, what: string): Body {
  return copyData(value, what) as Body
}

function requestOf(value: unknown): { readonly from: string; readonly op: OperationId | null } {
  if (value === undefined || value === null)
    throw new TypeError(
      `ctx.reply needs the request to answer, and got ${value}. Is the request still in your state, or did an earlier step answer it and leave that field empty?`,
    )
  const { from, op = null } = copyData(value, 'the request') as { from?: unknown; op?: OperationId | null }
  return { from: asName(from), op }
}

/** Picks an element by its index, so that the host never touches the guest's values. */
function pick(ctx: Context, list: readonly unknown[]): unknown {
  const length = types.isProxy(list) || !Array.isArray(list) ? 0 : list.length
  if (length > MAX_PICKS) throw new RangeError(`ctx.pick takes up to ${MAX_PICKS} values, not ${length}`)
  return list[ctx.pick(Array.from({ length }, (_, i) => i))]
}

/** Returns `name` if it is a string. Anything else becomes an empty string, which the engine rejects. */
function asName(name: unknown): string {
  return typeof name === 'string' ? name : ''
}

function number(value: unknown): number {
  return typeof value === 'number' ? value : Number.NaN
}

function argument(arg: Json | undefined): Json | undefined {
  return arg === undefined ? undefined : (copyData(arg, 'timer argument') as Json)
}
