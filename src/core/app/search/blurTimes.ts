/** Masks the numbers in a call that are times, so that jitter can be told from a random key or value. */

const REDIS_TTL = /("[EP]X",|"P?(?:SETEX|EXPIRE)","(?:[^"\\]|\\.)*",)"\d+"/gi
/** A parameter that is cast to an interval, multiplied by one, or passed to `make_interval`. */
const SQL_INTERVAL =
  /\$(\d+)(?:::\w+)?\s*(?:\*\s*interval|::\s*interval|\|\|\s*'[\w ]+'\)::interval)|(?:interval '[^']*'\s*\*|=>)\s*\$(\d+)/gi

/** `command` is encoded. */
export function blurDurations(command: string): string {
  const [method, text, values] = JSON.parse(command) as [string, unknown, unknown]
  if (method !== 'query' || typeof text !== 'string' || !Array.isArray(values))
    return command.replace(REDIS_TTL, '$1')
  const positions = Array.from(text.matchAll(SQL_INTERVAL), ([, before, after]) => Number(before ?? after))
  return JSON.stringify([
    text.replace(/interval '[^']*'/gi, ''),
    values.filter((_, i) => !positions.includes(i + 1)),
  ])
}

/** Milliseconds or seconds since 1970 have at least ten digits. */
export function blurTimestamps(text: string): string {
  return text.replace(/\b\d{10}(?:\d{3})?\b|\d\d:\d\d:[\d.]+/g, '')
}
