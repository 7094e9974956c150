/** Opens the learner's own cluster in the player. */
import { problemOf } from '../../exercises/check/report/results.ts'
import { portableProgram } from '../../exercises/live/portableProgram.ts'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { AskedWorker } from '../editor/askWorker.ts'
import { el, fill } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import type { Connection, PlayerReply } from '../player/messages.ts'
import type { AnswerEditor } from './answerEditor.ts'
import type { BrowserChecker } from './check/browserChecker.ts'
import type { ClusterRequest } from './check/clusterWorker.ts'
import { problemView } from './reportView.ts'

interface Answer {
  readonly exercise: WebExercise
  readonly files: AnswerTexts
  readonly checker: BrowserChecker
  readonly editor: AnswerEditor
}

/** The number of client requests that the player sends by itself. */
const REQUESTS = 3

/** The player and its worker end when `signal` aborts. */
export async function watchCluster(
  container: HTMLElement,
  { exercise, files, checker, editor }: Answer,
  signal: AbortSignal,
): Promise<void> {
  const [compiled, code, { mountPlayer }] = await Promise.all([
    checker.compile(files),
    checker.code(),
    loadBundle<typeof import('../player/mountPlayer.tsx')>('player'),
  ])
  if (signal.aborted) return
  if (compiled.kind === 'problem') {
    const problem = problemOf(compiled.problem, (file) => files[file])
    return fill(container, problemView(problem, editor))
  }
  const program = portableProgram(exercise, 'start.ts', compiled.program, code)
  const worker = new AskedWorker<ClusterRequest, PlayerReply | string>('clusterWorker', async () => ({
    kind: 'load',
    program,
  }))
  signal.addEventListener('abort', () => worker.close())
  const connect = (): Connection => ({
    ask: (request) => worker.ask(request) as Promise<PlayerReply>,
    close: () => worker.close(),
  })
  try {
    const cluster = (await worker.ask({ kind: 'cluster' })) as string
    if (signal.aborted) return
    fill(container)
    const player = mountPlayer(container, {
      connect,
      start: { lines: [cluster], requests: REQUESTS },
      autoplay: true,
    })
    signal.addEventListener('abort', () => player.unmount())
  } catch (error) {
    fill(container, el('p', { role: 'alert', className: 'bad' }, (error as Error).message))
  }
}
