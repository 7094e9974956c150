/** Decides what a student hands in for an assignment, both in `submit` and on the website. */
import type { SourceFile } from '../../../exercises/format/solution.ts'
import type { AnswerTexts } from '../../../host/compiler/answerFolder.ts'
import { assembleAnswer } from './assembleAnswer.ts'

/** Returns `start.ts` and the files that it imports. */
export function usedFiles(texts: AnswerTexts): readonly SourceFile[] {
  const code = Object.entries(texts).map(([path, text]) => ({ path, text, problem: null }))
  const { used } = assembleAnswer(code.find(({ path }) => path === 'start.ts')!, code)
  return used.map(({ path, text }) => ({ name: path, text: text! }))
}

/** Returns the contents of the archive by path, such as `raft-log/start.ts`. */
export function submissionEntries(
  answers: readonly { readonly id: string; readonly files: readonly SourceFile[] }[],
): AnswerTexts {
  return Object.fromEntries(
    answers.flatMap(({ id, files }) => files.map(({ name, text }) => [`${id}/${name}`, text])),
  )
}
