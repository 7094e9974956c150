/** Generates the page on the library from the type declarations that the package publishes. */
import { join } from 'node:path'
import ts from 'typescript-6'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { readText } from '../../house/source.ts'
import { Declarations } from './declarations.ts'
import { INTRODUCTION, OPAQUE, SECTIONS } from './libraryContents.ts'
import { code, page } from './markdown.ts'

interface Export {
  readonly entry: string
  readonly name: string
  readonly symbol: ts.Symbol
}

export function libraryPage(): string {
  const { exports } = JSON.parse(readText('package.json')) as {
    exports: { [path: string]: { types?: string } }
  }
  const files = Object.entries(exports).flatMap(([path, { types }]) =>
    types === undefined ? [] : [{ entry: join('splitbrain', path), file: join(packageRoot(), types) }],
  )
  const program = ts.createProgram(
    files.map(({ file }) => file),
    { module: ts.ModuleKind.NodeNext, lib: ['lib.es5.d.ts'], types: [], strict: true },
  )
  const checker = program.getTypeChecker()
  const declarations = new Declarations(checker)
  const resolve = (symbol: ts.Symbol): ts.Symbol =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
  const exported = files.flatMap(({ entry, file }) =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)
      .map((alias): Export => ({ entry, name: alias.name, symbol: resolve(alias) })),
  )
  const missing = new Set(exported.map(({ symbol }) => symbol))
  const sections = SECTIONS.flatMap(({ title, introduction, names, entry }) => [
    `## ${title}`,
    ...introduction,
    ...names.split(/\s+/).flatMap((path) => {
      const name = path.split('/').at(-1)!
      const symbol =
        exported.find(
          (one) => one.name === path && (entry ?? one.entry) === one.entry && missing.has(one.symbol),
        )?.symbol ?? checker.getSymbolAtLocation(findType(program, path))!
      missing.delete(symbol)
      const own = exported.filter((one) => one.symbol === symbol)
      return [
        `### ${name}`,
        ...declarations.describe(name, symbol, OPAQUE.includes(name)),
        describeImport(name, own),
      ]
    }),
  ])
  if (missing.size > 0)
    throw new Error(`add these to libraryContents.ts: ${[...missing].map(({ name }) => name).join(' ')}`)
  return page('the doc comments in src, and test/manual/reference/libraryContents.ts', [
    ...INTRODUCTION,
    ...sections,
  ])
}

/** Finds a type that no entry point exports, by its `NAME` or as `FILE/NAME`. */
function findType(program: ts.Program, path: string): ts.Identifier {
  const found = program
    .getSourceFiles()
    .flatMap(({ fileName, statements }) =>
      statements
        .filter((node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node))
        .filter(({ name }) => `${fileName.replace('.d.ts', '')}/${name.text}`.endsWith(`/${path}`)),
    )
  if (found.length !== 1) throw new Error(`${found.length} types are called ${path}`)
  return found[0]!.name
}

function describeImport(name: string, own: readonly Export[]): string {
  const entries = own.filter((one) => one.name === name).map(({ entry }) => code(entry))
  return entries.length === 0 ? '' : `Exported by ${entries.join(' and ')}.`
}
