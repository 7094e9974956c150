/** The entry point of a shared fork, a Vitest worker that runs the hidden checks on a series of answers. */
import process from 'node:process'
import { init, runBaseTests, setupEnvironment } from 'vitest/worker'
import { AnswerLog } from '../../../host/sandbox/answerLog.ts'
import type { AnswerRequest } from '../../../host/sandbox/answerRequest.ts'
import { GuestModule } from '../../../host/sandbox/guestModule.ts'
import { hideHostFrames } from '../../../host/sandbox/hideHostFrames.ts'
import type { Limits } from '../../../host/sandbox/limits.ts'
import { lockRealm } from '../../../host/sandbox/lockRealm.ts'
import { sendToHost } from '../../../host/sandbox/sendToHost.ts'
import { startWatchdog } from '../../../host/sandbox/startWatchdog.ts'
import { clearLabels } from '../../../host/sandbox/watchdog.ts'
import { detectNondeterminism } from './detectNondeterminism.ts'
import '../../../checks.ts'
import type { NondeterministicCall, RunRequest } from '../../../library/kit/checkMessages.ts'
import { CheckRun, currentRun, setCurrentRun } from '../../../library/kit/checkRun.ts'
import { playStage } from '../../app/playInFork.ts'

const exit = process.exit.bind(process)
const send = process.send!.bind(process)
let nextAnswer = Promise.withResolvers<AnswerRequest<RunRequest>>()
let watchdog: { readonly checkMs: number; stop(): Promise<unknown> } | null = null
const reportedCalls = new Set<string>()

process.on('disconnect', () => exit(1))
process.on('message', (message: unknown) => {
  if (isAnswer(message)) nextAnswer.resolve(message)
})

init({
  post: (value) => send(value),
  on: (listener) => process.on('message', listener),
  off: (listener) => process.off('message', listener),
  setup: setupEnvironment,
  onModuleRunner: hideHostFrames,
  async runTests(state, traces) {
    for (;;) {
      const answer = await nextAnswer.promise
      nextAnswer = Promise.withResolvers()
      await enforceLimits(answer.limits)
      start(answer)
      await runBaseTests('run', state, traces)
      currentRun().send({ kind: 'idle' })
    }
  },
  collectTests: (state, traces) => runBaseTests('collect', state, traces),
})
lockRealm()
detectNondeterminism(reportCall)
sendToHost({ kind: 'ready' })

/** Replaces the watchdog if this answer's checks have another time limit than the last one's. See `retestLimits`. */
async function enforceLimits(limits: Limits): Promise<void> {
  if (watchdog?.checkMs === limits.checkMs) return
  await watchdog?.stop()
  watchdog = { checkMs: limits.checkMs, stop: startWatchdog(limits) }
}

/** Creates a new `CheckRun` for the answer, so that no state carries over from the previous one. */
function start({ code, limits, input }: AnswerRequest<RunRequest>): void {
  clearLabels()
  const run = new CheckRun(sendToHost)
  setCurrentRun(run)
  const log = new AnswerLog(limits)
  run.assign({ request: input, open: () => new GuestModule(code, limits, log), log, playStage })
}

/**
 * Reports a call that reads the clock or generates a random number. Each function is reported at most once
 * per check.
 */
function reportCall(name: string): void {
  const run = currentRun()
  const call: NondeterministicCall = { check: run.check, call: name }
  const key = JSON.stringify(call)
  if (reportedCalls.has(key)) return
  reportedCalls.add(key)
  run.send({ kind: 'nondeterministicCall', call })
}

/** Distinguishes the host's requests from Vitest's messages, which share the channel. */
function isAnswer(message: unknown): message is AnswerRequest<RunRequest> {
  return (message as { readonly kind?: unknown } | null)?.kind === 'answer'
}
