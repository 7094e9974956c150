/** The `help` command, which lists all commands or explains one. */

import { linesView, type View } from '../../base/view.ts'
import { FUNCTION_NAMES, functionHelp } from '../functionHelp.ts'
import { type Command, findCommand, NOTHING } from '../session.ts'
import { oneOf } from '../words.ts'

export const help: Command = {
  name: 'help',
  effect: 'observes',
  usage: 'help [COMMAND]',
  says: 'Lists the commands, or explains one.',
  example: 'help deliver',
  reads: () => 1,
  run(session, words) {
    const { commands } = session
    if (words[0] === undefined || words[0].text === 'all') {
      const view: View = {
        kind: 'table',
        prose: 'descriptions',
        columns: ['command', 'does'],
        rows: commands.map((c) => [{ text: c.name, tone: 'strong' }, { text: c.says }]),
      }
      return {
        ...NOTHING,
        view,
        note: 'help experiments explains trial, sweep, periods, plot, open, table, bars, histogram and curve',
      }
    }
    const explained = functionHelp(words[0].text)
    if (explained !== null) return { ...NOTHING, view: explained }
    const names = commands.map((c) => c.name)
    const command =
      findCommand(commands, words[0].text) ?? findCommand(commands, oneOf(words[0], names, 'command'))!
    const view = linesView(command.usage, command.says, `for example: ${command.example}`)
    return { ...NOTHING, view, note: command.shorthands ?? null }
  },
  complete: (session, before) =>
    before.length === 0 ? [...session.commands.map((c) => c.name), 'experiments', ...FUNCTION_NAMES] : [],
}
