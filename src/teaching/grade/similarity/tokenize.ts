/** Reduces TypeScript, Python or Go to the tokens that renaming and reformatting leave unchanged. */
import type { Template } from '../../../exercises/format/programStore.ts'
import type { SourceFile } from '../../../exercises/format/solution.ts'

export type CodeLanguage = 'typescript' | Template

interface Syntax {
  readonly files: RegExp
  /** Comments, and whatever else never counts. */
  readonly skipped: RegExp
  readonly string: RegExp
  /** Keywords are compared verbatim. Identifiers are normalized, because they are the easiest thing to change. */
  readonly keywords: ReadonlySet<string>
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(' '))

const C_COMMENT = /\s+|\/\/.*|\/\*[\s\S]*?\*\//y

const SYNTAX: { readonly [language in CodeLanguage]: Syntax } = {
  typescript: {
    files: /\.[cm]?[jt]sx?$/i,
    skipped: C_COMMENT,
    string: /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/y,
    keywords: words(
      'break case catch class const continue default delete do else export extends finally for function if import in instanceof let new of static switch this throw try typeof var while yield true false null undefined',
    ),
  },
  python: {
    files: /\.py$/i,
    // Triple quotes nearly always enclose a docstring.
    skipped: /[\s\\]+|#.*|[bfru]{0,2}("""|''')[\s\S]*?\1/iy,
    string: /[bfru]{0,2}(?:'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*")/iy,
    keywords: words(
      'and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise try while with yield True False None',
    ),
  },
  go: {
    files: /\.go$/i,
    skipped: C_COMMENT,
    string: /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`[^`]*`/y,
    keywords: words(
      'break case chan const continue default defer else fallthrough for func go goto if import interface map package range select struct switch type var true false nil',
    ),
  },
}

export const CODE_LANGUAGES = Object.keys(SYNTAX) as readonly CodeLanguage[]

export function languageOfFile({ name }: Pick<SourceFile, 'name'>): CodeLanguage | null {
  return CODE_LANGUAGES.find((language) => SYNTAX[language].files.test(name)) ?? null
}

const WORD_OR_SIGN = /[\p{ID_Continue}$]+|\S/uy
const IDENTIFIER = /^[\p{ID_Start}_$]/u
/** Tokens that can be added or moved without any thought, as in `if (full) { reply(); return }`. */
const COSMETIC = new Set([';', ',', '{', '}', 'return', 'void'])
const OPERAND_ENDS = ['name', ')', ']']

/** All identifiers become `name`, and all strings `text`. A file of an unknown language is read as TypeScript. */
export function tokenize(file: SourceFile): readonly string[] {
  const language = languageOfFile(file) ?? 'typescript'
  const { skipped, string, keywords } = SYNTAX[language]
  const { text } = file
  let at = 0
  const take = (pattern: RegExp): string | null => {
    pattern.lastIndex = at
    const found = pattern.exec(text)?.[0] ?? null
    at += found?.length ?? 0
    return found
  }
  const tokens: string[] = []
  while (at < text.length) {
    if (take(skipped) !== null) continue
    if (take(string) !== null) {
      tokens.push('text')
      continue
    }
    const token = take(WORD_OR_SIGN)!
    if (COSMETIC.has(token)) continue
    if (token === ']' && isQuotedField(tokens)) tokens.splice(-2, 2, '.', 'name')
    else if (keywords.has(token)) tokens.push(token === 'let' || token === 'var' ? 'const' : token)
    else tokens.push(IDENTIFIER.test(token) ? 'name' : token)
  }
  return language === 'python' ? withoutGrouping(tokens) : tokens
}

/** Drops the parentheses that belong to no call, which a Python formatter adds to wrap a long line. */
function withoutGrouping(tokens: readonly string[]): readonly string[] {
  const isCall: boolean[] = []
  return tokens.filter((token, i) => {
    if (token === '(') isCall.push(OPERAND_ENDS.includes(tokens[i - 1]!))
    return token === '(' ? isCall.at(-1) : token !== ')' || isCall.pop()
  })
}

/** Returns true if the tokens end like `config['burst'`, which is another way to write `config.burst`. */
function isQuotedField(tokens: readonly string[]): boolean {
  return OPERAND_ENDS.includes(tokens.at(-3)!) && tokens.at(-2) === '[' && tokens.at(-1) === 'text'
}
