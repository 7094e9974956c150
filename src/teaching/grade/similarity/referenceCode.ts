/** Compares code with an exercise's reference solutions. */
import { dirname, join } from 'node:path'
import { startFiles } from '../../../exercises/format/answerFiles.ts'
import type { Exercise } from '../../../exercises/format/exercise.ts'
import { exerciseFolders } from '../../../exercises/format/exerciseFolders.ts'
import { type StoreCode, stageFolders, stageOf, storeFiles } from '../../../exercises/format/project.ts'
import { hasSolution, readSolution, type SourceFile } from '../../../exercises/format/solution.ts'
import { readCourseText } from '../../../host/files/courseFiles.ts'
import { countTokens, MIN_SIMILARITY, similaritiesTo } from './findCopies.ts'
import { type CodeLanguage, languageOfFile } from './tokenize.ts'

export interface ReferenceMatch {
  /** The share of code in common with the solution. */
  readonly share: number
  /** Whether the closest solution is a built-in one, which anyone can read. */
  readonly isPublic: boolean
}

/** Like `closestReferences`, but with null for each answer that is not a near copy. */
export function matchReferences(
  ...input: Parameters<typeof closestReferences>
): readonly (ReferenceMatch | null)[] {
  return closestReferences(...input).map(nearCopy)
}

export function nearCopy(match: ReferenceMatch | null): ReferenceMatch | null {
  return match !== null && match.share >= MIN_SIMILARITY ? match : null
}

/**
 * For each answer, returns its similarity to the closest reference solution, or null if there is none. A
 * built-in exercise with the same id counts too, and so does each finished store of the final project.
 */
export function closestReferences(
  answers: readonly (readonly SourceFile[])[],
  exercise: Exercise,
  language: CodeLanguage = 'typescript',
): readonly (ReferenceMatch | null)[] {
  const builtIn = [...exerciseFolders(), ...stageFolders()].find(({ id }) => id === exercise.id)
  const sources =
    builtIn === undefined || builtIn.folder === exercise.folder ? [exercise] : [builtIn, exercise]
  const found = sources.flatMap((one) => {
    const starters = [...readStarter(one, language), ...readStarter(exercise, language)]
    return readSolutions(one, language).map((solution) => ({
      tokens: countTokens(solution),
      isPublic: one.folder === builtIn?.folder,
      shares: similaritiesTo(solution, answers, starters),
    }))
  })
  return answers.map((files, i) => {
    // A variant's solution may contain the built-in one entirely, so a tie goes to the closer length.
    const distance = ({ tokens }: (typeof found)[number]): number => Math.abs(tokens - countTokens(files))
    const [best] = found.toSorted((a, b) => b.shares[i]! - a.shares[i]! || distance(a) - distance(b))
    return best === undefined ? null : { share: best.shares[i]!, isPublic: best.isPublic }
  })
}

type Place = Pick<Exercise, 'folder'>

function readSolutions(exercise: Place, language: CodeLanguage): readonly (readonly SourceFile[])[] {
  if (stageOf(exercise) === null)
    return language === 'typescript' && hasSolution(exercise) ? [readSolution(exercise)] : []
  const designs: readonly StoreCode[] = language === 'typescript' ? ['raft', 'paxos'] : ['raft']
  return designs.map((design) => readStore(exercise, design, language))
}

function readStore({ folder }: Place, code: StoreCode, language: CodeLanguage): readonly SourceFile[] {
  const root = language === 'typescript' ? dirname(folder) : join(dirname(folder), language)
  return [...storeFiles(code, root)]
    .filter(([name]) => languageOfFile({ name }) === language)
    .map(([name, path]) => ({ name, text: readCourseText(path) }))
}

/** Only the final project has starters in other languages. */
export function readStarter(exercise: Place, language: CodeLanguage = 'typescript'): readonly SourceFile[] {
  if (language !== 'typescript')
    return stageOf(exercise) === null ? [] : readStore(exercise, 'start', language)
  return startFiles(exercise).map(({ name, path }) => ({ name, text: readCourseText(path) }))
}
