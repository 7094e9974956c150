/** Runs a compiled answer in its own fork, enforces its limits, and reports why the fork exited. */
import type { AnswerRequest } from './answerRequest.ts'
import type { Ending } from './ending.ts'
import type { Fork, ForkSupply } from './fork.ts'
import type { Limits } from './limits.ts'

/** An answer to run, along with the callbacks that the host uses to communicate with the fork. */
export interface Program<Input, Request extends object, Message> {
  readonly code: string
  readonly forks: ForkSupply<Request | AnswerRequest<Input>, Message>
  /** Plain data to send to the fork. */
  readonly input: Input
  /** Called for every message from the fork. May kill the fork. */
  onMessage(message: Message, fork: Fork<Request, Message>): void
  /** Performs the host's work with the fork. The fork is killed when the returned promise settles. */
  drive(fork: Fork<Request, Message>): Promise<unknown>
}

/**
 * Runs the program and returns the fork's exit reason, where `dismissed` means that the work completed. The
 * answer's behavior never causes a rejection. Inside the fork, `Realm` isolates the answer and meters its
 * fuel, and a second thread (`watchdog.mjs`) limits its time and memory.
 */
export async function runAnswer<Input, Request extends object, Message>(
  program: Program<Input, Request, Message>,
  limits: Limits,
): Promise<Ending> {
  const { code, forks, input } = program
  const fork = forks.take()
  fork.onMessage((message) => program.onMessage(message, fork))
  let timeout: NodeJS.Timeout | undefined
  try {
    await fork.started()
    timeout = setTimeout(() => fork.kill({ kind: 'overtime', label: '', ms: limits.totalMs }), limits.totalMs)
    fork.send({ kind: 'answer', code, limits, input })
    await Promise.race([program.drive(fork), fork.ended])
  } finally {
    clearTimeout(timeout)
    fork.kill()
  }
  return fork.ended
}
