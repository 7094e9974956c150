/** The migration or check that is under way. There is at most one, because the gates patch the whole Node process. */

import type { PlacedDoubt, PlacedText } from '../../../core/base/app/appResult.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { type Call, type Server, unwrap } from './call.ts'
import { getCaller } from './caller.ts'
import { Jobs } from './jobs.ts'
import { Patches } from './patches.ts'
import { listOwnLines, type Sources } from './stack.ts'

/** Stops a check, even if the application catches the error that reports it. */
export interface Problem extends PlacedText {
  /** `invalid` is the user's mistake, `unsupported` is our limit, and `inconclusive` means no verdict is possible. */
  readonly kind: 'invalid' | 'unsupported' | 'inconclusive'
}

export class Activity {
  readonly patches = new Patches()
  readonly jobs = new Jobs()
  /** The sockets that belong to gated drivers. The guard lets their writes through. */
  readonly gatedSockets = new WeakSet<object>()
  /** The notes of a pass, by their texts: the warnings of the gates, and the cases that the schedules have left out. */
  readonly warnings = new Map<string, PlacedDoubt>()
  readonly omissions = new Map<string, LocalizableText>()
  /** The first problem that `stop` was given. Only the search clears it, in order to replay the run. */
  problem: Problem | null = null

  constructor(
    readonly kind: 'migration' | 'check',
    /** The real servers, by their ports on the loopback address. */
    readonly ports: ReadonlyMap<number, Server>,
    readonly sources: Sources,
    /** Stops a check when its test ends. */
    readonly signal?: AbortSignal,
  ) {}

  /** Records a problem, unless there already is one. Returns an error that a gate can pass to the application. */
  stop(kind: Problem['kind'], text: LocalizableText, place: SourceLine | null = this.findLine()): Error {
    this.problem ??= { kind, text, place }
    return new Error(text.text)
  }

  warn(kind: PlacedDoubt['kind'], text: LocalizableText): void {
    if (!this.warnings.has(text.text)) this.warnings.set(text.text, { kind, text, place: this.findLine() })
  }

  assume(text: LocalizableText): void {
    this.omissions.set(text.text, text)
  }

  findLine(): SourceLine | null {
    return listOwnLines(this.sources)[0] ?? null
  }
}

let current: Activity | null = null

/** Returns null outside `withGates`. */
export function getActivity(): Activity | null {
  return current
}

export function setActivity(activity: Activity | null): void {
  current = activity
}

/** Throws for a mistake in the application's code. It also stops the current check, in case the error is caught. */
export function rejectCode(text: LocalizableText): never {
  throw current?.stop('invalid', text) ?? new Error(text.text)
}

/**
 * The entry point for every intercepted call. An actor's call is held, and an invariant's is sent at once. So is our
 * own, and any call outside a check. Any other call can't be scheduled, and stops the check.
 */
export function submit(call: Call): Promise<unknown> {
  const caller = getCaller()
  if (caller?.submit !== undefined) return caller.submit(call)
  if (current?.kind !== 'check' || caller?.role === 'checker') return sendAtOnce(call)
  // The next test has begun, and its calls must not see the data until the stopped check has restored it.
  if (caller === undefined && current.signal?.aborted) {
    const { patches } = current
    return new Promise<void>((resolve) => patches.onRestore(resolve)).then(() => sendAtOnce(call))
  }
  const text =
    caller?.role === 'api'
      ? sentence`a method of a fakeApi is one step, so it can't wait; use ownService for that`
      : describeStrayCall(call.described.text)
  return Promise.reject(current.stop('unsupported', text))
}

export function describeStrayCall(text: string): LocalizableText {
  return sentence`no request of this check has made the call ${text}; stop whatever runs in the background, or start it in "app"`
}

/** Sends a call without scheduling it, and settles as the driver would have. */
export async function sendAtOnce(call: Call): Promise<unknown> {
  const { settled } = await call.send({ isScheduled: false, choose: () => 0, offsetMs: 0 })
  return unwrap(settled)
}
