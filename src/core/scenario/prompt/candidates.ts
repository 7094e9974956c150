/** Lists the lines that a search for offers chooses from, each with its keywords. */

import { sameCanonical } from '../../base/canonical.ts'
import { type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { TRUE_CLOCK } from '../../world/world.ts'
import { countStepsUntil } from '../awaitable.ts'
import { findProtocolName } from '../commands/cluster.ts'
import { examplesOf } from '../examples.ts'
import { listFaultyRules } from '../lines/faultyRules.ts'
import { findMainNode, findNode } from '../nodeNames.ts'
import type { Offer } from '../problem.ts'
import { findCommand } from '../selectCommand.ts'
import type { Run, Session } from '../session.ts'
import { listSynonyms, listVerbs } from '../verbs/verbs.ts'
import { listVerbOffers, offerWord } from './offers.ts'

export interface Candidate extends Offer {
  readonly keywords: string
}

const STOP_WORDS = new Set(
  'a an and are as at by do for from i in is it its me my of on or that the this to with'.split(' '),
)

/** Cuts a text into lower-case stems, so that `crashed`, `crashes` and `crash` match. */
export function splitTerms(text: string): string[] {
  const words =
    text
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z][a-z\d]*|\d[a-z]+/g) ?? []
  return words
    .filter((word) => !STOP_WORDS.has(word))
    .map((word) => word.replace(/(?<=\w{3})(?:ing|ed|es|e|s)$/, ''))
}

export function listCandidates(session: Session, line: string): Candidate[] {
  const { run, protocols } = session
  const words = line.split(/[\s,]+/)
  const named = words.flatMap((word) => findProtocolName(session, word) ?? [])
  const startProtocol = (name: string, keywords: string): Candidate => ({
    line: `cluster ${name}`,
    says: prose(protocols.find((one) => one.name === name)!.says),
    keywords,
  })
  const others = named.filter((name) => name !== run?.origin.program).map((name) => startProtocol(name, line))
  if (words[0] === 'cluster') {
    const query = splitTerms(words[1] ?? '')
    const similar = protocols.filter(({ name, says }) =>
      splitTerms(`${name} ${says}`).some((term) => query.includes(term)),
    )
    return similar.map(({ name }) => startProtocol(name, name))
  }
  if (run === null) return others

  // Raft's log has no reads, for example, but its key-value store does.
  const family = `${run.origin.program.split('-')[0]}-`
  const wanted = listSynonyms(words[0]!.toLowerCase())
  const serves = ({ requests = {} }: (typeof protocols)[number]): boolean =>
    wanted.some((verb) => verb in requests)
  const sibling = serves(run.model.protocol)
    ? undefined
    : protocols.find((one) => one.name.startsWith(family) && serves(one))
  return [
    ...(sibling === undefined ? [] : [startProtocol(sibling.name, words[0]!)]),
    ...listVerbCandidates(session),
    ...listActions(session, words),
    ...listParameters(run, words),
    ...words
      .map((word) => ({
        line: `step until ${word}`,
        says: sentence`run until such a message has been sent`,
        keywords: word,
      }))
      .filter(({ keywords }) => countStepsUntil(run, keywords) !== null),
    ...listFaultyRules(session).flatMap(({ rule, name, says }, i) =>
      words[0] === 'break'
        ? [{ line: `break ${i + 1}`, says: prose(says), keywords: `${rule} ${name}` }]
        : [],
    ),
    ...others,
  ]
}

/** The first verb is the protocol's main request, so the words for starting any work lead to it. */
function listVerbCandidates(session: Session): Candidate[] {
  const starting =
    'request send client start begin commit transaction tx txn execute do order book buy transfer create update insert write set put'
  return listVerbOffers(session).flatMap((offer, i) => {
    const synonyms = listSynonyms(offer.line.split(' ')[0]!).join(' ')
    if (i > 0) return [{ ...offer, keywords: synonyms }]
    const stepwise = {
      ...offerWord('send', `send ${offer.line}`),
      keywords: 'send prepare phase vote commit request async message',
    }
    return [{ ...offer, keywords: `${synonyms} ${starting}` }, stepwise]
  })
}

/** A parameter's description usually lists its values, so a word of the line that it has is tried as the value. */
function listParameters({ model }: Run, words: readonly string[]): Candidate[] {
  return Object.entries(model.protocol.params ?? {}).map(([name, { default: usual, says }]) => {
    const choices = says.split(/\W+/)
    const isValue = (word: string): boolean =>
      typeof usual === 'number'
        ? /^[\d.]+$/.test(word)
        : typeof usual === 'string' && (choices.includes(word) || word === usual)
    const value =
      typeof usual === 'boolean' ? !usual : words.findLast((word) => word !== name && isValue(word))
    return {
      line: value === undefined ? `settings ${name}` : `${name}=${value}`,
      says: prose(says),
      keywords: `${name} ${name.toLowerCase()}`,
    }
  })
}

/** The actions apply to the nodes that the line names, if it names any. */
function listActions(session: Session, words: readonly string[]): Candidate[] {
  const run = session.current
  const { names } = run.model.cluster
  const named = [...new Set(words.flatMap((word) => (/^\d/.test(word) ? [] : (findNode(run, word) ?? []))))]
  const node = named[0] ?? findMainNode(run)
  const down = [...named, ...names].find((name) => !session.world.nodes[name]!.up) ?? node
  const side = named.length > 0 ? named : [node]
  const rest = names.filter((name) => !side.includes(name))
  const number = words.find((word) => /^\d+$/.test(word))
  const jump = words.find((word) => /^[+-][\d.]+m?s$/.test(word))
  const action = (line: string, says: LocalizableText, keywords: string): Candidate => ({
    line,
    says,
    keywords: `${line.split(' ')[0]} ${keywords}`,
  })
  const command = (name: string, says: LocalizableText, keywords: string): Candidate[] =>
    examplesOf(session, findCommand(session.commands, name)!)
      .slice(0, 1)
      .map((line) => action(line, says, keywords))
  const word = (name: string, keywords: string, line = name): Candidate => ({
    ...offerWord(name, line),
    keywords: `${name} ${keywords}`,
  })
  const hasVerbs = listVerbs(session).length > 0
  return [
    action(
      `crash ${node}`,
      sentence`cut its power`,
      'kill stop fail down shutdown halt die power offline fault failover',
    ),
    action(
      `restart ${down}`,
      sentence`restart it from its disk`,
      'start recover revive reboot up back bring online restore',
    ),
    action(
      `wipe ${down}`,
      sentence`restart it with an empty disk`,
      'restart empty blank disk storage amnesia forget without',
    ),
    action(
      `partition ${side.join(' ')} | ${rest.join(' ')}`,
      sentence`cut the network between the two sides`,
      PARTITION_WORDS,
    ),
    ...(side.length === 2
      ? [action(`partition ${side.join(' | ')}`, sentence`cut only the link between them`, PARTITION_WORDS)]
      : []),
    action(
      'heal',
      sentence`repair the network`,
      'reconnect connect rejoin join repair fix restore merge unpartition',
    ),
    ...listRuns(number).map((line) =>
      action(line, sentence`let time pass`, `${TIME_WORDS} produce ${hasVerbs ? '' : SELF_STARTING_WORDS}`),
    ),
    action(
      number ? `step ${number}` : 'step',
      sentence`deliver the next message, or fire the next timer`,
      'next tick one deliver forward single',
    ),
    ...session.world.nodes[node]!.timers.map(({ timer }) =>
      action(
        `fire ${node} ${timer}`,
        sentence`fire a timer early`,
        `${timer} timeout timer elect campaign expire trigger force`,
      ),
    ),
    ...command('drop', sentence`lose a message that is in flight`, 'lose loss discard'),
    ...command('dup', sentence`duplicate a message that is in flight`, 'duplicate resend replay copy'),
    ...command('delay', sentence`delay a message that is in flight`, 'reorder'),
    action(`slow ${node} 200ms`, sentence`delay every message to and from it`, 'delay latency lag sluggish'),
    action(
      `simulate loss=${words.find((word) => /^\d+%$/.test(word)) ?? '10%'}`,
      sentence`run for 2 s with random requests and losses, which then end`,
      `random chaos lossy loss packet flaky load ${words.some((word) => word.endsWith('%')) ? 'drop lose' : ''}`,
    ),
    action(
      `pause ${node}`,
      sentence`freeze its process, as a long GC pause would`,
      'freeze suspend hang gc stall',
    ),
    action(`clock ${node} ${jump ?? '+200ms'}`, sentence`make its clock jump`, 'skew drift'),
    ...names
      .filter((name) => !sameCanonical(session.world.nodes[name]!.clock, TRUE_CLOCK))
      .map((name) =>
        action(`clock ${name} reset`, sentence`make its clock true again`, 'fix sync reset repair skew ntp'),
      ),
    action(
      'deliver second',
      sentence`let a later message overtake the next one`,
      'reorder swap overtake shuffle',
    ),
    action(
      `byzantine ${node}`,
      sentence`make it a Byzantine node`,
      'traitor lie liar malicious faulty evil corrupt equivocate',
    ),
    {
      line: node,
      says: sentence`show its variables`,
      keywords: `inspect state value ${listVariables(run, node)}`,
    },
    word(
      'status',
      'show cluster nodes members list ls role term view who state value decided decision chosen result outcome converged',
    ),
    word('leader', 'who primary master elect'),
    action('log', sentence`show the nodes' logs`, 'entries committed index consume'),
    action(
      'messages',
      sentence`list the messages in flight`,
      'network flight pending queue inbox wire packet drop deliver delay dup',
    ),
    action('timeline', sentence`draw everything that has happened`, 'trace events history happened diagram'),
    action(
      'show history',
      sentence`list the requests and their replies`,
      'history operations replies results keys',
    ),
    action('check quick', sentence`say whether the properties hold so far`, CHECK_WORDS),
    word('find', 'search bug violation counterexample safe model explore'),
    word('why', 'explain cause reason stuck blocked'),
    word('undo', 'back rewind revert rollback previous oops', number ? `undo ${number}` : 'undo'),
    action(
      'show costs',
      sentence`count the messages and the disk writes`,
      'count cost many number round fsync',
    ),
    word('reset', 'clear over new flush flushall rewind beginning'),
    word('break', 'bug rule faulty variant disable mutate inject'),
    action(
      'settings',
      sentence`list the parameters and rules`,
      'config parameter option quorum size seed set',
    ),
    action('help', sentence`list what you can type`, 'commands usage man how'),
  ]
}

/** A small number without a unit is more likely to be seconds. */
function listRuns(number: string | undefined): string[] {
  if (number === undefined) return ['run']
  return (Number(number) < 50 ? ['s', 'ms'] : ['ms', 's']).map((unit) => `run ${number}${unit}`)
}

const PARTITION_WORDS =
  'isolate disconnect split cut netsplit brain network link block unplug sever minority majority'
const TIME_WORDS =
  'wait sleep tick advance continue go time elapse sync converge gossip propagate replicate settle finish elect election'
/** In a protocol without requests, the nodes do these things themselves. */
const SELF_STARTING_WORDS =
  'start begin write set put propose order attack lock acquire unlock release commit send produce'
const CHECK_WORDS =
  'verify assert safe safety invariant property consistent consistency correct linearizable agree converged ok'

function listVariables({ worlds }: Run, node: string): string {
  return Object.keys(worlds.at(-1)!.nodes[node]!.state ?? {}).join(' ')
}
