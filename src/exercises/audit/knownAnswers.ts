/**
 * Reads an exercise's known wrong and right answers.
 *
 * Those in `hidden/wrong.md` and `hidden/wrong/*.ts` must fail, and those in `hidden/right.md` and
 * `hidden/right/*.ts` must pass.
 */

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { catchError } from '../../core/base/errors.ts'
import { readCourseText } from '../../host/files/courseFiles.ts'
import type { Exercise } from '../format/exercise.ts'
import { ExerciseProblem } from '../format/exerciseFolders.ts'
import { currentCheckName } from '../format/renames.ts'
import { readSolution, type SourceFile } from '../format/solution.ts'
import { expectedFailure } from './expectedFailure.ts'
import { type AnswerEntry, type EntryProblem, readAnswerEntries } from './readAnswerEntries.ts'

export interface KnownAnswer {
  /** A file name such as `no-sync.ts`, even for an entry of `wrong.md` or `right.md`. */
  readonly name: string
  /** The name used in messages, such as `wrong/no-sync.ts` or `wrong.md:12: no-sync`. */
  readonly label: string
  /**
   * The answer's code, which is either a standalone file or the solution's files with a diff applied. `says`
   * is the description from the Markdown entry.
   */
  readonly source:
    | { readonly kind: 'file'; readonly path: string }
    | { readonly kind: 'change'; readonly says: string; readonly files: readonly SourceFile[] }
}

export interface WrongAnswer extends KnownAnswer {
  /** The check that must be the first to fail. */
  readonly expected: string
  /** The name of the hint that must come first. See `hintProblems`. */
  readonly hint?: string
}

interface KnownAnswers {
  readonly wrong: readonly WrongAnswer[]
  readonly right: readonly KnownAnswer[]
}

/**
 * Returns the answers in the order of `exercise.wrong` and `exercise.right`. Throws a single
 * `ExerciseProblem` that lists every error.
 */
export async function knownAnswers(exercise: Exercise): Promise<KnownAnswers> {
  // Imported lazily, because `applyDiff.ts` pulls in all of Vite and every command loads the current module.
  const diffs = await import('./applyDiff.ts')
  const { folder } = exercise
  const checks = exercise.checks.map((check) => check.name)
  const solution = readSolution(exercise)
  const problems: ExerciseProblem[] = []
  /**
   * Calls `read` and returns the result as a one-element list. If it throws `ExerciseProblem`, saves the
   * error for later and returns an empty list.
   */
  const collect = <Answer>(read: () => Answer): readonly Answer[] => {
    const result = catchError(ExerciseProblem, read)
    if (!(result instanceof ExerciseProblem)) return [result]
    problems.push(result)
    return []
  }
  const files = { wrong: wholeFiles(exercise, 'wrong'), right: wholeFiles(exercise, 'right') }
  /**
   * The location of each answer by name. Names must be unique, because `audit --write` looks answers up by
   * name.
   */
  const places = new Map([...files.wrong, ...files.right].map(({ name, label }) => [name, `hidden/${label}`]))
  const changesIn = (kind: 'wrong' | 'right') => {
    const file = join(folder, 'hidden', `${kind}.md`)
    const read = readAnswerEntries(existsSync(file) ? readCourseText(file) : '', kind)
    problems.push(...read.problems.map((one) => problemAt(file, one)))
    return read.entries.flatMap((written) =>
      collect(() => {
        const entry = { ...written, check: written.check && currentCheckName(exercise, written.check) }
        const problem = problemOf(entry, checks, places)
        if (problem !== null) throw problemAt(file, problem)
        places.set(`${entry.name}.ts`, `hidden/${kind}.md:${entry.lines.name}`)
        const { check: expected, hint } = entry
        return { ...changeOf(entry, solution, file, diffs), expected, ...(hint !== undefined && { hint }) }
      }),
    )
  }
  const wrong = [
    ...files.wrong.flatMap((one) => collect(() => ({ ...one, ...expectedFailure(exercise, one.name) }))),
    ...changesIn('wrong').map((one) => ({ ...one, expected: one.expected! })),
  ]
  const right = [...files.right, ...changesIn('right').map(({ expected: _, ...one }) => one)]
  if (problems.length > 0) throw combineProblems(problems)
  return { wrong: sortedByName(wrong), right: sortedByName(right) }
}

function wholeFiles(exercise: Exercise, kind: 'wrong' | 'right'): readonly KnownAnswer[] {
  const pathOf = (name: string) => join(exercise.folder, 'hidden', kind, name)
  return exercise[kind]
    .filter((name) => existsSync(pathOf(name)))
    .map((name) => ({ name, label: join(kind, name), source: { kind: 'file', path: pathOf(name) } }))
}

function sortedByName<Answer extends KnownAnswer>(answers: readonly Answer[]): readonly Answer[] {
  return answers.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Returns the named answer as a single file that `splitbrain check` accepts, or null if there is no such
 * answer. A wrong answer's first line names the check that it fails. A multi-file answer is bundled, with its
 * types stripped.
 */
export async function knownAnswerText(exercise: Exercise, name: string): Promise<string | null> {
  const { wrong, right } = await knownAnswers(exercise)
  const file = `${name.replace(/\.ts$/, '')}.ts`
  const answer: KnownAnswer | WrongAnswer | undefined = [...wrong, ...right].find((one) => one.name === file)
  if (answer === undefined) return null
  const { source } = answer
  if (source.kind === 'file') return readCourseText(source.path)
  const head = `${'expected' in answer ? `// fails: ${answer.expected}\n` : ''}// ${source.says}\n`
  return head + (source.files.length === 1 ? source.files[0]!.text : await bundle(source.files))
}

async function bundle(files: readonly SourceFile[]): Promise<string> {
  const { build } = await import('esbuild')
  const { outputFiles } = await build({
    stdin: { contents: files[0]!.text, loader: 'ts', sourcefile: files[0]!.name },
    bundle: true,
    write: false,
    format: 'esm',
    target: 'es2023',
    external: ['splitbrain'],
    logLevel: 'silent',
    plugins: [
      {
        name: 'answer',
        setup(all) {
          all.onResolve({ filter: /^\./ }, ({ path }) => ({ path, namespace: 'answer' }))
          all.onLoad({ filter: /./, namespace: 'answer' }, ({ path }) => {
            const name = path.replace(/^\.\//, '').replace(/(?:\.[jt]s)?$/, '.ts')
            return { contents: files.find((file) => file.name === name)?.text ?? '', loader: 'ts' }
          })
        },
      },
    ],
  })
  return `// @ts-nocheck\n${outputFiles[0]!.text}`
}

function changeOf(
  { name, says, diff, lines }: AnswerEntry,
  solution: readonly SourceFile[],
  file: string,
  { applyDiff, DiffProblem }: typeof import('./applyDiff.ts'),
): KnownAnswer {
  try {
    return {
      name: `${name}.ts`,
      label: `${basename(file)}:${lines.name}: ${name}`,
      source: { kind: 'change', says, files: applyDiff(solution, diff) },
    }
  } catch (error) {
    if (!(error instanceof DiffProblem)) throw error
    const line = lines.diff + error.line
    throw problemAt(file, { line, message: `${name} does not fit: ${error.message}`, next: error.next })
  }
}

function problemOf(
  { name, check, lines }: AnswerEntry,
  checks: readonly string[],
  places: ReadonlyMap<string, string>,
): EntryProblem | null {
  if (check !== null && !checks.includes(check))
    return {
      line: lines.check,
      message: `${name} names "${check}", which is not a check`,
      next: `write one of these after Fails:\n${checks.map((one) => `  ${one}`).join('\n')}`,
    }
  const other = places.get(`${name}.ts`)
  if (other !== undefined)
    return {
      line: lines.name,
      message: `two answers are called ${name}: the other is ${other}`,
      next: 'remove one of the two, or give it another name',
    }
  return null
}

function problemAt(file: string, { line, message, next }: EntryProblem): ExerciseProblem {
  return new ExerciseProblem(`${file}:${line}`, message, next)
}

/** Merges several problems into one that lists them all. */
function combineProblems([first, ...others]: readonly ExerciseProblem[]): ExerciseProblem {
  if (others.length === 0) return first!
  const problem = first!.message.slice(first!.folder.length + 2)
  const rest = others.flatMap(({ message, next }) => [message, next])
  return new ExerciseProblem(first!.folder, problem, [first!.next, ...rest].join('\n'))
}
