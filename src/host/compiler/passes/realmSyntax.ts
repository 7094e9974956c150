/** Rewrites the harmless syntax that a realm would otherwise refuse. */
import type MagicString from 'magic-string'
import type { Syntax } from '../../source/scopes.ts'
import type { Unit, Visit } from './pass.ts'

export function adaptToRealm({ text }: Unit, { node, parent }: Visit): void {
  if (isTypeOfName(node))
    text.appendRight(node.start, '(()=>{try{return ').prependLeft(node.end, '}catch{return"undefined"}})()')
  else if (node.type === 'Literal') escapeForSes(text, node)
  else if (parent['quasi'] === node) escapeTagged(text, node)
  else if (node.type === 'TemplateLiteral')
    for (const part of node['quasis'] as Syntax[]) escapeForSes(text, part)
  else if (node.type === 'Identifier' && (node['name'] === 'import' || node['name'] === 'eval'))
    escapeName(text, node)
}

/**
 * Matches `typeof name`. This expression must not throw for an unknown name, even though the realm throws on
 * any other use of one.
 */
function isTypeOfName(node: Syntax): boolean {
  return (
    node.type === 'UnaryExpression' &&
    node['operator'] === 'typeof' &&
    (node['argument'] as Syntax).type === 'Identifier'
  )
}

/**
 * Escapes one character of each `import(`, `eval(` or HTML comment marker in a literal or a comment, because SES
 * rejects these even there. esbuild keeps some comments, such as those of a class's members.
 */
export function escapeForSes(text: MagicString, node: Pick<Syntax, 'start' | 'end'>): void {
  const source = text.original.slice(node.start, node.end)
  const hidden = hideFromSes(source)
  if (hidden !== source) text.update(node.start, node.end, hidden)
}

function hideFromSes(source: string): string {
  return source
    .replace(/\bimport(?=\s*[(/])/g, 'impor\\x74')
    .replace(/\beval(?=\s*\()/g, 'eva\\x6c')
    .replace(/(?<!\\|\(\?)<(?=!--)/g, '\\x3c')
    .replace(/--(?=>)/g, '-\\x2d')
}

/** A tag such as `String.raw` would see our escapes, so a template that needs any becomes the arguments of a call. */
function escapeTagged(text: MagicString, template: Syntax): void {
  const parts = template['quasis'] as readonly Syntax[]
  const values = parts.map((part) => part['value'] as { raw: string; cooked: string | null })
  if (values.every(({ raw }) => hideFromSes(raw) === raw)) return
  const quote = (form: 'raw' | 'cooked'): string =>
    values
      .map((value) => (value[form] === null ? 'void(0)' : hideFromSes(JSON.stringify(value[form]))))
      .join()
  const strings = `(s=>(s.raw=[${quote('raw')}],s))([${quote('cooked')}])`
  for (const [i, { start, end, tail }] of parts.entries())
    text.update(start - 1, end + (tail ? 1 : 2), `${i === 0 ? `(${strings}` : ')'}${tail ? ')' : ',('}`)
}

/** Rewrites the first letter of an identifier such as `import` as an equivalent Unicode escape. */
function escapeName(text: MagicString, node: Syntax): void {
  const name = String(node['name'])
  if (text.original.slice(node.start, node.end) === name)
    text.update(node.start, node.end, `\\u{${name.codePointAt(0)!.toString(16)}}${name.slice(1)}`)
}
