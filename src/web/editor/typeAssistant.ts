/** Gives the editors of an answer completion and type errors. TypeScript loads with the first question. */
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { Declarations } from '../../teaching/export/index.ts'
import { loadBundle } from '../page/loadBundle.ts'
import { AskedWorker } from './askWorker.ts'
import type { Assistant } from './assistant.ts'
import type { TypesReply, TypesRequest } from './typesWorker.ts'

/** Returns the assistant of each file. Questions wait for `wanted`, so that reading a task downloads nothing. */
export function typeAssistants(
  texts: () => AnswerTexts,
  wanted: Promise<unknown>,
): (file: string) => Assistant {
  const worker = new AskedWorker<TypesRequest, TypesReply>('typesWorker', async () => ({
    kind: 'start',
    declarations: await loadBundle<Declarations>('declarations'),
  }))
  return (file) => {
    const ask = async <T>(
      kind: 'complete' | 'diagnose' | 'describe',
      none: T,
      text: string,
      at = 0,
      word?: string,
    ): Promise<T> => {
      await wanted
      // The answer can be edited and checked without types, so a failure isn't reported.
      return (await worker
        .ask({ kind, texts: { ...texts(), [file]: text }, file, at, word })
        .catch(() => none)) as T
    }
    return {
      complete: (text, at) => ask('complete', [], text, at),
      diagnose: (text) => ask('diagnose', [], text),
      describe: (text, at, word) => ask('describe', null, text, at, word),
    }
  }
}
