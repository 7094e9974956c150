/** The `fire` command, which makes a timer expire early. */
import { sentence } from '../../base/text/localizableText.ts'
import type { Choice } from '../../world/choice.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command, Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { endOf, jsonOf, nearest, oneOf, setting, textsOf, writeValue } from '../words.ts'
import { readHandlerPath } from './deliver.ts'
import { isMoveNumber, moveAt } from './messages.ts'
import { nodeOf, nodesWhere } from './nodeWords.ts'
import { takeStep } from './note.ts'

type Firing = Extract<Choice, { kind: 'fire' }>

export const fire: Command = {
  name: 'fire',
  aliases: ['timeout'],
  usage: 'fire NODE [TIMER [ARGUMENT]] [crash=EFFECTS]',
  says: 'Fires an armed timer early. A node that has only one needs no timer name, as in "timeout n2".',
  example: 'fire tm votes',
  shorthands: '"fire 3" selects a timer by its number in "show moves".',
  ignores: (words) => positional(withNodeFirst(words)).slice(3),
  run(session, all, keyword) {
    const words = withNodeFirst(all)
    const [names, settings] = [positional(words), words.filter((word) => setting(word) !== null)]
    const isNumbered = keyword.text === 'fire' && names.length === 1 && isMoveNumber(names[0]!.text)
    const timer = isNumbered ? findNumberedTimer(session, names[0]!) : findTimer(session, names)
    const result = takeStep(session, { ...timer, ...readHandlerPath(settings) }, words)
    return isNumbered
      ? { ...result, commands: [[writeFiring(timer), ...textsOf(settings)].join(' ')] }
      : result
  },
  complete(session, before) {
    if (session.run === null) return []
    if (before.length === 0) return nodesWhere(session, ({ timers }) => timers.length > 0)
    return before.length === 1 ? (session.world.nodes[before[0]!]?.timers ?? []).map((t) => t.timer) : []
  },
}

/** Reads `election on n2` as `n2 election`, and `timeout on n2` as `n2`. */
function withNodeFirst(words: readonly Word[]): readonly Word[] {
  const at = words.findIndex(({ text }, i) => i < 3 && ['on', 'at', 'of'].includes(text))
  if (at < 0 || at !== words.length - 2) return words
  return [
    words.at(-1)!,
    ...words.slice(0, at).filter(({ text }) => !['the', 'timeout', 'timer'].includes(text)),
  ]
}

export function writeFiring({ node, timer, arg }: Pick<Firing, 'node' | 'timer' | 'arg'>): string {
  return ['fire', node, timer, ...(arg === null ? [] : [writeArgument(arg)])].join(' ')
}

/** A string that looks like a number keeps its quotes. */
function writeArgument(arg: Firing['arg']): string {
  return typeof arg === 'string' && jsonOf(arg) !== arg ? `"${arg}"` : writeValue(arg)
}

function findNumberedTimer(session: Session, word: Word): Firing {
  const move = moveAt(session, word)
  if (move.kind === 'fire') return move
  throw new ScenarioProblem(
    word.column,
    sentence`move ${word.text} is a message, not a timer`,
    `deliver ${word.text}`,
  )
}

function findTimer(session: Session, words: readonly Word[]): Firing {
  const node = nodeOf(session, words)
  const armed = session.world.nodes[node]!.timers
  const [, timer, arg] = words
  const names = [...new Set(armed.map((t) => t.timer))]
  if (names.length === 0)
    throw new ScenarioProblem(words[0]!.column, sentence`${node} has no timer armed now`)
  const isObvious = timer === undefined && names.length === 1
  const name = isObvious ? names[0]! : oneOf(timer, names, `armed timer of ${node}`, endOf(words))
  const found = armed.find(
    (t) =>
      t.timer === name &&
      (arg === undefined || t.arg === jsonOf(arg.text) || writeArgument(t.arg) === arg.text),
  )
  if (found !== undefined) return { kind: 'fire', node, timer: found.timer, arg: found.arg }
  const args = armed.map((t) => String(t.arg))
  throw new ScenarioProblem(
    arg!.column,
    sentence`${name} is not armed for "${arg!.text}"`,
    nearest(arg!.text, args),
  )
}
