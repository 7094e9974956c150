/** Replacements for the parts of the library that a protocol's nodes may use but an answer can't import. */
import { EMPTY_TEXT } from '../../../../src/base/emptyText.ts'

/** The source of a module. A declaration is copied into a solution only if the nodes need it. */
export const STAND_INS = `import type { Context, Json } from 'splitbrain'

/** Pairs the rules of a protocol with the nodes that follow them. */
export function defineProtocol<Nodes, Rules = object>(protocol: {
  readonly rules?: Rules
  readonly requests?: object
  roles(rules: Rules): Nodes
}) {
  return { rules: {} as Rules, ...protocol }
}

export const rulesOf = <Rules>(protocol: { readonly rules: Rules }): Rules => protocol.rules

export type RulesOf<Of extends { readonly rules: unknown }> = Of['rules']

export type AnyConfig = { readonly [name: string]: Json }

export type NodeIdentity<Config> = Pick<Context<Config>, 'self' | 'peers' | 'config'>

export type NodePicture = { readonly [field: string]: unknown }

export type ClientSignature = { readonly by: string; readonly signature: string }

export interface AnyNode {
  start(ctx: Context): unknown
  readonly on: { readonly [type: string]: unknown }
  readonly timers?: { readonly [timer: string]: unknown }
}

export const EMPTY_TEXT = '${EMPTY_TEXT}'

/** Compares strings by code unit, so that the order doesn't depend on the locale. */
export const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Serializes a JSON value. The result doesn't depend on the order of its keys. */
export function canonicalText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined'
  if (Array.isArray(value)) return \`[\${value.map(canonicalText).join(',')}]\`
  const entries = Object.entries(value).sort(([a], [b]) => byText(a, b))
  return \`{\${entries.map(([key, item]) => \`\${JSON.stringify(key)}:\${canonicalText(item)}\`).join(',')}}\`
}

/** Returns whether two JSON values are equal. */
export const sameCanonical = (a: unknown, b: unknown): boolean => canonicalText(a) === canonicalText(b)

/** Returns the record's own property \`name\`, or undefined if it is missing or inherited. */
export function ownValue<T>(record: { readonly [name: string]: T }, name: string): T | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined
}
`
