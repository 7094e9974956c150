/** Runs a program, and exchanges lines with it synchronously, as the engine's handlers require. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { closeSync, fstatSync, ftruncateSync, openSync, readSync, rmSync, writeSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { temporaryFolder } from '../../host/files/temporaryFolder.ts'
import { reasonIn } from '../runtime/standalone/lockstep/diagnosis.ts'
import {
  ANSWER_MS,
  earlyExit,
  FIRST_ANSWER_MS,
  silence,
  strayOutput,
} from '../runtime/standalone/lockstep/protocol.ts'
import { watchForHang } from './hangWatch.ts'

export interface Launch {
  readonly program: string
  readonly folder: string
  readonly environment: { readonly [name: string]: string | undefined }
}

/**
 * Descriptor 3 closes when our process or thread ends, however it ends, and the whole group is then killed. The
 * exit code goes to descriptor 4, because a blocked thread receives no events about its children. Both shells
 * outlast SIGQUIT, so that the program has time to print its stack.
 */
const SUPERVISOR = `
ulimit -c 0; ulimit -d 2000000 2>/dev/null
(trap '' QUIT; read line <&3; kill -s KILL 0) </dev/null >/dev/null 2>&1 &
trap : QUIT
/bin/sh -c "trap : QUIT; $0" 3<&- 4>&-
echo $? >&4
kill -s KILL 0`

const MAX_LINE_BYTES = 16 * 1024 * 1024
const MAX_OUTPUT_BYTES = 65_536
const NEWLINE = 10

export class BlockingProcess {
  readonly #child: ChildProcess
  readonly #files: { readonly [name in 'events' | 'answers' | 'output' | 'status']: number }
  #buffer = Buffer.allocUnsafe(65_536)
  #limitMs = FIRST_ANSWER_MS

  constructor({ program, folder, environment }: Launch) {
    const scratch = temporaryFolder()
    try {
      // Node's own pipes never block, so these are named ones.
      execFileSync('mkfifo', ['events', 'answers'], { cwd: scratch })
      const [events, answers] = [openPipe(join(scratch, 'events')), openPipe(join(scratch, 'answers'))]
      const [output, status] = [
        openSync(join(scratch, 'output'), 'a+'),
        openSync(join(scratch, 'status'), 'a+'),
      ]
      this.#child = spawn('/bin/sh', ['-c', SUPERVISOR, program], {
        cwd: folder,
        env: environment,
        detached: true,
        stdio: [events.reader, answers.writer, output, 'pipe', status],
      })
      closeSync(events.reader)
      closeSync(answers.writer)
      this.#files = { events: events.writer, answers: answers.reader, output, status }
    } finally {
      rmSync(scratch, { recursive: true, force: true })
    }
    this.#child.on('error', () => {}).unref()
    ;(this.#child.stdio?.[3] as Socket | undefined)?.on('error', () => {}).unref()
  }

  /** Sends a line and returns the answering one. Throws a `Breakdown`, after which only `close` may be called. */
  exchange(line: string): string {
    const { pid } = this.#child
    if (pid === undefined) throw earlyExit('an error', 'its process could not be started', '')
    const limitMs = this.#limitMs
    const watched = { group: pid, output: this.#files.output }
    const text = watchForHang(watched, limitMs, () => this.#write(`${line}\n`).#read())
    this.#limitMs = ANSWER_MS
    if (text === null) throw silence(limitMs, this.takeOutput())
    const end = text.indexOf('\n')
    if (end >= 0 && end === text.length - 1) return text
    // Of several lines, the stray one is the one that doesn't look like an answer.
    if (end >= 0) throw strayOutput(text.split('\n').find((one) => !one.includes('"effects"')) || text)
    if (text !== '') throw strayOutput(text.slice(0, MAX_OUTPUT_BYTES))
    const [code, output] = [Number.parseInt(tailOf(this.#files.status), 10), this.takeOutput()]
    throw earlyExit(Number.isNaN(code) ? 'a signal' : code, reasonIn(output), output)
  }

  /** Returns the end of what the program has printed to standard error since the last call. */
  takeOutput(): string {
    const text = tailOf(this.#files.output)
    if (text !== '') ftruncateSync(this.#files.output)
    return text
  }

  close(): void {
    this.#child.stdio?.[3]?.destroy()
    for (const fd of Object.values(this.#files)) closeSync(fd)
  }

  #write(text: string): this {
    try {
      const written = writeSync(this.#files.events, text)
      if (written === Buffer.byteLength(text)) return this
      const bytes = Buffer.from(text)
      for (let at = written; at < bytes.length;) at += writeSync(this.#files.events, bytes, at)
    } catch (error) {
      // The program has ended, and reading finds out how.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error
    }
    return this
  }

  /** Reads until a chunk has a line break, the output ends, or the line is too long. */
  #read(): string {
    let length = 0
    for (let isDone = false; !isDone && length < MAX_LINE_BYTES;) {
      if (length === this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], 2 * length)
      const count = readSync(this.#files.answers, this.#buffer, length, this.#buffer.length - length, null)
      const endsLine = this.#buffer[length + count - 1] === NEWLINE
      isDone = count === 0 || endsLine || this.#buffer.subarray(length, length + count).includes(NEWLINE)
      length += count
    }
    return this.#buffer.toString('utf8', 0, length)
  }
}

/** Opening one end of a named pipe blocks until the other is open, unless a third descriptor has both. */
function openPipe(path: string): { readonly reader: number; readonly writer: number } {
  const both = openSync(path, 'r+')
  const ends = { reader: openSync(path, 'r'), writer: openSync(path, 'w') }
  closeSync(both)
  return ends
}

function tailOf(fd: number): string {
  const { size } = fstatSync(fd)
  if (size === 0) return ''
  const bytes = Buffer.alloc(Math.min(size, MAX_OUTPUT_BYTES))
  return bytes.toString('utf8', 0, readSync(fd, bytes, 0, bytes.length, size - bytes.length))
}
