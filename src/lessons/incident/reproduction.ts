/** Turns an incident's proof into a puzzle, in which the learner makes the guilty code show the symptom. */
import { say, sayLabel, t } from '../../core/base/text/language.ts'
import { sceneAt } from '../../core/draw/figure/sceneAt.ts'
import { earlyTimer } from '../../core/run/earlyTimer.ts'
import { currentViolation } from '../../core/run/explore/evaluateProperties.ts'
import { numberedMoves } from '../../core/scenario/commands/messages.ts'
import { moveNumber } from '../../core/scenario/commands/moveCommands.ts'
import { type Run, Session, type SessionInput } from '../../core/scenario/session.ts'
import { allOutcomes } from '../../core/world/allOutcomes.ts'
import type { Choice, HandlerPath } from '../../core/world/choice.ts'
import type { Fault } from '../../core/world/choiceKinds.ts'
import { sameParcel } from '../../core/world/draft.ts'
import { MOVE_KINDS } from '../../core/world/moveKinds.ts'
import { isSynchronous } from '../../core/world/timing.ts'
import { envelopeText, localUs, slotText } from '../../core/world/world.ts'
import type { Incident } from '../format/incident/incident.ts'
import { alike } from '../run/figure/exampleRun.ts'
import { take } from '../run/figure/fork.ts'
import { obeyTiming } from '../run/puzzle/obeyTiming.ts'
import type { Judge, Puzzle } from '../run/puzzle/puzzle.ts'
import { proofCommands } from './experiments.ts'
import { clusterLine, tryCommand } from './faultSchedule.ts'

const MAX_ENDINGS = 500

export interface ReproductionPuzzle extends Puzzle {
  /** The setup without the cause and any other faulty rule. Null if the solution breaks that cluster too. */
  readonly correct: readonly string[] | null
}

/** `words` select the cause. The solution is empty if the proof's search doesn't lead to one. */
export function reproductionPuzzle(
  incident: Incident,
  words: readonly string[],
  input: SessionInput,
): ReproductionPuzzle {
  const proof = proofCommands(incident, words)
  const budgets = proof
    .pop()!
    .split(/\s+/)
    .filter((word) => word.includes('='))
  // A `set` network never consumes a message, which suits a search but would confuse a player.
  const setup = proof.with(0, proof[0]!.replace(' network=set', ''))
  const mayCrash = budgets.some((word) => word.startsWith('crashes='))
  const mayDuplicate = setup[0] !== proof[0] || budgets.some((word) => word.startsWith('dups='))
  const solve = (commands: readonly string[]): string[] | null => {
    const searched = sessionAfter(commands, input)
    const isSet = searched.current.model.options.wire === 'set'
    const [verdict] = searched.execute(['explore', incident.symptom, ...budgets].join(' ')).found ?? []
    if (verdict?.kind !== 'broken') return null
    const solution = (trace: readonly Choice[]) =>
      solutionOf(sessionAfter(setup, input), trace, incident, isSet)
    // A synchronous search loses the messages to a crashed node, which a player may just leave in flight.
    const lossless = isSynchronous(searched.current.model)
      ? solution(verdict.trace.filter(({ kind }) => kind !== 'drop'))
      : null
    // A crash between two steps is easier to find, and lets out the messages that make the failure visible.
    return lossless ?? solution(verdict.trace.flatMap(withLaterCrash)) ?? solution(verdict.trace)
  }
  // The proof's counterexample may reuse a message that the puzzle's setup has consumed.
  const solution = solve(proof) ?? solve(setup) ?? []
  const faults: Fault[] = ['drop']
  if (mayDuplicate) faults.push('duplicate')
  if (mayCrash) faults.push('crash')
  // These would multiply the moves, so they are offered only if they are of use.
  const crashesMidway = solution.some((line) => line.includes(' crash='))
  const cluster = clusterLine(incident, incident.proof.words).replace(/ (?:rule\.\S+|network=set)/g, '')
  const correct = setup.with(0, cluster)
  const start = sessionAfter(setup, input).current.moments.length
  const isSound = !breaksToo(incident, correct, sessionAfter([...setup, ...solution], input), start)
  return {
    setup,
    faults,
    crashesMidway,
    traitors: [],
    extras: [],
    limit: null,
    solution,
    correct: isSound ? correct : null,
  }
}

/** A failure counts only if it is the bug's doing. */
export function reproductionJudge(incident: Incident, { correct }: ReproductionPuzzle): Judge {
  return (session, start) => {
    const standing = symptomJudge(incident)(session, start)
    if (!standing.done || correct === null || !breaksToo(incident, correct, session, start)) return standing
    return {
      ...standing,
      done: false,
      says: t("These moves break the correct protocol too, so they don't show the bug."),
    }
  }
}

/** Repeats the steps after `start` on another setup, leaving out those that are impossible there. */
function breaksToo(incident: Incident, setup: readonly string[], played: Session, start: number): boolean {
  const session = new Session(played)
  if (setup.some((line) => tryCommand(session, line) !== null)) return false
  const from = session.current.moments.length
  for (const { choice } of played.current.moments.slice(start)) {
    const { run, world } = session
    const isTaken = [choice, ...alike(world, choice)].some((one) => take(session, one))
    if (isTaken && earlyTimer(session.current, from) !== null) session.run = run
  }
  return symptomJudge(incident)(session, from).done
}

/** A failure counts once the board shows it, and not as soon as it has become possible or certain. */
function symptomJudge({ symptom, shows }: Incident): Judge {
  return ({ current: run, world }, start) => {
    const { model, moments } = run
    const property = model.properties.find(({ name }) => name === symptom)
    const tiles = shows.length === 0 ? [] : sceneAt(run, moments.length).nodes
    const unseen = shows.find(({ nodes, value }) =>
      tiles.every(({ name, values }) => !nodes.includes(name) || values.every(({ text }) => text !== value)),
    )
    const isLiveness = property?.judge.kind === 'afterRepair'
    const isDue = property !== undefined && (!isLiveness || isIdle(run))
    const pending = (says: string) => ({ steps: moments.length - start, done: false, says })
    if (isDue && isLiveness && hasNews(run))
      return pending(t('A message in flight can still change the outcome.'))
    const why = isDue ? currentViolation(model, world, property) : null
    if (why !== null && unseen !== undefined) {
      const words = {
        nodes: unseen.nodes.reduce((a, b) => t('{a} or {b}', { a, b })),
        value: sayLabel(unseen.value),
      }
      return pending(
        t("That's a violation, but not yet the ticket's. Go on until {nodes} shows “{value}”.", words),
      )
    }
    const says = why === null ? '' : t('The failure: {why}.', { why: say(why) })
    return { steps: moments.length - start, done: why !== null, says }
  }
}

/** Ignores the timers that run from the start, such as heartbeats, because they never end. */
function isIdle({ worlds }: Run): boolean {
  return Object.entries(worlds.at(-1)!.nodes).every(
    ([name, { up, timers }]) =>
      up && timers.every(({ timer }) => worlds[0]!.nodes[name]!.timers.some((one) => one.timer === timer)),
  )
}

/** Returns true if a node would react to a message in flight. Delivering the others would be a chore. */
function hasNews({ model, worlds }: Run): boolean {
  const { wire, nodes, timeUs } = worlds.at(-1)!
  return wire.some(({ from, to, body, op }) => {
    const slot = nodes[to]
    if (slot === undefined) return false
    const event = { kind: 'receive', from, body, op } as const
    return allOutcomes(model, to, slot, event, localUs(slot.clock, timeUs), false).some(
      (outcome) => outcome.effects.length > 0 || slotText(outcome.slot) !== slotText(slot),
    )
  })
}

function sessionAfter(commands: readonly string[], input: SessionInput): Session {
  const session = new Session(input)
  for (const command of commands) session.execute(command)
  return session
}

function withLaterCrash(choice: Choice): Choice[] {
  if ((choice.kind !== 'deliver' && choice.kind !== 'fire') || !choice.crash) return [choice]
  const { crash, ...whole } = choice
  return [
    whole,
    { kind: 'crash', node: choice.kind === 'fire' ? choice.node : choice.parcel.to, disk: crash.disk },
  ]
}

/** Spells out the duplicates that a counterexample on a `set` network leaves implicit. */
function solutionOf(
  session: Session,
  trace: readonly Choice[],
  incident: Incident,
  isSet: boolean,
): string[] | null {
  obeyTiming(session, [])
  const lines: string[] = []
  const play = (line: string): boolean => tryCommand(session, line) === null && lines.push(line) > 0
  for (const [i, choice] of trace.entries()) {
    if (isSet && choice.kind === 'deliver') {
      const copies = session.world.wire.filter((one) => sameParcel(one, choice.parcel)).length
      const isReused = trace
        .slice(i + 1)
        .some((one) => one.kind === 'deliver' && sameParcel(one.parcel, choice.parcel))
      if (isReused && copies === 1) play(commandOf(session, { ...choice, kind: 'duplicate' }))
    }
    play(commandOf(session, choice))
  }
  const { current, world } = session
  const property = current.model.properties.find(({ name }) => name === incident.symptom)!
  if (property.judge.kind === 'always' && currentViolation(current.model, world, property) === null)
    return null
  const end = (verbs: readonly string[]) => endingOf(session, current, verbs, symptomJudge(incident))
  const ending = end(['deliver']) ?? end(['deliver', 'drop'])
  return ending && [...lines, ...ending]
}

/** Finds the fewest further moves after which the board shows the failure. */
function endingOf(session: Session, from: Run, verbs: readonly string[], judge: Judge): string[] | null {
  session.run = from
  const queue = new Map([['', { run: from, lines: [] as string[] }]])
  if (judge(session, 0).done) return []
  for (const { run, lines } of queue.values()) {
    if (queue.size > MAX_ENDINGS) break
    session.run = run
    const moves = numberedMoves(session).flatMap(({ kind }, i) =>
      kind === 'deliver' ? verbs.map((verb) => `${verb} ${i + 1}`) : `fire ${i + 1}`,
    )
    for (const line of moves) {
      session.run = run
      if (tryCommand(session, line) !== null) continue
      const { wire, nodes } = session.world
      const key = [...wire.map(envelopeText).sort(), ...Object.values(nodes).map(slotText)].join()
      if (queue.has(key)) continue
      if (judge(session, 0).done) return [...lines, line]
      queue.set(key, { run: session.current, lines: [...lines, line] })
    }
  }
  return null
}

function commandOf(session: Session, choice: Choice): string {
  const { picks = [], crash } = choice as HandlerPath
  const path = [
    ...picks.map((pick) => ` pick=${pick}`),
    crash ? ` crash=${crash.after} disk=${crash.disk}` : '',
  ].join('')
  const row = MOVE_KINDS[choice.kind]
  const command = row.on === null ? choice.kind : row.command
  if ('parcel' in choice)
    return `${command} ${moveNumber(session, { kind: 'deliver', parcel: choice.parcel })}${path}`
  if (choice.kind === 'fire') {
    const { node, timer, arg } = choice
    return `${command} ${moveNumber(session, { kind: 'fire', node, timer, arg })}${path}`
  }
  return 'node' in choice ? `${command} ${choice.node}` : command
}
