/** Finds the keys that an object literal has twice. JavaScript keeps the last, and a design has no type checker. */
import { isSyntax, nameOf, nodesIn, type Syntax } from '../../source/scopes.ts'
import type { RepeatedKey } from '../compiledCode.ts'
import type { Diagnostic } from '../diagnostic.ts'
import type { Unit, Visit } from './pass.ts'

export function findRepeatedKeys({ locate }: Unit, visits: readonly Visit[]): RepeatedKey[] {
  const tables = visits
    .filter(({ node }) => node.type === 'Property' && /^(?:invariants|eventually)$/.test(nameOf(node['key'])))
    .map(({ node }) => node['value'] as Syntax)
  const listsProperties = ({ node, parent }: Visit): boolean =>
    tables.some(
      (table) => table === node || (table.type === 'Identifier' && nameOf(table) === nameOf(parent['id'])),
    )
  return visits
    .filter(({ node }) => node.type === 'ObjectExpression')
    .flatMap((visit) =>
      listRepeats(visit.node).map(({ key, start }) => ({
        key,
        place: locate(start),
        isProperty: listsProperties(visit),
      })),
    )
}

export function diagnoseLostProperty({ key, place }: RepeatedKey): Diagnostic {
  return {
    message: `two properties are called ${key}, so the first would never be checked`,
    place,
    next: 'rename one of them',
  }
}

export function diagnoseLostKey({ key, place }: RepeatedKey): Diagnostic {
  return {
    message: `this object has two keys called ${key}, so the first would be ignored`,
    place,
    next: 'rename one of them',
  }
}

function listRepeats(object: Syntax): { readonly key: string; readonly start: number }[] {
  const seen = new Set<string>()
  return nodesIn(object['properties']).flatMap(({ key: written, computed, kind, start }) => {
    // A setter shares its key with a getter.
    if (!isSyntax(written) || kind === 'set' || (computed && written.type !== 'Literal')) return []
    const key = String(written['name'] ?? written['value'])
    if (seen.has(key)) return { key, start }
    seen.add(key)
    return []
  })
}
