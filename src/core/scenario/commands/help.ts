/** The `help` command, which lists all commands, or explains a command, a function or a protocol. */

import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import type { Protocol } from '../../world/model.ts'
import { FUNCTION_NAMES, functionHelp } from '../functionHelp.ts'
import { ScenarioProblem } from '../problem.ts'
import { explainWord } from '../prompt/promptHelp.ts'
import { sampleOutputs } from '../sampleOutputs.ts'
import {
  findCommand,
  findCommandOrAlias,
  findFixedCommand,
  listNamedCommands,
  selectCommand,
} from '../selectCommand.ts'
import { type Command, NOTHING, type Session } from '../session.ts'
import { listVerbs, writeUsage } from '../verbs/verbs.ts'
import { nearest, oneOf } from '../words.ts'

export const help: Command = {
  name: 'help',
  effect: 'observes',
  usage: 'help [COMMAND]',
  says: 'Lists the commands, or explains one.',
  example: 'help deliver',
  reads: () => 1,
  run(session, words) {
    const commands = listNamedCommands(session.commands)
    if (words[0] === undefined || words[0].text === 'all') {
      const view: View = {
        kind: 'table',
        columns: ['command', 'does'],
        rows: [...listVerbs(session).map((verb) => ({ ...verb, name: writeUsage(verb) })), ...commands].map(
          (c) => [{ text: c.name, tone: 'strong' }, { text: c.says }],
        ),
      }
      return {
        ...NOTHING,
        view,
        note: 'help experiments explains trial, sweep, periods, plot, open, table and histogram, and help PROTOCOL lists its parameters',
      }
    }
    const own = findFixedCommand(commands, words[0].text) ? null : explainWord(session, words[0].text)
    const explained = own ?? functionHelp(words[0].text)
    if (explained !== null) return { ...NOTHING, view: explained }
    const protocol = session.protocols.find(({ name }) => name === words[0]!.text)
    if (protocol !== undefined && findCommand(commands, protocol.name) === undefined)
      return { ...NOTHING, view: protocolHelp(session, protocol) }
    const names = commands.map((c) => c.name)
    const named =
      findCommandOrAlias(commands, words[0].text) ??
      selectCommand<Session, Command>(session, words[0].text)?.command
    const near = nearest(words[0].text, [...names, ...session.protocols.map(({ name }) => name)])
    if (near !== null && !names.includes(near) && named === undefined)
      throw new ScenarioProblem(
        words[0].column,
        sentence`no command or protocol is called "${words[0].text}"`,
        near,
      )
    const command = named ?? findCommand(commands, oneOf(words[0], names, 'command'))!
    const view = linesView(command.usage, command.says, `for example: ${command.example}`)
    return { ...NOTHING, view, note: command.shorthands ?? null }
  },
  complete: (session, before) =>
    before.length === 0
      ? [
          ...listVerbs(session).map(({ name }) => name),
          ...listNamedCommands(session.commands).map((c) => c.name),
          'experiments',
          ...FUNCTION_NAMES,
          ...session.protocols.map(({ name }) => name),
        ]
      : [],
}

function protocolHelp(session: Session, protocol: Protocol): View {
  const { name, says, params = {} } = protocol
  const rows = Object.entries(params).map(([key, { default: value, says }]) => [
    { ...data(`${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`), tone: 'code' as const },
    prose(says),
  ])
  const title = [...toned('strong', data(name)), ...(says ? [...plain(data(' · ')), ...plain(says)] : [])]
  const advice =
    rows.length === 0
      ? sentence`It has no parameters. help cluster lists the settings that every protocol has.`
      : sentence`Set these as in cluster ${name} ${rows[0]![0]!.text}. help cluster lists the settings that every protocol has.`
  const table: View[] = rows.length === 0 ? [] : [{ kind: 'table', columns: ['', ''], rows }]
  return {
    kind: 'stack',
    views: [linesView(title), namesView(session, protocol), ...table, linesView(toned('dim', advice))],
  }
}

/** Lists the names that the commands and the measurements of a trial refer to. */
function namesView(session: Session, protocol: Protocol): View {
  const requests = Object.entries(protocol.requests ?? {}).map(([type, { fields }]) =>
    [type, ...Object.keys(fields).map((field) => `${field}=`)].join(' '),
  )
  const lists = [
    [sentence`Nodes`, protocol.cluster],
    [sentence`Requests`, requests],
    [sentence`Properties`, protocol.properties.map(({ name }) => name)],
    [sentence`Outputs in a sample run`, sampleOutputs(session, protocol)],
  ] as const
  const rows = lists
    .filter(([, names]) => names.length > 0)
    .map(([heading, names]) => [heading, data(names.join(', '))])
  return { kind: 'table', columns: ['', ''], rows }
}
