/** Judge: grades answers in a process of its own, and starts another process if that one ends. */
import { type ChildProcess, fork } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { kitFile } from '../exercise/check/warmVitest.ts'
import { forkEnvironment } from '../sandbox/fork.ts'
import type { JudgeJob, Judgement } from './judgeJob.ts'

/** How long a judge may need beyond the limit of its runs, on a busy machine. After that it hangs, and is ended. */
const SLACK_MS = 180_000
/** How long a judge may take to end its own processes. */
const CLOSE_MS = 5000
const MAX_STDERR_CHARACTERS = 4000

export class Judge {
  private child: ChildProcess | null = null
  private stderr = ''

  /** `folder` is for the files of this judge alone. A judge that is killed leaves files there, so the caller removes it. */
  constructor(private readonly folder: string) {}

  /** Grades one answer. The caller must wait for the result before the next call. Never rejects. */
  judge(job: JudgeJob): Promise<Judgement> {
    const child = this.child ?? this.start()
    return new Promise((resolve) => {
      const end = (judgement: Judgement): void => {
        clearTimeout(timeout)
        child.off('message', answer)
        child.off('exit', lost)
        child.off('error', failed)
        resolve(judgement)
      }
      const answer = (message: unknown): void => {
        // Libraries in the judge may use the same channel.
        if (isJudgement(message)) end(message)
      }
      const lost = (code: number | null, signal: string | null): void =>
        end({ kind: 'lost', why: this.explainExit(code, signal) })
      const failed = (error: Error): void => end({ kind: 'lost', why: error.message })
      const timeout = setTimeout(
        () => child.kill('SIGKILL'),
        job.seeds.length * job.limits.totalMs + SLACK_MS,
      )
      child.on('message', answer)
      child.on('exit', lost)
      child.on('error', failed)
      child.send(job, (error) => {
        if (error !== null) failed(error)
      })
    })
  }

  /** Ends the process and all that it has started. A job that is not done is lost. */
  async close(): Promise<void> {
    const { child } = this
    if (child === null) return
    const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()))
    // A judge ends when nobody is connected any more, also after this process was killed.
    if (child.connected) child.disconnect()
    const timeout = setTimeout(() => child.kill('SIGKILL'), CLOSE_MS)
    await ended
    clearTimeout(timeout)
  }

  private start(): ChildProcess {
    rmSync(this.folder, { recursive: true, force: true })
    mkdirSync(this.folder, { recursive: true })
    this.stderr = ''
    const child = fork(fileURLToPath(kitFile('judge.js')), [], {
      execArgv: [],
      env: { ...forkEnvironment(), TMPDIR: this.folder },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // Ctrl-C in a terminal reaches only this process, which then ends its judges in order.
      detached: process.platform !== 'win32',
    })
    child.stderr?.on('data', (chunk: Buffer) => {
      if (this.stderr.length < MAX_STDERR_CHARACTERS) this.stderr += chunk.toString()
    })
    child.on('error', () => {})
    child.once('exit', () => {
      if (this.child === child) this.child = null
    })
    this.child = child
    return child
  }

  private explainExit(code: number | null, signal: string | null): string {
    const says = /^\w*Error: .+$/m.exec(this.stderr)?.[0]
    return `the judge has ended (${signal ?? `exit code ${code}`})${says === undefined ? '' : `: ${says}`}`
  }
}

function isJudgement(message: unknown): message is Judgement {
  const { kind } = (message ?? {}) as { readonly kind?: unknown }
  return kind === 'judged' || kind === 'lost'
}
