/** The migration or check that is under way. Only one can be, because the gates and the guard affect the whole process. */
import type { PlacedText } from '../../../core/base/app/appResult.ts'
import { type LocalizableText, sentence } from '../../../core/base/localizableText.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { type Call, type Server, unwrap } from './call.ts'
import { getCaller } from './caller.ts'
import { Jobs } from './jobs.ts'
import { Patches } from './patches.ts'
import { listOwnLines, type Sources } from './stack.ts'

/** Stops a check, even if the application catches the error that reports it. */
export interface Problem extends PlacedText {
  /** `invalid` is the user's mistake, `unsupported` is our limit, and `inconclusive` ends the search without a verdict. */
  readonly kind: 'invalid' | 'unsupported' | 'inconclusive'
}

export class Activity {
  readonly patches = new Patches()
  readonly jobs = new Jobs()
  /** The sockets that belong to gated drivers. */
  readonly gatedSockets = new WeakSet<object>()
  problem: Problem | null = null

  constructor(
    readonly kind: 'migration' | 'check',
    /** The real servers, by their ports on the loopback address. */
    readonly ports: ReadonlyMap<number, Server>,
    readonly sources: Sources,
  ) {}

  /** Keeps the first problem. Returns an error for the code that has caused it. */
  stop(kind: Problem['kind'], text: LocalizableText, place: SourceLine | null = this.findLine()): Error {
    this.problem ??= { kind, text, place }
    return new Error(text.text)
  }

  findLine(): SourceLine | null {
    return listOwnLines(this.sources)[0] ?? null
  }
}

let current: Activity | null = null

export function getActivity(): Activity | null {
  return current
}

export function setActivity(activity: Activity | null): void {
  current = activity
}

/** Reports a mistake in the application's code, inside or outside a check. */
export function rejectCode(text: LocalizableText): never {
  throw current?.stop('invalid', text) ?? new Error(text.text)
}

/** Hands a call to the scheduler, or sends it at once if its caller isn't scheduled. */
export function submit(call: Call): Promise<unknown> {
  const caller = getCaller()
  if (caller?.submit !== undefined) return caller.submit(call)
  if (current?.kind !== 'check' || caller?.role === 'checker') return sendAtOnce(call)
  const text =
    caller?.role === 'api'
      ? sentence`a method of a fakeApi is one step, so it can't wait; use ownService for that`
      : describeStrayCall(call.described.text)
  return Promise.reject(current.stop('unsupported', text))
}

export function describeStrayCall(text: string): LocalizableText {
  return sentence`no request of this check has made the call ${text}; stop whatever runs in the background, or start it in "app"`
}

export async function sendAtOnce(call: Call): Promise<unknown> {
  const { settled } = await call.send({ isScheduled: false, choose: () => 0, offsetMs: 0 })
  return unwrap(settled)
}
