/** Finds the source of a protocol's handlers, rules and faulty variants, and traces the lines that a step runs. */
import { sourcePlatform } from '#sourcePlatform'
import type { StepInput } from '../../core/node/input.ts'
import type { AnyNode } from '../../core/node/node.ts'
import { handlersOf, step } from '../../core/node/step.ts'
import { alternatives, folderOf } from '../../core/protocols/index.ts'
import type { Figure } from '../../core/protocols/shared/figure.ts'
import type { Origin } from '../../core/scenario/session.ts'
import type { AnyRules, Protocol, RuleOverride } from '../../core/world/model.ts'
import type { CompiledCode } from '../../host/compiler/compiledCode.ts'
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'
import { type Exports, type LinkedModule, linkModule } from '../../host/protocolLoader/linkModule.ts'
import { courseProtocols } from '../../host/protocolLoader/loadedProtocols.ts'
import { parseModule } from '../../host/protocolLoader/parseModule.ts'
import { ProtocolLoader } from '../../host/protocolLoader/protocolLoader.ts'
import { readHandlerMark, readMark } from '../../host/source/marks.ts'
import { type Closure, outlineOf, type SourceFunction, type Statement } from './outline.ts'

/** The source of one protocol, with the faulty variants that a cluster has selected. */
export interface ProtocolSource {
  /** The text of the protocol's files, starting with the file that defines it. */
  readonly files: Sources
  readonly functions: readonly SourceFunction[]
  /** Returns the function that handles `on.TYPE`, `timers.NAME` or `start` in a role. */
  handler(role: string, path: string): SourceFunction | null
  /** Returns a rule's correct function, or that of the faulty variant `variant`. */
  rule(name: string, variant?: string): SourceFunction | null
  /** Repeats a handler call and returns the statements that ran. Returns null for sandboxed code. */
  trace(role: string, input: StepInput): readonly Statement[] | null
  /** The loaded functions. Null for sandboxed code, of which only the text is available. */
  readonly loaded: Loaded | null
}

export interface Loaded {
  readonly roles: { readonly [role: string]: AnyNode }
  readonly rules: AnyRules
  readonly flaws: readonly RuleOverride[]
  readonly figure: Figure | null
  locate(value: unknown): SourceFunction | null
  /** Returns the variables around a function that `locate` finds. */
  closureOf(value: unknown): Closure
}

/** An argument that any parameter list accepts, however it destructures it. */
const ANY_ARGUMENT: object = new Proxy(
  {},
  { get: (_, key) => (key === Symbol.iterator ? () => Array(8).fill(ANY_ARGUMENT).values() : ANY_ARGUMENT) },
)

/** Returns the source of all reference protocols. */
export function builtInSources(): Sources {
  return sourcePlatform.builtInSources()
}

/** Loads a traced copy of each protocol on first use, so that ordinary runs and searches pay nothing. */
export class SourceLibrary {
  private loader: ProtocolLoader | undefined
  private readonly functions: SourceFunction[] = []
  private readonly statements: Statement[] = []
  private readonly found = new Map<string, ProtocolSource>()
  private hits: Set<Statement> | null = null
  private readonly probe = Object.assign((id: number) => this.hits?.add(this.statements[id]!), {
    isInspecting: false,
  })

  /** `edits` replace the built-in files of the same name. For `inherit`, see `ProtocolLoader`. */
  constructor(
    private readonly edits: Sources = {},
    private readonly inherit?: (file: string) => Exports,
  ) {}

  of({ program, rules }: Pick<Origin, 'program' | 'rules'>): ProtocolSource {
    const key = [program, ...rules].join(' ')
    if (!this.found.has(key)) this.found.set(key, this.open(program, rules))
    return this.found.get(key)!
  }

  protected open(name: string, variants: readonly string[]): ProtocolSource {
    const folder = folderOf(name)
    return folder === null ? courseSource(name, variants) : this.load(folder, name, variants)
  }

  private load(folder: string, name: string, variants: readonly string[]): ProtocolSource {
    const sources = { ...builtInSources(), ...this.edits }
    // A notebook's live page has only the families that its cells run.
    if (!(`${folder}/index.ts` in sources))
      throw new RangeError(`this page doesn't include the source of ${name}`)
    const link = (file: string, source: string): LinkedModule =>
      linkModule(file, source, {
        ...(file in this.edits && { maxIterations: EDITED_ITERATIONS }),
        instrument: (parsed, text) =>
          outlineOf(parsed).instrument(
            text,
            (one) => this.functions.push(one) - 1,
            (one) => this.statements.push(one) - 1,
          ),
      })
    this.loader ??= new ProtocolLoader(sources, link, this.inherit)
    const family = this.loader.loadFamily(folder, this.probe)
    const protocol = family.protocols.find((one) => one.name === name)!
    const flaws = family.flaws.filter((one) => one.protocol === name)
    const { chosen, rules } = selectRules(protocol, flaws, variants)
    const roles = protocol.roles(rules)
    const files = this.loader.filesOf(protocol)
    const locate = (value: unknown): SourceFunction | null => this.functions[readMark(value) ?? -1] ?? null
    return {
      files: Object.fromEntries(files.map((file) => [file, sources[file]!])),
      functions: files.flatMap((file) => this.functions.filter((one) => one.file === file)),
      handler: (role, path) => locate(new Map(handlersOf(roles[role]!)).get(path)),
      rule: (rule, variant) => locate(findRule(protocol, flaws, rule, variant)),
      trace: (role, input) => {
        const hits = new Set<Statement>()
        this.hits = hits
        step({ ...input, node: roles[role]! })
        this.hits = null
        return [...hits]
      },
      loaded: {
        roles,
        rules,
        flaws: chosen,
        figure: family.figure ?? null,
        locate,
        closureOf: (value) => this.closureOf(value),
      },
    }
  }

  private closureOf(value: unknown): Closure {
    this.probe.isInspecting = true
    try {
      return (value as (...args: unknown[]) => Closure)(...Array(8).fill(ANY_ARGUMENT))
    } catch {
      // A parameter's default value was computed from something that only a real call provides.
      return {}
    } finally {
      this.probe.isInspecting = false
    }
  }
}

/** The loop limit in a file that the learner has edited. It is low enough that a loop can't fill the memory. */
export const EDITED_ITERATIONS = 1_000_000

/** Returns the source of a course's protocol or a design. */
function courseSource(name: string, variants: readonly string[]): ProtocolSource {
  const own = courseProtocols().find(({ protocol }) => protocol.name === name)
  const compiled = sourcePlatform.ownProtocols().find(({ file }) => file === own?.file)?.compiled ?? NO_CODE
  const functions = Object.entries(compiled.sources).flatMap(
    ([file, text]) => outlineOf(parseModule(file, text)).functions,
  )
  return linkGuestSource(compiled, functions, own?.protocol, variants)
}

/** A protocol from the library has no source that we could show. */
const NO_CODE: MarkedCode = { sources: {}, functions: [] }

type MarkedCode = Pick<CompiledCode, 'sources' | 'functions'>

/** Connects the handlers and rules of a sandboxed protocol with the `functions` of its source, by their marks. */
export function linkGuestSource(
  compiled: MarkedCode,
  functions: readonly SourceFunction[],
  protocol: Protocol | undefined,
  variants: readonly string[] = [],
): ProtocolSource {
  const flaws = alternatives.filter((one) => one.protocol === protocol?.name)
  const roles = protocol?.roles(selectRules(protocol, flaws, variants).rules)
  const locate = (mark: number | null): SourceFunction | null => {
    const place = mark === null ? null : compiled.functions[mark]
    if (!place) return null
    // Several functions can begin on one line. Count from its end, because the bundler may add some at its start.
    const fromEnd = compiled.functions
      .slice(mark!)
      .filter((one) => one?.file === place.file && one.line === place.line)
    return (
      functions
        .filter(({ file, first }) => file === place.file && first === place.line)
        .at(-fromEnd.length) ?? null
    )
  }
  return {
    files: compiled.sources,
    functions,
    handler: (role, path) => locate(readHandlerMark(roles?.[role] ?? {}, path)),
    rule: (rule, variant) => locate(readMark(protocol && findRule(protocol, flaws, rule, variant))),
    trace: () => null,
    loaded: null,
  }
}

/** Each of the `variants` has the form `RULE=NAME`. */
function selectRules(
  protocol: Protocol,
  flaws: readonly RuleOverride[],
  variants: readonly string[],
): { readonly chosen: readonly RuleOverride[]; readonly rules: AnyRules } {
  const chosen = flaws.filter((one) => variants.includes(`${one.rule}=${one.name}`))
  return {
    chosen,
    rules: { ...protocol.rules, ...Object.fromEntries(chosen.map(({ rule, is }) => [rule, is])) },
  }
}

function findRule(
  protocol: Protocol,
  flaws: readonly RuleOverride[],
  rule: string,
  variant?: string,
): unknown {
  if (variant === undefined) return protocol.rules[rule]
  return flaws.find((one) => one.rule === rule && one.name === variant)?.is
}
