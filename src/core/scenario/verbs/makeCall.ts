/** Sends a verb's request, and lets time pass until its reply. */
import { canonicalText } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { StepRecord } from '../../world/draft.ts'
import { passTime, takeNextDue } from '../advance.ts'
import { request } from '../commands/request.ts'
import { repeatRun } from '../lines/repeatRun.ts'
import { awaitElection } from '../nodeNames.ts'
import { ScenarioProblem } from '../problem.ts'
import { listEffects } from '../prompt/causes.ts'
import type { Run, Session } from '../session.ts'
import { writeValue } from '../words.ts'
import type { Call } from './parseCall.ts'
import { chooseDefault, chooseReceiver, listReceivers } from './verbs.ts'

/** The time that passes when a request gets no reply. */
const STALL_MS = 1000
/** How far we look for a reply. It may take the end of a lease, or a view change. */
const LOOKAHEAD = { ms: 30_000, steps: 1000 }

export interface CallOutcome {
  /** The setting with which the cluster was started again, so that only clients make this request. */
  readonly setting: string | null
  /** False if the request gets no reply even in a run without faults. */
  readonly expectsReply: boolean
}

/** Throws `ScenarioProblem` if the request can't be sent. Saved files depend on every step that this takes. */
export function makeCall(session: Session, call: Call): CallOutcome {
  const setting = findOwnRequestSetting(session.current, call)
  if (setting !== null) repeatRun(session, [setting])
  sendRequest(session, call)
  const sentAt = session.current.moments.length - 1
  if (call.isSendOnly || awaitReply(session)) return { setting, expectsReply: true }

  const expectsReply = isAnsweredWithoutFaults(session, call)
  const ms = measureStall(session.current, sentAt, expectsReply)
  session.goto(sentAt + 1)
  passTime(session, ms * 1000)
  return { setting, expectsReply }
}

/** If no reply is to be expected, time passes only until the request's last message has arrived. */
function measureStall(run: Run, sentAt: number, expectsReply: boolean): number {
  const { moments } = run
  const effects = listEffects(run, sentAt)
  const isLost = effects[1]?.choice.kind === 'drop'
  const measure = (step: StepRecord): number => Math.ceil((step.timeUs - moments[sentAt]!.timeUs) / 1000)
  const isCutShort = moments.length - sentAt === LOOKAHEAD.steps
  const ms =
    !expectsReply || isLost ? measure(effects.at(-1)!) : isCutShort ? measure(moments.at(-1)!) : STALL_MS
  return Math.max(1, Math.min(STALL_MS, ms))
}

/**
 * A parameter that is named after a request makes the nodes issue it by themselves, as Paxos's proposers do. Their values
 * would beat the user's, so it is switched off, unless the run is already under way.
 */
function findOwnRequestSetting({ model, moments }: Run, { verb }: Call): string | null {
  const hasBegun = moments.some(({ choice }) => choice.kind === 'deliver' || choice.kind === 'fire')
  return model.params[verb.name] === true && !hasBegun ? `${verb.name}=false` : null
}

/** Any election that is due comes first. */
function sendRequest(session: Session, { verb, node, fields }: Call): void {
  if (node === null && listReceivers(session.current, verb).length > 1) awaitElection(session, verb.to)
  const run = session.current
  const receiver = node ?? chooseReceiver(run, verb)
  if (receiver === undefined)
    throw new ScenarioProblem(0, sentence`${verb.name} goes to a ${verb.to}, and this cluster has none`)
  const settings = Object.entries(verb.fields).flatMap(([field, usual]) => {
    if (fields.has(field)) return [`${field}=${fields.get(field)}`]
    const value = chooseDefault(run, verb, field)
    return canonicalText(value) === canonicalText(usual) ? [] : [`${field}=${writeValue(value)}`]
  })
  const words = [chooseClient(run), receiver, verb.name, ...settings].map((text) => ({ text, column: 0 }))
  request.run(session, words, words[0]!)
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

/** Plays on after the step that sent a request, until the reply comes or the look ahead ends. Returns whether it came. */
function awaitReply(session: Session): boolean {
  const { sent, timeUs } = session.current.moments.at(-1)!
  const endUs = timeUs + LOOKAHEAD.ms * 1000
  for (let steps = 1; steps < LOOKAHEAD.steps && takeNextDue(session, endUs); steps++)
    if (session.world.clients[sent[0]!.from]!.at(-1)!.outcome !== 'open') return true
  return false
}

/** Protocols don't declare which requests they answer, so this tries the request at the start of the run. */
export function isAnsweredWithoutFaults(session: Session, call: Call): boolean {
  const fresh = session.copy()
  fresh.goto(0)
  return fresh.batch(() => {
    sendRequest(fresh, { ...call, node: null })
    return awaitReply(fresh)
  })
}
