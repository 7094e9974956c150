/** Finds the line of the application that has made a call, even if an ORM sends the statement much later. */
import { promiseHooks } from 'node:v8'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { getCaller } from '../runtime/caller.ts'
import { isTriggeredByOwnCode, listOwnLines } from '../runtime/stack.ts'
import type { RunState } from './runState.ts'

/**
 * Replaces `run.locate`, and returns the function that stops watching. Each `await` creates a promise while its
 * function is on the stack, so a promise hook can remember the latest line of each actor. The line is forgotten when
 * the application resumes, because a lazy query that it then returns creates no promise, and would inherit that line.
 */
export function watchLines(run: RunState): () => void {
  const { sources } = run.context.activity
  const latest = new WeakMap<object, { readonly line: SourceLine; readonly callers: string[] }>()
  /** The promises of the application's own `await`s and `then`s. Each resumes it once its `parent` has settled. */
  const waits = new WeakMap<object, { readonly caller: object; readonly parent: object }>()
  const settled = new WeakSet<object>()
  const formatLine = ({ file, line }: SourceLine): string => `${file}:${line}`
  run.locate = (actor) => {
    const known = latest.get(actor)
    known?.callers.splice(0)
    return listOwnLines(sources).find(({ isUnmapped }) => !isUnmapped) ?? known?.line ?? null
  }

  function rememberLine(promise: object, parent: object | undefined): void {
    const caller = getCaller()
    if (caller?.role !== 'actor') return
    const [line, ...callers] = listOwnLines(sources)
    if (line === undefined) return
    if (isTriggeredByOwnCode(sources, rememberLine)) {
      // An async function creates its own promise on the line of its declaration.
      if (parent === undefined) return
      waits.set(promise, { caller, parent })
    }
    // When an async function first waits, its callers reach their own `await` next. Keep the innermost line.
    if (!line.isUnmapped && !latest.get(caller)?.callers.includes(formatLine(line)))
      latest.set(caller, { line, callers: callers.map(formatLine) })
  }

  function forgetLine(promise: object): void {
    const wait = waits.get(promise)
    if (wait === undefined || !settled.has(wait.parent)) return
    latest.delete(wait.caller)
    // If a callback returns a promise, following it is a second job, which doesn't resume the application.
    waits.delete(promise)
  }

  const stop = promiseHooks.createHook({
    init: rememberLine,
    before: forgetLine,
    settled: (promise) => settled.add(promise),
  })
  return () => stop()
}
