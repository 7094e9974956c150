/** Rewrites the harmless syntax that a realm would otherwise refuse. */
import type MagicString from 'magic-string'
import type { Syntax } from '../../source/scopes.ts'
import type { Unit, Visit } from './pass.ts'

export function adaptToRealm({ text }: Unit, { node, parent }: Visit): void {
  if (isTypeOfName(node))
    text.appendRight(node.start, '(()=>{try{return ').prependLeft(node.end, '}catch{return"undefined"}})()')
  else if (['Literal', 'Identifier', 'PrivateIdentifier'].includes(node.type)) escapeForSes(text, node)
  else if (parent['quasi'] === node) escapeTagged(text, node)
  else if (node.type === 'TemplateLiteral')
    for (const part of node['quasis'] as Syntax[]) escapeForSes(text, part)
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
 * Escapes one character of each `import`, `eval` or HTML comment marker in a literal, a name or a comment. SES searches
 * the source as plain text, so it rejects these even there. esbuild keeps some comments, such as those of a class's members.
 */
export function escapeForSes(text: MagicString, node: Pick<Syntax, 'start' | 'end'>): void {
  const source = text.original.slice(node.start, node.end)
  const hidden = hideFromSes(source)
  if (hidden !== source) text.update(node.start, node.end, hidden)
}

/**
 * What SES accepts after the two words varies between its releases, so they are always escaped. Each escape means the
 * same in a name, a string and a regular expression, including its character classes and lookbehinds.
 */
function hideFromSes(source: string): string {
  return source
    .replace(/\bimport\b/g, 'impor\\u0074')
    .replace(/\beval\b/g, 'eva\\u006c')
    .replaceAll('<!--', '<!-\\x2d')
    .replaceAll('-->', '--\\x3e')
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
