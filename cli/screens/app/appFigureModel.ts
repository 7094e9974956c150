/** The check that a `ts app` block's figure shows, and the run that the learner plays by hand. The kernel makes both. */
import type { AppResult, ReplayPath } from '../../../src/core/base/app/appResult.ts'
import type { Playback } from '../../../src/core/base/app/playback.ts'
import type { TypeScriptCell } from '../../../src/lessons/format/lesson.ts'
import type { KernelClient, Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { Store } from '../../hooks/store.ts'

export class AppFigureModel extends Store {
  /** The index of the shown check. */
  index = 0
  /** Its counterexample or example. Null if it has none. */
  run: Playback | null = null
  /** The latest run by hand. */
  own: Playback | null = null
  /** Why the latest request failed, or null. */
  problem: string | null = null
  /** Each action waits for the one before it, so a key that is pressed early acts on the state that it follows. */
  #latest: Promise<void> = Promise.resolve()

  constructor(
    private readonly kernel: KernelClient,
    readonly cell: TypeScriptCell,
    readonly checks: readonly AppResult[],
  ) {
    super()
  }

  /** Shows the check that is `by` places further, and starts again after the last one. */
  switchCheck(by: number): Promise<void> {
    return this.#enqueue(async () => {
      const index = (this.index + by + this.checks.length) % this.checks.length
      const run = await this.#ask(index, null)
      if (this.problem === null) Object.assign(this, { index, run })
    })
  }

  /** Replaces the run by hand, unless `choosePath` returns null. */
  play(choosePath: () => ReplayPath | null): Promise<void> {
    return this.#enqueue(async () => {
      const trail = choosePath()
      if (trail !== null) this.own = (await this.#ask(this.index, trail)) ?? this.own
    })
  }

  #enqueue(act: () => Promise<void>): Promise<void> {
    this.#latest = this.#latest.then(act).then(() => this.changed())
    return this.#latest
  }

  async #ask(index: number, trail: ReplayPath | null): Promise<Playback | null> {
    const { cell, checks } = this
    const outcome = await new Promise<Outcome>((done) =>
      this.kernel.ask({ kind: 'app', cell, checks, index, trail }, { done }),
    )
    if (outcome.kind !== 'done') {
      this.problem = outcome.kind === 'ended' ? outcome.says : outcome.problem.message
      return null
    }
    this.problem = null
    return outcome.playback ?? null
  }
}
