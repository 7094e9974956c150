/** The environment of a running script. */
import type { RawReply } from '../commandTable.ts'
import { enforceLimit } from '../limits.ts'
import type { LuaValue } from './values.ts'

export interface ScriptHost {
  call(command: readonly string[]): RawReply
  noteComparison(left: number, right: number): void
  chooseByVersion(current: string, old: string): string
}

export interface Frame {
  readonly host: ScriptHost
  /** The values of the variables, at the positions that their names have in the `Scope`. */
  readonly slots: LuaValue[]
  steps: number
}

/** The visible variables, in the order of their declaration. */
export type Scope = readonly string[]

export const GLOBALS: Scope = ['KEYS', 'ARGV']

/** Throws a `Refusal` once the script has taken too many steps, so that an endless loop can't hang the search. */
export function countStep(frame: Frame): void {
  enforceLimit('steps', ++frame.steps)
}
