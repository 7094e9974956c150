/** Turns declarations and their doc comments into Markdown. A member tagged `@internal` is left out. */
import ts from 'typescript-6'
import { code } from './markdown.ts'

const printer = ts.createPrinter({ removeComments: true })

export class Declarations {
  readonly #checker: ts.TypeChecker
  readonly #described = new Set<ts.Node>()

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker
  }

  /** Returns the paragraphs on each overload. Those of an opaque type are only its comment. */
  describe(name: string, symbol: ts.Symbol, isOpaque: boolean): string[] {
    const paragraphs = symbol.declarations!.flatMap((node, i) => {
      const doc = docOf(node).split(/\n\n(?=```)|(?<=\n```)\n\n/)
      if (doc[0] === '' && i === 0 && !ts.isVariableDeclaration(node))
        throw new Error(`${name} needs a doc comment`)
      const text = doc.map((part) =>
        part.startsWith('```')
          ? `<!-- skip: test/library/examples.test.ts runs it -->\n${part}`
          : part.replaceAll(/(?<!\n)\n(?!\n|- ) */g, ' '),
      )
      const { head = '', body = [] } = isOpaque ? {} : this.#shape(name, node)
      return [head && code(head), ...text, ...body]
    })
    if (!isOpaque) for (const node of symbol.declarations!) this.#described.add(node)
    return paragraphs
  }

  #shape(name: string, node: ts.Declaration): { head?: string; body?: string[] } {
    if (ts.isFunctionDeclaration(node)) return { head: this.#signature(name, node) }
    if (ts.isVariableDeclaration(node))
      return node.type && !ts.isTypeLiteralNode(node.type) ? { head: this.#field(name, node.type) } : {}
    const alias = ts.isTypeAliasDeclaration(node) ? node.type : undefined
    if (alias && ts.isUnionTypeNode(alias) && alias.types.some((one) => /\bkind:|\bf:/.test(one.getText())))
      return { body: ['It is one of these:', alias.types.flatMap((one) => this.#option(one)).join('\n')] }
    // `Flaw` is a union with an option for each rule, and all of them are written as one object type.
    if (alias && ts.isIndexedAccessTypeNode(alias) && ts.isMappedTypeNode(alias.objectType))
      return { body: [this.#list(literalMembers(alias.objectType.type)).join('\n')] }
    const type = this.#checker.getTypeAtLocation(node)
    const properties = type.isUnion() ? [] : type.getProperties()
    const optional = properties.filter(({ flags }) => flags & ts.SymbolFlags.Optional).map((one) => one.name)
    const members = properties
      .flatMap(({ declarations = [] }) => declarations.slice(0, 1))
      .filter((member) => !member.getSourceFile().fileName.endsWith('lib.es5.d.ts'))
    if (alias && members.length === 0) return { head: `${name} = ${this.#code(alias)}` }
    const inherited = members.filter(({ parent }) => this.#described.has(parent))
    const bases = new Set(inherited.map(({ parent }) => code((parent as ts.InterfaceDeclaration).name.text)))
    const names = inherited.map((member) => code(ts.getNameOfDeclaration(member)!.getText()))
    return {
      body: [
        this.#list(
          members.filter((member) => !inherited.includes(member)),
          optional,
        ).join('\n'),
        bases.size > 0 ? `It has these fields of ${[...bases].join(' and ')}: ${names.join(', ')}.` : '',
      ],
    }
  }

  /** `optional` names the members that a type such as `Partial` has made optional. */
  #list(members: readonly ts.Declaration[], optional: readonly string[] = []): string[] {
    return members.filter(isPublic).flatMap((member) => {
      const { name, questionToken, type } = member as ts.PropertySignature
      const label = name!.getText() + (questionToken || optional.includes(name!.getText()) ? '?' : '')
      // An object type is listed member by member if any of them has a comment.
      const nested = literalMembers(type).some(docOf) ? this.#list(literalMembers(type)) : []
      let head = label
      if (ts.isFunctionLike(member) && !ts.isAccessor(member)) head = this.#signature(label, member)
      else if (type !== undefined && nested.length === 0) head = this.#field(label, type)
      return [item(head, docOf(member)), ...nested.map((line) => `  ${line}`)]
    })
  }

  /** The compiler attaches no comment to an option of a union, so this reads the text before the option. */
  #option(option: ts.TypeNode): string[] {
    const { types, pos } = option.parent as ts.UnionTypeNode
    const before = option
      .getSourceFile()
      .text.slice(types[types.indexOf(option) - 1]?.end ?? pos, option.getStart())
    const doc = /\/\*\*(.*)\*\//s.exec(before)?.[1]?.replaceAll(/^ *\*/gm, '') ?? ''
    const documented = this.#list(literalMembers(option).filter(docOf))
    return [item(this.#code(option), doc), ...documented.map((line) => `  ${line}`)]
  }

  #field(name: string, type: ts.TypeNode): string {
    return ts.isFunctionTypeNode(type) ? this.#signature(name, type) : `${name}: ${this.#code(type)}`
  }

  #signature(name: string, { typeParameters, parameters, type }: ts.SignatureDeclaration): string {
    const listed = parameters.map((one) => {
      const label = ts.isIdentifier(one.name) ? one.name.text : 'options'
      return `${one.dotDotDotToken ? '...' : ''}${label}${one.questionToken ? '?' : ''}: ${this.#code(one.type!)}`
    })
    const call = `(${listed.join(', ')})${type === undefined ? '' : `: ${this.#code(type)}`}`
    const used = (typeParameters ?? [])
      .map((one) => one.name.text)
      .filter((one) => call.split(/\W/).includes(one))
    return `${name}${used.length > 0 ? `<${used.join(', ')}>` : ''}${call}`
  }

  #code(node: ts.Node): string {
    // A type such as `(typeof WIRES)[number]` means nothing to a reader until it is expanded.
    const text = /^(?:NonNullable<)?\(typeof /.test(node.getText())
      ? this.#checker.typeToString(
          this.#checker.getTypeAtLocation(node),
          undefined,
          ts.TypeFormatFlags.InTypeAlias,
        )
      : printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    return text
      .replaceAll(/readonly |import\(.*?\)\.| \| (?:undefined|(?:Body|Json)Like<\w+>)/g, '')
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/;(?= \})|(?<=\[) | (?=\])/g, '')
      .replaceAll(/^\((.*)\)$|\((\w+\[\])\)/g, '$1$2')
      .replaceAll('"', "'")
  }
}

function docOf(node: ts.Node): string {
  return ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node).findLast(ts.isJSDoc)?.comment) ?? ''
}

function isPublic(member: ts.Declaration): boolean {
  const isPrivate = ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier
  const isInternal = ts.getJSDocTags(member).some(({ tagName }) => tagName.text === 'internal')
  return (
    !isPrivate &&
    !isInternal &&
    !ts.getJSDocDeprecatedTag(member) &&
    !/^(?:#|readonly name = )/.test(member.getText())
  )
}

const literalMembers = (type: ts.TypeNode | undefined): readonly ts.TypeElement[] =>
  type !== undefined && ts.isTypeLiteralNode(type) ? type.members : []

/** A list within the comment becomes a nested list. */
function item(head: string, doc: string): string {
  const parts = doc.trim().split(/\n- /)
  return `- ${code(head)}${doc.trim() && ': '}${parts.map((part) => part.replaceAll(/\s+/g, ' ')).join('\n  - ')}`
}
