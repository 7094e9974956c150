/**
 * Adds what is new in an exercise's starter to the learner's answer to an earlier exercise: message types and
 * fields, stubs for new handlers, and given code. The learner's own code is kept, and behaves as before.
 */
import {
  child,
  children,
  type Declaration,
  fieldsOf,
  identifiersIn,
  type ModuleOutline,
  type NodeCall,
  nameIn,
} from '../../host/source/moduleOutline.ts'
import type { Syntax } from '../../host/source/scopes.ts'

/**
 * Returns the merged source, or null if the answer defines none of the starter's nodes. `earlier` holds the names
 * in the earlier exercise's starter and solution. They are left out, because the answer has its own version of them.
 */
export function mergeStarter(
  answer: ModuleOutline,
  starter: ModuleOutline,
  earlier: ReadonlySet<string>,
): string | null {
  const merge = new Merge(answer, starter)
  const shared = starter.declarations.filter(({ name }) => starter.node(name) && answer.node(name))
  if (shared.length === 0) return null
  for (const { name } of shared) merge.extendNode(answer.node(name)!, starter.node(name)!)
  for (const one of starter.declarations) {
    const isNewNode = starter.node(one.name) !== null && !shared.includes(one)
    if (isNewNode || (!earlier.has(one.name) && merge.isGiven(one))) merge.copy([one.name])
  }
  return merge.text()
}

interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
}

class Merge {
  readonly #edits: Edit[] = []
  readonly #copied = new Set<Declaration>()
  readonly #addedTypes: string[] = []
  /** For the starter's state, message and configuration types, the answer's counterpart if it has one. */
  readonly #nodeTypes = new Map<string, string | undefined>()
  readonly #stateTypes = new Set<string>()

  constructor(
    readonly answer: ModuleOutline,
    readonly starter: ModuleOutline,
  ) {}

  extendNode(own: NodeCall, given: NodeCall): void {
    for (const [i, type] of given.types.entries()) {
      const name = nameIn(type, 'typeName')
      if (name === undefined) continue
      this.#nodeTypes.set(name, own.types[i] && this.answer.source(own.types[i]))
      if (i === 0) this.#stateTypes.add(name)
    }
    if (own.types[1] !== undefined && given.types[1] !== undefined)
      this.#addMessages(own.types[1], given.types[1])
    if (own.on !== undefined) this.#addHandlers(own.on, children(child(given.on, 'value'), 'properties'))
  }

  /** Returns whether a declaration works with any answer: it is an empty stub, or never uses the starter's state. */
  isGiven(declaration: Declaration): boolean {
    const { statement, syntax } = declaration
    if (statement.type === 'ImportDeclaration') return nameIn(statement, 'source')!.startsWith('.')
    if (syntax.type === 'FunctionDeclaration' && children(child(syntax, 'body'), 'body').length === 0)
      return true
    const used = new Set([declaration.name])
    for (const name of used) for (const next of identifiersIn(this.starter.find(name)?.syntax)) used.add(next)
    return ![...this.#stateTypes].some((name) => used.has(name))
  }

  /** Copies the starter's declarations of these names, and those that they use, unless the answer has them. */
  copy(names: readonly string[]): void {
    for (const name of names) {
      const one = this.starter.find(name)
      if (one === undefined || this.#copied.has(one) || this.#nodeTypes.has(name) || this.answer.find(name))
        continue
      this.#copied.add(one)
      this.copy(identifiersIn(one.syntax))
    }
  }

  text(): string {
    const { answer, starter } = this
    const copied = starter.declarations.filter((one) => this.#copied.has(one))
    const imports = copied.filter(({ statement }) => statement.type === 'ImportDeclaration')
    const statements = new Set(copied.filter((one) => !imports.includes(one)).map((one) => one.statement))
    const code = [
      ...[...statements].map((one) => this.#withOwnTypes(starter.text.slice(starter.startOf(one), one.end))),
      ...this.#addedTypes,
    ]
    // A node reads its helpers as soon as it is defined, so a new one goes at the end with all of them.
    const hasNode = copied.some(({ name }) => starter.node(name) !== null)
    const first = answer.declarations.find(({ name }) => answer.node(name) !== null)!.statement
    const lastImport = answer.statements.findLast(({ type }) => type === 'ImportDeclaration')
    const block = `// From this exercise's starter code.\n\n${code.join('\n\n')}\n`
    const edits = [
      ...imports.map((one) => insert(lastImport?.end ?? 0, `\n${importText(starter, one)}`)),
      ...(code.length === 0
        ? []
        : [hasNode ? insert(answer.text.length, `\n${block}`) : insert(answer.startOf(first), `${block}\n`)]),
      ...this.#edits,
    ]
    return edits
      .toSorted((a, b) => a.start - b.start)
      .reduceRight((text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end), answer.text)
  }

  #addMessages(ownType: Syntax, givenType: Syntax): void {
    const { answer, starter } = this
    const [own, given] = [answer.messages(ownType), starter.messages(givenType)]
    if (own === null || given === null) {
      this.#overrideMessages(ownType, starter.resolve(givenType))
      return
    }
    const union = answer.resolve(ownType)
    const last = union.type === 'TSInterfaceBody' ? ownType : union
    for (const [name, message] of given) {
      const known = own.get(name)
      if (known === undefined) this.#edits.push(insert(last.end, `\n  | ${this.#take(message)}`))
      else this.#addFields(known, message)
    }
  }

  #addFields(own: Syntax, given: Syntax): void {
    const fields = fieldsOf(own)
    const missing = fieldsOf(given)
      .filter((field) => !fields.some((one) => nameIn(one, 'key') === nameIn(field, 'key')))
      .map((field) => this.#take(field).replace(/[;,]$/, ''))
    const last = fields.at(-1)!
    const isMultiline = this.answer.source(own).includes('\n')
    const separator = isMultiline ? `\n${indentAt(this.answer.text, last.start)}` : '; '
    const end = last.end - (!isMultiline && /[;,]$/.test(this.answer.source(last)) ? 1 : 0)
    this.#edits.push(insert(end, missing.map((field) => separator + field).join('')))
  }

  /** For a union that can't be edited in place, lets the starter's messages replace those of the same name. */
  #overrideMessages(own: Syntax, given: Syntax): void {
    let name = 'StarterMessage'
    while (this.answer.find(name) || this.#addedTypes.some((one) => one.startsWith(`type ${name} `)))
      name = `Next${name}`
    const union = this.#take(given)
    this.#addedTypes.push(`type ${name} =${union.startsWith('|') ? '\n  ' : ' '}${union}`)
    const text = `${name} | Exclude<${this.answer.source(own)}, { type: ${name}['type'] }>`
    this.#edits.push({ start: own.start, end: own.end, text })
  }

  #addHandlers(on: Syntax, given: readonly Syntax[]): void {
    const { answer } = this
    const handlers = child(on, 'value')!
    const isLiteral = handlers.type === 'ObjectExpression'
    const known = this.#handlerNames(handlers)
    const indent = indentAt(answer.text, on.start)
    const stubs = given
      .filter((one) => nameIn(one, 'key') !== undefined && !known.includes(nameIn(one, 'key')))
      .map((one) => `\n${this.#stubOf(one).replace(/^(?=.)/gm, `${indent}  `)},\n`)
      .join('')
    if (stubs === '') return
    // The stubs come first, so that they never override a handler that the answer spreads in.
    const text = `on: {${stubs}\n${indent}  ...${answer.source(handlers)},\n${indent}}`
    this.#edits.push(isLiteral ? insert(handlers.start + 1, stubs) : { start: on.start, end: on.end, text })
  }

  #handlerNames(handlers: Syntax): readonly (string | undefined)[] {
    const named = handlers.type === 'Identifier' ? this.answer.find(String(handlers['name'])) : undefined
    return children(child(named?.syntax, 'init') ?? handlers, 'properties').flatMap((one) =>
      one.type === 'SpreadElement' ? this.#handlerNames(child(one, 'argument')!) : [nameIn(one, 'key')],
    )
  }

  /** Returns a handler with its code commented out, because that code uses the starter's state. */
  #stubOf(handler: Syntax): string {
    const { starter } = this
    const body = child(child(handler, 'value'), 'body')
    if (body?.type !== 'BlockStatement')
      return `${starter.source(child(handler, 'key')!)}(_state, _message, _ctx) {\n  // See starter.ts.\n}`
    const margin = new RegExp(`^\\s{0,${indentAt(starter.text, handler.start).length + 2}}`)
    const lines = starter.text
      .slice(body.start + 1, body.end - 1)
      .split(/\r?\n/)
      .filter((line) => line.trim() !== '')
      .map((line) => line.replace(margin, ''))
    const comments =
      children(body, 'body').length === 0
        ? lines
        : ["// The starter's version, to adapt to your own state:", ...lines.map((line) => `//   ${line}`)]
    this.copy(children(child(handler, 'value'), 'params').flatMap(identifiersIn).filter(isTypeName))
    const head = this.#withOwnTypes(starter.text.slice(handler.start, body.start))
    return [`${head}{`, ...comments.map((line) => `  ${line}`), '}'].join('\n')
  }

  /** Returns a piece of the starter, and copies the declarations that it needs. */
  #take(syntax: Syntax): string {
    this.copy(identifiersIn(syntax))
    return this.starter.source(syntax)
  }

  #withOwnTypes(code: string): string {
    return code
      .replace(/<(\w+)>/g, (all, name) =>
        this.#nodeTypes.has(name) && !this.#nodeTypes.get(name) ? '' : all,
      )
      .replace(/\w+/g, (word) =>
        this.#nodeTypes.has(word) ? (this.#nodeTypes.get(word) ?? 'unknown') : word,
      )
  }
}

const isTypeName = (name: string): boolean => /^[A-Z]/.test(name)

function insert(at: number, text: string): Edit {
  return { start: at, end: at, text }
}

function indentAt(text: string, offset: number): string {
  return /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', offset) + 1))![0]
}

function importText(module: ModuleOutline, { statement, syntax }: Declaration): string {
  const names = syntax.type === 'ImportSpecifier' ? `{ ${module.source(syntax)} }` : module.source(syntax)
  const kind = statement['importKind'] === 'type' ? 'type ' : ''
  return `import ${kind}${names} from ${module.source(child(statement, 'source')!)}`
}
