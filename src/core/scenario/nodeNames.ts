/** Finds the node that a word stands for: its name, its number, or its role, such as `leader` or `coordinator`. */
import { leadersOf } from '../draw/clusterView.ts'
import { newestLeader } from '../draw/live/liveActions.ts'
import { applyNextDue } from '../run/due.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'
import { passTime } from './advance.ts'
import type { Run, Session } from './session.ts'

const LEADER_WORDS = ['leader', 'primary', 'master', 'coordinator']
const FOLLOWER_WORDS = ['follower', 'backup', 'secondary', 'replica']
const ELECTION = { sampleMs: 100, maxMs: 1000, maxSteps: 500 }

/** Of several nodes with the role, it returns the first that is running, or the first that is down if `wantsDown`. */
export function findNode({ model, worlds }: Run, typed: string, wantsDown = false): string | undefined {
  const { names } = model.cluster
  if (names.includes(typed)) return typed
  const state = worlds.at(-1)!
  const word = typed.toLowerCase()
  const [, prefix, digits] = /^([a-z]*)-?(\d+)$/.exec(word) ?? []
  const named = digits === undefined ? listByRole(model, state, word) : listByNumber(model, prefix!, digits)
  if (digits !== undefined) return named.length === 1 ? named[0] : undefined
  return named.find((name) => state.nodes[name]!.up !== wantsDown) ?? named[0]
}

export function isFollowerWord(word: string): boolean {
  return FOLLOWER_WORDS.includes(word.toLowerCase())
}

export function isLeaderWord(word: string): boolean {
  return LEADER_WORDS.includes(word.toLowerCase())
}

/** Returns the running leader with the highest term, among the nodes of `role` or else among all. */
export function findLeader(model: Model, state: World, role?: string): string | undefined {
  const roles = role === undefined ? new Set(Object.values(model.cluster.roleOf)) : [role]
  const leaders = Array.from(roles, (one) => newestLeader(model, state, one))
  return leaders.find((name) => name !== undefined && state.nodes[name]!.up)
}

/** Lets a coming election finish. No time passes if there is a leader, or if there won't be one soon. */
export function awaitElection(session: Session, role?: string): void {
  const ms = measureElection(session.current, role)
  if (ms > 0) passTime(session, ms * 1000)
}

function measureElection({ model, worlds }: Run, role?: string): number {
  const start = worlds.at(-1)!
  if (findLeader(model, start, role) !== undefined) return 0
  let state = start
  let steps = 0
  for (let ms = ELECTION.sampleMs; ms <= ELECTION.maxMs; ms += ELECTION.sampleMs) {
    const before = state
    const endUs = start.timeUs + ms * 1000
    for (
      let next = applyNextDue(model, state, endUs);
      next !== null;
      next = applyNextDue(model, state, endUs)
    ) {
      if (++steps > ELECTION.maxSteps) return 0
      state = next.world
    }
    if (state !== before && findLeader(model, state, role) !== undefined) return ms
  }
  return 0
}

/** Returns the node whose failure matters most: a leader, or else the first that is running. */
export function findMainNode({ model, worlds }: Run): string {
  const state = worlds.at(-1)!
  const { names } = model.cluster
  return findLeader(model, state) ?? names.find((name) => state.nodes[name]!.up) ?? names[0]!
}

/** A role of the protocol comes first, then a node's `role` or the leader's field of that name, and then the usual meaning of the word. */
function listByRole(model: Model, state: World, word: string): readonly string[] {
  const { names, roleOf } = model.cluster
  const sameName = names.filter((name) => name.toLowerCase() === word)
  if (sameName.length > 0) return sameName
  const isKnown = [...LEADER_WORDS, ...FOLLOWER_WORDS, 'candidate', ...Object.values(roleOf)].includes(word)
  if (!isKnown) return []
  const leader = findLeader(model, state)
  const holders = names.filter((name) => roleOf[name] === word)
  if (leader !== undefined && isLeaderWord(word) && (holders.length === 0 || holders.includes(leader)))
    return [leader]
  // Where every node is a `replica`, the word means one that doesn't lead.
  if (holders.length > 0) return holders.toSorted((a, b) => Number(a === leader) - Number(b === leader))
  const leading = leadersOf(model, state)
  const named = names.filter(
    (name) =>
      readField(state, name, 'role').includes(word) ||
      (leader && readField(state, leader, word).includes(name)),
  )
  if (named.length > 0 || !FOLLOWER_WORDS.includes(word)) return named
  const others = names.filter((name) => !leading.includes(name))
  const peers = others.filter((name) => roleOf[name] === roleOf[leader ?? name])
  return peers.length > 0 ? peers : others
}

/** Returns the values of a field in a node's state, and in the objects that it has, such as a view. */
function readField({ nodes }: World, node: string, field: string): unknown[] {
  const own = (nodes[node]!.state ?? {}) as { readonly [field: string]: unknown }
  return [own, ...Object.values(own)].map((one) => (one as typeof own | null)?.[field])
}

/** Reads `2`, `node2` or `acceptor2` as the nodes whose names end in that number. */
function listByNumber({ cluster }: Model, prefix: string, digits: string): string[] {
  const numbered = cluster.names.filter((name) => /\d+$/.exec(name)?.[0] === digits)
  if (['', 'n', 'node', 'server', 'replica'].includes(prefix)) return numbered
  return numbered.filter((name) => cluster.roleOf[name] === prefix || name.toLowerCase() === prefix + digits)
}
