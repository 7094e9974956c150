/** Finds the positions of an answer's top-level declarations and exports. */
import { nameOf, type Syntax } from '../source/scopes.ts'

/**
 * Maps each top-level or exported name in esbuild's output to the offset of its declaration. Handlers are
 * included under the labels that `guestNode` gives them, such as `server: on.write`.
 */
export function findDeclarations(program: Syntax): ReadonlyMap<string, number> {
  const statements = program['body'] as readonly Syntax[]
  const declarations = statements.flatMap(declarationsIn)
  const exported = statements.flatMap(exportsIn).flatMap(([name, local]) =>
    declarations.flatMap(([known, offset]): readonly Declaration[] => {
      if (known !== local && !known.startsWith(`${local}: `)) return []
      return [[name + known.slice(local.length), offset]]
    }),
  )
  return new Map([...declarations, ...exported])
}

type Declaration = readonly [name: string, offset: number]

function declarationsIn(statement: Syntax): readonly Declaration[] {
  const named = (node: Syntax): readonly Declaration[] => {
    const id = node['id'] as Syntax | null
    return id?.type === 'Identifier' ? [[nameOf(id), id.start]] : []
  }
  switch (statement.type) {
    case 'VariableDeclaration':
      return (statement['declarations'] as readonly Syntax[]).flatMap((one) => [
        ...named(one),
        ...handlersIn(one['init'] as Syntax | null).map(
          ([label, offset]) => [`${nameOf(one['id'])}: ${label}`, offset] as const,
        ),
      ])
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return named(statement)
    case 'ExpressionStatement':
      return assignedExports(statement['expression'] as Syntax)
    default:
      return []
  }
}

/** Finds the handlers in `defineNode({ start, on: { write } })` or in an object literal of the same shape. */
function handlersIn(value: Syntax | null): readonly Declaration[] {
  const object = value?.type === 'CallExpression' ? (value['arguments'] as readonly Syntax[])[0] : value
  return propertiesOf(object).flatMap((property) => {
    const name = nameOf(property['key'])
    const inside = propertiesOf(property['value'] as Syntax)
    const handlers = inside.map((one) => [`${name}.${nameOf(one['key'])}`, one.start] as const)
    return [[name, property.start], ...handlers]
  })
}

function propertiesOf(value: Syntax | null | undefined): readonly Syntax[] {
  if (value?.type !== 'ObjectExpression') return []
  return (value['properties'] as readonly Syntax[]).filter(({ type }) => type === 'Property')
}

/** Finds assignments of the form `exports.server = ...` and `module.exports.server = ...`. */
function assignedExports(expression: Syntax): readonly Declaration[] {
  const target = expression.type === 'AssignmentExpression' ? (expression['left'] as Syntax) : null
  if (target?.type !== 'MemberExpression') return []
  const [owner, property] = [target['object'] as Syntax, target['property'] as Syntax]
  const isExports = nameOf((owner['property'] as Syntax | undefined) ?? owner) === 'exports'
  return isExports ? [[nameOf(property), target.start]] : []
}

/**
 * Parses `__export(start_exports, { server: () => server2 })`, which esbuild emits for a module's exports.
 */
function exportsIn(statement: Syntax): readonly (readonly [name: string, local: string])[] {
  const call = statement['expression'] as Syntax | undefined
  if (call?.type !== 'CallExpression' || nameOf(call['callee']) !== '__export') return []
  const [, table] = call['arguments'] as readonly Syntax[]
  return (table!['properties'] as readonly Syntax[]).map((property) => [
    nameOf(property['key']),
    nameOf((property['value'] as Syntax)['body'] as Syntax),
  ])
}
