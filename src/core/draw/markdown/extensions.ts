/** Extends Markdown in the same way for every medium: formulas, folds, footnotes, `<img>` tags and alerts. */
import type { Token, TokenizerExtension, Tokens } from 'marked'
import { phrase, t } from '../../base/text/language.ts'
import { FORMULA_TOKENIZERS } from '../media/formulaSyntax.ts'
import { CODE_SPAN, FOLD_END, FOLD_START, UNCLOSED_COMMENT } from './htmlTags.ts'

const ATTRIBUTE = String.raw`\s+(src|alt|width|height|title|align|style)=(?:"([^"<>]*)"|'([^'<>]*)'|([^\s"'<>]+))`
/** The source of a regular expression. A tag with any other attribute stays text. */
export const IMAGE_TAG = String.raw`<img(?:${ATTRIBUTE.replace(/\((?!\?)/g, '(?:')})+\s*/?>`

const IMAGE_AT_START = new RegExp(`^${IMAGE_TAG}`, 'i')
const IMAGE_PARAGRAPH = new RegExp(String.raw`^ {0,3}${IMAGE_TAG}.*(?:\n(?!\s*\n|#).+)*`, 'i')

const ALERTS: { readonly [kind: string]: string } = {
  NOTE: phrase('Note:'),
  TIP: phrase('Tip:'),
  IMPORTANT: phrase('Important:'),
  WARNING: phrase('Warning:'),
  CAUTION: phrase('Caution:'),
}

export interface SizedImage extends Tokens.Image {
  /** In pixels, or a percentage. */
  readonly width?: string | undefined
}

/** Returns the image of a tag at the start of `source`. */
export function taggedImage(source: string): SizedImage | undefined {
  const [raw = ''] = IMAGE_AT_START.exec(source) ?? []
  const pairs = Array.from(raw.matchAll(new RegExp(ATTRIBUTE, 'gi')), ([, name, ...values]) => [
    name!.toLowerCase(),
    values.join(''),
  ])
  const { src, alt = '', width = '' }: Partial<Record<string, string>> = Object.fromEntries(pairs)
  if (src === undefined) return undefined
  const tokens = [{ type: 'text', raw: alt, text: alt }]
  return { type: 'image', raw, href: src, title: null, text: alt, tokens, width: /^\d+%?/.exec(width)?.[0] }
}

/** An `html` token that is `<details>` with its summary, or `</details>`. */
export interface FoldTag extends Tokens.Generic {
  readonly fold: 'start' | 'end'
  readonly summary: string | undefined
}

export function isFoldTag(token: Token): token is FoldTag {
  return 'fold' in token
}

/** A summary that lacks its end must not reach into a cell or the next fold. */
const SUMMARY = String.raw`<summary>((?:${CODE_SPAN}|(?!${CODE_SPAN}|<summary>|\x60{3}|~~~)[^]){0,2000}?)</summary>`
/** It takes the indentation of the next line, which would otherwise make that line code. */
const FOLD_TAG = new RegExp(
  String.raw`^ {0,3}(?:(${FOLD_END})|${FOLD_START}(?:\s*${SUMMARY})?)(?:\n(?: {4,}|\t+)(?=\S))?`,
  'i',
)

/** Unlike CommonMark, we read the text after such a tag as Markdown even if no blank line comes first. */
function foldTag(source: string, block: boolean): FoldTag | undefined {
  const [raw, end, summary] = FOLD_TAG.exec(source) ?? []
  if (raw === undefined) return undefined
  return { type: 'html', raw, text: raw, block, fold: end === undefined ? 'start' : 'end', summary }
}

/** The source of a regular expression. */
export const FOOTNOTE_LABEL = String.raw`\[\^[^\s[\]]{1,80}\]`
const FOOTNOTE_START = new RegExp(`^ {0,3}(${FOOTNOTE_LABEL}):`)
/** A definition ends at an unindented block, or at the next definition, which a translation may put on its line. */
const FOOTNOTE_END = new RegExp(
  String.raw`\n[ \t]*\n(?= ?\S)|\n(?:#|[-*+>] |\x60{3}|~~~|<[!/]|<details)|(?<!\x60)${FOOTNOTE_LABEL}:|$`,
)

/** The definition of a footnote. It is shown as a paragraph unless `placeFootnotes` finds a reference to it. */
interface Footnote extends Tokens.Generic {
  readonly label: string
}

export function isFootnote(token: Token): token is Footnote {
  return token.type === 'paragraph' && 'label' in token
}

/** The lists of tokens whose remaining source has no `-->`, so that it is searched only once. */
const withoutCommentEnd = new WeakSet<object>()

function startsUnclosedComment(source: string, before: object): boolean {
  if (!/^ {0,3}<!--/.test(source)) return false
  if (!withoutCommentEnd.has(before) && source.includes('-->')) return false
  withoutCommentEnd.add(before)
  return true
}

export const EXTENSIONS: readonly TokenizerExtension[] = [
  ...FORMULA_TOKENIZERS,
  { name: 'foldBlock', level: 'block', tokenizer: (source) => foldTag(source, true) },
  { name: 'fold', level: 'inline', tokenizer: (source) => foldTag(source, false) },
  {
    // In CommonMark, such a comment takes the rest of the document.
    name: 'unclosedCommentLine',
    level: 'block',
    tokenizer(source, before) {
      if (!startsUnclosedComment(source, before)) return undefined
      const [raw = ''] = source.split('\n', 1)
      return { type: 'paragraph', raw, text: raw.trim(), tokens: this.lexer.inline(raw.trim()) }
    },
  },
  {
    name: 'unclosedComment',
    level: 'inline',
    tokenizer: (source, before) =>
      source.startsWith(UNCLOSED_COMMENT) && startsUnclosedComment(source, before)
        ? { type: 'html', raw: UNCLOSED_COMMENT, text: UNCLOSED_COMMENT }
        : undefined,
  },
  {
    name: 'footnote',
    level: 'block',
    tokenizer(source) {
      const [start, label] = FOOTNOTE_START.exec(source) ?? []
      if (start === undefined) return undefined
      const raw = source.slice(0, start.length + source.slice(start.length).search(FOOTNOTE_END))
      return { type: 'paragraph', raw, label, text: raw.trim(), tokens: this.lexer.inline(raw.trim()) }
    },
  },
  { name: 'imageTag', level: 'inline', tokenizer: taggedImage },
  {
    // A tag alone on its line would otherwise start a block of HTML.
    name: 'imageParagraph',
    level: 'block',
    tokenizer(source) {
      const [raw] = IMAGE_PARAGRAPH.exec(source) ?? []
      return raw === undefined
        ? undefined
        : { type: 'paragraph', raw, text: raw.trim(), tokens: this.lexer.inline(raw.trim()) }
    },
  },
  {
    name: 'alert',
    level: 'inline',
    tokenizer(source, before) {
      const [raw = '', kind = ''] = /^\[!([a-z]+)\](?=\s|$)/i.exec(source) ?? []
      const label = ALERTS[kind.toUpperCase()]
      if (before.length > 0 || label === undefined) return undefined
      const text = t(label)
      return { type: 'strong', raw, text, tokens: [{ type: 'text', raw: text, text }] }
    },
  },
]
