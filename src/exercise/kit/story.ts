/** storyOf: a trace as plain data that the fork can send, with its picture and the token that replays it. */

import { canonicalText, type Value } from '../../base/canonical.ts'
import type { TimelineRow, TimelineView, View } from '../../base/view.ts'
import { LOOK_AHEAD, type StepDetails, sightOf } from '../../draw/inspect.ts'
import { brief } from '../../draw/state.ts'
import { type Step, stepsOf } from '../../draw/steps.ts'
import { timelineOf } from '../../draw/timeline.ts'
import { nextChoices } from '../../run/explore/nextChoices.ts'
import { replay } from '../../run/replay.ts'
import { type Story as TokenStory, tokenOf } from '../../run/story/token.ts'
import { isAnother, metBy } from '../../run/story/worldHash.ts'
import { apply, begin } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import type { DiskEffect } from '../../world/disk.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'

export interface Story {
  readonly steps: number
  readonly token: string
  readonly picture: View
}

/** A story to walk through step by step: its picture, and the state of the cluster after each step. Plain data. */
export interface StoryWalk {
  readonly picture: TimelineView
  readonly nodes: readonly string[]
  readonly steps: readonly Step[]
  /** `sights[0]` shows the cluster before the first step. */
  readonly sights: readonly StepDetails[]
  /** The choices that are possible after the last step. */
  readonly next: readonly Choice[]
  /** Why the story stops early, where the answer now does something else. */
  readonly stopped: string | null
  /** One sentence that says so where the same steps now lead to other states. */
  readonly changed: string | null
}

/** Returns the lines that the answer has logged since the last call. */
type TakeLines = () => readonly string[]

/** How many logged lines of one step the picture shows. */
const MAX_LINES = 4
const MAX_CHARACTERS = 60
/** How many worlds the properties that look ahead may explore, for all places of a story together. */
const LOOK_AHEAD_IN_ALL = 40_000

/** The trace begins in the model's first world. `program` is what the token names: see `programOf`. */
export function storyOf(
  model: Model,
  trace: readonly Choice[],
  program: string,
  takeLines: TakeLines = () => [],
): Story & { readonly picture: TimelineView } {
  const { cluster, params, options } = model
  const met = metBy(model, trace)
  const token = tokenOf({ program, rules: [], names: cluster.names, params, options, trace, met })
  const { worlds, moments } = walk(model, trace, takeLines)
  return { steps: trace.length, token, picture: pictureOf(model, worlds, moments) }
}

/** The same story with the state of the cluster after each step. */
export function walkedStory(
  model: Model,
  story: Pick<TokenStory, 'trace' | 'met'>,
  takeLines: TakeLines = () => [],
): StoryWalk {
  const { trace } = story
  const { worlds, moments, stopped } = walk(model, trace, takeLines)
  const lookAhead = Math.min(LOOK_AHEAD, Math.ceil(LOOK_AHEAD_IN_ALL / worlds.length))
  const sights = worlds.map((world, i) =>
    sightOf(model, world, worlds[i - 1] ?? null, moments[i - 1] ?? null, lookAhead),
  )
  const next = nextChoices(model, worlds.at(-1)!)
  // The properties that look ahead have run the answer: what it logged then belongs to no step.
  takeLines()
  return {
    picture: pictureOf(model, worlds, moments),
    nodes: model.cluster.names,
    steps: stepsOf(model, moments),
    sights,
    next,
    stopped:
      stopped === null
        ? null
        : `The story cannot go on: step ${stopped.step} of ${trace.length} is not possible now, because ${stopped.why}.`,
    changed:
      stopped === null && isAnother(story, worlds)
        ? 'The answer has changed since this story was recorded. The same choices now lead to another state.'
        : null,
  }
}

interface Walk {
  readonly worlds: readonly World[]
  readonly moments: readonly StepRecord[]
  readonly stopped: { readonly step: number; readonly why: string } | null
}

/** Replays one step at a time, to know which step has logged a line. */
function walk(model: Model, trace: readonly Choice[], takeLines: TakeLines): Walk {
  const worlds = [begin(model).world]
  const moments: StepRecord[] = []
  takeLines()
  for (const [i, choice] of trace.entries()) {
    const { moments: seen, worlds: next, stopped } = replay(model, worlds[i]!, [choice])
    if (stopped !== null) return { worlds, moments, stopped: { step: i + 1, why: stopped.why } }
    moments.push(withLines(seen[0]!, withoutRepeat(takeLines())))
    worlds.push(next[1]!)
  }
  return { worlds, moments, stopped: null }
}

/** Every step runs twice, to find out whether it is deterministic, and so it logs everything twice. */
export function withoutRepeat(lines: readonly string[]): readonly string[] {
  const half = lines.length / 2
  const twice = lines.slice(0, half).every((line, i) => line === lines[half + i])
  return Number.isInteger(half) && twice ? lines.slice(0, half) : lines
}

function withLines(moment: StepRecord, lines: readonly string[]): StepRecord {
  const node = actorOf(moment.choice)
  if (node === null || lines.length === 0) return moment
  const shown =
    lines.length > MAX_LINES
      ? [...lines.slice(0, MAX_LINES - 1), `... ${lines.length - MAX_LINES + 1} lines more`]
      : lines
  const logged = shown.map((text) => ({ node, text: cut(text) }))
  return { ...moment, logs: [...moment.logs, ...logged] }
}

function actorOf(choice: Choice): string | null {
  if (choice.kind === 'deliver') return choice.parcel.to
  return choice.kind === 'fire' || choice.kind === 'restart' ? choice.node : null
}

/** The timeline. At every crash a note says what the disk has lost, at every restart what is on it. */
function pictureOf(model: Model, worlds: readonly World[], moments: readonly StepRecord[]): TimelineView {
  const view = timelineOf(model, moments, { labels: 'step' })
  const rows = view.rows.flatMap((row): TimelineRow[] => {
    if (row.what.kind !== 'mark') return [row]
    const { lane, mark } = row.what
    if (mark === 'crash') {
      const lost = notOnDisk(model, worlds, moments, row.step, lane)
      const what = { ...row.what, text: 'crash' }
      return lost === '' ? [row] : [{ ...row, what }, note(row, `not on the disk of ${lane}: ${lost}`)]
    }
    if (mark === 'restart')
      return [row, note(row, `on the disk of ${lane}: ${onDisk(worlds[row.step]!, lane)}`)]
    return [row]
  })
  return { ...view, rows }
}

function note({ step }: TimelineRow, text: string): TimelineRow {
  return { label: '', step, what: { kind: 'note', text: cut(text) } }
}

/** The writes that the node lost with its power: those that it had not synced, and those that it was about to make. */
function notOnDisk(
  model: Model,
  worlds: readonly World[],
  moments: readonly StepRecord[],
  step: number,
  node: string,
): string {
  const writes: DiskEffect[] = []
  const add = (effects: StepRecord['wrote']): void => {
    for (const { node: writer, effect } of effects)
      if (writer !== node) continue
      else if (effect.kind === 'sync') writes.length = 0
      else writes.push(effect)
  }
  for (const moment of moments.slice(0, step + 1)) add(moment.wrote)
  const reached = moments[step]!.wrote.length
  for (const { node: writer, effect } of writesWithoutCrash(
    model,
    worlds[step]!,
    moments[step]!.choice,
  ).slice(reached))
    if (writer === node && effect.kind !== 'sync') writes.push(effect)
  const { keys, logs } = worlds[step + 1]!.nodes[node]!.disk.current
  const lost = new Map<string, string>()
  for (const effect of writes) {
    if (effect.kind === 'write' && !same(keys[effect.key], effect.value))
      lost.set(effect.key, `${effect.key}=${brief(effect.value)}`)
    if (effect.kind === 'append' && !(logs[effect.log] ?? []).some((record) => same(record, effect.record)))
      lost.set(`${effect.log} ${canonicalText(effect.record)}`, `${effect.log}: ${brief(effect.record)}`)
  }
  return [...lost.values()].join(', ')
}

/** All that the handler would have written if the node had not lost power in it. */
function writesWithoutCrash(model: Model, world: World, choice: Choice): StepRecord['wrote'] {
  if (!('crash' in choice) || choice.crash === undefined) return []
  const { crash: _, ...whole } = choice
  const applied = apply(model, world, whole)
  return applied.kind === 'applied' ? applied.moment.wrote : []
}

function same(a: Value | undefined, b: Value): boolean {
  return a !== undefined && canonicalText(a) === canonicalText(b)
}

function onDisk(world: World, node: string): string {
  const { keys, logs } = world.nodes[node]!.disk.current
  const parts = [
    ...Object.entries(keys).map(([key, value]) => `${key}=${brief(value)}`),
    ...Object.entries(logs).map(([log, records]) => `${log}: ${records.map(brief).join(' ')}`),
  ]
  return parts.join(', ') || 'nothing'
}

function cut(text: string): string {
  const line = text.replace(/\s+/g, ' ')
  return line.length <= MAX_CHARACTERS ? line : `${line.slice(0, MAX_CHARACTERS - 1)}…`
}

/** The program that the tokens of a check name: its exercise and its own name. */
export function programOf(exercise: string, check: string): string {
  return `exercise:${exercise}/${check}`
}

/** Reads what `programOf` wrote; null for the name of a protocol. */
export function checkOf(program: string): { readonly exercise: string; readonly check: string } | null {
  const [, exercise, check] = /^exercise:([a-z0-9-]+)\/(.*)$/s.exec(program) ?? []
  return exercise === undefined || check === undefined ? null : { exercise, check }
}
