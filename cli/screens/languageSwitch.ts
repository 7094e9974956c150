/** Decides which language the key L leads to, when to offer it, and what to say after the switch. */
import { currentLanguage, languageTag, t } from '../../src/core/base/text/language.ts'
import { sentences } from '../../src/core/base/text/phrasing.ts'
import { rememberLanguage } from '../../src/learner/workspace/preferences.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { languagesOf } from '../../src/lessons/format/language/languages.ts'
import { languageOffer, translationNote } from '../../src/lessons/format/language/languageWords.ts'
import { hasChosenLanguage, setLanguage } from '../course/chooseLanguage.ts'
import type { Place } from '../hooks/navigation.ts'

export interface LanguageSwitch {
  /** The next language, in its own words. */
  readonly label: string
  /** Shown until the first key is pressed. */
  readonly notice: string | null
  /** Switches, and keeps `marked` selected on the map. */
  next(marked: Place | null): void
}

/** Returns null if the course has only one language. The locale's language comes first, with an offer. */
export function nextLanguage(): { readonly tag: string; readonly offer: string | null } | null {
  const all = languagesOf(currentCourse())
  if (all.length < 2) return null
  const { LC_ALL, LC_MESSAGES, LANG } = process.env
  const local = languageTag(LC_ALL || LC_MESSAGES || LANG || '')?.replace(/^zh-.*/, 'zh-CN')
  if (local !== undefined && local !== currentLanguage() && all.includes(local)) {
    const offer = languageOffer(local)
    if (offer !== null && !hasChosenLanguage()) return { tag: local, offer }
  }
  return { tag: all[(all.indexOf(currentLanguage()) + 1) % all.length]!, offer: null }
}

/** Returns the notice to show, if there is one. */
export async function switchLanguage(tag: string): Promise<string | null> {
  await setLanguage(tag)
  const unsaved = rememberLanguage(tag)
    ? ''
    : t('Your choice of language could not be saved. Next time, pass --language {tag}.', { tag })
  return sentences([unsaved, translationNote() ?? '']) || null
}
