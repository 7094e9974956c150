/**
 * The `check` command, which checks the current run, and `explore`, which checks every continuation of it.
 */

import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { joined, label, sentence } from '../../base/text/localizableText.ts'
import type { Verdict } from '../../base/verdict.ts'
import type { VerdictView, View } from '../../base/views/view.ts'
import { pictureKinds } from '../../draw/pictures/runPicture.ts'
import { verdictView } from '../../draw/verdict.ts'
import { earlyTimer } from '../../run/earlyTimer.ts'
import type { Exploration, ExploreOptions } from '../../run/explore/exploration.ts'
import { explore as exploreModel } from '../../run/explore/explore.ts'
import { searchWithMoreTimeouts } from '../../run/explore/moreTimeouts.ts'
import type { Space } from '../../run/explore/space.ts'
import { SymmetryProblem } from '../../run/explore/symmetry/groups.ts'
import { routeOf } from '../../run/unhandledMessages.ts'
import type { Budgets } from '../../world/budgets.ts'
import type { Choice } from '../../world/choice.ts'
import type { AnyProperty } from '../../world/property.ts'
import { defaultProperties } from '../../world/protocol.ts'
import { checkCautions, defaultSearchCautions, namedSearchCautions } from '../cautions.ts'
import { describeSpentTimeouts } from '../designNotes.ts'
import { verdictSoFar } from '../judgeSoFar.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { checkQuickly } from '../prompt/verdict.ts'
import { keep } from '../replayRun.ts'
import { type Command, noted, type Result, type Session } from '../session.ts'
import { notesOfBudgets, notesOfChecks, notesOfPasses, notesOfRestarts } from '../strictNotes.ts'
import { notesOfTime, unhandledNotes, untestedField } from '../untested.ts'
import { positional, surplusProblem } from '../warnings.ts'
import { withholdPasses, withholdRunPasses } from '../withholdPasses.ts'
import { countOf, endOf, nearest, oneOf, setting } from '../words.ts'
import { BUDGET_WORDS, budgetNote, checkByzantineSettings, readBudget, withBudgetErrors } from './budgets.ts'
import { counterexamplePicture, kindOf } from './showPicture.ts'

interface Search extends Exploration {
  /** The number of states after each level, if they were counted. */
  readonly totals: readonly number[]
  readonly space: Space
}

const VERDICT_CELLS = {
  held: { ...label('held so far'), tone: 'good' },
  broken: { ...label('violated'), tone: 'bad' },
  gaveUp: { ...label('gave up'), tone: 'warn' },
} as const

export const check: Command = {
  name: 'check',
  aliases: ['verify'],
  effect: 'checks',
  takesExpectation: true,
  usage: 'check [PROPERTY... | quick] [expect=violated]',
  says: 'Checks the named properties against the run so far. By default, checks all properties of the protocol.',
  example: 'check AC1',
  shorthands: '"check quick" answers in one line, and leaves out any property that needs a long search.',
  run(session, words) {
    const isQuick = words[0]?.text === 'quick' && !propertyNames(session).includes('quick')
    if (isQuick && words[1] !== undefined) throw surplusProblem(words[1], check.usage)
    if (isQuick) return checkQuickly(session.current)
    const properties = propertiesOf(session, words)
    const judged = properties.map((property) => verdictSoFar(session.current, property))
    const notes = notesOfChecks(session.current, judged)
    const verdicts = withholdRunPasses(judged, notes)
    const isListed = ({ kind }: (typeof verdicts)[number], i: number): boolean =>
      words.length > 0 || kind !== 'held' || properties[i]!.quiet !== true
    const rows = verdicts
      .filter(isListed)
      .map(({ property, kind, why }) => [
        VERDICT_CELLS[kind],
        { text: property, tone: 'strong' as const },
        { text: why ?? '' },
      ])
    const view: View = { kind: 'table', prose: 'verdicts', columns: ['', '', ''], rows }
    const early = verdicts.some(({ kind }) => kind === 'broken') ? earlyTimer(session.current, 0) : null
    const unlisted = verdicts.filter((verdict, i) => !isListed(verdict, i)).map(({ property }) => property)
    const unchecked = propertyNames(session).filter((name) => !properties.some((one) => one.name === name))
    return {
      view,
      note: null,
      ...checkCautions(session.current, verdicts),
      ...untestedField(notes),
      ...(words.length === 0 && otherProperties(unlisted, unchecked)),
      ...(early !== null &&
        noted(sentence`step ${early} fires a timer early, but this protocol assumes accurate timeouts`)),
      verdicts: verdicts.map(({ property, kind }) => ({ property, kind, steps: null })),
    }
  },
  complete: (session, before) => [
    ...propertyNames(session).filter((name) => !before.includes(name)),
    before.length === 0 ? 'quick' : 'expect=violated',
  ],
}

/** Accounts for the properties that have no row. */
function otherProperties(unlisted: readonly string[], unchecked: readonly string[]): Partial<Result> {
  const notes = [
    ...(unlisted.length > 0 ? [sentence`also held so far: ${unlisted.join(', ')}`] : []),
    ...(unchecked.length > 0 ? [sentence`checked only by name: ${unchecked.join(', ')}`] : []),
  ]
  return notes.length === 0 ? {} : noted(joined(notes, '; '))
}

export const explore: Command = {
  name: 'explore',
  effect: 'searches',
  takesExpectation: true,
  usage:
    'explore PROPERTY... [crashes=N] [drops=N|any] [dups=N] [timeouts=N|any] [may-crash=NODE,...] [process-crashes=N] [partitions=N] [pauses=N] [corruptions=N] [byzantine=N|NODE,...] [lies=N] [ticks=N] [tick=MS] [drift=N/M] [clock-steps=N] [clock-step=MS] [bad-clocks=NODE,...] [depth=N] [states=N]',
  says: 'Explores every schedule from the current state, within the fault budgets, and shows a shortest counterexample if a property is violated.',
  example: 'explore AC1 crashes=1',
  manualEntries: {
    'crashes=N': 'Power failures, which lose unsynced writes and may interrupt a handler.',
    'process-crashes=N': 'Crashes between two handlers that keep unsynced writes.',
    'may-crash=NODE,...': 'The nodes that may crash. Default: all.',
    'drops=N|any': 'Lost messages. With `network=set`, the default is `any`.',
    'dups=N': 'Duplicated messages.',
    'timeouts=N|any':
      'Timers that fire. Default: 3, or `any` with `timing=synchronous`. In a protocol of your own, the default grows while it cuts a run short, for up to 200,000 more states.',
    'partitions=N':
      'Network partitions. In a search, a partition only delays messages, so losing one takes `drops`.',
    'pauses=N': 'Process pauses.',
    'corruptions=N': 'Corrupted messages, if the protocol defines how to corrupt them.',
    'byzantine=N|NODE,...': 'The number of Byzantine nodes, or their names. It needs `lies`.',
    'lies=N': 'The messages that Byzantine nodes withhold, change or invent.',
    'ticks=N':
      'How often time may advance. Without ticks, a search has no clock, and any armed timer may fire at any point.',
    'tick=MS': "The length of a tick. Default: the protocol's own, which is usually 10 ms.",
    'drift=N/M': 'How much faster or slower a clock may run during a tick, such as `1/10`.',
    'clock-steps=N': 'Jumps of a clock, forward or backward.',
    'clock-step=MS': 'The size of such a jump. Default: one tick.',
    'bad-clocks=NODE,...': 'The nodes whose clocks may drift and jump. Default: all.',
    'depth=N': 'Searches only traces of at most this many steps. Default: no limit.',
    'states=N': 'Gives up after this many states. Default: 2,000,000.',
  },
  details: [
    'Each number is the most that one run may have, and an omitted fault never occurs. A search sends no requests itself, so type `request` or `client` first.',
    "With `symmetry=yes`, counterexamples are still real and shortest. Nodes count as interchangeable if they have the same role and settings, are equally allowed to crash, and aren't the target of a `client` command. The search verifies that handlers and properties treat them alike, and otherwise searches again without the reduction. That often happens when a crash interrupts a broadcast, which reaches the nodes in a fixed order. The reduction pays off from about four such nodes, and uses one thread. It is refused for liveness, for invariants over the nodes' state, and for models with clocks, synchronous timing, Byzantine nodes or corrupted messages.",
  ],
  shorthands:
    'Without a property, it checks the safety properties. symmetry=yes counts states that differ only by a renaming of interchangeable nodes as one. With show=votes, show=spans, show=tree, show=log or show=state, it also draws that picture of the counterexample. show=levels counts the states that it finds after each number of steps.',
  run(session, words) {
    const { model, budgets } = session.current
    const usesDefault = positional(words).length === 0
    const properties = requestedProperties(session, words)
    const options = readOptions(session, words, budgets)
    const shown = words.map(setting).findLast((set) => set?.name === 'show')
    const isCounting = shown?.value.text === 'levels'
    const kind = shown && !isCounting ? kindOf(session, shown.value) : null
    const { onlooker } = session
    const watched = onlooker !== null && {
      maxBytes: onlooker.maxBytes,
      ...(onlooker.maxCachedBytes !== undefined && { maxCachedBytes: onlooker.maxCachedBytes }),
      onProgress: (seen: { worlds: number; depth: number }) => onlooker.seen({ kind: 'explore', ...seen }),
    }
    const from = session.world
    const run = keep(session)
    const column = words.find((word) => setting(word)?.name === 'symmetry')?.column ?? 0
    const search = (given: ExploreOptions): Search => {
      const totals: number[] = []
      const onLevel = (depth: number, states: number): void =>
        void totals.splice(depth - 1, Number.POSITIVE_INFINITY, states)
      const helpers = !isCounting && run && onlooker?.helpers?.(run, { ...given, properties })
      let space: Space | undefined
      const exploration = exploreModel(model, {
        ...given,
        ...watched,
        ...(isCounting && { onLevel }),
        ...(helpers && { helpers }),
        properties,
        from,
        onSpace: (last) => {
          space = last
        },
      })
      return { ...exploration, totals, space: space! }
    }
    try {
      const { verdicts, symmetry, distinct, totals, space } = withBudgetErrors(words, () =>
        searchWithMoreTimeouts(model, options, search),
      )
      const hasPassed = verdicts.every((verdict) => verdict.kind === 'held')
      const found = resultOf(session, verdicts, options.budgets?.mayCrash)
      const untested = [
        ...unhandledNotes(model, space.parcels.all().map(routeOf)),
        ...(hasPassed ? notesOfTime(model, space, options.budgets) : []),
        ...(hasPassed && model.protocol.strict ? notesOfBudgets(space.budgets) : []),
        ...(found.untested ?? []),
        ...describeSpentTimeouts(verdicts, space.budgets.timeouts),
      ]
      const levels =
        isCounting && [...new Set([...totals, distinct])].map((total, i, all) => total - (all[i - 1] ?? 0))
      const picture = levels ? levelsTable(levels) : kind && counterexamplePicture(session, kind, verdicts)
      const parts = found.view?.kind === 'stack' ? found.view.views : [found.view!]
      const view: View | null = picture ? { kind: 'stack', views: [...parts, picture] } : found.view
      const result = {
        ...found,
        ...(levels && { levels }),
        ...(usesDefault ? defaultSearchCautions(model, verdicts) : namedSearchCautions(model, verdicts)),
        ...untestedField(untested),
        view,
        note: budgetNote(model, options.budgets ?? {}),
      }
      const warnings = symmetry?.asymmetries.map((why) => ({
        column,
        message: `not interchangeable: ${why}`,
      }))
      return warnings?.length ? { ...result, warnings } : result
    } catch (error) {
      throw error instanceof SymmetryProblem ? new ScenarioProblem(column, error.message) : error
    }
  },
  complete: (session, before) => [
    ...propertyNames(session).filter((name) => !before.includes(name)),
    'crashes=1',
    'drops=1',
    'dups=1',
    'timeouts=any',
    'may-crash=',
    'process-crashes=1',
    'partitions=1',
    'pauses=1',
    'corruptions=1',
    'ticks=',
    'tick=',
    'drift=1/10',
    'clock-steps=1',
    'clock-step=',
    'bad-clocks=',
    'byzantine=1',
    'lies=1',
    'depth=',
    'symmetry=yes',
    'show=levels',
    ...(session.run === null ? [] : pictureKinds(session.run).map((kind) => `show=${kind}`)),
  ],
}

function levelsTable(levels: readonly number[]): View {
  const cells = levels.map((count) => ({ text: String(count) }))
  return {
    kind: 'table',
    columns: ['steps', ...levels.map((_, i) => String(i))],
    rows: [[{ text: 'new states' }, ...cells]],
  }
}

export function readOptions(
  session: Session,
  words: readonly Word[],
  inherited: Partial<Budgets>,
): ExploreOptions {
  const budgets = { ...inherited }
  const limits: { maxDepth?: number; maxWorlds?: number; symmetry?: boolean } = {}
  for (const word of words) {
    const set = setting(word)
    if (set === null || set.name === 'show' || readBudget(set.name, set.value, budgets)) continue
    if (set.name === 'depth') limits.maxDepth = countOf(set.value)
    else if (currentSetting(set.name) === 'states') limits.maxWorlds = countOf(set.value)
    else if (set.name === 'symmetry') limits.symmetry = oneOf(set.value, ['yes', 'no'], 'answer') === 'yes'
    else
      throw new ScenarioProblem(
        word.column,
        sentence`explore has no setting "${set.name}"; it has ${BUDGET_WORDS.join(', ')}, depth, states, symmetry, show`,
        nearest(set.name, [...BUDGET_WORDS, 'depth', 'states', 'symmetry', 'show']),
      )
  }
  checkByzantineSettings(session, words, budgets)
  return { budgets, ...limits }
}

/** Builds a command result from the verdicts of a search or run that started in the current state. */
export function resultOf(
  session: Session,
  judged: readonly Verdict<Choice>[],
  mayCrash?: readonly string[],
): Result {
  const notes = notesOfPasses(session.current, judged)
  const verdicts = withholdPasses(session.current.model, judged, notes)
  const views = verdicts.map((verdict): VerdictView => {
    const token = verdict.kind === 'broken' ? session.token(verdict.trace) : undefined
    const stage = { model: session.current.model, from: session.world, ...(token !== undefined && { token }) }
    return verdictView(verdict, stage)
  })
  const restarts = verdicts.flatMap((one) =>
    one.kind === 'broken' ? notesOfRestarts(session.current.model, session.world, one, mayCrash) : [],
  )
  const untested = [...restarts, ...notes]
  return { ...resultOfViews(views), found: verdicts, ...untestedField(untested) }
}

/** Builds a command result that stacks the verdicts vertically. */
export function resultOfViews(views: readonly VerdictView[]): Result {
  const shown = mergeVerdicts(views)
  const view: View = shown.length === 1 ? shown[0]! : { kind: 'stack', views: shown }
  return {
    view,
    note: null,
    verdicts: views.map(({ property, verdict, steps }) => ({ property, kind: verdict, steps })),
  }
}

/** Merges adjacent verdicts that have the same headline. Violations are never merged. */
function mergeVerdicts(views: readonly VerdictView[]): VerdictView[] {
  const groups: VerdictView[] = []
  for (const view of views) {
    const last = groups.at(-1)
    if (last !== undefined && view.verdict !== 'broken' && last.headline === view.headline)
      groups[groups.length - 1] = { ...last, property: `${last.property} ${view.property}` }
    else groups.push(view)
  }
  return groups
}

/** Returns the named properties, or the model's default properties if none are named. */
export function propertiesOf(session: Session, words: readonly Word[]): readonly AnyProperty[] {
  const { model } = session.current
  if (words.length === 0) return defaultProperties(model)
  const names = propertyNames(session)
  return words.map(
    (word) => model.properties[names.indexOf(findProperty(names, word) ?? oneOf(word, names, 'property'))]!,
  )
}

/** Finds a property by its name in any case, or by the first four or more letters of only one. */
function findProperty(names: readonly string[], { text }: Word): string | undefined {
  const word = text.toLowerCase()
  const same = names.filter((name) => name.toLowerCase() === word)
  const matches =
    same.length > 0 ? same : names.filter((name) => word.length > 3 && name.toLowerCase().startsWith(word))
  return matches.length === 1 ? matches[0] : undefined
}

/** Returns the property names among a search's arguments, or else the safety properties. Throws `ScenarioProblem` if there are none. */
export function requestedProperties(session: Session, words: readonly Word[]): readonly string[] {
  const names = positional(words)
  if (names.length > 0) return propertiesOf(session, names).map((property) => property.name)
  const usual = defaultProperties(session.current.model)
  const kind = ['always', 'atRest'].find((one) => usual.some(({ judge }) => judge.kind === one))
  if (kind !== undefined) return usual.filter(({ judge }) => judge.kind === kind).map(({ name }) => name)
  const known = propertyNames(session)
  throw new ScenarioProblem(
    endOf(words),
    known.length === 0 && session.run !== null
      ? sentence`${session.run.model.protocol.name} has no properties to check; use simulate or run to watch it`
      : sentence`expected a property: ${known.join(', ')}`,
    known[0] ?? null,
  )
}

export function propertyNames(session: Session): readonly string[] {
  return session.run?.model.properties.map((p) => p.name) ?? []
}
