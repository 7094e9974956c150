/** Defines the evidence that a history gives: each version's writer and readers, and the version order. */
import type { Json } from '../../base/canonical.ts'
import type { Transaction } from './transaction.ts'

/** A version of a key. `writer` and `readers` index `Evidence.transactions`. The initial writer is -1. */
export interface Version {
  readonly key: string
  readonly value: Json
  readonly writer: number
  readonly readers: number[]
}

/** A constraint that one version precedes another. */
export interface Order {
  readonly earlier: Version
  readonly later: Version
  /**
   * The source of the constraint: a list that contains both versions, a read of the earlier version by the
   * writer of the later one, a list that the earlier version's `own` writer read without the later one, process
   * order, real time, an assumption, or an inference from other constraints.
   */
  readonly known: 'list' | 'read' | 'own' | 'process' | 'realtime' | 'assumed' | 'forced'
}

export interface KeyEvidence {
  readonly key: string
  readonly first: Version
  readonly versions: readonly Version[]
  /**
   * The known version order, without the pairs implied by transitivity. A version that never appears as
   * `later` is only known to follow `first`.
   */
  readonly order: readonly Order[]
  /** The versions whose relative order is not fully determined by the reads. */
  readonly unordered: readonly Version[]
}

export interface Evidence {
  /** All acknowledged transactions, plus those of unknown outcome whose writes were observed. */
  readonly transactions: readonly Transaction[]
  readonly keys: readonly KeyEvidence[]
}

/** An anomaly that can be detected without ordering transactions. The codes follow Adya's thesis and Elle. */
export interface DirectAnomaly {
  readonly code: 'G1a' | 'G1b' | 'internal' | 'unwritten' | 'duplicate-elements' | 'incompatible-order'
  readonly why: string
  readonly witness: readonly Transaction[]
}

/** Thrown to stop collecting evidence when a fault is found or the history turns out to be ambiguous. */
export class EarlyExit extends Error {
  constructor(readonly reason: { readonly fault: DirectAnomaly } | { readonly ambiguity: string }) {
    super('fault' in reason ? reason.fault.why : reason.ambiguity)
  }
}

export function faultError(
  code: DirectAnomaly['code'],
  why: string,
  ...witness: readonly Transaction[]
): EarlyExit {
  return new EarlyExit({ fault: { code, why, witness } })
}
