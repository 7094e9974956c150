/** Starts a process that can't outlive this one, even if this one is killed or that one is paused or stuck. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'

/** The shell's input ends when this process dies, however it dies. A line dismisses the shell instead. */
const GUARD = 'read line || kill -s KILL -- "-$0"'

export class GuardedProcess {
  readonly child: ChildProcess
  /** Resolves with a description such as `exit code 1`, once the process has ended and its output is read. */
  readonly ended: Promise<string>
  #hasExited = false

  constructor(command: string, args: readonly string[], options: SpawnOptions) {
    // In a group of its own, the process can be signalled together with its children, and Ctrl-C doesn't reach it.
    this.child = spawn(command, args, { ...options, detached: true })
    this.ended = new Promise((resolve) => {
      this.child.on('error', (error) => this.child.pid === undefined && resolve(error.message))
      this.child.on('close', (code, signal) => resolve(signal ?? `exit code ${code}`))
    })
    if (this.child.pid === undefined) return
    const guard = spawn('/bin/sh', ['-c', GUARD, String(this.child.pid)], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    })
    guard.on('error', () => this.signal('SIGKILL'))
    guard.stdin?.on('error', () => {})
    this.child.on('exit', () => {
      this.signal('SIGKILL')
      this.#hasExited = true
      guard.stdin?.end('\n')
    })
  }

  get isRunning(): boolean {
    return this.child.pid !== undefined && !this.#hasExited
  }

  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    try {
      if (this.isRunning) process.kill(-this.child.pid!, name)
    } catch {
      // The group has already ended.
    }
  }

  async kill(): Promise<void> {
    this.signal('SIGKILL')
    await this.ended
  }
}
