/** Turns the facts of a step into sentences in the current language. */

import { phrase, say, t } from '../../base/text/language.ts'
import { abridgedList, sentences } from '../../base/text/phrasing.ts'
import type { Fact, Verb } from '../../base/views/figure.ts'

/** A verb of a node is a clause without its subject. A verb of the network is a whole sentence. */
const PHRASES: { readonly [verb in Verb]: string } = {
  asks: phrase('sends the request “{message}” to {to}'),
  hasAsked: phrase('has sent the request “{message}” to {to}'),
  receives: phrase('receives “{message}” from {from}'),
  sends: phrase('sends “{message}” to {to}'),
  responds: phrase('responds to {to} with “{message}”'),
  fires: phrase('fires its “{timer}” timer'),
  crashes: phrase('crashes'),
  processCrashes: phrase('crashes'),
  losesDisk: phrase('crashes and loses its whole disk'),
  crashesUnsynced: phrase('crashes, losing its unsynced writes'),
  isDown: phrase('is down'),
  restarts: phrase('restarts'),
  pauses: phrase('is paused'),
  resumes: phrase('resumes'),
  turnsByzantine: phrase('turns Byzantine'),
  lies: phrase('lies by sending “{into}” to {to}'),
  volunteers: phrase('lies by sending “{into}” to {to}'),
  withholds: phrase('withholds its message from {to}'),
  becomes: phrase('changes its status to “{status}”'),
  isNow: phrase('is now {status}'),
  becomesIn: phrase('becomes {status} in {term}'),
  entersTerm: phrase('moves to {term}'),
  discards: phrase('discards {entries}'),
  appends: phrase('appends {entries}'),
  commits: phrase('commits {entries}'),
  sets: phrase('sets {column} to “{text}”'),
  changes: phrase('sets “{column}” to “{text}”'),
  changesNothing: phrase('Nothing changes in the picture.'),
  decidesCommit: phrase('commits'),
  decidesAbort: phrase('aborts'),
  reports: phrase('reports “{text}”'),
  reportsFromDisk: phrase('reports “{text}” from its disk'),
  forgets: phrase('forgets “{text}”, which it had only in memory'),
  loses: phrase('The network loses “{message}” on its way from {from} to {to}.'),
  unreachable: phrase("“{message}” from {from} can't reach {to}."),
  duplicates: phrase('The network duplicates “{message}” on its way from {from} to {to}.'),
  delays: phrase('“{message}” is delayed by {ms} ms on its way from {from} to {to}.'),
  corrupts: phrase('“{message}” turns into “{into}” on its way from {from} to {to}.'),
  partitions: phrase('A partition separates {from} from {to}.'),
  partitionsOneWay: phrase('A one-way partition blocks the messages from {from} to {to}.'),
  slows: phrase('From now on, the messages on {route} take {ms} ms longer.'),
  heals: phrase('The partition heals.'),
  healsLinks: phrase('The network heals on {route}.'),
  arms: phrase('A fault is armed: {plan}.'),
  repairs: phrase('From here on, every node runs and no more faults occur.'),
  boots: phrase('The nodes make their random choices at startup.'),
  jumps: phrase('The clock of {node} jumps by {ms} ms.'),
  drifts: phrase('The clock of {node} starts to drift.'),
  waits: phrase('Time passes until {ms} ms.'),
  throws: phrase('The handler throws an error: {text}'),
  starts: phrase('The cluster starts.'),
  continues: phrase('This is the state before the first step.'),
}

/** A longer list is shortened to its first items and a count. */
const MAX_LISTED = 5

/** Consecutive facts about one node become one sentence, as in "rm1 restarts and sends “no” to tm." */
export function narrate(facts: readonly Fact[]): string {
  const groups: Fact[][] = []
  for (const fact of facts)
    if (fact.node !== '' && fact.node === groups.at(-1)?.[0]?.node) groups.at(-1)!.push(fact)
    else groups.push([fact])
  return sentences(
    groups.map((group) => {
      const { node } = group[0]!
      const clauses = group.map(clauseOf)
      return node === '' ? clauses[0]! : t('{node} {actions}.', { node, actions: clauseList(clauses) })
    }),
  )
}

function clauseList(clauses: readonly string[]): string {
  const [action, earlier] = [clauses.at(-1)!, clauses.slice(0, -1)]
  if (earlier.length === 0) return action
  if (earlier.length === 1) return t('{first} and {action}', { first: earlier[0]!, action })
  const actions = earlier.reduce((list, next) => t('{actions}, {action}', { actions: list, action: next }))
  return t('{actions}, and {action}', { actions, action })
}

function clauseOf({ verb, values }: Fact): string {
  const texts = Object.entries(values).map(([name, value]) => [
    name,
    typeof value !== 'object' ? value : 'text' in value ? say(value) : listText(value),
  ])
  return t(PHRASES[verb], Object.fromEntries(texts))
}

function listText(items: readonly string[]): string {
  return abridgedList(items, MAX_LISTED - 1)
}
