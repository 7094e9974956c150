/** The worker that compiles the answer to an application exercise, and its stages. */
import { type CompiledAnswer, compileWithStages } from '../../../exercises/app/compileWithStages.ts'
import { type AnswerTexts, memoryFolder } from '../../../host/compiler/answerFolder.ts'
import { answerQuestions } from '../../editor/askWorker.ts'
import { startCompiler } from '../../editor/startCompiler.ts'

export type AppCompilerRequest =
  { readonly packed: string } | { readonly texts: AnswerTexts; readonly stages: string }

answerQuestions(async (request: AppCompilerRequest): Promise<CompiledAnswer | null> => {
  if ('texts' in request) return compileWithStages(memoryFolder(request.texts), request.stages)
  await startCompiler(request.packed)
  return null
})
