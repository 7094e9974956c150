/** The worker that bundles an answer with esbuild. */
import { type AnswerTexts, memoryFolder } from '../../../host/compiler/answerFolder.ts'
import { type BundleResult, bundleFolder } from '../../../host/compiler/bundle.ts'
import { answerQuestions } from '../../editor/askWorker.ts'
import { startCompiler } from '../../editor/startCompiler.ts'

export type CompilerRequest = { readonly packed: string } | { readonly texts: AnswerTexts }

answerQuestions(async (request: CompilerRequest): Promise<BundleResult | null> => {
  if ('texts' in request) return bundleFolder(memoryFolder(request.texts))
  await startCompiler(request.packed)
  return null
})
