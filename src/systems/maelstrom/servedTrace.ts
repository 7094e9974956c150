/**
 * Parses the trace that a node writes when it runs as a process. A trace is a JSON Lines file with a header
 * followed by one line per event.
 */
import * as v from 'valibot'
import { anyObject } from '../../core/base/formats/schema.ts'
import type { TracedEvent } from './server.ts'

export const TRACE_SCHEMA = 1

/** The trace header, which identifies the node and its program. */
export interface TraceHead {
  readonly served: typeof TRACE_SCHEMA
  /** A protocol name, `exercise:` followed by an exercise ID, or `file`. */
  readonly program: string
  /** The rule overrides and settings, in the syntax of the `cluster` command. */
  readonly settings: string
  /** The selected export if the program is a file that exports several nodes, and null otherwise. */
  readonly role: string | null
  readonly node: string
  readonly names: readonly string[]
}

export interface ServedTrace {
  readonly head: TraceHead
  readonly events: readonly TracedEvent[]
}

/** Thrown for an invalid trace. The message identifies the offending line. */
export class TraceProblem extends Error {
  override readonly name = 'TraceProblem'
}

/** Returns true if `text` starts with a trace header. */
export function isTrace(text: string): boolean {
  return /^\s*\{"served":/.test(text)
}

/**
 * Parses the header of a trace. Returns null if the header line is incomplete, and throws `TraceProblem` if
 * it is invalid.
 */
export function headOf(text: string): TraceHead | null {
  const [first] = text.split('\n', 1)
  return first === text ? null : validateHead(parseLine(first!, 0))
}

/**
 * Parses a trace, ignoring a truncated last line, which a killed process may leave behind. Throws
 * `TraceProblem` if the trace is invalid.
 */
export function readTrace(text: string): ServedTrace {
  const lines = text.split('\n')
  // The text after the last newline is either empty or incomplete.
  lines.pop()
  const values = lines.map(parseLine)
  if (values[0] === undefined) throw new TraceProblem('the trace has no whole line')
  const head = validateHead(values[0])
  const events = values.slice(1).map((value, i) => {
    if (!isEvent(value)) throw new TraceProblem(`line ${i + 2} is no event of a served node`)
    return value
  })
  if (events[0]?.event.kind !== 'start') throw new TraceProblem('a trace begins with the start of its node')
  return { head, events }
}

function parseLine(line: string, i: number): unknown {
  try {
    return JSON.parse(line)
  } catch {
    throw new TraceProblem(`line ${i + 1} is no JSON`)
  }
}

function validateHead(value: unknown): TraceHead {
  const served = v.is(v.looseObject({ served: v.unknown() }), value) ? value.served : undefined
  if (served !== TRACE_SCHEMA)
    throw new TraceProblem(
      `this trace is of schema ${String(served)}; this program reads schema ${TRACE_SCHEMA}`,
    )
  const head = value as TraceHead
  if (!v.is(HEAD, value) || !head.names.includes(head.node))
    throw new TraceProblem('line 1 does not say which node of which program this was')
  return head
}

const HEAD = v.looseObject({
  program: v.string(),
  settings: v.string(),
  node: v.string(),
  names: v.array(v.string()),
})

const safe = v.pipe(v.number(), v.safeInteger())
const FIELDS = { atUs: safe, seed: safe, hash: v.string() }

const isEvent = (value: unknown): value is TracedEvent => v.is(EVENT, value)

const EVENT = v.union([
  v.looseObject({
    ...FIELDS,
    event: v.looseObject({ kind: v.literal('start') }),
    disk: v.looseObject({ keys: anyObject, logs: anyObject }),
  }),
  v.looseObject({
    ...FIELDS,
    event: v.looseObject({
      kind: v.literal('receive'),
      from: v.string(),
      body: v.looseObject({ type: v.string() }),
    }),
  }),
  v.looseObject({ ...FIELDS, event: v.looseObject({ kind: v.literal('timer'), timer: v.string() }) }),
])
