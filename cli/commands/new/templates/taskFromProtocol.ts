/** The template for the task of an exercise that is generated from a protocol. */

import { englishList } from '../../../../src/core/base/text/text.ts'
import type { Budgets } from '../../../../src/core/world/budgets.ts'
import type { Choice } from '../../../../src/core/world/choice.ts'
import type { FaultKind } from '../../../../src/core/world/tolerance.ts'
import type { ProbedRequest, ProtocolBehavior } from '../../../../src/exercises/generate/probeProtocol.ts'
import { ASYNCHRONY } from '../../../../src/exercises/generate/promisedFaults.ts'
import type { FieldTypes, RoleTraffic } from '../../../../src/exercises/generate/recordTraffic.ts'
import { everyRequestAnswered } from '../../../../src/library/kit/script/progress.ts'
import { DELAY_MS, RUN_LIMITS } from '../../../../src/library/kit/underFaults.ts'
import type { Subject } from './exercise.ts'
import { literal } from './literal.ts'
import { inWords } from './plannedChecks.ts'
import { type Detail, rulesIn } from './specification.ts'

/** Returns the names of the properties that some check tests. */
export function checkedProperties({ randomRuns, searches }: ProtocolBehavior): readonly string[] {
  return [...randomRuns.flatMap(({ properties }) => properties), ...searches.map(({ property }) => property)]
}

export function taskText(
  { slug, title }: Pick<Subject, 'slug' | 'title'>,
  behavior: ProtocolBehavior,
  detail: Detail | null,
): string {
  const { roles, says, requests, properties, traffic } = behavior
  const checked = checkedProperties(behavior)
  const section = (heading: string, items: readonly string[]): string =>
    items.length === 0 ? '' : `## ${heading}\n\n${items.map((item) => `- ${item}\n`).join('')}\n`
  const sections = [
    section('Client requests', requests.map(requestText)),
    ...traffic.map((one) => section(`The ${one.role}`, interfaceOf(one, behavior))),
    section(
      'Properties',
      [...properties, everyRequestAnswered]
        .filter(({ name }) => checked.includes(name))
        .map(
          ({ name, says: what }) =>
            `**${name}**${what === '' ? '' : `: ${what.replace(/^[^:]+: /, '')}`}${exemptionOf(name, behavior)}`,
        ),
    ),
    section('Assumptions', [
      ...assumptionsOf(behavior),
      ...byzantineAssumptions(behavior),
      ...workloadOf(behavior),
    ]),
    section('Rules', rulesIn(traffic, detail ?? 'requests')),
  ]
  return `---
lesson: ${slug}
---

# ${title}

Implement ${englishList(roles.map((role) => `the **${role}**`))}${says === '' ? '' : `: ${says}`}.${requests.length === 0 ? ' There are no clients, so the nodes act on their own.' : ''}

${sections.join('')}## What is not checked

How you organize your state${traffic.some(({ usesDisk }) => usesDisk) ? ', in memory and on disk' : ''}, and what you call your ${behavior.timing.rounds === undefined ? '' : 'other '}timers.
${behavior.hasPicks ? '\nWhether your choices are random. A deterministic choice in place of `ctx.pick` may pass, even where it is wrong.\n' : ''}`
}

/** Names the faults of the task under which no check requires a property. */
function exemptionOf(property: string, { faults, randomRuns, searches }: ProtocolBehavior): string {
  const budgets = searches.filter((one) => one.property === property).map((one) => one.budgets)
  const injected = randomRuns.flatMap(({ properties, names = [] }) =>
    properties.includes(property) ? names : [],
  )
  const spared = faults
    .filter(({ name }) => !injected.includes(name))
    .filter(
      ({ budget = {} }) =>
        !budgets.some((one) => Object.keys(budget).some((field) => Reflect.get(one, field))),
    )
  return spared.length === 0 ? '' : ` (not checked under ${englishList(spared.map(({ name }) => name))})`
}

/** States what the runs of competing clients and the random runs demand. */
function workloadOf({ contests, loads, progress, randomRuns }: ProtocolBehavior): readonly string[] {
  const sharesNode = contests.some((clients) => {
    const nodes = Object.values(clients).map(([first]) => first!.to)
    return new Set(nodes).size < nodes.length
  })
  const where = sharesNode ? 'even at the same node' : 'each at its own node'
  const finish = progress.length === 0 ? '' : ' All work must be finished by then.'
  const overlap = loads.some(({ clients = {} }) => Object.keys(clients).length > 1)
    ? ['Requests of different types may overlap.']
    : []
  const repeats = contests.some((clients) => Object.values(clients).some(({ length }) => length > 1))
  return [
    ...(contests.length === 0
      ? overlap
      : [
          `Several clients may have requests open at once, ${where}.${repeats ? ' After a reply, a client may send another request.' : ''}`,
        ]),
    ...(randomRuns.length === 0
      ? []
      : [
          `A run lasts five seconds.${finish} It may have at most ${RUN_LIMITS.maxSteps} steps, so don't let a timer repeat every few milliseconds.`,
        ]),
  ]
}

/** States the timing and the faults of the checks, which a correct answer depends on. */
function assumptionsOf({
  timing: { timing, rounds, wire },
  searches,
  faults,
  randomRuns,
  guidance,
  staysDown,
}: ProtocolBehavior): readonly string[] {
  const has = (fault: FaultKind, budget: keyof Budgets, step: Choice['kind']): boolean =>
    faults.some(({ kind }) => kind === fault) ||
    searches.some(({ budgets }) => budgets[budget]) ||
    guidance?.steps.includes(step) === true
  const lateMs = Math.max(0, ...randomRuns.map((runs) => runs.faults?.lateMs ?? 0))
  const delay = `A message takes at most ${DELAY_MS[1] + lateMs} ms`
  const repeatsRequests = searches.some(
    ({ budgets, clients }) => budgets.duplicates && Object.keys(clients).length > 0,
  )
  const firesEarly =
    lateMs >= ASYNCHRONY.plan.lateMs! || searches.some(({ budgets }) => budgets.timeouts !== 0)
  const unlimited = firesEarly ? 'A message may take longer than any timeout.' : `${delay}.`
  return [
    timing === 'synchronous'
      ? `Timeouts are accurate. ${delay}, and a timer fires when it is due.`
      : rounds === undefined
        ? unlimited
        : `${delay}. Name the timer that waits for messages \`${rounds}\`, because any other may fire early.`,
    wire === 'fifo'
      ? 'Messages from one node to another arrive in order.'
      : 'Messages may overtake each other.',
    ...(has('crash', 'crashes', 'crash') ? [describeCrashes(staysDown)] : []),
    ...(has('duplicate', 'duplicates', 'duplicate')
      ? [`A message may arrive twice${repeatsRequests ? ", even a client's request" : ''}.`]
      : []),
    ...(has('loss', 'drops', 'drop') ? ['A message may be lost.'] : []),
    ...(has('partition', 'partitions', 'cut') ? ['The network may partition.'] : []),
    ...(has('pause', 'pauses', 'pause') ? ['A node may pause.'] : []),
    ...faults.flatMap(({ plan }) =>
      plan.driftPpm ? `A clock may drift by ${plan.driftPpm / 10_000}%.` : [],
    ),
  ]
}

function describeCrashes(staysDown: ProtocolBehavior['staysDown']): string {
  const midway = 'even partway through a handler, so the order of its effects matters'
  if (staysDown === undefined) return `A node may crash and restart, ${midway}.`
  const { count, among } = staysDown
  const nodes = among === undefined ? 'the nodes' : englishList(among.map((node) => `\`${node}\``))
  return `A node may crash, ${midway}. Any ${count === 1 ? 'one' : count} of ${nodes} may stay down for good. A node that does restart has only its disk.`
}

function byzantineAssumptions({ randomRuns, guidance, forged }: ProtocolBehavior): readonly string[] {
  const runs = randomRuns.find(({ faults, calls }) => faults?.attack && calls === undefined)
  if (runs === undefined)
    return guidance?.budgets.traitors || guidance?.steps.includes('traitor')
      ? ['A node may be Byzantine.']
      : []
  const among =
    runs.mayLie === undefined ? 'the nodes' : englishList(runs.mayLie.map((node) => `\`${node}\``))
  return [
    `Any ${runs.faults!.traitors === 1 ? 'one' : runs.faults!.traitors} of ${among} may be Byzantine. Such a node may withhold or repeat messages, put false values into their fields, and tell each node something else. It may also send messages out of turn, even before the first request.`,
    "A Byzantine node can't forge a message's `from`, and it owes its clients no reply.",
    forged.length === 0
      ? 'Requests come only from clients.'
      : `A Byzantine node may also send ${englishList(forged.map((type) => `\`${type}\``))}, as if it were a client.`,
  ]
}

function requestText({ type, body, role, says, inputs, awaited, eventually }: ProbedRequest): string {
  const condition =
    awaited.length === 0 || inputs !== undefined ? '' : `if every ${role} gets such a request, `
  const results = eventually.length === 0 ? '' : ` Without faults, ${condition}${inWords(eventually, '`')}.`
  const example = Object.keys(body).length > 1 ? ` An example is \`${literal(body)}\`.` : ''
  const values = inputs?.map((fields) => `\`${literal(fields)}\``).join(' or ')
  const once =
    values === undefined
      ? ''
      : ` Every ${role} gets exactly one at the start, with ${values}. They arrive up to ${DELAY_MS[1]} ms apart, so a peer's message may come first.`
  return `\`${type}\`, sent to the ${role}: ${says}.${example}${once}${results}`
}

function interfaceOf(
  { role, sends, outputs }: RoleTraffic,
  { names, assignment }: ProtocolBehavior,
): readonly string[] {
  const formats = (verb: string, types: FieldTypes): readonly string[] =>
    Object.entries(types).map(([type, fields]) => {
      const rest = Object.entries(fields).map(
        ([name, shape]) => `, ${name}: ${shape.replace('?', ' | null').replace('any', 'Json')}`,
      )
      return `${verb} \`{ type: ${literal(type)}${rest.join('')} }\`.`
    })
  const contextOf = (node: string): string => {
    const { peers, config } = assignment[node]!
    const settings = Object.keys(config).length === 0 ? '' : `, and \`ctx.config\` is \`${literal(config)}\``
    return `\`ctx.peers\` is \`${literal(peers)}\`${settings}`
  }
  const nodes = names.filter((node) => assignment[node]!.role === role)
  return [
    ...[...Map.groupBy(nodes, contextOf)].map(
      ([context, alike]) => `On ${englishList(alike.map((node) => `\`${node}\``))}, ${context}.`,
    ),
    ...formats('It sends', sends),
    ...formats('It emits, with `ctx.output`,', outputs),
  ]
}
