/** Ends the process while guest code is still running, on this thread or another. */
import { closeSync, openSync, writeSync } from 'node:fs'
import { devNull } from 'node:os'
import process from 'node:process'
import { safeText } from '../../src/draw/wrap.ts'
import { isGuestRunning } from '../../src/sandbox/guestWatch.ts'

let close: (() => void) | null = null

/** Sets the function with which `endProcess` saves the learner's work and restores the terminal. */
export function onEndProcess(closeOpenScreen: (() => void) | null): void {
  close = closeOpenScreen
}

export function closeScreen(): void {
  close?.()
}

/** Closes the screen, prints the reason, if any, and exits. */
export function endProcess(code: number, says: string | null): void {
  try {
    closeScreen()
  } finally {
    if (says !== null) writeSync(2, `splitbrain: ${safeText(says)}\n`)
    // Node announces on stderr that an inspector session is open, as the watchdog's is.
    process.once('exit', () => {
      closeSync(2)
      openSync(devNull, 'w')
    })
    process.exit(code)
  }
}

/**
 * An `exit` listener. Node waits for its worker threads, which would take forever if one is inside a built-in
 * function that can't be interrupted. Replacing the process ends all threads and preserves the exit code.
 */
export function abandonGuests(code: number): void {
  if (!isGuestRunning() || process.platform === 'win32') return
  if (process.stdin.isRaw) process.stdin.setRawMode(false)
  process.execve?.('/bin/sh', ['sh', '-c', `exit ${code}`], {})
}
