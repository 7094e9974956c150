/** Defines what the checks find out besides their verdicts: costs, coverage, and the results of scenarios. */

import type { View } from '../../core/base/views/view.ts'
import type { CommandEffect } from '../../core/scenario/session.ts'

/** The number of messages and fsyncs in a fault-free run. */
export interface Cost {
  readonly messages: number
  readonly syncs: number
}

/** The number of random runs that a check played, and of states that its searches visited. */
export interface Effort {
  readonly runs: number
  readonly states: number
  /** Set if the runs also tested the invariants of the answer's `inspect`. */
  readonly inspected?: boolean | undefined
  /** Set if they had shards, and that `inspect` reports them. */
  readonly reportsShards?: boolean | undefined
  /** The number of runs in which a shard moved. */
  readonly moved?: number | undefined
}

/** A violation under conditions that the task doesn't require an answer to handle. */
export interface Warning {
  /** Such as `on four servers`. */
  readonly conditions: string
  readonly happened: string
  /** The replay token of the trace, if it can be replayed. */
  readonly token: string | null
}

/** The parts of a task that a check covers. Rules are sentences of `task.md`. */
export interface Coverage {
  readonly quoted: readonly string[]
  /** The rules that applied in at least one run. */
  readonly tested: readonly string[]
  /** The message types that the answer handles but that a specification never delivered. */
  readonly undelivered: readonly string[]
  /** The number of specifications that the check ran. */
  readonly specifications: number
  /** The hints that a wrong answer can name: those of the specifications' rules, and of `hintFor`. */
  readonly hints: readonly {
    readonly name: string
    readonly hint: string
    readonly section?: string | undefined
    readonly card?: string | undefined
  }[]
}

/** A scenario file written by the learner. */
export interface ScenarioFile {
  readonly name: string
  readonly text: string
  /** The reason the file can't be run, if any. */
  readonly problem?: string
}

/** The result of one of the learner's scenarios. It doesn't affect the report's verdict. */
export interface ScenarioResult {
  /** The file name, such as `first.scenario`. */
  readonly file: string
  /**
   * The outcome. `invalid` means that a line is invalid, `gaveUp` that a search gave up, and `error` that the
   * scenario couldn't run to completion.
   */
  readonly verdict: 'passed' | 'failed' | 'gaveUp' | 'invalid' | 'error'
  /** The number of expectations that held. */
  readonly held: number
  /** The 1-based line at which the scenario stopped, or null if it ran to completion. */
  readonly line: number | null
  /** The 1-based column of the error in an invalid line. */
  readonly column: number | null
  /** The text of the line at which the scenario stopped. */
  readonly text: string | null
  /** The effect of that line. A line of recorded output `asserts`. */
  readonly effect?: CommandEffect
  /** A one-sentence description of the failure or the invalid line, or null if the scenario passed. */
  readonly happened: string | null
  /** The closest valid word, if the line is invalid. */
  readonly suggestion: string | null
  /** The location at which the answer threw, such as `start.ts:31:5`. */
  readonly place: string | null
  /** The output of commands such as `show state`. */
  readonly printed: readonly View[]
  /** The executed steps, or null if there were none. */
  readonly trace: { readonly steps: number; readonly picture: View } | null
  /** The first lines that the answer logged, each prefixed with its node, as in `rm1: asked`. */
  readonly log: readonly string[]
}
