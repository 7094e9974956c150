/** The child process that runs checks on real servers. The program's sandbox freezes what the gates must patch. */
import process from 'node:process'
import { inspect } from 'node:util'
import { Worker } from 'node:worker_threads'
import { formatValue } from '../../../core/app/process/formatValue.ts'
import type { PlacedText } from '../../../core/base/app/appResult.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { MachineProblem } from '../../../host/sandbox/machineProblem.ts'
import { takeTurn } from '../gates/withGates.ts'
import { getActivity, type Problem } from '../runtime/activity.ts'
import { getCaller } from '../runtime/caller.ts'
import { locateError } from '../runtime/stack.ts'
import { CheckFile } from './checkFile.ts'
import { compileForNode } from './compileForNode.ts'
import { loadDrivers } from './importedDrivers.ts'
import type { RealReply, RealRequest } from './realMessages.ts'

const PROGRESS_EVERY = 20

let file: CheckFile | undefined

// The labs' guard stops the servers after this process.
for (const event of ['disconnect', 'SIGTERM']) process.on(event, () => process.exit())
process.on('message', (request: RealRequest) => void takeTurn(() => answer(request)).then(send, fail))
process.on('unhandledRejection', stopCheck).on('uncaughtException', stopCheck)

watchParent()
setInterval(() => send({ kind: 'heartbeat' }), 500).unref()
for (const name of ['log', 'info', 'warn', 'error', 'debug'] as const) console[name] = log

/** The event `disconnect` never comes if the application is stuck in a loop, so another thread watches as well. */
function watchParent(): void {
  const code = `setInterval(() => process.ppid === ${process.ppid} || process.kill(process.pid, 'SIGKILL'), 500)`
  new Worker(code, { eval: true }).unref()
}

/** As in the simulation, the output becomes a row of the picture. */
function log(...parts: unknown[]): void {
  getCaller()?.noteLog?.(parts.map((part) => (typeof part === 'string' ? part : formatValue(part))).join(' '))
}

function send(reply: RealReply): void {
  process.send!(reply, undefined, undefined, () => {})
}

async function answer(request: RealRequest): Promise<RealReply> {
  if (request.kind === 'open') {
    const [compiled, drivers] = await Promise.all([compileForNode(request.source), loadDrivers()])
    if ('text' in compiled) return refuse(compiled)
    file = new CheckFile(compiled, drivers)
    const problem = await file.outline()
    return problem === null
      ? { kind: 'opened', checks: file.checks.map(({ check }) => check) }
      : refuse(problem)
  }
  const problem = await file!.startServers()
  if (problem !== null) return refuse(problem)
  const onProgress = (schedules: number): void => {
    if (schedules % PROGRESS_EVERY === 0) send({ kind: 'progress', schedules })
  }
  return { kind: 'result', result: await file!.run(request.name, { hint: request.hint, onProgress }) }
}

function refuse({ text, place, kind }: PlacedText & Partial<Problem>): RealReply {
  return { kind: 'error', isUnsupported: kind === 'unsupported', text, place, race: null }
}

/** An unhandled error would end the application's process in production, so it stops the check. */
function stopCheck(error: unknown): void {
  const activity = getActivity()
  if (activity === null) return crash(error)
  const text = sentence`nothing handles the error ${data(formatValue(error))}`
  activity.stop('invalid', text, locateError(activity.sources, error))
}

function fail(error: unknown): void {
  if (error instanceof MachineProblem)
    send({ kind: 'machineProblem', message: error.message, next: error.next })
  else crash(error)
}

function crash(error: unknown): never {
  process.stderr.write(inspect(error))
  process.exit(1)
}
