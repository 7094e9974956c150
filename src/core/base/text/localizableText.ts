/**
 * Builds English text that records what it is made of, so that `say` can later word it in another language
 * without touching the data in it. Results are stored and compared in English, so they can't call `t` themselves.
 */
import { ellipsize } from './text.ts'

/** Text without a `marking` is a finished sentence, such as a property's, which `say` matches against the catalogs. */
export interface LocalizableText {
  readonly text: string
  readonly marking?: Marking | undefined
}

/**
 * `data` is never translated. A `label` is a heading or a status, which may be a single word. A `list` is data, apart
 * from its commas.
 */
export type Marking = 'data' | 'label' | 'list' | Template

/** A postponed call of `t`. The slots `{1}`, `{2}` and so on refer to the values, and `{n}` to the first. */
export interface Template {
  readonly template: string
  readonly values: readonly Part[]
}

/** A plain string is data. */
export type Part = string | number | LocalizableText

export const SLOT = /\{(\d+|n)\}/

/** A tag for template literals. A slot must not contain English, unless that is a `LocalizableText` itself. */
export function sentence(literals: TemplateStringsArray, ...values: readonly Part[]): LocalizableText {
  return filled(
    literals.reduce((template, literal, i) => `${template}{${i}}${literal}`),
    values,
  )
}

/** Marks a name, a key, a value, a setting or a dump of state. */
export function data(text: string): LocalizableText {
  return { text, marking: 'data' }
}

/** Joins names with commas, which a translation replaces with its own. */
export function listed(names: readonly string[]): LocalizableText {
  return { text: names.join(', '), marking: names.some((name) => name.includes(', ')) ? 'data' : 'list' }
}

export function label(text: string): LocalizableText {
  return { text, marking: 'label' }
}

/** Marks a sentence that a protocol, a property or a check has finished. */
export function prose(text: string): LocalizableText {
  return { text }
}

/** Formats a count with its noun, such as `1 state` or `41,302 states`. */
export function counted(n: number, noun: string, plural = `${noun}s`): LocalizableText {
  return filled(`{n} ${n === 1 ? noun : plural}`, [grouped(n)])
}

/** Formats a number with thousands separators, such as `41,302`, regardless of the locale. */
export function grouped(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ',')
}

/** The separator must be punctuation. */
export function joined(parts: readonly Part[], separator = ', '): LocalizableText {
  return filled(parts.map((_, i) => `{${i + 1}}`).join(separator), parts)
}

export function repeated({ text, marking }: LocalizableText, times: number): LocalizableText {
  return joined([{ text, marking }, `x${times}`], ' ')
}

/** Marks the `words` as data wherever they occur in a protocol's text, which is otherwise a label. */
export function labelAround(text: string, words: ReadonlySet<string>): LocalizableText {
  if (words.has(text)) return data(text)
  const values: string[] = []
  const template = text.replace(/[\w-]+/g, (word, at: number) => {
    const isKey = text[at + word.length] === '='
    return isKey || words.has(word) ? `{${values.push(word)}}` : word
  })
  return values.length === 0 ? label(text) : { text, marking: { template, values } }
}

/** Cuts the text like `ellipsize`. Its translation is cut to the same length. */
export function shortened({ text, marking }: LocalizableText, maxLength: number): LocalizableText {
  if (text.length <= maxLength) return { text, marking }
  if (marking === 'data' || text.length > MAX_SOURCE) return data(ellipsize(text, maxLength))
  return {
    text: ellipsize(text, maxLength),
    marking: typeof marking === 'object' ? marking : { template: text, values: [] },
  }
}

/** A longer text would make the views that store it too large. */
export const MAX_SOURCE = 1_000

export function fill({ template, values }: Template, textOf: (part: LocalizableText) => string): string {
  return template.replace(new RegExp(SLOT, 'g'), (slot, name: string) => {
    const value = values[name === 'n' ? 0 : Number(name) - 1] ?? slot
    return typeof value === 'object' ? textOf(value) : String(value)
  })
}

function filled(template: string, values: readonly Part[]): LocalizableText {
  const marking = { template, values }
  return { text: fill(marking, ({ text }) => text), marking }
}

const INTERNAL_FIELDS = new Set([
  'marking',
  'markings',
  'labelValue',
  'stepsInFlight',
  'picked',
  'idleUntilUs',
])

/** Returns a copy of a view for JSON output, where markings and other internal fields would become a released format. */
export function withoutMarkings<T>(view: T): T {
  return JSON.parse(JSON.stringify(view, (key, value) => (INTERNAL_FIELDS.has(key) ? undefined : value)))
}
