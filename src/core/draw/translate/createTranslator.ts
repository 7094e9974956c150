/** Translates what runs and checks generate. It is stored in English, and marked with what it is made of. */
import type { GeneratedTranslator, Phrases } from '../../base/text/language.ts'
import { fill, type LocalizableText, type Template } from '../../base/text/localizableText.ts'
import { commaList } from '../../base/text/phrasing.ts'
import { ellipsize } from '../../base/text/text.ts'
import { isData, wordsIn } from './english.ts'
import { Templates } from './templates.ts'
import { translateLive, translateScene } from './translateScene.ts'
import { translateView } from './translateView.ts'
import { punctuate, tidy } from './typography.ts'

/** `load` is called when the first text needs it. */
export function createTranslator(load: () => Phrases): GeneratedTranslator {
  let loaded: Templates | undefined
  let latest: Phrases | undefined
  let copies = new WeakMap<object, object>()
  const templates = (): Templates => (loaded ??= new Templates(load()))
  const say = (localizable: LocalizableText): string => {
    const said = translate(localizable, templates)
    return said === localizable.text ? said : tidy(said)
  }
  /** Renderers call each other, so a copy may come back, and must not be translated again. */
  const once =
    <T extends object>(copy: (original: T, say: GeneratedTranslator['say']) => T) =>
    (original: T): T => {
      if (!copies.has(original)) {
        const result = copy(original, say)
        copies.set(original, result).set(result, result)
      }
      return copies.get(original) as T
    }
  return {
    say,
    view: once(translateView),
    scene: once(translateScene),
    live: once(translateLive),
    add(phrases) {
      if (phrases === latest) return
      latest = phrases
      copies = new WeakMap()
      templates().add(phrases)
    },
  }
}

function translate({ text, marking }: LocalizableText, templates: () => Templates): string {
  if (marking === 'list') return commaList(text.split(', '))
  if (marking === 'data' || !/[A-Za-z]{2}/.test(text)) return text
  if (marking === undefined) return templates().say(text)
  if (marking === 'label') return translateLabel(text, templates())
  const english = fill(marking, (part) => part.text)
  if (english === text) return translateTemplate(marking, templates)
  // Other code may have changed the text and kept its marking, which then can't tell the data in it.
  const isCut = text.endsWith('…') && english.startsWith(text.slice(0, -1))
  return isCut ? ellipsize(translateTemplate(marking, templates), text.length) : text
}

function translateTemplate({ template, values }: Template, templates: () => Templates): string {
  const word = (phrase: string): string =>
    fill({ template: phrase, values }, (part) => translate(part, templates))
  if (wordsIn(template).length > 0)
    return word(templates().lookUp(template) ?? matchTemplate(template, values, templates()))
  const said = word(template)
  return word(template.replace(/(?<=\})[.,;:](?: |$)/g, (marks) => punctuate(said, marks)))
}

/** A value may also be a word of its label, as in `backup backup`. The whole label is then tried first. */
function matchTemplate(template: string, values: Template['values'], templates: Templates): string {
  if (values.some((value) => typeof value !== 'string')) return templates.say(template)
  const whole = templates.say(fill({ template, values }, ({ text }) => text))
  const kept = new Set(whole.match(/[\w-]+/g))
  return values.every((value) => kept.has(value as string)) ? whole : templates.say(template)
}

/** A status may list several conditions, and may end in a term, as in `leader T2, paused`. */
function translateLabel(text: string, templates: Templates): string {
  const lookUp = (part: string): string | undefined => {
    const [, word = part, term = ''] = /^([A-Za-z]+)( [A-Z]\d+)$/.exec(part) ?? []
    return templates.lookUp(word)?.concat(term)
  }
  const parts = text.split(', ')
  const isList =
    parts.every((part) => part.split(' ').length <= 2) &&
    parts.every((part) => isData(part) || (lookUp(part) ?? templates.say(part)) !== part) &&
    parts.some((part) => (lookUp(part) ?? part) !== part)
  if (parts.length === 1 || !isList) return lookUp(text) ?? templates.say(text)
  const said = parts.map((part) => lookUp(part) ?? templates.say(part))
  return said.join(punctuate(said.join(''), ', '))
}
