/**
 * Runs the application's code once for each state of a process and each event, and remembers what it did. The result is
 * a graph of snapshots and edges, which the search then walks without running any code.
 */

import { nameProcess, stripReplacements } from '../../base/app/names.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { estimateBytes } from '../../run/intern.ts'
import { takeOpenedLabels } from '../process/hiddenValues.ts'
import { LiveProcess } from '../process/liveProcess.ts'
import type { ChangedVariable } from '../process/moduleMemory.ts'
import {
  AppProblem,
  type Effects,
  type Input,
  NO_SITE,
  type Operation,
  type ProcessEvent,
  type Program,
  type ReadInput,
} from '../process/program.ts'
import type { Status, Zone } from './status.ts'

/**
 * The state of a process's code between two events, when all of it waits. It holds no copy of the memory, because a
 * suspended function can't be copied: `origin` says how to get there again.
 */
export interface Snapshot {
  /** The process's name, such as `ann~0`. All of its snapshots have the same one. */
  readonly name: string
  readonly slot: string
  /** Equal for snapshots that differ only in the numbers of restarts and of replaced connections. */
  readonly likeness: string
  /** Whether several actors may run here, under `processes: 'one'`. A shared process outlives its actors. */
  readonly isShared: boolean
  /** The calls and timers that it waits for, oldest first. */
  readonly operations: readonly Operation[]
  /** The actors that have started here and not finished. */
  readonly actors: readonly string[]
  /** The top-level variables that differ from those of a fresh process. */
  readonly changes: readonly ChangedVariable[]
  /** Whether it has ever passed the head of a loop, and so may be polling. */
  readonly isLooping: boolean
  /** Identifies its state at the head of a loop, if the event that led here passed one. */
  readonly loopHead: string | null
  /** The step by which it was first reached. Null for a fresh process. */
  readonly origin: Origin | null
  /** The length of its chain of origins. */
  readonly depth: number
  /** The known edges: at 0 those of events that start an actor, and at `i + 1` those that settle operation `i`. */
  readonly edges: readonly EdgeTree[]
  /** Interns its processes, by their statuses and zones. */
  readonly processes: Map<string | number, Process>
}

/** Everything that determines one run of the code. */
export interface Origin {
  readonly from: Snapshot
  readonly event: ProcessEvent
  /** The inputs that the code read while it handled the event, such as the clock, in order. */
  readonly inputs: readonly InputValue[]
}

/** A process as a global state contains it. Equal ones are the same object. */
export interface Process {
  readonly id: number
  readonly snapshot: Snapshot
  /** One for each of the snapshot's `operations`. */
  readonly statuses: readonly Status[]
  readonly zone: Zone
}

/** A transition in which the code handles one event, and runs until all of it is waiting again. */
export interface Edge {
  readonly origin: Origin
  readonly to: Snapshot
  /** For each operation of `to`, its index in the previous snapshot, or -1 if it is new. */
  readonly previousIndexes: readonly number[]
  readonly effects: Effects
}

type InputValue = ReturnType<ReadInput>

/**
 * A decision tree whose leaves are edges. Its first level is keyed by the event. If the code then reads an input, the
 * next level is keyed by that input's value, and so on. So an edge is reused whenever the inputs that it read are equal.
 */
type EdgeTree = Map<InputValue, Edge | { readonly input: Input; readonly subtree: EdgeTree }>

/** The number of live processes to keep. Beyond it, the oldest is dropped, and rebuilt if it is needed again. */
const MAX_LIVE = 200
const EDGE_BYTES = 2500

/** Returns the steps by which a snapshot was first reached from a fresh process. */
export function listHistory(snapshot: Snapshot): Origin[] {
  const history: Origin[] = []
  for (let { origin } = snapshot; origin !== null; origin = origin.from.origin) history.unshift(origin)
  return history
}

function stripConnection(operation: Operation): Operation {
  return operation.kind === 'call'
    ? { ...operation, connection: stripReplacements(operation.connection) }
    : operation
}

export class Snapshots {
  /** An estimate of the memory in use, for the search's limit. */
  bytes = 0
  private readonly interned = new Map<string, Snapshot>()
  /** The live processes that are still at their snapshots. Handling an event uses one up. */
  private readonly live = new Map<Snapshot, LiveProcess>()
  private nextProcessId = 0

  constructor(
    private readonly program: Program,
    private readonly checkName: string,
    /** A script neither looks for cycles nor shares memory, so it saves the time of reading a process's variables. */
    private readonly isScripted = false,
  ) {}

  /** Returns the snapshot of a process that has loaded its modules and done nothing else. */
  getFresh(slot: string, restarts: number, isShared = false): Snapshot {
    const name = nameProcess(slot, restarts)
    let fresh = this.interned.get(name)
    if (fresh === undefined) {
      fresh = {
        name,
        slot,
        likeness: slot,
        isShared,
        operations: [],
        actors: [],
        changes: [],
        isLooping: false,
        loopHead: null,
        origin: null,
        depth: 0,
        edges: [new Map()],
        processes: new Map(),
      }
      this.interned.set(name, fresh)
    }
    return fresh
  }

  /** Returns the same object for the same snapshot, with equal statuses and an equal zone. */
  getProcess(snapshot: Snapshot, statuses: readonly Status[], zone: Zone = null): Process {
    const key = statuses.length === 1 ? statuses[0]! : statuses.join('\n') + (zone ? `\n${zone}` : '')
    let process = snapshot.processes.get(key)
    if (process === undefined) {
      process = { id: this.nextProcessId++, snapshot, statuses, zone }
      snapshot.processes.set(key, process)
      this.bytes += estimateBytes(String(zone ?? ''))
    }
    return process
  }

  /**
   * Returns what the code does with an event, and runs it only if no known edge applies. Either way, `readInput` is
   * called exactly once for each input that the code reads, in order, so it may make choices.
   */
  follow(from: Snapshot, event: ProcessEvent, readInput: ReadInput): Edge {
    let tree = from.edges[event.kind === 'settle' ? event.index + 1 : 0]!
    let key: InputValue =
      event.kind === 'settle'
        ? event.reply + (event.followers ? JSON.stringify(event.followers) : '')
        : Object.values(event).join('\n')
    const inputs: InputValue[] = []
    for (let known = tree.get(key); known !== undefined; known = tree.get(key)) {
      if ('to' in known) return known
      tree = known.subtree
      key = readInput(known.input)
      inputs.push(key)
    }
    // The code first gets the inputs that were read on the way down. Each further one adds a level to the tree.
    let reads = 0
    const edge = this.run({ from, event, inputs }, (input) => {
      if (reads++ < inputs.length) return inputs[reads - 1]!
      const subtree: EdgeTree = new Map()
      tree.set(key, { input, subtree })
      tree = subtree
      key = readInput(input)
      inputs.push(key)
      return key
    })
    tree.set(key, edge)
    return edge
  }

  /** A snapshot that a problem has cut short isn't interned, because it could pass for a sound one. */
  private run(origin: Origin, readInput: ReadInput): Edge {
    const { from, event } = origin
    const live = this.live.get(from) ?? this.rebuild(from)
    this.live.delete(from)
    const before = [...live.loop.pending]
    takeOpenedLabels()
    const effects = live.handleAndWatch(event, readInput)
    effects.openedLabels = takeOpenedLabels()
    const { id, replacements, pending } = live.loop
    const operations = pending.map(({ operation }) => operation)
    const actors = [...live.actors]
    const key = JSON.stringify([from.name, id, replacements, operations, actors])
    this.bytes +=
      EDGE_BYTES + estimateBytes(key + JSON.stringify([event, effects.annotations, effects.finished]))
    let to = this.interned.get(key)
    const isSound = effects.problem === null && effects.openedLabels.length === 0
    if (to === undefined || !isSound) {
      const { loopHead } = effects
      to = {
        ...from,
        likeness: JSON.stringify([id, operations.map(stripConnection), actors]),
        operations,
        actors,
        origin,
        loopHead,
        changes: this.isScripted ? [] : live.listChanges(),
        isLooping: from.isLooping || loopHead !== null,
        depth: from.depth + 1,
        edges: Array.from({ length: operations.length + 1 }, () => new Map()),
        processes: new Map(),
      }
      if (isSound) this.intern(key, to, live)
    }
    return { origin, to, previousIndexes: pending.map((one) => before.indexOf(one)), effects }
  }

  private intern(key: string, snapshot: Snapshot, live: LiveProcess): void {
    this.interned.set(key, snapshot)
    if (snapshot.operations.length > 0) this.live.set(snapshot, live)
    if (this.live.size > MAX_LIVE) this.live.delete(this.live.keys().next().value!)
  }

  /** Replays a snapshot's history in a fresh copy of the modules. Throws an `AppProblem` if that ends elsewhere. */
  rebuild(snapshot: Snapshot): LiveProcess {
    const live = new LiveProcess(this.program, snapshot.name, this.checkName, snapshot.isShared)
    live.loop.tracksLoops = !this.isScripted
    for (const { event, inputs } of listHistory(snapshot)) {
      const left = [...inputs]
      live.handle(event, () => left.shift()!)
    }
    const operations = live.loop.pending.map(({ operation }) => operation)
    if (JSON.stringify(operations) === JSON.stringify(snapshot.operations)) return live
    throw new AppProblem(
      'unsupported',
      sentence`this code did something else when it ran again with the same inputs`,
      operations[0]?.site ?? NO_SITE,
    )
  }
}
