/** The template for an incident whose suspects are a protocol's faulty variants. */

import { ignoreError } from '../../../../src/core/base/errors.ts'
import { capitalize, englishList } from '../../../../src/core/base/text/text.ts'
import type { Body } from '../../../../src/core/node/node.ts'
import type { ClientRequest, Protocol } from '../../../../src/core/world/model.ts'
import { makeModel, variant } from '../../../../src/core/world/protocol.ts'
import { type ProtocolBehavior, probeProtocol } from '../../../../src/exercises/generate/probeProtocol.ts'
import type { RoleTraffic } from '../../../../src/exercises/generate/recordTraffic.ts'
import { CheckFailed } from '../../../../src/library/kit/failure/checkFailure.ts'
import { byHand } from '../../../../src/library/kit/script/scriptedRun.ts'
import { UsageProblem } from '../../../errors.ts'
import { findProof, type Proof } from '../findProofs.ts'
import type { SearchRequest } from '../searchRequest.ts'

const MAX_CAUSES = 3
const MAX_DISTURBED_TYPES = 2
const PAUSE = 'run {150..250}ms'

interface Draft {
  readonly title: string
  readonly lesson: string
  readonly request: SearchRequest
  readonly behavior: ProtocolBehavior
  readonly proof: Proof
  readonly logsEveryNode: boolean
}

/**
 * Returns versions of the incident, the preferred one first: with more suspects, and then with shorter logs.
 * Throws `UsageProblem` unless a small search finds two variants that violate the same property.
 */
export function incidentDrafts(title: string, request: SearchRequest, lesson: string): readonly string[] {
  const { protocol } = request
  const proof = findProof(request, 2, MAX_CAUSES)
  if ('why' in proof)
    throw new UsageProblem(
      `an incident needs two faulty variants that violate the same property, but ${proof.why}`,
      proof.remedy,
    )
  // An incident needs only the protocol's traffic, so skip the searches.
  const behavior = probeProtocol({ ...protocol, properties: [], tolerates: [] })
  if ('failure' in behavior)
    throw new UsageProblem(
      `in a run without faults, ${behavior.failure ?? `${protocol.name} neither replies nor emits an output`}`,
      'change that, or leave out --protocol to adapt a complete example',
    )
  const all = proof.flaws
  const fewer = all.length > 2 ? all.toReversed().map((omitted) => all.filter((one) => one !== omitted)) : []
  return [all, ...fewer].flatMap((flaws) =>
    [false, true].map((logsEveryNode) =>
      incidentText({ title, lesson, request, behavior, proof: { ...proof, flaws }, logsEveryNode }),
    ),
  )
}

function incidentText({ title, lesson, request, behavior, proof, logsEveryNode }: Draft): string {
  const { protocol, after } = request
  const { property, says, flaws, opening, search } = proof
  const logs = behavior.traffic.flatMap((one) => logLines(one, logsEveryNode ? '' : ` node=${one.self}`))
  const cells = [
    cell(`system symptom=${property}`, `cluster ${protocol.name} delay=1..4`),
    'Each night shuffles these episodes. Between them, they must trigger every cause.',
    ...episodes(protocol, behavior, flaws),
    ...(after.length === 0
      ? []
      : [cell('episode at=end', 'The night ends as the proof begins.', '----', ...after, 'run 1s')]),
    'The nodes log only these events. For every innocent suspect, some line must be impossible. To log a value of a picture, add `changed NAME :: now {value}`.',
    cell('logs', ...new Set(logs)),
    ...flaws.map(({ rule, name, says }) =>
      cell(
        `cause id=${rule.toLowerCase()}-${name} rule.${rule}=${name}`,
        `${capitalize(says || `the ${rule} rule is ${name}`)}.`,
        '----',
        'Look for a line that this code could not have logged.',
      ),
    ),
    cell('fix id=faster delay=1', 'Move to a faster network.', '----', 'That changes only the timing.'),
    ...[...new Set(flaws.map(({ rule }) => rule))].map((rule) =>
      cell(`fix id=${rule.toLowerCase()} rule.${rule}=`, `Restore the correct ${rule} rule.`),
    ),
    cell('proof', ...opening, search),
  ]
  return `---
title: "${title}"
lesson: ${lesson}
---

The service promises that ${says || `${property} holds`}. Last night it broke that promise.

${cells.join('\n\n')}

Write the debrief here: what went wrong, and why only one fix is enough.
`
}

function episodes(
  protocol: Protocol,
  { traffic, requests }: ProtocolBehavior,
  flaws: Proof['flaws'],
): string[] {
  const { names, roleOf } = makeModel(protocol).cluster
  const [a = [], b = []] = ['a', 'b'].map((client) =>
    requests.flatMap(({ to, type, body }) => [
      `request ${client}{id} ${to} ${type}${freshFields(body)}`,
      PAUSE,
    ]),
  )
  const optional = (says: string, ...commands: string[]) =>
    cell('episode times=0..1', says, '----', ...commands)
  const outages = traffic.map(({ role }) => {
    const nodes = names.filter((name) => roleOf[name] === role)
    return optional(
      `The power fails for ${englishList(nodes)} after a{id} is served. Then b{id} arrives, and a{id} returns.`,
      ...[...a, ...nodes.map((node) => `crash ${node}`), 'run {15..40}ms'],
      ...[...nodes.map((node) => `restart ${node}`), PAUSE, ...b, ...a],
    )
  })
  const [first] = requests
  const awaited = first?.awaited ?? []
  // A night in which an `await` times out is discarded, so the message must be sent under every cause.
  const early = flaws.map(({ name, rule, is }) => typesSent(variant(protocol, name, { [rule]: is }), first))
  const internal = [...new Set(traffic.flatMap(({ sends }) => Object.keys(sends)))].filter(
    (type) =>
      isWord(type) &&
      early.every((types) => types.includes(type)) &&
      traffic.some(({ inputs }) => inputs.some((one) => one.type === type)),
  )
  const [request = PAUSE, ...rest] = a
  const faults = Object.entries({ drop: 'loses', dup: 'duplicates' }).flatMap(([verb, says]) =>
    internal
      .slice(0, MAX_DISTURBED_TYPES)
      .map((type) =>
        optional(`The network ${says} one ${type}.`, request, `await ${type}`, `${verb} ${type}`, ...rest),
      ),
  )
  const arrivals = awaited.flatMap(({ to, body }) => [`request ${to}-{id} ${to} ${body.type}`, PAUSE])
  return [
    cell(
      'episode',
      'Clients a{id} and b{id} are served without any fault.',
      '----',
      ...(a.length === 0 ? [PAUSE] : [...a, ...b]),
    ),
    ...outages,
    ...faults,
    ...(awaited.length === 0
      ? []
      : [cell('episode at=end', 'The other nodes get their requests.', '----', ...arrivals)]),
  ]
}

/** Returns the types of message sent within a second of the request, or else once the cluster has settled. */
function typesSent(protocol: Protocol, request: ClientRequest | undefined): readonly string[] {
  const run = byHand(makeModel(protocol, { properties: [] }))
  // A faulty variant may throw or never rest. Its messages until then still count.
  const wait = (): unknown => ignoreError(CheckFailed, () => run.wait(1000))
  if (request === undefined) wait()
  else run.request(request.to, request.body, 'a1')
  const earlier = run.sent.length
  wait()
  return run.sent.slice(earlier).map(({ body }) => body.type)
}

/** Neither `await` nor a line of the logs can name a type that contains a space. */
function isWord(type: string): boolean {
  return !/\s/.test(type)
}

/** Gives each episode its own value of every field that looks like an id, such as `tx=t1`. */
function freshFields(body: Body): string {
  return Object.entries(body)
    .filter(([name, value]) => name !== 'type' && /^[a-z]+\d+$/i.test(String(value)))
    .map(([name, value]) => ` ${name}=${String(value).replace(/\d+$/, '{id}')}`)
    .join('')
}

function logLines({ inputs, sends, outputs }: RoleTraffic, filter: string): string[] {
  const line = (kind: string, type: string, says: string, body: object = {}): string => {
    if (!isWord(type)) return `# "${type}" can't be logged, because its name has a space.`
    const fields = Object.keys(body).flatMap((name) => (name === 'type' ? [] : ` ${name}={${name}}`))
    return `${kind} ${type}${filter} :: ${says}${fields.join('')}`
  }
  return [
    ...inputs.map(({ type, samples }) => line('got', type, `got ${type} from {from}`, samples[0]?.body)),
    ...Object.entries(sends).map(([type, body]) => line('sent', type, `sent ${type}`, body)),
    ...Object.entries(outputs).map(([type, body]) => line('output', type, type, body)),
  ]
}

function cell(heading: string, ...lines: readonly string[]): string {
  return `\`\`\`${heading}\n${lines.join('\n')}\n\`\`\``
}
