/** The watchdog tells a call that fills the memory slowly from a call that hangs. */
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { expect, test } from 'vitest'
import { DEFAULT_LIMITS } from '../../src/sandbox/limits.ts'
import { CHANNEL } from '../../src/sandbox/sendToHost.ts'

/**
 * How an endless call ends that takes 4 MB in each of its first rounds. A round lasts 50 ms of processor time on every
 * machine, so the call needs about twice its time limit to fill the memory.
 */
function endingAfter(rounds: number) {
  const code = `
    import { labelNumber, runTimed, startWatchdog } from '${new URL('../../src/sandbox/watchdog.ts', import.meta.url)}'
    const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
    const rssMb = process.memoryUsage.rss() / 2 ** 20 + 200
    startWatchdog({ ...${JSON.stringify(DEFAULT_LIMITS)}, heapMb: 16, rssMb })
    runTimed(labelNumber('on.prepare'), () => {
      for (const buffers = []; ; ) {
        const until = cpuMs() + 50
        if (buffers.length < ${rounds}) buffers.push(Buffer.alloc(4 * 2 ** 20, 1))
        while (cpuMs() < until);
      }
    })`
  const { output } = spawnSync(process.execPath, ['--input-type=module', '--eval', code], {
    stdio: ['ignore', 'ignore', 'inherit', 'ignore', 'pipe'],
    encoding: 'utf8',
    timeout: 50_000,
  })
  return JSON.parse(output[CHANNEL]!.trim().split('\n').at(-1)!).ending
}

test('a call whose memory keeps growing ends at the limit of memory', () => {
  expect(endingAfter(100)).toEqual({ kind: 'memory', label: 'on.prepare' })
})

test('a call whose memory stops growing ends at the limit of time', () => {
  expect(endingAfter(5)).toEqual({ kind: 'hung', label: 'on.prepare', ms: DEFAULT_LIMITS.enteredMs })
})
