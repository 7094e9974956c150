/** Tags objects with a private field, which is about fifty times faster than a `WeakSet`. */

interface PrivateTag {
  /** Tags an object, which must not be frozen yet. */
  set(object: object): void
  has(object: object): boolean
}

/** Creates a tag that only the caller can set and test. Copies of a tagged object aren't tagged. */
export function makePrivateTag(): PrivateTag {
  // The private field is installed on the object that the base constructor returns.
  class Tagged extends Returned {
    readonly #tag = true
    static has(object: object): boolean {
      return #tag in object
    }
  }
  return {
    set: (object) => void new Tagged(object),
    has: Tagged.has,
  }
}

class Returned {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: lets a subclass add a private field to any object
    return object
  }
}
