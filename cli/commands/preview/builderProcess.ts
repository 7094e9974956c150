/**
 * Runs the site's builder in a process of its own. A process can't unload a protocol, and it ends if one never
 * returns, so the server replaces it and carries on.
 */

import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import { attempt } from '../../../src/core/base/errors.ts'
import { currentLanguage } from '../../../src/core/base/text/language.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { BUILT_IN_COURSE } from '../../course/chooseCourse.ts'
import { BUILDER_VARIABLE, type BuildReply, type BuildRequest } from './builderMessages.ts'
import type { CourseWatcher } from './courseWatcher.ts'
import { failurePage } from './previewPage.ts'

interface Pending {
  readonly request: Omit<BuildRequest, 'versions'>
  resolve(reply: BuildReply): void
}

export class BuilderProcess {
  private child: ChildProcess | null = null
  private setup = ''
  private readonly pending = new Map<number, Pending>()
  private requests = 0

  constructor(private readonly watcher: CourseWatcher) {
    process.once('exit', () => this.kill())
    watcher.on('change', () => this.restartIfNeeded())
    this.restartIfNeeded()
  }

  build(path: string, acceptsDraft: boolean): Promise<BuildReply> {
    this.restartIfNeeded()
    const request = { id: ++this.requests, path, acceptsDraft }
    this.send(request)
    return new Promise((resolve) => this.pending.set(request.id, { request, resolve }))
  }

  /** Resolves once the process has ended. */
  stop(): Promise<void> {
    const { child } = this
    this.kill()
    return new Promise((resolve) => (child === null ? resolve() : child.once('close', () => resolve())))
  }

  private restartIfNeeded(): void {
    if (this.child !== null && this.setup === this.watcher.versions.setup) return
    this.kill()
    this.setup = this.watcher.versions.setup
    this.child = this.start()
    for (const { request } of this.pending.values()) this.send(request)
  }

  private start(): ChildProcess {
    const { id, folder } = currentCourse()
    const words = [
      'preview',
      '--course',
      id === null ? BUILT_IN_COURSE : folder,
      '--language',
      currentLanguage(),
    ]
    const child = fork(join(packageRoot(), 'cli', 'splitbrain.cjs'), words, {
      env: { ...process.env, [BUILDER_VARIABLE]: '1' },
      execArgv: [],
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      serialization: 'advanced',
      // In a process group of its own, so that `kill` also ends the compiler.
      detached: true,
    })
    let stderr = ''
    child.stderr!.setEncoding('utf8').on('data', (text: string) => (stderr += text))
    child.on('message', ({ id, ...reply }: BuildReply & { readonly id: number }) => {
      if (this.child === child) this.settle(id, reply)
    })
    // Sending to a process that has just ended fails, and `close` then reports why it ended.
    child.on('error', () => {})
    child.on('close', (code, signal) => {
      if (this.child !== child) return
      this.kill()
      const text = stderr.replace(/^splitbrain: /gm, '').trim() || `the builder ended with ${signal ?? code}`
      for (const id of this.pending.keys())
        this.settle(id, failurePage(500, [{ text, isAdvice: false }], this.watcher.versions.course))
    })
    return child
  }

  private send(request: Pending['request']): void {
    this.child!.send({ ...request, versions: this.watcher.versions } satisfies BuildRequest)
  }

  private settle(id: number, reply: BuildReply): void {
    this.pending.get(id)?.resolve(reply)
    this.pending.delete(id)
  }

  private kill(): void {
    const pid = this.child?.pid
    this.child = null
    if (pid !== undefined) attempt(() => process.kill(-pid, 'SIGKILL'), false)
  }
}
