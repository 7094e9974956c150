/** Finds the line of the application that has made a call, even if an ORM sends the statement much later. */
import { promiseHooks } from 'node:v8'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { getCaller } from '../runtime/caller.ts'
import { listOwnLines } from '../runtime/stack.ts'
import type { RunState } from './runState.ts'

/**
 * Replaces `run.locate`, and returns the function that stops watching. Each `await` creates a promise while its
 * function is on the stack, so a promise hook can remember the latest line of each actor.
 */
export function watchLines(run: RunState): () => void {
  const { sources } = run.context.activity
  const latest = new WeakMap<object, { readonly line: SourceLine; readonly callers: string[] }>()
  const formatLine = ({ file, line }: SourceLine): string => `${file}:${line}`
  run.locate = (actor) => {
    const known = latest.get(actor)
    known?.callers.splice(0)
    return listOwnLines(sources)[0] ?? known?.line ?? null
  }
  const stop = promiseHooks.onInit(() => {
    const caller = getCaller()
    if (caller?.role !== 'actor') return
    const [line, ...callers] = listOwnLines(sources)
    // When an async function first waits, its callers reach their own `await` next. Keep the innermost line.
    if (line !== undefined && !latest.get(caller)?.callers.includes(formatLine(line)))
      latest.set(caller, { line, callers: callers.map(formatLine) })
  })
  return () => stop()
}
