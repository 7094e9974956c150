/** The jobs that a mutation thread executes, and their results. They are plain data. */

import type { Sources } from '../../../host/protocolLoader/compiledModule.ts'
import type { ProtocolCode } from '../../../host/protocolLoader/sourcePlatform.ts'
import type { Baseline, Change, Scenario, Trial } from './trial.ts'

/** The input of a thread: the built-in protocols, their probed versions, and the instructor's protocols. */
export interface MutationStart {
  readonly sources: Sources
  readonly probed: Sources
  readonly guests: readonly ProtocolCode[]
}

/** The code to run instead of the correct protocols. */
export interface Patch {
  readonly sources?: Sources
  readonly guests?: readonly ProtocolCode[]
  /** A faulty variant that becomes the protocol's default rule. */
  readonly variant?: { readonly protocol: string; readonly rule: string; readonly name: string }
}

/** One entry of a protocol's `tolerates`. */
export interface ToleranceId {
  readonly protocol: string
  readonly index: number
}

export interface Jobs {
  readonly files: {
    readonly input: null
    readonly result: { readonly [protocol: string]: readonly string[] }
  }
  readonly baseline: { readonly input: Scenario; readonly result: Baseline }
  readonly trial: {
    readonly input: { readonly patch: Patch; readonly trial: Trial }
    readonly result: Change | null
  }
  readonly fuzzBaseline: {
    readonly input: ToleranceId
    readonly result: Pick<Baseline, 'reached' | 'problem'> & { readonly seeds: number }
  }
  readonly fuzz: {
    readonly input: ToleranceId & { readonly patch: Patch; readonly seeds: number }
    readonly result: Change | null
  }
}

export type Job = {
  [Kind in keyof Jobs]: { readonly kind: Kind; readonly input: Jobs[Kind]['input'] }
}[keyof Jobs]

/** Executes a job. Rejects with `ThreadLost` if the job exceeds a time or memory limit. */
export type RunJob = <Kind extends keyof Jobs>(
  kind: Kind,
  input: Jobs[Kind]['input'],
) => Promise<Jobs[Kind]['result']>

export class ThreadLost extends Error {
  override readonly name = 'ThreadLost'
}

/** The name of the probe that a call to a rule triggers. */
export function ruleProbe(protocol: string, rule: string): string {
  return `${protocol}:rule.${rule}`
}
