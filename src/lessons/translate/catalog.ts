/** Decides which translations of a gettext PO file can be shown. */

import type { GetTextTranslation } from 'gettext-parser'
import { dropComments } from '../../core/draw/markdown/comments.ts'
import { markupMismatch } from './markupMismatch.ts'
import type { Passage } from './passages.ts'
import { type PoFile, readPo } from './poFile.ts'

/** The entries that have a translation, by `keyOf`. */
export type Catalog = ReadonlyMap<string, GetTextTranslation>

export type Status =
  | { readonly kind: 'translated'; readonly text: string }
  | { readonly kind: 'stale' | 'missing' }
  | { readonly kind: 'invalid'; readonly why: string }

/** An entry may quote a comment that the original had when it was translated. A message may also be just a comment. */
export function bareText(text: string): string {
  return dropComments(text) || text
}

export function keyOf(context: string, original: string): string {
  return `${context}\u0004${bareText(original)}`
}

/** A missing file counts as empty. Throws `CourseProblem` if the file isn't valid PO. */
export function readCatalog(file: string): Catalog {
  return catalogOf(readPo(file))
}

export function catalogOf({ entries, obsolete }: PoFile): Catalog {
  const translated = [...obsolete, ...entries].filter(
    ({ msgid, msgstr }) => msgid !== '' && msgstr?.[0]?.trim(),
  )
  return new Map(translated.map((entry) => [keyOf(entry.msgctxt ?? '', entry.msgid), entry]))
}

export function statusOf(
  catalog: Catalog,
  { context, kind }: Omit<Passage, 'texts'>,
  original: string,
): Status {
  if (original === '') return { kind: 'translated', text: '' }
  const entry = catalog.get(keyOf(context, original))
  if (entry === undefined) return { kind: 'missing' }
  if (entry.comments?.flag?.includes('fuzzy')) return { kind: 'stale' }
  const text = bareText(entry.msgstr[0]!)
  if (kind === 'drawing' && !/```|~~~/.test(text)) return { kind: 'translated', text }
  const isSplit = kind === 'name' && text.includes('\n') && !original.includes('\n')
  const why = isSplit ? 'it must stay on one line' : markupMismatch(bareText(original), text)
  return why === null ? { kind: 'translated', text } : { kind: 'invalid', why }
}

/** Returns the translation of every text in the passage, or null if one of them can't be used. */
export function translationOf(catalog: Catalog, passage: Passage): readonly string[] | null {
  const found = passage.texts.map((text) => statusOf(catalog, passage, text))
  return found.every((one) => one.kind === 'translated') ? found.map(({ text }) => text) : null
}
