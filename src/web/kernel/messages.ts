/** The plain data that a lesson's page and its kernel exchange. Each request gets one answer, in order. */

import type { SourceLine } from '../../core/base/sourceLine.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import type { Progress } from '../../core/scenario/session.ts'
import type { EditedProtocol, Sources } from '../../host/protocolLoader/compiledModule.ts'
import type { ProtocolCode } from '../../host/protocolLoader/sourcePlatform.ts'
import type { Setting } from '../../lessons/format/figure/controls.ts'
import type { Incident } from '../../lessons/format/incident/incident.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import type { IncidentEngine } from '../../lessons/incident/incidentEngine.ts'
import type { Mystery } from '../../lessons/incident/mystery.ts'
import type { CellRun } from '../../lessons/run/cellChanges.ts'
import type { FirstEdit } from '../../lessons/run/firstEdits.ts'
import type { Puzzle, PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'
import type { SavedResults } from '../../lessons/run/savedResults.ts'
import type { SiteSources } from '../../teaching/export/index.ts'
import type { PlayerReply, PlayerRequest } from '../player/messages.ts'

export type ChangedCells = SavedResults['changed']

export interface Setup {
  /** Null for a kernel that only drives the player. */
  readonly lesson: Lesson | null
  readonly protocols: readonly ProtocolCode[]
  /** The packed compiler, for TypeScript cells and edited protocols. It can't be added later. */
  readonly compiler: string | null
  readonly edited: EditedProtocol | null
}

export interface CellRequest {
  readonly id: string
  readonly changed: ChangedCells
  /** The values of the cell's controls. Default: the cell as written. */
  readonly setting?: Setting | undefined
}

/** Each job takes one argument. */
export type JobsOf<All> = { [Job in keyof All]: (argument: never) => unknown }

/** The jobs of the ordinary kernel. */
export interface Jobs {
  setup(setup: Setup): Promise<void>
  sources(sources: SiteSources): void
  /** Runs a cell, after the cells that it continues. */
  cell(request: CellRequest): Promise<CellResult>
  /** Plays `lines` from the start of a challenge. */
  challenge(request: {
    readonly id: string
    readonly puzzle: Puzzle
    readonly lines: readonly string[]
  }): PuzzlePosition
  incident(request: {
    readonly incident: Incident
    readonly seed: number
    readonly job: IncidentJob
    readonly values: readonly unknown[]
  }): unknown
  /** Returns the files of a built-in protocol, starting with the one that defines it. */
  files(protocol: string): Sources
  /** Suggests what to break in a built-in protocol, beginning with the code that the lesson is about. */
  experiments(protocol: string): readonly Experiment[]
  /** Compiles an edited protocol, which replaces the original in later jobs. */
  edit(version: Pick<EditedProtocol, 'name' | 'edits' | 'outdated'>): Promise<EditedProtocol>
  player(request: PlayerRequest): PlayerReply
}

export interface IncidentJobs extends Pick<IncidentEngine, 'reproduction' | 'position' | 'fix' | 'replay'> {
  generate(): Mystery
}

export type IncidentJob = keyof IncidentJobs

/** A suggested edit, with its place in the original code. */
export interface Experiment extends FirstEdit {
  readonly file: string
  readonly line: number
}

export interface CellResult extends CellRun {
  readonly run: null
  readonly figure: FigureRun
  /** The line of the cell's source that has failed, counting from 1. */
  readonly failedLine?: number | undefined
  readonly ms: number
}

export interface ToKernel {
  readonly job: string
  readonly argument: unknown
}

export type FromKernel =
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'answer'; readonly value: unknown }
  | { readonly kind: 'failure'; readonly message: string; readonly sourceLine: SourceLine | null }
