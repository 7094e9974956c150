/** Rejects the fields of a short definition that are misspelled or have the wrong form. */

import { isRecord } from '../../base/collections.ts'
import { DESIGN_GAPS, quoteAccept } from '../../base/doubts.ts'
import { ownValue } from '../../base/ownValue.ts'
import { NODE_FIELDS } from '../../node/node.ts'
import { requireKnownFields, suggestion } from '../../node/strictData.ts'
import type { ProtocolDefinition } from '../model.ts'
import type { AnyRoles, ShortDefinition } from './shortDefinition.ts'

export const PROTOCOL_FIELDS = Object.keys({
  name: 0,
  source: 0,
  says: 0,
  cluster: 0,
  rules: 0,
  roles: 0,
  assign: 0,
  params: 0,
  requests: 0,
  properties: 0,
  invariants: 0,
  eventually: 0,
  strict: 0,
  tolerates: 0,
  accept: 0,
  load: 0,
  situations: 0,
  lies: 0,
  rounds: 0,
  timing: 0,
  wire: 0,
  tickMs: 0,
  corrupt: 0,
  refusals: 0,
  unchanged: 0,
  label: 0,
  view: 0,
  pictures: 0,
} satisfies Record<keyof ProtocolDefinition, 0>)

export function checkDefinition(definition: ShortDefinition): void {
  const { name, roles, cluster, strict, params = {}, requests = {} } = definition
  requireKnownFields(`the protocol ${name}`, definition, PROTOCOL_FIELDS)
  const requireForm = (field: string, isValid: boolean, example: string): void => {
    if (!isValid) throw new TypeError(`"${field}" of ${name} must look like this: ${example}`)
  }
  requireForm('roles', isRecord(roles) || typeof roles === 'function', 'roles: { server, client }')
  requireForm('cluster', cluster === undefined || Array.isArray(cluster), "cluster: ['server1', 'server2']")
  requireForm('strict', strict === undefined || typeof strict === 'boolean', 'strict: false')
  const { accept = [] } = definition
  const isKnown = Array.isArray(accept) && accept.every((gap) => DESIGN_GAPS.includes(gap))
  requireForm('accept', isKnown, quoteAccept(DESIGN_GAPS).text)
  requireForm('params', isRecord(params), 'params: { retries: 2 }')
  for (const [parameter, value] of Object.entries(params)) {
    if (!isRecord(value)) continue
    requireKnownFields(`the parameter ${parameter}`, value, ['default', 'says', 'isBound'])
    requireForm('params', 'default' in value, `params: { ${parameter}: { default: 2 } }`)
  }
  const requestExample = "requests: { put: { to: 'server', fields: { value: 1 } } }"
  requireForm('requests', isRecord(requests) && Object.values(requests).every(isRecord), requestExample)
  for (const [type, request] of Object.entries(requests)) {
    requireKnownFields(`the request ${type}`, request, ['to', 'fields', 'says', 'signed', 'inputs'])
    requireForm('requests', typeof request.to === 'string' && isRecord(request.fields ?? {}), requestExample)
  }
  for (const field of ['invariants', 'eventually'] as const) {
    const all = definition[field]
    const isValid = isRecord(all) && Object.values(all).every((one) => typeof one === 'function')
    requireForm(
      field,
      !(field in definition) || isValid,
      `${field}: { Positive: ({ server }) => server.count > 0 }`,
    )
  }
  checkPropertyNames(definition)
}

function checkPropertyNames({
  name,
  properties = [],
  invariants = {},
  eventually = {},
}: ShortDefinition): void {
  const own = [...Object.keys(invariants), ...Object.keys(eventually)]
  const all = [...properties.map((one) => one.name), ...own]
  for (const one of own) {
    if (all.indexOf(one) !== all.lastIndexOf(one))
      throw new TypeError(`${name} has two properties called ${one}`)
    // Commands split their arguments at spaces, and `NoThrow` is the verdict on a handler's error.
    if (!/^[^\s="#]+$/.test(one) || one === 'NoThrow')
      throw new TypeError(`a property of ${name} can't be called "${one}"; use one word, such as OneLeader`)
  }
}

/** Checks the nodes, and that each request has a receiver. */
export function checkRoles({ name, requests = {} }: ShortDefinition, roles: AnyRoles): void {
  for (const [role, node] of Object.entries(roles)) {
    if (typeof node?.start !== 'function' || !isRecord(node.on))
      throw new TypeError(`${name}: the role "${role}" is not a node: write defineNode({ ... })`)
    const { describe: _, withOwnHandlers: __, ...own } = node
    requireKnownFields(`the role ${role}`, own, NODE_FIELDS)
  }
  for (const [type, { to }] of Object.entries(requests)) {
    const node = ownValue(roles, to)
    if (node === undefined)
      throw new TypeError(
        `${name} has no role "${to}" for the request ${type}; ${suggestion(to, Object.keys(roles))}`,
      )
    const handled = Object.keys(node.on)
    if (!handled.includes(type))
      throw new TypeError(
        `the role ${to} has no handler for the request "${type}"; ${suggestion(type, handled)}`,
      )
  }
}
