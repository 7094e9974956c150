/**
 * The service of a saga: one step and its compensation, each a local transaction. A step changes an amount, such as free seats or
 * the money in an account. It is refused if the amount would fall below zero.
 */
import { ownValue } from '../../base/ownValue.ts'
import type { Context } from '../../node/node.ts'

export interface ServiceRules {
  /** Called when the step is requested. `before` is its state. */
  onDo(before: StepState): 'do' | 'answer done' | 'answer refused'
  /** Called when the compensation is requested. */
  onUndo(before: StepState): 'undo' | 'note' | 'answer'
}

/**
 * The state of a step. `refused` is final: a late copy of the call must not take a seat that has become free, because nobody would
 * undo that. `fenced`: the compensation arrived before the step, so the step must not be done any more.
 */
type StepState = 'nothing' | 'done' | 'refused' | 'undone' | 'fenced'

export const serviceRules: ServiceRules = {
  onDo: (before) => (before === 'nothing' ? 'do' : before === 'done' ? 'answer done' : 'answer refused'),
  onUndo: (before) => (before === 'done' ? 'undo' : before === 'nothing' ? 'note' : 'answer'),
}

/** A message for a neighbour. It is stored until the neighbour has confirmed it. */
export interface Notification {
  readonly to: string
  readonly type: 'do' | 'undo'
}

/** `amount` and `delta` come from list parameters, where a value such as `+1` is parsed as a string. */
export type ServiceConfig = {
  readonly amount: number | string
  readonly delta: number | string
  readonly isPivot?: boolean
}

interface Step {
  readonly state: StepState
  readonly times: number
  /** An outbox with one message; undefined if there is none. */
  readonly tell?: Notification
}

interface Book {
  readonly amount: number
  readonly steps: { readonly [saga: string]: Step }
}

const NOTHING: Step = { state: 'nothing', times: 0 }

function readBook(ctx: Context<ServiceConfig>): Book {
  return ctx.disk.read<Book>('book') ?? { amount: Number(ctx.config.amount), steps: {} }
}

/** Announces the steps that are in effect, after a restart. */
export function announceSteps(ctx: Context<ServiceConfig>): void {
  for (const [saga, { times }] of Object.entries(readBook(ctx).steps)) announceStep(ctx, saga, times)
}

function announceStep(ctx: Context<ServiceConfig>, saga: string, times: number): void {
  ctx.output({ type: 'step', saga, times, ...(ctx.config.isPivot && { isPivot: true }) })
}

interface StepOptions {
  /** True after the pivot. A refusal is then not final, and the call is repeated. */
  readonly mustHappen?: boolean
  /** The message for a neighbour after this answer. It is written to disk together with the step, so that a crash cannot lose it. */
  tells?(answer: 'done' | 'refused'): Notification | null
}

/** Does the step, or refuses it. The answer is stored, so that a copy of the call gets the same answer. */
export function doStep(
  rule: ServiceRules,
  ctx: Context<ServiceConfig>,
  saga: string,
  { mustHappen = false, tells = () => null }: StepOptions = {},
): 'done' | 'refused' {
  const book = readBook(ctx)
  const before = ownValue(book.steps, saga) ?? NOTHING
  const move = rule.onDo(before.state)
  const amount = book.amount + Number(ctx.config.delta)
  const isNew = move === 'do' && amount >= 0
  const answer = isNew || move === 'answer done' ? 'done' : 'refused'
  if (isNew) saveStep(ctx, saga, amount, { state: 'done', times: before.times + 1 }, tells(answer))
  else if (move === 'do' && before.state === 'nothing' && !mustHappen)
    saveStep(ctx, saga, book.amount, { state: 'refused', times: 0 }, tells(answer))
  else saveNotification(ctx, saga, tells(answer))
  return answer
}

/** Undoes the step. Null if that is not possible now, because the amount has been spent. `tells` is as in `StepOptions`. */
export function undoStep(
  rule: ServiceRules,
  ctx: Context<ServiceConfig>,
  saga: string,
  tells: () => Notification | null = () => null,
): 'undone' | null {
  const book = readBook(ctx)
  const before = ownValue(book.steps, saga) ?? NOTHING
  const move = rule.onUndo(before.state)
  if (move === 'answer') {
    saveNotification(ctx, saga, tells())
    return 'undone'
  }
  if (move === 'note') {
    saveStep(ctx, saga, book.amount, { state: 'fenced', times: 0 }, tells())
    return 'undone'
  }
  const amount = book.amount - Number(ctx.config.delta) * before.times
  if (amount < 0) return null
  saveStep(ctx, saga, amount, { state: 'undone', times: 0 }, tells())
  ctx.output({ type: 'undone', saga })
  return 'undone'
}

/** Writes the step in one local transaction. */
function saveStep(
  ctx: Context<ServiceConfig>,
  saga: string,
  amount: number,
  step: Step,
  tell: Notification | null,
): void {
  write(ctx, amount, saga, tell === null ? step : { ...step, tell })
  announceStep(ctx, saga, step.times)
}

/** Writes only the message for the neighbour. */
function saveNotification(ctx: Context<ServiceConfig>, saga: string, tell: Notification | null): void {
  const { amount, steps } = readBook(ctx)
  if (tell !== null) write(ctx, amount, saga, { ...(ownValue(steps, saga) ?? NOTHING), tell })
}

function write(ctx: Context<ServiceConfig>, amount: number, saga: string, step: Step): void {
  ctx.disk.write('book', { amount, steps: { ...readBook(ctx).steps, [saga]: step } })
  ctx.disk.sync()
}

/** The messages that are not confirmed yet, by saga. */
export function pendingNotifications(
  ctx: Context<ServiceConfig>,
): readonly (readonly [saga: string, row: Notification])[] {
  return Object.entries(readBook(ctx).steps).flatMap(([saga, { tell }]) =>
    tell === undefined ? [] : [[saga, tell] as const],
  )
}

/** Removes a message that the neighbour has confirmed. */
export function removeNotification(ctx: Context<ServiceConfig>, saga: string): void {
  const { amount, steps } = readBook(ctx)
  const { tell: _, ...step } = steps[saga]!
  write(ctx, amount, saga, step)
}

/** Takes up to `wanted` of the amount, outside any saga. */
export function spend(ctx: Context<ServiceConfig>, wanted: number): number {
  const book = readBook(ctx)
  const taken = Math.min(wanted, book.amount)
  if (taken > 0) {
    ctx.disk.write('book', { ...book, amount: book.amount - taken })
    ctx.disk.sync()
  }
  return taken
}

/** Adds to the amount, outside any saga. */
export function restock(ctx: Context<ServiceConfig>, amount: number): void {
  const book = readBook(ctx)
  ctx.disk.write('book', { ...book, amount: book.amount + amount })
  ctx.disk.sync()
}
