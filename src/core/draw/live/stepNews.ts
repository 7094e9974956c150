/** Shortens a step's events to the sentences of a live view's list. */

import {
  data,
  joined,
  type LocalizableText,
  label,
  prose,
  sentence,
} from '../../base/text/localizableText.ts'
import { type LiveEvent, type LiveMessage, roundedTime } from '../../base/views/liveView.ts'
import type { Tone } from '../../base/views/view.ts'
import { choiceFact } from '../../world/choiceFact.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { STEP_WORDING, wordFact } from '../../world/stepWording.ts'
import { messageLabel } from '../labels.ts'
import { entryAt, LOG_VERBS, logChanges, valueChanges } from '../nodeChanges.ts'
import { filterEvents, listReports, listStepEvents } from '../stepEvents.ts'
import type { NodeState } from './liveNodes.ts'
import { statusGrammar } from './statusGrammar.ts'

export type News = Omit<LiveEvent, 'timeUs' | 'at'>

interface Predicate extends LocalizableText, Pick<News, 'plural' | 'isDetail'> {}

/** Returns the step's own event, such as a fault or a request, followed by its effects on the nodes. */
export function listNews(
  model: Model,
  step: StepRecord,
  before: readonly NodeState[],
  after: readonly NodeState[],
): News[] {
  const events = listStepEvents(model, step)
  const [cause] = events
  const outputs = listReports(events)
  const effects = after.flatMap((node, i): News[] => {
    const old = before[i]!
    if (old.mood === 'down' || node.mood === 'down') return []
    const told = [...statusNews(old, node), ...logNews(old, node, before)]
    // Every replica of a log announces the same entries, which `logNews` reports once.
    const own = node.log === null ? outputs.filter((output) => output.node === node.name) : []
    if (told.length > 0) return told
    if (own.length > 0) return own.map((output) => news(node.name, detail(output.label), 'plain', 1))
    return valueNews(old, node)
  })
  // A timer is news only if it changes something. A new term or a new leader speaks for itself.
  const isTimeout =
    cause.kind === 'fired' && effects.length > 0 && effects.every(({ tone }) => tone === 'plain')
  return [
    ...choiceNews(model, step),
    ...(isTimeout ? [news(cause.node, detail(sentence`${cause.timer} timer fires`), 'warn', 1)] : []),
    ...effects,
    ...filterEvents(events, 'crashed').map(({ node }) =>
      news(node, action(label('crashes'), 'crash'), 'bad', 2),
    ),
    ...filterEvents(events, 'threw').map(({ text }) => news(null, prose(text), 'bad', 2)),
  ]
}

/** Reports a message that the network has lost, or that a crash or a partition has swallowed. */
export function lossNews({ from, to, fate, label, marking }: LiveMessage): News {
  if (fate === 'arrives')
    return news(null, sentence`${{ text: label, marking }} to ${to} is lost`, 'fault', 1)
  return news(
    from,
    fate === 'cut' ? sentence`can't reach the other side` : sentence`can't reach ${to}`,
    'fault',
    1,
  )
}

export function expiryNews({ name }: NodeState): News {
  return news(name, detail(sentence`lease expires`), 'warn', 2)
}

function news(node: string | null, { text, ...rest }: Predicate, tone: Tone, weight: News['weight']): News {
  return { nodes: node === null ? [] : [node], says: text, ...rest, tone, weight }
}

/** `verb` replaces the first word after several subjects. */
function action(says: LocalizableText, verb: string): Predicate {
  return { ...says, plural: says.text.replace(/^\S+/, verb) }
}

function condition(status: string, term: NodeState['term'] = null): Predicate {
  const [name, is] = [label(status), term && label(term.text)]
  return action(is === null ? sentence`is ${name}` : sentence`is ${name} in ${is}`, 'are')
}

function detail(text: LocalizableText): Predicate {
  return { ...sentence`: ${text}`, isDetail: true }
}

function choiceNews(model: Model, { choice }: StepRecord): News[] {
  const fact = choiceFact(choice, (body) => messageLabel(model, body))
  const { from = '', message: reply = data('') } = fact.values
  if (fact.verb === 'receives' && !(fact.node in model.nodes))
    return [news(from, sentence`replies: ${reply}`, 'plain', 0)]
  const { event } = STEP_WORDING[fact.verb]
  if (event === null) return []
  const says = wordFact(fact, event.says, model.cluster.names)
  if (event.plural === undefined) return [news(null, says, event.tone, event.weight)]
  return [news(fact.node, { ...says, plural: wordFact(fact, event.plural).text }, event.tone, event.weight)]
}

function statusNews(old: NodeState, node: NodeState): News[] {
  const { name, role, status, term, mood, expiresUs } = node
  const { isSituation, isActivity, pluralPredicate } = statusGrammar(status)
  const isSame = old.status === status && old.term?.number === term?.number
  if (mood === 'leads' && old.mood !== 'leads' && old.mood !== 'paused')
    return [news(name, leadership(node, isSame), 'lead', 2)]
  if (mood === 'waits' && old.mood === 'plain' && status === '')
    return [news(name, condition('blocked'), 'warn', 2)]
  if (isSame) return []
  if (term !== null && old.mood === 'leads' && mood === 'plain')
    return [news(name, action(sentence`steps down in ${label(term.text)}`, 'step'), 'warn', 2)]
  if (mood === 'waits' && (isSituation || isActivity))
    return [news(name, condition(status, null), 'warn', isSituation ? 2 : 0)]
  if (expiresUs !== null)
    return [news(name, action(sentence`has a lease until ${roundedTime(expiresUs)}`, 'have'), 'lead', 2)]
  if (term === null)
    return status === '' || status === role ? [] : [news(name, detail(label(status)), 'plain', 1)]
  if (status === '' || old.status === status) {
    const weight = statusGrammar(old.status).isFollower ? 0 : 1
    return [news(name, action(sentence`moves to ${label(term.text)}`, 'move'), 'dim', weight)]
  }
  if (pluralPredicate === null) return [news(name, condition(status, term), 'warn', 1)]
  return [news(name, { ...label(status), plural: pluralPredicate }, 'warn', 1)]
}

function leadership({ status, term }: NodeState, isSame: boolean): Predicate {
  if (term !== null)
    return status === '' ? action(sentence`leads in ${label(term.text)}`, 'lead') : condition(status, term)
  return status === '' || isSame ? action(label('leads'), 'lead') : detail(label(status))
}

const LOG_NEWS = {
  discards: {
    says: (entries: string) => action(sentence`discards ${entries}`, 'discard'),
    tone: 'fault',
    weight: 2,
  },
  appends: {
    says: (entries: string) => action(sentence`appends ${entries}`, 'append'),
    tone: 'plain',
    weight: 1,
  },
  commits: {
    says: (entries: string) => action(sentence`commits ${entries}`, 'commit'),
    tone: 'good',
    weight: 1,
  },
} as const

/** Reports the entries that a node is the first to append or to commit, and those that it discards. */
function logNews(old: NodeState, node: NodeState, others: readonly NodeState[]): News[] {
  const byVerb = Map.groupBy(logChanges(old, node), ({ verb, index, text }) => {
    const entry = entryAt(node, index)
    if (verb === 'discards') return entry?.text === text ? null : verb
    const copies = others.map((other) => entryAt(other, index)).filter((one) => one?.text === text)
    if (entry?.committed && !copies.some((one) => one?.committed)) return 'commits'
    return copies.length === 0 ? 'appends' : null
  })
  return LOG_VERBS.filter((verb) => byVerb.has(verb)).map((verb) => {
    const { says, tone, weight } = LOG_NEWS[verb]
    return news(
      node.name,
      says(
        byVerb
          .get(verb)!
          .map(({ text }) => text)
          .join(', '),
      ),
      tone,
      weight,
    )
  })
}

function valueNews(old: NodeState, node: NodeState): News[] {
  const changes = valueChanges(old, node).map(({ column, was, is, text }) => {
    const heading = (was ?? is)!.isKey ? column : label(column)
    return text === '' ? sentence`${heading} is now empty` : sentence`${heading} = ${text}`
  })
  return changes.length === 0 ? [] : [news(node.name, detail(joined(changes)), 'plain', 0)]
}
