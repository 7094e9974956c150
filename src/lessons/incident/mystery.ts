/** Defines a generated incident as plain data: the evidence that a learner sees, and the truth behind it. */
import { hashText } from '../../core/base/random.ts'
import type { Change } from '../format/incident/incident.ts'
import type { FaultSchedule } from './faultSchedule.ts'

export interface Evidence {
  readonly id: string
  readonly title: string
  readonly ticket: string
  readonly logs: readonly { readonly node: string; readonly lines: readonly LogLine[] }[]
  /** Suspects are called A, B and so on, and fixes 1, 2 and so on. Each seed shuffles both. */
  readonly suspects: readonly string[]
  readonly fixes: readonly string[]
}

export interface LogLine {
  /** Names the line in an alibi, such as `billing:418`. A log is an excerpt, so it doesn't start at 1. */
  readonly place: string
  /** The reading of the node's own clock. */
  readonly time: string
  readonly text: string
}

export interface Truth {
  /** In the order of the evidence. */
  readonly suspects: readonly Change[]
  readonly fixes: readonly Change[]
  /** The index of the guilty suspect. */
  readonly cause: number
  /** For each suspect, the places of its alibis, grouped by step, with the plainest first. */
  readonly alibis: readonly (readonly (readonly string[])[])[]
  /** For each suspect and each of its alibis, a sentence on what would have happened instead. */
  readonly instead: readonly { readonly [place: string]: string }[]
  /** The places of the lines that each step of the night wrote. */
  readonly steps: readonly (readonly string[])[]
  /** The event of each of those steps, in words. */
  readonly triggers: readonly string[]
  readonly schedule: FaultSchedule
  /** The part of the symptom that the ticket names. */
  readonly victim: string
}

export interface Mystery {
  readonly evidence: Evidence
  readonly truth: Truth
}

export interface FixOutcome {
  /** Whether the symptom is gone when the night's traffic and faults are repeated. */
  readonly survivesNight: boolean
  /** The verdict of the search. */
  readonly verdict: 'held' | 'broken' | 'gaveUp'
}

export const RESTART_LINE = 'process started'
export const LETTERS = 'ABCDE'
export const MAX_SEED = 999_999_999

/** Identifies the logs, so that saved answers are never applied to a night that a new version has changed. */
export function editionOf({ logs, suspects, fixes }: Evidence): string {
  return hashText(JSON.stringify([logs, suspects.length, fixes.length])).toString(36)
}

export function isAlibi({ alibis }: Truth, suspect: number, place: string | undefined): boolean {
  return alibis[suspect]!.some((places) => places.includes(place ?? ''))
}

export function isCure({ survivesNight, verdict }: FixOutcome): boolean {
  return survivesNight && verdict === 'held'
}
