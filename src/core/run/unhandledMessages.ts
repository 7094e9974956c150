/** Finds the types of message that no receiver handles, which make a property hold because nothing happens. */
import { byText } from '../base/canonical.ts'
import type { Parcel } from '../world/choice.ts'
import type { Model } from '../world/model.ts'

/** A message without its fields. */
export interface Route {
  readonly from: string
  readonly to: string
  readonly type: string
}

export function routeOf({ from, to, body }: Pick<Parcel, 'from' | 'to' | 'body'>): Route {
  return { from, to, type: body.type }
}

/**
 * Keeps one route to a node for each type, and prefers a receiver with a handler, because a broadcast may reach
 * roles that ignore it. The results for several runs can be passed in again.
 */
export function onePerType(model: Model, routes: readonly Route[]): Route[] {
  const kept = new Map<string, Route>()
  for (const route of routes) {
    if (model.nodes[route.to] === undefined) continue
    if (!kept.has(route.type) || isHandled(model, route)) kept.set(route.type, route)
  }
  return [...kept.values()]
}

export function unhandledRoutes(model: Model, routes: readonly Route[]): Route[] {
  return onePerType(model, routes)
    .filter((route) => !isHandled(model, route))
    .sort((a, b) => byText(a.type, b.type))
}

function isHandled({ nodes }: Model, { to, type }: Route): boolean {
  return Object.hasOwn(nodes[to]!.on, type)
}
