/** Copies some declarations, and everything that they use from other files, into one TypeScript file. */

import { posix } from 'node:path'
import { capitalize } from '../../../../src/core/base/text/text.ts'
import { importCandidates } from '../../../../src/host/compiler/importCandidates.ts'
import type { FreeName } from './freeNames.ts'
import { type Link, SourceModule, type Statement } from './sourceModule.ts'
import { STAND_INS } from './standIns.ts'

/** Thrown if the code can't be turned into an answer. The message completes "because ...". */
export class NotCopyable extends Error {}

/** A top-level name. `module` is null for a name that the copy imports. */
interface Binding {
  readonly module: SourceModule | null
  readonly name: string
}

interface Use extends FreeName {
  readonly binding: Binding
}

/** A name to copy, and what to call it in the copy. */
export interface Root {
  readonly name: string
  readonly as: string
  readonly isExported: boolean
}

/** The files of one protocol. A statement is copied verbatim, except that a name changes if it would clash. */
export class SourceFiles {
  private readonly modules = new Map<string, SourceModule | null>()
  private readonly bindings = new Map<string, Binding>()
  private readonly standIns = new SourceModule('', STAND_INS)

  /** Where the copy gets each name that it imports. */
  private readonly imports = new Map<Binding, Link>()

  /**
   * `read` returns the text of a file, given its path within the protocols' folder, or null if there is none. A
   * copy for `checks` may import the whole library, whereas an `answer` has only `defineNode` and types.
   */
  constructor(
    private readonly read: (file: string) => string | null,
    private readonly purpose: 'answer' | 'checks' = 'answer',
  ) {}

  module(file: string): SourceModule | null {
    if (!this.modules.has(file)) {
      const text = this.read(file)
      this.modules.set(file, text === null ? null : new SourceModule(file, withNamedDefault(text)))
    }
    return this.modules.get(file)!
  }

  /** Returns the statements that `roots` depend on. Each file's come after those of the files that it imports. */
  neededBy(roots: readonly Statement[]): readonly Statement[] {
    const needed = new Set(roots)
    const bindings = new Set<Binding>()
    for (const statement of needed)
      for (const { binding } of this.usesOf(statement)) {
        if (bindings.has(binding)) continue
        bindings.add(binding)
        // A statement that declares nothing, such as `table.set(...)`, may be what initializes the name.
        for (const one of binding.module?.statements ?? [])
          if (
            (one.declares.length > 0 ? one.declares : one.uses.map(({ name }) => name)).includes(binding.name)
          )
            needed.add(one)
      }
    const ordered: SourceModule[] = []
    const seen = new Set<SourceModule>()
    const visit = (module: SourceModule): void => {
      if (seen.has(module)) return
      seen.add(module)
      for (const statement of module.statements.filter((one) => needed.has(one)))
        for (const { binding } of this.usesOf(statement)) if (binding.module !== null) visit(binding.module)
      ordered.push(module)
    }
    for (const { module } of roots) visit(module)
    return ordered.flatMap(({ statements }) => statements.filter((one) => needed.has(one)))
  }

  /** Returns the statements that declare a name of `module`, following imports. */
  declarationsOf(module: SourceModule, name: string): readonly Statement[] {
    const binding = this.local(module, name)
    return binding?.module?.declarationsOf(binding.name) ?? []
  }

  /** Returns the statements that declare the names used in a part of `module`. */
  declarationsUsed(module: SourceModule, uses: readonly FreeName[]): readonly Statement[] {
    return this.usesOf({ module, uses }).flatMap(
      ({ binding }) => binding.module?.declarationsOf(binding.name) ?? [],
    )
  }

  /** Returns a file that has the given names of `entry`, and imports only from the library. */
  flatten(entry: SourceModule, roots: readonly Root[]): string {
    const wanted = new Map(roots.map((root) => [this.local(entry, root.name)!, root]))
    const statements = this.neededBy(roots.flatMap(({ name }) => this.declarationsOf(entry, name)))
    const uses = statements.flatMap((one) => this.usesOf(one))
    const globals = statements.flatMap(({ module, uses: all }) =>
      all.filter(({ name }) => !module.imports.has(name) && this.local(module, name) === null),
    )
    const taken = new Set(globals.map(({ name }) => name))
    const bindings = [...new Set(uses.map(({ binding }) => binding))]
    const imported = bindings.filter(({ module }) => module === null)
    const names = new Map<Binding, string>()
    for (const binding of new Set([...imported, ...wanted.keys(), ...bindings])) {
      const own = uses.filter((use) => use.binding === binding)
      const first = wanted.get(binding)?.as ?? binding.name.replace(/^\$/, '')
      const isRole = !wanted.has(binding) && roots.some(({ as }) => as === first)
      const name = freeName(
        [first, ...(isRole ? [`create${capitalize(first)}`] : []), ...own.map((use) => use.name)],
        (one) => binding.module === null || !(taken.has(one) || own.some(({ locals }) => locals.has(one))),
      )
      taken.add(name)
      names.set(binding, name)
    }
    const exported = [...wanted].filter(([, { isExported }]) => isExported)
    const isInline = ({ module, declares }: Statement): boolean =>
      declares.length === 1 &&
      exported.some(
        ([one, { as }]) => one.module === module && one.name === declares[0] && names.get(one) === as,
      )
    const parts = statements.map((one, i) => {
      const all = one.module.statements
      const gap = one.isAttached && all[all.indexOf(one) - 1] === statements[i - 1] ? '' : '\n'
      const edits = this.usesOf(one).map((use) => ({ ...use, by: names.get(use.binding)! }))
      const code = renameInRange(one.module.text, one.node, edits)
      return `${gap}${one.above}${isInline(one) ? 'export ' : ''}${code}${one.beside}\n`
    })
    const inlined = statements
      .filter(isInline)
      .flatMap(({ module, declares }) => this.local(module, declares[0]!))
    const aliases = exported
      .filter(([binding]) => !inlined.includes(binding))
      .map(([binding, { as }]) => `\nexport { ${names.get(binding)} as ${isWord(as) ? as : `'${as}'`} }\n`)
    const links = imported
      .map((binding) => this.imports.get(binding)!)
      .sort((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1))
    const imports = [...new Set(links.map(({ from }) => from))].sort().map((source) => {
      const list = links
        .filter(({ from }) => from === source)
        .map(({ name, isType }) => (isType ? `type ${name}` : name))
      return `import { ${list.join(', ')} } from '${source}'\n`
    })
    return [...imports, ...parts, ...aliases].join('')
  }

  /** Resolves the free names of a statement, leaving out globals. */
  private usesOf({ module, uses }: Pick<Statement, 'module' | 'uses'>): readonly Use[] {
    return uses.flatMap((use) => {
      const link = module.imports.get(use.name)
      if (link?.name !== '*') {
        const binding = this.local(module, use.name)
        return binding === null ? [] : [{ ...use, binding }]
      }
      if (use.member === null) throw new NotCopyable(`${module.file} uses all of "${link.from}" as one value`)
      return [{ ...use, ...use.member, binding: this.follow(module, { ...link, name: use.member.name }) }]
    })
  }

  /** Returns what a name means at the top level of a module, or null for a global that has no stand-in. */
  private local(module: SourceModule, name: string): Binding | null {
    const link = module.imports.get(name)
    if (link !== undefined) return this.follow(module, link)
    const owner = [module, this.standIns].find((one) => one.declarationsOf(name).length > 0)
    return owner === undefined ? null : this.binding(owner, name)
  }

  private follow(module: SourceModule, link: Link): Binding {
    const found = this.search(module, link)
    if (found !== null) return found
    throw new NotCopyable(`its nodes use ${link.name} from "${link.from}", which an answer can't import`)
  }

  private search(module: SourceModule, { from, name, isType }: Link): Binding | null {
    if (from === null) return this.local(module, name)
    const paths = from.startsWith('.') ? importCandidates(posix.join(posix.dirname(module.file), from)) : []
    const [target] = paths.flatMap((path) => this.module(path) ?? [])
    if (target === undefined) {
      if (this.purpose === 'checks')
        return paths.length > 0 ? null : this.resolveImport({ from, name, isType })
      if (this.standIns.exports.has(name)) return this.binding(this.standIns, name)
      return isType || name === 'defineNode' ? this.resolveImport({ from: 'splitbrain', name, isType }) : null
    }
    const link = target.exports.get(name)
    if (link !== undefined) return this.search(target, { ...link, isType: isType || link.isType })
    const found = target.stars.flatMap((star) => this.search(target, { from: star, name, isType }) ?? [])
    return found.find((one) => one.module !== null) ?? found[0] ?? null
  }

  private resolveImport(link: Link): Binding {
    const binding = this.binding(null, link.name)
    if (this.imports.get(binding)?.isType !== false) this.imports.set(binding, link)
    return binding
  }

  private binding(module: SourceModule | null, name: string): Binding {
    const key = `${module?.file}:${name}`
    return this.bindings.getOrInsert(key, { module, name })
  }
}

/** Gives a name to a default export that has none, so that it can be copied like any other declaration. */
function withNamedDefault(text: string): string {
  const unnamed = /^export default (?!(?:function|class|interface) \w|[\w$]+;? *$)/m
  return unnamed.test(text)
    ? `${text.replace(unnamed, () => 'const $main = ')}\nexport default $main\n`
    : text
}

/** Returns the text of `range` in which each of the names, listed in source order, is replaced by its `by`. */
export function renameInRange(
  text: string,
  range: { readonly start: number; readonly end: number },
  names: readonly (FreeName & { readonly by: string })[],
): string {
  let [result, at] = ['', range.start]
  for (const { name, start, end, isShorthand, by } of names) {
    result += text.slice(at, start) + (isShorthand && by !== name ? `${name}: ${by}` : by)
    at = end
  }
  return result + text.slice(at, range.end)
}

/** The reserved words that are plausible as the name of a role. */
const KEYWORDS = /^(?:new|default|switch|class|interface|public|private|static|package|import|export|super)$/

function isWord(name: string): boolean {
  return /^[A-Za-z_]\w*$/.test(name)
}

/** Returns `name` if it can be the name of a variable, and otherwise a similar name that can. */
export function variableFor(name: string): string {
  if (isWord(name) && !KEYWORDS.test(name)) return name
  return `${name.replace(/\W+(.?)/g, (_, letter: string) => letter.toUpperCase()).replace(/^\d/, '_$&')}Node`
}

function freeName(candidates: readonly string[], isFree: (name: string) => boolean): string {
  const first = variableFor(candidates[0]!)
  let name = [first, ...candidates.slice(1).filter(isWord)].find(isFree)
  for (let n = 2; name === undefined; n++) if (isFree(`${first}${n}`)) name = `${first}${n}`
  return name
}
