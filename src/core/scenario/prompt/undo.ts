/** Remembers where each line at a prompt began, so that `undo` can take back a whole line. */
import type { ScriptLine } from '../script.ts'
import type { Run, Session } from '../session.ts'

/** A session as it was before a line changed it. */
export interface Checkpoint {
  readonly line: string
  readonly run: Run | null
  readonly script: readonly ScriptLine[]
}

const MAX_CHECKPOINTS = 100

const checkpoints = new WeakMap<Session, readonly Checkpoint[]>()

export function pushCheckpoint(session: Session, checkpoint: Checkpoint): void {
  checkpoints.set(session, [...(checkpoints.get(session) ?? []), checkpoint].slice(-MAX_CHECKPOINTS))
}

export function popCheckpoints(session: Session, count: number): void {
  const rest = checkpoints.get(session)?.slice(0, -count) ?? []
  if (rest.length > 0) checkpoints.set(session, rest)
  else checkpoints.delete(session)
}

/** Returns up to `count` of the latest lines, and the commands that undo them, or null if none can be undone. */
export function planUndo(session: Session, count: number): { lines: string[]; commands: string[] } | null {
  const { run, script } = session
  const undone = checkpoints
    .get(session)
    ?.filter((one) => one.run !== null)
    .slice(-count)
  // A lesson's cell or a restarted kernel has a run that no line of this prompt has made.
  if (undone === undefined) {
    const command = script.length > 1 ? script.at(-1)! : null
    return command === null || command.from >= command.to
      ? null
      : { lines: [command.line], commands: [`goto ${command.from}`] }
  }
  const [last] = undone
  if (!last?.run) return null
  const commands = continuesRun(run, last.run)
    ? [`goto ${last.run.moments.length}`]
    : last.script.map(({ line }) => line)
  return { lines: undone.map(({ line }) => line), commands }
}

/** Returns the number of steps that the run had before the latest line that changed it. */
export function findLineStart(session: Session): number {
  const before = checkpoints.get(session)?.at(-1)?.run ?? null
  return before !== null && continuesRun(session.run, before) ? before.moments.length : 0
}

/** Tells whether `run` is `earlier` with any number of steps added. */
export function continuesRun(run: Run | null, earlier: Run): boolean {
  const steps = earlier.moments.length
  return run?.model === earlier.model && run.moments[steps - 1] === earlier.moments[steps - 1]
}
