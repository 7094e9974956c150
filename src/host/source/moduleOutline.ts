/** Lists a module's top-level declarations, and the nodes that it defines with their messages and handlers. */
import type { Syntax } from './scopes.ts'
import { parseSource } from './syntax.ts'

export interface Declaration {
  readonly name: string
  /** The whole statement, including any `export`. */
  readonly statement: Syntax
  /** The function, class, type, variable declarator or import specifier. */
  readonly syntax: Syntax
}

/** A call of `defineNode`. */
export interface NodeCall {
  /** The types of the state, the messages and the configuration, as far as they are given. */
  readonly types: readonly Syntax[]
  /** The property `on`, if the definition is an object literal that has one. */
  readonly on: Syntax | undefined
}

export class ModuleOutline {
  readonly statements: readonly Syntax[]
  readonly declarations: readonly Declaration[]

  /** Throws if the text has a syntax error. */
  constructor(readonly text: string) {
    this.statements = children(parseSource(text), 'body')
    this.declarations = this.statements.flatMap(declarationsIn)
  }

  find(name: string): Declaration | undefined {
    return this.declarations.find((one) => one.name === name)
  }

  source({ start, end }: Syntax): string {
    return this.text.slice(start, end)
  }

  /** Returns the offset of the doc comment directly above a statement, or else of the statement. */
  startOf({ start }: Syntax): number {
    return /^\/\*\*(?:(?!\*\/)[\s\S])*\*\/\r?\n(?![\s\S])/m.exec(this.text.slice(0, start))?.index ?? start
  }

  /** Returns the definition of the node `name`, or null if the module has no such node. */
  node(name: string): NodeCall | null {
    const call = child(this.find(name)?.syntax, 'init')
    if (call === undefined || nameIn(call, 'callee') !== 'defineNode') return null
    return {
      types: children(child(call, 'typeArguments'), 'params'),
      on: children(children(call, 'arguments')[0], 'properties').find((one) => nameIn(one, 'key') === 'on'),
    }
  }

  /** Follows a reference to one of the module's type aliases or interfaces. Returns any other type as it is. */
  resolve(type: Syntax): Syntax {
    const target = this.find(nameIn(type, 'typeName') ?? '')?.syntax
    if (target?.type === 'TSInterfaceDeclaration') return child(target, 'body')!
    return target?.type === 'TSTypeAliasDeclaration' ? child(target, 'typeAnnotation')! : type
  }

  /**
   * Returns the object type of each message in a union, by the value of its `type` field. Returns null unless
   * every member is spelled out in this module.
   */
  messages(union: Syntax): ReadonlyMap<string, Syntax> | null {
    const found = new Map<string, Syntax>()
    const pending = new Set([union])
    for (const one of pending) {
      const type = this.resolve(one)
      if (type !== one) pending.add(type)
      else if (type.type === 'TSUnionType') for (const member of children(type, 'types')) pending.add(member)
      else {
        const field = fieldsOf(type).find((member) => nameIn(member, 'key') === 'type')
        const name = nameIn(child(child(field, 'typeAnnotation'), 'typeAnnotation'), 'literal')
        if (name === undefined) return null
        found.set(name, type)
      }
    }
    return found
  }
}

/** Returns the members of an object type or an interface body. */
export function fieldsOf(type: Syntax): readonly Syntax[] {
  return children(type, type.type === 'TSInterfaceBody' ? 'body' : 'members')
}

export function child(syntax: Syntax | undefined, field: string): Syntax | undefined {
  return (syntax?.[field] ?? undefined) as Syntax | undefined
}

export function children(syntax: Syntax | undefined, field: string): readonly Syntax[] {
  const value = syntax?.[field]
  return Array.isArray(value) ? value : []
}

/** Returns the identifier or string in a field, such as the key of a property. */
export function nameIn(syntax: Syntax | undefined, field: string): string | undefined {
  const name = child(syntax, field)?.['name'] ?? child(syntax, field)?.['value']
  return typeof name === 'string' ? name : undefined
}

/** Returns the identifiers that a piece of code uses, other than the names of properties. */
export function identifiersIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  const syntax = value as Syntax
  const own = syntax.type === 'Identifier' ? [syntax['name'] as string] : []
  const parts = Object.entries(syntax).filter(
    ([field]) => syntax['computed'] === true || (field !== 'key' && field !== 'property'),
  )
  return [...own, ...parts.flatMap(([, part]) => identifiersIn(part))]
}

function declarationsIn(statement: Syntax): readonly Declaration[] {
  const inner = child(statement, 'declaration') ?? statement
  const isImport = statement.type === 'ImportDeclaration'
  const parts = isImport ? children(statement, 'specifiers') : [inner, ...children(inner, 'declarations')]
  return parts.flatMap((syntax) => {
    const name = nameIn(syntax, isImport ? 'local' : 'id')
    return name === undefined ? [] : [{ name, statement, syntax }]
  })
}
