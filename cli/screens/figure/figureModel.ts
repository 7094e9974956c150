/** The settings of a figure's controls, and the recordings that the kernel has made for them. */
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import {
  type Control,
  changeSetting,
  gridOf,
  initialSetting,
  optionsAt,
  type Setting,
  settingKey,
} from '../../../src/lessons/format/figure/controls.ts'
import type { KernelClient, Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { Store } from '../../hooks/store.ts'
import type { Figure } from '../../lines/figure/describeFigure.ts'
import { progressText } from '../../lines/searchProgress.ts'

/** How long an unwanted search may take to stop. Replacing the kernel's thread would take about as long. */
const STOP_MS = 500

export class FigureModel extends Store {
  /** The setting that the learner has chosen. */
  setting: Setting
  /** The latest chosen setting that has a recording. */
  shown: Setting
  /** The progress of the running search, or null. */
  progress: string | null = null
  /** Why the chosen setting couldn't be recorded, or null. */
  problem: string | null = null
  readonly #runs = new Map<string, FigureRun>()
  /** The settings that failed, which the grid doesn't try again. */
  readonly #failed = new Set<string>()
  /** The request that the kernel is working on. The result of a stopped one is incomplete. */
  #request: { readonly key: string; isStopped: boolean } | null = null
  #isOpen = false

  constructor(
    /** Null if the figure belongs to no lesson, and so has no controls. */
    readonly kernel: KernelClient | null,
    readonly figure: Figure,
    readonly asWritten: FigureRun,
  ) {
    super()
    this.setting = this.shown = initialSetting(figure.controls)
    this.#runs.set(settingKey(this.setting), asWritten)
  }

  get run(): FigureRun {
    return this.runAt(this.shown)!
  }

  /** Whether the chosen setting has no recording yet. */
  get isWaiting(): boolean {
    return this.runAt(this.setting) === undefined
  }

  readonly runAt = (setting: Setting): FigureRun | undefined => this.#runs.get(settingKey(setting))

  /** Starts from a setting, and fills in the grid. The kernel must be idle. */
  open(setting = initialSetting(this.figure.controls)): void {
    this.#isOpen = true
    this.#choose(setting)
  }

  close(): void {
    this.#isOpen = false
    this.#stopRequest()
  }

  /** Moves a control to its next option, or from the last one to the first. */
  change(index: number): void {
    const { controls } = this.figure
    const options = optionsAt(controls, this.setting, index)
    const at = options.findIndex(({ value }) => value === this.setting[index])
    this.#choose(changeSetting(controls, this.setting, index, options[(at + 1) % options.length]!.value))
  }

  /** Returns to the setting on the screen. Returns false if that is the chosen one. */
  cancel(): boolean {
    if (!this.isWaiting) return false
    this.#stopRequest()
    this.#choose(this.shown)
    return true
  }

  #choose(setting: Setting): void {
    this.setting = setting
    this.problem = null
    if (!this.isWaiting) this.shown = setting
    else if (this.#request?.key !== settingKey(setting)) this.#stopRequest()
    this.#recordNext()
    this.changed()
  }

  #stopRequest(): void {
    if (this.#request === null || this.#request.isStopped) return
    this.#request.isStopped = true
    this.kernel?.stop(STOP_MS)
  }

  #recordNext(): void {
    if (this.#request !== null || !this.#isOpen) return
    const setting = this.isWaiting
      ? this.setting
      : gridSettings(this.figure.controls, this.setting).find(
          (one) => this.runAt(one) === undefined && !this.#failed.has(settingKey(one)),
        )
    if (setting === undefined) return
    const request = { key: settingKey(setting), isStopped: false }
    this.#request = request
    this.kernel?.ask(
      { kind: 'figure', id: this.figure.cell.id, setting, asWritten: this.asWritten },
      {
        seen: (progress, ms) => {
          this.progress = progressText(progress, ms)
          if (this.isWaiting) this.changed()
        },
        done: (outcome) => {
          this.#request = this.progress = null
          if (!request.isStopped) this.#store(request.key, outcome)
          this.#recordNext()
          this.changed()
        },
      },
    )
  }

  #store(key: string, outcome: Outcome): void {
    if (outcome.kind === 'done') this.#runs.set(key, outcome.figure!)
    else this.#failed.add(key)
    if (key !== settingKey(this.setting)) return
    if (outcome.kind === 'done') this.shown = this.setting
    else {
      this.problem = outcome.kind === 'ended' ? outcome.says : outcome.problem.message
      this.setting = this.shown
    }
  }
}

/** Lists the settings in the grid that contains `setting`. */
function gridSettings(controls: readonly Control[], setting: Setting): Setting[] {
  const grid = gridOf(controls)
  if (grid === null) return []
  const [down, across] = grid
  return optionsAt(controls, setting, down).flatMap((row) =>
    optionsAt(controls, setting, across).map(({ value }) =>
      setting.with(down, row.value).with(across, value),
    ),
  )
}
