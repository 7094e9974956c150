/** Parses Markdown into tokens, in the same way for the terminal, the website, the exports and `audit`. */
import { Lexer, Marked, type Token, Tokenizer, type Tokens } from 'marked'
import { EXTENSIONS } from './extensions.ts'
import { htmlTokens, tagOf } from './htmlTags.ts'

export function lex(markdown: string): Token[] {
  return newLexer().lex(markdown)
}

/** Parses the blocks, which is much faster than `lex`, and the inline markup of those that match `wanted`. */
export function lexBlocks(markdown: string, wanted?: RegExp): Token[] {
  const lexer = newLexer()
  const blocks = lexer.blockTokens(markdown.replace(/\r\n?/g, '\n'), [])
  for (const { src, tokens } of lexer.inlineQueue) if (wanted?.test(src)) lexer.inlineTokens(src, tokens)
  return blocks
}

export function lexInline(markdown: string): Token[] {
  return newLexer().inlineTokens(markdown)
}

/** Returns a lexer without our extensions, which reads Markdown as other programs do. */
export function standardLexer(gfm = true): Lexer {
  return new Lexer({ gfm })
}

/** Lists the tokens in document order, each followed by those inside it. */
export function allTokens(tokens: readonly Token[]): Token[] {
  return tokens.flatMap((token) => [token, ...allTokens(childrenOf(token))])
}

/** Returns the code blocks, including those in lists and quotes. */
export function codeBlocksIn(markdown: string): Tokens.Code[] {
  return allTokens(lexBlocks(markdown)).filter((token): token is Tokens.Code => token.type === 'code')
}

/** The children of a table are its cells, as tokens of the type `cell`. */
export function childrenOf(token: Token): readonly Token[] {
  if (token.type === 'list') return token['items']
  if (token.type !== 'table') return (token as Tokens.Generic).tokens ?? []
  const { header, rows } = token as Tokens.Table
  return [...header, ...rows.flat()].map(({ text, tokens }) => ({ type: 'cell', raw: text, tokens }))
}

const OPTIONS = new Marked({ extensions: [...EXTENSIONS] }).defaults

function newLexer(): Lexer {
  return new Lexer({ ...OPTIONS, tokenizer: new LessonTokenizer() })
}

class LessonTokenizer extends Tokenizer {
  /** Looks for an underline first, because compiling marked's pattern for such headings delays the first frame. */
  override lheading(source: string): Tokens.Heading | undefined {
    const [block = ''] = source.split('\n\n', 1)
    return /\n *[=-]+\s*$/m.test(block) ? super.lheading(source) : undefined
  }

  /** Marked drops the second definition of a label, which would shift the lines of every block below it. */
  override def(source: string): Tokens.Def | undefined {
    const def = super.def(source)
    return def && def.tag in this.lexer.tokens.links ? { ...def, tag: `${def.tag} ${source.length}` } : def
  }

  /** Ends a block of HTML before the tag of a fold, which is always a token of its own. */
  override html(source: string): Tokens.HTML | undefined {
    // Cutting the source first keeps many folds without a blank line between them from taking quadratic time.
    const next = /\n\s*\n|<!--|`|(<\/?details>)/i.exec(source)
    const block = super.html(next?.[1] === undefined ? source : source.slice(0, next.index))
    if (block === undefined) return undefined
    const pieces = htmlTokens(block.raw, (piece) => tagOf(piece)?.name === 'details')
    const raw = pieces.map((piece) => piece.raw).join('')
    return raw === '' ? block : { ...block, raw, text: raw }
  }

  /** `<?…?>` and `<!…>` are shown as text, and searching for the end of each can take quadratic time. */
  override tag(source: string): Tokens.Tag | undefined {
    return /^<(?:\?|!(?!--))/.test(source) ? undefined : super.tag(source)
  }

  /** After `<kbd>`, `<code>`, `<pre>` or `<script>`, marked would copy text without escaping it. */
  override inlineText(source: string): Tokens.Text | undefined {
    this.lexer.state.inRawBlock = false
    return super.inlineText(source)
  }
}
