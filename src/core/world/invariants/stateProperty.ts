/** Turns a predicate over the nodes' states into an ordinary property, whose fold is a mirror of those states. */
import { canonicalText, type Value } from '../../base/canonical.ts'
import { data, joined, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { type AnyProperty, type Cluster, type Judge, type Obligation, property } from '../property.ts'
import { evaluate } from './evaluate.ts'
import { type Mirror, type Read, type Reading, valueAt } from './mirror.ts'
import type { Predicate } from './predicate.ts'
import { PredicateArguments } from './predicateArguments.ts'

interface NamedPredicate {
  readonly name: string
  readonly holds: Predicate
  readonly isStrict: boolean
}

/** An invariant is judged `always`, and an entry of `eventually` is judged `afterRepair`. */
export function stateProperty(kind: 'always' | 'afterRepair', predicate: NamedPredicate): AnyProperty {
  const { name } = predicate
  const readings = new WeakMap<Mirror, Reading>()
  const args = new WeakMap<Cluster, PredicateArguments>()
  const readState = (mirror: Mirror, cluster: Cluster): Reading => {
    if (!args.has(cluster)) args.set(cluster, new PredicateArguments(cluster, predicate.isStrict))
    if (!readings.has(mirror))
      readings.set(mirror, evaluate(name, predicate.holds, args.get(cluster)!, mirror))
    return readings.get(mirror)!
  }
  const broken = (mirror: Mirror, cluster: Cluster): string | null => {
    const { holds, down, reads } = readState(mirror, cluster)
    return holds || down !== null ? null : describe(reads, mirror).text
  }
  const open = (mirror: Mirror, cluster: Cluster): readonly Obligation[] => {
    const { holds, down, reads } = readState(mirror, cluster)
    if (holds && down === null) return []
    const why = down === null ? describe(reads, mirror) : sentence`${data(down)} is down`
    return [{ node: down ?? reads.at(-1)!.node, what: name, why: why.text, state: 'stuck' }]
  }
  const judge: Judge<Mirror> = kind === 'always' ? { kind, broken } : { kind, open }
  // The engine updates the mirror itself, so that no other property can observe a node's state.
  return { ...property<Mirror>({ name, first: {}, see: (mirror) => mirror, judge }), readState }
}

/** Lists only what was read, because a search reuses the result for all states that agree on that. */
function describe(reads: readonly Read[], mirror: Mirror): LocalizableText {
  const values = reads.filter(({ kind }) => kind !== 'shape')
  if (values.length === 0) return sentence`it is false, although it reads no field of any node`
  const parts = [...Map.groupBy(values, ({ node }) => node)].flatMap(([node, own]) =>
    describeNode(node, own, mirror),
  )
  return joined(parts, '; ')
}

function describeNode(node: string, reads: readonly Read[], mirror: Mirror): LocalizableText[] {
  const { state, disk } = mirror[node]!
  const fields = reads.flatMap((read) =>
    read.kind === 'field' ? [[read.field, valueAt(read, mirror[node]!)]] : [],
  )
  const has = (kind: Read['kind']): boolean => reads.some((read) => read.kind === kind)
  const memory: Value = has('state') ? state : Object.fromEntries(fields)
  return [
    ...(has('state') || has('field') ? [sentence`the state of ${data(node)} has ${valueText(memory)}`] : []),
    ...(has('disk') ? [sentence`the disk of ${data(node)} has ${valueText(disk)}`] : []),
  ]
}

/** Formats a value as it would be written in code, such as `{active: 1, plans: [1, 2]}`. */
function valueText(value: Value): LocalizableText {
  const text = canonicalText(value).replace(/"(\w+)":|"(?:[^"\\]|\\.)*"|[,:]/g, (token, key?: string) => {
    if (key !== undefined) return `${key}: `
    return token.length === 1 ? `${token} ` : token
  })
  return data(text)
}
