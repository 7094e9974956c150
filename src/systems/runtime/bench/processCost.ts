/** Reads the processor time and the memory that other processes have used. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

export interface Cost {
  readonly cpuSeconds: number
  readonly memoryBytes: number
}

/** The unit of the times in `/proc`, which Linux fixes for user programs. */
const TICKS_PER_SECOND = 100

export function processCost(pids: readonly number[]): Cost {
  const costs = pids.map(process.platform === 'linux' ? fromProc : fromPs)
  const sum = (field: keyof Cost): number => costs.reduce((total, cost) => total + cost[field], 0)
  return { cpuSeconds: sum('cpuSeconds'), memoryBytes: sum('memoryBytes') }
}

/** Linux's `ps` rounds to whole seconds. */
function fromProc(pid: number): Cost {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ')
  const kilobytes = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0
  return {
    cpuSeconds: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND,
    memoryBytes: Number(kilobytes) * 1024,
  }
}

function fromPs(pid: number): Cost {
  const line = execFileSync('ps', ['-o', 'time=', '-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })
  const [time = '', kilobytes] = line.trim().split(/\s+/)
  return {
    cpuSeconds: time.split(':').reduce((seconds, part) => 60 * seconds + Number(part), 0),
    memoryBytes: Number(kilobytes) * 1024,
  }
}
