/** Names a term of the glossary in the current language. */
import { currentLanguage } from '../../../core/base/text/language.ts'

interface Term {
  readonly term: string
  readonly chinese: string
}

/** Returns a name without its case, spaces and punctuation. */
export function keyOf(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
}

/** Returns null unless the course is shown in Chinese and the term has a different name there. */
export function chineseName({ term, chinese }: Term): string | null {
  return currentLanguage() === 'zh-CN' && chinese !== '' && keyOf(chinese) !== keyOf(term) ? chinese : null
}

export function termLabel(entry: Term): string {
  const chinese = chineseName(entry)
  return chinese === null ? entry.term : `${chinese}（${entry.term}）`
}
