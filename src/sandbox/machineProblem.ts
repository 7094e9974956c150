/** The error for trouble with the machine or the installation, which says nothing about an answer. */
import type { Ending } from './ending.ts'

export class MachineProblem extends Error {
  override readonly name = 'MachineProblem'
  /** `setup` is something that the user must fix. `resources` means that memory or processes ran out. */
  readonly kind: 'setup' | 'resources'
  readonly next: string

  constructor(kind: MachineProblem['kind'], message: string, next: string) {
    super(message)
    this.kind = kind
    this.next = next
  }
}

/** How Node, V8 and the C++ runtime report that the system refused them memory, a thread or a file. */
const SHORTAGE =
  /process out of memory|Failed to reserve|Cannot allocate|bad_alloc|Array buffer allocation failed|uv_thread_create|ERR_WORKER_INIT_FAILED|\b(?:ENOMEM|EAGAIN|EMFILE|ENFILE)\b/i

/** Returns the problem that an error message or a process's stderr describes, or null if it is no shortage. */
export function shortageIn(text: string): MachineProblem | null {
  const line = text.split('\n').find((one) => SHORTAGE.test(one))
  return line === undefined ? null : shortage(line.replace(/^[#\s]+/, ''))
}

export function shortage(detail: string): MachineProblem {
  return new MachineProblem(
    'resources',
    `the machine ran out of memory or another resource, so there is no result: ${detail}`,
    'close other programs or raise the limits that `ulimit -a` shows, and try again',
  )
}

/** Returns the problem if a fork ended for a reason that no answer can cause, and null otherwise. */
export function machineEnding(ending: Ending): MachineProblem | null {
  if (ending.kind !== 'exited') return null
  if (!['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'].includes(ending.signal ?? ''))
    return shortageIn(ending.stderr)
  return new MachineProblem(
    'resources',
    `the sandbox was stopped from outside (${ending.signal}), so there is no result`,
    'the system does this when it is low on memory: close other programs, and try again',
  )
}
