/** Reads a line that uses a verb: `[NODE] VERB [VALUE | FIELD=VALUE]... [at NODE]`. */
import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { findNode, isLeaderWord } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Run, Session } from '../session.ts'
import { endOf, setting, textsOf, writeValue } from '../words.ts'
import {
  findVerb,
  listPositionalFields,
  listReceivers,
  PAYLOADS,
  READS,
  type Verb,
  WRITES,
  writeUsage,
} from './verbs.ts'

export interface Call {
  readonly verb: Verb
  /** The receiver, if the line names one. */
  readonly node: string | null
  /** The text of each field that the line gives. */
  readonly fields: ReadonlyMap<string, string>
  /** Whether the request is only sent, and no time passes. */
  readonly isSendOnly: boolean
  /** Says how the line was adapted to the protocol, if it had to be. */
  readonly caveat: LocalizableText | null
}

const PREPOSITIONS = ['at', 'on', 'from', 'to', 'via', '@']
/** A number is the usual example for these, but any value will do. */
const UNTYPED_FIELDS = ['value', 'from', 'to']

/** Returns whether the line begins with a verb, or with a node and a verb. */
export function isCall(session: Session, line: readonly Word[]): boolean {
  return session.run !== null && splitCall(session, line).verb !== undefined
}

function splitCall(
  session: Session,
  line: readonly Word[],
): { first?: Word | undefined; verb?: Verb | undefined; words: Word[] } {
  const run = session.current
  const words = line.flatMap((word, i) => splitReceiver(run, word, i === 0))
  const verbAt = (i: number): Verb | undefined =>
    findVerb(session, words[i]?.text ?? '') ??
    (i > 0 ? findVerb(session, words[i]?.text.replace(/s$/, '') ?? '') : undefined)
  const after = verbAt(1)
  const first = !verbAt(0) && after && namesNode(run, words[0]!) ? words.shift() : undefined
  return { first, verb: first ? after : verbAt(0), words }
}

/** The line must be one for `isCall`. Throws `ScenarioProblem` if its values don't fit the verb. */
export function parseCall(session: Session, line: readonly Word[], isSendOnly: boolean): Call {
  const run = session.current
  const {
    first,
    verb,
    words: [typed, ...words],
  } = splitCall(session, line) as { first?: Word; verb: Verb; words: Word[] }

  const fields = new Map<string, string>()
  const values = words.filter((word) => {
    const set = setting(word)
    if (set === null || !Object.hasOwn(verb.fields, set.name)) return true
    fields.set(set.name, word.text.slice(set.name.length + 1))
    return false
  })
  const receiver = first ?? takeReceiver(run, verb, values)
  const caveat = assignValues(verb, typed!, values, fields)
  return {
    verb,
    node: receiver === undefined ? null : requireReceiver(run, verb, receiver),
    fields,
    isSendOnly,
    caveat,
  }
}

/** Reads `n2.get` at the start of a line, and `@n2` anywhere. */
function splitReceiver(run: Run, word: Word, isFirst: boolean): Word[] {
  const [, at = '', node = '', rest = ''] = /^(@?)(\w+)(?:\.(\w+))?$/.exec(word.text) ?? []
  const isReceiver = run.model.cluster.names.includes(node) && (isFirst || (at !== '' && rest === ''))
  if (!isReceiver) return [word]
  return [isFirst ? '' : at, node, rest].filter((text) => text !== '').map((text) => ({ ...word, text }))
}

function namesNode(run: Run, { text }: Word): boolean {
  return !/^\d/.test(text) && (isLeaderWord(text) || findNode(run, text) !== undefined)
}

/** Removes the receiver from `values`, and returns it. A bare node's name is a value wherever it could well be one. */
function takeReceiver(run: Run, verb: Verb, values: Word[]): Word | undefined {
  const open = listPositionalFields(verb)
  const { names } = run.model.cluster
  const takesNode = open.some((field) =>
    [verb.fields[field]].flat().some((one) => names.includes(String(one))),
  )
  const at = values.findIndex(
    ({ text }, i) =>
      PREPOSITIONS.includes(text) && values[i + 1] !== undefined && namesNode(run, values[i + 1]!),
  )
  // In `transfer to n2`, the node is the value.
  if (at >= 0 && takesNode && values[at]!.text === 'to') values.splice(at, 1)
  else if (at >= 0) return values.splice(at, 2)[1]

  const isSurplus = values.length > open.length
  // A single letter is a common key or value too, but it is no number.
  const takesNumbers = open.every((field) => requiresNumber(verb, field))
  const isReceiver = (word: Word | undefined): boolean =>
    word !== undefined &&
    (isSurplus
      ? namesNode(run, word)
      : !takesNode && (takesNumbers || word.text.length > 1) && names.includes(word.text))
  if (isReceiver(values[0])) return values.shift()
  return isReceiver(values.at(-1)) ? values.pop() : undefined
}

/** Returns null for `leader`, which is the default anyway, and may first have to be elected. */
function requireReceiver(run: Run, verb: Verb, word: Word): string | null {
  const node = findNode(run, word.text)
  if (node === undefined) return null
  const receivers = listReceivers(run, verb)
  if (receivers.includes(node)) return node
  throw new ScenarioProblem(
    word.column,
    sentence`${verb.name} goes to ${receivers.join(', ')}, and not to ${node}`,
  )
}

/** Gives each value to a field that has none yet. Returns the call's caveat. */
function assignValues(
  verb: Verb,
  typed: Word,
  words: readonly Word[],
  fields: Map<string, string>,
): LocalizableText | null {
  const open = listPositionalFields(verb).filter((field) => !fields.has(field))
  const isWrite = WRITES.includes(typed.text.toLowerCase())
  const values = open.includes('value') || isWrite ? words.flatMap(splitAssignment) : [...words]
  let caveat: LocalizableText | null = null

  const [only] = open
  if (open.length === 1 && (only === 'command' || only === 'text') && values.length > 1) {
    const text = textsOf(values).join(isWrite && values.length === 2 ? '=' : ' ')
    fields.set(only, writeValue(text.replaceAll('"', '')))
    return null
  }
  // People name a key out of habit, but many protocols keep a single value.
  const hasKeyHabit = typed.text !== verb.name || isWrite || READS.includes(verb.name)
  const keepsOneValue = open.length <= 1 && !['key', 'row'].some((field) => field in verb.fields)
  const startsWithName = /^[a-z]/i.test(values[0]?.text ?? '')
  const isSurplus = values.length > open.length || (only === 'by' && values.length === 1)
  if (hasKeyHabit && keepsOneValue && startsWithName && isSurplus && values.length <= open.length + 1)
    caveat = sentence`This protocol has no keys, only one value, so "${values.shift()!.text}" is ignored.`

  const unknown = values.length > open.length && words.length > 1 ? setting(words.at(-1)!) : null
  if (unknown !== null)
    throw new ScenarioProblem(
      words.at(-1)!.column,
      sentence`${verb.name} has no field "${unknown.name}"; the form is ${writeUsage(verb)}`,
    )
  for (const [i, value] of values.entries()) fields.set(requireField(verb, open[i], value), value.text)
  // In `write 5`, the 5 would become the key of some other value.
  if (values.length > 0 && open.slice(values.length).some((field) => PAYLOADS.includes(field)))
    throw new ScenarioProblem(endOf(words), sentence`a value is missing; the form is ${writeUsage(verb)}`)
  return caveat
}

/** Reads `x=1` and `x = 1` as two values. */
function splitAssignment(word: Word): Word[] {
  const set = word.text.startsWith('"') ? null : setting(word)
  if (set === null) return word.text === '=' ? [] : [word]
  const value = { text: word.text.slice(set.name.length + 1), column: set.value.column }
  return [{ text: set.name, column: word.column }, value]
}

function requireField(verb: Verb, field: string | undefined, { text, column }: Word): string {
  if (field === undefined)
    throw new ScenarioProblem(
      column,
      sentence`"${text}" is one value too many; the form is ${writeUsage(verb)}`,
    )
  if (requiresNumber(verb, field) && Number.isNaN(Number(text)))
    throw new ScenarioProblem(column, sentence`${field} must be a number; the form is ${writeUsage(verb)}`)
  return field
}

function requiresNumber({ fields }: Verb, field: string): boolean {
  return typeof fields[field] === 'number' && !UNTYPED_FIELDS.includes(field)
}
