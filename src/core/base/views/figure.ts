/** Defines the recording that a figure plays. It is plain data, and the same in every language. */

import type { Located } from '../sourceLine.ts'
import type { Part } from '../text/localizableText.ts'
import type { Bound, UntriedFault, Verdict } from '../verdict.ts'
import type { LitAlgorithm, LitLine } from './algorithm.ts'
import type { Scene } from './scene.ts'
import type { SpaceTime } from './spaceTime.ts'
import type { SpansPicture } from './statePicture.ts'
import type { TimelineView, View } from './view.ts'

export type FigurePicture = 'stage' | 'logs' | 'quorums' | 'lanes' | 'levels' | 'variables' | 'idea'

/** The recorded run of a cell, for one setting of its controls. */
export interface FigureRun {
  readonly picture: FigurePicture
  /** Scenes share their unchanged nodes and messages. */
  readonly scenes: readonly Scene[]
  /** `steps[0]` is the opening state, and the rest count from 1. Empty if the cell has no run to draw. */
  readonly steps: readonly FigureStep[]
  /** The index of the step to show first, and in print: the violation, the fork, or else the last step. */
  readonly rest: number
  /** The index of the step in which this run first differs from the one with a rule switched, or null. */
  readonly fork: number | null
  /** That other run's step. If it is set although `fork` is null, the runs part before the figure opens. */
  readonly twin?: FigureFork
  /** Set unless the controls are as written. `flips` is false only if the verdict is known to be the same. */
  readonly varied?: { readonly setting: readonly string[]; readonly flips: boolean }
  /** The verdicts of the cell's searches, with violations first. */
  readonly verdicts: readonly FigureVerdict[]
  /** The properties that the cell checks on this run, or that this run is a counterexample for. */
  readonly checks: readonly FigureCheck[]
  /**
   * Set if a search found no counterexample, so that the run is only an example: one without faults, or the
   * schedule of the counterexample that it has with one of its rules switched off. A `continued` one goes on with
   * timers that the search may not have allowed.
   */
  readonly example: 'faultFree' | 'sameSchedule' | 'continued' | null
  /** The whole run, if the picture is `lanes`. A scene's `timeMs` places the playhead. */
  readonly spans: SpansPicture | null
  /** Set if the stage is drawn as a space-time diagram instead of tiles. */
  readonly spaceTime?: SpaceTime
  /** The steps as a sequence diagram. A row is visible once its `step` is below the figure step's `at`. */
  readonly timeline: TimelineView | null
  /** The cell's other output, such as a table of costs or quoted code, which the picture doesn't replace. */
  readonly views: readonly View[]
  /** Set if the lesson has a card for the run's protocol. */
  readonly algorithm?: LitAlgorithm
  /** The node that ran each transaction, by its id, if the protocol reports that. */
  readonly owners?: { readonly [transaction: string]: string }
  /** Replays the run. */
  readonly token: string | null
  /** Why a command failed under this setting. The figure then shows the run up to that command. */
  readonly problem: string | null
  /** The errors that handlers threw in the figure's steps or in the cell's searches. */
  readonly thrown?: readonly Located[]
  /** The cell's commands that gave up or left something unjudged, and its errors, including those that no step shows. */
  readonly failures?: readonly RunFailure[]
  /** The words of the cell's `# Show:` and `# Draw:` that name nothing in this run. */
  readonly unknownItems?: readonly UnknownItem[]
}

export interface RunFailure {
  readonly kind:
    | 'gaveUp'
    | 'threw'
    | 'pictureThrew'
    | 'runsTooLong'
    | 'neverAtRest'
    | 'checkedEarly'
    | 'waitExpired'
  /** The limit that was reached, the error's message, or what was not judged or awaited in vain. May be empty. */
  readonly why: string
}

export interface Judged {
  readonly verdicts: readonly Pick<FigureVerdict, 'kind'>[]
  readonly checks: readonly Pick<FigureCheck, 'kind'>[]
}

/** Returns null for a run that judges nothing. */
export function worstVerdict({ verdicts, checks }: Judged): Verdict['kind'] | null {
  const kinds = [...verdicts, ...checks].map(({ kind }) => kind)
  return (['broken', 'gaveUp', 'held'] as const).find((kind) => kinds.includes(kind)) ?? null
}

export interface UnknownItem {
  readonly word: string
  /** The line of the lesson's file. */
  readonly line: number
  readonly isMessage: boolean
  /** Set if the word is in `# Draw:`, where it is a message type or a lane. */
  readonly isDrawn?: boolean
  /** The words that would be valid in its place. */
  readonly known: readonly string[]
}

export interface FigureStep {
  /** The scene in which the step ends. The scenes since the previous step's lead up to it. */
  readonly scene: number
  /** The number of the run's own steps that have been taken by then, which is where a reader takes over. */
  readonly at: number
  /** The English sentence that the author wrote for this step, or null to derive one from `facts`. */
  readonly written: string | null
  readonly facts: readonly Fact[]
  /** The lines of the figure's card that ran since the previous step, in the card's order. */
  readonly lit?: readonly LitLine[]
}

/** What happens at the fork if the control at index `control` has `value`. Without words, only hidden state differs. */
export interface FigureFork extends Pick<FigureStep, 'written' | 'facts'> {
  readonly control: number
  readonly value: string
}

/** Something that happened in a step. `node` is the subject of the clause, or empty for the network. */
export interface Fact {
  readonly node: string
  readonly verb: Verb
  readonly values: { readonly [name: string]: Part | readonly string[] }
}

/** The action of a choice. `world/stepWording.ts` has the phrases of each. */
export type ChoiceVerb =
  | 'asks'
  | 'receives'
  | 'loses'
  | 'duplicates'
  | 'delays'
  | 'corrupts'
  | 'fires'
  | 'crashes'
  | 'processCrashes'
  | 'losesDisk'
  | 'restarts'
  | 'pauses'
  | 'resumes'
  | 'turnsByzantine'
  | 'lies'
  | 'volunteers'
  | 'withholds'
  | 'jumps'
  | 'drifts'
  | 'partitions'
  | 'partitionsOneWay'
  | 'slows'
  | 'heals'
  | 'healsLinks'
  | 'arms'
  | 'repairs'
  | 'boots'
  | 'waits'

/** `draw/figure/narrate.ts` has the narration of each. */
export type Verb =
  | ChoiceVerb
  | 'hasAsked'
  | 'sends'
  | 'responds'
  | 'crashesUnsynced'
  | 'isDown'
  | 'becomes'
  | 'isNow'
  | 'becomesIn'
  | 'entersTerm'
  | 'discards'
  | 'appends'
  | 'commits'
  | 'sets'
  | 'changes'
  | 'changesNothing'
  | 'decidesCommit'
  | 'decidesAbort'
  | 'reports'
  | 'reportsFromDisk'
  | 'forgets'
  | 'unreachable'
  | 'throws'
  | 'starts'
  | 'continues'

export interface FigureVerdict {
  readonly kind: Verdict['kind']
  /** Several properties share a verdict if they hold within the same bound. */
  readonly properties: readonly FigureProperty[]
  readonly bound: Bound
  /** The length of the counterexample, or null if there is none or the author has grouped its steps. */
  readonly steps: number | null
  /** Why the property is violated, or which limit the search reached. */
  readonly why: string | null
  /** Whether the properties hold because a search reached one state that satisfies them. */
  readonly isReached: boolean
  /** Set if the properties apply only at rest, and the nodes never came to rest. */
  readonly neverAtRest?: true
  /** The faults that `bound` allows, but that never occurred. */
  readonly untried?: readonly UntriedFault[]
}

export interface FigureProperty {
  readonly name: string
  /** A one-sentence description of the property. */
  readonly says: string
}

export interface FigureCheck extends FigureProperty {
  readonly kind: Verdict['kind']
  /** Whether the property is about how the run ends, so that it says nothing about the steps before. */
  readonly isAboutEnd: boolean
  /** The index of the step from which the property is violated, or null. */
  readonly violatedAt: number | null
  readonly why: string | null
  /** Set if the property applies only at rest, and the run was still under way when it was checked. */
  readonly neverAtRest?: true
}
