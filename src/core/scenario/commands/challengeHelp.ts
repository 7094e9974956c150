/**
 * What a challenge adds to the language, and what it takes away. A puzzle's board handles `hint` and `solution`
 * itself, so here they only provide help.
 */

import { sentence } from '../../base/text/localizableText.ts'
import type { View } from '../../base/views/view.ts'
import { ScenarioProblem } from '../problem.ts'
import { selectCommand } from '../selectCommand.ts'
import type { Command, Result, Session } from '../session.ts'

export const hint = challengeCommand('hint', 'In a challenge, shows the next hint.')
export const solution = challengeCommand('solution', 'In a challenge, shows a solution and lets you move on.')

/** The output of `help` in a challenge. */
export const CHALLENGE_HELP: View = {
  kind: 'table',
  columns: ['move', 'does'],
  rows: (
    [
      ['deliver 1, fire 2', 'Delivers a message, or fires a timer.'],
      ['drop 1, dup 1', 'Loses or duplicates a message.'],
      ['crash NODE, restart NODE', 'Crashes a node, or restarts it from its disk.'],
      ['show moves, show cluster', 'Shows the numbered moves, or the nodes.'],
      ['back, reset', 'Undoes one step, or starts over.'],
      ['hint, solution', 'Shows the next hint, or a solution.'],
      ['help all', 'Lists every command.'],
    ] as const
  ).map(([moves, says]) => [{ text: moves, tone: 'strong' }, { text: says }]),
}

/** These would choose many steps at once, or change the puzzle. */
const SHORTCUTS = ['VERB', 'NAME=VALUE', 'send', 'break', 'fix', 'find', 'undo']

/** Executes a line of a challenge, whose point is to choose each step. */
export function executeMove(session: Session, line: string): Result {
  const { command, keyword } = selectCommand<Session, Command>(session, line) ?? {}
  if (keyword === undefined || !SHORTCUTS.includes(command!.name)) return executeStep(session, line)
  throw new ScenarioProblem(
    keyword.column,
    sentence`a challenge has no "${keyword.text}", because you choose each step; type help for the moves`,
  )
}

/** A lost disk breaks almost any protocol, and an armed fault would choose a later step. */
function executeStep(session: Session, line: string): Result {
  const { guard } = session
  const from = session.run?.moments.length ?? 0
  session.guard = (run) => {
    for (const { choice } of run.moments.slice(from)) {
      if (choice.kind === 'arm')
        throw new ScenarioProblem(
          0,
          sentence`in a challenge, a fault acts now, on a node or on a message in flight`,
        )
      if (choice.kind === 'crash' && choice.disk === 'lost')
        throw new ScenarioProblem(0, sentence`in a challenge, a disk keeps what has been synced`)
    }
    guard?.(run)
  }
  try {
    return session.execute(line)
  } finally {
    session.guard = guard
  }
}

function challengeCommand(name: string, says: string): Command {
  return {
    name,
    usage: name,
    says,
    example: name,
    run(_, [word]) {
      if (word !== undefined) throw new ScenarioProblem(word.column, sentence`"${name}" takes no arguments`)
      throw new ScenarioProblem(0, sentence`"${name}" works only at the prompt of a challenge in a lesson`)
    },
    complete: () => [],
  }
}
