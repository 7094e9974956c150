/**
 * The public `byHand` function. The run that it returns validates node names and monitors each step for
 * mistakes in the test.
 */

import type { Choice } from '../core/world/choice.ts'
import type { Model } from '../core/world/model.ts'
import {
  matches,
  type Pattern,
  patternText,
  ScriptedRun,
  byHand as startRun,
} from './kit/script/scriptedRun.ts'
import { body, placeIn, type Strictness } from './options.ts'
import { amount, didYouMean, fields, flag, inside, nodeName } from './shapes.ts'
import { validates, Watch, watches } from './watch.ts'

/**
 * Starts a scripted run:
 *
 * `byHand(model, { strict: true }).request('n1', { type: 'ping' }).deliverAll().crash('n1').wait(2000)`
 *
 * Given the token printed by a failed test, it first replays that trace, and fails the test if a property is
 * violated again.
 */
export function byHand(model: Model, options: Strictness): ScriptedRun
export function byHand(model: Model, token?: string, options?: Strictness): ScriptedRun
export function byHand(model: Model, second?: string | Strictness, third: Strictness = {}): ScriptedRun {
  const [token, options] = typeof second === 'object' ? [undefined, second] : [second, third]
  if (validates(options)) fields({ strict: flag })(options, placeIn('byHand', model))
  if (!watches()) return startRun(model, token)
  const watch = new Watch('byHand', model, options.strict)
  return watch.run(() => startRun(model, token, watchedRun(watch)))
}

/** Returns a subclass of `ScriptedRun` that reports to `watch`. Branches of the run use the same subclass. */
function watchedRun(watch: Watch): typeof ScriptedRun {
  return class WatchedRun extends ScriptedRun {
    override take(choice: Choice): this {
      if (choice.kind === 'request') {
        const place = placeIn('byHand', this.model)
        nodeName(choice.to, inside(place, 'request'))
        body(choice.body, inside(place, 'the body of a request'))
      }
      return watch.run(() => super.take(choice))
    }

    override tryTo(choice: Choice): boolean {
      return watch.run(() => super.tryTo(choice))
    }

    // `deliverAll` and `wait` take many steps. Wrapping the whole call means that the globals are patched
    // only once.
    override deliverAll(except?: Pattern): this {
      return watch.run(() => super.deliverAll(except))
    }

    override wait(ms: number): this {
      amount(ms, inside(placeIn('byHand', this.model), 'the argument of wait'))
      return watch.run(() => super.wait(ms))
    }

    override drop(pattern: Pattern): this {
      this.expectInFlight('drop', pattern)
      return watch.run(() => super.drop(pattern))
    }

    override duplicate(pattern: Pattern): this {
      this.expectInFlight('duplicate', pattern)
      return watch.run(() => super.duplicate(pattern))
    }

    override cut(...groups: readonly (readonly string[])[]): this {
      if (groups.length < 2 || !groups.every(Array.isArray))
        watch.warn(`cut() needs two or more arrays of names, such as cut(['n1'], ['n2', 'n3']).`)
      else this.expectKnown('cut', groups.flat())
      return super.cut(...groups)
    }

    override cutOneWay(from: readonly string[], to: readonly string[]): this {
      if (!Array.isArray(from) || !Array.isArray(to))
        throw new TypeError(`cutOneWay() needs two arrays of names, such as cutOneWay(['n1'], ['n2', 'n3']).`)
      this.expectKnown('cutOneWay', [...from, ...to])
      return super.cutOneWay(from, to)
    }

    private expectKnown(method: string, names: readonly string[]): void {
      const known = [...this.model.cluster.names, ...Object.keys(this.world.clients)]
      for (const name of names.filter((one) => !known.includes(one)))
        watch.warn(
          `${method}() names "${name}", which is neither a node nor a client so far.${didYouMean(name, known)}`,
        )
    }

    private expectInFlight(method: string, pattern: Pattern): void {
      if (this.world.wire.some((envelope) => matches(pattern, envelope))) return
      const types = this.world.wire.map((envelope) => envelope.body.type)
      const hint =
        pattern.type === undefined || types.includes(pattern.type) ? '' : didYouMean(pattern.type, types)
      watch.warn(`${method}() did nothing, because no ${patternText(pattern)} was in flight.${hint}`)
    }
  }
}
