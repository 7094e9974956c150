/** Runs the application's code once for each state of a process and each event, and remembers what it did. */
import { nameProcess } from '../../base/app/names.ts'
import { sentence } from '../../base/localizableText.ts'
import { estimateBytes } from '../../run/intern.ts'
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
import type { Settlement } from '../process/values.ts'

/** The state of a process between two events. */
export interface Snapshot {
  /** Its slot, which is an actor or a shared server, followed by `~` and the number of earlier processes there. */
  readonly name: string
  readonly slot: string
  readonly isShared: boolean
  readonly operations: readonly Operation[]
  readonly actors: readonly string[]
  readonly changes: readonly ChangedVariable[]
  /** Whether it has ever passed the head of a loop, and the state at one that it has just passed. */
  readonly isLooping: boolean
  readonly loopHead: string | null
  /** One way to rebuild it, and the number of events that this takes. */
  readonly origin: {
    readonly from: Snapshot
    readonly event: ProcessEvent
    readonly inputs: readonly InputValue[]
  } | null
  readonly depth: number
  /** What follows a start, and what follows the reply to each operation. */
  readonly branches: readonly Branches[]
  readonly variants: Map<Status, Process>
}

/** The time at which a timer is due, or how far a call has got. `@` precedes the actor that is serving it. */
export type Status = number | 'unsent' | 'sent' | typeof FROZEN | `@${string}` | Settlement

/** A snapshot, with the status of each of its operations. */
export interface Process {
  readonly id: number
  readonly snapshot: Snapshot
  readonly statuses: readonly Status[]
}

/** A call that will get no reply, and a timer that won't fire. */
export const FROZEN = 'frozen'

export interface Edge {
  readonly to: Snapshot
  /** For each operation of `to`, its earlier index, or -1 if it is new. */
  readonly kept: readonly number[]
  readonly effects: Effects
}

type InputValue = ReturnType<ReadInput>
/** A decision tree, which branches wherever the code has read an input. */
type Branches = Map<InputValue, Edge | { readonly input: Input; readonly branches: Branches }>

const MAX_LIVE = 200
const EDGE_BYTES = 2500

export class Snapshots {
  bytes = 0
  readonly byId = new Map<string, Snapshot>()
  private readonly live = new Map<Snapshot, LiveProcess>()
  private processes = 0

  constructor(
    private readonly program: Program,
    private readonly checkName: string,
  ) {}

  /** Returns a process that has loaded its modules and done nothing else. */
  getFresh(slot: string, restarts: number, isShared = false): Snapshot {
    const name = nameProcess(slot, restarts)
    if (!this.byId.has(name))
      this.byId.set(name, {
        name,
        slot,
        isShared,
        operations: [],
        actors: [],
        changes: [],
        isLooping: false,
        loopHead: null,
        origin: null,
        depth: 0,
        branches: [new Map()],
        variants: new Map(),
      })
    return this.byId.get(name)!
  }

  getProcess(snapshot: Snapshot, statuses: readonly Status[]): Process {
    const key = statuses.length === 1 ? statuses[0]! : (statuses.join('\n') as Status)
    let process = snapshot.variants.get(key)
    if (process === undefined) {
      process = { id: this.processes++, snapshot, statuses }
      snapshot.variants.set(key, process)
      this.bytes += estimateBytes('')
    }
    return process
  }

  follow(from: Snapshot, event: ProcessEvent, readInput: ReadInput): Edge {
    let branches = from.branches[event.kind === 'settle' ? event.index + 1 : 0]!
    let key: InputValue = event.kind === 'settle' ? event.reply : Object.values(event).join('\n')
    const inputs: InputValue[] = []
    for (let known = branches.get(key); known !== undefined; known = branches.get(key)) {
      if ('to' in known) return known
      branches = known.branches
      key = readInput(known.input)
      inputs.push(key)
    }
    let reads = 0
    const edge = this.run({ from, event, inputs }, (input) => {
      if (reads++ < inputs.length) return inputs[reads - 1]!
      const fork = { input, branches: new Map() }
      branches.set(key, fork)
      branches = fork.branches
      key = readInput(input)
      inputs.push(key)
      return key
    })
    branches.set(key, edge)
    return edge
  }

  private run(origin: NonNullable<Snapshot['origin']>, readInput: ReadInput): Edge {
    const { from, event } = origin
    const live = this.live.get(from) ?? this.rebuild(from)
    this.live.delete(from)
    const before = [...live.loop.pending]
    const effects = live.handle(event, readInput)
    const { id, pending } = live.loop
    const operations = pending.map(({ operation }) => operation)
    const actors = [...live.actors]
    const key = JSON.stringify([id, operations, actors])
    this.bytes +=
      EDGE_BYTES + estimateBytes(key + JSON.stringify([event, effects.annotations, effects.finished]))
    let to = this.byId.get(key)
    if (to === undefined || effects.problem !== null) {
      const { loopHead } = effects
      to = {
        ...from,
        operations,
        actors,
        origin,
        loopHead,
        changes: live.listChanges(),
        isLooping: from.isLooping || loopHead !== null,
        depth: from.depth + 1,
        branches: Array.from({ length: operations.length + 1 }, () => new Map()),
        variants: new Map(),
      }
      if (effects.problem === null) this.keep(key, to, live)
    }
    return { to, kept: pending.map((one) => before.indexOf(one)), effects }
  }

  private keep(key: string, snapshot: Snapshot, live: LiveProcess): void {
    this.byId.set(key, snapshot)
    if (snapshot.operations.length > 0) this.live.set(snapshot, live)
    if (this.live.size > MAX_LIVE) this.live.delete(this.live.keys().next().value!)
  }

  private rebuild(snapshot: Snapshot): LiveProcess {
    const history: NonNullable<Snapshot['origin']>[] = []
    for (let { origin } = snapshot; origin !== null; origin = origin.from.origin) history.unshift(origin)
    const live = new LiveProcess(this.program, snapshot.name, this.checkName, snapshot.isShared)
    for (const { event, inputs } of history) {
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
