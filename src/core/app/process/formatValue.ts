/** Formats a value on one line, as it would be written in JavaScript. */
import { findHiddenLabel } from './hiddenValues.ts'

const MAX_DEPTH = 5

/** The text is for people, and omits what is deeply nested. To compare values, use `encode`. */
export function formatValue(value: unknown, depth = 0): string {
  if (typeof value === 'string') return `'${value}'`
  if (typeof value === 'function') return '[function]'
  if (typeof value !== 'object' || value === null) return String(value)
  if (findHiddenLabel(value) !== undefined) return '[date]'
  if (value instanceof Error) return `Error(${value.message})`
  if (value instanceof Date) return formatTime(value)
  if (ArrayBuffer.isView(value)) return formatBytes(value)
  if (depth > MAX_DEPTH) return '…'
  const format = (inner: unknown): string => formatValue(inner, depth + 1)
  if (Array.isArray(value) || value instanceof Set) return `[${[...value].map(format).join(', ')}]`
  // A getter isn't called, because it could change something.
  const entries =
    value instanceof Map
      ? [...value]
      : Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, field]) => [key, field.value])
  return `{${entries.map(([key, field]) => `${key}: ${format(field)}`).join(', ')}}`
}

/** Omits the date on the simulation's first day. */
function formatTime(time: Date): string {
  return String(time.toJSON()).replace(/^2030-01-01T|(?:\.000)?Z$/g, '')
}

/** `ioredis` reads the replies in a transaction as bytes, although most of them are short words. */
function formatBytes({ buffer, byteOffset, byteLength }: ArrayBufferView): string {
  const text = byteLength > 40 ? '' : String.fromCharCode(...new Uint8Array(buffer, byteOffset, byteLength))
  return /^[ -~]+$/.test(text) ? `[bytes: ${text}]` : `[${byteLength} bytes]`
}
