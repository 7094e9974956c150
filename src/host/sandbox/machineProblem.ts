/**
 * Defines the error for problems that are caused by the machine or the installation rather than by an answer.
 */
import type { Ending } from './ending.ts'

export class MachineProblem extends Error {
  override readonly name = 'MachineProblem'
  /**
   * `setup` means that the user must fix the configuration or installation. `resources` means that the
   * system ran out of memory or processes.
   */
  readonly kind: 'setup' | 'resources'
  readonly next: string

  // Node loads this file by stripping its types, which rules out parameter properties.
  constructor(kind: MachineProblem['kind'], message: string, next: string) {
    super(message)
    this.kind = kind
    this.next = next
  }
}

/**
 * Matches the errors that Node, V8 and the C++ runtime report when they can't allocate memory, a thread or a
 * file descriptor.
 */
const SHORTAGE =
  /process out of memory|Failed to reserve|Cannot allocate|bad_alloc|Array buffer allocation failed|uv_thread_create|ERR_WORKER_INIT_FAILED|\b(?:ENOMEM|EAGAIN|EMFILE|ENFILE)\b/i

/**
 * Returns a `MachineProblem` if the text, such as an error message or a process's stderr, reports resource
 * exhaustion. Otherwise returns null.
 */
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

/**
 * Returns a `MachineProblem` if a fork exited for a reason that an answer can't have caused, and null
 * otherwise.
 */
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
