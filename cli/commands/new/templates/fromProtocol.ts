/** The file templates for an exercise generated from a protocol's roles and properties. */

import type { ProtocolBehavior } from '../../../../src/exercises/generate/probeProtocol.ts'
import { literal } from './literal.ts'
import {
  type Check,
  clientsText,
  expectations,
  loadText,
  plannedChecks,
  requestedRun,
  scriptText,
  spontaneousRun,
} from './plannedChecks.ts'
import { type Detail, specificationText } from './specification.ts'
import { taskText } from './taskFromProtocol.ts'

export interface FromProtocol {
  readonly slug: string
  readonly title: string
  readonly behavior: ProtocolBehavior
  readonly starter: string
  /** Null if the protocol's nodes couldn't be copied. */
  readonly solution: string | null
  /** The file, relative to the checks, and the export of a course's protocol. Null for a built-in one. */
  readonly own: { readonly file: string; readonly exportName: string } | null
  /** A copy of the course's protocol without its nodes. If there is one, the checks import it instead of `own`. */
  readonly definition: string | null
  /** How much the specification checks. Null if there is none, because the solution fails every version. */
  readonly detail: Detail | null
  /** The wrong answers, each with the first of the planned checks that it fails. */
  readonly wrong: readonly WrongChange[]
}

/** A flaw of the protocol, as a diff of the solution. */
export interface WrongChange {
  readonly name: string
  readonly check: string
  readonly says: string
  readonly diff: string
}

/** Returns the contents of each file, keyed by its path relative to the exercise folder. */
export function filesFromProtocol(subject: FromProtocol): { readonly [path: string]: string } {
  const { slug, title, behavior, starter, solution, definition, detail, wrong } = subject
  const checks = plannedChecks(behavior, detail !== null)
  const entries = wrong.map(
    ({ name, check, says, diff }) =>
      `\n### ${name}\n\n${says}\n\nFails: ${check}\n\n\`\`\`diff\n${diff}\n\`\`\`\n`,
  )
  return {
    'task.md': taskText(subject, behavior, detail),
    'start.ts': `/** ${title}: your answer. The task is in task.md. */\n${starter}`,
    'first.scenario': scenario(slug, behavior),
    'hidden/solution.ts':
      solution ?? `/** The reference solution, which you still have to write. */\n${starter}`,
    'hidden/checks.test.ts': checksText(subject, checks),
    ...(definition !== null && { 'hidden/protocol.ts': definition }),
    ...(detail !== null && { 'hidden/specification.ts': specificationText(behavior, detail) }),
    ...(entries.length > 0 && { 'hidden/wrong.md': `# Wrong answers\n${entries.join('')}` }),
  }
}

function scenario(slug: string, behavior: ProtocolBehavior): string {
  const { names, client, requests, spontaneous, crashed, hasPicks } = behavior
  const first = requests[0]
  const sent = first === undefined ? [] : [{ ...first, client }, ...first.awaited]
  return `# Your own scenario. The check command runs it on your answer, but it earns no points.
# Edit it or add more: every .scenario file in this folder is run.
cluster ${slug} ${names.join(' ')}
${sent.map((one) => `request ${one.client} ${one.to} ${one.body.type}\n`).join('')}${crashed === null ? '' : `crash ${crashed}\n`}run 5s${hasPicks ? ' pick=random' : ''}
${(first?.eventually ?? spontaneous).map(({ verb, type }) => `expect ${verb} ${type}\n`).join('')}`
}

const LABEL = `  // A lie differs from the truth only in its values, so a trace shows them.
  const label: NonNullable<Protocol['label']> = ({ type, ...fields }) =>
    [type, ...Object.values(fields).filter((value) => typeof value !== 'object')].join(' ')
`

const LEVELS = ['one message', 'one scenario', 'chaos', 'every schedule']

function checksText(
  { slug, title, behavior, own, definition }: FromProtocol,
  checks: readonly Check[],
): string {
  const { protocol, roles, client, requests, spontaneous, contests, loads, guidance } = behavior
  const groups = LEVELS.map((level, i) => {
    const tests = checks.filter(({ rung }) => rung === i + 1).map(testText)
    return tests.length === 0 ? '' : `\ndescribe('${level}', () => {\n${tests.join('\n')}})\n`
  }).join('')
  const used = (name: string): readonly string[] => (groups.includes(`${name}(`) ? [name] : [])
  const names = [
    'answer',
    ...(requests.length === 0 ? [] : ['type Body']),
    'byHand',
    ...used('competing'),
    ...used('conforming'),
    'defineProtocol',
    'everyRequestAnswered',
    ...used('expectFinished'),
    ...used('explored'),
    ...(groups.includes('underFaults(') ? ['type Load'] : []),
    'type Model',
    'makeModel',
    'type Protocol',
    ...(guidance?.after.length ? ['type ScriptedRun'] : []),
    'scenariosOn',
    ...used('underFaults'),
    ...used('unlessUndecided'),
  ]
  const hasLies = behavior.faults.some(({ kind }) => kind === 'byzantine')
  const [first] = requests
  const start = first === undefined ? spontaneousRun(behavior) : requestedRun(first)
  const progress = `
/** Nodes that do nothing violate no invariant, so a check of one first requires that something happens. */
function expectProgress(): void {
  const run = ${start}.wait(5000)
${expectations((first?.eventually ?? spontaneous).slice(0, 1), '  ')}}
`
  const parts = [
    `/** The hidden checks of ${title.toLowerCase()}, generated from ${protocol}, from the simplest to the hardest. */\n`,
    own === null ? "import { protocols } from 'splitbrain'\n" : '',
    `import {\n${names.map((name) => `  ${name},\n`).join('')}} from 'splitbrain/checks'\n`,
    "import { describe, expect, test } from 'vitest'\n",
    definition === null ? '' : "import { reference } from './protocol.ts'\n",
    own === null || definition !== null
      ? ''
      : `import { ${own.exportName} as reference } from ${literal(own.file)}\n`,
    groups.includes('conforming(') ? "import { specifications } from './specification.ts'\n" : '',
    own === null ? `\nconst reference = protocols.find(({ name }) => name === '${protocol}')!\n` : '',
    `
/** The reference protocol with the learner's nodes, whose state its \`view\` would not understand. */
function protocol(): Protocol {
  const nodes = answer(${roles.map(literal).join(', ')})
  const { view: _, ...shared } = reference
${hasLies ? LABEL : ''}  return defineProtocol({ ${hasLies ? 'label, ' : ''}...shared, name: '${slug}', roles: () => nodes })
}

scenariosOn(() => [protocol()])

/** A cluster that checks only the named properties. */
function cluster(names: readonly string[] = [], input: Parameters<typeof makeModel>[1] = {}): Model {
  const properties = [...reference.properties, everyRequestAnswered].filter(({ name }) => names.includes(name))
  const model = makeModel(protocol(), { ...input, properties })
  // A trace is replayed on the first model of its check that has the same params, so they must tell models apart.
  return { ...model, params: { ...model.params, checked: [...names, JSON.stringify(model.clients)] } }
}
`,
    first === undefined
      ? ''
      : `\nconst request = (to: string, body: Body${behavior.hasPicks ? ', seed?: number' : ''}) =>\n  byHand(cluster(${literal(behavior.invariants)})).drawPicks(${behavior.hasPicks ? 'seed' : ''}).request(to, body, ${literal(client)})\n`,
    contests.length > 0
      ? `\n/** Clients that compete. Each sends its next request once it has a reply. */\nconst contests: Model['clients'][] = [\n${contests.map((one) => `  ${clientsText(one, '  ')},\n`).join('')}]\n`
      : '',
    groups.includes('underFaults(')
      ? `\n/** Random runs take these workloads in turn, and draw any inputs. */\nconst loads: Load[] = [\n${loads.map((one) => `  ${loadText(one, behavior)},\n`).join('')}]\n`
      : '',
    guidance?.after.length
      ? `\nconst scenario = (run: ScriptedRun): ScriptedRun =>\n  run${scriptText(guidance.calls, '    ')}\n`
      : '',
    groups.includes('expectProgress(') ? progress : '',
    groups,
  ]
  return parts.join('')
}

function testText({ name, rung, points, expected, why, hint, body }: Check): string {
  return `  test(${literal(name)}, {
    meta: {
      rung: ${rung},
      points: ${points},
      generated: true,
      expected: ${literal(expected)},
      why: ${literal(why)},
      hints: [${literal(hint)}],
    },
  }, () => {
${body}  })
`
}
