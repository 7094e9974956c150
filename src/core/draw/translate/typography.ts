/** Adapts the punctuation and spaces between translated pieces to Chinese and Japanese. */

const WIDE = /[\u3000-\u9fff\uff00-\uffef]/
const WIDE_MARKS: { readonly [mark: string]: string } = {
  '.': '。',
  ',': '，',
  ';': '；',
  ':': '：',
  '?': '？',
  '!': '！',
}
/** A translation has spaces around a slot, in case it holds a name or a number. */
const NEEDLESS_SPACE = /(?<=[\p{sc=Han}）]) (?=[\p{sc=Han}（])|(?<=\S) (?=（)|(?<=[）：；，。？！]) (?=\S)/gu
const CHINESE_IN_BRACKETS = /(?<![\w=])\(([^()]*\p{sc=Han}[^()]*)\)/gu
/** A legend begins with a sample, such as `(term entry)`, which has to look like what it explains. */
const LEGEND = /^[[(][\p{sc=Han} ]+[\])] \p{sc=Han}+$/u

/** Gives brackets around Chinese their full width, and removes the spaces that Chinese doesn't use. */
export function tidy(text: string): string {
  if (LEGEND.test(text)) return text
  return text
    .replace(/(?<=\p{sc=Han})[,;] /gu, (marks) => WIDE_MARKS[marks[0]!]!)
    .replace(CHINESE_IN_BRACKETS, '（$1）')
    .replace(NEEDLESS_SPACE, '')
    .replaceAll('。。', '。')
}

/** Gives full width to the marks that join the pieces of a sentence, if any of those pieces is wide. */
export function punctuateSentence(text: string): string {
  return text.replace(/(?<!\.)\.$|[,;:] /g, (marks) => punctuate(text, marks))
}

/** Converts the `marks` next to wide text to full width, which includes their space. */
export function punctuate(neighbors: string, marks: string): string {
  if (!WIDE.test(neighbors) || marks.startsWith('..')) return marks
  return marks.replace(/^([.,;:?!])(?: (?! )|$)/, (_, mark: string) => WIDE_MARKS[mark]!)
}
