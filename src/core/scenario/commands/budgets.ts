/** Parses budget settings such as `crashes=1 timeouts=any ticks=6 drift=1/10 byzantine=1 lies=2`. */
import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { BudgetProblem, type Budgets } from '../../world/budgets.ts'
import type { Model } from '../../world/model.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { countOf, fractionOf, millisOf, oneOf, setting } from '../words.ts'

type Read = (value: Word) => Budgets[keyof Budgets]

const listOf: Read = ({ text }) => text.split(',')

/** Maps each budget to the name of its setting and the parser for its value. */
const WORDS: { readonly [budget in keyof Budgets]-?: readonly [word: string, Read] } = {
  crashes: ['crashes', countOf],
  drops: ['drops', (value) => countOf(value, true)],
  duplicates: ['dups', countOf],
  timeouts: ['timeouts', (value) => countOf(value, true)],
  mayCrash: ['may-crash', listOf],
  processCrashes: ['process-crashes', countOf],
  partitions: ['partitions', countOf],
  pauses: ['pauses', countOf],
  corruptions: ['corruptions', countOf],
  ticks: ['ticks', countOf],
  tickMs: ['tick', millisOf],
  drift: ['drift', fractionOf],
  clockSteps: ['clock-steps', countOf],
  clockStepMs: ['clock-step', millisOf],
  badClocks: ['bad-clocks', listOf],
  traitors: ['byzantine', traitorsOf],
  lies: ['lies', countOf],
}

export const BUDGET_WORDS = Object.values(WORDS).map(([word]) => word)

/** Parses a budget setting and stores it in `into`. Returns false if `name` isn't a budget. */
export function readBudget(name: string, value: Word, into: Partial<Budgets>): boolean {
  const found = Object.entries(WORDS).find(([, [word]]) => word === currentSetting(name))
  if (found === undefined) return false
  const [budget, [, read]] = found
  Object.assign(into, { [budget]: read(value) })
  return true
}

/** Returns a warning if the search can't honor a budget exactly as given, or null. */
export function budgetNote({ options }: Model, { drops = 0 }: Partial<Budgets>): string | null {
  return options.wire === 'set' && drops > 0 && Number.isFinite(drops)
    ? `drops=${drops} means drops=any here: network=set cannot count the losses of a retransmitted message`
    : null
}

/** Parses the `byzantine` setting, which is either a maximum count or a list of node names. */
export function traitorsOf(value: Word): number | readonly string[] {
  return /^\d/.test(value.text) ? countOf(value) : value.text.split(',')
}

/** Parses and validates a comma-separated list of node names. */
export function nodesIn(session: Session, value: Word): readonly string[] {
  const { names } = session.current.model.cluster
  return value.text.split(',').map((node) => oneOf({ text: node, column: value.column }, names, 'node'))
}

/**
 * Throws `ScenarioProblem` if the settings allow Byzantine nodes but no lies, or lies but no Byzantine nodes.
 */
export function checkByzantineSettings(
  session: Session,
  words: readonly Word[],
  { traitors = 0, lies = 0 }: { readonly traitors?: number | readonly string[]; readonly lies?: number },
): void {
  const given = (name: string) => words.find((word) => currentSetting(setting(word)?.name ?? '') === name)
  const [traitorsWord, liesWord] = [given('byzantine'), given('lies')]
  if (traitorsWord !== undefined && traitors !== 0 && lies === 0)
    throw new ScenarioProblem(
      traitorsWord.column,
      'a Byzantine node that cannot lie just follows the protocol: set lies as well',
      'lies=1',
    )
  if (liesWord !== undefined && lies !== 0 && traitors === 0 && session.world.traitors.length === 0)
    throw new ScenarioProblem(
      liesWord.column,
      'only Byzantine nodes can lie, and there are none: set byzantine as well',
      'byzantine=1',
    )
}

/**
 * Calls `search`. If it throws a `BudgetProblem`, rethrows that as a `ScenarioProblem` that points to the
 * offending setting.
 */
export function withBudgetErrors<T>(words: readonly Word[], search: () => T): T {
  try {
    return search()
  } catch (error) {
    if (!(error instanceof BudgetProblem)) throw error
    const { budget, message, instead } = error
    const word = words.find((one) => currentSetting(setting(one)?.name ?? '') === wordOf(budget))
    const suggestion = instead === null ? null : `${wordOf(instead[0])}=${instead[1]}`
    throw new ScenarioProblem(word?.column ?? words[0]?.column ?? 0, message, suggestion)
  }
}

function wordOf(budget: keyof Budgets): string {
  return WORDS[budget][0]
}
