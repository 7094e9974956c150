/** Holds the language of the screens and of the website's frame, and translates their phrases. */

import type { LiveView } from '../views/liveView.ts'
import type { Scene } from '../views/scene.ts'
import type { StatePicture } from '../views/statePicture.ts'
import type { TimelineRow, View } from '../views/view.ts'
import type { LocalizableText } from './localizableText.ts'

/** Translations by their English text. */
export interface Phrases {
  readonly [english: string]: string
}

type Values = { readonly [name: string]: string | number }

export type Say = (text: LocalizableText) => string

/** The implementation is loaded only for a translation. */
export interface GeneratedTranslator {
  readonly say: Say
  view(view: View): View
  scene(scene: Scene): Scene
  live(view: LiveView): LiveView
  add(phrases: Phrases): void
}

export interface Locale {
  readonly language: string
  readonly phrases: Phrases
  /** A web page sets this when it first runs something. */
  generated?: GeneratedTranslator | undefined
}

const ENGLISH: Locale = { language: 'en', phrases: {} }

/** A translated web page sets this before any of its bundles loads, and each bundle has a copy of this module. */
const preset = (globalThis as { splitbrain?: { wording?: Locale } }).splitbrain?.wording

let locale: Locale = preset ?? ENGLISH

export function setPhrases(language: string, phrases: Phrases, generated?: GeneratedTranslator): void {
  locale = { language, phrases, generated }
}

/** Renders text that is stored or compared, and so must not depend on the language. */
export function inEnglish<T>(render: () => T): T {
  return inLocale(ENGLISH, render)
}

/** Returns a function that renders in the language that is current now, even after it has changed. */
export function pinLanguage(): <T>(render: () => T) => T {
  const pinned = locale
  return (render) => inLocale(pinned, render)
}

function inLocale<T>(other: Locale, render: () => T): T {
  const chosen = locale
  locale = other
  try {
    return render()
  } finally {
    locale = chosen
  }
}

/**
 * Translates text that a program built in English, such as a violation's message. Call it only to display the
 * text, and before any wrapping, so that stored results are the same in every language.
 */
export function say(text: string | LocalizableText): string {
  const localizable = typeof text === 'string' ? { text } : text
  return locale.generated?.say(localizable) ?? localizable.text
}

/** Like `say`, for a heading or a status. It also translates a single word, which `say` takes for a name. */
export function sayLabel(text: string): string {
  return say({ text, marking: 'label' })
}

/** Returns a translated copy of a view, which must not change later. */
export function sayView<Kind extends View>(view: Kind): Kind {
  return (locale.generated?.view(view) ?? view) as Kind
}

export function sayEvent(what: TimelineRow['what']): TimelineRow['what'] {
  return sayView({ kind: 'timeline', lanes: [], rows: [{ label: '', step: 0, what }] }).rows[0]!.what
}

export function sayPicture<Shape extends StatePicture>(picture: Shape): Shape {
  return sayView({ kind: 'picture', picture }).picture
}

export function sayScene<Drawn extends Scene>(scene: Drawn): Drawn {
  return (locale.generated?.scene(scene) ?? scene) as Drawn
}

export function sayLive(view: LiveView): LiveView {
  return locale.generated?.live(view) ?? view
}

/** Lets `say` use another catalog until the language changes. */
export function addTemplates(table: Phrases): void {
  locale.generated?.add(table)
}

/** Returns a tag such as `en` or `zh-CN`. */
export function currentLanguage(): string {
  return locale.language
}

export function currentPhrases(): Phrases {
  return locale.phrases
}

/**
 * Translates a phrase, and replaces each `{name}` in it with its value. `translate` collects the phrases from
 * the source, so pass a string literal, or one that was marked with `phrase`.
 */
export function t(english: string, values?: Values): string {
  const { phrases } = locale
  if (!Object.hasOwn(phrases, english)) return fillPlaceholders(english, values)
  return fillPlaceholders(withoutNeedlessSpaces(phrases[english]!, values), values)
}

/** Like `t`, for a phrase that contains the number `{n}`. A translation has one form, keyed by `many`. */
export function tn(n: number, one: string, many: string, values?: Values): string {
  return t(n === 1 && !Object.hasOwn(locale.phrases, many) ? one : many, {
    n: String(n).replace(/\B(?=(?:\d{3})+$)/g, ','),
    ...values,
  })
}

/** Marks a phrase in a table, which is built before the language is known. Pass it to `t` when displaying it. */
export function phrase<const Text extends string>(english: Text): Text {
  return english
}

/** A Chinese phrase has spaces around a slot, in case it holds a name or a number. Chinese words need none. */
function withoutNeedlessSpaces(text: string, values: Values | undefined): string {
  if (values === undefined) return text
  const keepUnless = (edge: RegExp) => (space: string, name: string) =>
    edge.test(String(values[name])) ? '' : space
  return text
    .replace(/(?<=[\u4e00-\u9fff]) (?=\{(\w+)\})/g, keepUnless(/^[\u4e00-\u9fff]/))
    .replace(/(?<=\{(\w+)\}) (?=[\u4e00-\u9fff])/g, keepUnless(/[\u4e00-\u9fff]$/))
}

function fillPlaceholders(text: string, values: Values | undefined): string {
  return values === undefined
    ? text
    : text.replace(/\{(\w+)\}/g, (slot, name: string) => String(values[name] ?? slot))
}

/** Converts `zh`, `zh_cn` or `zh_CN.UTF-8` to `zh-CN`, and `en-US` to `en`. Returns null for anything but a tag. */
export function languageTag(word: string): string | null {
  const [, main, region] =
    /^([a-z]{2,3})(?:[-_]([a-z]{2}|[a-z]{4}))?(?:\.[\w-]+)?$/.exec(word.toLowerCase()) ?? []
  if (main === undefined) return null
  if (main === 'zh' && (region === undefined || region === 'hans')) return 'zh-CN'
  return main === 'en' || region === undefined ? main : Intl.getCanonicalLocales(`${main}-${region}`)[0]!
}
