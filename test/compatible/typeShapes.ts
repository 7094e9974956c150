/**
 * Describes the published declarations as a graph of plain data, which can be stored and compared. To record a
 * release, build it and run: npx tsx test/compatible/typeShapes.ts FOLDER test/compatible/types/COMMIT.json.gz
 */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import ts from 'typescript-6'

/** Types refer to each other by their index in `shapes`. */
export interface TypeShapes {
  readonly exports: { readonly [name: string]: number }
  readonly shapes: readonly Shape[]
}

export type Shape =
  /** A primitive, one of its literals, or a type that depends on a type parameter. */
  | { readonly kind: 'simple'; readonly name: string; readonly literal?: string | number }
  | { readonly kind: 'union'; readonly options: readonly number[] }
  /** A type of the standard library, such as an array or a promise. */
  | { readonly kind: 'standard'; readonly name: string; readonly parts: readonly number[] }
  | {
      readonly kind: 'object'
      readonly members: { readonly [name: string]: number }
      readonly calls: readonly Call[]
    }

export interface Call {
  readonly parameters: readonly number[]
  readonly required: number
  readonly result: number
}

export function typeShapes(root: string): TypeShapes {
  const entries = ['index', 'checks', 'app', 'real']
    .map((name) => ({ name, file: join(root, '.build', `${name}.d.ts`) }))
    .filter(({ file }) => existsSync(file))
  const program = ts.createProgram(
    entries.map(({ file }) => file),
    { strict: true, target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.NodeNext, types: [] },
  )
  const reader = new ShapeReader(program)
  const exports = entries.flatMap(({ name, file }) => reader.exportsOf(name, file))
  return { exports: Object.fromEntries(exports), shapes: reader.shapes }
}

const PRIMITIVES = [
  [ts.TypeFlags.StringLike, 'string'],
  [ts.TypeFlags.NumberLike, 'number'],
  [ts.TypeFlags.BooleanLike, 'boolean'],
  [ts.TypeFlags.BigIntLike, 'bigint'],
  [ts.TypeFlags.ESSymbolLike, 'symbol'],
  [ts.TypeFlags.VoidLike, 'undefined'],
  [ts.TypeFlags.Null, 'null'],
  [ts.TypeFlags.Never, 'never'],
] as const

class ShapeReader {
  readonly shapes: Shape[] = []
  private readonly indexes = new Map<ts.Type, number>()
  private readonly checker: ts.TypeChecker

  constructor(private readonly program: ts.Program) {
    this.checker = program.getTypeChecker()
  }

  /** A class appears twice: as `typeof NAME` and as the type of its instances. */
  exportsOf(entry: string, file: string): [string, number][] {
    const { checker } = this
    const module = checker.getSymbolAtLocation(this.program.getSourceFile(file)!)!
    const found: [string, number][] = []
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
      if (symbol.flags & ts.SymbolFlags.Type)
        found.push([`${entry}: ${exported.name}`, this.indexOf(checker.getDeclaredTypeOfSymbol(symbol))])
      if (symbol.flags & ts.SymbolFlags.Value)
        found.push([`${entry}: typeof ${exported.name}`, this.indexOf(checker.getTypeOfSymbol(symbol))])
    }
    return found
  }

  private indexOf(type: ts.Type): number {
    const known = this.indexes.get(type)
    if (known !== undefined) return known
    const index = this.indexes.size
    this.indexes.set(type, index)
    this.shapes[index] = this.shapeOf(type)
    return index
  }

  private shapeOf(type: ts.Type): Shape {
    if (type.isUnion()) return { kind: 'union', options: type.types.map((one) => this.indexOf(one)) }
    const literal = type.isStringLiteral() || type.isNumberLiteral() ? { literal: type.value } : {}
    for (const [flags, name] of PRIMITIVES)
      if (type.flags & flags) return { kind: 'simple', name, ...literal }
    if (!(type.flags & ts.TypeFlags.Object) && !type.isIntersection())
      return { kind: 'simple', name: 'unknown' }
    const standard = this.standardName(type)
    if (standard === null) return this.objectShape(type)
    const parts = this.checker.getTypeArguments(type as ts.TypeReference)
    return { kind: 'standard', name: standard, parts: parts.map((part) => this.indexOf(part)) }
  }

  private standardName(type: ts.Type): string | null {
    if (this.checker.isTupleType(type)) return 'tuple'
    const [declaration] = type.symbol?.declarations ?? []
    if (declaration === undefined || !ts.isInterfaceDeclaration(declaration)) return null
    const isStandard = this.program.isSourceFileDefaultLibrary(declaration.getSourceFile())
    return isStandard ? type.symbol.name.replace(/^Readonly/, '') : null
  }

  private objectShape(type: ts.Type): Shape {
    const { checker } = this
    const members = [
      ...checker
        .getPropertiesOfType(type)
        .filter((member) => this.isPublic(member))
        .map((member) => [member.name, this.indexOf(checker.getTypeOfSymbol(member))]),
      ...checker.getIndexInfosOfType(type).map((info) => ['[key]', this.indexOf(info.type)]),
    ]
    const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()].map((call) => ({
      parameters: call.parameters.map((parameter) => this.indexOf(checker.getTypeOfSymbol(parameter))),
      required: call.parameters.filter((parameter) => this.isRequired(parameter)).length,
      result: this.indexOf(call.getReturnType()),
    }))
    return { kind: 'object', members: Object.fromEntries(members), calls }
  }

  /** The compiler gives private fields and symbols names that start with `#` or `__`. */
  private isPublic({ name, valueDeclaration: declaration }: ts.Symbol): boolean {
    if (/^(?:#|__)/.test(name)) return false
    if (declaration === undefined) return true
    if (this.program.isSourceFileDefaultLibrary(declaration.getSourceFile())) return false
    return !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier)
  }

  private isRequired({ valueDeclaration: declaration }: ts.Symbol): boolean {
    if (declaration === undefined || !ts.isParameter(declaration)) return true
    return declaration.questionToken === undefined && declaration.dotDotDotToken === undefined
  }
}

if (process.argv[1] === import.meta.filename) {
  const [root, file] = process.argv.slice(2)
  writeFileSync(file!, gzipSync(JSON.stringify(typeShapes(root!)), { level: 9 }))
}
