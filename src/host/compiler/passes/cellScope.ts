/** Makes the declarations of a cell outlast it. */
import type { Syntax } from '../../source/scopes.ts'
import type { Unit } from './pass.ts'

/**
 * Rewrites top-level declarations as assignments to the scope and makes the code return its last expression.
 * Returns the offset at which each name is declared.
 */
export function rewriteTopLevel({ text }: Unit, tree: Syntax): ReadonlyMap<string, number> {
  const statements = tree['body'] as readonly Syntax[]
  const names = new Map<string, number>()
  for (const statement of statements)
    if (statement.type === 'VariableDeclaration') {
      const declarators = statement['declarations'] as readonly Syntax[]
      text.remove(statement.start, declarators[0]!.start)
      for (const declarator of declarators) {
        for (const name of namesIn(declarator['id'] as Syntax)) names.set(name, declarator.start)
        text.prependLeft(declarator.start, '(')
        text.appendRight(declarator.end, declarator['init'] === null ? '=void 0)' : ')')
      }
    } else if (statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration') {
      const name = String((statement['id'] as Syntax)['name'])
      names.set(name, statement.start)
      text.prependRight(statement.start, `;(${name}=`)
      text.appendLeft(statement.end, ');')
      // Hoist function declarations, as JavaScript does.
      if (statement.type === 'FunctionDeclaration' && statement.start > 0)
        text.move(statement.start, statement.end, 0)
    }
  const last = statements.at(-1)
  if (last?.type === 'ExpressionStatement') {
    const value = last['expression'] as Syntax
    text.prependLeft(last.start, 'return(')
    text.appendRight(value.end, ')')
  }
  return names
}

/** Returns the variables that a pattern declares. */
export function namesIn(pattern: Syntax | null): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [String(pattern['name'])]
    case 'ObjectPattern':
      return (pattern['properties'] as readonly Syntax[]).flatMap((part) =>
        namesIn((part.type === 'RestElement' ? part['argument'] : part['value']) as Syntax),
      )
    case 'ArrayPattern':
      return (pattern['elements'] as readonly (Syntax | null)[]).flatMap(namesIn)
    case 'AssignmentPattern':
      return namesIn(pattern['left'] as Syntax)
    case 'RestElement':
      return namesIn(pattern['argument'] as Syntax)
    default:
      return []
  }
}
