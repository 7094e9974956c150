/** The `fuzz` command, which executes random runs and shows a shrunk counterexample for each violation. */

import { counted, joined, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import type { Verdict } from '../../base/verdict.ts'
import type { VerdictView } from '../../base/views/view.ts'
import { verdictView } from '../../draw/verdict.ts'
import { dueInOrder } from '../../run/due.ts'
import { currentViolation } from '../../run/explore/evaluateProperties.ts'
import { DEFAULT_SEEDS, type Finding, type FuzzOptions, fuzz as fuzzModel } from '../../run/fuzz/fuzz.ts'
import type { LostRun } from '../../run/fuzz/fuzzRuns.ts'
import type { SwarmLimits } from '../../run/fuzz/swarm.ts'
import type { Note } from '../../run/passNotes.ts'
import { replay } from '../../run/replay.ts'
import { FUZZ_STRATEGIES, type FuzzStrategy } from '../../run/simulate/faultPlan.ts'
import type { Choice } from '../../world/choice.ts'
import type { Tolerance } from '../../world/tolerance.ts'
import {
  describeExceptions,
  explainViolations,
  findTolerance,
  listTolerances,
  restrictOptions,
} from '../faultModel.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { keep } from '../replayRun.ts'
import { type Command, noted, type Result, type Session } from '../session.ts'
import { notesOfPasses, notesOfRestarts } from '../strictNotes.ts'
import { unhandledNotes, untestedField } from '../untested.ts'
import { withholdPasses } from '../withholdPasses.ts'
import { countOf, millisOf, nearest, oneOf, setting } from '../words.ts'
import { checkByzantineSettings } from './budgets.ts'
import { propertyNames, requestedProperties, resultOfViews } from './checkAndExplore.ts'
import { FAULT_SETTINGS, type Faults, findFaultSetting, readFault } from './faultSettings.ts'

const SETTINGS = [
  'seeds',
  'seed',
  ...FAULT_SETTINGS,
  'delay',
  'calm',
  'strategy',
  'shrink',
  'workers',
  'tolerated',
] as const

export const fuzz: Command = {
  name: 'fuzz',
  effect: 'searches',
  takesExpectation: true,
  usage:
    'fuzz PROPERTY... [seeds=N] [seed=N] [loss=CHANCE] [dups=CHANCE] [inside=CHANCE] [crashes=N] [partitions=N] [pauses=N] [byzantine=N|NODE,...] [lies=CHANCE] [drift=CHANCE] [delay=TIME] [calm=TIME] [may-crash=NODE,...] [strategy=swarm|rounds] [shrink=true|false|faults] [workers=N] [tolerated=yes]',
  says: 'Simulates many random runs from the current state, each with its own faults up to these limits (0 disables a fault; inside is the probability of a crash inside a handler). After the last fault, the nodes get 5 s to recover, or the time in calm. A counterexample is shrunk before it is shown, unless shrink=false; shrink=faults removes only faults, which suits a protocol that needs accurate timeouts. With strategy=rounds, each run isolates one leader after another, which finds bugs that need several leader changes. Workers run seeds in parallel and do not affect the result.',
  example: 'fuzz AC1 seeds=500 loss=0.1',
  manualEntries: {
    'seeds=N': 'The number of runs. Default: 200.',
    'seed=N': 'The seed of the first run. Default: 1.',
    'loss=CHANCE': 'The probability that a message is lost. Default: up to 30%.',
    'dups=CHANCE': 'The probability that a message is duplicated. Default: up to 30%.',
    'inside=CHANCE': 'The probability of a crash inside a handler. Default: up to 20%.',
    'crashes=N':
      'Crashes between handlers. Default: up to 3. To turn off all crashes, add `inside=0` to `crashes=0`.',
    'may-crash=NODE,...': 'The nodes that may crash. Default: all.',
    'partitions=N': 'Network partitions. Default: up to 2.',
    'pauses=N': 'Process pauses. Default: up to 2.',
    'byzantine=N|NODE,...': 'The number of Byzantine nodes, or their names. Default: none.',
    'lies=CHANCE': 'The probability that a message from a Byzantine node is a lie. Default: up to 100%.',
    'drift=CHANCE': 'How much faster or slower a clock may run. Default: up to 1%.',
    'delay=TIME': 'The longest delay of a message. Default: 100 ms.',
    'tolerated=yes':
      'Tests only the faults and properties that the protocol promises to tolerate, under each declaration that fits.',
  },
  details: [
    'A synchronous protocol gets none of these faults by default, and `strategy=rounds` has higher limits for crashes, partitions and pauses.',
  ],
  shorthands:
    'Without a property, it tests the safety properties under the faults that the protocol tolerates. A bare number is the number of runs.',
  run(session, args) {
    const words = args.map((word) =>
      /^\d+$/.test(word.text) ? { ...word, text: `seeds=${word.text}` } : word,
    )
    const properties = requestedProperties(session, words)
    const { model } = session.current
    // Faults that the line asks for must not be lowered to those that the protocol tolerates.
    const isBare = words.every((word) => ['seed', 'seeds', 'workers'].includes(setting(word)?.name ?? ''))
    const usual = isBare && Boolean(model.protocol.tolerates?.length)
    const { isTolerated = usual, ...given } = { ...optionsOf(session, words), properties }
    if (!isTolerated)
      return runSeries(
        session,
        [{ options: given, tolerance: findTolerance(model) }],
        given,
        workersOf(words),
      )
    const series = listTolerances(model).map((tolerance) => ({
      options: restrictOptions(model, tolerance, given),
      tolerance,
    }))
    return runSeries(session, series, given, workersOf(words))
  },
  complete: (session, before) => [
    ...propertyNames(session).filter((name) => !before.includes(name)),
    'seeds=500',
    'loss=0.1',
    'dups=0',
    'inside=0',
    'crashes=1',
    'partitions=0',
    'pauses=0',
    'byzantine=1',
    'lies=0.5',
    'drift=0',
    'delay=50ms',
    'calm=30s',
    'may-crash=',
    'strategy=rounds',
    'workers=2',
    'tolerated=yes',
  ],
}

interface Series {
  readonly options: FuzzOptions
  readonly tolerance: Tolerance | null
}

/** Runs one series after another, until one doesn't pass. */
function runSeries(session: Session, series: readonly Series[], given: FuzzOptions, workers: number): Result {
  const { onlooker, current } = session
  const { model } = current
  const watched = onlooker !== null && {
    onProgress: (seen: { runs: number; broken: number }) => onlooker.seen({ kind: 'fuzz', ...seen }),
  }
  const found: Verdict<Choice>[] = []
  const views: VerdictView[] = []
  const notes: LocalizableText[] = []
  const untested: Note[] = []
  for (const { options, tolerance } of series) {
    const crew = pooledRuns(session, options, workers)
    const {
      verdicts: judged,
      findings,
      lost,
      unhandled,
    } = fuzzModel(model, { ...options, ...watched, ...crew })
    const ofPasses = notesOfPasses(current, judged)
    const verdicts = withholdPasses(model, judged, ofPasses)
    found.push(...verdicts)
    views.push(...verdicts.map((verdict) => viewOf(session, verdict, findings)))
    notes.push(
      ...findings.map((one) => noteOf(one, options.shrink !== false)),
      ...(lost === null ? [] : [nextStep(lost)]),
    )
    untested.push(
      ...unhandledNotes(model, unhandled ?? []),
      ...findings.flatMap((one) => notesOfRestarts(one.model, one.from, one, options.limits?.mayCrash)),
      ...ofPasses,
    )
    if (tolerance !== null) {
      const omitted = given.properties!.filter((name) => !options.properties?.includes(name))
      // A declaration says nothing about a variant with other rules.
      const violated = current.origin.rules.length > 0 ? [] : findings.map(({ property }) => property)
      untested.push(
        ...describeExceptions(model, tolerance, omitted),
        ...explainViolations(model, tolerance, options, violated),
      )
    }
    if (verdicts.some(({ kind }) => kind !== 'held')) break
  }
  return {
    ...resultOfViews(views),
    found,
    ...untestedField(untested),
    ...(notes.length > 0 && noted(joined(notes, '; '))),
  }
}

/** The maximum number of workers. More would use extra memory without making the fuzzer faster. */
const MAX_WORKERS = 64

function workersOf(words: readonly Word[]): number {
  const given = words.map(setting).find((set) => set?.name === 'workers')?.value
  if (given === undefined) return 1
  const workers = countOf(given)
  if (workers >= 1 && workers <= MAX_WORKERS) return workers
  throw new ScenarioProblem(
    given.column,
    sentence`expected from 1 to ${MAX_WORKERS} workers, found ${workers}`,
    '2',
  )
}

/** Delegates the runs to the session's worker pool, if it has one. The results are the same either way. */
function pooledRuns(session: Session, options: FuzzOptions, workers: number): Pick<FuzzOptions, 'runs'> {
  const crew = session.onlooker?.crew
  const kept = keep(session)
  if (crew === undefined || kept === null || (workers === 1 && crew.isRemote !== true)) return {}
  const { seeds = DEFAULT_SEEDS, firstSeed = 1, from: _, shrink: __, ...rest } = options
  return { runs: crew.runs(workers, { kept, options: rest, firstSeed, seeds }) }
}

function viewOf(session: Session, verdict: Verdict<Choice>, findings: readonly Finding[]) {
  const finding = findings.find((f) => f.property === verdict.property)
  const { model } = session.current
  if (finding === undefined || verdict.kind !== 'broken')
    return verdictView(verdict, { model, from: session.world })
  // A replay token starts from the initial state and has a single set of options. If the random run used its
  // own options, such as message delays, they can't be combined with steps that the user took earlier.
  const portable = session.current.moments.length === 0 || Object.keys(finding.options).length === 0
  const options = portable ? finding.options : reproduces(session, finding) ? {} : null
  return verdictView(verdict, {
    model: finding.model,
    from: finding.from,
    ...(options && { token: session.token(finding.trace, options) }),
  })
}

/** Returns whether the counterexample violates its property under the cluster's own options too. */
function reproduces({ current: { model }, world }: Session, { trace, property }: Finding): boolean {
  const { worlds, stopped } = replay(model, world, trace)
  const judged = model.properties.find(({ name }) => name === property)
  const isSafety = judged?.judge.kind === 'always' || judged?.judge.kind === 'atRest'
  return stopped === null && isSafety && currentViolation(model, worlds.at(-1)!, judged) !== null
}

function noteOf(
  { property, seed, foundSteps, trace, situation }: Finding,
  isShrunk: boolean,
): LocalizableText {
  const began = situation === null ? [] : [sentence`from: ${prose(situation)}`]
  const steps = counted(foundSteps, 'step')
  return joined([
    sentence`${property}: seed ${seed}`,
    ...began,
    isShrunk ? sentence`${steps} shrunk to ${trace.length}` : steps,
  ])
}

/** Suggests what to do after the workers failed to complete a run. */
function nextStep({ seed }: LostRun): LocalizableText {
  return seed === null
    ? sentence`next: the same with one worker`
    : sentence`no later run counts; next: seed ${seed} alone, one seed and one worker`
}

/** The settings that aren't fault limits. */
interface Runs {
  seeds?: number
  firstSeed?: number
  calmMs?: number
  strategy?: FuzzStrategy
  shrink?: boolean
  onlyFaults?: boolean
  isTolerated?: boolean
}

function strategyOf({ text, column }: Word): FuzzStrategy {
  const strategy = FUZZ_STRATEGIES.find((name) => name === text)
  if (strategy !== undefined) return strategy
  const message = sentence`expected swarm or rounds, found "${text}"`
  throw new ScenarioProblem(column, message, nearest(text, FUZZ_STRATEGIES) ?? 'rounds')
}

function optionsOf(session: Session, words: readonly Word[]): FuzzOptions & Runs {
  const { moments, budgets, origin } = session.current
  const limits: { -readonly [K in keyof SwarmLimits]?: SwarmLimits[K] } = {
    ...(budgets.crashes === 0 && { crashes: 0, crashInside: 0 }),
    ...(budgets.drops === 0 && { loss: 0 }),
    ...(budgets.duplicates === 0 && { duplicate: 0 }),
    ...(budgets.mayCrash !== undefined && { mayCrash: budgets.mayCrash }),
    ...(origin.options.disk !== undefined && { disk: false }),
  }
  const runs: Runs = {}
  for (const word of words) {
    const set = setting(word)
    if (set === null) continue
    const name = findFaultSetting(set.name) ?? SETTINGS.find((one) => one === set.name)
    if (name === undefined)
      throw new ScenarioProblem(
        word.column,
        sentence`fuzz has no setting "${set.name}"; it has ${SETTINGS.join(', ')}`,
        nearest(set.name, SETTINGS),
      )
    readSetting(session, name, set.value, limits, runs)
  }
  // In the long form, crashes inside handlers have a separate setting, as the manual says.
  if (session.current.model.protocol.strict && limits.crashes === 0) limits.crashInside ??= 0
  checkByzantineSettings(session, words, limits)
  const here = moments.length === 0 ? {} : { from: session.world }
  // If messages or timers are pending, assume that the clients have already sent their requests.
  const workload = moments.length > 0 && dueInOrder(session.world).length > 0 ? { requests: [] } : {}
  return { ...runs, ...here, ...workload, limits }
}

function readSetting(
  session: Session,
  name: (typeof SETTINGS)[number],
  value: Word,
  limits: Faults & { delayMs?: number },
  runs: Runs,
): void {
  switch (name) {
    case 'seeds':
      runs.seeds = countOf(value)
      if (runs.seeds === 0) throw new ScenarioProblem(value.column, 'expected at least one run', '200')
      return
    case 'workers':
      return
    case 'tolerated': {
      const { name, tolerates } = session.current.model.protocol
      runs.isTolerated = oneOf(value, ['yes', 'no'], 'yes or no') === 'yes'
      if (!runs.isTolerated || tolerates !== undefined) return
      throw new ScenarioProblem(
        value.column,
        sentence`${name} declares no fault model; add tolerates to its definition`,
        null,
      )
    }
    case 'seed':
      runs.firstSeed = countOf(value)
      return
    case 'strategy':
      runs.strategy = strategyOf(value)
      return
    case 'shrink':
      if (value.text === 'faults') runs.onlyFaults = true
      else runs.shrink = oneOf(value, ['true', 'false'], 'true or false') === 'true'
      return
    case 'delay':
      limits.delayMs = millisOf(value)
      return
    case 'calm':
      runs.calmMs = millisOf(value)
      return
    default:
      readFault(session, name, value, limits)
  }
}
