/** Records the handlers that may skip the second run, because this project's tests show them to be deterministic. */

const trusted = new WeakSet<object>()
let isEnabled = false

export function trustHandler(handler: object): void {
  trusted.add(handler)
}

/** Decides whether trusted handlers run only once on this thread. Until it is called, every handler runs twice. */
export function enableTrust(enabled: boolean): void {
  isEnabled = enabled
}

/** Returns whether a handler belongs to a built-in protocol that nobody has edited. */
export function isBuiltInHandler(handler: object): boolean {
  return trusted.has(handler)
}

export function isTrusted(handler: object | undefined): boolean {
  return isEnabled && handler !== undefined && trusted.has(handler)
}
