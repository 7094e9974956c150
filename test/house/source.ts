/** Analyzes source files for the repository rules: what each imports, and which side effects it uses. */
import { readdirSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, normalize } from 'node:path'
import { parseAst } from 'vitest/node'
import { packageRoot } from '../../src/host/files/packageRoot.ts'

export interface Import {
  /** The import specifier. */
  readonly from: string
  /** The imported file, relative to the package root, or null for a library. */
  readonly file: string | null
  /** Whether this is an `import type`, which is erased at run time. */
  readonly typeOnly: boolean
  readonly line: number
}

/** A kind of side effect. */
export type World = 'clock' | 'disk' | 'process' | 'network' | 'dice'

export interface Touch {
  readonly world: World
  readonly what: string
  readonly line: number
}

export interface Source {
  /** Relative to the package root, with forward slashes. */
  readonly file: string
  readonly imports: readonly Import[]
  readonly touches: readonly Touch[]
  /** The modules and globals in use that a browser lacks. */
  readonly needsNode: readonly string[]
}

/** Every code file under a folder of the package, sorted. */
export function codeFiles(folder: string): string[] {
  return filesUnder(folder).filter((file) => /\.(?:ts|tsx|mjs|cjs)$/.test(file))
}

/** Lists the files under a folder of the package, sorted. A missing folder has none. */
export function filesUnder(folder: string): string[] {
  try {
    return readdirSync(join(packageRoot(), folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name).slice(packageRoot().length + 1))
      .filter((file) => !file.includes('node_modules/'))
      .sort()
  } catch {
    return []
  }
}

export function readText(file: string): string {
  return readFileSync(join(packageRoot(), file), 'utf8')
}

/** Analyzes a file's syntax tree, so comments and strings are ignored. */
export function readSource(file: string, text = readText(file)): Source {
  const lang = file.endsWith('x') ? 'tsx' : /\.ts$/.test(file) ? 'ts' : 'js'
  const sourceType = file.endsWith('.cjs') ? 'commonjs' : 'module'
  const nodes = placesIn(parseAst(text, { lang, sourceType }) as unknown as Syntax)
  const lineOf = (node: Syntax) => text.slice(0, node.start).split('\n').length
  const imports = nodes
    .filter(({ node }) => specifier(node) !== null)
    .map(({ node }) => importOf(node, file, lineOf(node)))
  const own = new Set(nodes.filter(isBinding).map(({ node }) => node.name))
  const touches = nodes.flatMap(({ node, parent, key }) => {
    const hit = touchOf(node, parent, key, own)
    return hit === null ? [] : [{ ...hit, line: lineOf(node) }]
  })
  const globals = nodes.filter(
    ({ node, key }) => NODE_GLOBALS.has(node.name) && !own.has(node.name) && !/^(?:property|key)$/.test(key),
  )
  const modules = imports.filter(({ from, typeOnly }) => isBuiltin(from) && !typeOnly)
  const needsNode = [...modules.map(({ from }) => from), ...globals.map(({ node }) => node.name!)]
  return { file, imports, touches, needsNode }
}

const NODE_GLOBALS = new Set<string | undefined>(['Buffer', 'process', 'require', 'global', 'setImmediate'])

interface Syntax {
  readonly type: string
  readonly start: number
  readonly name?: string
  readonly [key: string]: unknown
}

interface Place {
  readonly node: Syntax
  readonly parent: Syntax | null
  readonly key: string
}

/** Lists the syntax nodes that exist at run time, with their parents. */
function placesIn(tree: Syntax): Place[] {
  const places: Place[] = []
  const visit = (value: unknown, parent: Syntax | null, key: string): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, parent, key)
    if (!existsAtRunTime(value)) return
    places.push({ node: value, parent, key })
    for (const name in value)
      if (name !== 'typeAnnotation' && name !== 'typeArguments') visit(value[name], value, name)
  }
  visit(tree, null, '')
  return places
}

function existsAtRunTime(value: unknown): value is Syntax {
  if (typeof value !== 'object' || value === null) return false
  const { type } = value as Partial<Syntax>
  return typeof type === 'string' && (!type.startsWith('TS') || RUNS.has(type))
}

const RUNS = new Set([
  'TSAsExpression',
  'TSSatisfiesExpression',
  'TSNonNullExpression',
  'TSTypeAssertion',
  'TSInstantiationExpression',
  'TSParameterProperty',
  'TSEnumDeclaration',
  'TSEnumBody',
  'TSEnumMember',
])

function importOf(node: Syntax, file: string, line: number): Import {
  const from = specifier(node)!
  const typeOnly = node['importKind'] === 'type' || node['exportKind'] === 'type'
  return { from, file: target(file, from), typeOnly, line }
}

function specifier(node: Syntax): string | null {
  const declared = ['ImportDeclaration', 'ExportAllDeclaration', 'ExportNamedDeclaration', 'ImportExpression']
  const source = node['source'] as { value?: unknown } | null | undefined
  if (declared.includes(node.type)) return typeof source?.value === 'string' ? source.value : null
  const called = node['callee'] as Syntax | undefined
  if (node.type !== 'CallExpression' || called?.name !== 'require') return null
  const first = (node['arguments'] as { value?: unknown }[])[0]
  return typeof first?.value === 'string' ? first.value : null
}

function target(file: string, from: string): string | null {
  if (from === 'splitbrain') return 'src/index.ts'
  if (from === 'splitbrain/checks') return 'src/checks.ts'
  return from.startsWith('.') && !from.includes('/node_modules/')
    ? normalize(join(dirname(file), from))
    : null
}

/** Whether the node declares a local name. */
function isBinding({ node, parent, key }: Place): boolean {
  if (node.type !== 'Identifier' || parent === null) return false
  if (parent.type === 'VariableDeclarator') return key === 'id'
  if (/Function|CatchClause/.test(parent.type)) return key === 'params' || key === 'param' || key === 'id'
  if (parent.type === 'AssignmentPattern') return key === 'left'
  return ['ArrayPattern', 'ImportSpecifier', 'ImportDefaultSpecifier', 'ClassDeclaration'].includes(
    parent.type,
  )
}

const GLOBALS: { readonly [name: string]: World } = {
  Date: 'clock',
  performance: 'clock',
  setTimeout: 'clock',
  setInterval: 'clock',
  setImmediate: 'clock',
  process: 'process',
  console: 'process',
  fetch: 'network',
  WebSocket: 'network',
  crypto: 'dice',
}

const LIBRARIES: readonly (readonly [RegExp, World])[] = [
  [/^node:fs/, 'disk'],
  [/^node:(?:timers|perf_hooks)/, 'clock'],
  [/^node:(?:net|tls|http|https|http2|dgram|dns)/, 'network'],
  [/^node:|^esbuild$|^vitest\/node$|^env-paths$/, 'process'],
]
const HARMLESS = /^node:(?:path|url|util|assert|buffer|events|crypto|string_decoder|stream|zlib|v8)/
const DICE = /^(?:random|getRandomValues|generateKey|webcrypto)/

function touchOf(node: Syntax, parent: Syntax | null, key: string, own: ReadonlySet<string | undefined>) {
  const from = specifier(node)
  if (from !== null) {
    if (HARMLESS.test(from) || node['importKind'] === 'type') return null
    const state = LIBRARIES.find(([name]) => name.test(from))?.[1]
    return state === undefined ? null : { world: state, what: from }
  }
  if (node.type === 'ImportSpecifier' && parent !== null && specifier(parent) === 'node:crypto') {
    const name = (node['imported'] as Syntax).name ?? ''
    return DICE.test(name) ? { world: 'dice' as const, what: name } : null
  }
  if (node.type === 'ImportSpecifier' && parent !== null && specifier(parent) === 'node:v8') {
    const name = (node['imported'] as Syntax).name ?? ''
    return /^(?:de)?serialize$/.test(name) ? null : { world: 'process' as const, what: name }
  }
  if (node.type === 'MemberExpression') {
    const [object, property] = [node['object'] as Syntax, node['property'] as Syntax]
    if (object.name === 'globalThis' && Object.hasOwn(GLOBALS, property.name ?? ''))
      return { world: GLOBALS[property.name!]!, what: `globalThis.${property.name}` }
    const random = object.name === 'Math' && property.name === 'random'
    return random ? { world: 'dice' as const, what: 'Math.random' } : null
  }
  if (node.type !== 'Identifier' || node.name === undefined || own.has(node.name)) return null
  if (node.name === 'Date' && parent !== null && convertsGivenTime(parent)) return null
  const named = parent !== null && parent['computed'] !== true && (key === 'property' || key === 'key')
  const state = Object.hasOwn(GLOBALS, node.name) && !named ? GLOBALS[node.name] : undefined
  return state === undefined ? null : { world: state, what: node.name }
}

/** `Date.parse`, `Date.UTC`, `instanceof Date` and `new Date(time)` don't read the clock. */
function convertsGivenTime(use: Syntax): boolean {
  if (use.type === 'NewExpression') return (use['arguments'] as Syntax[]).length === 1
  return (
    use['operator'] === 'instanceof' ||
    /^(?:parse|UTC)$/.test((use['property'] as Syntax | undefined)?.name ?? '')
  )
}
