/** Names the anomaly that a dependency cycle represents and explains each of its edges. */
import { CLASSES, type CycleClass, FORBIDDEN } from './cycles.ts'
import type { DirectAnomaly, Order, Version } from './evidence.ts'
import { type Edge, externalOrderOf } from './graph.ts'
import type { Kind, Level } from './levels.ts'
import { bareText, formatKeyValue, type Transaction, type TransactionModel } from './transaction.ts'

/** An edge of a cycle, with an explanation. */
export interface CycleStep {
  readonly from: Transaction
  readonly to: Transaction
  readonly kind: Kind
  /** The key involved, or null for a process or real-time edge. */
  readonly key: string | null
  /** The reason that `from` precedes `to`. */
  readonly why: string
}

export interface NamedCycle {
  /** The anomaly's code in Adya's thesis and Elle, such as `G-single` or `G2-item-realtime`. */
  readonly code: string
  /** The common name, such as `read skew`, `write skew` or `long fork`. */
  readonly called: string
  readonly steps: readonly CycleStep[]
  /**
   * Whether the cycle relies on a write order that was not observed but inferred, because the opposite order
   * also creates a cycle (possibly of another class).
   */
  readonly forced: boolean
}

/** The common names of the anomalies that involve no cycle. */
export const FAULT_NAMES: { readonly [code in DirectAnomaly['code']]: string } = {
  G1a: 'aborted read',
  G1b: 'intermediate read',
  internal: 'a transaction that contradicts itself',
  unwritten: 'a read of a value that was never written',
  'duplicate-elements': 'an append that took effect twice',
  'incompatible-order': 'reads that imply incompatible append orders',
}

/** Names and explains a cycle. `transactions` is the list that the edges index into. */
export function nameCycle(
  edges: readonly Edge[],
  code: CycleClass['code'],
  transactions: readonly Transaction[],
  model: TransactionModel,
): NamedCycle {
  const external =
    SUFFIXES.find((suffix) => edges.some((edge) => `-${externalOrderOf(edge)}` === suffix)) ?? ''
  return {
    code: `${code}${external}`,
    called: external === '' ? commonName(edges, code) : commonNameWithExternal(edges, code),
    steps: edges.map((edge) => ({
      from: transactions[edge.from]!,
      to: transactions[edge.to]!,
      kind: edge.kind,
      key: edge.order?.later.key ?? edge.version?.key ?? null,
      why: explainEdge(edge, transactions, model),
    })),
    forced: edges.some(({ order }) => order?.known === 'forced'),
  }
}

/** The code suffixes for cycles that depend on real-time or process order, strongest first. */
const SUFFIXES = ['-realtime', '-process']

/**
 * Returns the strongest name that is justified when we know that one of `cycles` exists, but not which one.
 * The name combines the least severe of their classes with the strongest suffix that any of them needs. If a
 * cycle is `forced`, or the write order is only `likely`, the least severe class that the level forbids is
 * used instead.
 */
export function nameOfAny(
  cycles: readonly NamedCycle[],
  { rw, order }: Level,
  likely: boolean,
): Pick<NamedCycle, 'code' | 'called'> {
  const classIndex = ({ code }: NamedCycle) => CLASSES.findIndex((one) => code.startsWith(one.code))
  const mildest = cycles.reduce((a, b) => (classIndex(b) > classIndex(a) ? b : a))
  const uncertain = likely || cycles.some(({ forced }) => forced)
  const baseCode = uncertain ? FORBIDDEN[rw].code : CLASSES[classIndex(mildest)]!.code
  const needed = SUFFIXES.find((suffix) => cycles.some(({ code }) => code.endsWith(suffix))) ?? ''
  const code = `${baseCode}${uncertain && order !== null ? `-${order}` : needed}`
  const allSame = cycles.every((cycle) => cycle.code === code && cycle.called === mildest.called)
  return { code, called: allSame ? mildest.called : genericName(baseCode) }
}

function genericName(code: CycleClass['code']): string {
  if (code === 'G-single') return 'single anti-dependency cycle'
  return code === 'G-nonadjacent' ? 'non-adjacent anti-dependency cycle' : 'anti-dependency cycle'
}

function commonName(edges: readonly Edge[], code: CycleClass['code']): string {
  const rw = edges.filter(({ kind }) => kind === 'rw')
  const keys = new Set(rw.map(({ order }) => order!.later.key))
  switch (code) {
    case 'G0':
      return 'write cycle'
    case 'G1c':
      return 'circular information flow'
    case 'G-single':
      if (isLostUpdate(edges)) return 'lost update'
      return edges.some(({ kind }) => kind === 'wr') ? 'read skew' : 'single anti-dependency cycle'
    case 'G-nonadjacent':
      return rw.length === 2 && keys.size === 2 && isFork(edges)
        ? 'long fork'
        : 'non-adjacent anti-dependency cycle'
    case 'G2-item':
      if (isLostUpdate(edges)) return 'lost update'
      return edges.length === 2 && rw.length === 2 && keys.size === 2 ? 'write skew' : 'anti-dependency cycle'
  }
}

/** Returns whether two transactions wrote the same key and at least one missed the other's write. */
function isLostUpdate(edges: readonly Edge[]): boolean {
  const keys = new Set(edges.map(({ order, version }) => (order?.later ?? version)!.key))
  return edges.length === 2 && keys.size === 1 && edges.every(({ kind }) => kind !== 'wr')
}

/** Returns whether every `rw` edge directly follows a `wr` edge, as in a long fork. */
function isFork(edges: readonly Edge[]): boolean {
  return edges.every(({ kind }, i) => kind !== 'rw' || edges.at(i - 1)!.kind === 'wr')
}

function commonNameWithExternal(edges: readonly Edge[], code: CycleClass['code']): string {
  if (code === 'G-single' && edges.length === 2)
    return edges.some(({ kind }) => kind === 'wr') ? 'read skew' : 'stale read'
  return { G0: 'write cycle', G1c: 'circular information flow' }[code as string] ?? 'anti-dependency cycle'
}

function explainEdge(edge: Edge, transactions: readonly Transaction[], model: TransactionModel): string {
  const [from, to] = [transactions[edge.from]!.name, transactions[edge.to]!.name]
  switch (edge.kind) {
    case 'wr':
      return model === 'list-append'
        ? `${to} read key ${edge.version!.key} with ${bareText(edge.version!.value)}, which ${from} appended`
        : `${to} read ${versionText(edge.version!)}, which ${from} wrote`
    case 'rw':
      return model === 'list-append'
        ? `${from} read key ${edge.order!.later.key} without ${bareText(edge.order!.later.value)}, which ${to} appended`
        : `${from} read ${versionText(edge.order!.earlier)}, and ${to} wrote ${versionText(edge.order!.later)} after that${knownText(edge.order!)}`
    case 'ww':
      return model === 'list-append'
        ? `${from} appended ${bareText(edge.order!.earlier.value)} to key ${edge.order!.later.key} before ${to} appended ${bareText(edge.order!.later.value)}${knownText(edge.order!)}`
        : `${from} wrote ${versionText(edge.order!.earlier)} before ${to} wrote ${versionText(edge.order!.later)}${knownText(edge.order!)}`
    case 'process':
      return `${from} completed before the same client started ${to}`
    case 'realtime':
      return `${from} was answered before ${to} was asked`
  }
}

function versionText({ key, value }: Version): string {
  return formatKeyValue(key, value)
}

/** Explains how the order of two writes was established, unless it is obvious. */
function knownText({ known, earlier }: Order): string {
  if (earlier.writer < 0) return ''
  switch (known) {
    case 'list':
    case 'read':
    case 'own':
      return ''
    case 'process':
      return ' (the same client, in this order)'
    case 'realtime':
      return ' (one completed before the other started)'
    case 'assumed':
      return ' (assumed)'
    case 'forced':
      return ' (the other way round would close a cycle as well)'
  }
}
