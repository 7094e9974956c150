/**
 * Loads the reference protocols from their source, optionally with some files changed. The code runs outside
 * the sandbox, so the changes must come from this program or from the user who runs it.
 */
import type { Family } from '../../core/protocols/shared/family.ts'
import type { Protocol, RuleOverride } from '../../core/world/model.ts'
import type { Sources } from './compiledModule.ts'
import { HOST_MODULES } from './hostModules.ts'
import { type Exports, type LinkedModule, linkModule } from './linkModule.ts'

export interface Registry {
  readonly protocols: readonly Protocol[]
  readonly alternatives: readonly RuleOverride[]
}

const ENTRY = 'index.ts'

export class ProtocolLoader {
  private readonly linked = new Map<string, LinkedModule>()
  /** The exports of the unchanged modules, each listed after the modules that it imports. */
  private readonly originals = new Map<string, Exports>()
  private readonly closures = new Map<string, ReadonlySet<string>>()

  /** `inherit` returns the exports that a file has unless it defines them itself. */
  constructor(
    private readonly sources: Sources,
    private readonly link: (file: string, source: string) => LinkedModule = linkModule,
    private readonly inherit: (file: string) => Exports = () => ({}),
  ) {}

  /**
   * Returns the protocols and their faulty variants. Only the `changed` files and the files that depend on
   * them are evaluated again. Changed code can refer to `probe` as `$probe`.
   */
  load(changed: Sources = {}, probe: unknown = null): Registry {
    const { protocols, alternatives } = this.evaluate(ENTRY, changed, probe)
    return { protocols, alternatives } as Registry
  }

  /** Returns the protocols and variants of one folder, which is much faster than loading all of them. */
  loadFamily(folder: string, probe: unknown = null): Family {
    return this.evaluate(`${folder}/${ENTRY}`, {}, probe)[`${folder}Family`] as Family
  }

  loadFile(file: string): Exports {
    return this.evaluate(file, {}, null)
  }

  /** Returns `filesOf` for each protocol. */
  filesByProtocol(): { readonly [protocol: string]: readonly string[] } {
    return Object.fromEntries(
      this.load().protocols.map((protocol) => [protocol.name, this.filesOf(protocol)]),
    )
  }

  /** Returns the file that defines a loaded protocol, followed by all files that this file depends on. */
  filesOf(protocol: Protocol): readonly string[] {
    const [file] = [...this.originals].find(([, exports]) => Object.values(exports).includes(protocol))!
    return [...this.closureOf(file)].filter((one) => !one.startsWith('../'))
  }

  private evaluate(entry: string, changed: Sources, probe: unknown): Exports {
    const files = Object.keys(changed)
    const fresh = new Map<string, Exports>()
    const load = (file: string): Exports => {
      if (file.startsWith('../')) return hostModule(file)
      const modules = files.some((one) => this.closureOf(file).has(one)) ? fresh : this.originals
      if (!modules.has(file)) {
        const linked = changed[file] === undefined ? this.moduleOf(file) : this.link(file, changed[file])
        modules.set(file, { ...this.inherit(file), ...linked.evaluate(load, probe) })
      }
      return modules.get(file)!
    }
    return load(entry)
  }

  private moduleOf(file: string): LinkedModule {
    const source = this.sources[file]
    if (source === undefined) throw new RangeError(`there is no protocol file "${file}"`)
    if (!this.linked.has(file)) this.linked.set(file, this.link(file, source))
    return this.linked.get(file)!
  }

  private closureOf(file: string): ReadonlySet<string> {
    if (!this.closures.has(file)) {
      const imports = file.startsWith('../') ? [] : this.moduleOf(file).imports
      this.closures.set(file, new Set([file, ...imports.flatMap((one) => [...this.closureOf(one)])]))
    }
    return this.closures.get(file)!
  }
}

function hostModule(file: string): Exports {
  if (Object.hasOwn(HOST_MODULES, file)) return HOST_MODULES[file] as Exports
  throw new RangeError(`a protocol can't import "${file}" unless hostModules.ts lists it`)
}
