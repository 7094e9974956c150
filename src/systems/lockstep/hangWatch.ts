/** Ends a program that doesn't answer. It needs a thread of its own, because this one is blocked on the answer. */
import { Worker } from 'node:worker_threads'

const [WAIT, GROUP, LIMIT_MS, OUTPUT, EXPIRED] = [0, 1, 2, 3, 4]

/**
 * The thread counts its own ticks, so time during which the whole process is suspended doesn't count. SIGQUIT
 * makes Go and the Python stub print where they are. It also keeps a flood of output from filling the disk.
 */
const WATCHER = `
const { fstatSync, ftruncateSync } = process.getBuiltinModule('node:fs')
const words = process.getBuiltinModule('node:worker_threads').workerData
let [seen, waitedMs] = [0, 0]
setInterval(() => {
  const wait = Atomics.load(words, ${WAIT})
  waitedMs = wait === seen ? waitedMs + 100 : 0
  seen = wait
  if (wait === 0) return
  try {
    if (fstatSync(words[${OUTPUT}]).size > 16e6) ftruncateSync(words[${OUTPUT}])
    const lateMs = waitedMs - words[${LIMIT_MS}]
    if (lateMs < 0) return
    Atomics.store(words, ${EXPIRED}, wait)
    if (lateMs === 0 || lateMs >= 1000) process.kill(-words[${GROUP}], lateMs === 0 ? 'SIGQUIT' : 'SIGKILL')
  } catch {}
}, 100)
`

let words: Int32Array | null = null
let waits = 0

export interface Watched {
  /** The id of the program's process group. */
  readonly group: number
  /** The descriptor of the file that holds its standard error. */
  readonly output: number
}

/** Calls `wait`, and ends the program if that takes too long. Returns null in that case. */
export function watchForHang<T>({ group, output }: Watched, limitMs: number, wait: () => T): T | null {
  words ??= startWatcher()
  words[GROUP] = group
  words[OUTPUT] = output
  words[LIMIT_MS] = limitMs
  waits = (waits % 0x7ffffffe) + 1
  Atomics.store(words, WAIT, waits)
  try {
    const result = wait()
    return Atomics.load(words, EXPIRED) === waits ? null : result
  } finally {
    Atomics.store(words, WAIT, 0)
  }
}

function startWatcher(): Int32Array {
  const shared = new Int32Array(new SharedArrayBuffer(20))
  const resourceLimits = { codeRangeSizeMb: 8 }
  new Worker(WATCHER, { eval: true, workerData: shared, execArgv: [], resourceLimits }).unref()
  return shared
}
