/**
 * Reads and writes trace files. A trace file is a JSON document with everything needed to understand and
 * replay a failure.
 */

import * as v from 'valibot'
import { currentChoice } from '../../../migrations/traces/currentChoice.ts'
import { attempt } from '../../base/errors.ts'
import { anyObject } from '../../base/formats/schema.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { type Replayed, replay } from '../replay.ts'
import { firstDifference, stateHash } from './stateHash.ts'
import type { Story } from './token.ts'
import { withProgramRead, writtenProgram } from './token.ts'
import { invalidField, TRACE_FIELDS } from './traceSchema.ts'

const TRACE_SCHEMA = 1

export interface StoryInput extends Story {
  /** The property violated at the end, or null if the trace is only an illustration. */
  readonly property: string | null
  readonly why: string | null
  /** The timeline diagram, as plain text. */
  readonly timeline: string
}

/**
 * A saved trace. It includes a diagram for readers who don't have the program, and hashes that detect changes
 * to the program's behavior.
 */
export interface StoryFile extends StoryInput {
  readonly schemaVersion: typeof TRACE_SCHEMA
  /** The hashes of the initial state and of the state after each step. */
  readonly worlds: readonly string[]
}

/** Thrown for an invalid trace file. The message describes the problem in one sentence. */
export class StoryProblem extends Error {
  override readonly name = 'StoryProblem'
}

/**
 * Serializes a trace as deterministic JSON that ends in a newline. Throws `StoryProblem` if the trace does
 * not replay on `model` from `first`, so that every file is replayable when it is written.
 */
export function writeStory(input: StoryInput, model: Model, first: World): string {
  const { worlds, stopped } = replay(model, first, input.trace)
  if (stopped !== null)
    throw new StoryProblem(`This story stops at step ${stopped.step}: ${stopped.why}. It cannot be saved.`)
  const { rules, names, params, options, clients, property, why, timeline, trace } = input
  const file: StoryFile = {
    schemaVersion: TRACE_SCHEMA,
    program: writtenProgram(input),
    rules,
    names,
    params,
    options,
    ...(clients !== undefined && { clients }),
    property,
    why,
    timeline,
    trace,
    worlds: worlds.map(stateHash),
  }
  return `${JSON.stringify(file, null, 1)}\n`
}

/** Parses a trace file. Throws `StoryProblem` naming any field that is missing or has the wrong type. */
export function readStory(text: string): StoryFile {
  const file = parse(text)
  if (file['schemaVersion'] !== TRACE_SCHEMA)
    throw new StoryProblem(
      typeof file['schemaVersion'] === 'number'
        ? `This file uses schema ${file['schemaVersion']}; this program reads schema ${TRACE_SCHEMA}.`
        : 'This is not a story file: it has no "schemaVersion".',
    )
  const field = invalidField(FILE_FIELDS, file)
  if (field !== null)
    throw new StoryProblem(`This story is damaged: its field "${field}" is missing or invalid.`)
  const trace = file as unknown as StoryFile
  if (trace.worlds.length !== trace.trace.length + 1)
    throw new StoryProblem(
      `This story is damaged: it has ${trace.trace.length} steps, so "worlds" needs ${trace.trace.length + 1} hashes, not ${trace.worlds.length}.`,
    )
  return withProgramRead(trace)
}

export type Retold =
  | {
      readonly kind: 'told'
      readonly replayed: Replayed
      /**
       * The first step that is no longer possible or that leads to a different state, where 0 means the
       * initial state. Null if the program behaves exactly as recorded.
       */
      readonly changedAt: number | null
    }
  /** Returned only with `exact`, if the program no longer behaves as recorded. */
  | { readonly kind: 'refused'; readonly changedAt: number; readonly why: string }

/**
 * Replays a saved trace for as long as its choices are possible, for example to test a fix against the same
 * schedule. With `exact`, the replay is refused unless every step matches the recording.
 *
 * The program itself cannot be hashed reliably, because its source text depends on the bundler and omits the
 * code it calls. The file therefore records behavior, as a hash of each state (see `worldHash`). This detects
 * every change that affects this trace, but none that only other traces would reveal.
 */
export function replayTraceFile(
  trace: StoryFile,
  model: Model,
  first: World,
  options: { readonly exact?: boolean } = {},
): Retold {
  const replayed = replay(model, first, trace.trace, currentChoice)
  const at = firstDifference(trace.worlds, replayed.worlds)
  if (at === null) return { kind: 'told', replayed, changedAt: null }
  if (options.exact !== true) return { kind: 'told', replayed, changedAt: at }
  const location = at === 0 ? 'in the initial state' : `at step ${at}`
  const how =
    replayed.stopped !== null && replayed.stopped.step <= at
      ? replayed.stopped.why
      : 'the run no longer matches the recording'
  return {
    kind: 'refused',
    changedAt: at,
    why: `${trace.program} has changed since this story was written; it first differs ${location}: ${how}`,
  }
}

function parse(text: string): { readonly [field: string]: unknown } {
  const value = attempt((): unknown => JSON.parse(text), undefined)
  if (value === undefined)
    throw new StoryProblem('This is not a story file: it is not valid JSON. Was the file truncated?')
  if (v.is(anyObject, value)) return value
  throw new StoryProblem('This is not a story file: expected a single JSON object.')
}

const FILE_FIELDS = {
  ...TRACE_FIELDS,
  property: v.nullable(v.string()),
  why: v.nullable(v.string()),
  timeline: v.string(),
  worlds: v.array(v.string()),
} satisfies {
  readonly [field in keyof Omit<StoryFile, 'schemaVersion' | 'inNotebook' | 'lines'>]-?: v.GenericSchema
}
