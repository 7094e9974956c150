/** Copies the nodes of a protocol out of its source, to be the solution and the types of an exercise. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { decodeLeniently } from '../../../../src/core/base/formats/decodeText.ts'
import type { Protocol, RuleOverride } from '../../../../src/core/world/model.ts'
import { MAX_SOURCE_BYTES } from '../../../../src/host/sandbox/limits.ts'
import { nameOf, nodesIn, type Syntax } from '../../../../src/host/source/scopes.ts'
import { builtInSources } from '../../../../src/lessons/code/protocolSource.ts'
import { key } from '../templates/literal.ts'
import { NotCopyable, type Root, renameInRange, SourceFiles, variableFor } from './flatten.ts'
import { flawExpression, flawLookup } from './flawSource.ts'
import { fieldsOf, freeNames } from './freeNames.ts'
import { SourceModule } from './sourceModule.ts'
import { type StarterRole, typedStarter, untypedStarter } from './starter.ts'
import { finalFields, withEmptyLists, withoutComments, withoutExtras } from './trim.ts'

/** Leaves room for the edits that turn the solution into wrong answers. */
const MAX_SOLUTION_BYTES = MAX_SOURCE_BYTES - 1024

/** Where a protocol is defined. */
export interface ProtocolFiles {
  readonly file: string
  readonly exportName: string
  /** The other files of its folder that may define its flaws. */
  readonly variants?: readonly string[]
  /** Returns the text of a file, given its path within the protocols' folder, or null if there is none. */
  read(file: string): string | null
}

export type CopiedNodes = { readonly starter: string } & (
  | { readonly solution: string }
  /** `because` explains why the nodes couldn't be copied. */
  | { readonly solution: null; readonly because: string }
)

/** Locates a course's protocol, given the absolute path of its file. */
export function courseFiles({ file, exportName }: Omit<ProtocolFiles, 'read'>): ProtocolFiles {
  const read = (name: string): string | null => {
    const path = join(dirname(file), name)
    if (!existsSync(path) || !statSync(path).isFile()) return null
    return decodeLeniently(readFileSync(path)).replaceAll('\r\n', '\n')
  }
  return { file: basename(file), exportName, read }
}

/** Locates a built-in protocol. Returns null if a function creates it under a name that it computes. */
export function builtInFiles({ name }: Protocol): ProtocolFiles | null {
  const sources = builtInSources()
  const declaration = new RegExp(
    `export const (\\w+)[^=\\n]*= \\w+(?:<.*>)?\\(\\s*(?:\\{[^{}]*?name: )?'${name}',`,
  )
  for (const [file, text] of Object.entries(sources)) {
    const exportName = declaration.exec(text)?.[1]
    if (exportName === undefined) continue
    const variants = Object.keys(sources).filter(
      (one) => dirname(one) === dirname(file) && sources[one]!.includes(`overrideOf(${exportName})`),
    )
    return { file, exportName, variants, read: (one) => sources[one] ?? null }
  }
  return null
}

/**
 * Returns a solution that exports one node for each role, and a starter that has their types but no logic. Given
 * a `flaw`, the solution follows that instead of the correct rule.
 */
export function copyNodes(protocol: Protocol, given: ProtocolFiles | null, flaw?: RuleOverride): CopiedNodes {
  const roles = Object.entries(protocol.roles(protocol.rules)).map(([role, { on, timers = {} }]) => ({
    role,
    handlers: Object.keys(on),
    timers:
      Object.keys(timers).length === 0 ? null : Object.keys(timers).filter((one) => one === protocol.rounds),
  }))
  try {
    if (given === null) throw new NotCopyable('its definition was not found in the source')
    const where = flaw === undefined ? given : withFlawConstant(given, flaw)
    const { text, roots } = withRoleConstants(where, roles, flaw)
    const files = new SourceFiles((file) => {
      const whole = file === where.file ? text : where.read(file)
      return whole === null ? null : withoutExtras(whole)
    })
    const entry = files.module(where.file)!
    const header = entry.header || `/** The nodes of ${protocol.name}. */`
    const solution = joinWithinLimit(header, files.flatten(entry, roots))
    return { solution, starter: typedStarter(files, entry, roles, roots) }
  } catch (error) {
    if (!(error instanceof NotCopyable)) throw error
    return { solution: null, because: error.message, starter: untypedStarter(roles) }
  }
}

/** Makes the flaw's code available in the protocol's file, as `$flaw`. */
function withFlawConstant(where: ProtocolFiles, flaw: RuleOverride): ProtocolFiles {
  const { file, variants = [], read } = where
  const home = variants.find((one) => flawExpression(read(one)!, flaw) !== null) ?? file
  const list = new SourceModule(file, read(file)!).exports.get('flaws')
  const code =
    flawExpression(read(home)!, flaw) ?? (list && flawLookup(list.from === null ? list.name : '$flaws', flaw))
  if (code === undefined) throw new NotCopyable('its flaw was not found in the source')
  const imported = list?.from ? `import { ${list.name} as $flaws } from '${list.from}'\n` : ''
  const added = {
    [file]: `import { $flaw } from './${basename(home)}'`,
    [home]: `${imported}export const $flaw = ${code}`,
  }
  return { ...where, read: (one) => (one in added ? `${read(one)}\n\n${added[one]}\n` : read(one)) }
}

/** Joins the parts of a solution, dropping its comments if it would be too large for an answer. */
function joinWithinLimit(header: string, code: string): string {
  const fits = (text: string): boolean => Buffer.byteLength(text) <= MAX_SOLUTION_BYTES
  if (fits(`${header}\n${code}`)) return `${header}\n${code}`
  const note = "// The protocol's comments were left out to fit the size limit of an answer."
  const bare = `${header}\n${note}\n${withoutComments(code)}`
  if (fits(bare)) return bare
  throw new NotCopyable(
    `its nodes are too large for an answer file, which is limited to ${MAX_SOURCE_BYTES} bytes`,
  )
}

/**
 * Appends a constant for each role to the protocol's file, so that the nodes no longer depend on the protocol's
 * other fields. The new names start with `$`, which the copy drops.
 */
function withRoleConstants(
  { file, exportName, read }: ProtocolFiles,
  roles: readonly StarterRole[],
  flaw: RuleOverride | undefined,
): { readonly text: string; readonly roots: readonly Root[] } {
  const module = new SourceModule(file, read(file)!)
  const source = (node: Syntax): string => module.text.slice(node.start, node.end).replaceAll('\n  ', '\n')
  const exported = module.exports.get(exportName)
  if (exported?.from !== null || exported.name === '')
    throw new NotCopyable(`${file} doesn't declare it as a named constant`)
  const call = module.initializerOf(exported.name)
  const fields =
    nameOf(call?.['callee']) === 'defineProtocol' ? finalFields(nodesIn(call!['arguments'])[0]) : null
  const [rules, factory] = [fields?.get('rules'), fields?.get('roles')]
  const [parameter] = nodesIn(factory?.['params'])
  const nodes = factory?.type === 'ArrowFunctionExpression' ? fieldsOf(nodesIn(factory['body'])[0]) : null
  const rulesName = rules?.type === 'Identifier' ? nameOf(rules) : '$rules'
  const lines = rulesName === '$rules' ? [`const $rules = ${rules === undefined ? '{}' : source(rules)}`] : []
  const withFlaw = (correct: string): string =>
    flaw === undefined ? correct : `{ ...${correct}, ${key(flaw.rule)}: $flaw }`
  const isDirect = nodes !== null && (parameter?.type ?? 'Identifier') === 'Identifier'
  if (factory === undefined)
    lines.push(`const $nodes = ${exported.name}.roles(${withFlaw(`${exported.name}.rules`)})`)
  else if (!isDirect) {
    const at = parameter === undefined || parameter['typeAnnotation'] ? factory.end : parameter.end
    const typed = `${source({ ...factory, end: at })}${at < factory.end ? `: typeof ${rulesName}` : ''}`
    const whole = `${typed}${source({ ...factory, start: at })}`.replace(/^(\w+: typeof \S+) =>/, '($1) =>')
    const isMethod = factory.type === 'FunctionExpression' && whole.startsWith('(')
    const takesRules = parameter !== undefined || factory.type === 'Identifier'
    lines.push(`const $roles = ${isMethod ? 'function ' : ''}${whole}`)
    lines.push(`const $nodes = $roles(${takesRules ? withFlaw(rulesName) : ''})`)
  }
  if (flaw !== undefined) lines.push(`const $flawed = ${withFlaw(rulesName)}`)
  const values = roles.map(({ role }) => (isDirect ? nodes.get(role) : undefined))
  const roots = roles.map(({ role }, i): Root => {
    const value = values[i]
    const isOwn =
      value?.type === 'Identifier' && values.filter((one) => nameOf(one) === nameOf(value)).length === 1
    if (isOwn) return { name: nameOf(value), as: role, isExported: true }
    const uses = value === undefined ? [] : freeNames(value).filter(({ name }) => name === nameOf(parameter))
    const edits = uses.map((use) => ({ ...use, by: flaw === undefined ? rulesName : '$flawed' }))
    const member = variableFor(role) === role ? `.${role}` : `['${role}']`
    lines.push(
      `const $role${i} = ${value === undefined ? `$nodes${member}` : renameInRange(module.text, value, edits)}`,
    )
    return { name: `$role${i}`, as: role, isExported: true }
  })
  return { text: `${withEmptyLists(module.text, call)}\n\n${lines.join('\n\n')}\n`, roots }
}
