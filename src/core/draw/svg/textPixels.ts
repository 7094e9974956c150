/** Estimates the size of text in a figure without a browser, for Inter in semibold. It errs on the wide side. */

const EMS: readonly (readonly [RegExp, number])[] = [
  [/[ ijlI.,:;'!|]/, 0.3],
  [/[frt()[\]/]/, 0.41],
  [/[mw]/, 0.9],
  [/[a-z]/, 0.61],
  [/[MW@%]/, 1.01],
  [/[A-Z]/, 0.75],
  [/[!-~×]/, 0.67],
]

const ASCII_EMS = Array.from({ length: 128 }, (_, code) => emsOf(String.fromCharCode(code)))

function emsOf(character: string): number {
  return EMS.find(([pattern]) => pattern.test(character))?.[1] ?? 1.02
}

export function textPixels(text: string, fontSize = 12): number {
  let ems = 0
  for (const character of text) ems += ASCII_EMS[character.charCodeAt(0)] ?? emsOf(character)
  return Math.ceil(ems * fontSize)
}

/** Counts the lines of a text that wraps at spaces, and inside any word that is longer than a line. */
export function countLines(text: string, width: number): number {
  let [lines, used] = [0, width]
  for (const word of text.split(' ')) {
    const pixels = textPixels(word)
    used += pixels + textPixels(' ')
    if (used <= width) continue
    lines += Math.max(1, Math.ceil(pixels / width))
    used = pixels % width || width
  }
  return lines
}

/** Keeps each number on the line of its noun, in a text that a browser wraps. */
export function bindNumbers(text: string): string {
  return text.replace(/ (?=\d)/g, '\u00a0')
}
