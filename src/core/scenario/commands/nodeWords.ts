/** Reads the arguments of a command that name nodes. */
import { sentence } from '../../base/text/localizableText.ts'
import { isCut } from '../../world/faults/links.ts'
import type { NodeSlot } from '../../world/world.ts'
import { awaitElection, findLeader, findNode, isLeaderWord } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { endOf, oneOf } from '../words.ts'

/** Words that a sentence needs, but a command doesn't. */
const FILLERS = [
  'the',
  'a',
  'an',
  'node',
  'nodes',
  'server',
  'servers',
  'process',
  'and',
  'off',
  'down',
  'network',
]

export function withoutFillers(
  session: Session,
  words: readonly Word[],
  more: readonly string[] = [],
): Word[] {
  const { names } = session.current.model.cluster
  return words.filter(({ text }) => names.includes(text) || !(FILLERS.includes(text) || more.includes(text)))
}

/**
 * Parses the argument at index `at` as a node: its name, its number or its role. A leader that has yet to be elected is
 * waited for. `follower` is the first running peer that the leader can reach.
 */
export function nodeOf(session: Session, words: readonly Word[], at = 0): string {
  const { names } = session.current.model.cluster
  const word = words[at]
  if (word === undefined || names.includes(word.text)) return oneOf(word, names, 'node', endOf(words))
  const isRelative =
    word.text === 'follower' || (isLeaderWord(word.text) && !findNode(session.current, word.text))
  if (isRelative) awaitElection(session)
  const node =
    (word.text === 'follower' ? findFollower(session) : undefined) ?? findNode(session.current, word.text)
  if (node !== undefined) return node
  if (!isRelative) return oneOf(word, names, 'node')
  throw new ScenarioProblem(
    word.column,
    sentence`no node is the ${word.text} now; name one of ${names.join(', ')}`,
  )
}

/** Splits words such as `n1,n2` at their commas. */
export function splitList(words: readonly Word[]): Word[] {
  return words.flatMap(({ text, column }) =>
    Array.from(text.matchAll(/[^,]+/g), (part) => ({ text: part[0], column: column + part.index })),
  )
}

/** Returns the nodes that pass a test. There are none without a cluster. */
export function nodesWhere(session: Session, test: (slot: NodeSlot) => boolean): string[] {
  return session.run?.model.cluster.names.filter((name) => test(session.world.nodes[name]!)) ?? []
}

export function findFollower({ current: { model }, world }: Session): string | undefined {
  const leader = findLeader(model, world)
  if (leader === undefined) return undefined
  const others = model.cluster.names.filter(
    (name) => name !== leader && world.nodes[name]!.up && !isCut(world, leader, name),
  )
  return others.find((name) => model.assignment[name]!.role === model.assignment[leader]!.role) ?? others[0]
}
