/** Names the handlers, rules and other functions of a protocol, and resolves the names that learners type. */

import { handlersOf } from '../../core/node/step.ts'
import type { Origin } from '../../core/scenario/session.ts'
import type { Protocol } from '../../core/world/model.ts'
import { commentAbove, type SourceFunction } from './outline.ts'
import type { ProtocolSource } from './protocolSource.ts'

export interface NamedCode {
  /** `ROLE.on.TYPE`, `ROLE.timers.NAME`, `ROLE.start`, `rule.NAME`, or the name of a function's scope. */
  readonly name: string
  readonly kind: 'handler' | 'rule' | 'function'
  readonly code: SourceFunction
  readonly doc: string
}

/** Lists the handlers first, then the rules that are in effect, and then the remaining named functions. */
export function codeIndex(
  source: ProtocolSource,
  protocol: Protocol,
  { rules }: Pick<Origin, 'rules'>,
): NamedCode[] {
  const entry = (name: string, kind: NamedCode['kind'], code: SourceFunction | null): NamedCode[] =>
    code === null
      ? []
      : [{ name, kind, code, doc: code.doc || (kind === 'rule' ? ruleDoc(source, name) : '') }]
  const variants = new Map(rules.map(splitVariant))
  const main = [
    ...Object.entries(protocol.roles(protocol.rules)).flatMap(([role, node]) =>
      handlersOf(node).flatMap(([path]) => entry(`${role}.${path}`, 'handler', source.handler(role, path))),
    ),
    ...Object.keys(protocol.rules).flatMap((rule) =>
      entry(`rule.${rule}`, 'rule', source.rule(rule, variants.get(rule))),
    ),
  ]
  const listed = new Set([
    ...main.map(({ code }) => code),
    ...[...variants.keys()].map((rule) => source.rule(rule)),
  ])
  // A user's file may keep an unused node that is named like a role. Listings of built-in protocols are recorded.
  const isHidden = ({ name }: SourceFunction): boolean =>
    source.loaded === null &&
    main.some((one) => one.name === name && !one.code.text.join('').includes(`${name}(`))
  const others = source.functions.filter((code) => !code.isAnonymous && !listed.has(code) && !isHidden(code))
  return [...main, ...others.flatMap((code) => entry(code.name, 'function', code))]
}

/** Returns the comment on a rule's signature, which is usually in an interface. */
function ruleDoc({ files }: ProtocolSource, name: string): string {
  const rule = name.slice('rule.'.length)
  for (const text of Object.values(files)) {
    const rows = text.split('\n')
    const at = rows.findIndex((row, i) => row.startsWith(`  ${rule}(`) && rows[i - 1]?.endsWith('*/'))
    if (at >= 0) return commentAbove(rows, at + 1)
  }
  return ''
}

/** Splits `RULE=NAME` at the equals sign. */
export function splitVariant(text: string): readonly [rule: string, variant: string] {
  const at = text.indexOf('=')
  return [text.slice(0, at), text.slice(at + 1)]
}

/**
 * Returns the code that a name refers to. A role selects all its handlers. Any other name may leave out
 * leading and middle parts, so `vote` and `coordinator.vote` both find `coordinator.on.vote`.
 */
export function findCode(index: readonly NamedCode[], name: string): NamedCode[] {
  const group = index.filter((one) => one.kind !== 'function' && one.name.startsWith(`${name}.`))
  if (group.length > 0) return group
  const parts = name.split('.')
  const matches = ({ name: whole }: NamedCode): boolean => {
    const own = whole.split('.')
    let at = 0
    for (const part of own.slice(0, -1)) if (at < parts.length - 1 && part === parts[at]) at++
    return at === parts.length - 1 && own.at(-1) === parts.at(-1)
  }
  const exact = index.filter((one) => one.name === name)
  const named = exact.length > 0 ? exact : index.filter(matches)
  // The files may also hold the handlers of simpler protocols, which this one doesn't use.
  const isUnused = ({ kind, name: whole }: NamedCode): boolean =>
    kind === 'function' && /\.(?:on|timers)\.[^.]+$/.test(whole)
  const found = named.some(({ kind }) => kind === 'handler') ? named.filter((one) => !isUnused(one)) : named
  // A handler may extend the handler of a simpler protocol, which then holds most of the logic.
  const extended = found.flatMap(({ kind, name: whole, code }) => {
    const path = whole.slice(whole.indexOf('.'))
    if (kind !== 'handler' || !code.text.some((row) => row.includes(`${path}(`))) return []
    return index.filter((one) => one.kind === 'function' && one.name.endsWith(path))
  })
  return [...new Set([...found, ...extended])]
}
