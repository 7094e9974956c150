/** Wraps the `invariants` or `eventually` of a sandboxed protocol, so that they run with the sandbox's limits. */
import type { GuestModule } from '../sandbox/guestModule.ts'
import { labelNumber } from '../sandbox/watchdog.ts'

type Fields = { readonly [name: string]: unknown }

/** The arguments pass through as they are, because the engine builds them from copies for each call. */
export function guestPredicates(
  { realm, topLevel }: GuestModule,
  protocol: string,
  predicates: Fields,
): Fields {
  const wrap = (name: string, holds: unknown): unknown => {
    if (typeof holds !== 'function') return null
    const label = labelNumber(`${protocol}: ${name}`)
    return (...args: unknown[]): unknown =>
      realm.enter(label, () => {
        const result: unknown = Reflect.apply(holds, undefined, args)
        topLevel?.noteCall()
        // The guest's objects stay in the realm. The engine only has to see that this isn't a boolean.
        return Object(result) === result ? {} : result
      })
  }
  return Object.fromEntries(Object.entries(predicates).map(([name, holds]) => [name, wrap(name, holds)]))
}
