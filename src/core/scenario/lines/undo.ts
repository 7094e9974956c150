/** The `undo` command, which removes the last line that changed the run. */
import { sentence } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import { linesView, plain } from '../../base/views/view.ts'
import { ScenarioProblem } from '../problem.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { countOf } from '../words.ts'
import { findLastChange, listLines } from './script.ts'

/** A token, or a counterexample's lines, would take many rows. */
const MAX_QUOTED = 60

export const undo: Command = {
  name: 'undo',
  yields: true,
  lineEffect: 'none',
  usage: 'undo [COUNT]',
  says: 'Removes the last line that changed the run, or the last few.',
  example: 'undo',
  reads: () => 1,
  run(session, [count]) {
    if (count?.text === '0')
      throw new ScenarioProblem(count.column, sentence`expected at least one line`, '1')
    const { script } = session
    let kept = script
    for (let left = count ? countOf(count) : 1; left > 0 && findLastChange(kept) > 0; left--)
      kept = kept.slice(0, findLastChange(kept))
    const removed = script.slice(kept.length)
    if (removed.length === 0)
      return { ...NOTHING, answer: linesView(plain(sentence`There is nothing to undo.`)), commands: [] }

    const lines = listLines(kept)
    const isRewind = !removed.some(({ isWhole }) => isWhole)
    const commands = isRewind ? [`goto ${lines.at(-1)!.to}`] : lines.map(({ line }) => line)
    restore(session, commands)
    session.script = kept
    const typed = ellipsize(removed.map(({ typed }) => nameEntry(typed)).join('; '), MAX_QUOTED)
    const [name, ms] = [session.current.origin.program, Math.round(session.world.timeUs / 1000)]
    const answer = linesView(plain(sentence`Undid "${typed}". You are back in ${name}, at ${ms} ms.`))
    return { ...NOTHING, answer, commands }
  },
  complete: () => [],
}

/** A history that was typed by hand is no part of the run, so it stays. */
function restore(session: Session, lines: readonly string[]): void {
  const { written } = session
  for (const line of lines) session.execute(line)
  session.written = written
}

/** The time that has passed on a board joins the click before it, but isn't what the learner did. */
function nameEntry(typed: readonly string[]): string {
  const own = typed.filter((line) => !/^(?:run|step|goto) /.test(line))
  return (own.length > 0 ? own : typed).join('; ')
}
