/** Starts the fork's watchdog thread and notifies it when guest code is running. */
import process from 'node:process'
import { Worker } from 'node:worker_threads'
import type { Limits } from './limits.ts'
import { CHANNEL } from './sendToHost.ts'

const MAX_LABEL_BYTES = 16_384
const ENTERED = 0
const LABEL = 1
const WORK = 2
const LABEL_BYTES = 3

const control = new SharedArrayBuffer(16)
const labelBytes = new SharedArrayBuffer(MAX_LABEL_BYTES)
const words = new Int32Array(control)
const labels: string[] = []
let depth = 0
let entries = 0
let workUnits = 0

/** Starts the watchdog. Must be called once, before the answer is loaded. */
export function startWatchdog(limits: Limits): void {
  const file = new URL('./watchdog.mjs', import.meta.url)
  const workerData = { control, labels: labelBytes, limits, channel: CHANNEL, parent: process.ppid }
  new Worker(file, { workerData, execArgv: [], stdin: false }).unref()
}

/** Runs guest code under the watchdog's clock. If the code times out, the watchdog reports `label`. */
export function runTimed<T>(label: number, run: () => T): T {
  if (depth++ === 0) {
    Atomics.store(words, LABEL, label)
    entries = (entries % 0x7ffffffe) + 1
    Atomics.store(words, ENTERED, entries)
  }
  try {
    return run()
  } finally {
    if (--depth === 0) Atomics.store(words, ENTERED, 0)
  }
}

/** Returns whether guest code is currently running. */
export function isRunning(): boolean {
  return depth > 0
}

/** Interns a label in memory shared with the watchdog and returns its index, or 0 if the table is full. */
export function labelNumber(label: string): number {
  const known = labels.indexOf(label)
  if (known >= 0) return known
  const bytes = new TextEncoder().encode(JSON.stringify([...labels, label]))
  if (bytes.length > MAX_LABEL_BYTES) return 0
  labels.push(label)
  new Uint8Array(labelBytes).set(bytes)
  Atomics.store(words, LABEL_BYTES, bytes.length)
  return labels.length - 1
}

/** Clears the label table for the next answer. */
export function clearLabels(): void {
  labels.length = 0
  Atomics.store(words, LABEL_BYTES, 0)
}

export function labelText(label: number): string {
  return labels[label] ?? ''
}

/** Starts the clock that limits one unit of work, such as a check. */
export function startWorkClock(): void {
  Atomics.store(words, WORK, ++workUnits)
}

export function stopWorkClock(): void {
  Atomics.store(words, WORK, 0)
}
