/** A grid of character cells on which later drawings cover earlier ones. */
import type { Line, Tone } from '../../base/views/view.ts'
import { graphemes, safeLine, textWidth } from '../wrap.ts'

export class Canvas {
  /** The second half of a wide character is an empty string. */
  readonly #texts: string[][]
  readonly #tones: Tone[][]

  constructor(
    readonly width: number,
    readonly height: number,
  ) {
    this.#texts = Array.from({ length: height }, () => Array<string>(width).fill(' '))
    this.#tones = Array.from({ length: height }, () => Array<Tone>(width).fill('plain'))
  }

  at(x: number, y: number): string {
    return this.#texts[y]?.[x] ?? ' '
  }

  /** Sets one cell to a character that is one column wide. Anything outside the canvas is clipped. */
  set(x: number, y: number, character: string, tone: Tone): void {
    const row = this.#texts[y]
    if (row === undefined || x < 0 || x >= this.width) return
    if (row[x] === '') row[x - 1] = ' '
    if (row[x + 1] === '') row[x + 1] = ' '
    row[x] = character
    this.#tones[y]![x] = tone
  }

  put(x: number, y: number, line: Line): void {
    for (const { text, tone } of line) {
      for (const character of graphemes(safeLine(text))) {
        const width = textWidth(character)
        if (width > 0 && x >= 0 && x + width <= this.width && y >= 0 && y < this.height) {
          if (width > 1) this.set(x + 1, y, ' ', tone)
          this.set(x, y, character, tone)
          if (width > 1) this.#texts[y]![x + 1] = ''
        }
        x += width
      }
    }
  }

  /** Returns the rows, without trailing spaces. */
  lines(): Line[] {
    return this.#texts.map((row, y) => {
      const spans: { text: string; tone: Tone }[] = []
      const end = row.findLastIndex((text) => text !== ' ' && text !== '')
      for (let x = 0; x <= end; x++) {
        const [last, tone] = [spans.at(-1), this.#tones[y]![x]!]
        if (last?.tone === tone) last.text += row[x]
        else spans.push({ text: row[x]!, tone })
      }
      return spans
    })
  }
}
