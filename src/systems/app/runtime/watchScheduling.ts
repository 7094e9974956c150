/** Observes the parts of Node's scheduling that a pass must know about, without changing them. */
import timers from 'node:timers'
import timerPromises from 'node:timers/promises'
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Activity } from './activity.ts'
import { getCaller } from './caller.ts'
import type { Method } from './patches.ts'
import { isCalledByOwnCode } from './stack.ts'

/** Node runs an immediate within the move that has started it, so a pass must say that no other order was tried. */
export function watchImmediates(activity: Activity): void {
  function apply(original: Method, self: unknown, args: unknown[]): unknown {
    if (getCaller()?.role === 'actor' && isCalledByOwnCode(activity.sources, apply))
      activity.assume(sentence`an immediate runs before any timer or reply`)
    return original.apply(self, args)
  }
  for (const owner of [globalThis, timers, timerPromises])
    activity.patches.replace<Method>(owner, 'setImmediate', (original) => new Proxy(original, { apply }))
}

/** Tells a caller when one of the losers of its `Promise.race` or `Promise.any` settles. */
export function watchRaces({ patches }: Activity): void {
  for (const name of ['race', 'any'])
    patches.replace<Method>(
      Promise,
      name,
      (original) =>
        function (items: Iterable<unknown>) {
          const caller = getCaller()
          if (caller?.noteLostRace === undefined) return original.call(this, items)
          let isDecided = false
          const finish = (decides: boolean) => (): void => {
            if (isDecided) caller.noteLostRace!()
            isDecided ||= decides
          }
          // A query builder runs its query at each `then`, so only one promise may follow it.
          const rivals = Array.from(items, (item) => Promise.resolve(item))
          for (const rival of rivals) rival.then(finish(true), finish(name === 'race'))
          return original.call(this, rivals)
        },
    )
}
