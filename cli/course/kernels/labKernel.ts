/** Adds labs to a prompt. From a `servers` line up to the next `cluster` line, input goes to real servers. */

import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { KernelClient, Outcome, RequestCallbacks } from '../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import type { LabRunner } from '../../../src/systems/lab/index.ts'
import { completeLabLine, type Names, startsServers } from '../../../src/systems/lab/labScript.ts'

export class LabKernel implements KernelClient {
  readonly notebook: KernelClient['notebook']
  /** The names in the open lab, or null if no servers are running. */
  names: Names | null = null
  #isAsking = false
  #wasStopped = false

  constructor(
    private readonly simulator: KernelClient,
    readonly runner: LabRunner,
  ) {
    this.notebook = simulator.notebook
  }

  get busy(): boolean {
    return this.#isAsking || this.simulator.busy
  }

  /** Returns the completions in a lab, or null if none is open. */
  complete(head: string): readonly string[] | null {
    const typed = /\S*$/.exec(head)![0]
    return this.names && completeLabLine(head, this.names).filter((word) => word.startsWith(typed))
  }

  ask(request: KernelRequest, callbacks: RequestCallbacks): void {
    if (request.kind !== 'line' || (this.names === null && !startsServers(request.line)))
      this.simulator.ask(request, callbacks)
    else if (/^\s*cluster\s/.test(request.line)) {
      this.names = null
      void this.runner.close()
      this.simulator.ask(request, callbacks)
    } else void this.#send(request.line).then((outcome) => callbacks.done(outcome))
  }

  revise(...args: Parameters<KernelClient['revise']>): void {
    this.simulator.revise(...args)
  }

  restart(): void {
    this.simulator.restart()
  }

  /** A request to a real server can't be taken back, so stopping one ends the lab. */
  stop(timeoutMs?: number): boolean {
    if (!this.#isAsking) return this.simulator.stop(timeoutMs)
    this.#wasStopped = true
    void this.runner.close()
    return true
  }

  close(): void {
    this.simulator.close()
    void this.runner.close()
  }

  async #send(text: string): Promise<Outcome> {
    this.#isAsking = true
    this.#wasStopped = false
    try {
      const { result, names } = await this.runner.ask({ kind: 'line', text })
      this.names = names
      return { kind: 'done', result, challenge: null }
    } catch (problem) {
      if (!(problem instanceof ScenarioProblem)) throw problem
      if (!this.#wasStopped) return { kind: 'problem', problem }
      return { kind: 'ended', cause: 'stopped', says: 'stopped by hand; the servers and their data are gone' }
    } finally {
      this.#isAsking = false
      if (!this.runner.isOpen) this.names = null
    }
  }
}
