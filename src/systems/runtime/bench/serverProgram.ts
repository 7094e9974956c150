/** Starts the servers of another system for a benchmark, and waits until they are ready. */
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { GuardedProcess } from '../standalone/cluster/guardedProcess.ts'
import { Problem } from '../standalone/problem.ts'

const START_MS = 20_000

/** Returns the path of a program on the PATH, or null if it isn't installed. */
export function findProgram(name: string): string | null {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '')
  return folders.map((folder) => join(folder, name)).find(isExecutable) ?? null
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

export interface Started<T> {
  readonly pids: readonly number[]
  readonly ready: T
  stop(): Promise<void>
}

/** Starts one process for each list of arguments, and repeats `whenReady` until it resolves. */
export async function startServers<T>(
  program: string,
  argumentLists: readonly (readonly string[])[],
  whenReady: () => Promise<T>,
): Promise<Started<T>> {
  // etcd takes settings from the environment, which could point it at another cluster.
  const env = { PATH: process.env['PATH'] }
  const servers = argumentLists.map((args) => new GuardedProcess(program, args, { stdio: 'ignore', env }))
  const stop = async (): Promise<void> => void (await Promise.all(servers.map((server) => server.kill())))
  const deadlineMs = performance.now() + START_MS
  for (;;) {
    await sleep(100)
    const ended = servers.find(({ isRunning }) => !isRunning)
    if (ended !== undefined || performance.now() > deadlineMs) {
      await stop()
      throw new Problem(
        ended ? `it ended with ${await ended.ended}` : `it wasn't ready after ${START_MS / 1000} s`,
      )
    }
    const ready = await whenReady().catch(() => null)
    if (ready !== null) return { pids: servers.map(({ child }) => child.pid!), ready, stop }
  }
}
