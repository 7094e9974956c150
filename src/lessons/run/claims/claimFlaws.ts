/**
 * Derives the flaws (injected bugs) that a claim's cells must detect, and builds the commands that run a cell
 * with a flaw injected.
 */

import { commands } from '../../../core/scenario/commands/index.ts'
import { changesRun, effectOf } from '../../../core/scenario/session.ts'
import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import { wordsOf } from '../../format/figure/parseControls.ts'
import {
  type ClaimCell,
  cellsOf,
  chainTo,
  type Lesson,
  mustHold,
  mustViolate,
  type Proof,
  type ScenarioCell,
} from '../../format/lesson.ts'

/**
 * A flaw, given as words to add to the `cluster` line of each of `cells`. Adding the words must cause a
 * violation in at least one of those cells.
 */
interface RuleFlaw {
  readonly words: readonly string[]
  readonly cells: readonly string[]
}

/** The state limit for a search with an injected flaw, unless the cell sets `states=` itself. */
const MAX_STATES = 1_000_000

/** Returns the properties that hold in one of the claim's cells and are violated in another. */
export function contestedProperties({ proof }: ClaimCell): readonly (string | null)[] {
  const held = proof.filter(mustHold).map(({ property }) => property)
  return [...new Set(held)].filter((property) => proof.some((part) => mustViolateProperty(part, property)))
}

/**
 * Infers flaws from the cells that violate `property`. Each violating cell is compared with the passing cells
 * that use the same protocol. The `rule.` overrides that it has and a passing cell lacks make up one flaw.
 */
export function ruleFlaws(
  lesson: Lesson,
  { proof }: ClaimCell,
  property: string | null,
): readonly RuleFlaw[] {
  const held = proof.filter((part) => mustHold(part) && part.property === property).map(({ cell }) => cell)
  const flaws = proof
    .filter((part) => mustViolateProperty(part, property))
    .flatMap(({ cell }): RuleFlaw[] => {
      const violating = clusterOf(lesson, cell)
      const rules = violating.slice(2).filter((word) => word.startsWith('rule.'))
      const candidates = held.filter((one) => {
        const words = clusterOf(lesson, one)
        return words[1] === violating[1] && rules.some((rule) => !words.includes(rule))
      })
      const words = rules.filter((rule) => candidates.some((one) => !clusterOf(lesson, one).includes(rule)))
      return candidates.length === 0 ? [] : [{ words, cells: [...new Set(candidates)] }]
    })
  const texts = flaws.map(({ words }) => words.join(' '))
  return flaws.filter((_, i) => texts.indexOf(texts[i]!) === i)
}

/**
 * Returns the command sequences that run a cell with a flaw injected. There is one sequence for each command
 * that checks the property. `shrink` says whether `fuzz` shrinks the counterexample.
 */
export function flawedRuns(
  lesson: Lesson,
  cell: string,
  property: string | null,
  words: readonly string[],
  shrink: boolean,
): readonly (readonly string[])[] {
  const before: string[] = []
  const runs: (readonly string[])[] = []
  for (const command of commandsOf(lesson, cell)) {
    const checkWords = checkCommandWords(command, property)
    if (checkWords !== null)
      runs.push([...withFlaw(before, checkWords, words), limitSearch(checkWords, words, shrink)])
    if (changesRun(command, commands)) before.push(command)
  }
  return runs
}

function mustViolateProperty(part: Proof, property: string | null): boolean {
  return mustViolate(part) && (part.property === property || part.property === null || property === null)
}

/** Returns the cell's commands, preceded by those of the cells that it depends on. */
export function commandsOf(lesson: Lesson, id: string): readonly string[] {
  const cell = cellsOf(lesson).find((one): one is ScenarioCell => one.id === id && one.kind === 'scenario')
  if (cell === undefined) return []
  return chainTo(lesson, cell).flatMap((run) =>
    run.kind === 'scenario' ? run.commands.map(({ text }) => text.trim()) : [],
  )
}

/**
 * Returns the words of the last `cluster` line, or an empty list if the cell checks a handwritten history.
 */
export function clusterOf(lesson: Lesson, cell: string): readonly string[] {
  return wordsOf(commandsOf(lesson, cell).findLast((command) => /^cluster\b/.test(command)) ?? '')
}

/**
 * Returns the words of `command`, rewritten to check only `property`. Returns null if the command does not
 * check that property.
 */
function checkCommandWords(command: string, property: string | null): readonly string[] | null {
  const [name = '', ...rest] = wordsOf(command)
  const effect = effectOf(command, commands)
  if (effect === 'simulates') return [name, ...rest]
  if (effect !== 'checks' && effect !== 'searches') return null
  const properties = rest.filter((word) => !word.includes('='))
  if (property === null) return [name, ...rest]
  if (properties.length > 0 && !properties.includes(property)) return null
  return [name, property, ...rest.filter((word) => word.includes('='))]
}

/** Returns the setup commands with the flaw applied to each `cluster` line. */
function withFlaw(
  before: readonly string[],
  checkWords: readonly string[],
  flaw: readonly string[],
): readonly string[] {
  return before.map((command) => {
    const [name = '', protocol = '', ...rest] = wordsOf(command)
    if (name !== 'cluster') return command
    const other = flaw.find((word) => word.startsWith('protocol='))?.slice('protocol='.length)
    const nodes = flaw.filter((word) => !word.includes('='))
    const added = flaw.filter(
      (word) => word.includes('=') && !word.startsWith('protocol=') && !hasName(checkWords, word),
    )
    const own = nodes.length === 0 ? rest : [...nodes, ...rest.filter((word) => word.includes('='))]
    return [
      name,
      other ?? protocol,
      ...replaceValues(own, flaw),
      ...added.filter((word) => !hasName(own, word)),
    ]
      .filter((word) => !word.endsWith('='))
      .join(' ')
  })
}

/**
 * Returns the checking command with the flaw's budgets applied. A search also gets a state limit, so that it
 * terminates even if it finds no violation.
 */
function limitSearch(checkWords: readonly string[], flaw: readonly string[], shrink: boolean): string {
  const words = replaceValues(checkWords, flaw).filter((word) => !word.endsWith('='))
  if (checkWords[0] === 'fuzz' && !shrink) words.push('shrink=false')
  const isSearch = checkWords[0] === 'explore' && !hasName(checkWords, 'states=')
  return [...words, ...(isSearch ? [`states=${MAX_STATES}`] : [])].join(' ')
}

/** Replaces each `name=value` that the flaw overrides. */
function replaceValues(words: readonly string[], flaw: readonly string[]): readonly string[] {
  return words.map((word) => (word.includes('=') && flaw.find((one) => nameOf(one) === nameOf(word))) || word)
}

function hasName(words: readonly string[], word: string): boolean {
  return words.some((one) => one.includes('=') && nameOf(one) === nameOf(word))
}

function nameOf(word: string): string {
  return currentSetting(word.split('=')[0]!)
}
