/** Builds the run that a figure plays if its search has found no counterexample. */

import { randomStream } from '../../../core/base/random.ts'
import type { FigureRun } from '../../../core/base/views/figure.ts'
import { undelivered } from '../../../core/draw/figure/figureSteps.ts'
import { drawBoot } from '../../../core/run/bootChoices.ts'
import { applyNextDue, type Due, dueInOrder } from '../../../core/run/due.ts'
import { earlyTimer } from '../../../core/run/earlyTimer.ts'
import { judgeState } from '../../../core/run/explore/evaluateProperties.ts'
import { withDrawnPicks } from '../../../core/run/playback.ts'
import { judgeSoFar } from '../../../core/scenario/judgeSoFar.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { apply } from '../../../core/world/apply.ts'
import { type Choice, parcelOf } from '../../../core/world/choice.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { roundsIn, turnOf } from '../../../core/world/rounds.ts'
import { isSynchronous } from '../../../core/world/timing.ts'
import type { World } from '../../../core/world/world.ts'
import { currentChoice } from '../../../migrations/traces/currentChoice.ts'
import { take } from './fork.ts'
import type { PlayedCommand } from './playCell.ts'

const MAX_EXAMPLE_STEPS = 24
const MAX_SPARSE_STEPS = 48
const MAX_ROUND_STEPS = 400
const MAX_TIMERS = 6
/** Limits the check that an example can still recover. With terms or ballots, its futures are often infinite. */
const MAX_FUTURE_STATES = 20_000

export interface ExampleOptions {
  /** Returns a failing schedule for the example to follow, or null. */
  readonly schedule: () => readonly Choice[] | null
  /** Whether to leave out the messages that no client waits for, so that quorums stay small. */
  readonly isSparse: boolean
  /** Whether the author's sentences count the example's steps, so that it must keep them from release to release. */
  readonly isFixed: boolean
  /** Returns the last step of a search that those sentences number. An example that ends before it continues. */
  readonly lastNarrated: (search: PlayedCommand) => number
  /** Returns whether the figure's rule has yet to make a difference in the session's run. */
  readonly awaitsRule: (session: Session) => boolean
}

/** Extends the session's run, and returns the kind of example that it has become. */
export function playExample(
  session: Session,
  search: PlayedCommand,
  options: ExampleOptions,
): FigureRun['example'] {
  const schedule = options.schedule()
  const drawsPicks = search.words[0] === 'fuzz' && !options.isFixed && tiesForever(session)
  session.batch(() => {
    if (drawsPicks && schedule === null) drawFirstPicks(session)
    for (const choice of schedule ?? firstTimer(session, search)) follow(session, choice, options.isFixed)
    if (options.isSparse) deliverUntilAnswered(session, drawsPicks)
    else deliverAll(session, drawsPicks)
  })
  const mayGrow =
    !options.isFixed || session.current.moments.length < search.steps + options.lastNarrated(search)
  if (mayGrow && !options.isSparse && continueToRest(session, search, options, drawsPicks)) return 'continued'
  return schedule === null ? 'faultFree' : 'sameSchedule'
}

/** Tells whether the messages never stop if every pick takes its first option, which otherwise gives the plainest run. */
function tiesForever({ current: { model }, world }: Session): boolean {
  let state = world
  for (let step = 0; step < MAX_ROUND_STEPS; step++) {
    const messages = dueInOrder(state).filter(({ choice }) => choice.kind !== 'fire')
    const next = applyNextDue(model, state, Number.POSITIVE_INFINITY, messages)
    if (next === null) return false
    state = next.world
  }
  return true
}

/** Draws the picks in the nodes' `start`, if they are still open. */
function drawFirstPicks(session: Session): void {
  const { model } = session.current
  const random = randomStream(model.options.seed, 'boot')
  const boot = drawBoot(model, session.world, (options) => random.integer(0, options - 1))
  if (boot !== null) take(session, boot)
}

/** Takes a step of the schedule, or a similar one unless `isFixed`. Skips the step if the run allows neither. */
function follow(session: Session, choice: Choice, isFixed: boolean): void {
  if (choice.kind === 'fire') finishRound(session, choice)
  if (isEarly(session, choice)) return
  const substitutes = isFixed ? [] : alike(session.world, choice)
  const lastResorts = session.current.model.protocol.strict ? onOtherPath(session.world, choice) : []
  takeFirstPossible(session, [currentChoice(session.world, choice), ...substitutes, ...lastResorts])
}

/** A design's fix may send other messages altogether. The schedule then keeps its links, and above all its crashes. */
function onOtherPath({ wire }: World, choice: Choice): Choice[] {
  if (!('parcel' in choice)) return []
  const { from, to } = choice.parcel
  const others = wire
    .filter((one) => one.from === from && one.to === to)
    .map((envelope) => ({ ...choice, parcel: parcelOf(envelope) }))
  return 'crash' in choice && choice.crash ? [...others, { kind: 'crash', node: to, disk: 0 }] : others
}

/** Returns false if none of the choices is possible. */
function takeFirstPossible(session: Session, choices: readonly Choice[]): boolean {
  for (const choice of choices) if (take(session, choice)) return true
  return false
}

/** A cluster with no message in flight does nothing until a timer fires, if the search has allowed that. */
function firstTimer({ world, current }: Session, { words }: PlayedCommand): Choice[] {
  const isAllowed = !words.includes('timeouts=0') && current.budgets.timeouts !== 0
  return isAllowed && world.wire.length === 0
    ? dueInOrder(world)
        .slice(0, 1)
        .map(({ choice }) => choice)
    : []
}

/** A synchronous round ends only after its messages, including those that the failing schedule never had. */
function finishRound(session: Session, firing: Choice & { kind: 'fire' }): void {
  const { model } = session.current
  const endsRound = firing.timer === model.protocol.rounds && !turnOf(roundsIn(model, session.world))?.ending
  for (let step = 0; step < MAX_ROUND_STEPS && (endsRound || isEarly(session, firing)); step++) {
    const deliveries = dueMessages(session)
      .map(({ choice }) => choice)
      .filter(({ kind }) => kind === 'deliver')
    if (!takeFirstPossible(session, deliveries)) return
  }
}

/** Returns whether a step would make the run contradict the synchronous timing that its verdict assumes. */
function isEarly({ current, world }: Session, choice: Choice): boolean {
  const { model, moments } = current
  if (choice.kind !== 'fire' || !isSynchronous(model) || apply(model, world, choice).kind === 'refused')
    return false
  return earlyTimer({ ...current, moments: [...moments, { choice }] }, 0) === moments.length + 1
}

/** After the fork, any message of the same type on the link will do, and a crash keeps what the disk has. */
export function alike({ wire }: World, choice: Choice): Choice[] {
  if (choice.kind === 'crash') return [{ ...choice, disk: 0 }]
  const crashing = (one: Choice): Choice[] =>
    'crash' in one && one.crash ? [one, { ...one, crash: { ...one.crash, disk: 0 } }] : [one]
  if (!('parcel' in choice)) return crashing(choice)
  const { from, to, body } = choice.parcel
  return wire
    .filter((one) => one.from === from && one.to === to && one.body.type === body.type)
    .flatMap((envelope) => crashing({ ...choice, parcel: parcelOf(envelope) }))
}

/** Delivers the messages in flight and those that they cause. */
function deliverAll(session: Session, drawsPicks: boolean): void {
  for (let step = 0; step < MAX_EXAMPLE_STEPS; step++) {
    if (!applyFirst(session, dueMessages(session), drawsPicks)) return
  }
}

/** Delivers the newest message each time, so that a request reaches only the nodes that its response needs. */
function deliverUntilAnswered(session: Session, drawsPicks: boolean): void {
  for (let step = 0; step < MAX_SPARSE_STEPS && openRequests(session.world) > 0; step++) {
    if (!applyFirst(session, newestFirst(session.world, dueMessages(session)), drawsPicks)) return
  }
}

function dueMessages({ current, world }: Session): Due[] {
  const wire = undelivered(current, current.moments.length)
  const due = dueInOrder({ ...world, wire }).filter(({ choice }) => choice.kind !== 'fire')
  if (!current.model.protocol.strict) return due
  // In a search, only ticks move the clock, and a design may store the time that it reads.
  return due.map(({ choice, dueUs }) => ({
    dueUs,
    choice: choice.kind === 'deliver' ? { ...choice, atUs: world.timeUs } : choice,
  }))
}

/** Among messages of the same age, successive operations prefer opposite ends of the cluster. */
function newestFirst({ clients, wire }: World, due: readonly Due[]): Due[] {
  const sentUs = ({ choice }: Due): number => {
    if (!('parcel' in choice)) return 0
    return wire.findLast(({ body }) => body === choice.parcel.body)?.sentUs ?? 0
  }
  const operationCount = Object.values(clients).flat().length
  const inTieOrder = operationCount % 2 === 0 ? due.toReversed() : due
  return inTieOrder.toSorted((a, b) => sentUs(b) - sentUs(a))
}

/** Applies the first event that is possible, however late it is due. Returns false if there is none. */
function applyFirst(session: Session, events: readonly Due[], drawsPicks: boolean): boolean {
  const { model } = session.current
  const first = applyNextDue(model, session.world, Number.POSITIVE_INFINITY, events)
  if (first === null) return false
  const applied = drawsPicks ? withDrawnPicks(model, session.world, first, model.options.seed) : first
  session.push(applied.world, applied.moment)
  return true
}

/**
 * Lets timers fire until the cluster is at rest. One that never rests goes on only as far as it takes for the rule
 * to act and the requests to finish. Returns whether the run has grown.
 */
function continueToRest(
  session: Session,
  search: PlayedCommand,
  { awaitsRule }: ExampleOptions,
  drawsPicks: boolean,
): boolean {
  const start = session.current.moments.length
  // Only a later timer shows whether an earlier one led anywhere, so the run goes ahead and is then cut back.
  const end = fireTimers(session, awaitsRule, drawsPicks)
  session.goto(end)
  if (end > start && !contradictsVerdict(session, search)) return true
  session.goto(start)
  return false
}

/** The search hasn't covered the steps of these timers, so they may violate a property that it reports as holding. */
function contradictsVerdict({ current, world }: Session, { result }: PlayedCommand): boolean {
  return current.model.properties
    .filter(({ name }) => result.verdicts.some(({ property }) => property === name))
    .some((property) => {
      const { kind } =
        property.judge.kind === 'afterRepair'
          ? judgeState(current.model, world, property, MAX_FUTURE_STATES)
          : judgeSoFar(current, property)
      return kind === 'broken'
    })
}

/** Fires a few timers, and returns the length up to which the run is worth showing. */
function fireTimers(session: Session, awaitsRule: ExampleOptions['awaitsRule'], drawsPicks: boolean): number {
  let end = session.current.moments.length
  let isRuleAwaited = awaitsRule(session)
  for (let count = 0; count < MAX_TIMERS; count++) {
    const openBefore = openRequests(session.world)
    if (!fireNextTimer(session, drawsPicks)) return Math.max(end, withoutIdleTimers(session))
    session.batch(() => deliverAll(session, drawsPicks))
    const hasRuleActed = isRuleAwaited && !awaitsRule(session)
    if (hasRuleActed) isRuleAwaited = false
    if (hasRuleActed || openRequests(session.world) < openBefore) end = session.current.moments.length
  }
  return end
}

/** Returns false if no timer can fire, so that the cluster is at rest. */
function fireNextTimer(session: Session, drawsPicks: boolean): boolean {
  const { model } = session.current
  const timers = dueInOrder({ ...session.world, wire: [] })
  if (!applyFirst(session, timers, drawsPicks)) return false
  // Timers with the same deadline fire together, before any of their messages arrives.
  if (isSynchronous(model)) {
    const [first, ...others] = timers
    for (const { choice, dueUs } of others) if (dueUs === first?.dueUs) take(session, choice)
  }
  return true
}

/** Returns the length of the run without the timers at its end that expired without any effect. */
function withoutIdleTimers({ current: { moments } }: Session): number {
  const isIdleTimer = ({ choice, sent, outputs }: StepRecord): boolean =>
    choice.kind === 'fire' && sent.length + outputs.length === 0
  return moments.findLastIndex((step) => !isIdleTimer(step)) + 1
}

function openRequests({ clients }: World): number {
  return Object.values(clients)
    .flat()
    .filter(({ outcome }) => outcome === 'open').length
}
