/** Reads the words for several nodes, such as `followers`, `two acceptors` or `a majority`. */
import { sentence } from '../../base/text/localizableText.ts'
import type { NodeSlot } from '../../world/world.ts'
import { awaitElection, findLeader, isFollowerWord } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'

export type SlotTest = (slot: NodeSlot) => boolean

const NUMBERS = ['one', 'two', 'three', 'four', 'five']
const SHARES = ['majority', 'minority']
const ANY_ROLE = ['node', 'server', 'replica']

/** Replaces each group by the names of its nodes that pass the test. A part of a group spares the leader if it can. */
export function expandGroups(session: Session, words: readonly Word[], test: SlotTest = () => true): Word[] {
  const { names } = session.current.model.cluster
  const [first, ...rest] = words
  if (first === undefined) return []
  const expandRest = (from: number): Word[] => expandGroups(session, words.slice(from), test)
  if (names.includes(first.text)) return [first, ...expandRest(1)]

  const isShare = SHARES.includes(first.text)
  const count = /^\d+$/.test(first.text) ? Number(first.text) : NUMBERS.indexOf(first.text) + 1
  const nounAt = isShare || count > 0 || first.text === 'all' ? rest.findIndex(isNoun) + 1 : 0
  const noun = words[nounAt]!.text
  const role = names.includes(noun)
    ? null
    : noun.endsWith('s')
      ? noun.slice(0, -1)
      : count === 1
        ? noun
        : null
  const isFiller = nounAt === 0 && ANY_ROLE.includes(role ?? '') && rest.length > 0
  const named = role === null || isFiller ? null : listRole(session, role)
  const group = named ?? (isShare ? listLargestRole(session) : null)
  if (group === null) return [first, ...expandRest(1)]

  const leader = findLeader(session.current.model, session.world)
  const inOrder = group.toSorted((a, b) => Number(b === leader) - Number(a === leader))
  const majority = Math.floor(group.length / 2) + 1
  const share = first.text === 'majority' ? inOrder.slice(0, majority) : inOrder.slice(isShare ? majority : 0)
  const fitting = share.filter((node) => test(session.world.nodes[node]!))
  if (count > fitting.length)
    throw new ScenarioProblem(first.column, sentence`only ${fitting.length} of those nodes can do that now`)
  const chosen = fitting.slice(-count).map((text) => ({ text, column: first.column }))
  return [...chosen, ...expandRest(named === null ? 1 : nounAt + 1)]
}

function isNoun({ text }: Word): boolean {
  return text !== 'of' && text !== 'the'
}

/** Returns null unless the word is a role. */
function listRole(session: Session, role: string): readonly string[] | null {
  const { model } = session.current
  const { names, roleOf } = model.cluster
  const holders = names.filter((name) => roleOf[name] === role)
  if (holders.length > 0) return holders
  if (ANY_ROLE.includes(role)) return names
  if (!isFollowerWord(role)) return null
  awaitElection(session)
  const leader = findLeader(model, session.world)
  return leader === undefined ? null : names.filter((name) => name !== leader)
}

function listLargestRole({ current: { model } }: Session): readonly string[] {
  const { names, roleOf } = model.cluster
  return [...Map.groupBy(names, (name) => roleOf[name]).values()].toSorted((a, b) => b.length - a.length)[0]!
}
