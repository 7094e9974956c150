/** Generates the page on the built-in protocols from their definitions. */
import { alternatives, folderOf, protocols } from '../../../src/core/protocols/index.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import type { AnyProperty } from '../../../src/core/world/property.ts'
import { BENIGN_FAULTS, type Tolerance } from '../../../src/core/world/tolerance.ts'
import { randomCalls } from '../../../src/lessons/run/algorithm/sampleCalls.ts'
import { code, definitions, page, prose, sentence } from './markdown.ts'

const FAMILIES: { readonly [folder: string]: string } = {
  basics: 'Retries and unreliable networks',
  clocks: 'Logical clocks and snapshots',
  commit: 'Atomic commit',
  ids: 'Unique IDs',
  zookeeper: 'ZooKeeper',
  byzantine: 'Byzantine faults',
}

/** Longer descriptions of parameters. Users' recordings contain the short ones, so those can't change. */
const PARAMETERS: { readonly [name: string]: string } = {
  'epidemic.k':
    'with a counter, a site stops spreading the update after k contacts with sites that already have it; with a coin, it stops after each such contact with probability 1/k',
  'epidemic.roundMs':
    'if above 0, the first of the simulated epidemics advances by one round in this many ms, so that you can watch it. With 0, it is computed at once',
  'gossip.stamps':
    'how updates are ordered: by a counter for each key, or by the clock. With the clock, give a search a budget of `ticks`, so that time passes',
  'rumor.k':
    'a site stops spreading a rumor once k peers have replied that they already know it. With a coin, it stops after each such reply with probability 1/k',
}

const NEEDS_TICKS =
  'Some of its handlers read the clock. A search that runs them needs `ticks`, as in `explore PROPERTY ticks=1 tick=10s`.'

const INTRODUCTION = [
  '# Protocols',
  'This page lists every built-in protocol with its requests, parameters, properties and faulty variants. `splitbrain gallery NAME` plays one, and `splitbrain repl NAME` lets you control it with [scenario commands](scenario-language.md).',
  'The example below uses each part of the entry for [`deposit`](#deposit). It sets the parameter `patienceMs`, plants the faulty variant `rule.isNew=always`, sends the request `pay`, and checks the property `EffectOnce`:',
  `<!-- exit: 1 -->
\`\`\`console
$ splitbrain explore deposit EffectOnce --cluster "patienceMs=50 rule.isNew=always" --after "request ann shop pay id=o1"
?
...
\`\`\``,
  "Requests and parameters are shown with their default values. To choose the size of a cluster, list its nodes after the protocol's name, as in `cluster raft-log n1 n2 n3 n4 n5`. A variant that is marked as safe violates no invariant, but may prevent progress.",
  'Each line of **tolerated faults** promises that the properties hold in one configuration, under any combination of those faults. The **benign** faults are message loss, duplicates and delays, crashes, partitions, pauses and clock drift. [`Tolerance`](library.md#tolerance) explains the limits, and `splitbrain fuzz NAME --tolerated` tests the promise.',
]

export function protocolsPage(): string {
  const families = Map.groupBy(protocols, ({ name }) => folderOf(name)!)
  const sections = [...families].flatMap(([folder, members]) => [
    `## ${FAMILIES[folder] ?? folder.replace(/^./, (letter) => letter.toUpperCase())}`,
    ...members.flatMap(describe),
  ])
  return page('the definitions in src/core/protocols', [...INTRODUCTION, ...sections])
}

function describe(protocol: Protocol): string[] {
  const { name, says, source, cluster, requests = {}, params = {}, properties, tolerates = [] } = protocol
  const list = (title: string, entries: [string, string][]): string[] =>
    entries.length === 0 ? [] : [`${title}:`, definitions(entries)]
  return [
    `### ${name}`,
    [sentence(says), source && `Source: ${prose(source)}`].join(' ').trim(),
    `The default nodes are ${code(cluster.join(' '))}.`,
    ...(readsClock(protocol) ? [NEEDS_TICKS] : []),
    ...list(
      'Requests',
      Object.entries(requests).map(([type, request]) => [
        [type, ...settings(request.fields)].join(' '),
        sentence(request.says) + describeReceivers(protocol, request.to),
      ]),
    ),
    ...list(
      'Parameters',
      Object.entries(params).map(([key, one]) => [
        settings({ [key]: one.default })[0]!,
        sentence(PARAMETERS[`${name}.${key}`] ?? one.says),
      ]),
    ),
    ...list(
      'Properties',
      properties.map((one) => [
        one.name,
        sentence(withoutName(one)) + (one.byName ? ' A search checks it only if you name it.' : ''),
      ]),
    ),
    ...list(
      'Faulty variants',
      alternatives
        .filter((one) => one.protocol === name)
        .map((one) => [`rule.${one.rule}=${one.name}`, sentence(one.says)]),
    ),
    ...(tolerates.length === 0
      ? []
      : ['Tolerated faults:', [...new Set(tolerates.map(describeTolerance))].join('\n')]),
  ]
}

/** Tries each configuration in `tolerates`, because some protocols read the clock in only one. */
function readsClock(protocol: Protocol): boolean {
  const seeds = Array.from({ length: Math.max(3, protocol.tolerates?.length ?? 0) }, (_, i) => i + 1)
  return seeds.some((seed) => randomCalls(protocol, seed).some(({ result }) => result.readClock))
}

function describeReceivers({ cluster, params = {}, assign }: Protocol, role: string): string {
  const defaults = Object.fromEntries(Object.entries(params).map(([key, one]) => [key, one.default]))
  const assigned = assign(cluster, defaults)
  const nodes = cluster.filter((node) => assigned[node]!.role === role)
  if (nodes.length === cluster.length) return ''
  return ` Send it to ${nodes.map(code).join(' or ') || `a node with the role ${code(role)}`}.`
}

function describeTolerance({ faults, names = [], params = {}, except = {}, limits = {} }: Tolerance): string {
  const configuration = [...names, ...settings(params)].join(' ')
  const isBenign = BENIGN_FAULTS.every((fault) => faults.includes(fault))
  const named = isBenign
    ? ['all benign faults', ...faults.filter((one) => !BENIGN_FAULTS.includes(one))]
    : faults
  const [bounds, excepted] = [settings(limits).join(' '), Object.keys(except).map(code).join(' and ')]
  return [
    `- ${configuration === '' ? 'By default' : `With ${code(configuration)}`},`,
    `${excepted === '' ? 'every property' : `every property except ${excepted}`} holds`,
    named.length === 0 ? 'without faults.' : `under ${isBenign ? '' : 'these faults: '}${named.join(', ')}.`,
    bounds && `The limits are ${code(bounds)}.`,
  ]
    .filter((part) => part !== '')
    .join(' ')
}

/** A property's description may begin with its name in words, which the entry already shows. */
function withoutName({ name, says }: AnyProperty): string {
  const [label, ...rest] = says.split(': ')
  return label!.replaceAll(/\W/g, '').toLowerCase() === name.toLowerCase() ? rest.join(': ') : says
}

function settings(values: { readonly [name: string]: unknown }): string[] {
  return Object.entries(values).map(
    ([name, value]) =>
      `${name}=${typeof value === 'string' && /^\S+$/.test(value) ? value : JSON.stringify(value)}`,
  )
}
