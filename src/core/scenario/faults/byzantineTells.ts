/** Implements `traitor NODE tells`, which specifies the lie that a Byzantine node sends to each receiver. */

import { findFormerLie } from '../../../migrations/scenario/formerLies.ts'
import { byText, canonicalText, type Json } from '../../base/canonical.ts'
import { sentence } from '../../base/text/localizableText.ts'
import { fullLabel, labelOf, verifySignature } from '../../draw/labels.ts'
import type { Body } from '../../node/node.ts'
import { bodyText, type Choice, type Parcel } from '../../world/choice.ts'
import { messagesInFlight } from '../../world/choices.ts'
import { fabricatedMessages, replacementLies } from '../../world/lies.ts'
import { bodyFields, type Changes, changedBody } from '../commands/messages.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Session } from '../session.ts'
import { endOf, jsonOf, nearest, oneOf, setting, textsOf } from '../words.ts'
import { hasFields, isNested, writeFields } from './lieFields.ts'

/** The keyword that selects every receiver to which the node has a message in flight. */
export const ALL_RECEIVERS = 'all'
/** The name of the setting that specifies an entire replacement message by its diagram label. */
export const SAYING = 'saying'

/** The keyword for a further message, which replaces none. */
const ALSO = 'also'

/** A parsed lie: the receiver, the message type and the change to make. */
interface LieSpec {
  readonly to: string
  readonly type: Word | undefined
  readonly changes: Changes
  /**
   * The diagram label of the message to send. Null if the lie only changes fields or withholds the message.
   */
  readonly saying: Word | null
  readonly silent: boolean
  readonly isExtra?: boolean
  readonly column: number
}

/** Applies the lies for each receiver in turn, and returns whether a label has named one. Throws `ScenarioProblem` if one of them isn't possible. */
export function applyLies(session: Session, node: string, words: readonly Word[], end: number): boolean {
  let hasLabel = false
  for (const clause of clausesOf(words))
    for (const receiver of receiversOf(clause)) {
      const isExtra = receiver[1]?.text === ALSO && receiver.length > 2
      const own = isExtra ? receiver.toSpliced(1, 1) : receiver
      const spec = { ...parseClause(session, node, own, own.length === 0 ? end : endOf(own)), isExtra }
      if (spec.to === ALL_RECEIVERS) lieToAll(session, node, spec)
      else lieToOne(session, node, spec)
      hasLabel ||= spec.saying !== null
    }
  return hasLabel
}

/** Returns the words after `tells` for a lie that the node could tell now. */
export function writeLie(session: Session, { node, to, instead, body }: Choice & { kind: 'lie' }): string {
  if (body === null) return `${to} ${instead!.body.type} nothing`
  const replacements = instead ? [instead.body, ...listReplacements(session, instead)] : []
  const isExtra = instead === null && session.world.wire.some((one) => one.from === node && one.to === to)
  return `${to} ${isExtra ? `${ALSO} ` : ''}${writeFields(body, [...replacements, ...sendableBodies(session, node)])}`
}

/** Returns the messages with this label. The labels of 1.5 come first. */
function listLabeled(
  { current: { model, origin } }: Session,
  label: string,
  bodies: readonly Body[],
): Body[] {
  const verify = (by: string, value: unknown, signature: unknown): boolean =>
    verifySignature(model, by, value as Json, signature as Json)
  const former = bodies.filter((body) => findFormerLie(origin.program, body, verify) === label)
  return former.length > 0
    ? former
    : bodies.filter((body) => [labelOf(model, body), fullLabel(model, body)].includes(label))
}

function listReplacements({ current, world }: Session, message: Parcel): Body[] {
  return replacementLies(current.model, world, message).filter((body) => body !== null)
}

function isMessageType(session: Session, node: string, text: string): boolean {
  const bodies = [...session.world.wire.map(({ body }) => body), ...sendableBodies(session, node)]
  return bodies.some(({ type }) => type === text)
}

function notALieError(node: string, to: string, column: number): ScenarioProblem {
  return new ScenarioProblem(column, sentence`that is not a lie: it is what ${node} is about to tell ${to}`)
}

/** Splits the words into comma-separated clauses, as in `l1 attack, l2 retreat`. */
function clausesOf(words: readonly Word[]): readonly (readonly Word[])[] {
  const clauses: Word[][] = [[]]
  for (const { text, column } of words) {
    const first = text.length - text.replace(/^,+/, '').length
    const bare = text.slice(first).replace(/,+$/, '')
    if (first > 0) clauses.push([])
    if (bare !== '') clauses.at(-1)!.push({ text: bare, column: column + first })
    if (bare !== '' && text.endsWith(',')) clauses.push([])
  }
  return clauses
}

/** Expands a clause with several receivers, such as `l1,l2 retreat`, into one clause per receiver. */
function receiversOf(clause: readonly Word[]): readonly (readonly Word[])[] {
  const [to, ...rest] = clause
  return to === undefined
    ? [[]]
    : to.text.split(',').map((name) => [{ text: name, column: to.column }, ...rest])
}

function lieToOne(session: Session, node: string, spec: LieSpec): void {
  const { to, column } = spec
  const message = spec.isExtra ? null : sentTo(session, node, spec)
  if (message === null) return void session.take(unsolicitedLie(session, node, spec), column)
  const body = bodyFor(session, message, spec)
  if (body !== null && canonicalText(body) === canonicalText(message.body))
    throw notALieError(node, to, column)
  session.take({ kind: 'lie', node, to, instead: message, body }, column)
}

/** Returns the distinct, sorted labels of the messages that a Byzantine node could send unsolicited. */
export function sendableLabels(session: Session, node: string): readonly string[] {
  return labelsOf(session, sendableBodies(session, node))
}

function labelsOf({ current }: Session, bodies: readonly Body[]): readonly string[] {
  return [...new Set(bodies.map((body) => fullLabel(current.model, body)))].sort(byText)
}

function parseClause(session: Session, node: string, words: readonly Word[], end: number): LieSpec {
  const { names } = session.current.model.cluster
  const others = [...new Set([...names, ...session.world.wire.map((e) => e.to)])].filter((n) => n !== node)
  const to = oneOf(words[0], [...others, ALL_RECEIVERS], 'receiver', end)
  const settings = words.flatMap((word) => setting(word) ?? [])
  const changes = settings.filter(({ name }) => name !== SAYING)
  const saying = settings.find(({ name }) => name === SAYING)?.value ?? null
  const plain = words.slice(1).filter((word) => setting(word) === null)
  const silent = plain.find((word) => word.text === 'nothing')
  const what = [silent, saying ?? undefined, changes[0]].filter((one) => one !== undefined)
  const column = words[0]!.column
  const besides = plain.filter((word) => word !== silent)
  if (what.length === 0)
    return { to, ...parseBareWords(session, node, to, besides, end), silent: false, column }
  if (what.length > 1)
    throw new ScenarioProblem(
      end,
      silent === undefined
        ? sentence`${SAYING}= specifies the whole message, so it cannot be combined with fields. A message of several words needs quotes: ${SAYING}="${wordsAfter(SAYING, words)}"`
        : '"nothing" cannot be combined with fields',
    )
  const [
    type,
    more = saying === null ? undefined : besides.find(({ text }) => !isMessageType(session, node, text)),
  ] = besides
  if (more !== undefined)
    throw new ScenarioProblem(
      more.column,
      sentence`only a message type can accompany the new content; a comma ends what ${to} is told`,
    )
  return { to, type, changes, saying, silent: silent !== undefined, column }
}

/**
 * Joins the value of the setting `name` with all the words after it. Error messages use the result to suggest
 * a quoted value.
 */
function wordsAfter(name: string, words: readonly Word[]): string {
  const at = words.findIndex((word) => setting(word)?.name === name)
  return [setting(words[at]!)!.value, ...words.slice(at + 1)].map(({ text }) => text).join(' ')
}

/** Parses bare words such as `retreat` as a message label or, failing that, as the value of a field. */
function parseBareWords(
  session: Session,
  node: string,
  to: string,
  words: readonly Word[],
  end: number,
): Pick<LieSpec, 'type' | 'changes' | 'saying'> {
  const sent = messagesInFlight(session.world).filter(
    (e) => e.from === node && (to === ALL_RECEIVERS || e.to === to),
  )
  const lies = sent.flatMap((message) => listReplacements(session, message))
  const bodies = [...sent.map(({ body }) => body), ...lies, ...sendableBodies(session, node)]
  const types = bodies.map((body) => body.type)
  const [first] = words
  if (first === undefined || types.includes(first.text))
    throw new ScenarioProblem(
      end,
      sentence`expected what ${to} is told: the words of a message, a field and its value, or "nothing"`,
      'nothing',
    )
  const said = { text: textsOf(words).join(' '), column: first.column }
  const labels = labelsOf(session, bodies)
  const named = listLabeled(session, said.text, bodies)
  const says = (body: Body): boolean => named.includes(body)
  if (to !== ALL_RECEIVERS && sent.some(({ body }) => says(body)) && !lies.some(says))
    throw notALieError(node, to, said.column)
  if (named.length > 0) return { type: undefined, changes: [], saying: said }
  const field = [...sent.map(({ body }) => body), ...lies]
    .flatMap((body) => Object.entries(body))
    .find(([name, value]) => name !== 'type' && value === jsonOf(said.text))?.[0]
  if (field === undefined) oneOf(said, labels, 'message that it could send')
  return { type: undefined, changes: [{ name: field!, value: said }], saying: null }
}

/**
 * Applies the same change to all of the node's messages in flight, skipping those that lack the changed
 * fields.
 */
function lieToAll(session: Session, node: string, spec: LieSpec): void {
  const sent = messagesInFlight(session.world).filter(
    (e) => e.from === node && (spec.type === undefined || e.body.type === spec.type.text),
  )
  const has = ({ body }: Parcel) => spec.changes.every(({ name }) => Object.hasOwn(body, name.split('.')[0]!))
  const matching = sent.filter(has)
  if (matching.length === 0) {
    const fields = [...new Set(sent.flatMap(({ body }) => bodyFields(body)))]
    throw new ScenarioProblem(
      spec.column,
      sent.length === 0
        ? `${node} has nothing${spec.type === undefined ? '' : ` called ${spec.type.text}`} in flight that it could change`
        : `nothing that ${node} has in flight has these fields; there is ${fields.join(', ') || 'no field'}`,
    )
  }
  const lies = matching
    .map((message) => ({ parcel: message, body: bodyFor(session, message, spec) }))
    .filter(({ parcel, body }) => body === null || canonicalText(body) !== canonicalText(parcel.body))
  if (lies.length === 0) throw notALieError(node, 'everybody', spec.column)
  for (const { parcel, body } of lies)
    session.take({ kind: 'lie', node, to: parcel.to, instead: parcel, body }, spec.column)
}

/**
 * Returns the message that the lie applies to, or null if there is none. This is the node's first matching
 * message in flight to the receiver. If the lie has a label or a nested field, a message matches if it can be
 * replaced by such a one. Otherwise it matches by type.
 */
function sentTo(session: Session, node: string, { to, type, changes, saying }: LieSpec): Parcel | null {
  const sent = messagesInFlight(session.world).filter((e) => e.from === node && e.to === to)
  if (saying !== null)
    return (
      sent.find(
        (message) => listLabeled(session, saying.text, listReplacements(session, message)).length > 0,
      ) ?? null
    )
  if (changes.some(isNested)) {
    const fits = (body: Body): boolean => (type?.text ?? body.type) === body.type && hasFields(body, changes)
    return sent.find((message) => listReplacements(session, message).some(fits)) ?? null
  }
  const types = [...new Set(sent.map(({ body }) => body.type))]
  const sendable = sendableBodies(session, node).map((body) => body.type)
  if (type !== undefined && !sendable.includes(type.text)) oneOf(type, types, 'message')
  return sent.find(({ body }) => type === undefined || body.type === type.text) ?? null
}

/**
 * Returns the replacement body for a message, or null to withhold it. A modified message is re-signed if the
 * Byzantine nodes have the necessary keys. Otherwise it keeps its original signature, which is no longer
 * valid.
 */
function bodyFor(session: Session, message: Parcel, { changes, saying, silent }: LieSpec): Body | null {
  if (silent) return null
  const lies = listReplacements(session, message)
  if (saying !== null)
    return findByLabel(session, saying, [...lies, ...sendableBodies(session, message.from)])
  return lies.find((body) => hasFields(body, changes)) ?? changedBody(message.body, changes)
}

/**
 * Builds an unsolicited lie from a fabricated or replayed message. Used when no message in flight can be
 * replaced.
 */
function unsolicitedLie(
  session: Session,
  node: string,
  { to, type, changes, saying, column }: LieSpec,
): Choice {
  if (saying !== null)
    return {
      kind: 'lie',
      node,
      to,
      instead: null,
      body: findByLabel(session, saying, sendableBodies(session, node)),
    }
  const bodies = [...fabricatedMessages(session.current.model, session.world, node), ...session.world.heard]
  const body = bodies.find((one) => (type === undefined || one.type === type.text) && hasFields(one, changes))
  if (body !== undefined && changes.length > 0) return { kind: 'lie', node, to, instead: null, body }
  const said = [...new Set(bodies.map(bodyText))].slice(0, 3)
  const instead =
    changes.length === 0
      ? ''
      : `, and can make nothing like that up; it could say: ${said.join('; ') || 'nothing'}`
  throw new ScenarioProblem(
    column,
    sentence`${node} has nothing in flight to ${to}${instead}`,
    nearestReceiver(session, node, to),
  )
}

/**
 * Returns the messages that Byzantine nodes have received, followed by those that this node can fabricate.
 * This order ensures that a genuine message comes before a fabricated one with the same label.
 */
export function sendableBodies({ current, world }: Session, node: string): readonly Body[] {
  // Treat the node as Byzantine even if it isn't yet, because tab completion calls this before the command
  // runs.
  const traitors = [...new Set([...world.traitors, node])].sort()
  return [...world.heard, ...fabricatedMessages(current.model, { traitors, heard: world.heard }, node)]
}

/** Returns the first body with the given diagram label. */
function findByLabel(session: Session, saying: Word, bodies: readonly Body[]): Body {
  const [body] = listLabeled(session, saying.text, bodies)
  return (
    body ??
    listLabeled(session, oneOf(saying, labelsOf(session, bodies), 'message that it could send'), bodies)[0]!
  )
}

function nearestReceiver(session: Session, node: string, to: string): string | null {
  const receivers = session.world.wire.filter((e) => e.from === node).map((e) => e.to)
  const others = receivers.filter((name) => name !== to)
  return nearest(to, others) ?? others[0] ?? null
}
