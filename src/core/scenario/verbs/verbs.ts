/** Treats a protocol's requests as the verbs of its language. They need no declaration beyond `requests`. */
import type { Json } from '../../base/canonical.ts'
import { unusedValue } from '../../draw/live/liveActions.ts'
import type { Body } from '../../node/node.ts'
import type { RequestKind } from '../../world/model.ts'
import { findLeader } from '../nodeNames.ts'
import { findFixedCommand } from '../selectCommand.ts'
import type { Run, Session } from '../session.ts'
import { writeValue } from '../words.ts'

export interface Verb extends RequestKind {
  readonly name: string
}

export const WRITES = ['write', 'put', 'set']
export const READS = ['read', 'get']

/** A word stands for the first verb in its group that the protocol has. */
const SYNONYMS: readonly (readonly string[])[] = [
  [...WRITES, 'submit', 'propose', 'append', 'broadcast', 'produce', 'publish'],
  [...READS, 'consume'],
  ['begin', 'commit', 'transaction', 'txn'],
  ['add', 'incr', 'incrby', 'increment', 'inc'],
  ['subtract', 'decr', 'decrby', 'decrement', 'dec'],
  ['delete', 'remove', 'del'],
]

/** The field that says what a request writes. */
export const PAYLOADS = ['value', 'command', 'text']
/** These qualify a request, and a stray word would change its meaning, so they must be given by name. */
const OPTIONS = ['at', 'seen']

/** Most commands keep their names, so a request that is called like one needs `request`. */
export function listVerbs({ run, commands }: Session): Verb[] {
  const requests = Object.entries(run?.model.protocol.requests ?? {})
  return requests.flatMap(([name, request]) =>
    findFixedCommand(commands, name) ? [] : [{ ...request, name }],
  )
}

export function findVerb(session: Session, word: string): Verb | undefined {
  const verbs = listVerbs(session)
  return [word, ...listSynonyms(word.toLowerCase())].flatMap((name) =>
    verbs.filter((verb) => verb.name === name),
  )[0]
}

/** Includes the word itself. */
export function listSynonyms(word: string): string[] {
  return [word, ...(SYNONYMS.find((group) => group.includes(word)) ?? [])]
}

/** Returns the fields that values fill in order. Those after the payload are options. */
export function listPositionalFields({ fields }: Verb): string[] {
  const names = Object.keys(fields).filter((name) => !OPTIONS.includes(name))
  const payload = names.findIndex((name) => PAYLOADS.includes(name))
  const leading = payload < 0 ? names : names.slice(0, payload + 1)
  return leading.filter((name) => fields[name] !== null && typeof fields[name] !== 'boolean')
}

/** Returns a form such as `write KEY VALUE`. */
export function writeUsage(verb: Verb): string {
  return [verb.name, ...listPositionalFields(verb).map((field) => field.toUpperCase())].join(' ')
}

/** Returns a line that uses the verb. It has a payload that the run hasn't used, and the run's latest key. */
export function writeExample(run: Run, verb: Verb): string {
  const earlier = listRequests(run)
  const values = listPositionalFields(verb).map((field) => {
    const latest = field === 'key' || field === 'row' ? earlier.findLast((body) => field in body) : undefined
    return latest?.[field] ?? chooseDefault(run, verb, field)
  })
  return [verb.name, ...values.filter((value) => value !== '').map(writeValue)].join(' ')
}

/** Returns the value of a field that the user has left out. An id is a new one, or the request would be a retry. */
export function chooseDefault(run: Run, { name, fields }: Verb, field: string): Json {
  const used = listRequests(run).flatMap((body) => (body.type === name ? [body[field]] : []))
  return unusedValue(field === 'id' ? 'value' : field, fields[field]!, new Set(used))
}

export function listReceivers({ model: { cluster } }: Run, verb: Verb): string[] {
  return cluster.names.filter((name) => cluster.roleOf[name] === verb.to)
}

/** Returns the leader with the highest term, or else the first node of the verb's role that is running. */
export function chooseReceiver(run: Run, verb: Verb): string | undefined {
  const state = run.worlds.at(-1)!
  const all = listReceivers(run, verb)
  if (all.length === 1) return all[0]
  const running = all.find((name) => state.nodes[name]!.up && !state.nodes[name]!.paused)
  return findLeader(run.model, state, verb.to) ?? running ?? all[0]
}

function listRequests({ moments }: Run): Body[] {
  return moments.flatMap(({ choice }) => (choice.kind === 'request' ? [choice.body] : []))
}
