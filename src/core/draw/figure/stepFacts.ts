/** Shortens a step's events, and the changes between the scenes around it, to the facts that a figure narrates. */

import { data, type LocalizableText, label, prose, shortened } from '../../base/text/localizableText.ts'
import { ellipsize } from '../../base/text/text.ts'
import type { Fact, Verb } from '../../base/views/figure.ts'
import type { Scene, SceneNode } from '../../base/views/scene.ts'
import type { Body } from '../../node/node.ts'
import { choiceFact } from '../../world/choiceFact.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { messageLabel } from '../labels.ts'
import { statusGrammar } from '../live/statusGrammar.ts'
import { LOG_VERBS, logChanges, valueChanges } from '../nodeChanges.ts'
import { filterEvents, listReports, listStepEvents, type StepEvent } from '../stepEvents.ts'

/** More changes or kinds of message than these would bury the sentence. The picture shows the rest. */
const MAX = { changes: 2, sends: 2, text: 60 }

export interface StepFacts {
  readonly facts: readonly Fact[]
  /** Whether the step is a fault, involves a client, or changes what a node shows. */
  readonly matters: boolean
}

export function stepFacts(model: Model, step: StepRecord, before: Scene, after: Scene): StepFacts {
  const events = listStepEvents(model, step)
  const outputs = listReports(events)
  const changes = after.nodes.flatMap((node, i) => {
    const announced = outputs.flatMap((one) => (one.node === node.name ? one.label : []))
    return nodeChanges(before.nodes[i]!, node, announced).slice(0, MAX.changes)
  })
  const cause = causeOf(model, step, before, after)
  const isTraffic = cause.every(({ verb }) => ['receives', 'fires', 'waits', 'unreachable'].includes(verb))
  // In a design, a tick is what lets a lease expire.
  const isTick = model.protocol.strict === true && step.choice.kind === 'wait'
  const isReply = after.clients.some(({ name }) => name === cause[0]?.node)
  const ending = [
    ...filterEvents(events, 'crashed').flatMap(({ node, lostWrites }) => [
      fact(node, lostWrites ? 'crashesUnsynced' : 'crashes'),
      ...forgottenBy(node, before),
    ]),
    ...filterEvents(events, 'threw').map(({ text }) =>
      fact('', 'throws', { text: shortened(prose(text), 200) }),
    ),
  ]
  const actor = cause[0]?.node
  return {
    facts: [
      ...cause,
      ...changes.filter(({ node }) => node === actor),
      ...sendsOf(model, events),
      ...ending,
      ...changes.filter(({ node }) => node !== actor).slice(0, MAX.changes),
    ],
    matters: !isTraffic || isTick || isReply || changes.length + ending.length > 0,
  }
}

/** Describes the situation in which a figure begins. */
export function openingFacts(scene: Scene, isStart: boolean): Fact[] {
  const facts = [
    ...(scene.cuts.length > 0 ? [partitionFact(scene)] : []),
    ...scene.nodes.filter(({ mood }) => mood === 'down').map(({ name }) => fact(name, 'isDown')),
    ...scene.clients
      .filter(({ reply }) => reply === null)
      .map(({ name, to, request, markings }) =>
        fact(name, 'hasAsked', { to, message: { text: request, marking: markings?.request } }),
      ),
  ]
  return facts.length > 0 ? facts.slice(0, 3) : [fact('', isStart ? 'starts' : 'continues')]
}

function fact(node: string, verb: Verb, values: Fact['values'] = {}): Fact {
  return { node, verb, values }
}

/** A crash is told after the effects that precede it, and a partition by the sides that result. */
function causeOf(model: Model, { choice, envelope }: StepRecord, before: Scene, after: Scene): Fact[] {
  if (choice.kind === 'crash') return []
  if (choice.kind === 'cut') return [partitionFact(after)]
  const {
    node,
    verb,
    values: { detail: _, ...values },
  } = choiceFact(choice, (body) => shortLabel(model, body))
  const peer = choice.kind === 'fire' && before.nodes.find(({ name }) => name === choice.arg)
  if (peer) return [fact(node, verb, { timer: `${values.timer} ${peer.name}` })]
  if (values.into) values.into = shortened(values.into, MAX.text)
  const fate = before.messages.find(({ id }) => id === envelope?.id)?.fate ?? 'arrives'
  return [fact(node, verb === 'loses' && fate !== 'arrives' ? 'unreachable' : verb, values)]
}

function shortLabel(model: Model, body: Body): LocalizableText {
  const text = messageLabel(model, body)
  return shortened(text.text === '' ? data(body.type) : text, MAX.text)
}

function partitionFact({ cuts }: Scene): Fact {
  const first = cuts[0]?.from
  const to = cuts.filter((cut) => cut.from === first).map((cut) => cut.to)
  // A cut in both directions is listed only once.
  const side = cuts.flatMap((cut) => {
    if (cut.to === to[0]) return cut.from
    return cut.from === to[0] && !cut.isOneWay ? cut.to : []
  })
  // Any other shape, such as three sides, is described from the first node's point of view.
  const isSplit = side.length * to.length === cuts.length && !side.some((name) => to.includes(name))
  return fact('', cuts.every(({ isOneWay }) => isOneWay) ? 'partitionsOneWay' : 'partitions', {
    from: isSplit ? side : cuts.slice(0, 1).map((cut) => cut.from),
    to,
  })
}

function sendsOf(model: Model, events: readonly StepEvent[]): Fact[] {
  // The step's cause already describes the messages that a request or a fault puts in the network.
  const sent = filterEvents(events, 'sent').flatMap(({ by, message }) => (by === 'handler' ? message : []))
  const byLabel = Map.groupBy(sent, ({ from, body }) => `${from} ${shortLabel(model, body).text}`)
  return [...byLabel.values()].slice(0, MAX.sends).map((all) => {
    const { from, body } = all[0]!
    const to = [...new Set(all.map((one) => one.to))]
    const isResponse = to.every((name) => !model.cluster.names.includes(name))
    return fact(from, isResponse ? 'responds' : 'sends', { message: shortLabel(model, body), to })
  })
}

/** The outputs that protocols share for the outcome of a transaction. They are data, and never translated. */
const DECISIONS = new Map<string, Verb>([
  ['commit', 'decidesCommit'],
  ['abort', 'decidesAbort'],
])

/** Lists the most important changes first, and omits values that follow from a log change or an output. */
function nodeChanges(old: SceneNode, node: SceneNode, announced: readonly LocalizableText[]): Fact[] {
  if (node.mood === 'down') return []
  const status = statusChanges(old.mood === 'down' ? { ...old, status: '' } : old, node)
  const log = logFacts(old, node)
  if (log.length > 0) return [...status, ...log]
  const changed = valueChanges(old, node).flatMap(({ is, text }) => (text === '' ? [] : is!))
  const texts = [...announced, ...changed].map(({ text }) => text)
  const decision = texts.map((text) => DECISIONS.get(text)).find((verb) => verb !== undefined)
  if (decision !== undefined) return [fact(node.name, decision)]
  if (old.mood === 'down' && status.length > 0) return status
  const output = announced.find(({ text }) => status.length === 0 || !text.includes(node.status))
  if (output !== undefined) {
    const verb = isFromDisk(output, old) ? 'reportsFromDisk' : 'reports'
    return [...status, fact(node.name, verb, { text: shortened(output, MAX.text) })]
  }
  // A new status explains most values, except for the node's main one.
  const value = changed.find((one) => status.length === 0 || (one === node.values[0] && one.hue !== 'warn'))
  if (value === undefined) return status
  return [
    ...status,
    fact(node.name, 'sets', {
      column: value.isKey ? value.column : label(value.column),
      text: ellipsize(value.text, MAX.text),
    }),
  ]
}

/** Detects an output that names data which has survived a crash. A node that is down shows no other values. */
function isFromDisk(output: LocalizableText, { mood, values }: SceneNode): boolean {
  const stored = mood === 'down' ? values.flatMap(({ text }) => text.split(' ')) : []
  return output.text.split(' ').some((word) => stored.includes(word))
}

function forgottenBy(crashed: string, before: Scene): Fact[] {
  const values = before.nodes.find(({ name }) => name === crashed)?.values ?? []
  return values.filter(({ isVolatile }) => isVolatile).map(({ text }) => fact(crashed, 'forgets', { text }))
}

function statusChanges(old: SceneNode, { name, role, status, term }: SceneNode): Fact[] {
  const isNewTerm = term !== null && term.number !== old.term?.number
  if (status === old.status || status === '' || status === role)
    return isNewTerm ? [fact(name, 'entersTerm', { term: label(term.text) })] : []
  const { isSituation, isParticiple, isOneWord } = statusGrammar(status)
  if (isSituation || isParticiple) return [fact(name, 'isNow', { status: label(status) })]
  if (term === null || !isOneWord) return [fact(name, 'becomes', { status: label(status) })]
  return [fact(name, 'becomesIn', { status: label(status), term: label(term.text) })]
}

function logFacts(old: SceneNode, node: SceneNode): Fact[] {
  const byVerb = Map.groupBy(logChanges(old, node), ({ verb }) => verb)
  return LOG_VERBS.filter((verb) => byVerb.has(verb)).map((verb) =>
    fact(node.name, verb, { entries: byVerb.get(verb)!.map(({ text }) => text) }),
  )
}
