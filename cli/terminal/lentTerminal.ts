/** Hands the terminal to another program, such as an editor or the shell after Ctrl-Z. */
import process from 'node:process'

const SHOW_CURSOR = '\u001b[?25h'
const HIDE_CURSOR = '\u001b[?25l'

/** Runs a program that takes over the terminal, showing the cursor and ignoring SIGINT until it exits. */
export async function lentTerminal(
  stdout: NodeJS.WritableStream,
  run: () => void | Promise<void>,
): Promise<void> {
  stdout.write(SHOW_CURSOR)
  // Ctrl-C is meant for the other program, but the terminal sends SIGINT to this process too.
  const listeners = process.rawListeners('SIGINT') as (() => void)[]
  process.removeAllListeners('SIGINT')
  process.on('SIGINT', ignore)
  try {
    await run()
    // Signals that arrived while the other program ran are delivered only now, so wait for them before
    // restoring the handlers.
    await new Promise((resolve) => setTimeout(resolve, 20))
  } finally {
    process.off('SIGINT', ignore)
    for (const listener of listeners) process.on('SIGINT', listener)
    stdout.write(HIDE_CURSOR)
  }
}

function ignore(): void {}

/**
 * Suspends the process until the user resumes it with `fg`. The signal goes to the whole process group,
 * because a parent npm or npx process would otherwise hold on to the terminal. Without job control, nothing
 * is suspended and the promise resolves almost immediately.
 */
export function stopUntilContinued(): Promise<void> {
  return new Promise((resolve) => {
    const resume = (): void => {
      clearTimeout(timer)
      process.off('SIGCONT', resume)
      // The terminal may have been resized, and a suspended process is not notified.
      process.kill(process.pid, 'SIGWINCH')
      resolve()
    }
    process.on('SIGCONT', resume)
    process.kill(0, 'SIGTSTP')
    const timer = setTimeout(resume, 100)
  })
}
