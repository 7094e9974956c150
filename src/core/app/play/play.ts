/** Builds the runs that the player shows. Both entry points return plain data, and keep no state between calls. */
import type { AppResult, ReplayPath } from '../../base/app/appResult.ts'
import type { NamedMove, Outcome, Playback } from '../../base/app/playback.ts'
import { joined, type LocalizableText, listed, sentence } from '../../base/text/localizableText.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { countFaults, describeUnusual } from '../check/faultWords.ts'
import { type App, AppModel, retryAfterRefinement } from '../model/appModel.ts'
import { AppProblem } from '../process/program.ts'
import { InvariantEvaluator } from '../search/invariants.ts'
import { findViolation } from '../search/searchApp.ts'
import { playExample } from './example.ts'
import { ManualRun, type MoveOption } from './manualRun.ts'

interface RunOutcome {
  readonly outcome: Outcome
  readonly invariant: string | null
}

/**
 * Returns the run to show for the check at `index`: its counterexample, or an example if it holds. An example follows
 * the nearest counterexample among the `results`, which are those of all checks. Returns null if there is no run.
 */
export function showRun(app: App, results: readonly AppResult[], index: number): Playback | null {
  const { verdict, trail } = results[index]!
  if (verdict.kind !== 'held') {
    if (verdict.race === null) return null
    const playback = { ...playPath(app, index, trail), race: verdict.race }
    // Only a search can tell that a request spins forever.
    return verdict.kind === 'violated'
      ? { ...playback, outcome: reportViolation(verdict.invariant).outcome }
      : playback
  }
  const bugs = results.flatMap((result, i) => (result.verdict.kind === 'violated' ? i : []))
  const bug = bugs.findLast((i) => i < index) ?? bugs[0]
  const guide = bug === undefined ? null : follow(app, bug, results[bug]!.trail)
  const run = new ManualRun(new AppModel(app, app.checks[index]!, trail.senses))
  playExample(run, guide?.taken.slice(guide.frames[0]?.step) ?? [])
  return playPath(app, index, run.trail)
}

/**
 * Returns the run along a replay path of the check at `index`, with the moves that may follow. If the model gains an
 * observable on the way, the result's replay path differs from the given one, so always continue from the result's.
 */
export function playPath(app: App, index: number, trail: ReplayPath): Playback {
  let run = follow(app, index, trail)
  let { length: observables } = trail.senses
  for (;;) {
    const { outcome, invariant } = findOutcome(run)
    const options = outcome.kind === 'open' || outcome.kind === 'ended' ? run.listOptions() : []
    if (run.model.observables.size === observables)
      return {
        trail: run.trail,
        race: run.replay.record(invariant),
        frames: run.frames,
        outcome,
        ...groupMoves(run, options),
      }
    // The model has gained an observable, which invalidates the indexes of the path.
    observables = run.model.observables.size
    run = repeatAfterRefinement(run)
  }
}

function follow(app: App, index: number, { senses, path }: ReplayPath): ManualRun {
  const run = new ManualRun(new AppModel(app, app.checks[index]!, senses))
  for (const choice of path) run.take(run.listOptions()[choice]!)
  run.finishSetup()
  return run
}

/**
 * A search that stopped at a violation may never have reached, say, the code that reads the clock. Once a manual run
 * does, the model has more moves, so this repeats the run by matching the moves' texts, as far as that is possible.
 */
function repeatAfterRefinement({ model, taken, frames }: ManualRun): ManualRun {
  const run = new ManualRun(new AppModel(model.app, model.check, [...model.observables]))
  run.finishSetup()
  for (const { text, actor, state } of taken.slice(frames[0]?.step))
    for (;;) {
      const own = run.listOptions().filter((option) => option.actor === actor)
      const same = own.filter((option) => option.text.text === text.text)
      const match = same.find((option) => option.state.picks.join() === state.picks.join()) ?? same[0]
      const option = match ?? own.find(({ move }) => move.kind === 'start' || move.kind === 'act')
      if (option === undefined) return run
      run.take(option)
      if (option === match) break
    }
  return run
}

function findOutcome({ model, replay }: ManualRun): RunOutcome {
  try {
    if (replay.state.problem !== null) throw replay.state.problem
    const { isSettled } = replay
    const invariant = retryAfterRefinement(() =>
      findViolation(model, new InvariantEvaluator(model), replay.state, isSettled),
    )
    if (invariant !== undefined) return reportViolation(invariant)
    if (!isSettled) return { outcome: { kind: 'open' }, invariant: null }
    const held = listed([...model.check.always, ...model.check.atEnd])
    const text = held.text === '' ? sentence`this run has ended` : sentence`${held} held in this run`
    return { outcome: { kind: 'ended', text }, invariant: null }
  } catch (problem) {
    if (!(problem instanceof AppProblem)) throw problem
    return { outcome: { kind: 'error', text: problem.text }, invariant: null }
  }
}

function reportViolation(invariant: string): RunOutcome {
  return { outcome: { kind: 'violated', text: sentence`${invariant} is violated` }, invariant }
}

function groupMoves(
  run: ManualRun,
  options: readonly MoveOption[],
): Pick<Playback, 'moves' | 'faults' | 'faultsLeft'> {
  const { trail, model, replay } = run
  const toMove = (option: MoveOption): NamedMove => ({
    text: option.text,
    note: annotate(run, option, options),
    actor: option.actor,
    place: option.place,
    trail: { ...trail, path: [...trail.path, option.choice] },
  })
  const rank = ({ actor }: MoveOption): number => (actor === null ? Infinity : model.rankSlot(actor))
  const sorted = options.toSorted((a, b) => (rank(a) === rank(b) ? 0 : rank(a) - rank(b)))
  const faults = Map.groupBy(sorted.filter(({ isFault }) => isFault).map(toMove), ({ actor }) => actor)
  const left = FAULT_KINDS.map((kind) => [kind, model.check.faults[kind] - replay.state.facts.count(kind)])
  return {
    moves: sorted.filter(({ isFault }) => !isFault).map(toMove),
    faults: Array.from(faults, ([actor, moves]) => ({ actor, moves })),
    faultsLeft: countFaults(Object.fromEntries(left)),
  }
}

/** Warns of a lock, and distinguishes the options that have the same text. */
function annotate(
  run: ManualRun,
  option: MoveOption,
  options: readonly MoveOption[],
): LocalizableText | null {
  const waiting = run.listWaits(run.replay.state).map(({ connection }) => connection)
  const wait = run.listWaits(option.state).find(({ connection }) => !waiting.includes(connection))
  const alike = options.filter(({ text }) => text.text === option.text.text)
  const notes = [
    ...(wait === undefined || option.isFault ? [] : [sentence`will wait for ${wait.holder}`]),
    ...[...new Set(option.state.unusual)].map(describeUnusual),
  ]
  if (alike.filter(({ state }) => state.unusual.join() === option.state.unusual.join()).length > 1)
    notes.push(sentence`variant ${alike.indexOf(option) + 1} of ${alike.length}`)
  return notes.length === 0 ? null : joined(notes, '; ')
}
