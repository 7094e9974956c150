/** The commands that stop nodes and bring them back: `crash`, `restart`, `wipe`, `pause` and `resume`. */
import { sentence } from '../../base/text/localizableText.ts'
import type { Choice } from '../../world/choice.ts'
import { nodeOf, nodesWhere, splitList, withoutFillers } from '../commands/nodeWords.ts'
import { findNode, isFollowerWord, isLeaderWord } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command, Result, Session } from '../session.ts'
import { positional, surplusProblem } from '../warnings.ts'
import { countOf, setting, textsOf } from '../words.ts'
import {
  completeTiming,
  injectFaults,
  readTiming,
  TIMING_HELP,
  TIMING_USAGE,
  type Timing,
} from './faultTiming.ts'
import { expandGroups, type SlotTest } from './nodeGroups.ts'

const DISK_LOSS =
  /^(?:with (?:amnesia|(?:disk|state|data) loss)|(?:with (?:an? )?(?:empty|blank|wiped|no)|without|(?:and )?(?:lose|losing|wipe))(?: its)? (?:disk|state|storage|data))$/

const isUp: SlotTest = ({ up }) => up
const isDown: SlotTest = ({ up }) => !up
const isRunning: SlotTest = ({ up, paused }) => up && !paused
const isPaused: SlotTest = ({ up, paused }) => up && paused

export const crash: Command = {
  name: 'crash',
  aliases: ['kill', 'stop', 'fail', 'die', 'shutdown'],
  usage: `crash NODE... [process] [disk=N|lost] ${TIMING_USAGE}`,
  says: 'Crashes a node as a power failure would: it loses its memory, timers and unsynced writes. With "process", only the process crashes, and unsynced writes survive.',
  example: 'crash tm',
  manualEntries: {
    'disk=N':
      'If the cluster has `disk=prefix` or `disk=subset`, selects one of the disk contents that the crash can leave. They are numbered from 0, the default, which loses all unsynced writes. To see what another number keeps, try it and run `show disk`.',
    'disk=lost': 'Empties the disk, as `wipe` does.',
  },
  shorthands: TIMING_HELP,
  run(session, all) {
    const lossAt = findDiskLoss(all)
    const words = lossAt > 0 ? [...all.slice(0, lossAt), { ...all[lossAt]!, text: 'disk=lost' }] : all
    const timing = readTiming(session, words)
    const names = positional(timing.target)
    const isProcess = names.slice(1).some(({ text }) => text === 'process')
    const settings = timing.target.filter((word) => !names.includes(word))
    // A process crash leaves the disk intact, so `disk` has no effect on it.
    const unused = settings.find((word) => isProcess || setting(word)!.name !== 'disk')
    if (unused !== undefined) throw surplusProblem(unused, crash.usage)
    const image = settings[0] && setting(settings[0])!.value
    const disk = isProcess ? 'cache' : image?.text === 'lost' ? 'lost' : image ? countOf(image) : 0
    return injectEach(session, readNodes(session, names, isUp), timing, (node) => [
      { kind: 'crash', node, disk },
    ])
  },
  complete: (session, before) => completeNodes(session, before, isUp, ['process', 'after', 'before', 'for']),
}

export const restart: Command = {
  name: 'restart',
  aliases: ['start', 'recover', 'revive', 'reboot'],
  usage: 'restart [NODE...] [after TIME]',
  says: 'Restarts a crashed node, which recovers from its disk, or else all of them. A running node crashes first.',
  example: 'restart tm',
  run(session, words, keyword) {
    const lossAt = findDiskLoss(words)
    if (lossAt > 0) return wipe.run(session, words.slice(0, lossAt), keyword)
    const timing = readRepairTiming(session, words, restart)
    const reboots = timing.moment.length === 0 && ['restart', 'reboot'].includes(keyword.text.toLowerCase())
    const nodes = readRepairedNodes(session, timing.target, isDown, reboots)
    return injectEach(session, nodes, timing, (node) => [
      ...(reboots && session.world.nodes[node]!.up ? [{ kind: 'crash', node, disk: 0 } as const] : []),
      { kind: 'restart', node },
    ])
  },
  complete: (session, before) => completeNodes(session, before, isDown, []),
}

export const wipe: Command = {
  name: 'wipe',
  aliases: ['amnesia'],
  yields: true,
  usage: 'wipe NODE...',
  says: 'Restarts a node with an empty disk. Few protocols survive that, because the node forgets its promises.',
  example: 'wipe rm1',
  run(session, words) {
    const target = withoutFillers(session, words, ['disk', 'state', 'storage', 'of', 'on'])
    return injectEach(
      session,
      readNodes(session, target, () => true),
      { target, moment: [], forUs: 0 },
      (node) => [
        { kind: 'crash', node, disk: 'lost' },
        { kind: 'restart', node },
      ],
    )
  },
  complete: (session, before) => completeNodes(session, before, () => true, []),
}

export const pause: Command = {
  name: 'pause',
  aliases: ['freeze', 'suspend'],
  usage: `pause NODE... ${TIMING_USAGE}`,
  says: 'Pauses a process, as a long garbage collection would. Its clock keeps running, and incoming messages wait.',
  example: 'pause tm',
  shorthands: TIMING_HELP,
  run(session, words) {
    const timing = readTiming(session, words)
    return injectEach(session, readNodes(session, timing.target, isRunning), timing, (node) => [
      { kind: 'pause', node },
    ])
  },
  complete: (session, before) => completeNodes(session, before, isRunning, ['after', 'before', 'for']),
}

export const resume: Command = {
  name: 'resume',
  aliases: ['unpause', 'unfreeze'],
  usage: 'resume [NODE...] [after TIME]',
  says: 'Resumes a paused process, or else all of them.',
  example: 'resume tm',
  run(session, words) {
    const timing = readRepairTiming(session, words, resume)
    const nodes = readRepairedNodes(session, timing.target, isPaused, false)
    return injectEach(session, nodes, timing, (node) => [{ kind: 'resume', node }])
  },
  complete: (session, before) => completeNodes(session, before, isPaused, []),
}

/** Returns where an ending such as `with an empty disk` begins, or -1. */
function findDiskLoss(words: readonly Word[]): number {
  return words.findIndex((_, i) => DISK_LOSS.test(textsOf(words.slice(i)).join(' ')))
}

function injectEach(
  session: Session,
  nodes: readonly string[],
  timing: Timing,
  choose: (node: string) => Choice[],
): Result {
  return injectFaults(
    session,
    nodes.flatMap((node) => choose(node).map((fault) => ({ fault, node }))),
    timing,
  )
}

/** `all` stands for the nodes that pass the test, and a group such as `2 followers` for some of those. */
function readNodes(session: Session, args: readonly Word[], test: SlotTest): string[] {
  if (withoutFillers(session, args).length === 0) return [nodeOf(session, [])]
  const { names } = session.current.model.cluster
  const nodes = withoutFillers(session, expandGroups(session, splitList(args), test)).flatMap((word) =>
    word.text === 'all' && !names.includes('all') ? nodesWhere(session, test) : nodeOf(session, [word]),
  )
  if (nodes.length > 0) return [...new Set(nodes)]
  throw new ScenarioProblem(args[0]!.column, sentence`this would change no node`)
}

/** A role means a node that needs the repair. One that has crashed no longer leads, so `leader` is then the former leader. */
function readRepairedNodes(
  session: Session,
  args: readonly Word[],
  test: SlotTest,
  reboots: boolean,
): string[] {
  const { names } = session.current.model.cluster
  const needy = nodesWhere(session, test)
  const resolve = (word: Word): Word => {
    if (names.includes(word.text) || needy.length === 0) return word
    const node = findNode(session.current, word.text, test === isDown)
    const isRole = isLeaderWord(word.text) || isFollowerWord(word.text)
    if (node !== undefined && (needy.includes(node) || !isRole)) return { ...word, text: node }
    if (!isRole) return word
    const hasSuccessor = reboots && node !== undefined && isLeaderWord(word.text)
    if (needy.length === 1 && !hasSuccessor) return { ...word, text: needy[0]! }
    throw new ScenarioProblem(
      word.column,
      sentence`name the node; this could also mean ${needy.join(' or ')}`,
      needy[0]!,
    )
  }
  const words = withoutFillers(session, expandGroups(session, splitList(args), test)).map(resolve)
  return readNodes(session, words.length === 0 ? [{ text: 'all', column: 0 }] : words, test)
}

function readRepairTiming(session: Session, words: readonly Word[], { usage }: Command): Timing {
  const timing = readTiming(session, words, true)
  if (timing.forUs > 0) throw surplusProblem(words.find(({ text }) => text === 'for')!, usage)
  return timing
}

function completeNodes(
  session: Session,
  before: readonly string[],
  test: SlotTest,
  more: readonly string[],
): readonly string[] {
  const nodes = nodesWhere(session, test).filter((node) => !before.includes(node))
  return completeTiming(session, before) ?? (before.length === 0 ? nodes : [...more, ...nodes])
}
