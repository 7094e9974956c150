/** Removes the host's files and paths from every stack trace that an answer could read. */
import { isRunning } from './watchdog.ts'

type Prepare = NonNullable<typeof Error.prepareStackTrace>

let installed: unknown
let before: Prepare | undefined
/** The names of the errors that signal a failed check. */
const FAILURES = ['AssertionError', 'CheckFailed']

/**
 * Installs an `Error.prepareStackTrace` hook. If a stack trace contains guest frames or is read while guest
 * code is running, it shows only guest frames. Errors for failed checks get no frames at all, because their
 * stack traces are never shown and can take longer to format than the check takes to run. Other stack traces
 * are unchanged.
 *
 * Vite installs its own hook on startup, so this function must be called again afterward.
 */
export function hideHostFrames(): void {
  if (Error.prepareStackTrace === installed && installed !== undefined) return
  before = Error.prepareStackTrace
  Error.prepareStackTrace = prepare
  // Read the hook back, because after lockdown the property returns a different function from the one that
  // was assigned.
  installed = Error.prepareStackTrace
}

const prepare: Prepare = (error, frames) => {
  const own = frames.filter((frame) => frame.getScriptNameOrSourceURL()?.startsWith('splitbrain-'))
  if (own.length > 0 || isRunning())
    return own
      .map(
        (frame) =>
          `    at ${frame.getScriptNameOrSourceURL()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`,
      )
      .join('\n')
  if (FAILURES.includes(error.name)) return `${error.name}: ${error.message}`
  return (
    before?.(error, frames.map(hideAsync)) ??
    `${error.name}: ${error.message}\n${frames.map((f) => `    at ${f}`).join('\n')}`
  )
}

/** Vite's hook asks an asynchronous frame for `getPromiseIndex`, which the lockdown has removed. */
function hideAsync(frame: NodeJS.CallSite): NodeJS.CallSite {
  return Object.create(frame, { isAsync: { value: () => false } })
}
