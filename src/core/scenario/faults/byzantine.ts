/**
 * The `byzantine` command, which makes a node Byzantine. The user can either specify the node's lies or choose
 * a strategy that generates them.
 */

import { canonicalText, sameCanonical } from '../../base/canonical.ts'
import { catchError } from '../../base/errors.ts'
import { joined, sentence } from '../../base/text/localizableText.ts'
import { linesView } from '../../base/views/view.ts'
import type { Body } from '../../node/node.ts'
import type { Choice } from '../../world/choice.ts'
import { messagesInFlight } from '../../world/choices.ts'
import { fabricatedMessages } from '../../world/lies.ts'
import { STRATEGIES, type Strategy, strategyReplacements } from '../../world/strategies.ts'
import { takeNextDue } from '../advance.ts'
import { countSteps } from '../awaitable.ts'
import { bodyFields } from '../commands/messages.ts'
import { nodeOf } from '../commands/nodeWords.ts'
import { noteOf } from '../commands/note.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, noted, type Result, type Session } from '../session.ts'
import { endOf, oneOf } from '../words.ts'
import { ALL_RECEIVERS, applyLies, SAYING, sendableLabels, writeLie } from './byzantineTells.ts'

export const byzantine: Command = {
  name: 'byzantine',
  aliases: ['lie', 'tell'],
  usage: `byzantine NODE [${STRATEGIES.join('|')}] | byzantine NODE replay RUN | byzantine NODE tells NODE|all MESSAGE|[TYPE] field=VALUE...|saying="MESSAGE"|nothing[, NODE ...] | byzantine NODE could`,
  says: 'Makes a node Byzantine, so that it can lie. A strategy takes effect immediately: equivocate changes every second message that the node has in flight, withhold drops them all, replay resends what Byzantine nodes have received (or what this one received in a saved run), and forge invents a message. "tells" chooses what each receiver gets, as in: tells l1 attack, l2 retreat. "all" means every receiver with a message in flight. A field such as chain.by=c,l1 reaches into a list, and "also" after the receiver adds a message instead of changing one. "could" lists the unsolicited messages that the node could send. Byzantine nodes collude and can sign for each other, but cannot forge the signature of an honest node; a "!" after a name marks an invalid signature.',
  example: 'byzantine l1 tells l2 value=retreat',
  repeatsSettings: true,
  reads: (words) => (words[1]?.text === 'replay' ? 3 : words.length),
  run(session, words) {
    const node = nodeOf(session, words)
    const [what, ...rest] = withTells(session, words.slice(1))
    const from = session.current.moments.length
    if (!session.world.traitors.includes(node)) session.take({ kind: 'traitor', node }, words[0]!.column)
    if (what === undefined && from === session.current.moments.length)
      throw new ScenarioProblem(words[0]!.column, sentence`${node} is already Byzantine`)
    if (what?.text === 'tells') {
      const lie = (teller: Session): boolean => applyLies(teller, node, rest, endOf(words))
      const isEarly =
        isSilent(session, node) &&
        catchError(ScenarioProblem, () => lie(session.copy())) instanceof ScenarioProblem
      if (isEarly) awaitMessage(session, node)
      if (lie(session)) return { ...resultSince(session, from), ...completeLies(session, node, from) }
    } else if (what !== undefined) {
      const plan = oneOf(what, ['tells', 'could', ...STRATEGIES], 'Byzantine strategy')
      if (rest[0] !== undefined && plan !== 'replay')
        throw new ScenarioProblem(rest[0].column, sentence`nothing comes after "${plan}"`)
      if (plan === 'could')
        return { ...resultSince(session, from), view: linesView(...sendableLines(session, node)) }
      if ((plan === 'equivocate' || plan === 'withhold') && isSilent(session, node))
        awaitMessage(session, node)
      const lies =
        rest[0] === undefined
          ? strategyLies(session, node, plan as Strategy, what.column)
          : broadcastLies(session, node, receivedIn(session, node, rest[0]))
      for (const lie of lies) session.take(lie, what.column)
    }
    return resultSince(session, from)
  },
  complete(session, before) {
    if (session.run === null) return []
    const [node, what, to] = before
    const { names } = session.run.model.cluster
    if (node === undefined) return names
    if (what === undefined) return ['tells', 'could', ...STRATEGIES]
    if (what === 'replay') return before.length === 2 ? [...session.saved.keys()] : []
    if (what !== 'tells') return []
    const inFlight = session.world.wire.filter((e) => e.from === node)
    if (to === undefined)
      return [...new Set(inFlight.map((e) => e.to)), ALL_RECEIVERS, ...names.filter((n) => n !== node)]
    const messages = inFlight.filter((e) => to === ALL_RECEIVERS || e.to === to)
    const types = before.length === 3 ? messages.map((e) => e.body.type) : []
    const fields = messages.flatMap(({ body }) => bodyFields(body))
    const whole = names.includes(node)
      ? sendableLabels(session, node).map((said) => `${SAYING}="${said}"`)
      : []
    return ['nothing', ...types, ...fields.map((field) => `${field}=`), ...whole]
  },
}

/** `lies to l1`, `to l1` and a bare `l1` all mean `tells l1`. */
function withTells(session: Session, words: readonly Word[]): readonly Word[] {
  const { names } = session.current.model.cluster
  const at = words.findIndex(({ text }) => names.includes(text) || !['tells', 'lies', 'to'].includes(text))
  const isTelling = at > 0 || (at === 0 && [...names, ALL_RECEIVERS].includes(words[0]!.text))
  return isTelling ? [{ ...words[0]!, text: 'tells' }, ...words.slice(at)] : words
}

/** Returns the line that tells the lies since step `from` without a label, if there is one. */
function completeLies(session: Session, node: string, from: number): Pick<Result, 'commands'> {
  const { moments } = session.current
  const copy = session.copy()
  const clauses = moments.slice(from).flatMap(({ choice }, i) => {
    if (choice.kind !== 'lie') return []
    const before = session.copy()
    before.goto(from + i)
    return writeLie(before, choice)
  })
  const line = `byzantine ${node} tells ${clauses.join(', ')}`
  copy.goto(from)
  catchError(ScenarioProblem, () => copy.execute(line))
  return sameCanonical(copy.world.wire, session.world.wire) ? { commands: [line] } : {}
}

function isSilent({ world }: Session, node: string): boolean {
  return world.wire.every(({ from }) => from !== node)
}

/** Runs until the node sends the messages that it can lie in, if it is about to. */
function awaitMessage(session: Session, node: string): void {
  const steps = countSteps(session.current, ({ sent }) => sent.some(({ from }) => from === node)) ?? 0
  for (let i = 0; i < steps; i++) takeNextDue(session)
}

function sendableLines(session: Session, node: string): readonly string[] {
  const said = sendableLabels(session, node)
  return said.length > 0 ? said : [`${node} has heard nothing, and can make nothing up`]
}

function resultSince(session: Session, from: number): Result {
  const { model, moments } = session.current
  const notes = moments.slice(from).map((step) => noteOf(model, [step]))
  return { ...NOTHING, ...noted(joined(notes, '; ')) }
}

/** Returns the lies that a strategy produces, by altering messages in flight or sending new ones. */
function strategyLies(session: Session, node: string, strategy: Strategy, column: number): readonly Choice[] {
  const { model } = session.current
  const { world } = session
  const sent = messagesInFlight(session.world).filter((e) => e.from === node)
  const inFlight = (choices: readonly Choice[]) => {
    if (choices.length > 0) return choices
    if (sent.length > 0 && model.protocol.lies === undefined)
      throw new ScenarioProblem(
        column,
        sentence`${model.protocol.name} defines no lies, so name the change yourself: traitor ${node} tells ${sent[0]!.to} FIELD=VALUE`,
      )
    throw new ScenarioProblem(
      column,
      strategy === 'withhold'
        ? sentence`${node} has nothing in flight that it could withhold; send a request first`
        : sentence`${node} has nothing in flight that it could change; send a request first`,
    )
  }
  switch (strategy) {
    case 'withhold':
      return inFlight(
        sent.map((message) => ({ kind: 'lie', node, to: message.to, instead: message, body: null })),
      )
    case 'equivocate':
      return inFlight(
        (sent.length === 1 ? sent : sent.filter((_, i) => i % 2 === 1)).flatMap((message): Choice[] => {
          const [body] = strategyReplacements(strategy, model, world, message)
          return body === undefined ? [] : [{ kind: 'lie', node, to: message.to, instead: message, body }]
        }),
      )
    case 'replay':
      if (world.heard.length > 0) return broadcastLies(session, node, world.heard)
      throw new ScenarioProblem(
        column,
        sentence`${node} has heard nothing yet that it could repeat: deliver something to it first`,
      )
    case 'forge': {
      const [body] = fabricatedMessages(model, world, node)
      if (body !== undefined) return broadcastLies(session, node, [body])
      throw new ScenarioProblem(
        column,
        sentence`${model.protocol.name} does not define any messages that a Byzantine node could forge`,
      )
    }
  }
}

/** Returns the choices that send each body to every other node. */
function broadcastLies({ current }: Session, node: string, bodies: readonly Body[]): readonly Choice[] {
  const others = current.model.cluster.names.filter((to) => to !== node)
  return bodies.flatMap((body) =>
    others.map((to): Choice => ({ kind: 'lie', node, to, instead: null, body })),
  )
}

/** Returns the distinct messages that a node received in a saved run, including their signatures. */
function receivedIn(session: Session, node: string, name: Word): readonly Body[] {
  const saved = session.saved.get(oneOf(name, [...session.saved.keys()], 'saved run'))!
  const bodies = saved.trace.flatMap((choice) =>
    choice.kind === 'deliver' && choice.parcel.to === node ? [choice.parcel.body] : [],
  )
  if (bodies.length > 0) return [...new Map(bodies.map((body) => [canonicalText(body), body])).values()]
  throw new ScenarioProblem(name.column, sentence`${node} heard nothing in the run saved as ${name.text}`)
}
