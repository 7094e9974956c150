/** Defines the types for an exercise and for the report produced by checking an answer. */

import type { Bound } from '../../core/base/verdict.ts'
import type { View } from '../../core/base/views/view.ts'
import type { AnswerSource } from '../../host/sandbox/answerSource.ts'
import type { Cost, Coverage, Effort, ScenarioResult, Warning } from '../../library/kit/checkFacts.ts'
import type { StepList } from '../../library/kit/failure/listSteps.ts'
import type { Walkthrough } from '../../library/kit/failure/walkthrough.ts'
import type { SurvivedRun } from '../../library/kit/survivedRun.ts'

export interface Exercise {
  /** The name used in commands, such as `two-phase-commit`. */
  readonly id: string
  readonly number: string
  /** Set for a stage of the final project. The stages share one starter and one answer. */
  readonly stage?: number
  /** Set if the answer is a piece of an application, which the stages in `hidden/stages.ts` check. */
  readonly kind?: 'app'
  readonly title: string
  /** The id of the exercise's lesson. */
  readonly lesson: string
  /** The author's estimate of the time needed. `exerciseMinutes` computes one if there is none. */
  readonly minutes?: number
  readonly folder: string
  /** The task in Markdown. */
  readonly task: string
  /** A translated task whose headings also have the anchors of the original, for the website. */
  readonly linkableTask?: string
  /** A stage's texts with their placeholders. Its own `task` and `checks` are filled for TypeScript. */
  readonly templates?: {
    readonly task: string
    readonly hints: { readonly [check: string]: readonly string[] }
  }
  /** What to make work first: the task's `firstGoal`, or else what its first check expects. */
  readonly firstGoal?: string
  /** Sentences describing what passing the checks does not prove. */
  readonly notShown: readonly string[]
  /** The hidden checks, in execution order. */
  readonly checks: readonly CheckInfo[]
  /** The checks in `hidden/private.test.ts`, if there are any. Learners never see or run them. */
  readonly privateChecks?: readonly CheckInfo[]
  /**
   * The file names of the answers that must fail, such as `no-sync.ts`. Entries in `hidden/wrong.md` are
   * listed as if they were files. Empty in the published package.
   */
  readonly wrong: readonly string[]
  /** Like `wrong`, but for the answers that must pass, including the entries in `hidden/right.md`. */
  readonly right: readonly string[]
  /** The file names of the starter scenarios. */
  readonly scenarios: readonly string[]
  /** A one-sentence reason why the exercise doesn't support scenarios, or null if it does. */
  readonly noScenarios: string | null
  /** The id of an earlier exercise. A learner who has passed it can start from that answer. */
  readonly extends?: string
  /** Sentences that tell such a learner what to change in the earlier answer. */
  readonly changes?: readonly string[]
}

export interface CheckInfo {
  readonly name: string
  /** The check's level: 1 for a single message, 2 for a scenario, 3 for chaos, 4 for exhaustive search. */
  readonly rung: 1 | 2 | 3 | 4
  readonly points: number
  readonly hints: readonly string[]
  /** The heading of the lesson section that this check relates to, or null. */
  readonly section: string | null
  /** The solution's cost in this check, shown next to the answer's cost. Null if cost is irrelevant. */
  readonly reference: ReferenceCost | null
  /** Set if a failure of this check is shown before the others. */
  readonly isHappyPath?: true
  /** Set if `new exercise` wrote the check, which then needs no wrong answer. */
  readonly isGenerated?: true
  /** Set for a check in `hidden/private.test.ts`. */
  readonly isPrivate?: true
}

export interface ReferenceCost extends Cost {
  /** A one-sentence breakdown of the messages and fsyncs. */
  readonly how: string
}

export interface CheckResult extends CheckInfo {
  readonly verdict: 'passed' | 'failed' | 'gaveUp' | 'error' | 'skipped'
  readonly earned: number
  /** A one-sentence description of the expected behavior, or null if the check passed. */
  readonly expected: string | null
  /** A one-sentence description of the actual behavior, or null if the check passed. */
  readonly happened: string | null
  /** A one-sentence explanation of why that behavior is wrong, or null if the check passed. */
  readonly why: string | null
  /** The `why` of the check's `meta`, if the failure had no reason of its own. */
  readonly generalWhy?: string
  /** The shortest counterexample found, with its length, replay token and diagram. */
  readonly trace: {
    readonly steps: number
    readonly token: string
    readonly picture: View
    /** The step that went wrong, counted from 1. Missing if the trace has no steps. */
    readonly wrongStep?: number | undefined
    /** A step that the text refers to, which is never folded. */
    readonly namedStep?: number | undefined
    /** The last few different steps that ran the answer, which are never folded either. */
    readonly listed?: StepList | undefined
  } | null
  /** In an application exercise, the picture of the counterexample. It has no token, so `trace` is null. */
  readonly race?: View
  /** The state changes and executed code of the trace's steps. Only the first failure has them, except in grading. */
  readonly scene?: Walkthrough & { readonly source: AnswerSource }
  /** The most eventful run of a passed check. Left out in grading. */
  readonly survived?: SurvivedRun
  /** How much a passed check tried. Left out in grading. */
  readonly effort?: Effort
  /** A violation beyond what the task requires, which doesn't affect the verdict. Left out in grading. */
  readonly warning?: Warning
  /** The `atRest` properties that the check passed without judging, because the nodes never came to rest. */
  readonly unjudged?: readonly string[]
  /** The extent of the search or simulation, such as `all 41,302 worlds up to depth 14`. */
  readonly bound: string | null
  /** The same as data, for each search or simulation. */
  readonly bounds?: readonly Bound[]
  /** The answer's cost, if the check passed and has a `reference`. */
  readonly cost: Cost | null
  /** The location of the error in the answer, such as `start.ts:31`, if known. */
  readonly place: string | null
  /** The first lines that the answer wrote with `console.log` during this check. */
  readonly log: readonly string[]
  /** The hint for this particular failure, if there is one. It is also the first element of `hints`. */
  readonly ruleHint?: string
  /** The beginning of the line of the lesson's algorithm card that the answer didn't follow. */
  readonly card?: string
  /** A sentence that says what is wrong with the wrong step, if the failure shows only later. */
  readonly cause?: string
  /** The rules of the task that the check tests, if it names any. */
  readonly coverage?: Coverage
  /** Set if the check may have failed only because the collections in the answer's state were sorted. */
  readonly dependsOnOrder?: true
}

/** The lines around a compile error, which is at `line` and `column`. Left out in grading. */
export interface ProblemSource {
  /** The number of the first of `lines`. */
  readonly first: number
  readonly lines: readonly string[]
  readonly line: number
  readonly column: number
}

export interface CheckReport {
  readonly exercise: string
  readonly verdict: 'passed' | 'failed' | 'gaveUp' | 'error'
  /** Non-null if no check could run, for example because the answer is unreadable or doesn't compile. */
  readonly problem: {
    readonly message: string
    readonly place: string | null
    readonly next: string
    readonly source?: ProblemSource
  } | null
  readonly checks: readonly CheckResult[]
  /** Set if these are the results of a second pass, in which the answer's state kept its insertion order. */
  readonly keepsOrder?: true
  /** With `keepsOrder`, the checks whose failure in the first pass led to the second. */
  readonly retested?: readonly string[]
  /** The results of the learner's scenarios, if the caller requested them. */
  readonly scenarios: readonly ScenarioResult[]
  /** The answer's type errors, which don't affect the verdict. */
  readonly types: readonly { readonly place: string; readonly message: string }[]
  readonly seed: number
  readonly ms: number
  /** The hash of the store that a stage checked, if the caller asked for it and no file changed meanwhile. */
  readonly codeHash?: string
  /** How a stage's deep check ended, if the store passed its ordinary checks. */
  readonly deep?: 'finished' | 'stopped'
}
