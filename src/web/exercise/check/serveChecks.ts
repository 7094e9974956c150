/** The browser's counterpart of a fork: Vitest's runner executes the unchanged checks on one answer. */
import * as vitest from 'vitest'
// This entry point is internal, which is why package.json pins Vitest's version.
import { startTests } from 'vitest/internal/browser'
import { AnswerLog } from '../../../host/sandbox/answerLog.ts'
import { GuestModule } from '../../../host/sandbox/guestModule.ts'
import { lockRealm } from '../../../host/sandbox/lockRealm.ts'
import { connectHost, sendToHost } from '../../../host/sandbox/sendToHost.ts'
import { labelText, onGuestCall } from '../../../host/sandbox/watchdog.ts'
import { CheckRun, type PlayStage, setCurrentRun } from '../../../library/kit/checkRun.ts'
import { evaluateBundle } from './evaluateBundle.ts'
import type { WorkerMessage, WorkerRequest } from './messages.ts'

const FILE = '/hidden/checks.test.ts'
/** A message per call would be too slow, so only the first calls of each handler in a check are announced. */
const ANNOUNCED_CALLS = 10
const BEAT_MS = 200

const send: (message: WorkerMessage) => void = sendToHost
const calls: number[] = []
let isAnnounced = false
let beatAt = 0

const run = new CheckRun((message) => {
  calls.length = 0
  send(message)
})

/** `playStage` is needed only for an application exercise. */
export function serveChecks(playStage?: PlayStage): void {
  connectHost({ send: (json) => postMessage(json), end: () => close() })
  setCurrentRun(run)
  onGuestCall(
    (label) => {
      const count = (calls[label] ?? 0) + 1
      calls[label] = count
      isAnnounced = count <= ANNOUNCED_CALLS || (count % 8 === 0 && performance.now() - beatAt > BEAT_MS)
      if (isAnnounced) send({ kind: 'beat', label: labelText(label) })
    },
    () => {
      if (!isAnnounced) return
      beatAt = performance.now()
      send({ kind: 'beat', label: null })
    },
  )

  self.onmessage = ({ data }: MessageEvent<WorkerRequest>) => {
    if (data.kind === 'load')
      runChecks(data.checks).catch((error: Error) => send({ kind: 'broken', message: error.message }))
    else {
      const log = new AnswerLog(data.limits)
      run.assign({
        request: data.input,
        open: () => new GuestModule(data.code, data.limits, log),
        log,
        playStage,
      })
    }
  }
}

/** Loads the checks, which then wait for an answer. */
async function runChecks(code: string): Promise<void> {
  const config = {
    root: '/',
    setupFiles: ['setup'],
    sequence: { hooks: 'stack', setupFiles: 'list' },
    testTimeout: 0,
    hookTimeout: 0,
    maxConcurrency: 1,
    retry: 0,
    tags: [],
  }
  Object.assign(globalThis, { __vitest_worker__: { config, ctx: {}, filepath: FILE } })
  lockRealm()
  const runner = {
    config,
    async importFile(_file: string, source: string) {
      if (source === 'setup') return void (await import('../../../exercises/check/fork/setup.ts'))
      evaluateBundle(code, { ...vitest })
      send({ kind: 'ready' })
    },
  }
  const [file] = await startTests([FILE], runner as unknown as Parameters<typeof startTests>[1])
  const error = file?.result?.errors?.[0]
  if (error !== undefined) send({ kind: 'broken', message: error.message })
}
