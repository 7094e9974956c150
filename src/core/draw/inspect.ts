/** Builds the record of one step of a trace, which crosses from a run, or from a learner's process, to the screens. */

import { byText, sameCanonical } from '../base/canonical.ts'
import type { Operation } from '../base/operation.ts'
import type { Marking } from '../base/text/localizableText.ts'
import { withoutHiddenFields } from '../node/hiddenField.ts'
import { evaluateProperties, type Now } from '../run/explore/evaluateProperties.ts'
import { bodyText } from '../world/choice.ts'
import {
  type ClusterDetails,
  clusterAt,
  type MessageDetails,
  messageDetails,
  type States,
} from '../world/clusterDetails.ts'
import type { Disk } from '../world/disk.ts'
import type { StepRecord } from '../world/draft.ts'
import { choiceSentence, choiceText } from '../world/stepWording.ts'
import { localUs, type World } from '../world/world.ts'
import { brief, type Change, diffFacts, factOf, memoryFacts, type StateFact } from './state.ts'

/**
 * The maximum number of states to search when evaluating the properties at one step. The limit keeps the
 * debugger responsive.
 */
export const LOOK_AHEAD = 1_000

/** A fact about a node, and how the last step changed that fact. */
export interface NodeFact extends StateFact {
  readonly node: string
  readonly change: Change
}

/** Logic reads the typed half, `ClusterDetails`, from which `possibleMoves` also lists the moves. */
export interface StepDetails extends ClusterDetails, StepText {
  readonly wire: readonly (MessageDetails & MessageText)[]
  /** The message that the step delivered, lost or tampered with, as it was before the step. Otherwise null. */
  readonly handled: MessageDetails | null
}

/** The half of `StepDetails` that is only displayed, including what the step changed. It is released as `Sight`. */
export interface StepText {
  readonly timeUs: number
  /** A description of the last step, or an empty string in the initial state. */
  readonly says: string
  readonly marking?: Marking | undefined
  /** Each node's in-memory state, timers and up/down status. */
  readonly memory: readonly NodeFact[]
  /** One entry per key and log record. `safe` means that the entry would survive a power failure. */
  readonly disk: readonly (NodeFact & { readonly safe: boolean })[]
  readonly wire: readonly MessageText[]
  /** The links cut by a partition, as `from>to` strings. */
  readonly cut: readonly string[]
  /**
   * Each node's local time in microseconds, and its clock rate relative to real time. The rate is null if the
   * clock doesn't drift.
   */
  readonly clocks: readonly { readonly node: string; readonly us: number; readonly rate: string | null }[]
  readonly clients: readonly {
    readonly client: string
    readonly to: string
    readonly asked: string
    readonly outcome: Operation['outcome']
    readonly answer: string
    readonly change: Change
  }[]
  readonly properties: readonly Now[]
  /** The messages that nodes logged during the last step. */
  readonly logs: StepRecord['logs']
}

interface MessageText {
  readonly from: string
  readonly to: string
  readonly type: string
  readonly text: string
  readonly dueUs: number
  readonly isNew: boolean
  /** Whether the message's link is currently cut by a partition. */
  readonly isCut: boolean
}

/** Returns the details after `at` steps of a run. `step` is the last of them, or null if there is none. */
export function stepDetails(
  run: States,
  at: number,
  step: StepRecord | null,
  lookAhead = LOOK_AHEAD,
): StepDetails {
  const { model, worlds } = run
  const state = worlds[at]!
  const before = worlds[at - 1] ?? null
  const cluster = clusterAt(run, at)
  const { names } = model.cluster
  const changed = (factsIn: (state: World, node: string) => readonly StateFact[]): NodeFact[] =>
    names.flatMap((node) =>
      diffFacts(factsIn(state, node), before === null ? null : factsIn(before, node)).map((fact) => ({
        ...fact,
        node,
      })),
    )
  const previousIds = new Set(before?.wire.map((envelope) => envelope.id))
  const unsafe = new Map(names.map((node) => [node, unsafeFacts(state.nodes[node]!.disk)]))
  return {
    ...cluster,
    handled: step?.envelope ? messageDetails(run, Math.max(0, at - 1), step.envelope) : null,
    timeUs: state.timeUs,
    says: saysOf(step),
    ...(step && { marking: choiceSentence(step.choice).marking }),
    memory: changed(({ nodes }, node) => memoryFacts(model, node, nodes[node]!)),
    disk: changed(({ nodes }, node) => diskFacts(nodes[node]!.disk)).map((fact) => ({
      ...fact,
      safe: fact.change === '-' || !unsafe.get(fact.node)!.has(fact.name),
    })),
    wire: cluster.wire.map((message) => ({
      ...message,
      type: message.body.type,
      text: bodyText(message.body),
      isNew: before !== null && !previousIds.has(message.id),
      isCut: message.fate === 'cut',
    })),
    clocks: names.map((node) => {
      const { clock } = state.nodes[node]!
      const [up, down] = clock.rate
      return { node, us: localUs(clock, state.timeUs), rate: up === down ? null : `${up}/${down}` }
    }),
    clients: clientsOf(state, before),
    properties: evaluateProperties(model, state, lookAhead),
    logs: step?.logs ?? [],
  }
}

/** Returns exactly the fields of the released format, which `--json` prints. */
export function stepText(details: StepDetails): StepText {
  const { timeUs, says, marking, memory, disk, wire, cut, clocks, clients, properties, logs } = details
  return {
    timeUs,
    says,
    ...('marking' in details && { marking }),
    memory: memory.map(({ about: _, ...fact }) => fact),
    disk,
    wire: wire.map(({ from, to, type, text, dueUs, isNew, isCut }) => ({
      from,
      to,
      type,
      text,
      dueUs,
      isNew,
      isCut,
    })),
    cut,
    clocks,
    clients,
    properties,
    logs,
  }
}

/** The explanation shown in place of a verdict when a replay stops early. */
export const CUT_SHORT = 'the replay stopped early'

/**
 * Returns a copy of the details in which passing properties are marked as undecided. Use this for the state
 * where a replay stopped early.
 */
export function withoutPasses(details: StepDetails): StepDetails {
  const properties = details.properties.map(
    (now): Now => (now.kind === 'holds' ? { ...now, kind: 'open', why: CUT_SHORT } : now),
  )
  return { ...details, properties }
}

/** Returns a description of the step, or an empty string if `step` is null. */
export function saysOf(step: StepRecord | null): string {
  return step === null ? '' : choiceText(step.choice)
}

/**
 * Returns one fact per key and one per log record. A record is named after its log and its 1-based position,
 * such as `log 2`.
 */
function diskFacts({ current }: Disk): StateFact[] {
  const keys = Object.entries(withoutHiddenFields(current.keys)).map(([name, value]) => factOf(name, value))
  const records = Object.entries(current.logs).flatMap(([log, list]) =>
    list.map((record, i) => ({ name: recordName(log, i), text: brief(record) })),
  )
  return [...keys, ...records]
}

function recordName(log: string, index: number): string {
  return `${log} ${index + 1}`
}

/** Returns the names of the disk facts that a power failure could change. */
function unsafeFacts({ current, survivors }: Disk): ReadonlySet<string> {
  const unsafe = new Set<string>()
  for (const [log, records] of Object.entries(current.logs))
    for (const [i, record] of records.entries())
      if (!survivors.every((image) => sameCanonical(image.logs[log]?.[i], record)))
        unsafe.add(recordName(log, i))
  for (const [key, value] of Object.entries(current.keys))
    if (!survivors.every((image) => sameCanonical(image.keys[key], value))) unsafe.add(key)
  return unsafe
}

/**
 * Lists the client operations in approximate invocation order. They are sorted by how many operations
 * preceded their invocation, and then by client name.
 */
function clientsOf(state: World, before: World | null): StepText['clients'] {
  const asked = Object.values(state.clients).flat()
  const order = ({ after, n }: Operation) => Object.values(after).reduce((sum, m) => sum + m, n)
  return asked
    .toSorted((a, b) => order(a) - order(b) || byText(a.client, b.client))
    .map((operation) => {
      const old = before?.clients[operation.client]?.find((one) => one.n === operation.n)
      const isSame = old?.outcome === operation.outcome
      return {
        client: operation.client,
        to: operation.to,
        asked: bodyText(operation.request as never),
        outcome: operation.outcome,
        answer: operation.answer === null ? '' : bodyText(operation.answer as never),
        change: before === null || isSame ? ' ' : old === undefined ? '+' : '~',
      }
    })
}
