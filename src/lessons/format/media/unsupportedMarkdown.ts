/** Recognizes Markdown that other tools render, or that its author expects to be rendered, but that we show as text. */

import type { Token } from 'marked'
import { FOOTNOTE_LABEL } from '../../../core/draw/markdown/extensions.ts'
import { decodeEntities, htmlTokens, isComment, tagOf } from '../../../core/draw/markdown/htmlTags.ts'
import { FORMULA } from '../../../core/draw/media/formulaSyntax.ts'
import { safeText } from '../../../core/draw/wrap.ts'

export interface Unsupported {
  readonly raw: string
  readonly problem: string
  readonly remedy: string
  /** Whether readers won't miss anything. */
  readonly isMinor?: boolean
}

type Rule = readonly [pattern: RegExp, problem: string, remedy: string]

/** Other names in angle brackets, as in `Promise<Ballot>`, are meant as text. */
const HTML_RULES: readonly Rule[] = [
  [
    /<(?:[abiups]|em|strong|ins|del|strike|mark|small|big|tt|cite|code|pre|div|span|center|font|blockquote|figure|figcaption|table|[uod]l|li|hr|h[1-6]|svg|script|style)(?: ?\/)?>|<[a-zA-Z]\w*(?:\s+(?:open|controls))*\s+(?:[\w-]+=[^<>]*|open)>/,
    'this HTML tag is shown as text',
    'write it in Markdown, or as code between backticks',
  ],
]

const FOLD_ATTRIBUTES: Rule = [
  /<details\s(?:.*\w=.*|open)>/,
  'the attributes of this HTML tag are ignored',
  'write <details>',
]

/** The syntax of other tools. Their comments are never shown, so `commentIssues` names those. */
const DIALECT_RULES: readonly Rule[] = [
  [/(?<![\w=])==[^\s=](?:[^=\n]*[^\s=])?==(?![\w=])/, 'this highlight is shown as text', 'write **TEXT**'],
  [
    /^(?::{3,} *[\w{].*|(?:!!!|\?\?\?\+?) \w.*|\[![a-z-]+\][+-]?)/im,
    'this callout is shown as text',
    'write a quotation that begins with [!NOTE], or a fold between <details> tags',
  ],
  [/\{\{[<%].*?[>%]\}\}|\{%.*?%\}/, 'this template tag is shown as text', 'write its result in Markdown'],
  [
    /\{(?:: *)?[#.][a-z][^{}\n]*\}|(?<= )\^[a-z\d-]{4,}$/im,
    'this attribute or block id is shown as text',
    'remove it, and link to a heading by its words',
  ],
  [/\{(\+\+|--|~~).+?\1\}/, 'this tracked change is shown as text', 'accept or reject it'],
  [/\[@[a-z][^[\]\n]*\]/i, 'this citation is shown as text', 'write [TEXT](#source-1), or a footnote'],
  [
    /(?<![\w)])\^\[[^[\]\n]+\]|(?<=\p{L}{2})\^\[[^[\]\n]+\]/u,
    'this inline footnote is shown as text',
    'write [^NAME], and define it below',
  ],
]

const TEXT_RULES: readonly Rule[] = [
  ...DIALECT_RULES,
  [
    /!\[[^[\]]*\]\([^()]* [^()]*\)|!\[\[[^[\]]*\]\]/,
    'this image is shown as text',
    'write ![DESCRIPTION](<FILE>)',
  ],
  [
    // A nested array, such as [[1, 2]], has no letters.
    /(?<!!)\[\[(?=[^[\]\n]*\p{L})[^[\]\n]+\]\]/u,
    'this wiki link is shown as text',
    'write [TEXT](FILE.md)',
  ],
  [
    // Prices and shell variables aren't meant as formulas.
    /\$(?![\d,.]+(?:[^\d\s,.]|\s+[a-z]+\s)|[A-Z]{2}|[\s),.;:])[^$\n]{0,80}[^\s$(/,:]\$|(?<!\w)\$ [^$\n]{0,80}[\\^_=+<>][^$\n]{0,80}\$(?![\w{(])/,
    'this is shown with its dollar signs, because it might be a price or a variable',
    'write \\(…\\) for a formula, or \\$ for a dollar sign',
  ],
]

const FOOTNOTE: Rule = [
  new RegExp(FOOTNOTE_LABEL),
  'this footnote is shown as text',
  'refer to it in prose, not in a heading, cell or note, and define it once, after a blank line and outside any list or quote: [^NAME]: TEXT',
]

/** Ranges and punctuation, as in `[^a-z_]`, which belong to a regular expression. */
const CHARACTER_CLASS = /^\[\^(?:[a-z\d]-[a-z\d]|[^\p{L}\p{N}])+\]$/iu

const SPACED_ADDRESS: Rule = [
  /<https?:\/\/[^\s<>]+ [^<>\n]*>/,
  'this link ends at the first space of its address',
  'write each space as %20',
]

const ENTITY: Rule = [/&[a-zA-Z]\w+;/, 'the terminal shows this entity as text', 'type the character itself']

/** Examines one token, without those inside it. `strayLabels` are those of the footnotes that aren't rendered. */
export function unsupportedIn(token: Token, strayLabels: ReadonlySet<string>): Unsupported[] {
  if (token.type === 'table') return cutRows(token.raw, token['header'].length)
  if (token.type === 'html') return htmlTokens(token.raw).flatMap(unsupportedTag)
  if (token.type === 'text' && !token['tokens'])
    return [
      ...matches(TEXT_RULES, token.raw),
      ...strayFootnotes(token.raw, strayLabels),
      ...matches([ENTITY], decodeEntities(token.raw.replaceAll('&amp;', ''))),
    ]
  // The lexer has already cut such an address into a link and some text.
  if (token.type === 'paragraph' || token.type === 'text')
    return matches([SPACED_ADDRESS], token.raw.replace(/`[^`]*`|\]\(<[^<>]*>/g, ''))
  if ((token.type === 'link' || token.type === 'image') && token['title'])
    return [
      { raw: token.raw, problem: 'its title is not shown', remedy: 'move it into the text', isMinor: true },
    ]
  if (token.type !== 'code' || !/^(?:mermaid|plantuml|dot)\b/.test(token['lang'] ?? '')) return []
  const [raw = ''] = token.raw.split('\n')
  return [
    {
      raw,
      problem: 'this diagram is shown as code',
      remedy: 'declare it as "flow" or "lanes", or use an image',
    },
  ]
}

function strayFootnotes(text: string, strayLabels: ReadonlySet<string>): Unsupported[] {
  return matches([FOOTNOTE], text).flatMap((one) => {
    if (!strayLabels.has(one.raw)) return []
    if (/^\[\^\w+\]$/.test(one.raw)) return one
    const isDefinition = text.startsWith(`${one.raw}:`)
    return isDefinition || !CHARACTER_CLASS.test(one.raw) ? one : []
  })
}

function unsupportedTag(piece: Token): Unsupported[] {
  if (piece.type !== 'html' || isComment(piece)) return []
  return matches(tagOf(piece)?.name === 'details' ? [FOLD_ATTRIBUTES] : HTML_RULES, piece.raw)
}

function matches(rules: readonly Rule[], text: string): Unsupported[] {
  return rules.flatMap(([pattern, problem, remedy]) =>
    Array.from(text.matchAll(new RegExp(pattern, `${pattern.flags}g`)), ([raw]) => ({
      raw,
      problem: `${problem}: ${oneLine(raw)}`,
      remedy,
    })),
  )
}

const oneLine = (raw: string): string => safeText(raw).replace(/\s+/g, ' ').slice(0, 60)

function cutRows(table: string, columns: number): Unsupported[] {
  const BAR = /(?<!\\)\|/
  return table.split('\n').flatMap((row) => {
    const raw = row.match(new RegExp(FORMULA, 'gs'))?.find((formula) => BAR.test(formula))
    if (raw) return { raw, problem: 'the table cuts this formula at its "|"', remedy: 'write \\vert instead' }
    const extra = row.trim().replace(/^\|/, '').split(BAR).slice(columns).join('').trim()
    const remedy = 'add a column, or write \\| for a bar in a cell'
    return extra === ''
      ? []
      : { raw: row, problem: `the table drops "${oneLine(extra)}" from this row`, remedy }
  })
}
