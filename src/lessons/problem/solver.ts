/** Answers a problem's question in a drawn state, by the right rules or by a misconception. */
import { inEnglish } from '../../core/base/text/language.ts'
import type { LocalizableText } from '../../core/base/text/localizableText.ts'
import type { View } from '../../core/base/views/view.ts'
import { viewText } from '../../core/draw/text.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { Session } from '../../core/scenario/session.ts'
import { type Family, type Key, keyOf, type Mistake, type ScriptRow } from '../format/problem/family.ts'
import { GOAL } from '../format/problem/parseFamily.ts'
import { withWorkingLabels, workingOf } from './applyWorking.ts'
import type { DrawnState } from './drawState.ts'
import { historyWitness } from './historyWitness.ts'
import { reachGoal, type Witness } from './reachGoal.ts'
import { atRow, commandsIn, type ScriptRunner } from './scriptRunner.ts'
import { witnessSteps, witnessView } from './witnessView.ts'

/** How a question differs from the one that the author asked. */
interface Reading {
  readonly goal?: ScriptRow
  /** Words to add to the `cluster` command, from the drawn state on. */
  readonly settings?: ScriptRow
  readonly isGenerous?: boolean
}

export class Solver {
  /** The picture as English text. */
  readonly text: string

  constructor(
    private readonly family: Family,
    readonly state: DrawnState,
    private readonly runner: ScriptRunner,
  ) {
    this.text = inEnglish(() => viewText(state.picture))
  }

  key(reading: Reading = {}): Key {
    return keyOf(this.family.candidates.map((candidate) => this.isYes(candidate, reading)))
  }

  /** A mistake asks another question, follows other rules, or only counts how often the picture names a candidate. */
  mistakenKey(mistake: Mistake): Key {
    const [, comparison, bound] = /^count(>=|<)(\d+)$/.exec(mistake.text) ?? []
    if (comparison === undefined)
      return this.key(GOAL.test(mistake.text) ? { goal: mistake } : { settings: mistake })
    const words = this.text.split(/[^\p{L}\p{N}_]+/u)
    const counts = this.family.candidates.map((name) => words.filter((word) => word === name).length)
    return keyOf(counts.map((count) => (comparison === '<' ? count < Number(bound) : count >= Number(bound))))
  }

  working(key: Key): LocalizableText[] | undefined {
    return workingOf(this.family, this.state.session, key)
  }

  /** Shows the shortest way to each "yes". */
  witness(): View | null {
    const { candidates, goal } = this.family
    if (goal.text.startsWith('judge '))
      return historyWitness(
        this.state.session,
        candidates.map((candidate) => goal.text.slice('judge '.length).replaceAll('{?}', candidate)),
      )
    const runs = candidates.map(
      (candidate) =>
        [...this.witnesses(candidate, {})]
          .map((one) => witnessSteps({ ...one, model: withWorkingLabels(this.family, one.model) }))
          .sort((a, b) => a.length - b.length)[0],
    )
    const views = runs.flatMap((steps, i) =>
      steps ? witnessView(candidates[i]!, steps, runs[i - 1] ?? []) : [],
    )
    return views.length === 0 ? null : { kind: 'stack', views }
  }

  private isYes(candidate: string, reading: Reading): boolean {
    const { goal = this.family.goal } = reading
    if (!goal.text.startsWith('judge ')) return this.witnesses(candidate, reading).next().done !== true
    return atRow(goal, () => {
      const { verdicts } = this.state.session.execute(goal.text.replaceAll('{?}', candidate))
      if (verdicts.some(({ kind }) => kind === 'gaveUp'))
        throw new ScenarioProblem(0, `the checker gave up on the history of seed ${this.state.seed}`)
      return verdicts.every(({ kind }) => kind === 'held')
    })
  }

  private *witnesses(candidate: string, reading: Reading): Generator<Witness> {
    const { goal = this.family.goal, settings, isGenerous = false } = reading
    const session = new Session(this.state.session)
    const drawn = atRow(goal, () => this.state.session.current)
    if (settings) atRow(settings, () => session.execute(`${this.state.start} ${settings.text}`))
    const { model } = session.run ?? drawn
    const written = this.family.future.flatMap(commandsIn)
    const script = [...written, goal].map(({ text }) => text.replaceAll('{?}', candidate))
    for (const future of everyFilling(script)) {
      session.run = { ...drawn, model }
      for (const [i, row] of written.entries()) this.runner.attempt(session, row, future[i]!)
      const witness = atRow(goal, () =>
        reachGoal(session, future.at(-1)!, drawn.moments.length, isGenerous, this.runner.events),
      )
      if (witness !== null) yield witness
    }
  }
}

/** Yields the commands with every combination of values for their braces. Equal braces get the same value. */
function* everyFilling(commands: readonly string[]): Generator<readonly string[]> {
  const [brace, values = ''] = /\{([^{}\s"]*\|[^{}\s"]*)\}/.exec(commands.join('\n')) ?? []
  if (brace === undefined) return yield commands
  for (const value of values.split('|'))
    yield* everyFilling(commands.map((command) => command.replaceAll(brace, value)))
}
