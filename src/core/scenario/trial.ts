/** Runs commands on a cluster of their own, and returns what happened as plain data. */

import type { Json, Value } from '../base/canonical.ts'
import { catchError } from '../base/errors.ts'
import { leadersOf } from '../draw/clusterView.ts'
import type { StepRecord } from '../world/draft.ts'
import type { World } from '../world/world.ts'
import { isLate } from './commands/time.ts'
import { firstBoot } from './firstBoot.ts'
import { ScenarioProblem } from './problem.ts'
import {
  effectOf,
  type Result,
  type Run,
  type SearchObserver,
  Session,
  type SessionInput,
} from './session.ts'

export type Trial = {
  /** Typing these repeats the run. */
  readonly commands: string
  readonly now: number
  readonly steps: number
  /** The last state of each node, which is null while it is down. */
  readonly nodes: { readonly [name: string]: Value }
  readonly outputs: readonly {
    readonly atMs: number
    readonly node: string
    readonly type: string
    readonly body: Json
  }[]
  readonly requests: readonly TrialRequest[]
  readonly messages: number
  /** The number of messages of each type. */
  readonly sent: { readonly [type: string]: number }
  readonly verdicts: { readonly [property: string]: string }
  /** Whether a `run until` reached its limit, so that `now` is no result. */
  readonly timedOut: boolean
}

type TrialRequest = {
  readonly client: string
  readonly to: string
  /** Whether it took effect. A client can't tell a late reply from a lost one, so both are `unknown`. */
  readonly outcome: 'ok' | 'fail' | 'unknown'
  readonly sentMs: number
  /** Only if it is `ok`, since a quick refusal would pass for a fast reply, and a null would add up as 0. */
  readonly latencyMs?: number
  readonly request: Json
  readonly reply: Json
}

/**
 * A `result` concerns any reader. The others are for the author, who has dealt with `late` by returning null, and whom
 * a `verdict` of `simulate` concerns only if they read the trial's verdicts.
 */
export type WarningKind = 'result' | 'advice' | 'late' | 'verdict'

export interface PlayedTrial {
  readonly trial: Trial
  readonly run: Run
  /** Why the trial's numbers may not mean what they seem to. Trials that share a cause share its words. */
  readonly warnings: ReadonlyMap<string, WarningKind>
  /** The time at which each command began. */
  readonly commandsMs: readonly number[]
  /** The `show` command that sums the run up, or null if its usual picture does. */
  readonly picture: string | null
}

/** A run with more steps than this is too long to read message by message. */
const LONG_RUN_STEPS = 100

export function isShow(command: string): boolean {
  return /^show\b/.test(command)
}

/** Commands are separated by line breaks, or by semicolons outside quotes. */
export function commandsIn(script: string): string[] {
  const lines = script.split('\n').map((line) => line.replace(/(^|\s)#[^"]*$/, ''))
  return lines.flatMap((line) => line.match(/(?:"[^"]*"|[^;])+/g) ?? []).flatMap((one) => one.trim() || [])
}

/** A session that reports each step, so that a long command can be stopped. */
class TrialSession extends Session {
  onStep = (): void => {}

  override push(state: World, step: StepRecord): void {
    this.onStep()
    super.push(state, step)
  }
}

/** Throws `RangeError` for an invalid command. `onStep` may throw to stop the trial. */
export function playTrial(
  input: SessionInput,
  commands: readonly string[],
  onlooker: SearchObserver | null,
  onStep: () => void,
): PlayedTrial {
  const session = new TrialSession(input)
  session.onStep = onStep
  session.onlooker = onlooker
  const verdicts: Record<string, string> = {}
  const warnings = new Map<string, WarningKind>()
  const commandsMs: number[] = []
  let timedOut = false
  session.batch(() => {
    for (const line of commands) {
      const from = session.run?.moments.length ?? 0
      commandsMs.push((session.run?.worlds.at(-1)?.timeUs ?? 0) / 1000)
      const result = execute(session, line)
      for (const { property, kind } of result.verdicts)
        if (kind === 'broken' || (verdicts[property] ?? 'held') === 'held') verdicts[property] = kind
      for (const message of describeVerdicts(session, line, result)) warnings.set(message, 'result')
      const messages =
        result.warnings?.flatMap(({ message, isAssumption }) => (isAssumption ? [] : message)) ?? []
      timedOut ||= messages.some(isLate)
      for (const message of messages)
        if (isLate(message)) warnings.set(lateWarning(line), 'late')
        else warnings.set(message, isOnVerdict(session, line, message) ? 'verdict' : 'advice')
      const steps = session.run?.moments.slice(from) ?? []
      for (const { threw } of steps) if (threw) warnings.set(threw.message, 'result')
      for (const message of stepWarnings(line, steps)) warnings.set(message, 'advice')
    }
  })
  const { run } = session
  if (run === null) throw new RangeError('the commands must start a cluster')
  const trial = { commands: commands.join('\n'), ...measure(run), verdicts, timedOut }
  const isEventful = trial.requests.length > 0 || trial.outputs.length > 1
  const hasSpans = (): boolean =>
    trial.requests.length > 0 || run.worlds.some((world) => leadersOf(run.model, world).length > 0)
  const picture = trial.steps > LONG_RUN_STEPS && isEventful && hasSpans() ? 'show spans' : null
  return { trial, run, warnings, commandsMs, picture }
}

function execute(session: Session, line: string): Result {
  if (effectOf(line, session) === 'observes' || /^(?:watch|edit)\b/.test(line))
    throw new RangeError(`a trial only computes, so leave out "${line}"`)
  const result = catchError(ScenarioProblem, () => session.execute(line))
  if (!(result instanceof ScenarioProblem)) return result
  const advice = result.suggestion === null ? '' : `. Did you mean "${result.suggestion}"?`
  throw new RangeError(`"${line}": ${result.message}${advice}`)
}

/** A violation is a result that a sweep may count, but these outcomes would pass for its absence. */
function describeVerdicts(session: Session, line: string, { verdicts }: Result): string[] {
  return verdicts.flatMap(({ property, kind, isExpected }) => {
    if (kind === 'gaveUp')
      return `${property} was not decided, so its verdict is gaveUp rather than held or broken`
    return isExpected === false || (kind === 'broken' && effectOf(line, session) === 'asserts')
      ? `the assertion "${line}" failed`
      : []
  })
}

function isOnVerdict(session: Session, line: string, message: string): boolean {
  const words = message.split(/[\s,]+/)
  return /^simulate\b/.test(line) && session.current.model.properties.some(({ name }) => words.includes(name))
}

function lateWarning(line: string): string {
  return `"${line.split(/\s+/, 3).join(' ')}" reached its time limit, which is no result; return null if timedOut`
}

function stepWarnings(line: string, steps: readonly StepRecord[]): string[] {
  const isBiased =
    /^(?:run|step)\b/.test(line) &&
    !line.includes('pick=random') &&
    steps.some(({ arities }) => arities.some((n) => n > 1))
  const isHalfQuiet = /^simulate\b.*\b(?:loss|dups|copies)=/.test(line) && !/\bfaults=/.test(line)
  return [
    ...(isBiased ? ['every random choice of a node took its first option; add pick=random to run'] : []),
    ...(isHalfQuiet
      ? ['simulate disturbs messages only in the first half of its time; set faults=TIME to choose how long']
      : []),
  ]
}

function measure(run: Run): Omit<Trial, 'commands' | 'verdicts' | 'timedOut'> {
  const { model, worlds, moments } = run
  const last = worlds.at(-1)!
  const envelopes = [...worlds[0]!.wire, ...moments.flatMap((step) => step.sent)]
  const byType = Map.groupBy(envelopes, ({ body }) => body.type)
  return {
    now: last.timeUs / 1000,
    steps: moments.length,
    nodes: statesOf(last),
    outputs: [...firstBoot(model).moments, ...moments].flatMap(({ timeUs, outputs }) =>
      outputs.map(({ node, body }) => ({ atMs: timeUs / 1000, node, type: body.type, body })),
    ),
    requests: requestsOf(run, envelopes),
    messages: envelopes.length,
    sent: Object.fromEntries([...byType].map(([type, { length }]) => [type, length])),
  }
}

/** A request's latency runs from its first message to its first reply. */
function requestsOf({ model, worlds, moments }: Run, envelopes: World['wire']): TrialRequest[] {
  const isClient = (name: string): boolean => !model.cluster.names.includes(name)
  const [sentUs, repliedUs] = [new Map<string, number>(), new Map<string, number>()]
  for (const { from, op, sentUs: at } of envelopes.toReversed())
    if (op !== null && isClient(from)) sentUs.set(`${op.client} ${op.n}`, at)
  for (const { choice, envelope, timeUs } of moments.toReversed())
    if (choice.kind === 'deliver' && envelope?.op && isClient(envelope.to))
      repliedUs.set(`${envelope.op.client} ${envelope.op.n}`, timeUs)
  return Object.values(worlds.at(-1)!.clients)
    .flat()
    .map(({ client, n, to, outcome, request, answer }): TrialRequest => {
      const [sent = 0, replied] = [sentUs.get(`${client} ${n}`), repliedUs.get(`${client} ${n}`)]
      const isTimed = outcome === 'ok' && replied !== undefined
      return {
        client,
        to,
        outcome: outcome === 'ok' || outcome === 'fail' ? outcome : 'unknown',
        sentMs: sent / 1000,
        ...(isTimed && { latencyMs: (replied - sent) / 1000 }),
        request,
        reply: answer,
      }
    })
    .sort((a, b) => a.sentMs - b.sentMs)
}

export function statesOf({ nodes }: World): Trial['nodes'] {
  return Object.fromEntries(Object.entries(nodes).map(([name, slot]) => [name, slot.state]))
}
