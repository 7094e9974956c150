/** The entry point of a fork, a Vitest worker that loads the hidden checks and awaits an answer. */

import { flushCompileCache } from 'node:module'
import process from 'node:process'
import { init, runBaseTests, setupEnvironment } from 'vitest/worker'
import { AnswerLog } from '../../../host/sandbox/answerLog.ts'
import { GuestModule } from '../../../host/sandbox/guestModule.ts'
import { hideHostFrames } from '../../../host/sandbox/hideHostFrames.ts'
import { lockRealm } from '../../../host/sandbox/lockRealm.ts'
import { sendToHost } from '../../../host/sandbox/sendToHost.ts'
import { startWatchdog } from '../../../host/sandbox/startWatchdog.ts'
import { clearLabels } from '../../../host/sandbox/watchdog.ts'
import { LockstepStore } from '../../../systems/lockstep/index.ts'
import '../../../checks.ts'
import type { CheckRequest } from '../../../library/kit/checkMessages.ts'
import { CheckRun, setCurrentRun } from '../../../library/kit/checkRun.ts'
import { loadStagePlayer, playStage } from '../../app/playInFork.ts'

const exit = process.exit.bind(process)
const send = process.send!.bind(process)
let hasFinished = false
let stopWatchdog = async (): Promise<unknown> => null
let run = newRun()

process.on('disconnect', () => exit(1))
process.on('message', (message: unknown) => {
  if (!isRequest(message)) return
  if (message.kind === 'loadStagePlayer') return void loadStagePlayer().catch(() => {})
  const { code, limits } = message
  const log = new AnswerLog(limits)
  const open = (): GuestModule => new GuestModule(code, limits, log)
  if (message.kind === 'warmUp') {
    run.openWarmUp = open
    return
  }
  stopWatchdog = startWatchdog(limits)
  const { program } = message.input
  const print = (line: string): void => log.note(line)
  const store = program && new LockstepStore(program, { purpose: 'check', print })
  run.assign({ request: message.input, open, log, store, playStage })
})

init({
  post: (value) => send(value),
  on: (listener) => process.on('message', listener),
  off: (listener) => process.off('message', listener),
  setup: setupEnvironment,
  onModuleRunner: hideHostFrames,
  async runTests(state, traces) {
    for (;;) {
      // Vitest evaluates the checks and their helpers anew each time, so they keep no state between answers.
      await runBaseTests('run', state, traces)
      // If the checks couldn't be loaded or cleaned up, returning lets Vitest report the error.
      if (!hasFinished || !run.request.staysOpen) return
      await stopWatchdog()
      clearLabels()
      run = newRun()
      run.send({ kind: 'idle' })
    }
  },
  collectTests: (state, traces) => runBaseTests('collect', state, traces),
})
lockRealm()
sendToHost({ kind: 'ready' })
// Preload other modules while the host starts Vitest. A failed import will fail again when it is needed.
await Promise.allSettled([import('vitest'), import('vitest/runtime'), import('./playScenarios.ts')])
// Node writes its compile cache only on a normal exit, and a fork is always killed.
flushCompileCache()

function newRun(): CheckRun {
  hasFinished = false
  const next = new CheckRun((message) => {
    hasFinished ||= message.kind === 'finished'
    sendToHost(message)
  })
  setCurrentRun(next)
  return next
}

/** Distinguishes the host's requests from Vitest's messages, which share the channel. */
function isRequest(message: unknown): message is CheckRequest {
  const { kind } = (message ?? {}) as { readonly kind?: unknown }
  return kind === 'answer' || kind === 'warmUp' || kind === 'loadStagePlayer'
}
