/** Names a move in the terms of the application's code. A name says what is attempted, but not how it turns out. */
import { findChannelSlot, findRootActor, nameChannel } from '../../base/app/names.ts'
import type { RaceCall } from '../../base/app/race.ts'
import { wordDuration } from '../../base/app/wordDuration.ts'
import type { SourceLine } from '../../base/sourceLine.ts'
import { data, type LocalizableText, listed, sentence } from '../../base/text/localizableText.ts'
import { findSender } from '../model/actors.ts'
import type { AppModel } from '../model/appModel.ts'
import type { Process } from '../model/snapshots.ts'
import type { AppState, Move } from '../model/state.ts'
import type { Call, Context, Timer } from '../process/program.ts'
import { describeCall, locateSite } from '../replay/describeCall.ts'

export interface MoveName {
  readonly text: LocalizableText
  /** The request or worker on whose behalf it happens. Null for a move that belongs to none, such as time passing. */
  readonly actor: string | null
  readonly place: SourceLine | null
  readonly call?: RaceCall
}

/** `state` is the one before the move. */
export function nameMove(model: AppModel, state: AppState, move: Move): MoveName {
  if ('exits' in move) return nameCall(model, 'exit', move.process.snapshot.operations[move.index] as Call)
  switch (move.kind) {
    case 'begin':
      return nameGlobal(sentence`the requests begin`)
    case 'afterwards':
      return nameGlobal(sentence`the requests in "afterwards" begin`)
    case 'start':
      if (move.isDated)
        return {
          text: sentence`${move.request} starts ${wordDuration(move.at! - state.now)} later`,
          actor: move.request,
          place: null,
        }
      return { text: sentence`${move.request} starts`, actor: move.request, place: null }
    case 'send':
    case 'receive':
    case 'timeOut':
    case 'resend':
      return nameCall(model, move.kind, move.process.snapshot.operations[move.index] as Call)
    case 'arrive':
      return nameCall(model, move.kind, move.abandoned.calls[0]!)
    case 'close': {
      const actor = findOwner(state, move.abandoned.channel)
      const server = model.app.servers[move.abandoned.server]!.name
      const text = sentence`${server} closes the connection that ${actor} has left`
      return { text, actor: findRootActor(actor), place: null }
    }
    case 'fire':
      return nameTimer(model, move.process.snapshot.operations[move.index] as Timer)
    case 'crash':
      return nameCrash(move.process)
    case 'wait':
      return nameGlobal(sentence`${wordDuration(move.at - state.now)} pass`)
    case 'pause':
      return nameGlobal(sentence`everything pauses for ${wordDuration(move.at - state.now)}`)
    case 'act':
    case 'duplicate':
      return nameAction(model, state, move)
  }
}

/** Returns the actor that uses a connection. Under `processes: 'one'`, the connection's name doesn't reveal it. */
function findOwner({ processes }: AppState, channel: string): string {
  const user = processes
    .flatMap(({ snapshot: { name, operations } }) =>
      operations.filter((call) => call.kind === 'call' && nameChannel(name, call.connection) === channel),
    )
    .at(0)
  return user?.actor ?? findChannelSlot(channel)
}

type CallMove = 'send' | 'receive' | 'timeOut' | 'resend' | 'arrive' | 'continue' | 'lockTimeout' | 'exit'

function nameCall(model: AppModel, kind: CallMove, sent: Call): MoveName {
  const call = describeCall(model.app.servers[sent.server]!, sent)
  const context = locate(model, sent)
  const { actor } = sent
  const text = data(call.text)
  const texts: { readonly [kind in CallMove]: LocalizableText } = {
    send:
      context.place === null
        ? sentence`${actor} runs ${text}`
        : sentence`${actor} runs line ${context.place.line}: ${text}`,
    receive: sentence`${actor} gets the reply to ${text}`,
    continue: sentence`${actor}'s call continues: ${text}`,
    timeOut: sentence`${actor}'s call times out: ${text}`,
    lockTimeout: sentence`${actor}'s wait for a lock times out: ${text}`,
    exit: sentence`${actor}'s connection breaks, and Node exits: ${text}`,
    resend: sentence`${actor} loses the reply, and will resend ${text}`,
    arrive: sentence`${actor}'s abandoned call arrives: ${text}`,
  }
  return { ...context, text: texts[kind], call }
}

function nameTimer(model: AppModel, timer: Timer): MoveName {
  const text =
    timer.kind === 'round'
      ? sentence`${timer.actor} begins another round`
      : sentence`${timer.actor}'s timer of ${wordDuration(timer.ms)} fires`
  return { ...locate(model, timer), text }
}

function nameCrash({ snapshot: { actors, slot, isShared } }: Process): MoveName {
  if (!isShared) return { text: sentence`${slot} crashes`, actor: findRootActor(slot), place: null }
  return nameGlobal(
    actors.length === 0 ? sentence`the server crashes` : sentence`the server of ${listed(actors)} crashes`,
  )
}

function nameAction(
  model: AppModel,
  state: AppState,
  { server, action }: Move & { kind: 'act' | 'duplicate' },
): MoveName {
  const { name } = model.app.servers[server]!
  if (action.kind === 'expire') return nameGlobal(sentence`the key ${action.target} expires`)
  if (action.kind === 'redeliver')
    return nameGlobal(sentence`${name} delivers the message ${action.target} again`)
  const sender = findSender(state.processes, server, action.target)
  if (sender !== null)
    return nameCall(model, action.kind, sender.process.snapshot.operations[sender.index] as Call)
  const actor = findOwner(state, action.target)
  const text =
    action.kind === 'continue'
      ? sentence`${actor}'s abandoned statement continues`
      : sentence`${actor}'s abandoned statement times out`
  return { text, actor: findRootActor(actor), place: null }
}

function locate(model: AppModel, { actor, site }: Context): Omit<MoveName, 'text'> {
  return { actor: findRootActor(actor), place: locateSite(model.app.program, site) }
}

function nameGlobal(text: LocalizableText): MoveName {
  return { text, actor: null, place: null }
}
