/** Says what became of a verb's request: the messages that it caused, and then its reply or what it waits for. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { pictureOf } from '../../draw/clusterView.ts'
import { formatValue } from '../../draw/labels.ts'
import { disturbs } from '../../world/choiceKinds.ts'
import type { StepRecord } from '../../world/draft.ts'
import { isCut } from '../../world/faults/links.ts'
import type { Envelope } from '../../world/world.ts'
import { listCauses, listEffects } from '../prompt/causes.ts'
import { drawReplies } from '../prompt/describeSteps.ts'
import { chooseRows, countRows, drawRows, MAX_ROWS } from '../prompt/eventRows.ts'
import { listEvents, sortByRarity } from '../prompt/events.ts'
import { drawAlarm, drawReply, findAnswered } from '../prompt/outcomeRows.ts'
import type { RunEvent } from '../prompt/runEvent.ts'
import type { Run } from '../session.ts'
import type { CallOutcome } from './makeCall.ts'
import type { Call } from './parseCall.ts'
import { PAYLOADS } from './verbs.ts'

interface CallEnding {
  /** What the learner should know about how the line was read. */
  readonly notices: readonly Line[]
  /** The reply, or what the request waits for. */
  readonly ending: readonly Line[]
}

export function describeEnding(run: Run, call: Call, plan: CallOutcome): CallEnding {
  const { sentAt, request, operation } = findCall(run)
  const ending = operation
    ? [
        drawReply(run.model, run.moments.at(-1)!, operation, request.sentUs),
        ...explainOtherValue(run, call, request),
      ]
    : [describeStall(run, sentAt, call, plan)]
  const notices = [
    ...(plan.setting === null
      ? []
      : [sentence`From now on, no node will ${call.verb.name} by itself (${plan.setting}).`]),
    ...(call.caveat === null ? [] : [call.caveat]),
  ].map((text) => toned('warn', text))
  return { notices, ending }
}

/** `from` is the number of steps that the run had before the line. */
export function describeCall(
  run: Run,
  from: number,
  plan: CallOutcome,
  { notices, ending }: CallEnding,
): Line[] {
  const { model, moments } = run
  const { sentAt, operation } = findCall(run)
  const start = plan.setting === null ? from : sentAt
  const isAnswered = operation !== undefined
  const outcomes = [
    ...drawReplies(run, start, moments.length - Number(isAnswered)).slice(-1),
    ...ending,
    ...drawAlarm(run, start),
  ]

  const own = new Set([
    ...listEffects(run, sentAt),
    ...(isAnswered ? listCauses(moments, moments.length - 1) : []),
  ])
  const ownSteps = moments.slice(start).filter((step) => own.has(step))
  const events = listEvents(
    model,
    ownSteps.filter((step) => !isFault(step)),
    isAnswered ? [] : run.worlds.at(-1)!.wire,
  )
  // Of everything else that happened meanwhile, the rarest output is likely to matter, such as an election.
  const otherSteps = moments.slice(start).filter((step) => !own.has(step) && step.outputs.length > 0)
  const news = sortByRarity(
    run,
    listEvents(model, otherSteps).filter(({ kind }) => kind === 'output'),
  ).slice(0, 1)
  // An armed fault is the very thing that the learner is waiting for.
  const faults = listEvents(model, moments.slice(start).filter(isFault))
  const indexOf = ({ step }: RunEvent): number => moments.lastIndexOf(step)
  const all = [...events, ...faults, ...news].sort((a, b) => a.timeUs - b.timeUs || indexOf(a) - indexOf(b))
  const rows = chooseRows(all, Math.max(1, MAX_ROWS - countRows([...notices, ...outcomes])), {
    headlines: [...faults, ...news],
  })
  return [...notices, ...drawRows(rows), ...outcomes]
}

/** A loss is drawn on its message's row instead. */
function isFault({ choice }: StepRecord): boolean {
  return choice.kind !== 'drop' && choice.kind !== 'request' && disturbs(choice)
}

/** Finds the run's latest request. It has an `operation` if the last step has answered it. */
function findCall(run: Run): {
  sentAt: number
  request: Envelope
  operation: ReturnType<typeof findAnswered>
} {
  const sentAt = run.moments.findLastIndex(({ choice }) => choice.kind === 'request')
  const request = run.moments[sentAt]!.sent[0]!
  const answered = findAnswered(run, run.moments.at(-1)!)
  return { sentAt, request, operation: answered?.client === request.from ? answered : undefined }
}

/** A reply may carry another value than the request did, as when Paxos has already chosen one. */
function explainOtherValue({ model, moments }: Run, { verb }: Call, request: Envelope): Line[] {
  const reply = moments.at(-1)!.envelope!.body
  const field = PAYLOADS.find((name) => name in verb.fields && name in reply)
  if (field === undefined || canonicalText(reply[field]!) === canonicalText(request.body[field]!)) return []
  const [yours, theirs] = [request.body[field]!, reply[field]!].map(formatValue)
  const carries = ({ from, body }: Envelope): boolean =>
    model.cluster.names.includes(from) && Object.values(body).some((value: Json) => value === reply[field])
  const source = moments.flatMap(({ sent }) => sent).find(carries)!
  const ms = Math.round(source.sentUs / 1000)
  return [
    toned(
      'warn',
      sentence`! Not your ${yours!}: ${source.from} had already sent ${theirs!}, in ${source.body.type} at ${ms} ms.`,
    ),
  ]
}

function describeStall(run: Run, sentAt: number, call: Call, { expectsReply }: CallOutcome): Line {
  const { to } = run.moments[sentAt]!.sent[0]!
  if (call.isSendOnly)
    return toned('dim', sentence`Type step to deliver one message at a time, or run to go on.`)
  const effects = listEffects(run, sentAt)
  if (effects[1]?.choice.kind === 'drop')
    return toned('warn', sentence`✗ No reply: ${to} is down, so the request was lost.`)
  const obstacle = findObstacle(run, effects)
  if (!expectsReply && obstacle === null)
    return toned('good', sentence`✓ ${to} has handled it, and sends no reply.`)
  if (!expectsReply) return toned('warn', sentence`${to} sends no reply, and ${obstacle!}.`)
  return toned('warn', sentence`? No reply yet: ${obstacle ?? describeHolder(run, to)}.`)
}

/** Returns a row for the latest request if it is still open, and a fault is in its way. */
export function drawOpenRequest(run: Run): Line[] {
  const sentAt = run.moments.findLastIndex(({ choice }) => choice.kind === 'request')
  const request = run.moments[sentAt]?.sent[0]
  if (request === undefined || run.worlds.at(-1)!.clients[request.from]!.at(-1)!.outcome !== 'open') return []
  const obstacle = findObstacle(run, listEffects(run, sentAt))
  return obstacle === null
    ? []
    : [toned('warn', sentence`? ${request.body.type} still has no reply: ${obstacle}.`)]
}

/** Explains why an open request has no reply. `sentAt` is the index of the step that sent it. */
export function explainWait(run: Run, sentAt: number): LocalizableText {
  const effects = listEffects(run, sentAt)
  return findObstacle(run, effects) ?? describeHolder(run, effects[0]!.sent[0]!.to)
}

/** Counts the messages that the request caused, and that were lost or are held up. Returns null if there are none. */
function findObstacle({ moments, worlds }: Run, effects: readonly StepRecord[]): LocalizableText | null {
  const { nodes, wire } = worlds.at(-1)!
  const sent = effects.flatMap((step) => step.sent)
  const paused = wire.find(({ id, to }) => nodes[to]?.paused && sent.some((one) => one.id === id))
  if (paused !== undefined) return sentence`${paused.body.type} waits for ${paused.to}, which is paused`
  const lost = effects.filter(({ choice }) => choice.kind === 'drop')
  const [first] = lost
  if (first === undefined) return null
  // Later rounds depend on the first that lost anything, so that one is the cause.
  const { id, from, to, body } = first.envelope!
  const round = effects.find((step) => step.sent.some((one) => one.id === id))!.sent
  const alike = round.filter((one) => one.body.type === body.type)
  const losses = lost.filter(({ envelope }) => alike.some((one) => one.id === envelope!.id))
  const wasDown = (step: StepRecord): boolean =>
    worlds[moments.indexOf(step)]!.nodes[step.envelope!.to]?.up === false
  const toDown = losses.filter(
    (step) => wasDown(step) && (alike.length === 1 || !nodes[step.envelope!.to]!.up),
  )
  const isBlocked = losses.every((step) => isCut(worlds[moments.indexOf(step)]!, from, step.envelope!.to))
  const [count, total, type] = [losses.length, alike.length, body.type]
  if (total === 1 && toDown.length > 0)
    return nodes[to]!.up
      ? sentence`${from} sent ${type} to ${to}, which was down then`
      : sentence`${from} sent ${type} to ${to}, which is down`
  if (total === 1)
    return isBlocked
      ? sentence`the partition blocked ${from}'s ${type} to ${to}`
      : sentence`${from}'s ${type} to ${to} was lost`
  if (toDown.length === total) return sentence`all of ${from}'s ${type} messages went to nodes that are down`
  if (isBlocked && count === total) return sentence`the partition blocked all of ${from}'s ${type} messages`
  if (toDown.length === count)
    return sentence`${count} of ${from}'s ${total} ${type} messages went to nodes that are down`
  if (isBlocked) return sentence`the partition blocked ${count} of ${from}'s ${total} ${type} messages`
  return sentence`${count} of ${from}'s ${total} ${type} messages were lost`
}

function describeHolder({ model, worlds }: Run, node: string): LocalizableText {
  const state = worlds.at(-1)!
  if (!state.nodes[node]!.up) return sentence`${node} has crashed`
  const { status } = pictureOf(model, state, node)
  return status
    ? sentence`none of its messages was lost, but ${node} (${label(status)}) is still waiting`
    : sentence`none of its messages was lost, but ${node} is still waiting`
}
