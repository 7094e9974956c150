/**
 * The `hint`, `solution` and `reset` commands. A puzzle's board handles them itself, so here they only
 * provide help.
 */

import { sentence } from '../../base/text/localizableText.ts'
import type { View } from '../../base/views/view.ts'
import { ScenarioProblem } from '../problem.ts'
import type { Command } from '../session.ts'

export const hint = challengeCommand('hint', 'In a challenge, shows the next hint.')
export const solution = challengeCommand('solution', 'In a challenge, shows a solution and lets you move on.')
export const reset = challengeCommand('reset', 'In a challenge, discards your moves and starts over.')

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
