/** Checks that a translation keeps everything in the original that isn't language. */
import { findExcess } from '../../core/base/formats/markdownLimits.ts'
import { allTokens, standardLexer } from '../../core/draw/markdown/lexer.ts'

/** Returns what is wrong with the translation, or null. */
export function markupMismatch(original: string, translation: string): string | null {
  const excess = findExcess(translation)
  if (excess !== null) return excess.message
  const [before, after] = [markupOf(original), markupOf(translation)]
  const lost = [...before].find((one) => !after.has(one))
  if (lost !== undefined) return `it lacks ${lost}`
  const added = [...after].find((one) => !before.has(one))
  if (added !== undefined) return `it adds ${added}`
  const bold = brokenBold(translation)
  return bold === undefined
    ? null
    : `${bold} isn't parsed as bold; move the punctuation outside the asterisks`
}

/** Returns the kinds of blocks, the code, the link targets, the tags and the `{slots}`. */
function markupOf(markdown: string): ReadonlySet<string> {
  const found = new Set<string>(markdown.match(/\{\w+\}/g))
  for (const token of allTokens(standardLexer().lex(markdown))) {
    if (token.type === 'codespan' || token.type === 'html') found.add(token.raw.trim())
    else if (token.type === 'code') found.add(`the code block "${token['text']}"`)
    else if (token.type === 'link' || token.type === 'image') found.add(`a link to ${token['href']}`)
    else if (token.type === 'table')
      found.add(`a table of ${token['header'].length} by ${token['rows'].length}`)
    else if (token.type === 'list') found.add(`a list of ${token['items'].length}`)
    else if (['heading', 'blockquote', 'hr'].includes(token.type)) found.add(`a ${token.type}`)
  }
  return found
}

/** CommonMark doesn't end bold text between punctuation and a letter, as in `**锁（lock）**是`. */
function brokenBold(markdown: string): string | undefined {
  if (!markdown.includes('**')) return undefined
  const text = markdown.replace(/`[^`]*`/g, (code) => code.replaceAll('*', ''))
  const bold = new Set(
    allTokens(standardLexer().lex(text)).flatMap(({ type, raw }) => (type === 'strong' ? raw : [])),
  )
  return text.match(/\*\*.+?\*\*/g)?.find((meant) => !bold.has(meant))
}
