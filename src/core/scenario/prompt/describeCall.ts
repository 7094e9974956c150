/** Says what became of a verb's request: the messages that it caused, and then its reply or what it waits for. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { pictureOf } from '../../draw/clusterView.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Envelope } from '../../world/world.ts'
import type { Run } from '../session.ts'
import { listCauses, listEffects } from './causes.ts'
import { drawReplies } from './describeSteps.ts'
import { chooseRows, countRows, drawRows, MAX_ROWS } from './eventRows.ts'
import { listEvents, sortByRarity } from './events.ts'
import { formatValue } from './formatBody.ts'
import { drawAlarm, drawReply, findAnswered } from './outcomeRows.ts'
import type { Call } from './parseCall.ts'
import type { CallPlan } from './planCall.ts'
import { PAYLOADS } from './verbs.ts'

/** `from` is the number of steps that the run had before the line. */
export function describeCall(run: Run, from: number, call: Call, plan: CallPlan): Line[] {
  const { model, moments } = run
  const sentAt = moments.findLastIndex(({ choice }) => choice.kind === 'request')
  const start = plan.setting === null ? from : sentAt
  const request = moments[sentAt]!.sent[0]!
  const operation = findAnswered(run, moments.at(-1)!)
  const isAnswered = operation?.client === request.from
  const ending = isAnswered
    ? [drawReply(moments.at(-1)!, operation, request.sentUs), ...explainOtherValue(run, call, request)]
    : [describeStall(run, sentAt, call, plan)]
  const notices = [
    ...(plan.setting === null
      ? []
      : [sentence`From now on, no node will ${call.verb.name} by itself (${plan.setting}).`]),
    ...(call.caveat === null ? [] : [call.caveat]),
  ].map((text) => toned('warn', text))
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
  const events = listEvents(model, ownSteps, isAnswered ? [] : run.worlds.at(-1)!.wire)
  // Of everything else that happened meanwhile, the rarest output is likely to matter, such as an election.
  const otherSteps = moments.slice(start).filter((step) => !own.has(step) && step.outputs.length > 0)
  const news = sortByRarity(
    run,
    listEvents(model, otherSteps).filter(({ kind }) => kind === 'output'),
  ).slice(0, 1)
  const all = [...events, ...news].sort((a, b) => a.timeUs - b.timeUs)
  const rows = chooseRows(all, Math.max(1, MAX_ROWS - countRows([...notices, ...outcomes])), {
    headlines: news,
  })
  return [...notices, ...drawRows(rows), ...outcomes]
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

function describeStall(run: Run, sentAt: number, call: Call, { expectsReply }: CallPlan): Line {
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
  const toDown = losses.filter(
    (step) => worlds[moments.indexOf(step)]!.nodes[step.envelope!.to]?.up === false,
  )
  const [count, total, type] = [losses.length, alike.length, body.type]
  if (total === 1)
    return toDown.length > 0
      ? sentence`${from} sent ${type} to ${to}, which is down`
      : sentence`the partition blocked ${from}'s ${type} to ${to}`
  if (toDown.length === total) return sentence`all of ${from}'s ${type} messages went to nodes that are down`
  if (toDown.length === 0 && count === total)
    return sentence`the partition blocked all of ${from}'s ${type} messages`
  if (toDown.length === count)
    return sentence`${count} of ${from}'s ${total} ${type} messages went to nodes that are down`
  if (toDown.length === 0)
    return sentence`the partition blocked ${count} of ${from}'s ${total} ${type} messages`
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
