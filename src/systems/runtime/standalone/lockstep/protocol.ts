/** The lines that a program reads and writes in lock step. PROTOCOL.md describes them for its authors. */
import { quoted } from './diagnosis.ts'

/** How long a program may take to answer an event, and the first event, for which it has to start. */
export const ANSWER_MS = 5000
export const FIRST_ANSWER_MS = 30_000
export const MAX_ANSWER_BYTES: number = 256 * 1024 * 1024

/** Each field is JSON. */
export type ProgramEvent = {
  readonly now: number
  /** Invites a `description` in the answer, which saves the round trip of an `inspect` event. */
  readonly inspect?: true
} & (
  | {
      readonly event: 'start'
      readonly self: string
      readonly peers: readonly string[]
      readonly config: object
      readonly disk: { readonly keys: object; readonly logs: object }
      /** Whether the answers' `state` and `ran` will be displayed. */
      readonly report: boolean
    }
  | {
      readonly event: 'message'
      readonly from: string
      readonly op: unknown
      readonly body: { type: string }
    }
  | { readonly event: 'timer'; readonly timer: string; readonly arg: unknown }
  /** Sent only to a program whose answer to `start` had `inspects`. */
  | { readonly event: 'inspect' }
)

export type ProgramEffect = readonly [kind: string, ...values: unknown[]]

export interface Answer {
  readonly effects: readonly ProgramEffect[]
  readonly state: object
  readonly ran: readonly string[]
  /** Whether the program answers the event `inspect`, and its description of the state after this event. */
  readonly inspects?: boolean
  readonly description?: unknown
  /** Set if the handler threw, in which case there are no effects. */
  readonly error: { readonly message: string; readonly traceback: string } | null
}

/** A program that can't go on, as opposed to a handler that threw. `advice` says what to look for. */
export class Breakdown extends Error {
  override readonly name = 'Breakdown'
  /** `output` is the end of the program's standard error, which may name a place. */
  constructor(
    message: string,
    readonly advice: string,
    readonly output = '',
  ) {
    super(message)
  }
}

export function strayOutput(text: string): Breakdown {
  return new Breakdown(
    `the program printed ${quoted(JSON.stringify(text.trimEnd()))} to standard output`,
    'standard output carries exactly one line of JSON for each event. Print to standard error instead',
  )
}

export function silence(ms: number, output: string): Breakdown {
  return new Breakdown(
    `the program didn't answer within ${ms / 1000} s`,
    "look for a loop that never ends, or a handler that sleeps or waits. If you wrote the protocol's loop yourself, end each answer with a newline and flush it",
    output,
  )
}

/** `ending` is an exit code, or names a signal. */
export function earlyExit(ending: number | string, reason: string | null, output: string): Breakdown {
  const how = typeof ending === 'number' ? `exit code ${ending}` : ending
  return new Breakdown(
    `the program ended with ${how}${reason === null ? '' : ` (${reason})`}`,
    ending === 126 || ending === 127
      ? 'the shell could not run it. Install it, or correct "program" in project.json'
      : 'the program must keep answering events until its input ends',
    output,
  )
}

/** Names an event, as in `the message get`. */
export function eventText(event: ProgramEvent): string {
  if (event.event === 'start') return 'its start'
  if (event.event === 'inspect') return 'inspect'
  return event.event === 'timer' ? `the timer ${event.timer}` : `the message ${event.body.type}`
}

/** Throws a `Breakdown` if the line isn't an answer. The effects are validated when they are performed. */
export function parseAnswer(line: string): Answer {
  let parsed: unknown
  try {
    parsed = JSON.parse(line)
  } catch {
    throw strayOutput(line)
  }
  const { effects, state, ran, error, traceback, inspects, description } = isRecord(parsed)
    ? parsed
    : ({} as Fields)
  const lines = Array.isArray(ran) ? ran.map(String) : []
  if (typeof error === 'string')
    return {
      effects: [],
      state: {},
      ran: lines,
      error: { message: error, traceback: String(traceback ?? '') },
    }
  if (!Array.isArray(effects)) throw strayOutput(line)
  const shown = isRecord(state) ? state : state == null ? {} : { state }
  return { effects, state: shown, ran: lines, inspects: inspects === true, description, error: null }
}

type Fields = { readonly [name: string]: unknown }

function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const TESTS = {
  name: (value: unknown) => typeof value === 'string',
  count: (value: unknown) => Number.isInteger(value) && (value as number) >= 0,
  ms: (value: unknown) => typeof value === 'number' && value >= 0,
  body: (value: unknown) => isRecord(value) && typeof value['type'] === 'string',
  op: (value: unknown) =>
    value === null ||
    (isRecord(value) && typeof value['client'] === 'string' && Number.isInteger(value['n'])),
  json: () => true,
}

const WANTED = {
  name: 'a string',
  count: 'a whole number that is not negative',
  ms: 'milliseconds',
  body: 'an object with a "type"',
  op: 'the "op" of a request',
  json: 'a value',
}

const PARAMETERS = new Map<unknown, readonly (keyof typeof TESTS)[]>([
  ['send', ['name', 'body']],
  ['reply', ['name', 'op', 'body']],
  ['arm', ['name', 'ms', 'ms', 'json']],
  ['disarm', ['name', 'json']],
  ['write', ['name', 'json']],
  ['delete', ['name']],
  ['append', ['name', 'json']],
  ['truncate', ['name', 'count']],
  ['dropPrefix', ['name', 'count']],
  ['sync', []],
  ['output', ['body']],
  ['log', ['name']],
])

type Method = (...values: never[]) => void
type DiskEffect = 'write' | 'delete' | 'append' | 'truncate' | 'dropPrefix' | 'sync'

/** The part of a handler's `ctx` that the simulator and the runtime have in common. */
export type EffectContext = {
  readonly [name in 'send' | 'reply' | 'arm' | 'disarm' | 'output' | 'log']: Method
} & {
  readonly disk: { readonly [name in DiskEffect]: Method }
}

/** Makes the calls that a TypeScript handler would have made. Throws a `TypeError` for an invalid effect. */
export function perform(effects: readonly ProgramEffect[], ctx: EffectContext): void {
  for (const effect of effects) {
    validate(effect)
    const [kind, a, b, c, d] = effect as unknown as readonly [string, never, never, never, never]
    if (kind === 'reply') ctx.reply({ from: a, op: b } as never, c)
    else if (kind === 'arm') ctx.arm(a, [b, c] as never, d)
    else if (kind === 'send' || kind === 'disarm') ctx[kind](a, b)
    else if (kind === 'output' || kind === 'log') ctx[kind](a)
    else ctx.disk[kind as DiskEffect](a, b)
  }
}

function validate(effect: ProgramEffect): void {
  const parameters = Array.isArray(effect) ? PARAMETERS.get(effect[0]) : undefined
  const fits = parameters?.every((type, i) => TESTS[type](effect[i + 1]))
  if (fits && effect.length === parameters!.length + 1) return
  const shown = quoted(JSON.stringify(effect))
  if (parameters === undefined)
    throw new TypeError(
      `${shown} is not an effect: a list that begins with one of ${[...PARAMETERS.keys()].join(', ')}`,
    )
  const wanted = parameters.map((type) => WANTED[type]).join(', then ') || 'nothing more'
  throw new TypeError(`the effect ${shown} is invalid: ${effect[0]} takes ${wanted}`)
}
