/** Evaluates invariants between two moves, on connections of their own, which see only committed data. */

import { isProbed } from '../../../core/app/process/clients/sendCall.ts'
import { formatValue } from '../../../core/app/process/formatValue.ts'
import { quoteValue } from '../../../core/app/replay/describeCall.ts'
import { INVARIANT_SLOT } from '../../../core/base/app/names.ts'
import type { Reading } from '../../../core/base/app/race.ts'
import { data, type LocalizableText, listed, sentence } from '../../../core/base/text/localizableText.ts'
import { rejectCode } from '../runtime/activity.ts'
import { type Call, type Server, type Settled, settle, unwrap } from '../runtime/call.ts'
import { type Caller, runAs, runAsChecker } from '../runtime/caller.ts'
import { waitAtMost } from '../runtime/realTime.ts'
import type { Process } from './actor.ts'
import type { RunParts } from './moves.ts'
import type { Processes } from './processes.ts'
import type { Copy } from './subject.ts'

export interface InvariantResult {
  /** Also true if the invariant itself is faulty, because that stops the check and isn't a violation. */
  readonly holds: boolean
  /** What it has read, which a counterexample shows. */
  readonly readings: readonly Reading[]
  /** Whether it has changed any data, which a later invariant must not see. */
  readonly hasWritten: boolean
}

/** How long we wait, in real time, for an invariant's copy to load, and then for the invariant to return. */
const LIMIT_MS = 30_000

/** Sends the calls of one evaluation at once, without scheduling them, and remembers what they read and may write. */
class InvariantCalls {
  readonly readings = new Map<string, Reading>()
  /** Each server's fingerprint before the first call that may write to it. */
  readonly before = new Map<Server, Promise<string>>()
  /** The number of answered calls. If it grows after the invariant has returned, an `await` is missing. */
  answers = 0

  constructor(private readonly offsetMs: number) {}

  note(reading: Reading): void {
    this.readings.set(JSON.stringify(reading), reading)
  }

  async send(call: Call): Promise<unknown> {
    const { server, described } = call
    if (!call.isRead && described.role === undefined && !this.before.has(server))
      this.before.set(
        server,
        runAsChecker(() => server.fingerprint()),
      )
    await this.before.get(server)
    const { settled, result } = await call.send({
      isScheduled: false,
      choose: () => 0,
      offsetMs: this.offsetMs,
    })
    if (!call.isRoutine) this.answers++
    if (described.role === undefined && !call.isRoutine && !call.serviceRequest)
      this.note({ kind: 'call', call: described, result })
    return unwrap(settled)
  }
}

export class InvariantEvaluator {
  /** Owns the invariants' connections. The run's first evaluation creates it. */
  private process: Process | undefined

  constructor(
    private readonly parts: RunParts,
    private readonly processes: Processes,
  ) {}

  /** Runs an invariant on the live data. Call this only while the run is quiescent. */
  async evaluate(name: string): Promise<InvariantResult> {
    const { run, clock } = this.parts
    const calls = new InvariantCalls(clock.now)
    const caller = this.makeCaller(calls)
    const results = this.exposeResults(calls)
    const loading = runAs(caller, async () => this.findCopy())
    // The calls that a copy makes while it loads must not look like the invariant's own, unawaited ones.
    if (await waitAtMost(LIMIT_MS, settle(loading))) await run.jobs.waitUntilDone()

    const evaluated = settle(runAs(caller, async () => (await loading).call(name, results)))
    const settled = (await waitAtMost(LIMIT_MS, evaluated)) ? await evaluated : null
    const answersAtReturn = calls.answers
    if (settled !== null) await run.jobs.waitUntilDone()
    const isValid = this.validate(name, settled, calls.answers > answersAtReturn)

    let hasWritten = false
    for (const [server, fingerprint] of calls.before) {
      run.context.dirtyServers.add(server)
      hasWritten ||= (await fingerprint) !== (await server.fingerprint())
    }
    const holds = !isValid || unwrap(settled!) === true
    return { holds, readings: [...calls.readings.values()], hasWritten }
  }

  private makeCaller(calls: InvariantCalls): Caller {
    const { run, clock } = this.parts
    this.process ??= this.processes.add(INVARIANT_SLOT, false, run.subject.invariants !== null)
    return {
      role: 'invariant',
      process: this.process,
      submit: (call) => run.jobs.track(calls.send(call)),
      noteReading: (reading) => calls.note(reading),
      readOffset: () => clock.now,
    }
  }

  /** Returns false, and stops the check, unless the invariant has awaited its calls and returned a boolean. */
  private validate(name: string, settled: Settled | null, hasUnawaitedCall: boolean): boolean {
    const { run } = this.parts
    const mistake = describeMistake(name, settled) ?? (hasUnawaitedCall ? describeMissingAwait(name) : null)
    const place = settled !== null && 'error' in settled ? run.locateError(settled.error) : null
    if (mistake !== null) run.stop('invalid', mistake, place)
    return mistake === null
  }

  /** Returns a test's invariants, or else the copy that the requests share, or else a fresh copy. */
  private findCopy(): Copy | Promise<Copy> {
    const { run, actors } = this.parts
    const { subject } = run
    const shared = actors.all.findLast(({ kind, process }) => kind === 'request' && process.isShared)?.process
    return subject.invariants ?? (shared?.state === 'running' ? shared.loaded : null) ?? subject.load()
  }

  /** Builds an invariant's argument: the requests' results by name. It notes each read, and rejects unknown names. */
  private exposeResults(calls: InvariantCalls): object {
    const { run, actors } = this.parts
    const names = [...run.check.requests, ...run.check.afterwards.requests]
    return new Proxy(Object.fromEntries(names.map((name) => [name, actors.results.get(name)])), {
      get(results, name) {
        if (isProbed(name) || name in Object.prototype) return Reflect.get(results, name)
        if (!names.includes(name))
          rejectCode(sentence`there is no "${data(name)}" here, only ${listed(names)}`)
        calls.note({ kind: 'result', name, value: quoteValue(results[name]) })
        return results[name]
      },
    })
  }
}

export function describeMissingAwait(name: string): LocalizableText {
  return sentence`${data(name)} can return before one of its calls has finished; is an await missing?`
}

/** `settled` is null if the invariant hasn't returned. */
function describeMistake(name: string, settled: Settled | null): LocalizableText | null {
  const invariant = data(name)
  if (settled === null) return sentence`${invariant} never returns`
  if ('error' in settled)
    return sentence`${invariant} must return true or false, but it threw ${data(formatValue(settled.error))}`
  return typeof settled.value === 'boolean'
    ? null
    : sentence`${invariant} must return true or false, but it returned ${data(formatValue(settled.value))}`
}
