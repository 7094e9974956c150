/** Numbers the states of one server, and computes each of its steps once. */
import { INVARIANT_SLOT } from '../../base/app/names.ts'
import { estimateBytes } from '../../run/intern.ts'
import { type ChoiceLabel, type Choose, chooseOrdinary, listOutcomes } from '../choices.ts'
import { type Command, EPOCH, type ServerDeclaration } from '../process/program.ts'
import { decode, type Settlement } from '../process/values.ts'
import type { Action, StepContext, Stepped } from '../simulatedServer.ts'
import type { Backend } from './backends.ts'

export interface ServerState {
  readonly id: number
  readonly data: unknown
  readonly connections: readonly string[]
  committed: ServerState | null
  readonly byTime: Map<number, Moment>
}

/** A state at one time, counted from the start of the simulation. */
interface Moment {
  readonly actions: readonly Action[]
  readonly deadlines: readonly number[]
  readonly outcomes: Map<ServerInput, readonly ServerOutcome[]>
}

export interface ServerOutcome {
  readonly to: ServerState
  readonly replies: readonly { readonly channel: string; readonly reply: Settlement }[]
  readonly unusual: readonly ChoiceLabel[]
  /** The later times at which the step might have gone differently. */
  readonly hints: readonly number[]
}

/** A channel is a connection's name at the server. Without a command, it closes. */
interface Message {
  readonly channel: string
  readonly command: string | null
}

/** Equal inputs are the same object. */
export type ServerInput = Message | Action

export class CachedServer {
  bytes = 0
  readonly states = new Map<string, ServerState>()
  private readonly messages = new Map<string, Map<string | null, Message>>()

  constructor(
    readonly declaration: ServerDeclaration,
    public backend: Backend,
  ) {}

  replaceBackend(backend: Backend): void {
    this.backend = backend
    for (const { byTime } of this.states.values()) byTime.clear()
  }

  intern(data: unknown): ServerState {
    const text = typeof data === 'string' ? data : JSON.stringify(data)
    let state = this.states.get(text)
    if (state === undefined) {
      const connections = this.backend.server.listConnections(data)
      state = { id: this.states.size, data, connections, committed: null, byTime: new Map() }
      this.states.set(text, state)
      this.bytes += estimateBytes(text)
    }
    return state
  }

  getCommitted(state: ServerState): ServerState {
    state.committed ??=
      state.connections.length === 0
        ? state
        : this.intern(this.backend.server.dropConnections(state.data, EPOCH))
    return state.committed
  }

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

  listOutcomes(state: ServerState, now: number, input: ServerInput): readonly ServerOutcome[] {
    const { outcomes } = this.getMoment(state, now)
    return outcomes.get(input) ?? outcomes.set(input, this.compute(state, now, input)).get(input)!
  }

  private compute({ data }: ServerState, now: number, input: ServerInput): ServerOutcome[] {
    const { server, translate, settle } = this.backend
    const command = 'command' in input && input.command !== null ? decode<Command>(input.command) : undefined
    const isAlone = 'channel' in input && input.channel.startsWith(INVARIANT_SLOT)
    const run = (choose: Choose): Stepped<unknown, unknown> => {
      const context: StepContext = { now: EPOCH + now, choose: isAlone ? chooseOrdinary : choose, isAlone }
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
        hints: deadlines.map((time) => time - EPOCH),
      }
    })
  }
}
