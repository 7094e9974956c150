/**
 * An error for an unknown name, which carries the known names so that callers can suggest the closest one.
 */
export class UnknownName extends RangeError {
  override readonly name = 'RangeError'
  constructor(
    message: string,
    readonly word: string,
    readonly known: readonly string[],
  ) {
    super(message)
  }
}
