/** Lists the messages in flight, and finds the ones that a line such as `drop ann->bob` means. */
import { catchError } from '../../base/errors.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, type TableCell, toned, type View } from '../../base/views/view.ts'
import { applyNextDue } from '../../run/due.ts'
import type { Envelope } from '../../world/world.ts'
import { isMoveNumber, matchingMessages, numberingOrder } from '../commands/messages.ts'
import { type Offer, ScenarioProblem } from '../problem.ts'
import type { Run, Session } from '../session.ts'
import { fitWords, listMessageWords } from './formatBody.ts'
import { findNode } from './nodeNames.ts'

export const MESSAGE_COMMANDS = ['deliver', 'drop', 'dup', 'delay']

const FILLERS = ['next', 'message', 'messages', 'by', 'the', 'of', 'all', 'every']
const MAX_BODY_LENGTH = 48
/** How far `step until` looks for its message. */
const MAX_STEPS = 500

/** Numbers the messages as `show moves` does, so that `drop 2` means the second. */
export function showMessages(session: Session): View {
  const { wire } = session.world
  if (wire.length === 0)
    return linesView(
      plain(sentence`No message is in flight. To see earlier ones, type timeline or show costs.`),
    )
  const rows = listNumbered(session).map((message, i): TableCell[] => {
    const delivery = catchError(ScenarioProblem, () => session.copy().execute(`deliver ${i + 1}`))
    const isRefused = delivery instanceof ScenarioProblem
    return [
      data(String(i + 1)),
      data(`${message.from} → ${message.to}`),
      data(formatMessage(session.current, message)),
      { ...(isRefused ? sentence`not accepted for now` : data('')), tone: 'dim' },
    ]
  })
  const advice = sentence`Pick one by its number, type or route: ${`drop 1 · deliver ${wire[0]!.from}->${wire[0]!.to}`}`
  return {
    kind: 'stack',
    views: [{ kind: 'table', columns: ['', '', '', ''], rows }, linesView(toned('dim', advice))],
  }
}

/** Returns a line for each message in flight, which applies the command `name` to it. */
export function offerMessages(session: Session, name: string): Offer[] {
  const run = session.current
  return listInOrder(run).map((message) => ({
    line: writeCommand(session, name, message, '50ms'),
    says: data(`${message.from} → ${message.to}  ${formatMessage(run, message)}`),
  }))
}

/**
 * Acts on the first message that the words describe, or on each after `all` or `every`. They may give its route, and
 * its type or any of its values. Throws `ScenarioProblem` at `column` if no such message is in flight.
 */
export function translateMessageCommand(
  session: Session,
  name: string,
  args: readonly string[],
  column: number,
): string[] | null {
  const run = session.current
  const time = args.find((arg) => /^[\d.]+m?s$/.test(arg))
  if ((name === 'delay') !== (time !== undefined)) return null
  // The command has then understood which message is meant, and has its own reason to refuse.
  if (name !== 'delay' && (isMoveNumber(args[0] ?? '') || matchingMessages(session, args).length > 0))
    return null
  const words = args.flatMap((arg) => arg.split(/-?>|→/)).filter((word) => word !== '' && word !== time)
  const { sender, receiver, party, terms } = parseSelector(run, words)
  const matches = listInOrder(run).filter(
    (message) =>
      (sender ?? message.from) === message.from &&
      (receiver ?? message.to) === message.to &&
      (party === undefined || party === message.to || (name !== 'deliver' && party === message.from)) &&
      terms.every((term) => listTerms(run, message).includes(term.toLowerCase())),
  )
  if (matches.length === 0)
    throw new ScenarioProblem(
      column,
      sentence`${name} acts on a message that is in flight, and there is no such message`,
    )
  const isAll = args.includes('all') || args.includes('every')
  const copy = session.copy()
  return (isAll ? matches : matches.slice(0, 1)).map((message) => {
    const command = writeCommand(copy, name, message, time)
    if (isAll) copy.execute(command)
    return command
  })
}

/** Returns the `step` command after which a message of the type has just been sent, or null if none is coming. */
export function planStepsUntil({ model, worlds }: Run, type: string): string[] | null {
  let next = applyNextDue(model, worlds.at(-1)!)
  for (let steps = 1; next !== null && steps <= MAX_STEPS; steps++) {
    const { sent, outputs } = next.moment
    if ([...sent, ...outputs].some(({ body }) => body.type.toLowerCase() === type.toLowerCase()))
      return [`step ${steps}`]
    next = applyNextDue(model, next.world)
  }
  return null
}

interface Selector {
  sender?: string | undefined
  receiver?: string | undefined
  /** A single node that the words call neither the sender nor the receiver. */
  party?: string | undefined
  readonly terms: string[]
}

function parseSelector(run: Run, words: readonly string[]): Selector {
  const selector: Selector = { terms: [] }
  const unassigned: string[] = []
  for (const [i, word] of words.entries()) {
    const party =
      word in run.worlds.at(-1)!.clients ? word : /^\d/.test(word) ? undefined : findNode(run, word)
    if (party === undefined) {
      if (![...FILLERS, 'from', 'to'].includes(word)) selector.terms.push(word)
    } else if (words[i - 1] === 'from') selector.sender = party
    else if (words[i - 1] === 'to') selector.receiver = party
    else unassigned.push(party)
  }
  const [first, second] = unassigned
  if (second !== undefined) return { ...selector, sender: first, receiver: second }
  if (selector.receiver !== undefined) return { sender: first, ...selector }
  return selector.sender === undefined ? { ...selector, party: first } : { receiver: first, ...selector }
}

/** A message to a client is also a `reply`, and one from a client a `request`. */
function listTerms({ model }: Run, { from, to, body }: Envelope): string[] {
  const { names } = model.cluster
  const direction = !names.includes(to) ? ['reply', 'response'] : names.includes(from) ? [] : ['request']
  const fields = Object.entries(body).flatMap(([field, value]) => [String(value), `${field}=${value}`])
  return [...direction, ...fields].map((term) => term.toLowerCase())
}

function listInOrder({ worlds }: Run): Envelope[] {
  return worlds.at(-1)!.wire.toSorted((a, b) => a.dueUs - b.dueUs)
}

function formatMessage({ model }: Run, { body }: Envelope): string {
  return fitWords(listMessageWords(model, body), MAX_BODY_LENGTH)
}

function listNumbered(session: Session): Envelope[] {
  return numberingOrder(session).map((index) => session.world.wire[index]!)
}

/** Selects the message by its number only if its type and route would select another. */
function writeCommand(session: Session, name: string, message: Envelope, time: string | undefined): string {
  const selector = [message.body.type, message.to, 'from', message.from]
  const isFirst = matchingMessages(session, selector)[0]?.id === message.id
  const number = listNumbered(session).findIndex(({ id }) => id === message.id) + 1
  return `${name} ${isFirst ? selector.join(' ') : number}${name === 'delay' ? ` by ${time}` : ''}`
}
