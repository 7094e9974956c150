/** Runs checks on real servers, in a child process that starts with the first request. */
import { type ChildProcess, fork } from 'node:child_process'
import { basename, join } from 'node:path'
import process from 'node:process'
import { data, type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { MachineProblem } from '../../../host/sandbox/machineProblem.ts'
import type { RealReply, RealRequest } from './realMessages.ts'

export type RealAnswer = Exclude<RealReply, { kind: 'progress' | 'heartbeat' | 'machineProblem' }>

/** Other variables are withheld, because they may hold the address and the password of a real database. */
const INHERITED = ['PATH', 'TMPDIR']
const MAX_SILENT_SECONDS = 15
const FORCE_MS = 2000
const MAX_ERROR_LENGTH = 1500

export class RealRunner {
  private child: { readonly process: ChildProcess; readonly ended: Promise<string> } | null = null

  /** Sends one request at a time. Rejects with a `MachineProblem` if this machine can't run the servers. */
  ask(request: RealRequest, onProgress: (schedules: number) => void = () => {}): Promise<RealAnswer> {
    this.child ??= start()
    const child = this.child
    const { promise, resolve, reject } = Promise.withResolvers<RealAnswer>()
    const fail = (text: LocalizableText): void =>
      resolve({ kind: 'error', isUnsupported: false, text, place: null, race: null })
    // Counting ticks instead of reading the clock ignores the time for which this process was suspended.
    let silentSeconds = 0
    const watchdog = setInterval(() => {
      if (++silentSeconds < MAX_SILENT_SECONDS) return
      const name = request.kind === 'run' ? request.name : basename(request.source.path)
      fail(
        sentence`"${data(name)}" was stopped, because its code ran for ${MAX_SILENT_SECONDS} s without waiting for anything; look for an endless loop`,
      )
      child.process.kill('SIGKILL')
    }, 1000)
    const listen = (reply: RealReply): void => {
      silentSeconds = 0
      if (reply.kind === 'progress') onProgress(reply.schedules)
      else if (reply.kind === 'machineProblem') reject(new MachineProblem('setup', reply.message, reply.next))
      else if (reply.kind !== 'heartbeat') resolve(reply)
    }
    child.process.on('message', listen).send(request, () => {})
    void child.ended.then((errors) =>
      fail(
        sentence`the process of the checks ended unexpectedly, and its servers were stopped: ${data(errors)}`,
      ),
    )
    return promise.finally(() => {
      clearInterval(watchdog)
      child.process.off('message', listen)
    })
  }

  /** Resolves once the labs' guard has stopped the servers and removed their folder. */
  async close(): Promise<void> {
    const { child } = this
    child?.process.kill('SIGTERM')
    // The application may be stuck in a loop.
    const force = setTimeout(() => child?.process.kill('SIGKILL'), FORCE_MS)
    await child?.ended
    clearTimeout(force)
  }
}

function start(): { readonly process: ChildProcess; readonly ended: Promise<string> } {
  const child = fork(join(packageRoot(), '.build', 'realProcess.js'), [], {
    // Ctrl-C goes to the program, which decides what it means.
    detached: true,
    execArgv: [],
    env: { ...Object.fromEntries(INHERITED.map((name) => [name, process.env[name]])), TZ: 'UTC' },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
  let errors = ''
  child.stderr!.on('data', (bytes: Buffer) => {
    errors = `${errors}${bytes}`.slice(-MAX_ERROR_LENGTH)
  })
  const ended = new Promise<string>((resolve) => {
    child.on('close', (code, signal) => resolve(errors.trim() || `${signal ?? `exit(${code})`}`))
    child.on('error', ({ message }) => resolve(message))
  })
  return { process: child, ended }
}
