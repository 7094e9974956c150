/**
 * Parses and formats Maelstrom messages, which are JSON lines with `src`, `dest` and `body`
 * (github.com/jepsen-io/maelstrom, doc/protocol.md).
 */
import type { Json } from '../../core/base/canonical.ts'
import { isRecord } from '../../core/base/collections.ts'
import { ignoreError } from '../../core/base/errors.ts'
import { ellipsize } from '../../core/base/text/text.ts'

/** A message body. It has a `type`, plus `msg_id` in a request or `in_reply_to` in a reply. */
export type WireBody = { readonly type: string } & { readonly [field: string]: Json }

export interface WireMessage {
  readonly src: string
  readonly dest: string
  readonly body: WireBody
}

/** The error codes that Maelstrom defines (resources/errors.edn). */
export const ERROR = {
  timeout: 0,
  nodeNotFound: 1,
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  crash: 13,
  abort: 14,
  keyDoesNotExist: 20,
  keyAlreadyExists: 21,
  preconditionFailed: 22,
  txnConflict: 30,
} as const

/** Error codes after which the operation may still take effect. Unknown codes are treated the same way. */
const INDEFINITE: readonly number[] = [ERROR.timeout, ERROR.crash]

/** Returns true if an error code guarantees that the operation will never take effect. */
export function isDefinite(code: Json | undefined): boolean {
  const known: readonly number[] = Object.values(ERROR)
  return typeof code === 'number' && known.includes(code) && !INDEFINITE.includes(code)
}

/** A message whose body has not been validated. Nodes may use any body format among themselves. */
export interface Envelope {
  readonly src: string
  readonly dest: string
  readonly body: { readonly [field: string]: Json }
}

/**
 * Parses a JSON line with `src`, `dest` and `body` fields. Returns a one-sentence error if the line is
 * invalid. If `exactly` is set, integers that a double cannot represent, such as 64-bit IDs, are preserved as
 * raw JSON numbers instead of being rounded.
 */
export function readEnvelope(line: string, exactly = false): Envelope | string {
  let value: unknown
  try {
    value = exactly && /\d{16}|\d[eE]/.test(line) ? JSON.parse(line, preserveRawNumbers) : JSON.parse(line)
  } catch {
    return 'it is no JSON'
  }
  if (!isRecord<Json>(value)) return 'a message is a JSON object with "src", "dest" and "body"'
  const { src, dest, body } = value
  for (const [field, name] of [
    ['src', src],
    ['dest', dest],
  ] as const)
    if (typeof name !== 'string') return `its "${field}" is not the name of a node: ${shown(name)}`
  if (!isRecord<Json>(body)) return `its "body" is no JSON object: ${shown(body)}`
  return { src: src as string, dest: dest as string, body }
}

/**
 * Like `readEnvelope`, but also validates the nesting depth and the body's `type`, `msg_id` and
 * `in_reply_to`.
 */
export function readMessage(line: string, exactly = false): WireMessage | string {
  const nesting = depthOf(line)
  if (nesting > MAX_DEPTH)
    return `its values lie ${nesting} deep in each other, and no more than ${MAX_DEPTH} are read`
  const envelope = readEnvelope(line, exactly)
  if (typeof envelope === 'string') return envelope
  const { body } = envelope
  if (typeof body['type'] !== 'string') return `its body has no "type": ${shown(body)}`
  for (const field of ['msg_id', 'in_reply_to'])
    if (body[field] !== undefined && !isInteger(body[field]))
      return `its "${field}" is not an integer: ${shown(body[field])}`
  return { ...envelope, body: body as WireBody }
}

/** The maximum nesting depth of a message. */
const MAX_DEPTH = 1000

/** Returns the nesting depth of a JSON line, or 0 if the line is too short to exceed `MAX_DEPTH`. */
function depthOf(line: string): number {
  let [depth, deepest, inString] = [0, 0, false]
  if (line.length < MAX_DEPTH) return 0
  for (let i = 0; i < line.length; i++) {
    const char = line[i]
    if (inString && char === '\\') i++
    else if (char === '"') inString = !inString
    else if (inString) continue
    else if (char === '[' || char === '{') deepest = Math.max(deepest, ++depth)
    else if (char === ']' || char === '}') depth--
  }
  return deepest
}

/** The raw JSON API, which TypeScript's libraries for ES2025 lack. */
const RAW_JSON = JSON as unknown as {
  rawJSON(text: string): Json
  isRawJSON(value: unknown): value is { readonly rawJSON: string }
}

/**
 * A reviver that preserves unsafe integers and overflowing numbers as raw JSON, so that they serialize
 * unchanged.
 */
const preserveRawNumbers = ((_key: string, value: unknown, { source = '' }: { readonly source?: string }) =>
  typeof value === 'number' &&
  (!Number.isFinite(value) || (/^-?\d+$/.test(source) && !Number.isSafeInteger(value)))
    ? RAW_JSON.rawJSON(source)
    : value) as (key: string, value: unknown) => unknown

function isInteger(value: unknown): boolean {
  return Number.isSafeInteger(value) || (RAW_JSON.isRawJSON(value) && /^-?\d+$/.test(value.rawJSON))
}

/** Returns the source text of the first raw number in a value, or null if there is none. */
export function rawNumberIn(value: Json): string | null {
  if (typeof value !== 'object' || value === null) return null
  if (RAW_JSON.isRawJSON(value)) return value.rawJSON
  for (const one of Object.values(value)) {
    const found = rawNumberIn(one)
    if (found !== null) return found
  }
  return null
}

/** Replaces each raw number with its source text, so that the value can be compared and printed normally. */
export function rawNumbersToStrings(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value
  if (RAW_JSON.isRawJSON(value)) return value.rawJSON
  if (Array.isArray(value)) return value.map(rawNumbersToStrings)
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, rawNumbersToStrings(one)]))
}

/** Serializes a message as a newline-terminated line. */
export function messageLine({ src, dest, body }: WireMessage): string {
  return `${JSON.stringify({ src, dest, body })}\n`
}

export function errorBody(code: number, text: string): WireBody {
  return { type: 'error', code, text }
}

/**
 * Truncates a line for use in an error message. The line is also quoted, unless it looks like JSON and has no
 * control characters.
 */
export function lineShown(line: string, maxLength = 120): string {
  const isPlain = /^[{[][^\u0000-\u001f\u007f-\u009f]*$/.test(line)
  return isPlain ? ellipsize(line, maxLength) : shown(line, maxLength)
}

/** Formats a value as JSON for an error message, truncated to `maxLength` characters. */
export function shown(value: unknown, maxLength = 80): string {
  const text = value === undefined ? 'nothing' : ignoreError(RangeError, () => JSON.stringify(value))
  return text === null ? 'a value that lies too deep in others' : ellipsize(text, maxLength)
}
