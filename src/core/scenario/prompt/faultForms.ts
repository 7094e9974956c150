/** Translates the everyday spellings of faults and repairs, such as `isolate leader` or `kill n2 n3`. */
import { linkText } from '../../world/world.ts'
import type { Run, Session } from '../session.ts'
import { findNode, isLeaderWord, planElection } from './nodeNames.ts'

/** If the line names a leader that has yet to be elected, the election comes first. */
export function translateFault(
  session: Session,
  name: string,
  typed: string,
  args: readonly string[],
): string[] | null {
  const needsLeader = args.some((arg) => isLeaderWord(arg) || arg === 'follower') && name !== 'restart'
  const election = needsLeader ? planElection(session.current) : []
  const copy = session.copy()
  for (const command of election) copy.execute(command)
  const commands =
    name === 'partition'
      ? translatePartition(copy.current, typed, args)
      : translateNodeFault(copy.current, name, args)
  return commands && [...election, ...commands]
}

/** Accepts several nodes, or `all`. Restarting a running node crashes it first. */
function translateNodeFault(run: Run, name: string, args: readonly string[]): string[] | null {
  const { nodes } = run.worlds.at(-1)!
  const isRepair = name === 'restart' || name === 'resume'
  const isAffected = (node: string): boolean =>
    name === 'resume' ? nodes[node]!.paused : nodes[node]!.up !== isRepair
  const isAll = args[0] === 'all' || (isRepair && args.length === 0)
  const named = isAll
    ? run.model.cluster.names.filter(isAffected)
    : splitNames(args.join(' ')).map((arg) => findNode(run, arg, name === 'restart'))
  if (named.length === 0 || named.includes(undefined)) return null
  return named.flatMap((node) => [
    ...(name === 'restart' && nodes[node!]!.up ? [`crash ${node}`] : []),
    `${name} ${node}`,
  ])
}

/** The sides may be separated by a bar, a slash or a word, or be written as `n1,n2 n3` or `{n1 n2} {n3}`. */
function translatePartition(run: Run, typed: string, args: readonly string[]): string[] | null {
  const text = args.join(' ')
  const sides = text.split(/[|/]|\b(?:from|vs)\b|[\]})]\s*,?\s*[[{(]/)
  const texts = sides.length === 1 && /\w,\w/.test(text) ? text.split(' ') : sides
  const groups = texts.map((side) =>
    splitNames(side).filter((arg) => !['rest', 'others', 'all'].includes(arg)),
  )
  const nodes = groups
    .filter((group) => group.length > 0)
    .map((group) => group.map((arg) => findNode(run, arg)))
  const [first = [], second] = nodes
  if (first.length === 0 || nodes.flat().includes(undefined)) return null
  const isList = groups.length === 1 && first.length > 1 && typed !== 'isolate'
  if (isList && typed === 'disconnect' && first.length === 2) return [`partition ${first.join(' | ')}`]
  // `partition n1 n2` could mean one side, or the link between the two.
  if (isList) return null
  const rest = run.model.cluster.names.filter((name) => !first.includes(name))
  const all = second === undefined ? [first, rest] : nodes
  return [`partition ${all.map((group) => group.join(' ')).join(' | ')}`]
}

/** `heal` repairs every link, so the nodes that the line doesn't name are cut off again. */
export function translateHeal(run: Run, args: readonly string[]): string[] | null {
  const named = splitNames(args.join(' ')).map((arg) => findNode(run, arg))
  if (args.length === 0 || args[0] === 'all') return ['heal']
  if (named.includes(undefined)) return null
  const sides = listSides(run)
  if (sides === null) return null
  const own = sides.filter((side) => side.some((node) => named.includes(node)))
  const others = sides.filter((side) => !own.includes(side)).sort((a, b) => b.length - a.length)
  // A single side joins the largest of the others.
  const joined = [...own, ...(own.length === 1 ? others.splice(0, 1) : [])].flat().sort()
  const split = [joined, ...others].map((side) => side.join(' ')).join(' | ')
  return others.length === 0 ? ['heal'] : ['heal', `partition ${split}`]
}

/** Returns the groups of nodes that reach each other, or null if the cut links don't split the nodes cleanly. */
export function listSides({ model, worlds }: Run): string[][] | null {
  const { cut } = worlds.at(-1)!
  const { names } = model.cluster
  const listReachable = (from: string): string =>
    names.filter((to) => !cut.includes(linkText(from, to))).join(' ')
  const sides = [...new Set(names.map(listReachable))].map((side) => side.split(' '))
  return sides.flat().length === names.length ? sides : null
}

function splitNames(text: string): string[] {
  return text.match(/[\w=-]+/g) ?? []
}
