/** Identifies a function by a numbered comment in its compiled text, whatever name it is known by. */

const MARKS = /\/\*@(\d+)\*\//g

/** The key is a symbol, so that it survives when a node is spread into another, but isn't one of its fields. */
const HANDLERS = Symbol('handlers')

const originals = new WeakMap<object, unknown>()

/** The mark must be inserted within the function. Number an outer function before those inside it. */
export function formatMark(id: number): string {
  return `/*@${id}*/`
}

/** Returns a function's number, or null if it has none. This runs no guest code. */
export function readMark(value: unknown): number | null {
  if (typeof value !== 'function') return null
  if (originals.has(value)) return readMark(originals.get(value))
  const text = Function.prototype.toString.call(value)
  // A function in a parameter's default value is marked earlier in the text, but has a higher number.
  const marks = [...text.matchAll(MARKS)].map(([, mark]) => Number(mark))
  return marks.length === 0 || /^class\b/.test(text) ? null : Math.min(...marks)
}

/** Gives a placeholder the mark of the guest function that it represents. */
export function shareMark(placeholder: object, original: unknown): void {
  originals.set(placeholder, original)
}

/** Lets a node that wraps guest handlers report their marks. `read` takes `start`, `on.TYPE` or `timers.NAME`. */
export function markHandlers(node: object, read: (path: string) => number | null): void {
  Reflect.set(node, HANDLERS, read)
}

/** Returns null unless the node, or one that it was copied from, was passed to `markHandlers`. */
export function readHandlerMark(node: object, path: string): number | null {
  return Reflect.get(node, HANDLERS)?.(path) ?? null
}
