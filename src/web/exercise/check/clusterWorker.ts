/** The worker that runs the learner's answer in its exercise's cluster, for the player. */
import { Session } from '../../../core/scenario/session.ts'
import { loadAnswer } from '../../../exercises/live/loadAnswer.ts'
import type { PortableProgram } from '../../../exercises/live/portableProgram.ts'
import { answerQuestions } from '../../editor/askWorker.ts'
import { PlayerEngine } from '../../player/engine/playerEngine.ts'
import type { PlayerReply, PlayerRequest } from '../../player/messages.ts'
import { evaluateBundle } from './evaluateBundle.ts'

/** `cluster` asks for the line that starts the cluster. */
export type ClusterRequest =
  PlayerRequest | { readonly kind: 'load'; readonly program: PortableProgram } | { readonly kind: 'cluster' }

let loaded: { readonly engine: PlayerEngine; readonly cluster: string } | undefined

answerQuestions((request: ClusterRequest): PlayerReply | string => {
  if (request.kind === 'load') {
    const { input, cluster } = loadAnswer(request.program, {
      evaluate: evaluateBundle,
      pictureProblem: (why) => new Error(why),
    })
    loaded = { engine: new PlayerEngine(new Session(input)), cluster }
  }
  return request.kind === 'load' || request.kind === 'cluster'
    ? loaded!.cluster
    : loaded!.engine.handle(request)
})
