/** Fills in the defaults of a short definition, and turns its predicates into properties. */
import { isRecord } from '../../base/collections.ts'
import { editDistance } from '../../base/text/text.ts'
import { bodyText } from '../choice.ts'
import { stateProperty } from '../invariants/stateProperty.ts'
import type { Parameter, ProtocolDefinition } from '../model.ts'
import { checkDefinition, checkRoles } from './checkDefinition.ts'
import type { ShortDefinition } from './shortDefinition.ts'

/**
 * Any other definition has the long form, without the short form's defaults and errors. A misspelled
 * `invariants` or `eventually` counts too, so that it is reported.
 */
export function isShort(definition: { readonly roles?: unknown; readonly strict?: unknown }): boolean {
  const namesPredicates = (field: string): boolean =>
    ['invariants', 'eventually'].some((known) => editDistance(field, known, true) <= 2)
  return (
    isRecord(definition.roles) ||
    definition.strict !== undefined ||
    Object.keys(definition).some(namesPredicates)
  )
}

/** Throws `TypeError` for a field that is misspelled or has the wrong form. */
export function expandDefinition(short: ShortDefinition): ProtocolDefinition {
  checkDefinition(short)
  const { roles: given, params, requests, properties = [], invariants, eventually, ...fields } = short
  const roles = typeof given === 'function' ? given : () => given
  const nodes = roles(short.rules ?? {})
  checkRoles(short, nodes)
  const isStrict = short.strict ?? (invariants !== undefined || eventually !== undefined)
  const propertiesOf = (kind: 'always' | 'afterRepair', predicates: ShortDefinition['invariants'] = {}) =>
    Object.entries(predicates).map(([name, holds]) => stateProperty(kind, { name, holds, isStrict }))
  return {
    label: bodyText,
    ...fields,
    cluster: short.cluster ?? Object.keys(nodes),
    roles,
    params: mapValues(params, parameterOf),
    requests: mapValues(requests, (request) => ({ fields: {}, says: '', ...request })),
    properties: [
      ...properties,
      ...propertiesOf('always', invariants),
      ...propertiesOf('afterRepair', eventually),
    ],
    ...((isStrict || short.strict === false) && { strict: isStrict }),
  }
}

function parameterOf(given: NonNullable<ShortDefinition['params']>[string]): Parameter {
  const isBare = typeof given !== 'object' || given === null || !('default' in given)
  return isBare ? { default: given, says: '' } : { says: '', ...given }
}

function mapValues<From, To>(
  record: { readonly [name: string]: From } | undefined,
  change: (value: From) => To,
): { readonly [name: string]: To } {
  return Object.fromEntries(Object.entries(record ?? {}).map(([name, value]) => [name, change(value)]))
}
