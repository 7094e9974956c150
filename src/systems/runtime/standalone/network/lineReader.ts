/** Splits a stream of text into lines of bounded length. */

export class LineReader {
  #partial = ''

  constructor(public maxLength: number) {}

  /**
   * Calls `onLine` for each line that `chunk` completes. Returns false at a line that is too long, which it
   * discards without waiting for its end.
   */
  read(chunk: string, onLine: (line: string) => void): boolean {
    for (let at = 0; at < chunk.length;) {
      const newline = chunk.indexOf('\n', at)
      const line = this.#partial + chunk.slice(at, newline < 0 ? undefined : newline)
      this.#partial = ''
      if (line.length > this.maxLength) return false
      if (newline < 0) {
        this.#partial = line
        break
      }
      onLine(line)
      at = newline + 1
    }
    return true
  }
}
