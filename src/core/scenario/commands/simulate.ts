/** The `simulate` command, which executes one seeded random run and advances the session to its end. */

import {
  counted,
  data,
  grouped,
  joined,
  type LocalizableText,
  prose,
  sentence,
} from '../../base/text/localizableText.ts'
import { linesView, plain, type View } from '../../base/views/view.ts'
import { dueInOrder } from '../../run/due.ts'
import { randomRequests } from '../../run/fuzz/swarm.ts'
import { markDoubts } from '../../run/passNotes.ts'
import { simulate as simulateModel } from '../../run/simulate/simulate.ts'
import type { SimulateOptions } from '../../run/simulate/simulator.ts'
import type { StepRecord } from '../../world/draft.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { keep, replayRun } from '../replayRun.ts'
import { type Command, noted, type Session } from '../session.ts'
import { countOf, endOf, millisOf, nearest, setting } from '../words.ts'
import { checkByzantineSettings } from './budgets.ts'
import { resultOf } from './checkAndExplore.ts'
import { FAULT_SETTINGS, type Faults, findFaultSetting, readFault } from './faultSettings.ts'

const SETTINGS = ['seed', 'until', 'faults', ...FAULT_SETTINGS] as const

const DEFAULT_UNTIL_MS = 2_000
/**
 * Limits the duration of a crash, partition or pause to a quarter of the period in which faults are injected.
 */
const FAULT_DURATION_DIVISOR = 4

export const simulate: Command = {
  name: 'simulate',
  effect: 'simulates',
  takesExpectation: true,
  usage:
    'simulate [seed=N] [until=TIME] [faults=TIME] [loss=CHANCE] [dups=CHANCE] [inside=CHANCE] [crashes=N] [partitions=N] [pauses=N] [byzantine=N|NODE,...] [lies=CHANCE] [drift=CHANCE] [may-crash=NODE,...]',
  says: 'Advances the cluster by one random run, which the seed determines. Faults occur in the first half and are then repaired. If nothing is in progress, clients send the default workload, and signatures use Ed25519 unless the cluster sets another scheme.',
  example: 'simulate seed=7 until=5s loss=0.1 crashes=2',
  manualEntries: {
    'seed=N': "The seed of the run. Default: 1, whatever the cluster's seed is.",
    'until=TIME': 'The length of the run. Default: 2 s.',
    'faults=TIME': 'How long faults occur. Default: the first half of the run.',
    'loss=CHANCE': 'The probability that a message is lost.',
    'dups=CHANCE': 'The probability that a message is duplicated.',
    'inside=CHANCE': 'The probability of a crash inside a handler.',
    'crashes=N': 'The number of crashes between handlers.',
    'may-crash=NODE,...': 'The nodes that may crash. Default: all.',
    'partitions=N': 'The number of network partitions.',
    'pauses=N': 'The number of process pauses.',
    'byzantine=N|NODE,...': 'The number of Byzantine nodes, or their names.',
    'lies=CHANCE': 'The probability that a message from a Byzantine node is a lie. Default: 100%.',
    'drift=CHANCE': 'How much faster or slower a clock may run, such as `1%`.',
  },
  details: ['Unlike `fuzz`, it injects only the faults that you name.'],
  shorthands: '"simulate until=5s faults=5s loss=30%" loses messages for the whole five seconds.',
  run(session, words) {
    const options = readOptions(session, words)
    const [ed25519, before] = [usesEd25519(session), keep(session)!]
    const untested = surprises(session, words, options)
    reseed(session, options.seed, ed25519)
    const run = simulateModel(session.current.model, { ...options, from: session.world })
    if (ed25519 && !session.current.model.signatures.used) {
      // No node signed anything, so switch back to the default signature scheme. Replay tokens then don't
      // need to specify one.
      replayRun(session, before)
      reseed(session, options.seed, false)
    }
    // Build the verdicts before the session advances, because their traces and replay tokens start from the
    // current state.
    const quiet = session.current.model.properties.filter((one) => one.quiet).map(({ name }) => name)
    const listed = run.verdicts.filter(({ kind, property }) => kind === 'broken' || !quiet.includes(property))
    const unjudged = unjudgeable(session, options)
    const result = resultOf(
      session,
      listed.filter(({ kind, property }) => kind !== 'broken' || !unjudged.includes(property)),
    )
    const tooLate = listed
      .filter(({ kind, property }) => kind === 'broken' && unjudged.includes(property))
      .map(
        ({ property }) =>
          sentence`${data(property)} has no verdict, because the faults left the nodes too little time to recover; make until= at least twice as long as faults=`,
      )
    const isAtStart = session.current.moments.length === 0
    for (const choice of run.trace) session.take(choice)
    const counts = linesView(
      plain(
        summary(
          isAtStart ? run.first.wire.length : 0,
          run.moments,
          (run.last.timeUs - run.first.timeUs) / 1000,
          run.stopped,
        ),
      ),
    )
    const view: View = result.view === null ? counts : { kind: 'stack', views: [counts, result.view] }
    return {
      ...result,
      view,
      untested: [...markDoubts('idle-option', ...untested, ...tooLate), ...(result.untested ?? [])],
      ...noted(sentence`seed ${options.seed}`),
    }
  },
  complete: () => [
    'seed=1',
    'until=2s',
    'faults=1s',
    'loss=0.1',
    'dups=0.1',
    'crashes=1',
    'partitions=1',
    'pauses=1',
    'byzantine=1',
    'lies=0.5',
    'drift=0.01',
    'may-crash=',
  ],
}

/** A promise of progress can fail only if the second half of the run is free of faults. */
function unjudgeable(session: Session, { untilMs = 0, faults }: SimulateOptions): string[] {
  if ((faults?.untilMs ?? 0) <= untilMs / 2) return []
  return session.current.model.properties
    .filter(({ judge }) => judge.kind === 'afterRepair' || judge.kind === 'eventually')
    .map(({ name }) => name)
}

/** Warns of the defaults that recorded output depends on, but that would spoil an experiment. */
function surprises(
  session: Session,
  words: readonly Word[],
  { requests = [] }: SimulateOptions,
): LocalizableText[] {
  const { model, origin, moments } = session.current
  const hasOwnSeed = words.some((word) => setting(word)?.name === 'seed')
  const ignoresSeed = !hasOwnSeed && (origin.options.seed ?? 1) !== 1
  const hasClients = Object.keys({ ...model.clients, ...session.world.clients }).length > 0
  const isIdle =
    requests.length === 0 &&
    !hasClients &&
    moments.length > 0 &&
    randomRequests(model, 1, DEFAULT_UNTIL_MS).length > 0
  const unitless = words.filter(({ text }) => /^(?:until|faults)=\d\d?$/.test(text))
  return [
    ...unitless.map(
      ({ text }) => sentence`${data(text)} counts milliseconds; for seconds, write ${data(`${text}s`)}`,
    ),
    ...(ignoresSeed ? [sentence`simulate ignores the cluster's seed and uses 1, so give it seed= too`] : []),
    ...(isIdle
      ? [
          sentence`no client sends a request, because simulate adds its workload only to a run that is at its start or at rest`,
        ]
      : []),
  ]
}

/**
 * Replays the run under a new seed, which determines message delays from now on. If anything has been signed,
 * the original signing keys are preserved.
 */
function reseed(session: Session, seed: number, ed25519: boolean): void {
  const { model } = session.current
  const network = model.options.wire === 'fifo' ? 'fifo' : 'bag'
  const saved = keep(session)!
  const keys = model.signatures.used && seed !== model.options.keys && { keys: model.options.keys }
  const signatures = ed25519 && { signatures: 'ed25519' as const }
  const stopped = replayRun(session, {
    ...saved,
    options: { ...saved.options, wire: network, seed, ...keys, ...signatures },
  })
  if (stopped !== null) throw new ScenarioProblem(0, stopped)
}

/**
 * Returns whether to use Ed25519. It is used if the cluster specifies no signature scheme and no step has run
 * yet.
 */
function usesEd25519({ current: { origin, moments } }: Session): boolean {
  return origin.options.signatures === undefined && moments.length === 0
}

/** Summarizes a run, for example `234 steps in 2,000 ms: 85 messages, 12 lost, 2 crashes`. */
function summary(
  initialMessages: number,
  steps: readonly StepRecord[],
  ms: number,
  stopped: string | null,
): LocalizableText {
  const kinds = (kind: StepRecord['choice']['kind']) =>
    steps.filter(({ choice }) => choice.kind === kind).length
  const sent = steps.reduce((sum, step) => sum + step.sent.length, initialMessages)
  const seen = [
    counted(sent, 'message'),
    ...(kinds('drop') > 0 ? [sentence`${kinds('drop')} lost`] : []),
    ...(kinds('crash') > 0 ? [counted(kinds('crash'), 'crash', 'crashes')] : []),
    ...(kinds('cut') > 0 ? [counted(kinds('cut'), 'partition')] : []),
    ...(kinds('pause') > 0 ? [counted(kinds('pause'), 'pause')] : []),
    ...(kinds('traitor') > 0 ? [counted(kinds('traitor'), 'Byzantine node')] : []),
    ...(kinds('lie') > 0 ? [counted(kinds('lie'), 'lie')] : []),
  ]
  const end = stopped === null ? [] : [sentence`it was ended after ${prose(stopped)}`]
  const duration = `${grouped(Math.round(ms))} ms`
  return joined([sentence`${counted(steps.length, 'step')} in ${duration}: ${joined(seen)}`, ...end], '; ')
}

function readOptions(session: Session, words: readonly Word[]): SimulateOptions & { readonly seed: number } {
  const { model, moments } = session.current
  const faults: Faults = {}
  let [seed, untilMs] = [1, DEFAULT_UNTIL_MS]
  let faultsWord: Word | null = null
  for (const word of words) {
    const set = setting(word)
    if (set === null)
      throw new ScenarioProblem(
        word.column,
        sentence`expected a setting such as seed=7, found "${word.text}"`,
        /^\d+$/.test(word.text) ? `seed=${word.text}` : nearest(word.text, SETTINGS),
      )
    const { value } = set
    const fault = findFaultSetting(set.name)
    if (fault !== null) readFault(session, fault, value, faults)
    else if (set.name === 'seed') seed = countOf(value)
    else if (set.name === 'faults') faultsWord = value
    else if (set.name === 'until') {
      untilMs = millisOf(value)
      if (untilMs === 0) throw new ScenarioProblem(endOf([value]), 'the duration must be more than 0', '2s')
    } else
      throw new ScenarioProblem(
        word.column,
        sentence`simulate has no setting "${set.name}"; it has ${SETTINGS.join(', ')}`,
        nearest(set.name, SETTINGS),
      )
  }
  checkByzantineSettings(session, words, faults)
  const faultsMs = faultsWord === null ? untilMs / 2 : millisOf(faultsWord)
  if (faultsWord !== null && !(faultsMs > 0 && faultsMs <= untilMs))
    throw new ScenarioProblem(
      faultsWord.column,
      sentence`faults must last more than 0 and at most the run's ${untilMs} ms`,
    )
  const maxFaultMs = Math.max(1, Math.floor(faultsMs / FAULT_DURATION_DIVISOR))
  const needsWorkload =
    Object.keys(model.clients).length === 0 &&
    (moments.length === 0 || dueInOrder(session.world).length === 0)
  return {
    seed,
    untilMs,
    faults: {
      ...faults,
      untilMs: faultsMs,
      downMs: maxFaultMs,
      partitionMs: maxFaultMs,
      pauseMs: maxFaultMs,
    },
    requests: needsWorkload ? randomRequests(model, seed, faultsMs) : [],
  }
}
