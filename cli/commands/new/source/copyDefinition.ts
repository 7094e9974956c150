/** Rewrites the definition of a course's protocol: without its nodes, so that checks don't reveal them, or with a new field. */

import { ignoreError } from '../../../../src/core/base/errors.ts'
import { nameOf, nodesIn, type Syntax } from '../../../../src/host/source/scopes.ts'
import { literal } from '../templates/literal.ts'
import type { ProtocolFiles } from './copyNodes.ts'
import { NotCopyable, SourceFiles } from './flatten.ts'
import { fieldsOf } from './freeNames.ts'
import { SourceModule } from './sourceModule.ts'
import { withRoles } from './trim.ts'

/**
 * Returns a file that exports the protocol as `reference`, with the learner's nodes in its `roles`. Returns null
 * if the protocol can't be separated from its own nodes.
 */
export function copyDefinition(where: ProtocolFiles, roles: readonly string[]): string | null {
  const module = new SourceModule(where.file, where.read(where.file)!)
  const found = definitionIn(module, where.exportName)
  if (found === null) return null
  const text = `${withRoles(module.text, found.definition, `() => $answer(${roles.map(literal).join(', ')})`)}
import { answer as $answer } from 'splitbrain/checks'
`
  const files = new SourceFiles((file) => (file === where.file ? text : where.read(file)), 'checks')
  const root = { name: found.name, as: 'reference', isExported: true }
  const code = ignoreError(NotCopyable, () => files.flatten(files.module(where.file)!, [root]))
  const header = '/** The cluster, requests and properties of the protocol. Students can read this file. */'
  return code === null || /\bdefineNode\b/.test(code) ? null : `${header}\n${code}`
}

/** Adds the lines of a field at the end of the definition. Returns null if a function builds the definition. */
export function withField(
  { file, exportName }: Omit<ProtocolFiles, 'read'>,
  text: string,
  lines: readonly string[],
): string | null {
  const found = definitionIn(new SourceModule(file, text), exportName)
  const last = nodesIn(found?.definition['properties']).at(-1)
  if (last === undefined) return null
  const [tail, comment = ''] = /^(?:\s*,)?( *\/\/.*)?/.exec(text.slice(last.end))!
  const added = [`,${comment}`, ...lines].join(text.includes('\r\n') ? '\r\n' : '\n')
  const rest = text.slice(last.end + tail.length)
  // A block comment could hide the old comma.
  return /^\s*\/\*/.test(rest) ? null : text.slice(0, last.end) + added + rest
}

/** Finds the object literal that the exported protocol passes to `defineProtocol`. */
function definitionIn(
  module: SourceModule,
  exportName: string,
): { readonly name: string; readonly definition: Syntax } | null {
  const exported = module.exports.get(exportName)
  if (exported?.from !== null) return null
  const call = module.initializerOf(exported.name)
  const [definition] = nodesIn(call?.['arguments'])
  if (nameOf(call?.['callee']) !== 'defineProtocol' || fieldsOf(definition) === null) return null
  return { name: exported.name, definition: definition! }
}
