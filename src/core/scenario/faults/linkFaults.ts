/** The commands that change the links between nodes: `partition`, `slow` and `heal`. */
import { sentence } from '../../base/text/localizableText.ts'
import { linksBetween } from '../../world/choice.ts'
import { listFaultyLinks } from '../../world/faults/links.ts'
import { oneWayLinks, oneWayText } from '../../world/faults/oneWay.ts'
import { healLinksOf } from '../../world/faults/repairs.ts'
import { SLOW_MS } from '../../world/moveKinds.ts'
import { takeStep } from '../commands/note.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, noted, type Session } from '../session.ts'
import { endOf, isTime, microsOf } from '../words.ts'
import { completeTiming, injectFaults, readTiming, TIMING_HELP, TIMING_USAGE } from './faultTiming.ts'
import { readSides, type Sides } from './sides.ts'

export const partition: Command = {
  name: 'partition',
  aliases: ['isolate', 'disconnect', 'split', 'cut'],
  usage: `partition NODE... | NODE... ${TIMING_USAGE}`,
  says: 'Creates a network partition. Messages that would cross it are lost. With ">" instead of the bar, the partition is one-way (asymmetric), and only messages from left to right are lost.',
  example: 'partition tm rm1 | rm2',
  shorthands: `"partition n3" and "isolate n2 n3" cut those nodes off from all others, and "cut n1 n2" cuts one link. ${TIMING_HELP}`,
  run(session, words, keyword) {
    const timing = readTiming(session, words)
    const sides = completePartition(session, readSides(session, timing.target), keyword, timing.target)
    const { groups, isOneWay } = sides
    const all = linksOf(sides)
    // The end of this partition must not heal an earlier one.
    const links = timing.forUs > 0 ? all.filter((link) => !session.world.cut.includes(link)) : all
    const result = injectFaults(session, [{ fault: { kind: 'cut', links }, node: loneNode(sides) }], timing)
    if (timing.moment.length > 0) return result
    if (isOneWay) return { ...NOTHING, note: oneWayText({ from: groups[0]!, to: groups[1]! }) }
    return { ...NOTHING, ...noted(sentence`cut: ${groups.map((group) => group.join(' ')).join(' | ')}`) }
  },
  complete: (session, before) => completeSides(session, before, ['|', '>']),
}

export const slow: Command = {
  name: 'slow',
  aliases: ['latency', 'lag'],
  yields: true,
  usage: `slow [NODE | NODE NODE | NODE->NODE] [TIME] ${TIMING_USAGE}`,
  says: `Adds a delay to every later message between a node and its peers, on one link, in one direction, or between all nodes. It lasts until heal. The default is ${SLOW_MS}ms.`,
  example: 'slow rm2 200ms',
  shorthands: TIMING_HELP,
  run(session, words) {
    const timing = readTiming(session, words, true)
    const target = timing.target.map((word) => ({ ...word, text: word.text.replace(/^\+(?=\d)/, '') }))
    const time = target.findLast(isTime)
    const last = target.at(-1)
    if (time === undefined && target.length > 1 && /^[\d.]+$/.test(last!.text))
      throw new ScenarioProblem(
        last!.column,
        sentence`"${last!.text}" needs a unit: ms, s or min`,
        `${last!.text}ms`,
      )
    const byUs = time === undefined ? SLOW_MS * 1000 : microsOf(time)
    const sides = completeLinks(
      session,
      readSides(
        session,
        target.filter((word) => word !== time && word.text !== 'by'),
      ),
    )
    return injectFaults(
      session,
      [{ fault: { kind: 'slow', links: linksOf(sides), byUs }, node: loneNode(sides) }],
      timing,
    )
  },
  complete: (session, before) => completeSides(session, before, [`${SLOW_MS}ms`]),
}

export const heal: Command = {
  name: 'heal',
  aliases: ['reconnect', 'rejoin'],
  usage: 'heal [NODE | NODE NODE | NODE->NODE]',
  says: 'Ends every partition and slow link, or only those of one node or link. Lost messages are not redelivered.',
  example: 'heal',
  run(session, words) {
    const sides = readSides(
      session,
      words.filter(({ text }) => !/^partitions?$/.test(text)),
    )
    const faulty = listFaultyLinks(session.world)
    const named = sides.groups.length === 0 ? faulty : linksOf(completeLinks(session, sides))
    const kept = sides.groups.length === 1 && loneNode(sides) ? listIsolating(session, loneNode(sides)!) : []
    const own = named.filter((link) => faulty.includes(link) && !kept.includes(link))
    const choice = healLinksOf(session.world, own.length > 0 ? own : named)
    if (choice.links?.length === 0)
      throw new ScenarioProblem(words[0]!.column, sentence`no such link is cut or slow`)
    if (choice.links !== undefined) return takeStep(session, choice, words)
    session.take(choice)
    const cautions = faulty.length === 0 ? ['there was no partition, so this step changes nothing'] : []
    return { ...NOTHING, note: 'the network has healed', cautions }
  },
  complete: (session, before) => completeSides(session, before, []),
}

/** Returns the links that still isolate a node other than `healed`, because a line has cut that node off. */
function listIsolating({ current: { model, moments }, world }: Session, healed: string): string[] {
  const { names } = model.cluster
  const since = moments.findLastIndex(({ choice }) => choice.kind === 'heal' && choice.links === undefined)
  const cuts = moments
    .slice(since + 1)
    .flatMap(({ choice }) => (choice.kind === 'cut' ? choice.links.join() : []))
  return names
    .filter((name) => name !== healed)
    .map((name) => linksBetween([[name], names.filter((other) => other !== name)]))
    .filter((links) => cuts.includes(links.join()) && links.every((link) => world.cut.includes(link)))
    .flat()
}

function linksOf({ groups, isOneWay }: Sides): string[] {
  return isOneWay ? oneWayLinks({ from: groups[0]!, to: groups[1]! }) : linksBetween(groups)
}

function loneNode({ groups: [first] }: Sides): string | null {
  return first?.length === 1 ? first[0]! : null
}

/** One node stands for all its links, several for the links among them, and none for the whole network. */
function completeLinks(session: Session, sides: Sides): Sides {
  const { names } = session.current.model.cluster
  const [only = names, second] = sides.groups
  if (names.length < 2) throw new ScenarioProblem(0, sentence`a cluster of one node has no links`)
  if (second !== undefined) return sides
  const groups =
    only.length === 1 ? [only, names.filter((name) => name !== only[0])] : only.map((name) => [name])
  return { ...sides, groups }
}

/** Two names without a bar could be one side, or the ends of a link, so there the keyword has to say which. */
function completePartition(session: Session, sides: Sides, { text }: Word, words: readonly Word[]): Sides {
  const { names } = session.current.model.cluster
  const [only = [], second] = sides.groups
  if (second !== undefined) return sides
  const others = names.filter((name) => !only.includes(name))
  const isLink = only.length === 2 && (sides.isLink || text === 'disconnect' || text === 'cut')
  if (isLink) return { ...sides, groups: only.map((name) => [name]) }
  const isGroup = words.some((word) => /^(?:majority|minority)$/.test(word.text))
  const isSide = only.length === 1 || (only.length > 1 && (text === 'isolate' || isGroup))
  if (isSide && others.length > 0) return { ...sides, groups: [only, others] }
  throw new ScenarioProblem(
    endOf(words) || text.length + 1,
    sentence`expected two sides with a bar between them, such as: ${['partition', names[0], '|', ...names.slice(1)].join(' ')}`,
    '|',
  )
}

function completeSides(
  session: Session,
  before: readonly string[],
  more: readonly string[],
): readonly string[] {
  const nodes = (session.run?.model.cluster.names ?? []).filter((name) => !before.includes(name))
  return completeTiming(session, before) ?? [...nodes, ...(before.length > 0 ? more : [])]
}
