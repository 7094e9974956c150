/**
 * Splitbrain finds the schedule that breaks your protocol.
 *
 * You write what a node does with each message, and what must never happen. `explore` then tries every order of
 * messages and timers, with as many crashes, losses and pauses as you allow, and prints the shortest story of what went
 * wrong. This lock server keeps the holder in memory, and one crash is enough:
 *
 * ```ts
 * import { defineNode, defineProtocol, explore, makeModel, property, verdictView, viewText } from 'splitbrain'
 *
 * const server = defineNode<{ holder: string | null }, { type: 'lock' }>({
 *   start: () => ({ holder: null }),
 *   on: {
 *     lock(state, request, ctx) {
 *       if (state.holder !== null) return ctx.refuse()
 *       state.holder = request.from
 *       ctx.output({ type: 'locked', by: request.from })
 *       ctx.reply(request, { type: 'lock_ok' })
 *     },
 *   },
 * })
 *
 * const oneHolder = property<readonly string[]>({
 *   name: 'OneHolder',
 *   says: 'at most one client holds the lock',
 *   first: [],
 *   see: (holders, seen) => (seen.kind === 'output' ? [...holders, String(seen.body['by'])] : holders),
 *   judge: { kind: 'always', broken: (holders) => (holders.length > 1 ? holders.join(' and ') : null) },
 * })
 *
 * const lock = [{ to: 'server', body: { type: 'lock' } }]
 * const model = makeModel(
 *   defineProtocol({ name: 'lock', cluster: ['server'], roles: () => ({ server }), properties: [oneHolder] }),
 *   { clients: { ann: lock, bob: lock } },
 * )
 * const [verdict] = explore(model, { budgets: { crashes: 1 } }).verdicts
 * console.log(viewText(verdictView(verdict!, { model })))
 * // OneHolder  broken in 3 steps
 * // ann and bob
 * //
 * //           ann             bob             server
 * //      1    ●──lock─────────┼──────────────▶│
 * //           │               │               ✓ locked by=ann
 * //           │               │               ✗ crash
 * //      2    │               │               ↻ restart
 * //      3    │               ●──lock────────▶│
 * //           │               │               ✓ locked by=bob
 * ```
 *
 * Read on at `defineNode`, `defineProtocol` and `property`, which say what to write; at `explore`, `simulate` and `fuzz`,
 * which run it; and at `linearizable`, which judges what the clients of any system saw. To test with Vitest, see
 * `splitbrain/checks`.
 */

// What a node is.

export { type Json, type Value, ValueProblem } from './base/canonical.ts'
export {
  type Body,
  type Context,
  defineNode,
  type Event,
  type Message,
  type NodeDefinition,
  type NodeDisk,
  type OperationId,
} from './node/node.ts'

// What a protocol is, and what it promises.

export type {
  Flaw,
  Model,
  ModelInput,
  Protocol,
  ProtocolDefinition,
  RulesOf,
  Situation,
} from './world/model.ts'
export {
  type AnyProperty,
  type Obligation,
  type Observation,
  type Property,
  property,
} from './world/property.ts'
export { defineProtocol, makeModel, requestBody, variant } from './world/protocol.ts'

// Protocols from the literature, and properties that fit your own protocol if it announces the same outputs.

export { atomicCommit } from './protocols/commit/atomicCommit.ts'
export { protocols } from './protocols/index.ts'
export {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from './protocols/raft/raftProperties.ts'
export { linearizableRegister } from './protocols/shared/clients.ts'
export { consensus } from './protocols/shared/consensus.ts'
export { effectOnce } from './protocols/shared/effectOnce.ts'

// Every schedule, random schedules, and one schedule again.

export { type Bound, boundText, type Verdict } from './base/verdict.ts'
export { type Exploration, type ExploreOptions, explore } from './run/explore/explore.ts'
export { type Finding, type Fuzzed, type FuzzOptions, fuzz } from './run/fuzz/fuzz.ts'
export { type ShrinkOptions, type Shrunk, shrink } from './run/fuzz/shrink.ts'
export type { SwarmLimits } from './run/fuzz/swarm.ts'
export { type Replayed, replay } from './run/replay.ts'
export type { FaultPlan } from './run/simulate/faultPlan.ts'
export { simulate } from './run/simulate/simulate.ts'
export type { SimulateOptions, Simulation } from './run/simulate/simulator.ts'
export type { Budgets } from './world/budgets.ts'

// One step after the other, by hand.

export { apply, begin } from './world/apply.ts'
export { type Choice, choiceText } from './world/choice.ts'
export { choices } from './world/choices.ts'
export type { StepRecord } from './world/draft.ts'
export { enter, Walk } from './world/situation.ts'
export type { World } from './world/world.ts'

// What clients saw, in these runs or in a real system.

export { type History, type HistoryOperation, HistoryProblem } from './history/history.ts'
export { linearizable } from './history/linearizable.ts'
export {
  casRegister,
  counter,
  growSet,
  keyValue,
  queue,
  register,
  type SequentialModel,
} from './history/models.ts'
export { historyOfClients, historyOfEvents } from './history/read.ts'
export { sequential } from './history/sequential.ts'
export { monotonicReads, monotonicWrites, readYourWrites, writesFollowReads } from './history/sessions.ts'
export type { HistoryVerdict } from './history/verdict.ts'

// As text.

export type { View } from './base/view.ts'
export { type TextOptions, viewText } from './draw/text.ts'
export { timelineOf } from './draw/timeline.ts'
export { verdictView } from './draw/verdict.ts'

// Names of the first version, which keep working.

export * from './released.ts'
