/** Brings a catalog's entries up to date, and keeps everything that `msgmerge --previous` keeps. */
import type { GetTextTranslation } from 'gettext-parser'
import { keyOf } from './catalog.ts'
import type { Finding } from './coverage.ts'
import type { PoFile } from './poFile.ts'

/**
 * Gives each text an entry. A reworded one is marked fuzzy and shows the wording that was translated. Translations
 * and comments whose text is gone are kept at the end as obsolete, until a translator deletes them.
 */
export function updateCatalog(before: PoFile, findings: readonly Finding[], language: string): PoFile {
  const all = [...before.obsolete, ...before.entries]
  const byKey = new Map(all.map((entry) => [keyOf(entry.msgctxt ?? '', entry.msgid), entry]))
  const header = byKey.get(keyOf('', ''))
  const used = new Set([header])
  const entryOf = ({ context, original: msgid, entry: translated }: Finding): GetTextTranslation => {
    const own = byKey.get(keyOf(context, msgid))
    used.add(own).add(translated)
    if (translated === undefined)
      return own ?? { ...(context !== '' && { msgctxt: context }), msgid, msgstr: [''] }
    const entry =
      keyOf('', translated.msgid) === keyOf('', msgid) ? translated : rewordEntry(translated, msgid)
    return own === undefined || own === translated ? entry : withCommentOf(own, entry)
  }
  const entries = findings.map((finding) => withNote(entryOf(finding), finding.note))
  const hasWork = ({ msgstr = [], comments }: GetTextTranslation): boolean =>
    msgstr.some((text) => text.trim() !== '') || comments?.translator !== undefined
  return {
    ...before,
    entries: [updateHeader(header, language), ...entries],
    obsolete: all.filter((entry) => !used.has(entry) && hasWork(entry)),
  }
}

function withNote(entry: GetTextTranslation, note: string | undefined): GetTextTranslation {
  return note === undefined ? entry : { ...entry, comments: { ...entry.comments, extracted: note } }
}

function rewordEntry(entry: GetTextTranslation, msgid: string): GetTextTranslation {
  const flags = (entry.comments?.flag ?? '').split(/[,\n]/).flatMap((flag) => flag.trim() || [])
  const wording = (['msgctxt', 'msgid', 'msgid_plural'] as const)
    .flatMap((key) => (entry[key] ? `${key} ${JSON.stringify(entry[key])}` : []))
    .join('\n')
  // A translation that is still fuzzy was made for an even earlier wording.
  const previous = (flags.includes('fuzzy') && entry.comments?.previous) || wording
  const flag = [...new Set(['fuzzy', ...flags])].join(', ')
  return { ...entry, msgid, comments: { ...entry.comments, flag, previous } }
}

/** Keeps the comment of an untranslated entry that takes over another entry's translation. */
function withCommentOf(untranslated: GetTextTranslation, entry: GetTextTranslation): GetTextTranslation {
  const translator = [entry, untranslated].flatMap(({ comments }) => comments?.translator ?? []).join('\n')
  return { ...entry, comments: { ...untranslated.comments, ...entry.comments, translator } }
}

/** A catalog is always written as UTF-8, because the original text may not fit into another charset. */
function updateHeader(header: GetTextTranslation | undefined, language: string): GetTextTranslation {
  const fields = (header?.msgstr?.[0] ?? '').split('\n').filter((line) => line !== '')
  const ensure = (name: RegExp, valid: RegExp, line: string): void => {
    const at = fields.findIndex((field) => name.test(field))
    if (at < 0) fields.push(line)
    else if (!valid.test(fields[at]!)) fields[at] = line
  }
  ensure(/^Content-Type:/i, /charset=utf-8/i, 'Content-Type: text/plain; charset=UTF-8')
  ensure(/^Language:/i, /:\s*\S/, `Language: ${language.replace('-', '_')}`)
  return { ...header, msgid: '', msgstr: [`${fields.join('\n')}\n`] }
}
