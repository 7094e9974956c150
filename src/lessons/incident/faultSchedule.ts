/** Draws a fault schedule from an incident's episodes, and replays it on other code. */

import { catchError } from '../../core/base/errors.ts'
import { type RandomStream, randomStream } from '../../core/base/random.ts'
import { applyNextDue } from '../../core/run/due.ts'
import { findAbsence } from '../../core/scenario/commands/findAbsence.ts'
import { judgeSoFar } from '../../core/scenario/judgeSoFar.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { Session, type SessionInput } from '../../core/scenario/session.ts'
import type { Incident, ScriptLine } from '../format/incident/incident.ts'
import { shuffled } from '../format/optionOrder.ts'
import { LessonProblem } from '../format/parseLesson.ts'

/** The traffic and faults of what a learner calls a night, as plain scenario commands, with every random choice made. */
export interface FaultSchedule {
  readonly seed: number
  /** The commands of the system, and then those of each episode. */
  readonly scenes: readonly Scene[]
  /** The first scene that ends with the property violated, and how. Null if there is none. */
  readonly symptom: { readonly scene: number; readonly why: string } | null
}

interface Scene {
  readonly says: string
  readonly commands: readonly string[]
}

/** Receives each line of a script that has been tried, and the reason if it failed. */
export type LineObserver = (line: ScriptLine, problem: string | null) => void

const AWAIT = /^await (\S+)(?: from (\S+))?(?: to (\S+))?$/
const AWAIT_US = 1_000_000

/** Returns the incident's `cluster` command. A later setting replaces an earlier one, and `NAME=` removes it. */
export function clusterLine({ system }: Incident, words: readonly string[]): string {
  const all = [...system[0]!.text.split(/\s+/), ...words]
  const nameOf = (word: string): string => word.replace(/=.*/, '=')
  const isLatest = (word: string, i: number): boolean =>
    all.findLastIndex((one) => nameOf(one) === nameOf(word)) === i
  return all.filter((word, i) => !word.includes('=') || (isLatest(word, i) && !word.endsWith('='))).join(' ')
}

/** Throws `LessonProblem` at `line` if the protocol rejects the settings or lacks the symptom. */
export function startCluster(
  incident: Incident,
  words: readonly string[],
  input: SessionInput,
  line = incident.system[0]!.line,
): Session {
  const session = new Session(input)
  const problem = tryCommand(session, clusterLine(incident, words))
  if (problem !== null) throw new LessonProblem(incident.file, line, problem)
  const names = session.current.model.properties.map(({ name }) => name)
  if (names.includes(incident.symptom)) return session
  const reason = `the protocol has no property ${incident.symptom}; it has ${names.join(', ')}`
  throw new LessonProblem(incident.file, incident.system[0]!.line - 1, reason)
}

/** Returns how the run so far shows the incident's symptom, or null if it doesn't. */
export function symptomOf({ symptom }: Incident, { current }: Session): string | null {
  const { kind, why } = judgeSoFar(current, current.model.properties.find(({ name }) => name === symptom)!)
  return kind === 'broken' ? (why ?? '') : null
}

/**
 * Plays a random night. A command that doesn't apply is left out, because the message that it would drop may
 * not exist under every cause. Returns null if an `await` times out.
 */
export function drawFaultSchedule(
  incident: Incident,
  session: Session,
  seed: number,
  observe: LineObserver,
): FaultSchedule | null {
  const random = randomStream(seed, 'night')
  const drawn = incident.episodes.flatMap((one) =>
    Array.from({ length: random.integer(...one.times) }, () => one),
  )
  const episodes = shuffled(drawn, random).sort((a, b) => Number(a.isLast) - Number(b.isLast))
  const scenes: Scene[] = []
  let symptom: FaultSchedule['symptom'] = null
  let id = random.integer(100, 800)
  for (const { says, commands: lines } of [{ says: '', commands: incident.system.slice(1) }, ...episodes]) {
    id += random.integer(1, 9)
    const values = new Map([['id', String(id)]])
    const fill = braceFiller(values, session, random)
    const commands: string[] = []
    for (const line of lines) {
      const command = AWAIT.test(line.text) ? awaitMessage(session, line.text, values) : fill(line.text)
      const problem =
        command === null ? 'no such message was sent within a second' : tryCommand(session, command)
      observe(line, problem)
      if (command === null) return null
      if (problem === null) commands.push(command)
    }
    const why: string | null = symptom === null ? symptomOf(incident, session) : null
    if (why !== null) symptom = { scene: scenes.length, why }
    scenes.push({ says: fill(says), commands })
  }
  return { seed, scenes, symptom }
}

/** Returns the reason why a command doesn't apply, or null once it has been executed. */
export function tryCommand(session: Session, command: string): string | null {
  const absence = findAbsence(session, command)
  if (absence !== null) return absence
  const result = catchError(ScenarioProblem, () => session.execute(command))
  return result instanceof ScenarioProblem ? result.message : null
}

/** Returns a function that replaces each brace with its entry in `values`, which it draws if there is none yet. */
export function braceFiller(
  values: Map<string, string>,
  session: Session,
  random: RandomStream,
): (text: string) => string {
  return (text) =>
    text.replace(/\{([^{}\s"]+)\}/g, (_, name: string) => {
      if (!values.has(name)) values.set(name, drawValue(name, session, [...values.values()], random))
      return values.get(name)!
    })
}

/** Draws a number for `5..9`, an option for `a|b`, and for any other name a node that has no name yet. */
function drawValue(name: string, session: Session, taken: readonly string[], random: RandomStream): string {
  const [, min, max] = /^(\d+)\.\.(\d+)$/.exec(name) ?? []
  if (min !== undefined) return String(random.integer(Number(min), Number(max)))
  const free = session.run?.model.cluster.names.filter((node) => !taken.includes(node)) ?? []
  return random.choose(name.includes('|') || free.length === 0 ? name.split('|') : free)
}

/** Returns the `run` command that ends when the message is sent, and names its sender and receiver. */
function awaitMessage(session: Session, text: string, values: Map<string, string>): string | null {
  const [, type, ...ends] = AWAIT.exec(text)!
  const names = ends.map((end) => /^\{(.*)\}$/.exec(end ?? '')?.[1])
  const fits = (node: string, i: number): boolean => {
    if (names[i] === undefined) return (ends[i] ?? node) === node
    return values.has(names[i]) ? values.get(names[i]) === node : ![...values.values()].includes(node)
  }
  const { model } = session.current
  const { timeUs } = session.world
  const next = (state: typeof session.world) => applyNextDue(model, state, timeUs + AWAIT_US)
  for (let step = next(session.world); step !== null; step = next(step.world)) {
    const sent = step.moment.sent.find(({ from, to, body }) => body.type === type && [from, to].every(fits))
    if (sent === undefined) continue
    for (const [i, name] of names.entries())
      if (name !== undefined) values.set(name, i === 0 ? sent.from : sent.to)
    return `run ${Math.ceil((step.world.timeUs - timeUs) / 1000)}ms`
  }
  return null
}
