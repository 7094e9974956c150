/** Gives each request and worker of a run its copy of the application, and disposes of the copies afterwards. */
import { formatValue } from '../../../core/app/process/formatValue.ts'
import { Refusal } from '../../../core/app/refusal.ts'
import { data, sentence } from '../../../core/base/localizableText.ts'
import { settle } from '../runtime/call.ts'
import { type Caller, runAs } from '../runtime/caller.ts'
import { Connections } from '../runtime/connections.ts'
import { LIMIT_MS } from '../runtime/jobs.ts'
import { waitAtMost } from '../runtime/realTime.ts'
import { Process } from './actor.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'
import type { Copy } from './subject.ts'

/** A `close` that waits for a leaked connection never returns. We close the connections ourselves anyway. */
const CLOSE_MS = 200

export class Processes {
  readonly all: Process[] = []
  private readonly shared = new Map<string, Process>()

  constructor(
    private readonly run: RunState,
    private readonly clock: Clock,
  ) {}

  /** Under `processes: 'one'`, the actors of a `group` share a process. The requests' group is the empty string. */
  assign(name: string, group: string | null): Process {
    const { context, check } = this.run
    const isShared = group !== null && check.processes === 'one'
    const known = isShared ? this.shared.get(group) : undefined
    if (known !== undefined && known.state !== 'dead') return known
    const process = this.add(name, isShared, context.subject.isKept)
    if (isShared) this.shared.set(group, process)
    return process
  }

  add(name: string, isShared: boolean, isKept: boolean): Process {
    const { keptConnections, spareConnections } = this.run.context
    if (isKept && !keptConnections.has(name)) keptConnections.set(name, new Connections(false))
    const connections = isKept
      ? keptConnections.get(name)!
      : (spareConnections.shift() ?? new Connections(true))
    const process = new Process(name, isShared, connections)
    this.all.push(process)
    return process
  }

  /** The caller's context decides whether the calls that it makes while loading are scheduled. */
  load(process: Process): Promise<Copy> {
    const { run } = this
    process.copy ??= (async () => run.subject.load())().then(
      (copy) => {
        process.loaded = copy
        return copy
      },
      (error: unknown) => {
        const hasFault = process.state === 'running' && run.faults.timeouts > 0
        const text =
          error instanceof Refusal
            ? error.localizable
            : sentence`the application fails to load: ${data(formatValue(error))}`
        if (!hasFault) run.stop('invalid', text, run.locateError(error))
        throw error
      },
    )
    return process.copy
  }

  /** Loads a copy without scheduling its calls. Whatever it leaves running belongs to `background`. */
  async preload(process: Process, background: Caller): Promise<void> {
    const { run } = this
    process.state = 'loading'
    const isLoaded = await waitAtMost(
      LIMIT_MS,
      runAs(background, () => this.load(process)),
    )
    if (!isLoaded) run.stop('invalid', sentence`the application never finishes loading`, null)
    await run.jobs.waitUntilDone()
    this.clock.stopRealTimers()
    process.state = 'running'
    process.isResumed = true
  }

  discard(process: Process): void {
    const { connections } = process
    process.state = 'dead'
    this.all.splice(this.all.indexOf(process), 1)
    if (!connections.isExclusive) return
    if (connections.isReusable) this.run.context.spareConnections.push(connections)
    else connections.close()
  }

  /** Call this once no statement is running. `findCaller` returns the context in which a process closes. */
  async closeAll(findCaller: (process: Process) => Caller): Promise<void> {
    const { run } = this
    for (const process of this.all) process.state = 'closing'
    for (const { connections } of this.all)
      for (const session of connections.sessions) {
        await session.release()
        if (session.server.version === null || (session.isClosed && !connections.isExclusive))
          connections.sessions.delete(session)
      }
    for (const process of this.all) {
      const { loaded } = process
      if (loaded?.close === undefined) continue
      const closed = settle(runAs(findCaller(process), async () => loaded.close!()))
      await run.jobs.waitUntilDone()
      const settled = (await waitAtMost(CLOSE_MS, closed)) ? await closed : null
      // A client that has lost its connection may refuse to close.
      if (settled !== null && 'error' in settled && run.faults.timeouts === 0)
        run.stop(
          'invalid',
          sentence`close threw ${data(formatValue(settled.error))}`,
          run.locateError(settled.error),
        )
    }
    for (const process of [...this.all]) this.discard(process)
    this.clock.stopRealTimers()
  }
}
