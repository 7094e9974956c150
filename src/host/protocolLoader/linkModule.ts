/** Compiles a TypeScript module into a function that takes its imports and returns its exports. */
import type { AnyNode, Identifier } from 'acorn'
import MagicString from 'magic-string'
import { sourcePlatform } from '#sourcePlatform'
import { joinPath } from '../compiler/answerFolder.ts'
import type { CompiledModule } from './compiledModule.ts'
import { type ParsedModule, parseModule, SourceProblem } from './parseModule.ts'
import type { Stripped } from './sourcePlatform.ts'

export type Exports = { readonly [name: string]: unknown }

export interface LinkedModule extends Pick<CompiledModule, 'imports'> {
  /** Evaluates the module. Its code can refer to `probe` as `$probe`. */
  evaluate(load: (file: string) => Exports, probe: unknown): Exports
}

interface CompileOptions {
  readonly strip?: (source: string) => Stripped
  /** The number of iterations after which a loop throws. Handlers run on threads that nothing interrupts. */
  readonly maxIterations?: number
  /** Inserts code into the module, without adding lines. */
  instrument?(parsed: ParsedModule, text: MagicString): void
}

export function linkModule(file: string, source: string, options: CompileOptions = {}): LinkedModule {
  return instantiate(compileModule(file, source, options))
}

export function instantiate({ file, imports, code }: CompiledModule): LinkedModule {
  return { imports, evaluate: sourcePlatform.evaluate(code, `protocols/${file}`) as LinkedModule['evaluate'] }
}

/** Supports named imports and exports only. Throws `SourceProblem` for any other kind, or a syntax error. */
export function compileModule(
  file: string,
  source: string,
  { strip, maxIterations = 10_000_000, instrument }: CompileOptions = {},
): CompiledModule {
  const parsed = parseModule(file, source, strip)
  const { script, tree, lineOf } = parsed
  const text = new MagicString(script)
  const imports: string[] = []
  const exported: string[] = []
  const nameOf = (node: unknown): string => (node as Identifier).name
  for (const node of tree.body) {
    const unsupported = (what = 'only named imports and exports are supported'): never => {
      throw new SourceProblem(file, lineOf(node.loc!.start), what)
    }
    if (node.type === 'ImportDeclaration') {
      const path = String(node.source.value)
      // A file outside the protocols' folder keeps its leading `../`.
      const from = joinPath(file, '..', path)
      const names = node.specifiers.map((one) =>
        one.type === 'ImportSpecifier' ? `${nameOf(one.imported)}:${one.local.name}` : unsupported(),
      )
      if (names.length > 0 && !path.startsWith('.')) unsupported(`a protocol can't import "${path}"`)
      if (names.length > 0) imports.push(from)
      const binding = names.length === 0 ? '' : `const {${names}}=$load(${JSON.stringify(from)});`
      text.overwrite(node.start, node.end, binding + '\n'.repeat(node.loc!.end.line - node.loc!.start.line))
    } else if (node.type === 'ExportNamedDeclaration') {
      const { declaration, specifiers, source: from } = node
      if (from) unsupported()
      text.remove(node.start, declaration?.start ?? node.end)
      const declared = declaration?.type === 'VariableDeclaration' ? declaration.declarations : [declaration]
      exported.push(...declared.flatMap((one) => (one ? [nameOf(one.id)] : [])))
      exported.push(...specifiers.map((one) => `${nameOf(one.exported)}:${nameOf(one.local)}`))
    } else if (node.type.startsWith('Export')) unsupported()
  }
  instrument?.(parsed, text)
  guardLoops(parsed, text, maxIterations)
  const code = `(function($load,$probe){'use strict';${text}\nreturn {${exported}}})`
  const lines = script
    .split('\n')
    .map((row, i) => lineOf({ line: i + 1, column: Math.max(0, row.search(/\S/)) }))
  return { file, imports, code, lines }
}

function guardLoops({ file, tree, lineOf }: ParsedModule, text: MagicString, maxIterations: number): void {
  const visit = (node: AnyNode, label: AnyNode | null): void => {
    for (const child of Object.values(node).flat())
      if (typeof child?.type === 'string')
        visit(child, node.type === 'LabeledStatement' ? (label ?? node) : null)
    if (!/^(?:While|DoWhile|For|ForOf)Statement$/.test(node.type)) return
    const { body } = node as AnyNode & { readonly body: AnyNode }
    const line = lineOf(node.loc!.start)
    const message = JSON.stringify(`the loop at ${file}:${line} does not end`)
    const error = `Object.assign(new RangeError(${message}),${JSON.stringify({ sourceLine: { file, line } })})`
    const guard = `{if(++$turns>${maxIterations})throw ${error};`
    text.prependRight(body.start, guard).appendLeft(body.end, '}')
    text.prependRight((label ?? node).start, '{let $turns=0;').appendLeft(node.end, '}')
  }
  visit(tree, null)
}
