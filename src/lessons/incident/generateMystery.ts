/** Generates a fair incident from a seed: its evidence rules out every suspect but the guilty one. */

import { randomStream } from '../../core/base/random.ts'
import { t } from '../../core/base/text/language.ts'
import type { Run, SessionInput } from '../../core/scenario/session.ts'
import type { Model } from '../../core/world/model.ts'
import type { Incident } from '../format/incident/incident.ts'
import { shuffled } from '../format/optionOrder.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import { findAlibis, type GuessObserver } from './alibis.ts'
import { drawFaultSchedule, type LineObserver, startCluster } from './faultSchedule.ts'
import { limitGuesses } from './limitGuesses.ts'
import type { LogLine, Mystery } from './mystery.ts'
import { eventWords, type NodeStep, stepsOf } from './nodeLog.ts'
import { retell } from './retell.ts'

export const MAX_LINES = 79
const MAX_SCHEDULES = 60
const MAX_SKEW_MS = 40
const HOUR_MS = 3_600_000

/** Draws the cause first, so that all are equally likely. Throws `LessonProblem` if no night is fair. */
export function generateMystery(
  incident: Incident,
  seed: number,
  input: SessionInput,
  observe: LineObserver = () => {},
): Mystery {
  const random = randomStream(seed, `incident ${incident.id}`)
  const [suspects, fixes] = [shuffled(incident.causes, random), shuffled(incident.fixes, random)]
  const cause = random.integer(0, suspects.length - 1)
  const guilty = suspects[cause]!
  startCluster(incident, [], input)
  const models = suspects.map(({ words, line }) => startCluster(incident, words, input, line).current.model)
  const flaws: string[] = []
  const onGuess = limitGuesses(incident)
  for (let tried = 0; tried < MAX_SCHEDULES; tried++) {
    const scheduleSeed = random.integer(1, 1e9)
    const session = startCluster(incident, [...guilty.words, `seed=${scheduleSeed}`], input)
    const schedule = session.batch(() => drawFaultSchedule(incident, session, scheduleSeed, observe))
    const symptom = schedule?.symptom?.why ?? null
    if (schedule === null || symptom === null) {
      flaws.push(
        schedule === null
          ? 'an await timed out'
          : `${incident.symptom} held (add an episode that triggers the bug; all episodes share one cluster, so give at=end to one that finishes the protocol)`,
      )
      continue
    }
    const run = session.current
    const nodes = loggedNodes(incident, run, scheduleSeed)
    if (nodes.flatMap(({ lines }) => lines).length > MAX_LINES) {
      flaws.push(`the logs had more than ${MAX_LINES} lines (log fewer events, or remove an episode)`)
      continue
    }
    const judged = models.map((model) => alibisOf(model, incident, run, nodes, onGuess))
    const alibis = judged.map((one) => one.alibis)
    const uncleared = suspects.find((_, i) => i !== cause && alibis[i]!.length === 0)
    if (uncleared !== undefined) {
      flaws.push(
        `no line cleared ${uncleared.id} (log what the faulty node gets and sends, in an episode where the two differ)`,
      )
      continue
    }
    const match = new RegExp(incident.victim ?? '').exec(symptom)
    const victim = match?.[1] ?? match?.[0] ?? ''
    const evidence = {
      id: incident.id,
      title: incident.title,
      ticket: incident.ticket.replaceAll('{victim}', victim),
      logs: nodes.map(({ node, lines }) => ({ node, lines })),
      suspects: suspects.map(({ says }) => says),
      fixes: fixes.map(({ says }) => says),
    }
    const steps = nodes.flatMap(({ places }) => places)
    const triggers = nodes.flatMap(({ node, steps: own }) =>
      own
        .filter(({ lines }) => lines.length > 0)
        .map(({ event }) => eventWords({ model: run.model, node, templates: incident.logs }, event!)),
    )
    const instead = judged.map((one) => one.instead)
    return { evidence, truth: { suspects, fixes, cause, alibis, instead, steps, triggers, schedule, victim } }
  }
  const counts = [...Map.groupBy(flaws, (flaw) => flaw)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([flaw, { length }]) => `in ${length}, ${flaw}`)
  const reason = `none of ${MAX_SCHEDULES} nights was fair with the cause ${guilty.id}: ${counts.join('; ')}`
  throw new LessonProblem(incident.file, guilty.line, reason)
}

/**
 * Starts with the impossible lines of the node that has the most, which the hints point to. If there are
 * any, every other step counts too that would have gone differently, and so does its immediate repetition.
 */
function alibisOf(
  model: Model,
  { logs: templates }: Incident,
  run: Run,
  nodes: readonly LoggedNode[],
  onGuess: GuessObserver,
): { alibis: (readonly string[])[]; instead: Sentences } {
  const instead: Sentences = {}
  const all = nodes.flatMap(({ steps }) => steps)
  const alone = retell({ model, templates }, run, all, false)
  const proofs = nodes.map(({ node, steps, lines }) => {
    const found = steps.some((step) => alone.has(step))
      ? findAlibis({ model, node, templates }, run, steps, onGuess)
      : []
    const writers = steps.flatMap((one) => one.lines.map(() => one))
    return found.map((indexes) => indexes.map((i) => ({ step: writers[i]!, place: lines[i]!.place })))
  })
  const proven = proofs.sort((a, b) => b.length - a.length).flat()
  const alibis: (readonly string[])[] = proven.map((group) => group.map(({ place }) => place))
  if (proven.length === 0) return { alibis, instead }
  const joint = retell({ model, templates }, run, all, true)
  const how = (step: NodeStep): string | undefined => joint.get(step) ?? alone.get(step)
  for (const group of proven) {
    const shared = group.map(({ step }) => how(step)).find(Boolean)
    for (const { step, place } of group)
      instead[place] =
        how(step) ??
        shared ??
        t("{node} couldn't have logged this after the lines above.", { node: step.node })
  }
  for (const { steps, places } of nodes)
    for (const [i, step] of steps.filter(({ lines }) => lines.length > 0).entries()) {
      const before = steps.findLast(({ index, lines }) => index < step.index && lines.length > 0)
      const isRepeat = before?.lines.join() === step.lines.join()
      const sentence = how(step) ?? (isRepeat ? instead[places[i - 1]![0]!] : undefined)
      if (sentence === undefined || places[i]![0]! in instead) continue
      alibis.push(places[i]!)
      for (const place of places[i]!) instead[place] = sentence
    }
  return { alibis, instead }
}

type Sentences = { [place: string]: string }

interface LoggedNode {
  readonly node: string
  readonly steps: readonly NodeStep[]
  readonly lines: readonly LogLine[]
  /** The places of the lines, grouped by step. */
  readonly places: readonly (readonly string[])[]
}

/** Returns the nodes that logged anything. Each clock is off by a constant. */
function loggedNodes({ logs: templates }: Incident, run: Run, seed: number): LoggedNode[] {
  const random = randomStream(seed, 'logs')
  const startMs = random.integer(HOUR_MS, 5 * HOUR_MS)
  const all = run.model.cluster.names.map((node) => ({
    node,
    steps: stepsOf(run, { model: run.model, node, templates }),
  }))
  const isLogged = (name: string | undefined): boolean =>
    all.some(({ node, steps }) => node === name && steps.some(({ lines }) => lines.length > 0))
  return all.flatMap(({ node, steps: own }) => {
    const steps = own.map((step) => (isLogged(step.request?.to) ? step : { ...step, request: null }))
    const offsetMs = startMs + random.integer(-MAX_SKEW_MS, MAX_SKEW_MS)
    let number = random.integer(100, 900)
    const groups = steps
      .filter(({ lines }) => lines.length > 0)
      .map(({ lines, nowUs }) => {
        const time = new Date(offsetMs + nowUs / 1000).toISOString().slice(11, 23)
        return lines.map((text) => ({ place: `${node}:${number++}`, time, text }))
      })
    const places = groups.map((lines) => lines.map(({ place }) => place))
    return groups.length === 0 ? [] : { node, steps, lines: groups.flat(), places }
  })
}
