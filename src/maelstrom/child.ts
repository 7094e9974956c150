/** Child: runs an external program in its own process group, and exchanges lines with it. */
import { type ChildProcess, spawn } from 'node:child_process'
import process from 'node:process'
import { StringDecoder } from 'node:string_decoder'
import { killLeftoverProcesses } from './leftoverProcesses.ts'
import { Lines } from './lines.ts'

/** Callbacks of a child process. */
export interface Listener {
  line(text: string): void
  /** The program broke the protocol of lines. Says how, in one sentence. */
  odd(problem: string): void
  /** The program and everything that it started have ended. */
  ended(how: Ended): void
}

export interface Ended {
  readonly code: number | null
  readonly signal: string | null
  /** The last output without the end of a line, or an empty text. */
  readonly open: string
}

/** How much input may wait for a program that does not read. */
const MAX_WAITING = 8_000_000
/** How much of the end of its standard error is kept. */
const KEPT_STDERR = 100_000

/** How long its pipes may stay open after it has ended, and how long it may run after it has closed its standard output. */
const AFTER_EXIT_MS = 1000
/** Within this time the event loop has seen what had happened before. */
const NEWS_MS = 50

/** All running process groups. None of them outlives this process. */
const alive = new Set<Child>()
process.on('exit', () => {
  killLeftoverProcesses([...alive].map(({ mark }) => mark))
  for (const child of alive) child.signal('SIGKILL')
})

export class Child {
  stderr = ''
  /** Settles when it has ended. */
  readonly gone: Promise<void>
  /** The waiting input of each sender, in characters. */
  private readonly waiting = new Map<string, number>()
  private leave: () => void = () => {}
  private readonly process: ChildProcess
  private readonly lines: Lines
  private isOver = false
  /** A stopped process cannot read, so its waiting input is not an error. */
  private isStopped = false
  private silentSince: NodeJS.Timeout | undefined

  /** Runs a command of the shell. `mark` is a variable of its environment, NAME=VALUE, which only its processes have. */
  constructor(
    command: string,
    readonly mark: string,
    private readonly listener: Listener,
  ) {
    const [name, ...value] = mark.split('=')
    this.process = spawn('/bin/sh', ['-c', inPlaceOfTheShell(command)], {
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, [name!]: value.join('=') },
    })
    alive.add(this)
    this.gone = new Promise((resolve) => {
      this.leave = resolve
    })
    this.lines = new Lines(listener)
    const { stdin, stdout, stderr } = this.process
    stdin!.on('error', () => {})
    stdout!.on('data', (chunk: Buffer) => this.lines.take(chunk))
    stdout!.on('end', () => this.closedOutput())
    stdout!.on('error', () => {})
    const errors = new StringDecoder('utf8')
    stderr!.on('data', (chunk: Buffer) => {
      this.stderr = (this.stderr + errors.write(chunk)).slice(-KEPT_STDERR)
    })
    stderr!.on('error', () => {})
    this.process.on('error', (error) => {
      this.stderr += error.message
      this.end(null, null)
    })
    this.process.on('close', (code, signal) => this.end(code, signal))
    // Processes that it started must not hold its pipes open. Those that left the group are not waited for.
    this.process.on('exit', (code, signal) => {
      clearTimeout(this.silentSince)
      this.kill()
      setTimeout(() => this.end(code, signal), AFTER_EXIT_MS).unref()
    })
  }

  /** True once it has printed something. */
  get hasPrinted(): boolean {
    return this.lines.hasBegun
  }

  /** The line that it has begun to print. */
  get open(): string {
    return this.lines.open
  }

  /** Writes a line from `from` to it. */
  send(line: string, from: string): void {
    const stdin = this.process.stdin!
    if (this.isOver || !stdin.writable) return
    if (stdin.writableLength > MAX_WAITING) {
      if (!this.isStopped) this.listener.odd(this.unread())
      return
    }
    if (stdin.writableLength === 0) this.waiting.clear()
    this.waiting.set(from, (this.waiting.get(from) ?? 0) + line.length)
    stdin.write(line)
  }

  private unread(): string {
    const [[from, most]] = [...this.waiting].sort(([, a], [, b]) => b - a) as [[string, number]]
    const all = [...this.waiting.values()].reduce((sum, one) => sum + one, 0)
    const whose = most > all / 2 ? `, most of them from ${from}` : ''
    return `does not read its standard input as fast as others write: ${MAX_WAITING / 1_000_000} MB wait for it${whose}`
  }

  /** Turns reading of its output on or off. Unread output waits in its pipe. */
  take(isTaken: boolean): void {
    if (isTaken) this.process.stdout!.resume()
    else this.process.stdout!.pause()
  }

  stop(): void {
    this.isStopped = true
    this.signal('SIGSTOP')
  }

  goOn(): void {
    this.isStopped = false
    this.signal('SIGCONT')
  }

  /** Kills it and everything that it started. */
  kill(): void {
    killLeftoverProcesses([this.mark])
    this.signal('SIGKILL')
  }

  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void {
    const { pid } = this.process
    if (pid === undefined) return
    try {
      process.kill(-pid, name)
    } catch {
      // It has already ended.
    }
  }

  /** Whoever ends closes it as well. */
  private closedOutput(): void {
    const { exitCode, signalCode } = this.process
    if (exitCode !== null || signalCode !== null) return
    this.silentSince = setTimeout(() => {
      // On a busy machine the news of its end may wait behind this timer.
      this.silentSince = setTimeout(
        () => this.listener.odd('closed its standard output and went on'),
        NEWS_MS,
      )
    }, AFTER_EXIT_MS)
  }

  private end(code: number | null, signal: string | null): void {
    if (this.isOver) return
    this.isOver = true
    clearTimeout(this.silentSince)
    // Its remaining processes end with it.
    this.kill()
    alive.delete(this)
    for (const pipe of [this.process.stdout!, this.process.stderr!]) pipe.destroy()
    this.listener.ended({ code, signal, open: this.lines.open })
    this.leave()
  }
}

/**
 * Where the command is one program and its arguments, that program takes the place of the shell: then how it ends and
 * what it closes is seen, and not how the shell does.
 */
export function inPlaceOfTheShell(command: string): string {
  const [first = ''] = command.trim().split(/\s/)
  const isOne = !/[;&|(){}\n]/.test(command) && !first.includes('=') && !OF_THE_SHELL.includes(first)
  return isOne ? `exec ${command}` : command
}

/** First words that are shell syntax and no program. */
const OF_THE_SHELL =
  '! . : [ alias bg break case cd command continue eval exec exit export false fg for if jobs read readonly return set shift source test time times trap true type ulimit umask unalias unset until wait while'.split(
    ' ',
  )
