/** The messages between the program and the process that runs checks on real servers. */
import type { Check } from '../../../core/app/check/readCheck.ts'
import type { AppResult, AppVerdict } from '../../../core/base/app/appResult.ts'
import type { Race } from '../../../core/base/app/race.ts'
import type { CheckSource } from './compileForNode.ts'

export type RealRequest =
  | { readonly kind: 'open'; readonly source: CheckSource }
  /** Runs a check of the source that was opened last. `hint` is the simulation's counterexample. */
  | { readonly kind: 'run'; readonly name: string; readonly hint: Race | null }

export type RealReply =
  | { readonly kind: 'opened'; readonly checks: readonly Check[] }
  | { readonly kind: 'result'; readonly result: AppResult }
  | { readonly kind: 'progress'; readonly schedules: number }
  /** Sent twice a second, unless the application is stuck in a loop. */
  | { readonly kind: 'heartbeat' }
  | { readonly kind: 'machineProblem'; readonly message: string; readonly next: string }
  | (AppVerdict & { readonly kind: 'error' })
