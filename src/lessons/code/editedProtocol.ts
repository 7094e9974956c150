/**
 * Loads a learner's edited copy of a reference protocol. The copy runs outside the sandbox, so only `edit`
 * may load it.
 */

import { attempt } from '../../core/base/errors.ts'
import { sourceLineOf } from '../../core/base/sourceLine.ts'
import type { AnyNode } from '../../core/node/node.ts'
import { folderOf } from '../../core/protocols/index.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import type { Protocol } from '../../core/world/model.ts'
import { markAsCopy } from '../../core/world/protocol.ts'
import type { CompiledModule, EditedProtocol, Sources } from '../../host/protocolLoader/compiledModule.ts'
import { compileModule, type Exports, instantiate } from '../../host/protocolLoader/linkModule.ts'
import { SourceProblem } from '../../host/protocolLoader/parseModule.ts'
import { ProtocolLoader } from '../../host/protocolLoader/protocolLoader.ts'
import { SourceViewer } from './codeViews.ts'
import { builtInSources, EDITED_ITERATIONS, SourceLibrary } from './protocolSource.ts'

const originals = new Map<string, CompiledModule>()

/** Throws `RangeError`, with the file and line if possible, if the copy can't be compiled. */
export function compileEdits(name: string, edits: Sources, outdated: readonly string[] = []): EditedProtocol {
  const unedited = outdated.length === 0 ? {} : compileFamily(name, {})
  return { name, edits, modules: compileFamily(name, edits), outdated, originals: unedited }
}

function compileFamily(name: string, edits: Sources): EditedProtocol['modules'] {
  const sources = { ...builtInSources(), ...edits }
  const modules: Record<string, CompiledModule> = {}
  const add = (file: string, importers: readonly string[]): void => {
    const [importer = file] = importers
    if (importers.includes(file)) throw new SourceProblem(importer, null, `importing ${file} creates a cycle`)
    if (file.startsWith('../') || Object.hasOwn(modules, file)) return
    if (!Object.hasOwn(sources, file))
      throw new SourceProblem(importer, null, `it imports ${file}, which is missing`)
    const isEdited = Object.hasOwn(edits, file)
    const compiled = isEdited
      ? compileModule(file, sources[file]!, { maxIterations: EDITED_ITERATIONS })
      : (originals.get(file) ?? compileModule(file, sources[file]!))
    if (!isEdited) originals.set(file, compiled)
    modules[file] = compiled
    for (const next of compiled.imports) add(next, [file, ...importers])
  }
  add(`${folderOf(name)}/index.ts`, [])
  return modules
}

/**
 * Returns `base` with the copy in place of the original. The properties remain the original ones, so an edit
 * can't weaken its own judge. Each error that a handler throws is given its line and passed to `onError`.
 * Throws `RangeError` if the copy fails while it loads.
 */
export function withEdits(
  base: SessionInput,
  edited: EditedProtocol,
  onError: (message: string) => void = () => {},
): SessionInput {
  const { name, edits, modules, outdated } = edited
  const original = base.protocols.find((one) => one.name === name)!
  const located =
    <Args extends unknown[], Result>(run: (...args: Args) => Result) =>
    (...args: Args): Result => {
      try {
        return run(...args)
      } catch (error) {
        const problem = withSourceLine(error, modules)
        onError(problem.message)
        throw problem
      }
    }
  const unedited = createLoader(edited.originals)
  const inherit = (file: string): Exports =>
    outdated.includes(file) && Object.hasOwn(edited.originals, file) ? unedited.loadFile(file) : {}
  const loader = createLoader(modules, inherit)
  const family = located(() => loader.loadFamily(folderOf(name)!))()
  const copy = family.protocols.find((one) => one?.name === name)
  if (copy === undefined) throw new RangeError(`your version no longer defines a protocol called "${name}"`)
  const table = (handlers: AnyNode['on'] = {}): AnyNode['on'] =>
    Object.fromEntries(Object.entries(handlers).map(([key, run]) => [key, located(run as () => unknown)]))
  const roles: Protocol['roles'] = (rules) =>
    Object.fromEntries(
      Object.entries(copy.roles(rules)).map(([role, node]) => [
        role,
        { ...node, start: located(node.start), on: table(node.on), timers: table(node.timers) },
      ]),
    )
  const { label, view } = copy
  const protocol: Protocol = {
    ...copy,
    roles: located(roles),
    assign: located(copy.assign),
    // These two run while a screen is drawn, so their errors must not propagate.
    ...(label && { label: (body, fits) => attempt(() => String(label(body, fits)), body.type) }),
    ...(view && { view: (state, role) => attempt(() => view(state, role), {}) }),
    properties: original.properties,
  }
  markAsCopy(protocol, original)
  protocol.roles(protocol.rules)
  return {
    ...base,
    protocols: base.protocols.map((one) => (one === original ? protocol : one)),
    alternatives: [
      ...base.alternatives.filter((one) => one.protocol !== name),
      ...family.flaws.filter((one) => one.protocol === name),
    ],
    code: new SourceViewer(new SourceLibrary(edits, inherit)),
  }
}

function createLoader(
  modules: EditedProtocol['modules'],
  inherit?: (file: string) => Exports,
): ProtocolLoader {
  const names = Object.fromEntries(Object.keys(modules).map((file) => [file, '']))
  return new ProtocolLoader(names, (file) => instantiate(modules[file]!), inherit)
}

/** Gives an error the innermost line of the protocol that its stack trace names, unless it has a line. */
function withSourceLine(error: unknown, modules: EditedProtocol['modules']): RangeError {
  if (error instanceof RangeError && sourceLineOf(error) !== null) return error
  const { message, stack = '' } = error instanceof Error ? error : { message: String(error) }
  const [, file = '', line = ''] = /[( @]protocols\/([^:\s]+):(\d+):/.exec(stack) ?? []
  const own = modules[file]?.lines[Number(line) - 1]
  return own === undefined ? new RangeError(message) : new SourceProblem(file, own, message)
}
