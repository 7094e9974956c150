/** Finds, signals and ends a server together with its descendants, which may have left its process group. */
import { readdirSync, readlinkSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { tryReadText } from '../../../host/files/tryRead.ts'
import { trySignal } from '../../../host/processes/processes.ts'
import { familyOf, type ProcessEntry, processTable } from '../../../host/processes/processTable.ts'

const STOP_MS = 3000

/** Returns the live processes in the group that `root` leads, and all their descendants. */
export function treeOf(root: number): ProcessEntry[] {
  return familyOf(root).filter(({ state }) => state !== 'Z')
}

export function signalAll(entries: readonly Pick<ProcessEntry, 'pid'>[], signal: string): void {
  for (const { pid } of entries) trySignal(pid, signal)
}

/** Ends a tree and waits until it is gone. If `signal` isn't enough, SIGKILL follows. */
export async function endTree(root: number, signal = 'SIGKILL'): Promise<void> {
  // A stopped server can't start a child between the listing and the signal.
  signalAll([{ pid: -root }], 'SIGSTOP')
  let left = treeOf(root)
  for (const next of [signal, 'SIGKILL']) {
    signalAll(next === 'SIGKILL' ? left : [{ pid: root }], next)
    signalAll(left, 'SIGCONT')
    for (const end = Date.now() + STOP_MS; left.length > 0 && Date.now() < end;) {
      await sleep(10)
      const table = processTable(left.map(({ pid }) => pid))
      left = left.filter(({ pid }) => table.some((one) => one.pid === pid && one.state !== 'Z'))
    }
  }
}

/** Returns true if Linux reports that a process outside the tree of `root` listens on the port. */
export function isForeignPort(root: number, port: number): boolean {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`
  const listener = (tryReadText('/proc/net/tcp') ?? '')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([, address, , state]) => address?.endsWith(suffix) && state === '0A')
  if (listener === undefined) return false
  const mayOwn = (pid: number): boolean => {
    try {
      const folder = `/proc/${pid}/fd`
      return readdirSync(folder).some((fd) => readlinkSync(`${folder}/${fd}`) === `socket:[${listener[9]}]`)
    } catch {
      // A container may hide another user's descriptors, even from root.
      return true
    }
  }
  return !mayOwn(root) && !treeOf(root).some(({ pid }) => mayOwn(pid))
}
