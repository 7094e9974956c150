/** Translates a call of a verb into the scenario commands that send its request and wait for the reply. */
import { canonicalText } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { applyNextDue } from '../../run/due.ts'
import type { StepRecord } from '../../world/draft.ts'
import { awaitedAt } from '../awaitable.ts'
import { ScenarioProblem } from '../problem.ts'
import type { Run, Session } from '../session.ts'
import { listEffects } from './causes.ts'
import { changeSettings } from './changeSettings.ts'
import { planElection } from './nodeNames.ts'
import type { Call } from './parseCall.ts'
import { chooseDefault, chooseReceiver, listReceivers, writeValue } from './verbs.ts'

/** The time that passes when a request gets no reply. */
const STALL_MS = 1000
/** How far we look for a reply. It may take the end of a lease, or a view change. */
const LOOKAHEAD = { ms: 30_000, steps: 1000 }

export interface CallPlan {
  readonly commands: readonly string[]
  /** The setting with which the cluster is started again, so that only clients make this request. */
  readonly setting: string | null
  /** False if the request gets no reply even in a run without faults. */
  readonly expectsReply: boolean
}

/** A stretch of a run that begins with the step which sends a request. */
interface Future extends Pick<Run, 'worlds' | 'moments'> {
  readonly isAnswered: boolean
}

/** Finds the commands on a copy of the session. Throws `ScenarioProblem` if the request can't be sent. */
export function planCall(session: Session, call: Call): CallPlan {
  const copy = session.copy()
  const setting = findOwnRequestSetting(copy.current, call)
  const restart = setting === null ? [] : changeSettings(copy, [setting]).commands!
  const commands = [...restart, ...sendRequest(copy, call)]
  if (call.isSendOnly) return { commands, setting, expectsReply: true }

  const future = lookForReply(copy.current)
  const expectsReply = future.isAnswered || isAnsweredWithoutFaults(session, call)
  const wait = future.isAnswered ? planWait(copy.current, future.moments) : [planStall(future, expectsReply)]
  return { commands: [...commands, ...wait], setting, expectsReply }
}

/** If no reply is to be expected, time passes only until the request's last message has arrived. */
function planStall(future: Future, expectsReply: boolean): string {
  const { moments } = future
  const effects = listEffects(future, 0)
  const isLost = effects[1]?.choice.kind === 'drop'
  const measure = (step: StepRecord): number => Math.ceil((step.timeUs - moments[0]!.timeUs) / 1000)
  const isCutShort = moments.length === LOOKAHEAD.steps
  const ms =
    !expectsReply || isLost ? measure(effects.at(-1)!) : isCutShort ? measure(moments.at(-1)!) : STALL_MS
  return `run ${Math.max(1, Math.min(STALL_MS, ms))}ms`
}

/**
 * A parameter that is named after a request makes the nodes issue it by themselves, as Paxos's proposers do. Their values
 * would beat the user's, so it is switched off, unless the run is already under way.
 */
function findOwnRequestSetting({ model, moments }: Run, { verb }: Call): string | null {
  const hasBegun = moments.some(({ choice }) => choice.kind === 'deliver' || choice.kind === 'fire')
  return model.params[verb.name] === true && !hasBegun ? `${verb.name}=false` : null
}

/** Sends the request in `copy`, after any election that is due, and returns the commands that did so. */
function sendRequest(copy: Session, { verb, node, fields }: Call): string[] {
  const needsLeader = node === null && listReceivers(copy.current, verb).length > 1
  const election = needsLeader ? planElection(copy.current, verb.to) : []
  for (const command of election) copy.execute(command)
  const run = copy.current
  const receiver = node ?? chooseReceiver(run, verb)
  if (receiver === undefined)
    throw new ScenarioProblem(0, sentence`${verb.name} goes to a ${verb.to}, and this cluster has none`)
  const settings = Object.entries(verb.fields).flatMap(([field, usual]) => {
    if (fields.has(field)) return [`${field}=${fields.get(field)}`]
    const value = chooseDefault(run, verb, field)
    return canonicalText(value) === canonicalText(usual) ? [] : [`${field}=${writeValue(value)}`]
  })
  const request = ['request', chooseClient(run), receiver, verb.name, ...settings].join(' ')
  copy.execute(request)
  return [...election, request]
}

/** A client that sends again gives up on its last request, whose late reply would then go unseen. */
function chooseClient({ model, worlds }: Run): string {
  const { clients } = worlds.at(-1)!
  const isBusy = (name: string): boolean =>
    model.cluster.names.includes(name) || name in model.clients || clients[name]?.at(-1)?.outcome === 'open'
  let client = 'client'
  for (let n = 2; isBusy(client); n++) client = `client${n}`
  return client
}

/** Plays on from a run whose last step sent a request, until the reply comes or the look ahead ends. */
function lookForReply(run: Run): Future {
  const [worlds, moments] = [run.worlds.slice(-2), run.moments.slice(-1)]
  const client = moments[0]!.sent[0]!.from
  const endUs = moments[0]!.timeUs + LOOKAHEAD.ms * 1000
  let isAnswered = false
  while (!isAnswered && moments.length < LOOKAHEAD.steps) {
    const next = applyNextDue(run.model, worlds.at(-1)!, endUs)
    if (next === null) break
    worlds.push(next.world)
    moments.push(next.moment)
    isAnswered = next.world.clients[client]!.at(-1)!.outcome !== 'open'
  }
  return { worlds, moments, isAnswered }
}

/** `run until` stops at any client's reply of a type, so it is repeated for those that come before ours. */
function planWait({ model }: Run, steps: readonly StepRecord[]): string[] {
  const reply = awaitedAt(model, steps.at(-1)!).at(-1)!
  return steps.filter((step) => awaitedAt(model, step).includes(reply)).map(() => `run until ${reply}`)
}

/** Protocols don't declare which requests they answer, so this tries the request at the start of the run. */
export function isAnsweredWithoutFaults(session: Session, call: Call): boolean {
  const fresh = session.copy()
  fresh.goto(0)
  sendRequest(fresh, { ...call, node: null })
  return lookForReply(fresh.current).isAnswered
}
