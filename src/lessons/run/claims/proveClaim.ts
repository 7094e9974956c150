/** Verifies that a claim's cells produce the required verdicts and can detect an injected flaw. */
import {
  type ClaimCell,
  cellsOf,
  isAppCell,
  isRecorded,
  isRun,
  type Lesson,
  mustHold,
  mustViolate,
  type RunCell,
} from '../../format/lesson.ts'
import { runCell } from '../../format/readCell.ts'
import type { CellState } from '../cellState.ts'
import { unprovenPart } from '../unprovenPart.ts'
import { contestedProperties, flawedRuns, ruleFlaws } from './claimFlaws.ts'

/** The result of a cell, without its rendered output. */
export interface CellOutcome
  extends Pick<CellState, 'status' | 'matches' | 'isOutdated' | 'verdicts' | 'absent' | 'problem'> {
  /** The limit at which a search gave up, such as `1000000 states`, or null. */
  readonly limit: string | null
}

/** Runs one cell of a lesson, preceded by the cells that it depends on. */
export type RunOneCell = (lesson: Lesson, cell: RunCell) => Promise<CellOutcome>

export interface ClaimProof {
  /** The gaps in the proof, with suggested fixes. Empty if the claim is proven. */
  readonly missing: readonly string[]
  /** The flaws that were tested, with their verdicts. */
  readonly flaws: readonly FlawVerdict[]
}

export interface FlawVerdict {
  readonly cell: string
  /** The property, or null if the claim covers every property that the cell checks. */
  readonly property: string | null
  /**
   * The arguments that inject the flaw into the `cluster` line, as written in the lesson, such as
   * `rule.forceVote=never`.
   */
  readonly flaw: string
  /**
   * The result. `broken` means that the cell detected the flaw, and `stopped` means that the cell could not
   * run.
   */
  readonly verdict: 'broken' | 'held' | 'gaveUp' | 'stopped'
  readonly steps: number | null
  /** The limit at which the search gave up, or the reason the run stopped. Otherwise null. */
  readonly why: string | null
}

/** Runs the cells of a claim and, if they produce the required verdicts, reruns them with flaws. */
export async function proveClaim(lesson: Lesson, claim: ClaimCell, run: RunOneCell): Promise<ClaimProof> {
  const missing = await Promise.all(
    claim.proof.map(async (proof) => {
      const cell = cellsOf(lesson).find((one): one is RunCell => one.id === proof.cell && isRun(one))!
      return unprovenPart(proof, await run(lesson, cell)) ?? []
    }),
  )
  const parts = missing.flat()
  return parts.length > 0 ? { missing: parts, flaws: [] } : tryFlaws(lesson, claim, run)
}

/**
 * Injects flaws into the cells where a property must hold. The flaws that the claim names are tried first,
 * followed by the rule overrides from the cells where the claim expects a violation. Each flaw must cause a
 * violation of the property in at least one cell. A caller that ignores the numbers of steps should turn
 * `shrink` off, because shrinking a liveness violation can take far longer than finding it.
 */
export async function tryFlaws(
  lesson: Lesson,
  claim: ClaimCell,
  run: RunOneCell,
  { shrink = true } = {},
): Promise<ClaimProof> {
  if (!claim.proof.some(mustHold) || isRecordedClaim(lesson, claim)) return { missing: [], flaws: [] }
  if (isAppClaim(lesson, claim)) return { missing: askForBrokenChecks(claim), flaws: [] }
  const flaws: FlawVerdict[] = []
  const missing: string[] = []
  const record = (tried: readonly FlawVerdict[]): void => {
    flaws.push(...tried)
    if (!tried.some(isDetected)) missing.push(explainUndetected(tried))
  }
  for (const { cell, words } of claim.flaws ?? []) {
    const held = claim.proof.filter((proof) => mustHold(proof) && proof.cell === cell)
    record(await Promise.all(held.map(({ property }) => tryFlaw(lesson, cell, property, words, run, shrink))))
  }
  if (missing.length > 0 || (claim.noFlaw ?? null) !== null) return { missing, flaws }
  const contested = contestedProperties(claim)
  for (const property of contested) {
    if (flaws.some((one) => isDetected(one) && one.property === property)) continue
    const rules = ruleFlaws(lesson, claim, property)
    if (rules.length === 0) missing.push(askForFlaw(claim, property))
    for (const { words, cells } of rules) {
      const tried: FlawVerdict[] = []
      for (const cell of cells)
        if (!tried.some(isDetected)) tried.push(await tryFlaw(lesson, cell, property, words, run, shrink))
      record(tried)
    }
  }
  if (contested.length === 0 && (claim.flaws ?? []).length === 0) missing.push(askForFlaw(claim, null))
  return { missing, flaws }
}

/** A recording can't run again with a flaw. */
export function isRecordedClaim(lesson: Lesson, { proof }: ClaimCell): boolean {
  return cellsOf(lesson).some((cell) => isRecorded(cell) && proof.some((one) => one.cell === cell.id))
}

/**
 * Returns true if the claim rests on `ts app` blocks alone, and says nothing about flaws. Their code has no rules
 * to replace, so a check that violates the same invariant takes the place of a flaw.
 */
export function isAppClaim(lesson: Lesson, { proof, flaws = [], noFlaw = null }: ClaimCell): boolean {
  const blocks = cellsOf(lesson).filter(isAppCell)
  const citesOnlyBlocks = proof.every(({ cell }) => blocks.some(({ id }) => id === cell))
  return citesOnlyBlocks && proof.some(mustHold) && flaws.length === 0 && noFlaw === null
}

/** Returns advice for each invariant that must hold, but that none of the claim's blocks shows to be breakable. */
function askForBrokenChecks({ proof }: ClaimCell): string[] {
  const violated = proof.filter(mustViolate).map(({ property }) => property)
  return proof
    .filter((part) => mustHold(part) && (part.property === null || !violated.includes(part.property)))
    .map(({ cell, property }) =>
      property === null
        ? `The claim names no invariant of ${cell}. Next: write ${cell}:INVARIANT.`
        : `The claim cites no check that violates ${property}, which holds in ${cell}. Next: cite a block with such a check too.`,
    )
}

export function isDetected({ verdict }: FlawVerdict): boolean {
  return verdict === 'broken'
}

/** Runs a cell with a flaw, once for each command that checks the property, until one finds a violation. */
async function tryFlaw(
  lesson: Lesson,
  cell: string,
  property: string | null,
  words: readonly string[],
  run: RunOneCell,
  shrink: boolean,
): Promise<FlawVerdict> {
  const tried: FlawVerdict[] = []
  for (const commands of flawedRuns(lesson, cell, property, words, shrink)) {
    const flawed = runCell('scenario', `${cell}-flawed`, commands.join('\n'), 0)
    const outcome = await run({ ...lesson, parts: [{ kind: 'cell', cell: flawed, line: 0 }] }, flawed)
    const verdicts = outcome.verdicts.filter((one) => property === null || one.property === property)
    const found = worst(verdicts.map(({ kind, steps }) => ({ verdict: kind, steps })))
    const { verdict, steps } = found ?? { verdict: 'stopped' as const, steps: null }
    const why = verdict === 'stopped' ? reasonOf(outcome.problem, commands) : outcome.limit
    tried.push({ cell, property, flaw: words.join(' '), verdict, steps, why })
    if (verdict === 'broken') break
  }
  const none = { cell, property, flaw: words.join(' '), verdict: 'stopped', steps: null } as const
  return worst(tried) ?? { ...none, why: 'it has no command that checks a property of a cluster' }
}

/** Strips the command from an error message, because the lesson does not contain the rewritten command. */
function reasonOf(problem: string | null, commands: readonly string[]): string | null {
  const command = commands.find((one) => problem?.startsWith(`${one}: `))
  return command === undefined ? problem : problem!.slice(command.length + 2)
}

/**
 * Returns the most significant verdict. `gaveUp` outranks `held`, because an incomplete search may have
 * missed the flaw.
 */
function worst<T extends Pick<FlawVerdict, 'verdict'>>(verdicts: readonly T[]): T | undefined {
  return (['broken', 'gaveUp', 'stopped', 'held'] as const)
    .map((kind) => verdicts.find(({ verdict }) => verdict === kind))
    .find((one) => one !== undefined)
}

const NEXT = {
  held: 'Next: add a request, a node or a fault to the cell until the flaw breaks it, or name another flaw.',
  gaveUp: 'Next: make the cell smaller, or raise the limit of its search with states=.',
  stopped: 'Next: name a flaw with which the cell can run.',
  broken: '',
} as const satisfies { readonly [verdict in FlawVerdict['verdict']]: string }

/** Explains why no cell detected the flaw, and suggests a fix. */
function explainUndetected(tried: readonly FlawVerdict[]): string {
  const reasons = tried.map(({ cell, property, flaw, verdict, why }) => {
    const what = property ?? 'all its properties'
    if (verdict === 'gaveUp') return `${cell} gave up at ${why} before ${flaw} broke ${what}`
    if (verdict === 'stopped') return `${cell} cannot run with ${flaw}: ${why}`
    return `${what} holds in ${cell} even with ${flaw}`
  })
  return `${reasons.join('; ').replace(/\.$/, '')}. ${NEXT[worst(tried)!.verdict]}`
}

/** Returns advice for a claim that names no flaw and whose cells offer no flaw to infer. */
function askForFlaw({ proof }: ClaimCell, property: string | null): string {
  const held = proof.find((one) => mustHold(one) && (property === null || one.property === property))!
  const what = property ?? held.property ?? 'its properties'
  return `The claim names no flaw that breaks ${what} in ${held.cell}. Next: add flaw=${held.cell}:WORD to the claim, or flaw=none and a paragraph "No flaw: REASON".`
}
