/** Compares code with an exercise's reference solutions. */
import { decodeText } from '../../../core/base/decodeText.ts'
import { startFiles } from '../../../exercises/format/answerFiles.ts'
import type { Exercise } from '../../../exercises/format/exercise.ts'
import { exerciseFolders } from '../../../exercises/format/exerciseFolders.ts'
import { stageFolders } from '../../../exercises/format/project.ts'
import { hasSolution, readSolution, type SourceFile } from '../../../exercises/format/solution.ts'
import { readCourseFile } from '../../../host/files/courseFiles.ts'
import { countTokens, MIN_SIMILARITY, similaritiesTo } from './findCopies.ts'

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
 * built-in exercise with the same id counts too.
 */
export function closestReferences(
  answers: readonly (readonly SourceFile[])[],
  exercise: Exercise,
): readonly (ReferenceMatch | null)[] {
  const builtIn = [...exerciseFolders(), ...stageFolders()].find(({ id }) => id === exercise.id)
  const sources =
    builtIn === undefined || builtIn.folder === exercise.folder ? [exercise] : [builtIn, exercise]
  const found = sources.filter(hasSolution).map((one) => ({
    tokens: countTokens(readSolution(one)),
    isPublic: one.folder === builtIn?.folder,
    shares: similaritiesTo(readSolution(one), answers, [...readStarter(one), ...readStarter(exercise)]),
  }))
  return answers.map((files, i) => {
    // A variant's solution may contain the built-in one entirely, so a tie goes to the closer length.
    const distance = ({ tokens }: (typeof found)[number]): number => Math.abs(tokens - countTokens(files))
    const [best] = found.toSorted((a, b) => b.shares[i]! - a.shares[i]! || distance(a) - distance(b))
    return best === undefined ? null : { share: best.shares[i]!, isPublic: best.isPublic }
  })
}

export function readStarter(exercise: Pick<Exercise, 'folder'>): readonly SourceFile[] {
  return startFiles(exercise).map(({ name, path }) => ({ name, text: decodeText(readCourseFile(path)) }))
}
