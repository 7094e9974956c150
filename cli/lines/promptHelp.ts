/** Answers `help` on the prompt's screen, with examples for the current cluster. */

import { phrase, say, t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import { examplesOf } from '../../src/core/scenario/examples.ts'
import { isFunctionName } from '../../src/core/scenario/functionHelp.ts'
import { findCommand, findCommandOrAlias, findFixedCommand } from '../../src/core/scenario/selectCommand.ts'
import type { Session } from '../../src/core/scenario/session.ts'
import { findVerb, listVerbs, writeUsage } from '../../src/core/scenario/verbs/verbs.ts'
import { completeTypeScript } from '../../src/lessons/run/completion.ts'
import { wrapAfter } from './wrapAfter.ts'

const TOPICS: readonly (readonly [topic: string, commands: string])[] = [
  [phrase('Advance'), 'run  step  deliver  timeout  watch'],
  [phrase('Faults'), 'crash  partition  slow  pause  drop  dup  delay  clock  simulate'],
  [phrase('Repairs'), 'restart  heal  resume'],
  [phrase('Inspect'), 'status  leader  log  messages  timeline  why  show code'],
  [phrase('Rewind'), 'undo  back  reset  save  load'],
  [phrase('Verify'), 'check  break  find  explore  fuzz'],
  [phrase('Set up'), 'cluster  protocols  settings  edit  servers'],
]

export const GLOBALS: ReadonlyMap<string, string> = new Map([
  ['nodes', phrase("A copy of each node's state, by its name. It is null while the node is down.")],
  ['wire', phrase('The messages in flight, each with its type, from, to and fields.')],
  ['clients', phrase("Each client's requests, with their outcomes.")],
  ['now', phrase('The simulated time, in milliseconds.')],
])

/** Rewrites IPython's `NAME?` and `help(NAME)` as the line that explains the name, or else prints its value. */
export function withoutHelpSyntax(line: string, session: Session): string {
  const name = (/^([\w$.[\]-]+) ?\?\??$/.exec(line) ?? /^help\(([\w$.-]*)\)$/.exec(line))?.[1]
  if (name === undefined) return line
  if (name === '' || GLOBALS.has(name) || findFixedCommand(session.commands, name))
    return `help ${name}`.trim()
  if (findVerb(session, name) || name === 'experiments' || isFunctionName(name)) return `help ${name}`
  // `why?` is a question of its own.
  const command = findCommandOrAlias(session.commands, name)
  if (propertyMeaning(name, session) !== null || (command && command.name !== 'why')) return `help ${name}`
  const { rules, params } = session.run?.model.protocol ?? {}
  if (Object.hasOwn({ ...rules, ...params }, name.replace(/^rule\./, ''))) return `settings ${name}`
  return session.protocols.some((one) => one.name === name) ? `help ${name}` : name
}

/** Returns what the cluster's property of this name says, or null if it has none. */
export function propertyMeaning(name: string, { run }: Session): string | null {
  return run?.model.properties.find((property) => property.name === name)?.says ?? null
}

/** Returns null unless the line is `help`, alone or with a command or a global. */
export function promptHelp(line: string, session: Session, width: number): Line[] | null {
  const [first = '', name, ...rest] = line.trim().split(/\s+/)
  if (findCommand(session.commands, first)?.name !== 'help' || rest.length > 0) return null
  if (name === undefined) return overview(session, width)
  const meaning = GLOBALS.get(name)
  if (meaning !== undefined)
    return [plain(t(meaning)), ...fieldLines(name, session)].flatMap((one) => wrapAfter('', one, width))
  const command = (findVerb(session, name) ? findFixedCommand : findCommandOrAlias)(session.commands, name)
  if (command === undefined) return null
  const { usage, says, shorthands } = command
  return [
    ...wrapAfter('', toned('strong', usage), width),
    ...wrapAfter('', plain(say(says)), width),
    ...exampleLines(command.name, session, width),
    ...(shorthands === undefined ? [] : wrapAfter('', toned('dim', say(shorthands)), width)),
  ]
}

/** Renders the examples of the command that `line` starts with, if it starts with one. */
export function exampleLines(line: string, session: Session, width: number): Line[] {
  const command = findCommand(session.commands, line.trim().split(/\s/, 1)[0]!)
  const label = `${t('For example:')} `
  return (command === undefined ? [] : examplesOf(session, command)).flatMap((example, i) =>
    wrapAfter(i === 0 ? toned('dim', label) : ' '.repeat(textWidth(label)), toned('code', example), width),
  )
}

function overview(session: Session, width: number): Line[] {
  const verbs = listVerbs(session).map(writeUsage)
  const requests = [phrase('Requests'), [...verbs, `send ${verbs[0]?.split(' ')[0]} …`].join(' · ')] as const
  const topics = verbs.length > 0 ? [requests, ...TOPICS] : TOPICS
  const column = Math.max(...topics.map(([topic]) => textWidth(t(topic)))) + 2
  const notes = [
    t('help WORD explains one of these, and help all lists every command.'),
    t("A node's name shows its state, and a line that starts with # is a note."),
    t('You can also type TypeScript, such as nodes. See help experiments.'),
  ]
  return [
    ...topics.flatMap(([topic, commands]) =>
      wrapAfter(t(topic) + ' '.repeat(column - textWidth(t(topic))), toned('code', commands), width),
    ),
    ...notes.flatMap((note) => wrapAfter('', toned('dim', note), width)),
  ]
}

/** Lists a global's fields, and those of the first one. */
function fieldLines(name: string, session: Session): Line[] {
  const [first] = completeTypeScript(session, `${name}.`)
  return (first === undefined ? [] : [name, first]).flatMap((path) => {
    const fields = completeTypeScript(session, `${path}.`).map((field) => field.slice(path.length))
    return fields.length === 0 ? [] : [[...toned('code', `${path} `), ...toned('dim', fields.join(' '))]]
  })
}
