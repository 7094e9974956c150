/** Translates the everyday spellings of commands, such as `kill leader` or `wait 2 seconds`, into scenario commands. */
import { ownValue } from '../../base/ownValue.ts'
import { defaultProperties } from '../../world/protocol.ts'
import { findCommand, type Run, type Session } from '../session.ts'
import { translateFault, translateHeal } from './faultForms.ts'
import { planStepsUntil, translateMessageCommand } from './messageForms.ts'
import { findNode } from './nodeNames.ts'

/** Only a word with one plain meaning belongs here. Any other is a keyword in `searchOffers.ts`, and gets an offer. */
export const ALIASES: { readonly [word: string]: string } = {
  kill: 'crash',
  stop: 'crash',
  fail: 'crash',
  start: 'restart',
  recover: 'restart',
  revive: 'restart',
  reboot: 'restart',
  isolate: 'partition',
  disconnect: 'partition',
  split: 'partition',
  reconnect: 'heal',
  wait: 'run',
  sleep: 'run',
  advance: 'run',
  continue: 'run',
  tick: 'step',
  next: 'step',
  verify: 'check',
  skew: 'clock',
  duplicate: 'dup',
  lose: 'drop',
}

export const REPAIRS: { readonly [fault: string]: string } = {
  crash: 'restart',
  pause: 'resume',
  partition: 'heal',
}

const PROTOCOL_ALIASES: { readonly [word: string]: string } = {
  raft: 'raft-kv',
  '2pc': 'two-phase-commit',
  '3pc': 'three-phase-commit',
}

/** Words that a sentence needs, but a command doesn't. */
const FILLERS = ['the', 'a', 'an', 'node', 'nodes', 'server', 'and', 'for', 'time', 'to', 'off', 'network']

const MS_PER_UNIT: { readonly [unit: string]: number } = {
  ms: 1,
  milli: 1,
  s: 1000,
  sec: 1000,
  m: 60_000,
  min: 60_000,
}

/**
 * Returns the commands that the words stand for, which may still fail, or null if the first is neither a command nor an
 * alias. Call it only for a line that the scenario language rejects.
 */
export function translateCommand(session: Session, [typed = '', ...all]: readonly string[]): string[] | null {
  const word = typed.toLowerCase()
  const name = findCommand(session.commands, ownValue(ALIASES, word) ?? word)?.name
  if (name === undefined) return null
  if (name === 'cluster') return [translateCluster(session, all)]
  const { run } = session
  if (run === null) return [[name, ...all].join(' ')]
  const args = all.filter((arg) => run.model.cluster.names.includes(arg) || !FILLERS.includes(arg))
  switch (name) {
    case 'reset':
      return args.length === 0 ? ['goto 0'] : null
    case 'request':
      // Only the receiver is a node. A client or a value may just look like one.
      return [[name, ...all.map((arg, i) => (i === 1 ? (findNode(run, arg) ?? arg) : arg))].join(' ')]
    case 'run':
      return translateRun(args)
    case 'fuzz':
      return [translateFuzz(run, args)]
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'partition':
      return translateTimedFault(session, name, word, args)
    case 'heal':
      return translateHeal(run, args)
    case 'deliver':
    case 'drop':
    case 'dup':
    case 'delay':
      return translateMessageCommand(session, name, all, typed.length + 1)
    default:
      if (name === 'step' && args[0] === 'until' && args.length === 2) return planStepsUntil(run, args[1]!)
      // Ticks are steps to some people, and milliseconds to others.
      if (word === 'tick' && args.length > 0) return null
      // A number in other commands counts steps or moves.
      return [
        [
          name,
          ...args.map((arg) => (/^\d/.test(arg) ? arg : (findNode(run, arg) ?? findProperty(run, arg)))),
        ].join(' '),
      ]
  }
}

/** Returns the name of the protocol that a word stands for, if it stands for only one. */
export function findProtocolName(
  { protocols }: Pick<Session, 'protocols'>,
  typed: string,
): string | undefined {
  const names = protocols.map(({ name }) => name)
  const word = typed.toLowerCase()
  return [typed, word, ownValue(PROTOCOL_ALIASES, word)].find(
    (name) => name !== undefined && names.includes(name),
  )
}

/** Also reads `cluster raft 5` as five nodes, if the protocol numbers all of its nodes alike. */
function translateCluster(session: Session, [typed = '', ...rest]: readonly string[]): string {
  const name = findProtocolName(session, typed) ?? typed
  const usual = session.protocols.find((protocol) => protocol.name === name)?.cluster ?? []
  const [, prefix, first] = /^(\D+)(\d)$/.exec(usual[0] ?? '') ?? []
  const isNumbered = prefix !== undefined && usual.every((node) => node.startsWith(prefix))
  const listNodes = (count: string): string[] =>
    Array.from({ length: Number(count) }, (_, i) => `${prefix}${Number(first) + i}`)
  const args = rest.flatMap((arg) => (isNumbered && /^[1-9]\d?$/.test(arg) ? listNodes(arg) : arg))
  return ['cluster', name, ...args].join(' ')
}

/** A time at the end, as in `crash n1 for 2s`, says when to repair the fault. */
function translateTimedFault(
  session: Session,
  name: string,
  typed: string,
  args: readonly string[],
): string[] | null {
  const at = args.findIndex((arg, i) => i > 0 && /^\d/.test(arg) && translateRun(args.slice(i)) !== null)
  const repair = ownValue(REPAIRS, name)
  if (at < 0 || repair === undefined) return translateFault(session, name, typed, args)
  const faults = translateFault(session, name, typed, args.slice(0, at))
  const repairs = faults?.flatMap((line) =>
    !line.startsWith(name) ? [] : name === 'partition' ? repair : line.replace(name, repair),
  )
  return faults && [...faults, ...translateRun(args.slice(at))!, ...repairs!]
}

/** A bare number is refused, because `sleep 5` means seconds to some people and milliseconds to others. */
function translateRun(args: readonly string[]): string[] | null {
  if (args.length === 0) return ['run']
  const [, number, unit = ''] = /^([\d.]+)(ms|milli|sec|min|s$|m$)/.exec(args.join('').toLowerCase()) ?? []
  if (number !== undefined) return [`run ${Number(number) * MS_PER_UNIT[unit]!}ms`]
  return args[0] === 'until' ? [['run', ...args].join(' ')] : null
}

/** Without a property, it tests the invariants under the faults that the protocol claims to tolerate. */
function translateFuzz(run: Run, args: readonly string[]): string {
  const settings = args.map((arg) => (/^\d+$/.test(arg) ? `seeds=${arg}` : findProperty(run, arg)))
  if (settings.some((arg) => !arg.includes('='))) return ['fuzz', ...settings].join(' ')
  const invariants = defaultProperties(run.model).filter(({ judge }) => judge.kind === 'always')
  const tolerated = run.model.protocol.tolerates?.length ? ['tolerated=yes'] : []
  return ['fuzz', ...invariants.map(({ name }) => name), ...settings, ...tolerated].join(' ')
}

/** Returns the one property whose name begins with the word in any case, or else the word. */
function findProperty({ model }: Run, word: string): string {
  const matches = model.properties.filter(({ name }) => name.toLowerCase().startsWith(word.toLowerCase()))
  return matches.length === 1 && word.length > 3 ? matches[0]!.name : word
}
