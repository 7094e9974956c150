/** Runs checks on real servers, in a child process that starts with the first request. */
import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { data, sentence } from '../../../core/base/localizableText.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import type { RealReply, RealRequest } from './realMessages.ts'

export type RealAnswer = Exclude<RealReply, { kind: 'progress' }>

/** Other variables are withheld, because they may hold the address and the password of a real database. */
const INHERITED = ['PATH', 'TMPDIR']
const FORCE_MS = 2000
const MAX_ERROR_LENGTH = 1500

export class RealRunner {
  private child: { readonly process: ChildProcess; readonly ended: Promise<string> } | null = null

  /** Sends one request at a time. */
  ask(request: RealRequest, onProgress: (schedules: number) => void = () => {}): Promise<RealAnswer> {
    this.child ??= start()
    const child = this.child
    return new Promise((resolve) => {
      const listen = (reply: RealReply): void => {
        if (reply.kind === 'progress') return onProgress(reply.schedules)
        child.process.off('message', listen)
        resolve(reply)
      }
      child.process.on('message', listen).send(request, () => {})
      void child.ended.then((errors) => {
        const text = sentence`the process of the checks ended unexpectedly, and its servers were stopped: ${data(errors)}`
        resolve({ kind: 'error', isUnsupported: false, text, place: null, race: null })
      })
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
