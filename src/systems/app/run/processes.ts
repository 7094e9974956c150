/** Creates the processes of a run, loads a copy of the application into each, and disposes of them afterwards. */
import { formatValue } from '../../../core/app/process/formatValue.ts'
import { Refusal } from '../../../core/app/refusal.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { settle } from '../runtime/call.ts'
import { type Caller, runAs } from '../runtime/caller.ts'
import { Connections } from '../runtime/connections.ts'
import { LIMIT_MS } from '../runtime/jobs.ts'
import { waitAtMost } from '../runtime/realTime.ts'
import { Process } from './actor.ts'
import type { Clock } from './clock.ts'
import type { RunState } from './runState.ts'
import type { Copy } from './subject.ts'

/** How long the application's `close` may take. It hangs on a leaked connection, which we then close ourselves. */
const CLOSE_MS = 200

export class Processes {
  /** The processes that haven't been discarded. */
  readonly all: Process[] = []
  /** The latest process of each group, which may be dead. */
  private readonly shared = new Map<string, Process>()

  constructor(
    private readonly run: RunState,
    private readonly clock: Clock,
  ) {}

  /**
   * Returns a new process for an actor, or under `processes: 'one'`, the live process of its group. The group is the
   * empty string for a request, the service's name for a service, and null for a worker, which never shares.
   */
  assign(name: string, group: string | null): Process {
    const { context, check } = this.run
    const isShared = group !== null && check.processes === 'one'
    const known = isShared ? this.shared.get(group) : undefined
    if (known !== undefined && known.state !== 'dead') return known
    const process = this.add(name, isShared, context.subject.isKept)
    if (isShared) this.shared.set(group, process)
    return process
  }

  /** Creates a process without loading it. With `isKept`, it has the same connections in every run. */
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

  /** Loads the process's copy, once. A failure stops the check, unless an injected timeout may have caused it. */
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

  /** Marks a process as dead. Its own connections become spares if they are reusable, and are closed otherwise. */
  discard(process: Process): void {
    const { connections } = process
    process.state = 'dead'
    this.all.splice(this.all.indexOf(process), 1)
    if (!connections.isExclusive) return
    connections.closeListeners()
    if (connections.isReusable) this.run.context.spareConnections.push(connections)
    else connections.close()
  }

  /**
   * Releases all locks, calls each copy's `close` in the context that `findCaller` returns, and discards every process.
   * Call this once no statement is running.
   */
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
