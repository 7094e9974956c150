/** Plans the checks of an exercise that is generated from a protocol, and writes the body of each. */

import { englishList } from '../../../../src/core/base/text.ts'
import { DELAY_MS, RUN_LIMITS, RUNS } from '../probeProperties.ts'
import type { ObservedMessage, ProbedRequest, ProtocolBehavior } from '../probeProtocol.ts'
import { MAX_STATES, type Search } from '../probeSearches.ts'
import { key, literal } from './literal.ts'

export interface Check {
  readonly kind: 'request' | 'property' | 'specification'
  /** The types of request, or the properties, that it tests. */
  readonly subjects: readonly string[]
  /** Returns the name of the check, given the subjects in words. */
  nameOf(subjects: string, isPlural: boolean): string
  readonly rung: number
  readonly points: number
  readonly expected: string
  readonly why: string
  readonly hint: string
  /** The source of the test's body. */
  readonly body: string
}

export const SPECIFICATION_CHECK = 'follows the specification'
const MAX_NAMED = 3

export function checkName({ subjects, nameOf }: Check): string {
  const named = subjects.length > MAX_NAMED ? [subjects[0]!, `${subjects.length - 1} others`] : subjects
  return nameOf(englishList(named), subjects.length > 1)
}

/** Returns every check that can be generated, in the order in which they run. */
export function plannedChecks(behavior: ProtocolBehavior, hasSpecification: boolean): readonly Check[] {
  return [
    ...behavior.requests.filter(({ immediately }) => immediately.length > 0).map(reactsTo),
    ...behavior.requests.filter(({ eventually }) => eventually.length > 0).map(completes),
    ...(behavior.spontaneous.length === 0 ? [] : [startsByItself(behavior)]),
    ...(behavior.randomRuns.length === 0 ? [] : [randomRuns(behavior)]),
    ...behavior.searches.map(everySchedule),
    ...(hasSpecification ? [specification(behavior)] : []),
  ]
}

/**
 * `audit` requires a wrong answer for each check, so a check for which none was found becomes part of a
 * neighbor that has one, preferably of its own kind. Every wrong answer then still fails the same check first.
 * The result maps the name that a remaining check had before to what it has become.
 */
export function mergedChecks(
  checks: readonly Check[],
  proven: readonly string[],
): ReadonlyMap<string, Check> {
  const isProven = (check: Check): boolean => proven.includes(checkName(check))
  const hosts = checks.filter(isProven)
  const merged = new Map((hosts.length === 0 ? checks : hosts).map((check) => [checkName(check), check]))
  for (const [i, check] of checks.entries()) {
    if (isProven(check) || hosts.length === 0) continue
    const neighbors = [checks.slice(0, i).findLast(isProven), checks.slice(i).find(isProven)]
    const name = checkName(neighbors.find((one) => one?.kind === check.kind) ?? neighbors[0] ?? neighbors[1]!)
    const host = merged.get(name)!
    merged.set(name, {
      ...host,
      subjects:
        host.kind === check.kind ? [...new Set([...host.subjects, ...check.subjects])] : host.subjects,
      expected: `${host.expected}; ${check.expected}`,
      body: `${host.body}\n${check.body}`,
    })
  }
  return merged
}

function reactsTo({ type, to, body, immediately }: ProbedRequest): Check {
  const run = `after${variablePart(type)}`
  return {
    kind: 'request',
    subjects: [type],
    nameOf: (subjects) => `reacts to ${subjects}`,
    rung: 1,
    points: 1,
    expected: `when ${to} receives ${type}, ${inWords(immediately)}`,
    why: 'the request makes no progress until the node acts on it',
    hint: 'What does the node send or emit first?',
    body: `    const ${run} = request(${literal(to)}, ${literal(body)}).deliver({ to: ${literal(to)}, type: ${literal(type)} })
${expectations(run, to, immediately)}`,
  }
}

/** Returns the source of a run that has the request and those that it awaits. */
export function requestedRun({ to, body, awaited }: ProbedRequest): string {
  const others = awaited.map(
    (one) => `.request(${[one.to, body, one.client].map((part) => literal(part)).join(', ')})`,
  )
  return `request(${literal(to)}, ${literal(body)})${others.join('')}`
}

function completes(request: ProbedRequest): Check {
  const { type, to, awaited, eventually } = request
  const run = `completed${variablePart(type)}`
  return {
    kind: 'request',
    subjects: [type],
    nameOf: (subjects) => `completes ${subjects}`,
    rung: 2,
    points: 1,
    expected: `within five seconds of the ${type} request to ${englishList([to, ...awaited.map((one) => one.to)])}, ${inWords(eventually)}`,
    why: 'without faults, nothing prevents the request from completing',
    hint: 'Step through the trace: which node is waiting, and for which message?',
    body: `    const ${run} = ${requestedRun(request)}.wait(5000)\n${expectations(run, null, eventually)}`,
  }
}

/** Returns the source of the run in which a protocol without requests shows its behavior. */
export function spontaneousRun({ crashed }: ProtocolBehavior): string {
  return `byHand(cluster())${crashed === null ? '' : `.crash(${literal(crashed)})`}`
}

function startsByItself(behavior: ProtocolBehavior): Check {
  const { spontaneous, crashed } = behavior
  return {
    kind: 'request',
    subjects: [],
    nameOf: () => (crashed === null ? 'starts without a request' : 'reacts to a crash'),
    rung: 2,
    points: 1,
    expected: `within ${crashed === null ? 'the first five seconds' : `five seconds of a crash of ${crashed}`}, ${inWords(spontaneous)}`,
    why: 'there are no clients, so the nodes have to act on their own',
    hint:
      crashed === null
        ? 'What does the first node do in start?'
        : `How does a node notice that ${crashed} is silent?`,
    body: `    const run = ${spontaneousRun(behavior)}.wait(5000)\n${expectations('run', null, spontaneous)}`,
  }
}

function randomRuns(behavior: ProtocolBehavior): Check {
  const groups = behavior.randomRuns
  const requests = behavior.workload.map((one) => `      ${literal(one)},\n`).join('')
  const runs = groups.map(
    ({ plan, faults, properties }) => `    expect(
      simulated(() => cluster(${literal(properties)}, { options: { delayMs: ${literal(DELAY_MS)} } }), {
        runs: ${RUNS},
        run: () => ({
          untilMs: ${RUN_LIMITS.untilMs},
          maxSteps: ${RUN_LIMITS.maxSteps},
          requests${requests === '' ? ': []' : ''},
          faults: ${literal(plan)},
        }),
        faults: ${literal(faults)},
      }),
    ).toHold()
`,
  )
  return {
    kind: 'property',
    subjects: groups.flatMap(({ properties }) => properties),
    nameOf: (subjects, isPlural) => `${subjects} ${isPlural ? 'hold' : 'holds'} in random runs`,
    rung: 3,
    points: 2,
    expected: groups
      .map(
        ({ faults, properties }) =>
          `${RUNS} random runs with ${englishList(faults)} satisfy ${englishList(properties)}`,
      )
      .join('; '),
    why: `${englishList([...new Set(groups.flatMap(({ faults }) => faults))])} occur in any real system`,
    hint: behavior.traffic.some(({ usesDisk }) => usesDisk)
      ? 'What does each message promise, and is that on disk by the time the node sends it?'
      : 'Which message or timer came at an unexpected moment, and what did the node assume when it handled it?',
    body: `    expectProgress()\n${requests === '' ? '' : `    const requests: { atMs: number; client: string; to: string; body: Body }[] = [\n${requests}    ]\n`}${runs.join('')}`,
  }
}

function everySchedule({ property, clients, budgets, says, guidance }: Search): Check {
  const start = `${guidance === null ? 'for' : 'chosenFor'}${variablePart(property)}`
  const { after = [], calls = [], maxStates = MAX_STATES } = guidance ?? {}
  const lines = Object.entries(clients).map(
    ([client, requests]) => `        ${key(client)}: ${literal(requests)},\n`,
  )
  const input = lines.length === 0 ? '' : `, {\n      clients: {\n${lines.join('')}      },\n    }`
  const model = `cluster([${literal(property)}]${input})`
  const script = calls.map(([method, ...args]) => `\n      .${method}(${args.map(literal).join(', ')})`)
  const where = guidance === null ? '' : after.length > 0 ? ' of one scenario' : ` with ${says}`
  return {
    kind: 'property',
    subjects: [property],
    nameOf: (subjects, isPlural) => `${subjects} ${isPlural ? 'hold' : 'holds'} in every schedule${where}`,
    rung: 4,
    points: 3,
    expected: `${after.length > 0 ? `after "${after.join('; ')}", ` : ''}every schedule with ${says} satisfies ${property}`,
    why: 'even a rare schedule will occur if the system runs long enough',
    hint: 'Step through the trace. After which step is the violation unavoidable?',
    body: `    expectProgress()
    const ${start} = ${script.length === 0 ? model : `byHand(${model})${script.join('')}`}
    expect(explored(${start}, { budgets: ${literal(budgets)}, maxWorlds: ${2 * maxStates} })).toHold()
`,
  }
}

function specification({ traffic }: ProtocolBehavior): Check {
  return {
    kind: 'specification',
    subjects: [],
    nameOf: () => SPECIFICATION_CHECK,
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

/** Turns a name such as `take-ticket` into `TakeTicket`. */
function variablePart(name: string): string {
  return name.replace(/(?:^|[^A-Za-z0-9]+)(.?)/g, (_, letter: string) => letter.toUpperCase())
}

/** Describes the messages in a clause, with each type between two `quote`s. */
export function inWords(observed: readonly ObservedMessage[], quote = ''): string {
  return englishList(
    observed.map(({ verb, type }) => `${quote}${type}${quote} is ${verb === 'sent' ? 'sent' : 'emitted'}`),
  )
}

/** Returns assertions that the run in the variable `run` contains the messages, from the node `by` if given. */
export function expectations(run: string, by: string | null, observed: readonly ObservedMessage[]): string {
  return observed
    .map(({ verb, type }) => {
      const who = by === null ? '' : `${verb === 'sent' ? 'from' : 'node'}: ${literal(by)}, `
      return `    expect(${run}).${verb === 'sent' ? 'toSend' : 'toAnnounce'}({ ${who}type: ${literal(type)} })\n`
    })
    .join('')
}
