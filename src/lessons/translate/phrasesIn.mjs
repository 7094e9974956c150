/** Finds the translatable phrases in a source file. */

const LITERAL = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/.source

/** Matches the first argument of `t` and `phrase`, and the plural form in a call of `tn`. */
const CALL = new RegExp(`(?<![\\w.])(?:(?:t|phrase)\\(|tn\\([^'"]*?(?:${LITERAL}),)\\s*(${LITERAL})`, 'g')
/** Matches the texts in a table of key bindings. */
const BINDING = new RegExp(`\\b(?:label|says|group|under):\\s*(${LITERAL})`, 'g')

/**
 * @param {string} file The path in the repository, with forward slashes.
 * @param {string} source
 * @returns {string[]}
 */
export function phrasesIn(file, source) {
  const patterns = [
    ...(/(?:\/text|'\.)\/language\.ts/.test(source) ? [CALL] : []),
    ...(file.startsWith('cli/terminal/bindings/') ? [BINDING] : []),
  ]
  return patterns.flatMap((pattern) =>
    [...source.matchAll(pattern)].map(([, literal = '']) =>
      literal.slice(1, -1).replace(/\\(.)/g, (_, escaped) => (escaped === 'n' ? '\n' : escaped)),
    ),
  )
}
