/** The faults and requests that a key or a click injects into a run that the learner is watching. */
import { canonicalJson, type Json } from '../../base/canonical.ts'
import type { Body } from '../../node/node.ts'
import { randomRequests } from '../../run/fuzz/swarm.ts'
import { type Choice, linksBetween } from '../../world/choice.ts'
import { clusterIn } from '../../world/clusterDetails.ts'
import { isPartitioned } from '../../world/faults/links.ts'
import { oneWayLinks } from '../../world/faults/oneWay.ts'
import type { Model } from '../../world/model.ts'
import { isPowerMove, movesOn, possibleMoves } from '../../world/possibleMoves.ts'
import type { World } from '../../world/world.ts'
import { leadersOf, pictureOf } from '../clusterView.ts'
import type { LiveRequest } from '../observed/answerPicture.ts'
import { observerOf, tilesIn } from '../observed/observedTiles.ts'

/** Returns the step to take, or the reason why there is none. */
export type LiveAction = (model: Model, state: World) => Choice | string

/** Crashes, restarts or resumes the node at a 1-based position. */
export function toggleNode(position: number): LiveAction {
  return (model, state) => {
    const node = model.cluster.names[position - 1]
    if (node === undefined) return `This cluster has no node number ${position}.`
    // A paused node can also crash, but resuming it comes first.
    return movesOn(possibleMoves(clusterIn(model, state)), node).find(isPowerMove)!.choice
  }
}

/** Heals the network, or else cuts off the largest minority. That minority includes a leader, if there is one. */
export const togglePartition: LiveAction = (model, state) =>
  toggleCut(model, state, (minority, others) => linksBetween([minority, others]))

/** Like `togglePartition`, but the minority can still send. */
export const toggleOneWay: LiveAction = (model, state) =>
  toggleCut(model, state, (minority, others) => oneWayLinks({ from: others, to: minority }))

function toggleCut(
  model: Model,
  state: World,
  linksOf: (minority: readonly string[], others: readonly string[]) => readonly string[],
): Choice | string {
  if (isPartitioned(state)) return { kind: 'heal' }
  const { names } = model.cluster
  if (names.length < 2) return 'A partition needs at least two nodes.'
  const order = [...new Set([...leadersOf(model, state).slice(0, 1), ...names])]
  const size = Math.max(1, Math.floor((names.length - 1) / 2))
  return { kind: 'cut', links: linksOf(order.slice(0, size), order.slice(size)) }
}

/**
 * Sends the next request of the protocol's own workload, to a leader if there is one. All requests come from
 * one client, which gives up on its previous request if that is still open.
 */
export const sendRequest: LiveAction = (model, state) => {
  const earlier = requestsIn(state)
  const picture = observerOf(model)?.picture
  if (picture?.request !== undefined)
    try {
      const tiles = Object.entries(tilesIn(model, state)).map(([name, tile]) => [
        name,
        state.nodes[name]!.up ? tile : { ...tile, leads: false },
      ])
      const request = picture.request(earlier.length, Object.fromEntries(tiles))
      return typeof request === 'string' ? request : resolveReceiver(model, state, request, earlier.length)
    } catch (error) {
      return `The request function in picture.ts failed: ${(error as Error).message}`
    }
  const workload = randomRequests(model, model.options.seed, WORKLOAD_MS)
  const request = workload[earlier.length % workload.length]
  if (request === undefined) return `${model.protocol.name} takes no client requests.`
  return { kind: 'request', client: 'client', ...freshRequest(model, state, request.to, request.body) }
}

/** Redirects a request to the leader of its receiver's role, if any, and gives it a payload that is new to the run. */
export function freshRequest(
  model: Model,
  state: World,
  to: string,
  body: Body,
): { readonly to: string; readonly body: Body } {
  const { names, roleOf } = model.cluster
  const alike = requestsIn(state).filter(({ type }) => type === body.type)
  const fields = Object.entries(body).map(([field, value]) => {
    const isName = typeof value === 'string' && names.includes(value)
    return [field, isName ? value : unusedValue(field, value, new Set(alike.map((one) => one[field])))]
  })
  return { to: newestLeader(model, state, roleOf[to]) ?? to, body: Object.fromEntries(fields) as Body }
}

function requestsIn({ clients }: World): Body[] {
  return Object.values(clients).flatMap((operations) => operations.map(({ request }) => request as Body))
}

/** Resolves the receiver of an exercise's `n`th request. */
function resolveReceiver(model: Model, state: World, { to, body }: LiveRequest, n: number): Choice | string {
  const { names, roleOf } = model.cluster
  const all = names.includes(to) ? [to] : names.filter((name) => roleOf[name] === to)
  const running = all.filter((name) => state.nodes[name]!.up)
  const leader = names.includes(to) ? undefined : newestLeader(model, state, to)
  const node = leader ?? running[n % running.length] ?? all[0]
  if (node === undefined) return `This cluster has no ${to} to send a request to.`
  return { kind: 'request', client: 'client', to: node, body: canonicalJson(body) as Body }
}

const WORKLOAD_MS = 5_000

/** The fields that say what a request writes or starts. An `id` isn't one, because resending it is a retry. */
const PAYLOAD = ['value', 'command', 'tx', 'saga', 'order', 'text', 'element', 'item', 'node']

/** Counts up from a payload, as in `x1`, `x2` or `A`, `B`, until it finds one that no request has carried. */
export function unusedValue(field: string, value: Json, used: ReadonlySet<Json | undefined>): Json {
  if (!PAYLOAD.includes(field)) return value
  while (used.has(value)) {
    if (typeof value === 'number') value++
    else if (typeof value !== 'string') break
    else if (/^[A-Y]$/.test(value)) value = String.fromCharCode(value.charCodeAt(0) + 1)
    else value = value.replace(/\d*$/, (digits) => String(Number(digits || 1) + 1))
  }
  return value
}

/** Returns the leader with the highest term among the nodes of a role. A deposed one may not know it yet. */
export function newestLeader(model: Model, state: World, role: string | undefined): string | undefined {
  const termOf = (name: string): number => pictureOf(model, state, name).term ?? 0
  return leadersOf(model, state)
    .filter((name) => model.cluster.roleOf[name] === role)
    .sort((a, b) => termOf(b) - termOf(a))[0]
}
