/** Parses and checks the lines of a lab, without starting anything. */

import { catchError } from '../../core/base/errors.ts'
import { registerJudges, transactionJudges } from '../../core/history/judges.ts'
import { LineProblem } from '../../core/scenario/play.ts'
import { ScenarioProblem, type Word } from '../../core/scenario/problem.ts'
import { endOf, oneOf, splitWords } from '../../core/scenario/words.ts'
import { MEANINGS, type RequestReader } from './meanings.ts'
import { Refusal } from './refusal.ts'
import { KeyValueReader } from './sql/keyValueReader.ts'
import { SqlReader } from './sql/sqlReader.ts'

export const LAB_COMMANDS = {
  servers: ['servers KIND NAME...', 'Starts real servers. The first one is the primary or leader.'],
  ask: ['ask CLIENT SERVER TEXT', "Sends TEXT, in the server's own language, on this client's connection."],
  setup: ['setup SERVER TEXT', 'Sends TEXT without drawing it. An error stops the lab.'],
  until: ['until SERVER TEXT is REPLY', 'Repeats a request until it gets this reply.'],
  crash: ['crash NAME', "Kills a server with SIGKILL, or closes a client's connections."],
  restart: ['restart NAME', 'Starts a crashed server on its old data, or brings a client back.'],
  pause: ['pause NAME', "Stops a server with SIGSTOP, or stops a client's heartbeats."],
  resume: ['resume NAME', 'Ends a pause.'],
  partition: [
    'partition SERVER... | SERVER... [noticed]',
    'Drops all traffic between the sides. With "noticed", the second side sees its connections close.',
  ],
  heal: ['heal', 'Ends the partition.'],
  show: ['show timeline', 'Draws the requests, replies and faults so far.'],
  judge: ['judge PROPERTY...', 'Checks the history against consistency models.'],
  help: ['help', 'Lists these commands.'],
} as const

export type ServerAction = 'crash' | 'restart' | 'pause' | 'resume'

export type LabStep =
  | { readonly command: 'servers'; readonly kind: string; readonly names: readonly string[] }
  | { readonly command: 'ask'; readonly client: string; readonly server: string; readonly text: string }
  | { readonly command: 'setup'; readonly server: string; readonly text: string }
  | { readonly command: 'until'; readonly server: string; readonly text: string; readonly reply: string }
  | { readonly command: ServerAction; readonly name: string }
  | {
      readonly command: 'partition'
      readonly sides: readonly (readonly string[])[]
      readonly isNoticed: boolean
    }
  | { readonly command: 'judge'; readonly properties: readonly string[] }
  | { readonly command: 'heal' | 'show' | 'help' }

/** The names that a line can use. */
export interface Names {
  readonly kinds: readonly string[]
  readonly servers: readonly string[]
  readonly clients: readonly string[]
}

export interface LabLine {
  readonly text: string
  readonly line: number
}

export const PROPERTIES = Object.keys({ ...registerJudges, ...transactionJudges })
/** The client that sends `setup` requests. */
export const SETUP = 'setup'
const MAX_SERVERS = 9

export function startsServers(line: string | undefined): boolean {
  return /^\s*servers(?:\s+[\w-]|\s*$)/.test(line ?? '')
}

/** Parses a line. Returns null for a blank line or a comment, and throws `ScenarioProblem` for an error. */
export function parseLabLine(line: string, names: Names): LabStep | null {
  const words = splitWords(line)
  const [first, ...args] = words
  if (first === undefined) return null
  const end = endOf(words)
  const all = Object.keys(LAB_COMMANDS)
  const command = oneOf(first, all, 'lab command', 0) as keyof typeof LAB_COMMANDS
  const missing = (what: string): ScenarioProblem =>
    new ScenarioProblem(end, `expected ${what}: ${LAB_COMMANDS[command][0]}`)
  const server = (word: Word | undefined): string => oneOf(word, names.servers, 'server', end)
  // A request is sent exactly as typed, including any `#`.
  const textAfter = (word: Word): string => {
    const text = line.slice(word.column + word.text.length).trim()
    if (text === '') throw missing('a request')
    return text
  }
  const takes = (count: number): void => {
    const extra = args[count]
    if (extra !== undefined)
      throw new ScenarioProblem(extra.column, `unexpected "${extra.text}": ${LAB_COMMANDS[command][0]}`)
  }
  switch (command) {
    case 'servers': {
      const kind = oneOf(args[0], names.kinds, 'kind of server', end)
      if (args.length < 2) throw missing('a name for each server')
      if (names.servers.length + args.length - 1 > MAX_SERVERS)
        throw new ScenarioProblem(args[1]!.column, `a lab can have at most ${MAX_SERVERS} servers`)
      const taken = [...names.servers, ...names.clients]
      for (const word of args.slice(1)) taken.push(newName(word, taken))
      return { command, kind, names: args.slice(1).map(({ text }) => text) }
    }
    case 'ask':
      if (args[0] === undefined) throw missing('a client')
      return {
        command,
        client: newName(args[0], names.servers),
        server: server(args[1]),
        text: textAfter(args[1]!),
      }
    case 'setup':
      return { command, server: server(args[0]), text: textAfter(args[0]!) }
    case 'until': {
      const name = server(args[0])
      const [, text, reply] = /^(.*\S)\s+is\s+(.+)$/.exec(textAfter(args[0]!)) ?? []
      if (text === undefined || reply === undefined) throw missing('"is" and a reply')
      return { command, server: name, text, reply }
    }
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      takes(1)
      return { command, name: oneOf(args[0], [...names.servers, ...names.clients], 'server or client', end) }
    case 'partition': {
      const isNoticed = args.at(-1)?.text === 'noticed'
      const sides: string[][] = [[]]
      for (const word of isNoticed ? args.slice(0, -1) : args)
        if (word.text === '|') sides.push([])
        else if (sides.flat().includes(word.text))
          throw new ScenarioProblem(word.column, `${word.text} is listed twice; put it on one side`)
        else sides.at(-1)!.push(server(word))
      if (sides.length !== 2 || sides.some((side) => side.length === 0)) throw missing('two sides')
      return { command, sides, isNoticed }
    }
    case 'judge':
      if (args.length === 0) throw missing('a property')
      return { command, properties: args.map((word) => oneOf(word, PROPERTIES, 'property', end)) }
    case 'show':
      oneOf(args[0], ['timeline'], 'view of a lab', end)
      takes(1)
      return { command }
    case 'heal':
    case 'help':
      takes(0)
      return { command }
  }
}

function newName({ text, column }: Word, taken: readonly string[]): string {
  if (!/^[A-Za-z][\w-]*$/.test(text))
    throw new ScenarioProblem(column, `"${text}" is not a name; use a letter, then letters, digits or dashes`)
  if ([...taken, SETUP, 'noticed'].includes(text))
    throw new ScenarioProblem(column, `the name "${text}" is taken; choose another one`)
  return text
}

/** Returns the names that exist after a step. */
export function namesAfter(names: Names, step: LabStep | null): Names {
  if (step?.command === 'servers') return { ...names, servers: [...names.servers, ...step.names] }
  if (step?.command !== 'ask' || names.clients.includes(step.client)) return names
  return { ...names, clients: [...names.clients, step.client] }
}

/**
 * Throws `LineProblem` at the first invalid line. `courseKinds` names the course's own kinds of server. Their
 * code isn't loaded here, so whether `judge` understands their requests shows only when the lab runs.
 */
export function checkLab(lines: readonly LabLine[], courseKinds: readonly string[]): void {
  let names: Names = { kinds: [...MEANINGS.keys(), ...courseKinds], servers: [], clients: [] }
  const readers = new Map<string, RequestReader | undefined>()
  const keyValue = new KeyValueReader()
  let unjudged: LineProblem | null = null
  // If every request has a meaning, `judge` doesn't need to replay the SQL.
  let isTranslated = true
  for (const { text, line } of lines) {
    let step: LabStep | null
    try {
      step = parseLabLine(text, names)
    } catch (error) {
      throw error instanceof ScenarioProblem ? new LineProblem(line, text, error) : error
    }
    names = namesAfter(names, step)
    if (step?.command === 'servers')
      for (const name of step.names) readers.set(name, MEANINGS.get(step.kind)?.())
    if (step?.command === 'judge' && unjudged !== null && !isTranslated) throw unjudged
    if (step?.command !== 'ask' && step?.command !== 'setup') continue
    const { server, text: request } = step
    const reader = readers.get(server)
    const found = catchError(Refusal, () => reader?.read(request))
    isTranslated &&=
      reader instanceof SqlReader
        ? keyValue.read(request, reader.dialect, server) !== null
        : !(found instanceof Refusal)
    if (!(found instanceof Refusal)) continue
    const problem = new ScenarioProblem(text.lastIndexOf(request) + found.offset, found.about(request))
    unjudged ??= new LineProblem(line, text, problem)
  }
}

/** Returns the candidates for the last word of `head`. */
export function completeLabLine(head: string, { kinds, servers, clients }: Names): readonly string[] {
  const [command = '', ...args] = head.trimStart().split(/\s+/)
  if (args.length === 0) return Object.keys(LAB_COMMANDS)
  if (command === 'judge') return PROPERTIES
  if (command === 'partition') return [...servers, '|']
  if (command === 'ask') return [clients, servers][args.length - 1] ?? []
  if (args.length > 1) return []
  if (command === 'servers') return kinds
  if (command === 'show') return ['timeline']
  if (command === 'setup' || command === 'until') return servers
  return ['crash', 'restart', 'pause', 'resume'].includes(command) ? [...servers, ...clients] : []
}
