/** blockLetters: a few words in letters of several rows, for an audience that sits far away. */

/**
 * Five rows for each letter, `#` where it is drawn. Packages with such letters bring megabytes of fonts, and headings need one
 * font in one size.
 */
const LETTERS: { readonly [letter: string]: string } = {
  A: '.##. #..# #### #..# #..#',
  B: '###. #..# ###. #..# ###.',
  C: '.### #... #... #... .###',
  D: '###. #..# #..# #..# ###.',
  E: '#### #... ###. #... ####',
  F: '#### #... ###. #... #...',
  G: '.### #... #.## #..# .###',
  H: '#..# #..# #### #..# #..#',
  I: '# # # # #',
  J: '..## ...# ...# #..# .##.',
  K: '#..# #.#. ##.. #.#. #..#',
  L: '#... #... #... #... ####',
  M: '#...# ##.## #.#.# #...# #...#',
  N: '#...# ##..# #.#.# #..## #...#',
  O: '.##. #..# #..# #..# .##.',
  P: '###. #..# ###. #... #...',
  Q: '.##.. #..#. #..#. #..#. .##.#',
  R: '###. #..# ###. #.#. #..#',
  S: '.### #... .##. ...# ###.',
  T: '##### ..#.. ..#.. ..#.. ..#..',
  U: '#..# #..# #..# #..# .##.',
  V: '#...# #...# .#.#. .#.#. ..#..',
  W: '#...# #...# #.#.# ##.## #...#',
  X: '#...# .#.#. ..#.. .#.#. #...#',
  Y: '#...# .#.#. ..#.. ..#.. ..#..',
  Z: '#### ...# .##. #... ####',
  0: '.##. #..# #..# #..# .##.',
  1: '.# ## .# .# .#',
  2: '###. ...# .##. #... ####',
  3: '###. ...# .##. ...# ###.',
  4: '#..# #..# #### ...# ...#',
  5: '#### #... ###. ...# ###.',
  6: '.##. #... ###. #..# .##.',
  7: '#### ...# ..#. .#.. .#..',
  8: '.##. #..# .##. #..# .##.',
  9: '.##. #..# .### ...# .##.',
  '-': '... ... ### ... ...',
  ',': '.. .. .. .# #.',
  '.': '. . . . #',
  ':': '. # . # .',
  '?': '###. ...# .##. .... .#..',
  '!': '# # # . #',
  "'": '# # . . .',
  '"': '#.# #.# ... ... ...',
}

const HEIGHT = 5
/** Columns between two words. */
const SPACE = 3

/**
 * The rows of the words, each line in the middle, in the larger of two sizes if there is room. Null if there is no room for the small one either, or if
 * a character has no block letter.
 */
export function blockLetters(text: string, width: number, height: number): readonly string[] | null {
  const words = text
    .toUpperCase()
    .split(/\s+/)
    .filter((word) => word !== '')
  if (words.some((word) => [...word].some((letter) => !Object.hasOwn(LETTERS, letter)))) return null
  for (const [draw, columns] of [
    [drawLarge, 2],
    [drawSmall, 1],
  ] as const) {
    const lines = linesOf(words.map(wordPixels), Math.floor(width / columns))
    const widest = Math.max(0, ...lines.map(([row = '']) => row.length))
    const rows = lines.flatMap((line, i) => {
      const margin = ' '.repeat(Math.floor(((widest - line[0]!.length) * columns) / 2))
      return [...(i === 0 ? [] : ['']), ...draw(line).map((row) => margin + row)]
    })
    if (rows.length <= height && widest * columns <= width) return rows
  }
  return null
}

/** The rows of a word, with one empty column between its letters. */
function wordPixels(word: string): readonly string[] {
  const letters = [...word].map((letter) => LETTERS[letter]!.split(' '))
  return Array.from({ length: HEIGHT }, (_, row) => letters.map((letter) => letter[row]!).join('.'))
}

/** Words side by side, as many as fit into the width. */
function linesOf(words: readonly (readonly string[])[], width: number): readonly (readonly string[])[] {
  const lines: (readonly string[])[] = []
  for (const word of words) {
    const last = lines.at(-1)
    const joined = last?.map((row, i) => `${row}${'.'.repeat(SPACE)}${word[i]}`)
    if (joined !== undefined && joined[0]!.length <= width) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines
}

/** Two columns for each point: characters are twice as high as wide. */
function drawLarge(rows: readonly string[]): readonly string[] {
  return rows.map((row) => row.replaceAll('#', '██').replaceAll('.', '  ').trimEnd())
}

/** Two points in each character, one above the other. */
function drawSmall(rows: readonly string[]): readonly string[] {
  return [0, 2, 4].map((top) =>
    [...rows[top]!]
      .map((upper, x) => {
        const isLower = rows[top + 1]?.[x] === '#'
        return upper === '#' ? (isLower ? '█' : '▀') : isLower ? '▄' : ' '
      })
      .join('')
      .trimEnd(),
  )
}
