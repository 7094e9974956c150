/** Runs mutation testing on an exercise's solution and reports the mutants that no check catches. */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { programName } from '../../host/files/programName.ts'
import { temporaryFolder } from '../../host/files/temporaryFolder.ts'
import type { Mutant } from '../../host/source/mutant.ts'
import { mapConcurrently } from '../check/mapConcurrently.ts'
import { SharedChecker } from '../check/sharedChecker.ts'
import { startFiles } from '../format/answerFiles.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { copySolution, solutionFiles } from '../format/solution.ts'
import { type Explanation, readExplanations } from './readExplanations.ts'

/** A mutant and the solution file that it modifies, such as `hidden/solution.ts`. */
export interface Change extends Mutant {
  readonly file: string
}

/**
 * The result of checking a mutant: a check fails, every check passes, the mutant can't run, or a check itself
 * crashes.
 */
type MutantOutcome =
  | { readonly kind: 'noticed'; readonly check: string }
  | { readonly kind: 'passes' }
  | { readonly kind: 'unrunnable' | 'breaksCheck'; readonly why: string }

export interface Mutation {
  readonly id: string
  /** The number of mutants that were run. */
  readonly mutants: number
  /** The number of mutants that failed a check. */
  readonly killed: number
  readonly survivors: readonly (Change & {
    /**
     * The reason why the mutant is also correct, taken from `hidden/equivalent.md`. Null if none is given.
     */
    readonly explained: string | null
  })[]
  /** Mutants that can't run, and so reveal nothing about the checks. */
  readonly unrunnable: readonly (Change & { readonly why: string })[]
  /** The problems found, one sentence each. */
  readonly problems: readonly string[]
  readonly ms: number
}

interface MutateOptions {
  readonly workers?: number
  /** Called after each mutant. */
  onMutant?(mutant: Change, outcome: MutantOutcome, done: number, all: number): void
}

/**
 * Runs the checks on each mutant until one of them fails. No mutants are run if the solution itself fails.
 */
export async function mutate(
  exercise: Exercise,
  { workers = 1, onMutant = () => {} }: MutateOptions = {},
): Promise<Mutation> {
  const began = performance.now()
  const notes = join(exercise.folder, 'hidden', 'equivalent.md')
  const explanations = existsSync(notes) ? readExplanations(decodeLeniently(readFileSync(notes))) : []
  const runners = Array.from({ length: workers }, () => new MutantRunner(exercise))
  const changes = await changesOf(exercise)
  const possible = explanations.length > 0 ? await changesOf(exercise, true) : changes
  let done = 0
  try {
    const unchanged = outcomeOf(await runners[0]!.check(null))
    if (unchanged.kind !== 'passes')
      return { ...solutionFailed(exercise, unchanged), ms: Math.round(performance.now() - began) }
    const outcomes = await mapConcurrently(changes, runners, async (change, runner) => {
      const outcome = outcomeOf(await runner.check(change))
      onMutant(change, outcome, ++done, changes.length)
      return outcome
    })
    const of = (kind: MutantOutcome['kind']) => changes.filter((_, i) => outcomes[i]!.kind === kind)
    const whyOf = (change: Change) => (outcomes[changes.indexOf(change)] as { readonly why: string }).why
    const survivors = of('passes').map((change) => ({
      ...change,
      explained: explanations.find((one) => isSameDiff(one.diff, change.diff))?.why || null,
    }))
    return {
      id: exercise.id,
      mutants: changes.length,
      killed: of('noticed').length,
      survivors,
      unrunnable: of('unrunnable').map((change) => ({ ...change, why: whyOf(change) })),
      problems: [
        ...survivors
          .filter(({ explained }) => explained === null)
          .map(({ file, line, change }) => `no check notices ${file}:${line}, ${change}`),
        ...of('breaksCheck').map(
          (one) => `${whyOf(one)} with ${one.file}:${one.line}, ${one.change}: let the check fail instead`,
        ),
        ...explanations
          .filter(({ diff }) => isOneOf(changes, diff) || !isOneOf(possible, diff))
          .flatMap((one) => explanationProblems(one, changes, outcomes)),
      ],
      ms: Math.round(performance.now() - began),
    }
  } finally {
    await Promise.all(runners.map((runner) => runner.close()))
  }
}

/** Compares two diffs, treating the labels `@@ PLACE` and `@@ PLACE (1)` as equal. */
function isSameDiff(one: string, other: string): boolean {
  const plain = (diff: string): string => diff.replace(/^(@@.*) \(1\)$/m, '$1')
  return plain(one) === plain(other)
}

const isOneOf = (changes: readonly Change[], diff: string): boolean =>
  changes.some((change) => isSameDiff(change.diff, diff))

/**
 * Returns the solution's mutants. Files that are the same as in the starter are never mutated. Functions that
 * are the same as in the starter are mutated only if `inGivenFunctions` is true.
 */
export async function changesOf(exercise: Exercise, inGivenFunctions = false): Promise<readonly Change[]> {
  // Imported lazily, because `mutants.ts` pulls in all of Vite and forks also load the current module.
  const { mutantsOf } = await import('./mutants.ts')
  const files = solutionFiles(exercise)
  const starts = startFiles(exercise).map(({ name, path }) => ({
    name,
    text: decodeLeniently(readFileSync(path)),
  }))
  return files.flatMap(({ name, path }) => {
    const text = decodeLeniently(readFileSync(path))
    const start = files.length === 1 ? starts[0] : starts.find((one) => one.name === name)
    if (start?.text === text) return []
    return mutantsOf(text, inGivenFunctions ? '' : start?.text).map((mutant) => ({
      ...mutant,
      file: relative(exercise.folder, path),
      diff: files.length === 1 ? mutant.diff : mutant.diff.replace('@@', `@@ ${name}`),
    }))
  })
}

function solutionFailed(
  { id }: Exercise,
  outcome: Exclude<MutantOutcome, { kind: 'passes' }>,
): Omit<Mutation, 'ms'> {
  const happened = outcome.kind === 'noticed' ? `"${outcome.check}" fails` : outcome.why
  const problem = `the solution itself must pass, but ${happened}: run ${programName()} audit ${id} first`
  return { id, mutants: 0, killed: 0, survivors: [], unrunnable: [], problems: [problem] }
}

/** Checks mutated copies of the solution in a private temporary folder. */
class MutantRunner {
  private readonly checker: SharedChecker
  private readonly folder = temporaryFolder()

  constructor(private readonly exercise: Exercise) {
    this.checker = new SharedChecker(exercise)
  }

  /** Checks a mutant, or the solution itself if `change` is null. */
  check(change: Change | null): Promise<CheckReport> {
    const changed = change === null ? [] : [{ name: basename(change.file), text: change.text }]
    const file = copySolution(this.exercise, changed, this.folder)
    return this.checker.check(file, { types: false, stopAtFirst: true })
  }

  async close(): Promise<void> {
    await this.checker.close()
    rmSync(this.folder, { recursive: true, force: true })
  }
}

function outcomeOf({ verdict, problem, checks }: CheckReport): MutantOutcome {
  if (problem !== null) return { kind: 'unrunnable', why: problem.message }
  if (verdict === 'passed') return { kind: 'passes' }
  const first = checks.find((check) => check.verdict !== 'passed')!
  return first.verdict === 'error'
    ? { kind: 'breaksCheck', why: `the check "${first.name}" itself breaks` }
    : { kind: 'noticed', check: first.name }
}

function explanationProblems(
  { diff, why, line }: Explanation,
  mutants: readonly Mutant[],
  outcomes: readonly MutantOutcome[],
): string[] {
  const place = `hidden/equivalent.md:${line}`
  const at = mutants.findIndex((mutant) => isSameDiff(mutant.diff, diff))
  if (at < 0)
    return [`${place} explains a change that no longer fits the solution: remove it, or copy the new one`]
  const outcome = outcomes[at]!
  if (outcome.kind === 'noticed')
    return [`${place} explains a change that "${outcome.check}" notices: remove it`]
  return why === ''
    ? [`${place} gives no reason: write below the block why the changed answer is as good as the solution`]
    : []
}
