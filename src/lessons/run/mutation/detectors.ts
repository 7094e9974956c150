/** Defines the three things that can notice a bug: lesson cells, protocol tests, and random runs under faults. */

import { DEFAULT_SEEDS } from '../../../core/run/fuzz/fuzz.ts'
import { commands as COMMANDS } from '../../../core/scenario/commands/index.ts'
import { parseScenario } from '../../../core/scenario/play.ts'
import { effectOf } from '../../../core/scenario/session.ts'
import type { Protocol } from '../../../core/world/model.ts'
import { cellsOf, type Lesson, type ScenarioCell } from '../../format/lesson.ts'
import { commandsOf } from '../claims/claimFlaws.ts'
import type { Bug } from './bugCatalog.ts'
import type { BugNotes } from './bugNotes.ts'
import { type RunJob, ThreadLost } from './mutationJob.ts'
import { type Baseline, type Change, type Scenario, shortened, type Trial } from './trial.ts'

export interface Detector {
  /** A phrase such as `the cell careful of tcc`. */
  readonly name: string
  readonly protocols: readonly string[]
  /** An estimate of the states and steps of one run, so that cheap detectors can be tried first. */
  readonly cost: number
  /** Runs it on the correct protocols. */
  baseline(run: RunJob): Promise<Pick<Baseline, 'reached' | 'problem'>>
  /** Returns the first verdict that the bug changes, or null. */
  test(bug: Bug, run: RunJob): Promise<Change | null>
}

export class ScenarioDetector implements Detector {
  readonly protocols: readonly string[]
  private readonly lines: readonly string[]

  constructor(
    readonly name: string,
    private readonly scenario: Scenario,
    readonly cost: number,
  ) {
    this.lines = [...scenario.setup, ...scenario.commands]
    this.protocols = [...new Set(this.lines.flatMap((line) => /^cluster\s+(\S+)/.exec(line)?.[1] ?? []))]
  }

  baseline(run: RunJob): Promise<Baseline> {
    return run('baseline', this.scenario)
  }

  /** A version that gives up early in long searches. */
  get short(): Detector {
    const { name, protocols, cost } = this
    const test: Detector['test'] = (bug, run) => this.test(bug, run, shortened)
    return { name, protocols, cost, baseline: (run) => this.baseline(run), test }
  }

  async test(
    bug: Bug,
    run: RunJob,
    adapt: (trial: Trial) => Trial = (trial) => trial,
  ): Promise<Change | null> {
    const trial = adapt(await this.trialFor(bug, run))
    return trial.steps.length === 0 ? null : survivingLoss(run('trial', { patch: await bug.patch(), trial }))
  }

  /** Returns the steps that could notice a bug, which are none if the bug can't affect this scenario. */
  async trialFor(bug: Bug, run: RunJob): Promise<Trial> {
    const { holding, reached, restarts } = await this.baseline(run)
    const isReached = bug.probe === null || reached.includes(bug.probe)
    const timesSyncs = this.lines.some((line) => line.includes('forced-write='))
    const matters = isReached && (bug.kind !== 'skip-sync' || restarts || timesSyncs)
    return matters ? holding : { ...holding, steps: [] }
  }

  /** Returns a violation that this scenario shows with a faulty variant, and no longer shows without it. */
  async demonstration(bug: Bug, run: RunJob): Promise<Change | null> {
    const word = bug.id.slice(bug.id.indexOf(':') + 1)
    const without = (text: string) =>
      text
        .split(/\s+/)
        .filter((one) => one !== word)
        .join(' ')
    const uses = (text: string) =>
      text.split(/\s+/)[1] === bug.protocols[0] && text.split(/\s+/).includes(word)
    if (bug.kind !== 'variant' || !this.lines.some(uses)) return null
    const { violating } = await this.baseline(run)
    const steps = violating.steps.map((step) =>
      uses(step.text) ? { ...step, text: without(step.text) } : step,
    )
    const change = await run('trial', { patch: {}, trial: { ...violating, steps } })
    const property = change?.property ?? violating.steps.at(-1)?.properties[0] ?? null
    return change && { property, says: `${property} is violated` }
  }
}

/** Treats a bug that takes down its thread as noticed, since the scenario no longer gives its verdict. */
function survivingLoss(result: Promise<Change | null>): Promise<Change | null> {
  return result.catch((error: unknown) => {
    if (error instanceof ThreadLost) return { property: null, says: error.message }
    throw error
  })
}

function givesVerdicts(line: string): boolean {
  return !['changes', 'observes'].includes(effectOf(line, COMMANDS))
}

/** Returns a detector for each scenario cell that checks something, keyed by the cell's id. */
export function cellDetectors(lesson: Lesson): ReadonlyMap<string, ScenarioDetector> {
  const cells = cellsOf(lesson).filter((cell) => cell.kind === 'scenario')
  const textsOf = (cell: ScenarioCell) => cell.commands.map(({ text }) => text.trim())
  return new Map(
    cells
      .filter((cell) => textsOf(cell).some(givesVerdicts))
      .map((cell) => {
        const commands = textsOf(cell)
        const chain = commandsOf(lesson, cell.id)
        const loads = chain.some((text) => /^load\b/.test(text))
        const above = loads
          ? cells.slice(0, cells.indexOf(cell)).flatMap(textsOf)
          : chain.slice(0, -commands.length)
        const scenario = { setup: above, commands, occurs: cell.occurs ?? [] }
        const name = `the cell ${cell.id} of ${lesson.id}`
        return [cell.id, new ScenarioDetector(name, scenario, costOf(commands, cell.expected ?? ''))]
      }),
  )
}

export function testDetector({ name, scenario, occurs }: BugNotes['tests'][number]): ScenarioDetector {
  const commands = parseScenario(scenario).commands.map(({ text }) => text.trim())
  return new ScenarioDetector(`the test "${name}"`, { setup: [], commands, occurs }, costOf(commands, ''))
}

/** The cost of a random run and of an unmeasured search, in the time that a search needs for one state. */
const COSTS = { run: 500, search: 1000, tolerance: 10_000 }

function costOf(commands: readonly string[], expected: string): number {
  const sum = (text: string, pattern: RegExp) =>
    [...text.matchAll(pattern)].reduce((total, [, n]) => total + Number(n!.replaceAll(',', '')), 0)
  const states = sum(expected, /([\d,]+) states/g)
  const seeds = commands.map((one) =>
    one.startsWith('fuzz') ? sum(one, /seeds=(\d+)/g) || DEFAULT_SEEDS : 0,
  )
  const searches = commands.filter(
    (one, i) => seeds[i] === 0 && ['searches', 'simulates'].includes(effectOf(one, COMMANDS)),
  ).length
  const seconds = sum(commands.join('\n'), /(?:^run |until=)(\d+)s\b/gm)
  const runs = seeds.reduce((total, n) => total + n, seconds)
  return commands.length + searches * COSTS.search + states + runs * COSTS.run
}

/** Returns detectors for the first few configurations in the protocol's `tolerates`. */
export function toleranceDetectors({ name: protocol, tolerates = [] }: Protocol): readonly Detector[] {
  return tolerates.slice(0, 3).map((_, index) => ({
    name: `random runs of ${protocol} (entry ${index + 1} of "tolerates")`,
    protocols: [protocol],
    cost: COSTS.tolerance,
    baseline: (run) => run('fuzzBaseline', { protocol, index }),
    async test(bug, run) {
      const { seeds, reached } = await run('fuzzBaseline', { protocol, index })
      if (seeds === 0 || (bug.probe !== null && !reached.includes(bug.probe))) return null
      return survivingLoss(run('fuzz', { protocol, index, seeds, patch: await bug.patch() }))
    },
  }))
}
