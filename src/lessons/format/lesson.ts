/** Defines a lesson as a sequence of prose and cells. */
import type { Algorithm } from '../../core/base/views/algorithm.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import { REPLACES_RUN } from '../../core/scenario/lines/script.ts'
import type { Family, Generated } from './problem/family.ts'

export interface Lesson {
  /** The slug, such as `two-phase-commit`. */
  readonly id: string
  readonly number: string
  readonly title: string
  readonly unit: string
  readonly minutes: number
  /** The ids of the prerequisite lessons. */
  readonly needs: readonly string[]
  readonly exercises: readonly string[]
  readonly sources: readonly string[]
  /** The number of the source to read first, counting from 1. */
  readonly readFirst?: number
  readonly file: string
  /** Ends with the lesson's evidence, if it has a file of that name in `evidence/`. */
  readonly parts: readonly Part[]
  /** The line on which the evidence starts. `placeOf` converts such lines to those of its file. */
  readonly evidenceLine?: number
  /** Whether it comes with the program, so that its recordings are always of this release. */
  readonly isBuiltIn?: boolean
  /** The private protocols whose cells have recordings. */
  readonly recordedProtocols?: readonly string[]
  /** Set on a learner's own file, which has no number, unit, minutes or ending, and doesn't count as progress. */
  readonly isNotebook?: boolean
  /** What only a notebook has. */
  readonly notebook?: NotebookFacts
}

export interface NotebookFacts {
  readonly path: string
  /** The parts that an error replaces, in order. */
  readonly problems: readonly PartProblem[]
  /** A sentence that names the blocks that look like cells but don't run, or null if there are none. */
  readonly skipped: SkippedFences | null
  /** The output below `----`, by the line of its cell. Only `run` compares it, so the cells themselves have none. */
  readonly recordings?: { readonly [line: number]: Pick<RunCell, 'expected' | 'release'> }
  /** The `data:` addresses that are too long to parse, by the short address that replaces each in the text. */
  readonly pastedImages: { readonly [address: string]: string }
  /** The `ts protocol` blocks as one module, in which every line has its number in the file. Null if there are none. */
  readonly protocol: string | null
  /** Identifies the code of the notebook's and the course's protocols. A result from any other code is discarded. */
  readonly codeHash?: string | undefined
}

export interface PartProblem {
  readonly line: number
  readonly reason: string
  /** `text` is a line of prose that isn't shown. The others keep something from running. */
  readonly kind: 'text' | 'block' | 'conflict'
}

/** A block of prose or a cell. `line` is the 1-based line on which it starts. */
export type Part =
  | {
      readonly kind: 'prose'
      readonly markdown: string
      readonly line: number
      /** Set if the text replaces a problem that has no recorded versions. */
      readonly family?: Family
      /** In a notebook, why this block isn't the cell or drawing that it was meant to be. */
      readonly problem?: PartProblem
      /** Set on a notebook's `ts protocol` block, which is a part of its own: the text between its fences. */
      readonly protocol?: string
    }
  | { readonly kind: 'cell'; readonly cell: Cell; readonly line: number }

export type Cell = RunCell | PredictCell | ClaimCell | ChallengeCell | QuestionCell | LabCell | AlgorithmCell

/** A cell that a learner can run and edit. */
export type RunCell = ScenarioCell | TypeScriptCell

/** The fields common to all cells. */
interface CellBase {
  /** The name given by the author, or a generated one such as `cell-3`. */
  readonly id: string
  /** The text between the fences, excluding the expected output. */
  readonly source: string
  readonly line: number
}

/** The fields common to the cells that run. */
interface RunCellBase extends CellBase {
  /** The translation of the sentence that describes the cell's setup. */
  readonly setupSays?: string
  /** The translations of the texts in the cell's figure comments. */
  readonly figureSays?: { readonly [english: string]: string }
  readonly recording?: Recording
  /** In a notebook, why the cell can't run. It is still a cell, so that those that continue it fail too. */
  readonly problem?: PartProblem
}

/** The result of a cell whose protocol a handout lacks. */
export interface Recording {
  /** The fields of the cell's state in a notebook. */
  readonly state: { readonly status: 'idle' | 'done' | 'failed'; readonly figure?: FigureRun }
  /** The figure under each setting of the controls, by its `settingKey`. */
  readonly variants: { readonly [setting: string]: FigureRun }
}

export interface ScenarioCell extends RunCellBase {
  readonly kind: 'scenario'
  readonly commands: readonly { readonly text: string; readonly line: number }[]
  /** The expected output, or null if the author has not recorded it yet. */
  readonly expected: string | null
  /** The release that recorded it, if its separator names one. */
  readonly release?: string
  readonly own: CellOrigin
  /** The events that must occur for the run to support a claim, as listed in `occurs=`. */
  readonly occurs?: readonly string[]
  /** Set by `gives-up=yes`, on a cell that shows a search giving up on purpose. */
  readonly givesUp?: boolean
}

/** A TypeScript cell. It can read, but not modify, the state produced by the cells above it. */
export interface TypeScriptCell extends RunCellBase {
  readonly kind: 'ts'
  /** Set on a `ts app` block, which is a program of its own: it shares no names and no run with other cells. */
  readonly isApp?: true
  readonly expected: string | null
  readonly release?: string
  readonly own: CellOrigin
}

/**
 * The origin of a cell's text.
 *
 * - null: the unmodified lesson.
 * - `changed`: the learner edited the cell.
 * - `outdated`: the learner edited the cell, and the lesson has changed since.
 * - `scratch`: the learner added the cell.
 */
export type CellOrigin = null | 'changed' | 'outdated' | 'scratch'

export interface PredictCell extends CellBase {
  readonly kind: 'predict'
  readonly question: string
  readonly answers: readonly {
    readonly text: string
    readonly right: boolean
    readonly reason: string
    /** The text before translation, which is what a notebook saves. */
    readonly original?: string
  }[]
  /** Whether the author marked it `review=yes`, because it makes sense without the text around it. */
  readonly review?: boolean
  /** The value of `shuffle=`, which overrides the course's setting. */
  readonly shuffle?: boolean
  /** False if the author wrote `preview=no`, because the next figure's first frame gives the answer away. */
  readonly preview?: boolean
  /** The indexes of `answers` in the order in which they are shown, if they are shuffled. */
  readonly order?: readonly number[]
  /** A problem is about a situation that the lesson hasn't shown. It doesn't count toward completing the lesson. */
  readonly isProblem?: true
  /** The id of the run that demonstrates the answer to a problem. */
  readonly see?: string
  /** Set on a version of a `problem` cell, which has a picture. */
  readonly generated?: Generated
}

/** An open question, as an interviewer would ask it. It doesn't count toward completing the lesson. */
export interface QuestionCell extends CellBase {
  readonly kind: 'question'
  readonly question: string
  readonly answer: string
  /** The points that a good answer makes, for learners to mark their own against. */
  readonly keyPoints?: readonly string[]
  /** The question that an interviewer would ask next. */
  readonly followUp?: { readonly question: string; readonly answer: string }
  /** The id of the cell that demonstrates the answer, or null. */
  readonly see: string | null
}

/** A scenario for real servers. It shows its recorded output, and runs only when the learner asks. */
export interface LabCell extends CellBase {
  readonly kind: 'lab'
  readonly commands: readonly { readonly text: string; readonly line: number }[]
  readonly expected: string | null
  readonly release?: string
  /** The servers that produced the recorded output, such as `Redis 7.0.15`. */
  readonly recorded: string | null
}

/** A card that summarizes a protocol. The lesson's figures of that protocol light its lines. */
export interface AlgorithmCell extends CellBase {
  readonly kind: 'algorithm'
  readonly algorithm: Algorithm
  /** The recorded fingerprints of the rules' source, or null if the author has not recorded them yet. */
  readonly expected: string | null
}

export type ClaimVerdict = 'true' | 'cond' | 'imprecise' | 'false' | 'opinion'

export interface ClaimCell extends CellBase {
  readonly kind: 'claim'
  readonly verdict: ClaimVerdict
  readonly statement: string
  /** The author's explanation of the verdict, which is shown before the evidence. */
  readonly conclusion?: string
  /** The cells that prove the claim, each with the verdict that it must produce. */
  readonly proof: readonly Proof[]
  /**
   * Bugs to inject into the cells where the property must hold, to show that those cells can detect a
   * violation. Required unless such a bug can be inferred from one of the claim's violating cells.
   */
  readonly flaws?: readonly Flaw[]
  /**
   * The author's justification for `flaw=none`, which declares that there are no flaws beyond any already
   * listed.
   */
  readonly noFlaw?: string | null
  /**
   * The rules, handlers and functions that make up the mechanism under test, besides the rules that the
   * claim's flaws replace. The claim's own cells must notice every generated bug in them.
   */
  readonly about?: readonly string[]
}

/**
 * A bug to inject, written `flaw=CELL:WORD+WORD`. Adding `words` to the cell's `cluster` line must cause a
 * violation.
 */
export interface Flaw {
  readonly cell: string
  readonly words: readonly string[]
}

/**
 * The role of a cell in a proof. The property must be violated in `literal` (the claim as worded), `without`
 * (a condition is missing) and `mutant`. It must hold in `fixed`, `with` and `holds`. A `numbers` cell
 * demonstrates a trade-off.
 */
export type ProofPart = 'literal' | 'fixed' | 'with' | 'without' | 'holds' | 'mutant' | 'numbers'

/**
 * One part of a proof, such as `literal=CELL:PROPERTY:STEPS`. The optional `STEPS` is the length of the
 * shortest counterexample.
 */
export interface Proof {
  readonly part: ProofPart
  readonly cell: string
  readonly property: string | null
  readonly steps: number | null
  /** Set on a `mutant` whose run has an injected bug, rather than a different setting, fault or protocol. */
  readonly hasBug?: boolean
}

/** Returns true if the property must hold in this part's cell. */
export function mustHold({ part }: Proof): boolean {
  return part === 'fixed' || part === 'with' || part === 'holds'
}

/** Returns true if the property must be violated in this part's cell. */
export function mustViolate({ part }: Proof): boolean {
  return part === 'literal' || part === 'without' || part === 'mutant'
}

/** An interactive prompt with a goal: violate `property` in at most `steps` steps. */
export interface ChallengeCell extends CellBase {
  readonly kind: 'challenge'
  readonly says: string
  /** Setup commands that run before the learner starts. */
  readonly commands: readonly { readonly text: string; readonly line: number }[]
  readonly property: string
  readonly steps: number
  /** Set by `limit=no`: a solution of any length counts, and `steps` bounds only the author's. */
  readonly isUnlimited?: boolean
  /** A reference solution, which the tests run and the learner can ask for. */
  readonly solution: readonly string[]
  /** The author's hints, in order. Without any, `hintsOf` derives hints from the solution. */
  readonly hints?: readonly string[]
  /** Announces a solution, in place of the property's own message. */
  readonly solved?: string
  /** The author's further moves for the board, such as requests. */
  readonly moves?: readonly Move[]
}

/** A scenario command, and the words that a puzzle offers it in. */
export interface Move {
  readonly label: string
  readonly line: string
}

/** Returns true if the id was chosen by the author rather than generated. */
export function isNamed(id: string): boolean {
  return !/^cell-\d+$/.test(id)
}

export function cellsOf(lesson: Lesson): readonly Cell[] {
  return lesson.parts.flatMap((part) => (part.kind === 'cell' ? [part.cell] : []))
}

export function isProblemCell(cell: Cell): boolean {
  return cell.kind === 'predict' && cell.isProblem === true
}

export function isRecorded(cell: Cell | null): boolean {
  return cell !== null && isRun(cell) && cell.recording !== undefined
}

export function isRun(cell: Cell): cell is RunCell {
  return cell.kind === 'scenario' || cell.kind === 'ts'
}

export function isAppCell(cell: Cell | null): cell is TypeScriptCell & { readonly isApp: true } {
  return cell?.kind === 'ts' && cell.isApp === true
}

/**
 * Returns the cells that must be executed to run `cell`. The list begins at the nearest cell that starts with
 * `cluster` or `history`, and ends with `cell` itself. If `cell` belongs to the lesson, cells added by the
 * learner are skipped so that they cannot break it.
 */
export function chainTo(lesson: Lesson, cell: RunCell): readonly RunCell[] {
  if (!lesson.isNotebook) return findChain(lesson, cell)
  const chains = notebookChains.get(lesson.parts) ?? new Map<string, readonly RunCell[]>()
  notebookChains.set(lesson.parts, chains)
  if (!chains.has(cell.id)) chains.set(cell.id, findChain(lesson, cell))
  return chains.get(cell.id)!
}

/** A notebook may have hundreds of cells, and each result that arrives asks for all of their chains. */
const notebookChains = new WeakMap<Lesson['parts'], Map<string, readonly RunCell[]>>()

function findChain(lesson: Lesson, cell: RunCell): readonly RunCell[] {
  if (isAppCell(cell)) return [cell]
  const runs = cellsOf(lesson)
    .filter(isRun)
    .filter((c) => !isAppCell(c))
    .filter((c) => c.own !== 'scratch' || cell.own === 'scratch')
    .filter((c) => c.kind === 'scenario' || cell.kind === 'ts')
  const end = runs.findIndex((c) => c.id === cell.id)
  if (lesson.isNotebook) return notebookChain(runs.slice(0, end + 1))
  const start = runs.slice(0, end + 1).findLastIndex(startsCluster)
  return runs.slice(Math.max(0, start), end + 1)
}

/** A cell that may use a name from an earlier run follows all the TypeScript above it, as it would at the prompt. */
function notebookChain(runs: readonly RunCell[]): readonly RunCell[] {
  const own = chainThrough(runs, [])
  const code = runs.filter(({ kind }) => kind === 'ts')
  const earlier = code.filter((cell) => !own.includes(cell))
  const declared = new Set(earlier.flatMap(({ source }) => source.match(DECLARED) ?? []).flatMap(namesIn))
  const usesOne = own.some(
    ({ kind, source }) =>
      kind === 'ts' && (usesLastValue(source) || namesIn(source).some((name) => declared.has(name))),
  )
  return usesOne ? chainThrough(runs, code) : own
}

/** Matches every name that code declares, and some others, which only make a chain longer. */
const DECLARED =
  /(?<=\b(?:const|let|var|function|class|enum)\b)(?:\s*[[{][^;]*?[\]}]\s*[=:]|[^=(;\n]*)|,\s*[\p{L}\w$]+\s*=(?![=>])/gu

/** A `_` that is a parameter, or a part of a pattern, isn't the last value. */
function usesLastValue(code: string): boolean {
  return namesIn(code).includes('_') && !/\b_\b[^()\n]*\)?\s*=>|[[(]_,/.test(code)
}

function namesIn(code: string): string[] {
  return code.match(/[\p{L}_$][\p{L}\w$]*/gu) ?? []
}

/**
 * In a notebook, `replay` and `load` start a run too. A chain includes those of the `needed` cells, and of the saved runs
 * that its commands name.
 */
function chainThrough(runs: readonly RunCell[], needed: readonly RunCell[]): readonly RunCell[] {
  const chain: RunCell[] = []
  const named = new Set<string>()
  let isContinued = true
  for (const cell of runs.toReversed()) {
    const commands = cell.kind === 'scenario' ? cell.commands.map(({ text }) => text.trim().split(/\s+/)) : []
    const isSave = (command = ''): boolean => command === 'save' || command === 'branch'
    isContinued ||= needed.includes(cell)
    if (!isContinued && !commands.some(([command, name = '']) => isSave(command) && named.has(name))) continue
    for (const [command, ...words] of commands.toReversed()) {
      if (isSave(command)) named.delete(words[0] ?? '')
      else for (const word of words) named.add(word)
    }
    chain.unshift(cell)
    // `undo` may take back the line that has started a run.
    const undoes = chain.some((one) => one.kind === 'scenario' && /^\s*undo\b/m.test(one.source))
    isContinued = undoes || (!startsCluster(cell) && !REPLACES_RUN.test(commands[0]?.join(' ') ?? ''))
  }
  return chain
}

/** Returns the cells that simulate a cluster and must hold for a claim, but name no event in `occurs=`. */
export function cellsWithoutEvent(lesson: Lesson, claims: readonly ClaimCell[]): readonly ScenarioCell[] {
  const ids = claims.flatMap(({ proof }) => proof.filter(mustHold).map(({ cell }) => cell))
  return cellsOf(lesson)
    .filter((cell) => cell.kind === 'scenario')
    .filter((cell) => ids.includes(cell.id) && cell.occurs === undefined)
    .filter((cell) => chainTo(lesson, cell).some(({ source }) => /^\s*cluster\b/m.test(source)))
}

function startsCluster(cell: RunCell): boolean {
  return cell.kind === 'scenario' && /^\s*(cluster\b|history\s*$)/.test(cell.commands[0]?.text ?? '')
}

/** Groups consecutive items of the same unit. A unit to which the course returns appears again. */
export function runsOfUnits<T extends { readonly unit: string }>(
  items: readonly T[],
): { readonly name: string; readonly items: readonly T[] }[] {
  const starts = [...items.keys()].filter((i) => items[i]!.unit !== items[i - 1]?.unit)
  return starts.map((from, i) => ({ name: items[from]!.unit, items: items.slice(from, starts[i + 1]) }))
}

export interface SkippedFences {
  /** One sentence for the whole file. */
  readonly text: string
  /** Whether one of them can only be meant to run, as opposed to a listing of some TypeScript. */
  readonly hasCell: boolean
}
