/**
 * Conformance for tasks that leave the messages between nodes to the learner. No model can stand in for such
 * a peer, so every node runs the answer, and the monitor judges what clients can observe.
 */
import {
  answer,
  type Body,
  byHand,
  conforming,
  type DriverResult,
  defineNode,
  defineProtocol,
  type Label,
  type Move,
  makeModel,
  move,
  type Random,
  type ScriptedRun,
  type TaskRule,
} from 'splitbrain/checks'
import { type Blame, DrivenCluster, type Fate, peekable, type Step } from './drivenCluster.ts'

type Moves = { readonly [name: string]: Move }
type StepCall = { type: 'step'; mayInterrupt: boolean }
type Request = (node: string, random: Random) => void

export interface ClusterSpecification {
  /** The name under which the answer exports its node. */
  readonly node: string
  readonly rules: { readonly [name: string]: TaskRule }
  /** The node names of each cluster to try, simplest first. */
  readonly clusters: readonly (readonly string[])[]
  /** The faults that the moves inject, for the reported bound. */
  readonly faults: readonly string[]
  /** The total number of handler calls in all runs. */
  readonly calls: number
  /** Creates the moves and the monitor of one run. A move may be interrupted before any `request` or `wait`. */
  setup(cluster: DrivenCluster, random: Random): { readonly moves: Moves; observe(step: Step): void }
}

/** `conforming` measures its budgets in calls of a single node, so this node is called for every step. */
const stepCounter = defineNode<object, StepCall>({ start: () => ({}), on: { step() {} } })
/** A step of a cluster costs several times as much as a call of a single node. */
const CALLS_PER_STEP = 3
const DAY_US = 86_400e6

/**
 * Uses `conforming` to generate and shrink runs of a whole cluster, and reports a failure with the cluster's
 * own trace: `expect(conformingCluster(spec, protocol().label)).toHold()`.
 */
export function conformingCluster(spec: ClusterSpecification, label?: (body: Body) => Label): DriverResult {
  const node = peekable(answer(spec.node)[spec.node]!)
  const protocol = defineProtocol({
    name: 'conforming-cluster',
    cluster: [...spec.clusters[0]!],
    roles: () => ({ [spec.node]: node }),
    ...(label && { label }),
    properties: [],
  })
  const models = spec.clusters.map((names) => makeModel(protocol, { names }))
  // A replay token finds its model when a run starts on that model.
  for (const model of models) byHand(model)
  /** The shortest run for each description of a violation. */
  const failedRuns = new Map<string, { readonly run: ScriptedRun; readonly blame: Blame }>()

  const { model, verdicts, failure } = conforming<StepCall, never, never>({
    node: () => stepCounter,
    rules: spec.rules,
    sends: {},
    outputs: {},
    crashes: false,
    duplicates: false,
    waitsMs: [],
    restMs: 0,
    calls: spec.calls * CALLS_PER_STEP,
    setup(trial, random) {
      const must = (holds: boolean, rule: TaskRule, describe: () => string, blame: Blame): void => {
        const happened = holds ? '' : describe()
        const shortest = failedRuns.get(happened)?.run.trace.length ?? Number.POSITIVE_INFINITY
        if (!holds && cluster.run.trace.length < shortest)
          failedRuns.set(happened, { run: cluster.run, blame })
        trial.must(holds, rule, happened)
      }
      const countStep = (mayInterrupt = false): void => {
        for (let i = 0; i < CALLS_PER_STEP; i++)
          trial.deliver('cluster', { type: 'step', mayInterrupt: mayInterrupt && i === 0 })
      }
      const cluster: DrivenCluster = new DrivenCluster(random.choose(models), { must, countStep }, random)
      const { moves, observe } = spec.setup(cluster, random)
      cluster.observe = observe
      let hasBegun = false
      const driven = ({ weight, options, play }: Move): Move =>
        move(weight, options, (option, random) => {
          cluster.random = random
          if (!hasBegun) cluster.begin()
          hasBegun = true
          play(option, random)
        })
      return {
        identity: { self: 'counter', peers: ['cluster'], config: {} },
        moves: Object.fromEntries(Object.entries(moves).map(([name, one]) => [name, driven(one)])),
        mayInterrupt: (_, body) => body.mayInterrupt,
      }
    },
  })

  const { run, blame } = (failure && failedRuns.get(failure.happened)) ?? {}
  return {
    model: run?.model ?? model,
    verdicts: verdicts.map((verdict) => ({
      ...verdict,
      ...(run && { trace: run.trace }),
      bound: { ...verdict.bound, budgets: spec.faults },
    })),
    ...(failure && {
      failure: run ? { ...failure, ...blame, story: { model: run.model, trace: run.trace } } : failure,
    }),
  }
}

/**
 * Returns the moves of a network that loses, duplicates and reorders messages, and of nodes that crash.
 * `updates` and `read` each send one kind of client request to a node.
 */
export function faultMoves(cluster: DrivenCluster, updates: readonly Request[], read: Request): Moves {
  const { names } = cluster
  const waitWith = (fate: (from: string, to: string) => Fate, ms: number): void => {
    cluster.fate = ({ from, to }) => fate(from, to)
    cluster.wait(ms)
  }
  return {
    meet: move(2, (random) => {
      const pair = random.sample(names, 2)
      waitWith(
        (from, to) => (pair.includes(from) && pair.includes(to) ? 1 : 'lost'),
        random.choose([450, 1010]),
      )
    }),
    lossy: move(1.5, (random) => {
      const fates: readonly Fate[] = [1, 'late', 'late', 'lost', 150]
      waitWith(() => cluster.random.choose(fates), random.choose([100, 450, 450, 1010]))
    }),
    late: move(
      4,
      () => cluster.late.map((_, i) => i),
      (i, random) => cluster.deliverLate(cluster.late[i]!, random.chance(0.5)),
    ),
    // An update reaches a node while a message to that node is in flight.
    overtake: move(1, (random) => {
      const node = random.choose(names)
      waitWith((_, to) => (to === node ? 'late' : 1), 700)
      random.choose(updates)(node, random)
      for (const packet of cluster.late.filter(({ to }) => to === node)) cluster.deliverLate(packet, false)
    }),
    // A steady stream of requests must not postpone the node's own messages.
    busy: move(0.7, (random) => {
      const [node, request] = [random.choose(names), random.choose([...updates, read])]
      for (let i = 0; i < 5; i++) {
        request(node, random)
        waitWith(() => 'lost', 210)
      }
    }),
    // Neither must a steady stream of messages from a peer.
    echo: move(
      0.5,
      () => cluster.late.map((_, i) => i),
      (i) => {
        for (let n = 0; n < 5; n++) {
          cluster.deliverLate(cluster.late[i]!, true)
          waitWith(() => 'lost', 210)
        }
      },
    ),
    // A long silence takes many steps, so only the smallest clusters get one.
    idle: move(
      0.6,
      () => (names.length === 2 ? [9000] : []),
      (ms, random) => {
        const fate = random.choose([1, 'lost'] as const)
        waitWith(() => fate, ms)
      },
    ),
    // Much cheaper than waiting, and enough to expire anything that an answer discards by age.
    nextDay: move(0.5, () => {
      for (const node of names) cluster.take({ kind: 'clock', node, stepUs: DAY_US, rate: null })
    }),
    crash: move(2, (random) => cluster.crash(random.choose(names))),
    crashAfterUpdate: move(2, (random) => {
      const node = random.choose(names)
      random.choose(updates)(node, random)
      cluster.crash(node)
    }),
    crashInUpdate: move(3, (random) => {
      const node = random.choose(names)
      cluster.fate = () => 1
      cluster.nextCrash = { node, after: random.choose([1, 1, 2, 2, 3, 4]) }
      random.choose(updates)(node, random)
      cluster.wait(1)
      if (random.chance(0.5)) random.choose(updates)(node, random)
    }),
    crashLater: move(1, (random) => {
      cluster.nextCrash = { node: random.choose(names), after: random.integer(0, 4) }
    }),
  }
}
