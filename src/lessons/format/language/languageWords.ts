/** Words the choice of a language: its name, the offer to switch to it, and the note on its translation. */
import { languageTag, phrase, t } from '../../../core/base/text/language.ts'

/** These are read before the language's catalog is loaded, by people who may not read the current one. */
const OWN_WORDS: { readonly [tag: string]: { readonly name: string; readonly offer?: string } } = {
  en: { name: 'English' },
  'zh-CN': { name: '中文', offer: '本课程有中文版，按 L 切换。' },
}

/** Everyday names that `Intl` lacks. */
const OTHER_NAMES: { readonly [language: string]: readonly string[] } = { en: ['英文'], zh: ['汉语'] }

export function languageName(tag: string, ascii: boolean): string {
  return (ascii && tag !== 'en' ? undefined : OWN_WORDS[tag]?.name) ?? tag
}

/**
 * Returns the tag for what a person typed: a tag, or a language's name in that language, in English or in Chinese.
 * A name that fits several tags selects the first of `offered`.
 */
export function languageNamed(word: string, offered: readonly string[] = []): string | null {
  const typed = word.normalize('NFKC').trim().toLowerCase()
  const tag = languageTag(typed)
  if (tag !== null) return tag
  const letters = [...'abcdefghijklmnopqrstuvwxyz']
  const known = Intl.DisplayNames.supportedLocalesOf(letters.flatMap((a) => letters.map((b) => a + b)))
  const found = [...offered, ...known, 'zh-TW'].find((one) => namesOf(one).includes(typed))
  return found === undefined ? null : languageTag(found)
}

function namesOf(tag: string): string[] {
  const { language, script } = new Intl.Locale(tag).maximize()
  const forms = script === undefined ? [tag] : [tag, language, `${language}-${script}`]
  const standard = [tag, 'en', 'zh'].flatMap((reader) => {
    const names = new Intl.DisplayNames(reader, { type: 'language' })
    return forms.map((form) => names.of(form)!)
  })
  return [...standard, ...(OTHER_NAMES[language] ?? [])].map((name) => name.normalize('NFKC').toLowerCase())
}

export function languageOffer(tag: string): string | null {
  return OWN_WORDS[tag]?.offer ?? null
}

const NOTE = phrase('This translation was made by a language model, and corrections are welcome.')

/** Returns null unless the screens are translated. */
export function translationNote(): string | null {
  return t(NOTE) === NOTE ? null : t(NOTE)
}
