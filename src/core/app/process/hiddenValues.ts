/**
 * Stand-ins for the values that no code has looked at so far, which a large search uses to merge states. Each has a label
 * that says where it came from. Looking at one records its label, and the search then starts again with real values.
 */

/** The label of `new Date()`. Any other is that of a column. */
export const CLOCK_LABEL = 'clock'
/** The label of a reading of the clock, while the time is hidden. */
export const HIDDEN_TIME = -1

const labels = new WeakMap<object, string>()
const opened = new Set<string>()

/** Returns the labels of the values that code has looked at since the last call. */
export function takeOpenedLabels(): string[] {
  const taken = [...opened]
  opened.clear()
  return taken
}

export function noteOpened(label: string): void {
  opened.add(label)
}

/** Returns the label of a hidden date, or of a hidden field's getter. */
export function findHiddenLabel(value: unknown): string | undefined {
  return labels.get(value as object)
}

/** Returns a date that can be passed around and awaited. Any other use counts as looking at it. */
export function hideDate(label: string): Date {
  const watch =
    (trap: keyof typeof Reflect) =>
    (...args: unknown[]): unknown => {
      if (trap !== 'get' || args[1] !== 'then') noteOpened(label)
      return Reflect.apply(Reflect[trap] as () => unknown, undefined, args)
    }
  const date = new Proxy(
    new Date(0),
    new Proxy({}, { get: (_, trap) => watch(trap as keyof typeof Reflect) }),
  )
  labels.set(date, label)
  return date
}

/** Gives an object a field that has no value, and that notices any access. */
export function hideField(object: object, name: string, label: string): void {
  const access = (): void => noteOpened(label)
  labels.set(access, label)
  Object.defineProperty(object, name, { get: access, set: access, enumerable: true, configurable: true })
}
