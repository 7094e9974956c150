/** Numbers the states of one server, and computes each of its steps once. */
import { INVARIANT_SLOT } from '../../base/app/names.ts'
import { estimateBytes } from '../../run/intern.ts'
import { type ChoiceLabel, type Choose, chooseOrdinary, listOutcomes } from '../choices.ts'
import { type Command, EPOCH, type ServerDeclaration } from '../process/program.ts'
import { decode, type Settlement } from '../process/values.ts'
import type { Action, StepContext, Stepped } from '../simulatedServer.ts'
import type { Backend } from './backends.ts'

/** Equal states of one server are the same object. */
export interface ServerState {
  readonly id: number
  /** The simulated server's own state, or the encoded fields of a `fakeApi`. */
  readonly data: unknown
  /** The channels that hold something here, such as a transaction or a WATCH. An idle one leaves no trace. */
  readonly connections: readonly string[]
  /** Caches `getCommitted`. */
  committed: ServerState | null
  /** Caches `getMoment`. */
  readonly byTime: Map<number, Moment>
}

/** The actions open to a server in one state at one time. All times in this file count from the start of the simulation. */
interface Moment {
  readonly actions: readonly Action[]
  /** The later times at which something expires or falls due, in ascending order. */
  readonly deadlines: readonly number[]
  /** Caches `listOutcomes`. */
  readonly outcomes: Map<ServerInput, readonly ServerOutcome[]>
}

/** One way in which a server may handle an input. */
export interface ServerOutcome {
  readonly to: ServerState
  /** There may be none, if the call must wait, or several, if it has unblocked other channels. */
  readonly replies: readonly { readonly channel: string; readonly reply: Settlement }[]
  readonly unusual: readonly ChoiceLabel[]
  /** The later times at which the step might have gone differently, where `DeadlineFinder` looks first. */
  readonly candidateDeadlines: readonly number[]
}

/** An encoded command from a client, or null if its channel has closed. */
interface Message {
  readonly channel: string
  readonly command: string | null
}

/** Outcomes are cached by the input's identity, so take a message from `getMessage`, and an action from `getMoment`. */
export type ServerInput = Message | Action

/** A state takes about this many times the memory that its abbreviation suggests. */
const ABBREVIATION_FACTOR = 2

export class CachedServer {
  /** An estimate of the memory in use, for the search's limit. */
  bytes = 0
  readonly states = new Map<string, ServerState>()
  private readonly messages = new Map<string, Map<string | null, Message>>()
  private readonly textNumbers = new Map<string, number>()

  constructor(
    readonly declaration: ServerDeclaration,
    public backend: Backend,
    /** Whether every step has only its ordinary outcome. */
    private readonly isScripted = false,
  ) {}

  /** Keeps the states and their ids, but forgets every step, because the new backend may take other ones. */
  replaceBackend(backend: Backend): void {
    this.backend = backend
    // It learns from the statements that fill its tables.
    backend.server.start(EPOCH)
    for (const { byTime } of this.states.values()) byTime.clear()
  }

  intern(data: unknown): ServerState {
    const abbreviation = this.backend.server.abbreviate?.(data, (text) => this.numberText(text))
    const text = typeof data === 'string' ? data : JSON.stringify(abbreviation ?? data)
    let state = this.states.get(text)
    if (state === undefined) {
      const connections = this.backend.server.listConnections(data)
      state = { id: this.states.size, data, connections, committed: null, byTime: new Map() }
      this.states.set(text, state)
      this.bytes += estimateBytes(text) * (abbreviation === undefined ? 1 : ABBREVIATION_FACTOR)
    }
    return state
  }

  /** Returns the state without its open transactions, which is what an invariant sees. */
  getCommitted(state: ServerState): ServerState {
    state.committed ??=
      state.connections.length === 0
        ? state
        : this.intern(this.backend.server.dropConnections(state.data, EPOCH))
    return state.committed
  }

  /** Returns the committed data, in the shape of the server's own `view`. */
  view({ data }: ServerState, now: number): { readonly [name: string]: unknown } {
    return { ...this.backend.server.view(data, EPOCH + now) }
  }

  getMoment({ data, byTime }: ServerState, now: number): Moment {
    let moment = byTime.get(now)
    if (moment === undefined) {
      const { server } = this.backend
      const deadlines = server.listDeadlines(data, EPOCH + now).map((time) => time - EPOCH)
      moment = { actions: server.listActions(data, EPOCH + now), deadlines, outcomes: new Map() }
      byTime.set(now, moment)
      this.bytes += estimateBytes('')
    }
    return moment
  }

  getMessage(channel: string, command: string | null): Message {
    const byCommand = this.messages.get(channel) ?? this.messages.set(channel, new Map()).get(channel)!
    return byCommand.get(command) ?? byCommand.set(command, { channel, command }).get(command)!
  }

  /** Returns every distinct outcome of the server's choices, the ordinary one first. It may throw a `Refusal`. */
  listOutcomes(state: ServerState, now: number, input: ServerInput): readonly ServerOutcome[] {
    const { outcomes } = this.getMoment(state, now)
    return outcomes.get(input) ?? outcomes.set(input, this.compute(state, now, input)).get(input)!
  }

  private numberText(text: string): number {
    const { textNumbers } = this
    return textNumbers.get(text) ?? textNumbers.set(text, textNumbers.size).get(text)!
  }

  private compute({ data }: ServerState, now: number, input: ServerInput): ServerOutcome[] {
    const { server, translate, settle } = this.backend
    const command = 'command' in input && input.command !== null ? decode<Command>(input.command) : undefined
    // An invariant has the server to itself, and gets only the ordinary outcome.
    const isAlone = 'channel' in input && input.channel.startsWith(INVARIANT_SLOT)
    const run = (choose: Choose): Stepped<unknown, unknown> => {
      const isOrdinary = isAlone || this.isScripted
      const context: StepContext = { now: EPOCH + now, choose: isOrdinary ? chooseOrdinary : choose, isAlone }
      if ('target' in input) return server.act(data, input, context)
      if (command === undefined) return server.disconnect(data, input.channel, context)
      let stepped: Stepped<unknown, unknown> = { state: data, replies: [] }
      for (const part of translate(command))
        stepped = server.step(stepped.state, input.channel, part, context)
      return stepped
    }
    return listOutcomes(run).map(({ result: { state, replies, deadlines = [] }, unusual }) => {
      const settled = replies.map((reply) => ({ channel: reply.to, reply: settle(reply as never, command) }))
      this.bytes += estimateBytes(settled[0]?.reply ?? '')
      return {
        to: this.intern(state),
        replies: settled,
        unusual,
        candidateDeadlines: deadlines.map((time) => time - EPOCH),
      }
    })
  }
}
