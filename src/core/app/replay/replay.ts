/** Replays a path through the states of a check, and records it. */
import { SHARED_SLOT } from '../../base/app/names.ts'
import type { Race, RaceEvent, Reading } from '../../base/app/race.ts'
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { countFaults, describeUnusual } from '../check/faultWords.ts'
import { BUILT_IN_INVARIANTS, NEVER_STUCK } from '../check/readCheck.ts'
import { listSuccessors } from '../model/applyMove.ts'
import { type AppModel, retryAfterRefinement } from '../model/appModel.ts'
import type { Draft } from '../model/draft.ts'
import { Scheduler } from '../model/scheduler.ts'
import type { AppState, Move, UnusualChoice } from '../model/state.ts'
import { type Call, EPOCH } from '../process/program.ts'
import { decode } from '../process/values.ts'
import { InvariantEvaluator, listStuck } from '../search/invariants.ts'
import { isRacing } from '../search/searchApp.ts'
import { describeCall, describeResult, locateSite, quoteValue } from './describeCall.ts'
import { Recorder } from './recorder.ts'

export interface Successor {
  readonly move: Move
  readonly state: Draft
}

/** One run, which `take` extends. A path is valid only for a model with the observables under which it was found. */
export class Replay {
  /** The state before the first step, and after each one. */
  readonly states: AppState[]
  readonly recorder: Recorder
  private readonly scheduler: Scheduler
  private readonly unusual = new Set<UnusualChoice>()
  private readonly datedStarts: LocalizableText[] = []

  constructor(
    readonly model: AppModel,
    path: readonly number[],
  ) {
    this.states = [model.empty]
    this.recorder = new Recorder(model)
    this.scheduler = new Scheduler(model)
    for (const choice of path) this.take(this.listSuccessors()[choice]!)
  }

  get state(): AppState {
    return this.states.at(-1)!
  }

  /** Whether the run may end here. */
  get isSettled(): boolean {
    return retryAfterRefinement(() => this.scheduler.schedule(this.state).isSettled)
  }

  /** Returns the successors of the last state, in the search's order. A path consists of indexes into these lists. */
  listSuccessors(): Successor[] {
    const context = { model: this.model, observer: {}, isTrial: false }
    return retryAfterRefinement(() =>
      this.scheduler
        .schedule(this.state)
        .moves.flatMap((move) => listSuccessors(context, this.state, move).map((state) => ({ move, state }))),
    )
  }

  /** Advances to one of `listSuccessors()`. The setup's moves are taken, but not recorded. */
  take({ move, state }: Successor): void {
    if (isRacing(this.state) || !this.model.check.hasSetup)
      this.recorder.apply(this.state, move, state.picks, this.states.length)
    for (const label of state.unusual) this.unusual.add(label)
    if (move.kind === 'start' && move.isDated) {
      const date = new Date(EPOCH + move.at!)
        .toISOString()
        .replace('T', ' ')
        .replace(/(?:\.000)?Z/, '')
      this.datedStarts.push(sentence`${data(move.request)} to start at ${data(date)}`)
    }
    this.states.push(state)
  }

  /** Returns the run so far as plain data. `invariant` is the one that fails in the last state, if any. */
  record(invariant: string | null): Race {
    const { model, state } = this
    const { program } = model.app
    const stuck = (invariant === NEVER_STUCK ? listStuck(model, state) : []).map(
      ({ actor, site }): RaceEvent => ({
        kind: 'stuck',
        step: this.states.length - 1,
        actor,
        place: locateSite(program, site),
      }),
    )
    return {
      file: program.file,
      events: [...this.recorder.events, ...stuck],
      needs: [
        ...countFaults(state.facts.values),
        ...[...this.unusual].map(describeUnusual),
        ...this.datedStarts,
      ],
      violation:
        invariant === null
          ? null
          : {
              invariant,
              readings: BUILT_IN_INVARIANTS.includes(invariant) ? [] : this.listReadings(invariant),
            },
    }
  }

  /** Returns what the invariant reads in the last state, which explains why it fails. */
  private listReadings(invariant: string): Reading[] {
    const { servers } = this.model.app
    const readings = new Map<string, Reading>()
    const add = (reading: Reading): void => void readings.set(JSON.stringify(reading), reading)
    const asked = new Map<string, Call>()
    const evaluator = new InvariantEvaluator(this.model)
    // The first evaluation finds out whose memory the invariant needs.
    evaluator.evaluate(this.state, invariant, {})
    evaluator.evaluate(this.state, invariant, {
      readResult: (name, value) => add({ kind: 'result', name, value: quoteValue(decode(value)) }),
      readField: (server, name, value) =>
        add({ kind: 'field', name: `${servers[server]!.name}.${name}`, value: quoteValue(decode(value)) }),
      sent: (call, channel) => void asked.set(channel, call),
      answered(channel, reply) {
        const sent = asked.get(channel)!
        const call = describeCall(servers[sent.server]!, sent)
        if (call.role === undefined) add({ kind: 'call', call, result: describeResult(call, reply) })
      },
    })
    const { variables } = evaluator.reads.get(invariant)!
    for (const { snapshot } of this.state.processes)
      for (const { name, value } of snapshot.slot === SHARED_SLOT ? snapshot.changes : [])
        if (variables.has(name) && value !== null) add({ kind: 'field', name, value })
    return [...readings.values()]
  }
}
