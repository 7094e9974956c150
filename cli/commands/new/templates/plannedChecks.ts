/** Plans the checks of an exercise that is generated from a protocol, and writes the body of each. */

import { englishList } from '../../../../src/core/base/text/text.ts'
import { isFutureJudge } from '../../../../src/core/run/explore/judgeFutures.ts'
import type { Model } from '../../../../src/core/world/model.ts'
import type { Call } from '../../../../src/exercises/generate/guidance.ts'
import {
  type ObservedMessage,
  PICK_SEEDS,
  type ProbedRequest,
  type ProtocolBehavior,
} from '../../../../src/exercises/generate/probeProtocol.ts'
import { isOneClient, type RandomRuns } from '../../../../src/exercises/generate/probeRandomRuns.ts'
import { MAX_STATES, type Search } from '../../../../src/exercises/generate/probeSearches.ts'
import { everyRequestAnswered } from '../../../../src/library/kit/script/progress.ts'
import { type Load, RUN_LIMITS } from '../../../../src/library/kit/underFaults.ts'
import { key, literal } from './literal.ts'

export interface Check {
  readonly name: string
  readonly rung: number
  readonly points: number
  readonly expected: string
  readonly why: string
  readonly hint: string
  /** The source of the test's body. */
  readonly body: string
}

export const SPECIFICATION_CHECK = 'follows the specification'
const SCRIPTED = 'after a scripted start, '
const MAX_NAMED = 3

/** Returns the start of a check's name, such as "Agreement and Validity hold". */
function holding(properties: readonly string[]): string {
  const own = [...new Set(properties)].filter(
    (name, _, all) => name !== everyRequestAnswered.name || all.length === 1,
  )
  const named = own.length > MAX_NAMED ? [own[0]!, `${own.length - 1} others`] : own
  return `${englishList(named)} ${own.length > 1 ? 'hold' : 'holds'}`
}

/** Returns every check that can be generated, in the order in which they run. */
export function plannedChecks(behavior: ProtocolBehavior, hasSpecification: boolean): readonly Check[] {
  const alikeSearches = Map.groupBy(behavior.searches, (search) =>
    JSON.stringify({ ...search, property: '', reached: null }),
  )
  return [
    ...behavior.requests.filter(({ eventually }) => eventually.length > 0).map(completes),
    ...behavior.requests.filter(({ alsoAt }) => alsoAt.length > 0).map(completesElsewhere),
    ...(behavior.spontaneous.length === 0 ? [] : [startsByItself(behavior)]),
    ...(behavior.hasPicks ? [finishesWithManySeeds(behavior)] : []),
    ...(behavior.contests.length === 0 || behavior.progress.length === 0 ? [] : [servesRivals(behavior)]),
    ...[...Map.groupBy(behavior.randomRuns, settingOf)].map(([setting, all]) =>
      randomRuns(setting, all, behavior),
    ),
    ...[...alikeSearches.values()].map((all) => everySchedule(all, behavior)),
    ...(hasSpecification ? [specification(behavior)] : []),
  ]
}

/** Returns the source of a run that has the request and those that it awaits. */
export function requestedRun({ to, body, awaited }: ProbedRequest, seed?: string): string {
  const others = awaited.map(
    (one) => `.request(${[one.to, body, one.client].map((part) => literal(part)).join(', ')})`,
  )
  return `request(${literal(to)}, ${literal(body)}${seed ? `, ${seed}` : ''})${others.join('')}`
}

function completes(request: ProbedRequest): Check {
  const { type, to, awaited, eventually } = request
  return {
    name: `completes ${type}`,
    rung: 2,
    points: 1,
    expected: `within five seconds of the ${type} request to ${englishList([to, ...awaited.map((one) => one.to)])}, ${inWords(eventually)}`,
    why: 'without faults, nothing prevents the request from completing',
    hint: 'Step through the trace: which node is waiting, and for which message?',
    body: `    const run = ${requestedRun(request)}.wait(5000)\n${expectations(eventually)}`,
  }
}

function completesElsewhere(request: ProbedRequest): Check {
  const { type, body, alsoAt, eventually } = request
  return {
    ...completes(request),
    name: `completes ${type} at other nodes`,
    expected: `within five seconds of the ${type} request to ${alsoAt.join(' or ')}, ${inWords(eventually)}`,
    body: `    for (const node of ${literal(alsoAt)}) {
      const run = request(node, ${literal(body)}).wait(5000)
${expectations(eventually, '      ')}    }
`,
  }
}

/** Returns the source of the run in which a protocol without requests shows its behavior. */
export function spontaneousRun({ crashed }: ProtocolBehavior, seed = ''): string {
  return `byHand(cluster()).drawPicks(${seed})${crashed === null ? '' : `.crash(${literal(crashed)})`}`
}

function startsByItself(behavior: ProtocolBehavior): Check {
  const { spontaneous, crashed } = behavior
  return {
    name: crashed === null ? 'starts without a request' : 'reacts to a crash',
    rung: 2,
    points: 1,
    expected: `within ${crashed === null ? 'the first five seconds' : `five seconds of a crash of ${crashed}`}, ${inWords(spontaneous)}`,
    why: 'there are no clients, so the nodes have to act on their own',
    hint:
      crashed === null
        ? 'What does the first node do in start?'
        : `How does a node notice that ${crashed} is silent?`,
    body: `    const run = ${spontaneousRun(behavior)}.wait(5000)\n${expectations(spontaneous)}`,
  }
}

/** A livelock may follow only from some picks, and random runs don't judge a run that never ends. */
function finishesWithManySeeds(behavior: ProtocolBehavior): Check {
  const [first] = behavior.requests
  const results = first?.eventually ?? behavior.spontaneous
  const start = first === undefined ? spontaneousRun(behavior, 'seed') : requestedRun(first, 'seed')
  return {
    name: 'makes progress however the picks fall',
    rung: 2,
    points: 2,
    expected: `in each of ${PICK_SEEDS} runs with different results of ctx.pick, ${inWords(results)} within five seconds`,
    why: 'an unlucky pick may delay the result, but must not prevent it',
    hint: 'After an unlucky pick, what makes the next attempt turn out differently?',
    body: `    for (let seed = 1; seed <= ${PICK_SEEDS}; seed++) {
      const run = ${start}.wait(5000)
${expectations(results, '      ')}    }
`,
  }
}

/** A search judges progress only within its budget of timeouts, but this run lets an answer use any number. */
function servesRivals({ progress }: ProtocolBehavior): Check {
  return {
    name: 'serves competing clients',
    rung: 2,
    points: 2,
    expected: `when several clients start at once, ${englishList(progress.map((name) => (name === everyRequestAnswered.name ? everyRequestAnswered.says : `${name} holds`)))} within five seconds`,
    why: 'without faults, no request has a reason to wait forever',
    hint: 'Which node is still waiting at the end, and which step should have let it continue?',
    body: `    expectProgress()
    for (const clients of contests)
      expectFinished(competing(byHand(cluster(${literal(progress)})).drawPicks(), clients, ${RUN_LIMITS.untilMs}))
`,
  }
}

/** Returns the source of a workload, with a line for each client. */
export function clientsText(clients: Model['clients'], indent: string): string {
  const lines = Object.entries(clients).map(
    ([client, requests]) => `${indent}  ${key(client)}: ${literal(requests)},\n`,
  )
  return `{\n${lines.join('')}${indent}}`
}

/** Returns the source of a workload for random runs. */
export function loadText({ requests = [], clients }: Load, { contests }: ProtocolBehavior): string {
  if (clients === undefined)
    return requests.length === 0
      ? '{}'
      : `{ requests: [\n${requests.map((one) => `    ${literal(one)},\n`).join('')}  ] }`
  return `{ clients: ${contests.includes(clients) ? `contests[${contests.indexOf(clients)}]!` : clientsText(clients, '  ')} }`
}

export function scriptText(calls: readonly Call[], indent: string): string {
  return calls.map(([method, ...args]) => `\n${indent}.${method}(${args.map(literal).join(', ')})`).join('')
}

/** Returns the end of the name of the check that has these runs. */
function settingOf({ calls, faults, loads }: RandomRuns): string {
  if (calls !== undefined) return 'in random runs of one scenario'
  const setting = faults?.attack ? 'despite Byzantine nodes' : 'in random runs'
  return loads?.every(isOneClient) ? `for one client ${setting}` : setting
}

function randomRuns(setting: string, groups: readonly RandomRuns[], behavior: ProtocolBehavior): Check {
  const { calls, faults } = groups[0]!
  const start = calls === undefined ? '' : SCRIPTED
  const demands = groups.map(
    ({ runs, names = [], properties }) =>
      `${runs} random runs with ${englishList(names)} satisfy ${englishList(properties)}`,
  )
  return {
    name: `${holding(groups.flatMap(({ properties }) => properties))} ${setting}`,
    rung: 3,
    points: 2,
    expected: start + demands.join('; '),
    why: `a real system has ${englishList([...new Set(groups.flatMap(({ names = [] }) => names))])}`,
    hint: behavior.traffic.some(({ usesDisk }) => usesDisk)
      ? 'What does each message promise, and is that on disk by the time the node sends it?'
      : 'Which message or timer came at an unexpected moment, and what did the node assume when it handled it?',
    ...(faults?.attack && {
      points: 8,
      why: 'a Byzantine node may stay silent, repeat itself, or tell each node something else',
      hint: 'Which lie did a correct node act on? Who may send that message, and how many different nodes must agree?',
    }),
    body: `    expectProgress()\n${groups.map((group) => seriesText(group, behavior)).join('')}`,
  }
}

function seriesText(series: RandomRuns, behavior: ProtocolBehavior): string {
  const { properties, runs, loads = [], faults, names, mayLie, calls } = series
  const some = loads.map((one) =>
    behavior.loads.includes(one) ? `loads[${behavior.loads.indexOf(one)}]!` : literal(one),
  )
  const options = [
    `runs: ${runs}`,
    calls === undefined && loads.length === behavior.loads.length ? 'loads' : `loads: [${some.join(', ')}]`,
    ...(calls === undefined ? [] : ['script: scenario']),
    ...(faults === undefined ? [] : [`faults: ${literal(faults)}`]),
    ...(faults?.attack && mayLie ? [`mayLie: ${literal(mayLie)}`] : []),
    `names: ${literal(names)}`,
  ]
  return `    expect(
      underFaults(cluster(${literal(properties)}), {
${options.map((option) => `        ${option},\n`).join('')}      }),
    ).toHold()
`
}

/** The searches differ only in their property. */
function everySchedule(searches: readonly Search[], { properties }: ProtocolBehavior): Check {
  const { clients, calls, budgets, says, guidance, qualifier, maxStates: ownLimit } = searches[0]!
  const { after = [], maxStates = ownLimit ?? MAX_STATES } = guidance ?? {}
  const names = searches.map(({ property }) => property)
  const input =
    Object.keys(clients).length === 0 ? '' : `, {\n      clients: ${clientsText(clients, '      ')},\n    }`
  const run = `byHand(cluster(${literal(names)}${input}))`
  const where = guidance === null ? qualifier : after.length > 0 ? 'of one scenario' : `with ${says}`
  const explored = `explored(start, { budgets: ${literal(budgets)}, maxWorlds: ${2 * maxStates} })`
  const looksAhead = properties.some(({ name, judge }) => names.includes(name) && isFutureJudge(judge.kind))
  return {
    name: `${holding(names)} in every schedule${where === undefined ? '' : ` ${where}`}`,
    rung: 4,
    points: 3,
    expected: `${after.length > 0 ? SCRIPTED : ''}every schedule with ${says} satisfies ${englishList(names)}`,
    why: 'even a rare schedule will occur if the system runs long enough',
    hint: 'Step through the trace. After which step is the violation unavoidable?',
    body: `    expectProgress()
    const start = ${after.length > 0 ? `scenario(${run})` : run + scriptText(calls, '      ')}
    expect(${looksAhead ? `unlessUndecided(${explored})` : explored}).toHold()
`,
  }
}

function specification({ traffic }: ProtocolBehavior): Check {
  return {
    name: SPECIFICATION_CHECK,
    rung: 4,
    points: 2,
    expected: `on its own, each node (${traffic.map(({ role }) => role).join(', ')}) follows the rules and message formats of the task`,
    why: 'the other nodes and the clients rely on them',
    hint: 'Compare the marked message with the task.',
    body: `    expectProgress()
    for (const specification of specifications) expect(conforming(specification)).toHold()
`,
  }
}

/** Describes the messages in a clause, with each type between two `quote`s. */
export function inWords(observed: readonly ObservedMessage[], quote = ''): string {
  return englishList(
    observed.map(
      ({ verb, type, everyOf }) =>
        `${quote}${type}${quote} is ${verb === 'sent' ? 'sent' : 'emitted'}${everyOf ? ` by every ${everyOf.role}` : ''}`,
    ),
  )
}

/** Returns assertions that the run in the variable `run` contains the messages. */
export function expectations(observed: readonly ObservedMessage[], indent = '    '): string {
  return observed
    .flatMap((one) => (one.everyOf?.nodes ?? [null]).map((node) => ({ ...one, node })))
    .map(({ verb, type, node }) => {
      const who = node === null ? '' : `node: ${literal(node)}, `
      return `${indent}expect(run).${verb === 'sent' ? 'toSend' : 'toAnnounce'}({ ${who}type: ${literal(type)} })\n`
    })
    .join('')
}
