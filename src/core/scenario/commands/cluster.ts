/** The `cluster` command, which starts a new run of a protocol. */

import { currentSetting } from '../../../migrations/scenario/formerWords.ts'
import type { Json } from '../../base/canonical.ts'
import { ownValue } from '../../base/ownValue.ts'
import { data, joined, prose, sentence } from '../../base/text/localizableText.ts'
import type { Budgets } from '../../world/budgets.ts'
import { type ModelOptions, type Protocol, type RuleOverride, TIMINGS, WIRES } from '../../world/model.ts'
import { ProblemInProtocol, ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, noted, type Session } from '../session.ts'
import { countOf, endOf, listOrNone, millisOf, nearest, oneOf, parseParameter, setting } from '../words.ts'
import { BUDGET_WORDS, readBudget } from './budgets.ts'
import { findFaultSetting } from './faultSettings.ts'

/** The built-in settings of `cluster`. A protocol parameter must not use any of these names. */
export const CLUSTER_WORDS: readonly string[] = [
  ...BUDGET_WORDS,
  'seed',
  'network',
  'disk',
  'signatures',
  'delay',
  'forced-write',
]

export const PROTOCOL_ALIASES: { readonly [word: string]: string } = {
  raft: 'raft-kv',
  '2pc': 'two-phase-commit',
  '3pc': 'three-phase-commit',
}

export const cluster: Command = {
  name: 'cluster',
  lineEffect: 'starts',
  usage:
    'cluster PROTOCOL [NODE...] [parameter=VALUE...] [NODE.parameter=VALUE...] [rule.NAME=OTHER...] [seed=N] [network=bag|set|fifo] [disk=lose-all|prefix|subset] [signatures=tags|ed25519] [delay=MS..MS] [forced-write=MS]',
  says: 'Starts a new cluster, replacing the current one.',
  example: 'cluster two-phase-commit tm rm1 rm2 votes=any',
  manualEntries: {
    'NODE...':
      "The names of the nodes, which also set the cluster's size. Default: the protocol's own. If those are numbered alike, a count will do, as in `cluster raft 5` or `nodes=5`.",
    'parameter=VALUE': "Sets one of the protocol's parameters, which `help PROTOCOL` lists.",
    'NODE.parameter=VALUE': 'Sets it for one node, as in `rm2.votes=no`.',
    'rule.NAME=OTHER': 'Replaces a rule with one of its faulty variants, as in `rule.isNew=always`.',
    'seed=N': 'The seed for random delays and timeouts. Default: 1.',
    'network=bag|set|fifo':
      "`bag` delivers each message at most once and in any order, `fifo` keeps the order on each link, and `set` may deliver a message any number of times. Default: the protocol's own, which is usually `bag`.",
    'disk=lose-all|prefix|subset':
      'Which unsynced writes may survive a crash: none (the default), any prefix of them, or any subset.',
    'timing=synchronous|asynchronous':
      'Whether a search assumes that timeouts are accurate. Default: the protocol decides, and most are `asynchronous`.',
    'signatures=tags|ed25519': 'Whether signatures are short stand-ins (the default) or real ones.',
    'delay=MS..MS': 'The range of message delays, such as `5..10`, or one fixed delay. Default: 1 ms.',
    'forced-write=MS':
      'The duration of an fsync, which delays the messages that a handler sends after it. Default: 0.',
  },
  details: [
    'It also accepts the fault budgets of `explore`, such as `crashes=1`, which become the defaults of later searches.',
  ],
  shorthands:
    'With timing=synchronous, searches assume that timeouts are accurate. With timing=asynchronous, any timer may fire at any point.',
  run(session, words) {
    const protocol = findProtocol(session, words)
    const names: string[] = []
    const params: Record<string, Json> = {}
    const rules: RuleOverride[] = []
    const options: { -readonly [K in keyof ModelOptions]?: ModelOptions[K] } = {}
    const budgets: Partial<Budgets> = {}
    const settings: Setting[] = []
    for (const word of words.slice(1)) {
      const set = setting(word)
      const isSize =
        set === null ? /^\d+$/.test(word.text) : set.name === 'nodes' && !protocol.params?.['nodes']
      if (isSize) names.push(...numberNodes(protocol, set?.value ?? word))
      else if (set === null) names.push(nodeName(word))
      if (isSize || set === null) continue
      const { name, value } = set
      if (name.startsWith('rule.')) rules.push(findRule(session, protocol, name.slice(5), value, word))
      else if (name.includes('.')) {
        const [node, field] = name.split('.') as [string, string]
        settings.push({ node, field, word, text: value.text })
      } else if (Object.hasOwn(protocol.params ?? {}, name)) {
        checkNotReserved(protocol, name, word)
        params[name] = parameter(name, protocol.params![name]!.default, value.text, word)
      } else if (readBudget(name, value, budgets) || readOption(name, value, options)) continue
      else throw unknownSetting(protocol, name, word)
    }
    try {
      const overrides = overridesOf(protocol, names, params, settings)
      session.make({ protocol, names, params, overrides, rules, options, budgets })
    } catch (error) {
      if (error instanceof TypeError && words[1] === undefined && protocol.inNotebook)
        throw new ProblemInProtocol(words[0]!.column, prose(error.message))
      // Most protocols don't validate their parameter types, so a `TypeError` here usually means that a value
      // of the wrong type reached `assign`.
      if (!(error instanceof TypeError) || words[1] === undefined) throw error
      throw new ScenarioProblem(
        words[1].column,
        sentence`${protocol.name} can't be set up with these nodes and settings (${prose(error.message)}); check that each value has the same form as its default`,
      )
    }
    const { model } = session.current
    const warnings = settings
      .filter(({ node, field, word }) => !word.text.startsWith(`${node}.${field}=`))
      .map(({ node, field, word, text }) => ({
        column: word.column,
        message: `${word.text} was read as ${node}.${field}=${text}, because a setting can only be replaced as a whole`,
      }))
    const misread = words
      .slice(1)
      .filter(({ text }) => Object.hasOwn(protocol.params ?? {}, text))
      .map(({ column, text }) => ({
        column,
        message: `${text} was read as the name of a node; to set the parameter, write ${text}=VALUE`,
      }))
    return {
      ...NOTHING,
      warnings: [...warnings, ...misread],
      ...noted(data(`${model.protocol.name}: ${model.cluster.names.join(' ')}`)),
    }
  },
  complete(session, before) {
    const protocol = session.protocols.find((p) => p.name === before[0])
    if (before.length === 0 || protocol === undefined) return session.protocols.map((p) => p.name)
    const rules = session.alternatives
      .filter((a) => a.protocol === protocol.name)
      .map((a) => `rule.${a.rule}=${a.name}`)
    return [
      ...protocol.cluster.filter((name) => !before.includes(name)),
      ...Object.keys(protocol.params ?? {}).map((p) => `${p}=`),
      ...rules,
      'seed=',
      'network=set',
      'network=bag',
      'network=fifo',
      ...TIMINGS.map((timing) => `timing=${timing}`),
      'disk=subset',
      'signatures=ed25519',
      'delay=',
      'forced-write=',
    ]
  },
}

/** A per-node setting such as `rm2.votes=no`. */
interface Setting {
  readonly node: string
  readonly field: string
  readonly word: Word
  /** The text after the `=`. */
  readonly text: string
}

/** Validates the per-node settings and groups them by node. */
function overridesOf(
  protocol: Protocol,
  names: readonly string[],
  params: { readonly [name: string]: Json },
  settings: readonly Setting[],
): Record<string, Record<string, Json>> {
  const overrides: Record<string, Record<string, Json>> = {}
  if (settings.length === 0) return overrides
  const defaults = Object.entries(protocol.params ?? {}).map(([name, { default: value }]) => [name, value])
  const nodes = names.length > 0 ? names : protocol.cluster
  const assigned = protocol.assign(nodes, { ...Object.fromEntries(defaults), ...params })
  for (const { node, field, word, text } of settings) {
    oneOf({ text: node, column: word.column }, Object.keys(assigned), 'node')
    const { config } = assigned[node]!
    const known = Object.keys(config)
    if (known.includes(field)) {
      const value = parameter(`${node}.${field}`, config[field]!, text, word)
      overrides[node] = { ...overrides[node], [field]: value }
      continue
    }
    const near = nearest(field, known)
    throw new ScenarioProblem(
      word.column + node.length + 1,
      sentence`${node} has no setting "${field}"; it has ${listOrNone(known)}`,
      near === null ? null : `${node}.${near}=`,
    )
  }
  return overrides
}

/**
 * Parses a parameter value. If the default is a number or a boolean, the value must have the same type or be
 * null.
 */
function parameter(name: string, defaultValue: Json, text: string, word: Word): Json {
  const value = parseParameter(defaultValue, text)
  if (value === null || typeof value === typeof defaultValue) return value
  if (typeof defaultValue === 'boolean')
    throw new ScenarioProblem(word.column, sentence`${name} is true or false, found "${text}"`)
  if (typeof defaultValue !== 'number') return value
  const number = /^\d+(?:\.\d+)?/.exec(text)?.[0] ?? defaultValue
  const isList = /^\d[\d.]*,\s*[\w.-]+=/.test(text)
  throw new ScenarioProblem(
    word.column,
    joined(
      [
        sentence`${name} is a number such as ${defaultValue}, found "${text}"`,
        ...(isList ? [sentence`separate settings with spaces`] : []),
      ],
      '; ',
    ),
    isList ? `${name}=${text.replaceAll(/,\s*/g, ' ')}` : `${name}=${number}`,
  )
}

function nodeName(word: Word): string {
  if (/^[A-Za-z][A-Za-z0-9_-]*$/.test(word.text)) return word.text
  throw new ScenarioProblem(
    word.column,
    sentence`a node name consists of letters, digits, "-" and "_", such as n1; found "${word.text}"`,
  )
}

/** Reads `cluster raft 5` as five nodes, if the protocol numbers all of its nodes alike. */
function numberNodes({ cluster }: Protocol, word: Word): string[] {
  const [, prefix, first] = /^(\D+)(\d)$/.exec(cluster[0] ?? '') ?? []
  const isNumbered = prefix !== undefined && cluster.every((node) => node.startsWith(prefix))
  if (!isNumbered || !/^[1-9]\d?$/.test(word.text)) throw sizeProblem(word)
  return Array.from({ length: Number(word.text) }, (_, i) => `${prefix}${Number(first) + i}`)
}

function sizeProblem({ column }: Word): ScenarioProblem {
  return new ScenarioProblem(
    column,
    sentence`to choose the cluster's size, list the names of its nodes, such as n1 n2 n3 n4 n5`,
  )
}

/** Returns the name of the protocol that a word stands for, if it stands for only one. */
export function findProtocolName(
  { protocols }: Pick<Session, 'protocols'>,
  typed: string,
): string | undefined {
  const word = typed.toLowerCase()
  return [typed, word, ownValue(PROTOCOL_ALIASES, word)].find((one) =>
    protocols.some(({ name }) => name === one),
  )
}

function findProtocol(session: Session, words: readonly Word[]): Protocol {
  const names = session.protocols.map((p) => p.name)
  const end = endOf(words) || 'cluster '.length
  const name =
    findProtocolName(session, words[0]?.text ?? '') ??
    oneOf(words[0], names, 'protocol', end, '; type protocols for all of them')
  return session.protocols.find((p) => p.name === name)!
}

function findRule(session: Session, protocol: Protocol, rule: string, value: Word, word: Word): RuleOverride {
  const overrides = session.alternatives.filter((a) => a.protocol === protocol.name)
  const found = overrides.find((a) => a.rule === rule && a.name === value.text)
  if (found !== undefined) return found
  const known = overrides.map((a) => `rule.${a.rule}=${a.name}`)
  throw new ScenarioProblem(
    word.column,
    sentence`${protocol.name} has no variant "${word.text}"; it has ${listOrNone(known)}`,
    nearest(word.text, known),
  )
}

function readOption(
  name: string,
  value: Word,
  options: { -readonly [K in keyof ModelOptions]?: ModelOptions[K] },
): boolean {
  switch (currentSetting(name)) {
    case 'network':
      options.wire = oneOf(value, WIRES, 'network')
      return true
    case 'timing':
      options.timing = oneOf(value, TIMINGS, 'timing')
      return true
    case 'disk':
      options.disk = oneOf(value, ['lose-all', 'prefix', 'subset'], 'disk failure mode')
      return true
    case 'signatures':
      options.signatures = oneOf(value, ['tags', 'ed25519'], 'signature scheme')
      return true
    case 'seed':
      options.seed = countOf(value)
      return true
    case 'delay':
      options.delayMs = rangeOf(value)
      return true
    case 'forced-write':
      options.forcedWriteMs = millisOf(value)
      return true
    default:
      return false
  }
}

function rangeOf(word: Word): readonly [number, number] {
  const match = /^(\d+(?:\.\d+)?)(?:\.\.(\d+(?:\.\d+)?))?$/.exec(word.text.replace(/ms$/, ''))
  if (match === null)
    throw new ScenarioProblem(
      word.column,
      sentence`expected milliseconds such as 1 or 1..5, found "${word.text}"`,
      '1..5',
    )
  return [Number(match[1]), Number(match[2] ?? match[1])]
}

/** Throws `ScenarioProblem` if a protocol parameter has the same name as a budget or an option. */
function checkNotReserved({ name: protocol }: Protocol, name: string, word: Word): void {
  // These two are natural names for a protocol's own parameters, which then take precedence.
  if (!CLUSTER_WORDS.includes(name) || name === 'network' || name === 'byzantine') return
  const kind = BUDGET_WORDS.includes(name) ? 'a search budget' : 'an option of cluster'
  throw new ScenarioProblem(
    word.column,
    `"${name}" is ${kind}, and ${protocol} has a parameter of the same name: which one is meant? Give the parameter another name where ${protocol} is defined${BUDGET_WORDS.includes(name) ? `; the budget can be given to explore, as in: explore PROPERTY ${word.text}` : ''}`,
  )
}

function unknownSetting(protocol: Protocol, name: string, word: Word): ScenarioProblem {
  if (name === 'size') return sizeProblem(word)
  if (findFaultSetting(name) !== null)
    return new ScenarioProblem(
      word.column,
      sentence`${data(name)} is a setting of simulate; start the cluster, and then type: simulate ${data(word.text)}`,
    )
  const known = [...Object.keys(protocol.params ?? {}), ...CLUSTER_WORDS, 'timing']
  const near = nearest(name, known)
  return new ScenarioProblem(
    word.column,
    sentence`${protocol.name} has no parameter "${name}"; it has ${listOrNone(Object.keys(protocol.params ?? {}))}`,
    near === null ? null : `${near}=`,
  )
}
