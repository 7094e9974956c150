/** Tests that each fork is used once, obeys its limits, and exits when its work or its host does. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import process from 'node:process'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { readCheckMessage } from '../../../src/exercises/check/report/readCheckMessage.ts'
import { type CheckFork, type CheckForkSupply, checkForks } from '../../../src/exercises/check/warmVitest.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { ForkSupply } from '../../../src/host/sandbox/fork.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { runAnswer } from '../../../src/host/sandbox/runAnswer.ts'
import { DEFAULT_REQUEST } from '../../../src/library/kit/checkMessages.ts'

function supply() {
  const forks = checkForks('worker.js', DEFAULT_LIMITS)
  onTestFinished(() => forks.close())
  return forks
}

const lives = (pid: number) => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

const program = (forks: CheckForkSupply, drive: (fork: CheckFork) => Promise<unknown>) => ({
  code: '',
  forks,
  input: DEFAULT_REQUEST,
  onMessage: () => {},
  drive,
})

test('a completed run is reported as dismissed, and its fork has exited', { tags: 'full' }, async () => {
  const pids: number[] = []
  const forks = supply()
  for (let i = 0; i < 2; i++)
    expect(
      await runAnswer(
        program(forks, async (fork) => pids.push(fork.process.pid!)),
        DEFAULT_LIMITS,
      ),
    ).toEqual({ kind: 'dismissed' })
  expect(pids.map(lives)).toEqual([false, false])
  expect(pids[0]).not.toBe(pids[1])
})

test('a run that exceeds its timeout is killed', { tags: 'full' }, async () => {
  const ending = await runAnswer(
    program(supply(), () => new Promise(() => {})),
    { ...DEFAULT_LIMITS, totalMs: 1500 },
  )
  expect(ending).toEqual({ kind: 'overtime', label: '', ms: 1500 })
})

test('a fork that exits is distinguished from one that the host kills', { tags: 'full' }, async () => {
  const ending = await runAnswer(
    program(supply(), async (fork) => {
      fork.process.kill('SIGTERM')
      await once(fork.process, 'exit')
    }),
    DEFAULT_LIMITS,
  )
  expect(ending).toMatchObject({ kind: 'exited', signal: 'SIGTERM' })
})

test('closing the supply kills the spare fork', { tags: 'full' }, async () => {
  const forks = supply()
  forks.warm()
  const spare = forks.take()
  await spare.ready
  expect(lives(spare.process.pid!)).toBe(true)
  await forks.close()
  expect(lives(spare.process.pid!)).toBe(false)
})

test('a fork that cannot start rejects with an internal error', async () => {
  const forks = new ForkSupply(new URL('file:///nowhere/worker.js'), DEFAULT_LIMITS, readCheckMessage)
  await expect(
    runAnswer(
      program(forks, async () => {}),
      DEFAULT_LIMITS,
    ),
  ).rejects.toThrow('the sandbox did not start')
})

test('forks do not outlive a host that was killed', { tags: 'full' }, async () => {
  const source = `
    import { fork } from 'node:child_process'
    const child = fork(${JSON.stringify(kitFile('worker.js').pathname)}, [], { execArgv: [], serialization: 'advanced', stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'] })
    child.stdio[4].once('data', () => console.log(child.pid))
  `
  const host = spawn(process.execPath, ['--input-type=module', '-e', source], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [line] = (await once(host.stdout, 'data')) as [Buffer]
  const pid = Number(line.toString())
  expect(lives(pid)).toBe(true)
  host.kill('SIGKILL')
  for (let i = 0; i < 100 && lives(pid); i++) await pause(50)
  expect(lives(pid)).toBe(false)
})
