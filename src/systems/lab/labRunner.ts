/** Runs labs in a child process, which starts with the first request. This is the only way to start a server. */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import type { View } from '../../core/base/views/view.ts'
import { LineProblem } from '../../core/scenario/play.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import type { Result } from '../../core/scenario/session.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import type { CourseKinds, LabReply, LabRequest } from './labMessages.ts'
import { checkLab, type LabLine } from './labScript.ts'

export interface PlayedLab {
  readonly views: readonly View[]
  readonly verdicts: Result['verdicts']
  /** The servers that produced the output, such as `PostgreSQL 15.18, Redis 7.0.15`. */
  readonly version: string
}

/** Other variables are withheld, because client libraries take addresses and options from them. */
const INHERITED = ['PATH', 'TMPDIR', 'JAVA_HOME', 'ZOOKEEPER_HOME']

const FORCE_MS = 2000

export class LabRunner {
  #child: { readonly process: ChildProcess; readonly ended: Promise<string> } | null = null
  #closed: Promise<unknown> = Promise.resolve()

  constructor(private readonly kinds: CourseKinds) {}

  /** Sends one request at a time. Throws `ScenarioProblem` if it fails or `close` interrupts it. */
  async ask(request: LabRequest): Promise<Extract<LabReply, { kind: 'done' }>> {
    if (process.platform === 'win32') throw new ScenarioProblem(0, 'labs need Linux or macOS; try WSL')
    this.#child ??= this.#start()
    const child = this.#child
    const reply = await Promise.race([
      child.ended,
      new Promise<LabReply>((resolve) => child.process.once('message', resolve).send(request, () => {})),
    ])
    if (this.#child !== child) throw new ScenarioProblem(0, 'the lab was stopped')
    if (typeof reply !== 'string') {
      if (reply.kind === 'done') return reply
      throw new ScenarioProblem(reply.column, reply.message, reply.suggestion)
    }
    this.#child = null
    throw new ScenarioProblem(
      0,
      `the lab's process ended unexpectedly, and its servers were stopped\n${reply}`,
    )
  }

  get isOpen(): boolean {
    return this.#child !== null
  }

  /** Plays a whole lab on new servers, and stops them. Throws `LineProblem` at the first line that fails. */
  async play(lines: readonly LabLine[], onLine: (text: string) => void = () => {}): Promise<PlayedLab> {
    checkLab(lines, Object.keys(this.kinds.files))
    const results: Result[] = []
    let version = ''
    try {
      for (const { text, line } of lines) {
        onLine(text)
        const reply = await this.ask({ kind: 'line', text }).catch((error: unknown) => {
          throw error instanceof ScenarioProblem ? new LineProblem(line, text, error) : error
        })
        results.push(reply.result)
        version = reply.versions.join(', ')
      }
    } finally {
      if (this.isOpen) await this.ask({ kind: 'reset' }).catch(() => this.close())
    }
    return {
      views: results.flatMap(({ view }) => view ?? []),
      verdicts: results.flatMap(({ verdicts }) => verdicts),
      version,
    }
  }

  /** Ends the process. Resolves once the guard has stopped the servers and removed their folder. */
  async close(): Promise<void> {
    const child = this.#child
    this.#child = null
    child?.process.kill('SIGTERM')
    // A course's kind of server may be stuck in a loop.
    const force = setTimeout(() => child?.process.kill('SIGKILL'), FORCE_MS)
    this.#closed = Promise.all([this.#closed, child?.ended])
    await this.#closed
    clearTimeout(force)
  }

  #start(): { readonly process: ChildProcess; readonly ended: Promise<string> } {
    const child = fork(join(packageRoot(), '.build', 'labProcess.js'), [JSON.stringify(this.kinds)], {
      // Ctrl-C goes to the program, which decides what it means.
      detached: true,
      execArgv: [],
      env: Object.fromEntries(INHERITED.map((name) => [name, process.env[name]])),
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    })
    let errors = ''
    child.stderr!.on('data', (bytes: Buffer) => {
      errors = `${errors}${bytes}`.slice(-1500)
    })
    const ended = new Promise<string>((resolve) => {
      child.on('close', () => resolve(errors.trim())).on('error', ({ message }) => resolve(message))
    })
    return { process: child, ended }
  }
}
