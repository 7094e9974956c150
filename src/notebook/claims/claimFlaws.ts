/** claimFlaws: finds flaws that must break a cell of a claim, and makes the commands that run the cell with a flaw. */
import {
  type ClaimCell,
  cellsOf,
  chainTo,
  type Lesson,
  mustHold,
  type Proof,
  type ScenarioCell,
} from '../../lesson/lesson.ts'
import { splitWords } from '../../scenario/words.ts'

/** Words for the `cluster` line of cells that hold. They must break one of these cells. */
interface RuleFlaw {
  readonly words: readonly string[]
  readonly cells: readonly string[]
}

/** The limit of a search for a flaw, if the cell has no `worlds=` of its own. */
const MAX_WORLDS = 1_000_000

/** The properties that hold in one cell of the claim and break in another one. */
export function contestedProperties({ proof }: ClaimCell): readonly (string | null)[] {
  const held = proof.filter(mustHold).map(({ property }) => property)
  return [...new Set(held)].filter((property) => proof.some((part) => isBroken(part, property)))
}

/** The rules of cells that break a property, if it holds without them in a cell with the same protocol. */
export function ruleFlaws(
  lesson: Lesson,
  { proof }: ClaimCell,
  property: string | null,
): readonly RuleFlaw[] {
  const held = proof.filter((part) => mustHold(part) && part.property === property).map(({ cell }) => cell)
  const flaws = proof
    .filter((part) => isBroken(part, property))
    .flatMap(({ cell }): RuleFlaw[] => {
      const broken = clusterOf(lesson, cell)
      const rules = broken.slice(2).filter((word) => word.startsWith('rule.'))
      const candidates = held.filter((one) => {
        const words = clusterOf(lesson, one)
        return words[1] === broken[1] && rules.some((rule) => !words.includes(rule))
      })
      const words = rules.filter((rule) => candidates.some((one) => !clusterOf(lesson, one).includes(rule)))
      return candidates.length === 0 ? [] : [{ words, cells: [...new Set(candidates)] }]
    })
  const texts = flaws.map(({ words }) => words.join(' '))
  return flaws.filter((_, i) => texts.indexOf(texts[i]!) === i)
}

/** The commands that run a cell with a flaw: one list for each command of the cell that judges the property. */
export function flawedRuns(
  lesson: Lesson,
  cell: string,
  property: string | null,
  words: readonly string[],
): readonly (readonly string[])[] {
  const before: string[] = []
  const runs: (readonly string[])[] = []
  for (const command of commandsOf(lesson, cell)) {
    const judging = judgingWords(command, property)
    if (judging !== null) runs.push([...withFlaw(before, judging, words), limitSearch(judging, words)])
    if (!/^(?:explore|check|fuzz|judge|show|expect)\b/.test(command)) before.push(command)
  }
  return runs
}

function isBroken({ part, property }: Proof, by: string | null): boolean {
  return (
    ['literal', 'without', 'mutant'].includes(part) && (property === by || property === null || by === null)
  )
}

/** All commands of the cell, after those of the cells that it continues. */
function commandsOf(lesson: Lesson, id: string): readonly string[] {
  const cell = cellsOf(lesson).find((one): one is ScenarioCell => one.id === id && one.kind === 'scenario')
  if (cell === undefined) return []
  return chainTo(lesson, cell).flatMap((run) =>
    run.kind === 'scenario' ? run.commands.map(({ text }) => text.trim()) : [],
  )
}

/** The words of the last `cluster` line; empty if the cell judges a history that is written by hand. */
export function clusterOf(lesson: Lesson, cell: string): readonly string[] {
  return wordsOf(commandsOf(lesson, cell).findLast((command) => /^cluster\b/.test(command)) ?? '')
}

/** The words of a command that judges the property, without other properties. Null if it does not judge it. */
function judgingWords(command: string, property: string | null): readonly string[] | null {
  const [name = '', ...rest] = wordsOf(command)
  if (name === 'simulate') return [name, ...rest]
  if (!['explore', 'check', 'fuzz', 'judge'].includes(name)) return null
  const properties = rest.filter((word) => !word.includes('='))
  if (property === null) return [name, ...rest]
  if (properties.length > 0 && !properties.includes(property)) return null
  return [name, property, ...rest.filter((word) => word.includes('='))]
}

/** The commands before the one that judges, with the flaw in each `cluster` line. */
function withFlaw(
  before: readonly string[],
  judging: readonly string[],
  flaw: readonly string[],
): readonly string[] {
  return before.map((command) => {
    const [name = '', protocol = '', ...rest] = wordsOf(command)
    if (name !== 'cluster') return command
    const other = flaw.find((word) => word.startsWith('protocol='))?.slice('protocol='.length)
    const nodes = flaw.filter((word) => !word.includes('='))
    const added = flaw.filter(
      (word) => word.includes('=') && !word.startsWith('protocol=') && !hasName(judging, word),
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

/** The command that judges, with the budgets of the flaw. A search also gets a limit, because it must end if nothing breaks. */
function limitSearch(judging: readonly string[], flaw: readonly string[]): string {
  const words = replaceValues(judging, flaw).filter((word) => !word.endsWith('='))
  const isSearch = judging[0] === 'explore' && !hasName(judging, 'worlds=')
  return [...words, ...(isSearch ? [`worlds=${MAX_WORLDS}`] : [])].join(' ')
}

/** Replaces each `name=value` for which the flaw has another value. */
function replaceValues(words: readonly string[], flaw: readonly string[]): readonly string[] {
  return words.map((word) => (word.includes('=') && flaw.find((one) => nameOf(one) === nameOf(word))) || word)
}

function hasName(words: readonly string[], word: string): boolean {
  return words.some((one) => one.includes('=') && nameOf(one) === nameOf(word))
}

function nameOf(word: string): string {
  return word.split('=')[0]!
}

function wordsOf(command: string): readonly string[] {
  return splitWords(command).map(({ text }) => text)
}
