/** Records the verdicts that a scenario gives for the correct protocols, and repeats it to see if they change. */

import { type HandlerObserver, observeHandlers } from '../../../core/node/handlerObserver.ts'
import { commands as COMMANDS } from '../../../core/scenario/commands/index.ts'
import { LineProblem } from '../../../core/scenario/play.ts'
import { RequiredEvents } from '../../../core/scenario/requiredEvents.ts'
import { changesRun, effectOf, Session, type SessionInput } from '../../../core/scenario/session.ts'
import { splitWords } from '../../../core/scenario/words.ts'

/** The commands of a cell or protocol test. */
export interface Scenario {
  /** The commands of the cells that it continues. Their verdicts don't belong to this scenario. */
  readonly setup: readonly string[]
  readonly commands: readonly string[]
  readonly occurs: readonly string[]
}

/** The commands of a scenario that are needed to reproduce its verdicts of one kind. */
export interface Trial {
  readonly verdict: 'held' | 'broken'
  readonly steps: readonly {
    readonly text: string
    readonly properties: readonly string[]
    /** The number of states and handler calls that the correct protocols need. */
    readonly work: number
    /** The work after which the command gives up. */
    readonly limit: number
  }[]
  readonly occurs: readonly string[]
}

export interface Baseline {
  readonly holding: Trial
  readonly violating: Trial
  /** The probes that `holding` triggers. */
  readonly reached: readonly string[]
  /** Whether a node restarts in `holding`. Otherwise it can't matter whether a write was synced. */
  readonly restarts: boolean
  /** The reason that the scenario is not fit to be a test, or null if every verdict holds. */
  readonly problem: string | null
}

/** A verdict that a bug has changed. `property` is null if the change affects every verdict of the scenario. */
export interface Change {
  readonly property: string | null
  readonly says: string
}

const isSearch = (line: string): boolean => effectOf(line, COMMANDS) === 'searches'

/** A bug may enlarge a search, or keep a run busy forever, so it gets this much more work than the original. */
const allowance = (work: number): number => 2 * work + 3000

/** The work that each command of a shortened trial may do. Most bugs show up this early, if at all. */
const SHORT_WORK = 2500

/** Returns a trial whose large searches give up early, and that ends before any other long command. */
export function shortened(trial: Trial): Trial {
  const end = trial.steps.findIndex(({ text, work }) => work > 2 * SHORT_WORK && !isSearch(text))
  const steps = withoutIdleEnding(end < 0 ? trial.steps : trial.steps.slice(0, end)).map((step) =>
    step.work > SHORT_WORK ? { ...step, limit: SHORT_WORK } : step,
  )
  return { ...trial, steps, occurs: end < 0 ? trial.occurs : [] }
}

/** Drops the steps after the last verdict. */
function withoutIdleEnding(steps: Trial['steps']): Trial['steps'] {
  return steps.slice(0, steps.findLastIndex(({ properties }) => properties.length > 0) + 1)
}

/** Returns a trial without the verdicts on other properties. */
export function narrowToProperty(trial: Trial, property: string): Trial {
  const steps = trial.steps.flatMap((step) => {
    if (!step.properties.includes(property))
      return changesRun(step.text, COMMANDS) ? [{ ...step, properties: [] }] : []
    return [{ ...step, text: searchFor([property], step.text), properties: [property] }]
  })
  // A required event may have occurred only in a command that is now left out.
  return { ...trial, steps, occurs: steps.length === trial.steps.length ? trial.occurs : [] }
}

/** Rewrites a search so that it checks only `properties`. Returns any other command unchanged. */
function searchFor(properties: readonly string[], command: string): string {
  if (!isSearch(command)) return command
  const [name, ...words] = splitWords(command).map(({ text }) => text)
  const named = properties.filter((one) => one !== 'NoThrow')
  return [name, ...named, ...words.filter((word) => word.includes('='))].join(' ')
}

/** The handler calls by which a command may exceed its limit, enough for a random run to finish. */
const MAX_OVERRUN = 6000

class OutOfWork extends Error {}

/** Counts the handler calls and visited states of one command at a time, and stops it at a limit. */
class WorkMeter implements HandlerObserver {
  restarts = false
  isExhausted = false
  private calls = 0
  private states = 0
  private limit = 0

  get work(): number {
    return this.calls + this.states
  }

  enter: HandlerObserver['enter'] = ({ event }) => {
    this.calls++
    this.restarts ||= event.kind === 'start' && event.boot === 'restart'
    // A search stops by itself and keeps its findings, so this is only for the commands that don't.
    if (this.calls <= this.limit + MAX_OVERRUN) return
    this.isExhausted = true
    throw new OutOfWork()
  }

  leave(): void {}

  usedLate(): void {}

  newSession(input: SessionInput, stopsAtViolation: boolean): Session {
    const session = new Session(input)
    session.onlooker = {
      maxBytes: 2 ** 30,
      seen: (progress) => {
        if (progress.kind === 'explore') this.states = progress.worlds
        else if (stopsAtViolation && progress.kind === 'fuzz' && progress.broken > 0) return false
        return this.work <= this.limit
      },
    }
    return session
  }

  measure<T>(limit: number, command: () => T): T {
    Object.assign(this, { limit, calls: 0, states: 0, restarts: false })
    return observeHandlers(this, command)
  }
}

/** Runs a scenario on the correct protocols. `takeProbes` returns and resets the probes triggered so far. */
export function recordBaseline(
  input: SessionInput,
  { setup, commands, occurs }: Scenario,
  takeProbes: () => readonly string[],
): Baseline {
  const meter = new WorkMeter()
  const session = meter.newSession(input, false)
  const events = new RequiredEvents(occurs)
  const trials = { held: new TrialRecorder('held'), broken: new TrialRecorder('broken') }
  const lines = [...setup.filter((text) => changesRun(text, COMMANDS)), ...commands]
  let problem: string | null = null
  takeProbes()
  try {
    session.batch(() => {
      for (const [i, text] of lines.entries()) {
        if (effectOf(text, COMMANDS) === 'observes') continue
        const played = meter.measure(Number.POSITIVE_INFINITY, () => events.play(session, { text, line: 0 }))
        const verdicts = i < lines.length - commands.length ? [] : played.verdicts
        const cost = { work: meter.work, probes: takeProbes(), restarts: meter.restarts }
        for (const [kind, trial] of Object.entries(trials))
          trial.add(
            text,
            verdicts.filter((one) => one.kind === kind).map(({ property }) => property),
            cost,
          )
        const failed = verdicts.find(({ kind }) => kind !== 'held')
        if (failed !== undefined) problem ??= `"${text}" does not hold for the correct protocol`
      }
    })
  } catch (error) {
    if (!(error instanceof LineProblem)) throw error
    problem = reasonOf(error)
  }
  const [absent] = events.absent.events
  const holding = trials.held.finish(absent === undefined ? occurs : [])
  if (holding.steps.length === 0) problem ??= 'it checks nothing'
  if (absent !== undefined) problem ??= `${absent} never occurs in it`
  const { probes, restarts } = trials.held
  return { holding, violating: trials.broken.finish([]), reached: [...probes], restarts, problem }
}

class TrialRecorder {
  readonly probes = new Set<string>()
  restarts = false
  private readonly steps: Trial['steps'][number][] = []

  constructor(private readonly verdict: Trial['verdict']) {}

  add(
    text: string,
    properties: readonly string[],
    cost: { work: number; probes: readonly string[]; restarts: boolean },
  ): void {
    if (properties.length === 0 && !changesRun(text, COMMANDS)) return
    this.steps.push({
      text: searchFor(properties, text),
      properties,
      work: cost.work,
      limit: allowance(cost.work),
    })
    this.restarts ||= cost.restarts
    for (const probe of cost.probes) this.probes.add(probe)
  }

  finish(occurs: readonly string[]): Trial {
    return { verdict: this.verdict, steps: withoutIdleEnding(this.steps), occurs }
  }
}

/**
 * Repeats a trial and returns the first verdict that differs, or null. A verdict also differs if the scenario
 * can no longer reach it, or if a required event no longer occurs. A search that gives up proves nothing.
 */
export function repeatTrial(input: SessionInput, trial: Trial): Change | null {
  const meter = new WorkMeter()
  const session = meter.newSession(input, true)
  const events = new RequiredEvents(trial.occurs)
  let gaveUp = false
  try {
    for (const { text, properties, limit } of trial.steps) {
      const { verdicts } = meter.measure(limit, () => events.play(session, { text, line: 0 }))
      const own = verdicts.filter(({ property }) => properties.includes(property) || property === 'NoThrow')
      // Only a search could have gone on to reach a required event.
      gaveUp ||= isSearch(text) && own.some(({ kind }) => kind === 'gaveUp')
      const isChanged = (kind: string) => (trial.verdict === 'held' ? kind === 'broken' : kind !== 'broken')
      const changed = properties.length === 0 ? undefined : own.find(({ kind }) => isChanged(kind))
      if (changed?.property === 'NoThrow') return { property: null, says: 'a handler throws' }
      if (changed !== undefined)
        return { property: changed.property, says: `${changed.property} is violated` }
    }
  } catch (error) {
    if (meter.isExhausted) return null
    if (error instanceof LineProblem) return { property: null, says: `it stops at ${reasonOf(error)}` }
    throw error
  }
  const [absent] = events.absent.events
  return absent === undefined || gaveUp ? null : { property: null, says: `${absent} no longer occurs` }
}

function reasonOf({ text, problem }: LineProblem): string {
  return `"${text}": ${problem.message}`
}
