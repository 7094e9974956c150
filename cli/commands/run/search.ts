/** The `explore` and `fuzz` commands, and the command builder that they share with `simulate`. */

import { say } from '../../../src/core/base/text/language.ts'
import { joined, prose, withoutMarkings } from '../../../src/core/base/text/localizableText.ts'
import { plain, toned, type View } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { forScreen } from '../../../src/core/draw/timeline/forScreen.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { ProblemInProtocol, problemWithSetting } from '../../../src/core/scenario/problem.ts'
import { NOTHING, type Result } from '../../../src/core/scenario/session.ts'
import { begin } from '../../../src/core/world/apply.ts'
import { FAULT_FREE } from '../../../src/core/world/budgets.ts'
import { choices } from '../../../src/core/world/choices.ts'
import { isSearchedByDefault, isSimulatedByDefault } from '../../../src/core/world/property.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { QueueAddress } from '../../../src/host/queue/queueAddress.ts'
import { WorkQueue } from '../../../src/host/queue/workQueue.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { OUR_BUG } from '../../../src/lessons/run/kernel/kernel.ts'
import { InvalidFiles, NoVerdict, UsageProblem } from '../../errors.ts'
import {
  type CliCommand,
  exitForVerdicts,
  type Io,
  type Options,
  optionValue,
  print,
  printJson,
} from '../command.ts'
import { queueOf } from '../options/queueOption.ts'
import { LineRunner } from './lineRunner.ts'
import { searchBriefly } from './searchBriefly.ts'

export const explore: CliCommand = searchCommand({
  command: 'explore',
  says: 'model-check a protocol: try every schedule within the given bounds, and show a shortest counterexample',
  summary: 'search every schedule of a protocol',
  explicitRequestsOnly: true,
  isOftenSmall: true,
  options: [
    ['--crashes <n>', 'the maximum number of crashes'],
    ['--drops <n>', 'the maximum number of lost messages, or "any" for no limit'],
    ['--dups <n>', 'the maximum number of duplicated messages'],
    ['--timeouts <n>', 'the maximum number of timers that fire, or "any" for no limit'],
    ['--may-crash <nodes>', 'the nodes that may crash, such as n1,n2'],
    ['--byzantine <n>', 'the maximum number of Byzantine nodes, or their names, such as n1,n2'],
    ['--lies <n>', 'the maximum number of lies by Byzantine nodes'],
    ['--depth <n>', 'search only traces with at most this many steps'],
    ['--states <n>', 'give up after this many states'],
    ['--symmetry', 'count states that differ only by a renaming of interchangeable nodes as one'],
  ],
})

export const fuzz: CliCommand = searchCommand({
  command: 'fuzz',
  says: 'run a protocol many times with random faults, and show a minimized counterexample',
  summary: 'test a protocol with many random runs',
  unsupportedKinds: ['nonBlocking', 'sometimes'],
  takesQueue: true,
  options: [
    ['--seeds <n>', 'the number of runs'],
    ['--seed <n>', 'the seed of the first run'],
    ['--loss <chance>', 'the maximum probability that a message is lost'],
    ['--crashes <n>', 'the maximum number of crashes per run'],
    ['--partitions <n>', 'the maximum number of partitions per run'],
    ['--may-crash <nodes>', 'the nodes that may crash, such as n1,n2'],
    ['--byzantine <n>', 'the maximum number of Byzantine nodes, or their names, such as n1,n2'],
    ['--lies <chance>', 'the probability that a message from a Byzantine node is a lie; default: 1'],
    ['--tolerated', 'test only the faults and properties that the protocol declares'],
    ['--strategy <name>', 'swarm, or rounds for bugs that need several leader changes; default: swarm'],
    ['--workers <n>', 'the number of threads, which does not affect the result; default: 1'],
  ],
})

interface SearchDefinition {
  readonly command: string
  /** Whether the command always checks every property and so takes no property arguments. */
  readonly checksAll?: boolean
  /** The kinds of property that the command cannot check. They are skipped unless the user names them. */
  readonly unsupportedKinds?: readonly string[]
  /** Whether the work can be distributed to other machines with `--queue`. */
  readonly takesQueue?: boolean
  /** Whether clients send only the requests that the user specifies. */
  readonly explicitRequestsOnly?: boolean
  /** Whether to try the search on the main thread first. */
  readonly isOftenSmall?: boolean
  readonly says: string
  readonly summary?: string
  readonly options: readonly (readonly [string, string])[]
}

export function searchCommand(search: SearchDefinition): CliCommand {
  return {
    usage: `${search.command} <protocol>${search.checksAll ? '' : ' [property...]'}`,
    says: search.says,
    ...(search.summary !== undefined && { summary: search.summary }),
    options: [
      ['--cluster <words>', 'node names, rules and settings, as in the cluster command of a scenario'],
      [
        '--after <lines>',
        'scenario lines to run first, separated by semicolons, such as "request client tm begin tx=t1"',
      ],
      ...search.options,
      ...(search.takesQueue === true
        ? ([
            ['--queue <url>', 'distribute the runs through this Redis server; see the worker command'],
          ] as const)
        : []),
      ['--json', 'print JSON'],
    ],
    async run(io, [protocol, ...properties], options) {
      const names = properties.filter((name) => name !== undefined)
      const after = String(options['after'] ?? '').split(';')
      const setup = [`cluster ${protocol} ${options['cluster'] ?? ''}`, ...after].map((line) => line.trim())
      const { wanted, skipped } = selectProperties(search, protocol!, names)
      const line = [search.command, ...wanted, ...settings(search.options, options)].join(' ')
      const notes = (): string[] => [
        ...(skipped.length > 0 ? [`random runs cannot judge ${skipped.join(', ')}; explore can`] : []),
        ...(search.explicitRequestsOnly && options['after'] === undefined ? suggestRequest(protocol!) : []),
      ]
      const brief = search.isOftenSmall && options['symmetry'] !== true ? searchBriefly(setup, line) : null
      if (brief !== null) return printResult(io, brief, notes(), options)
      const queue = queueFor(io, options)
      // This connection only reports queue errors. The runs are submitted by another thread, which cannot
      // print.
      const watched =
        queue && (await WorkQueue.open(queue, 'fuzz', (sentence) => io.err(`${safeLine(sentence)}\n`)))
      const runner = new LineRunner(io, 'Ctrl-C stops', queue)
      io.onInterrupt(() => runner.stop(STOP_TIMEOUT_MS))
      try {
        for (const before of setup) await runLine(runner, before)
        return printResult(io, await runLine(runner, line), notes(), options)
      } finally {
        io.onInterrupt(null)
        runner.close()
        await watched?.close()
      }
    },
  }
}

function queueFor(io: Io, options: Options): QueueAddress | null {
  const url = options['queue']
  if (typeof url !== 'string') return null
  if (options['workers'] !== undefined)
    throw new UsageProblem(
      '--workers runs threads on this machine, and --queue uses other machines',
      'give one of the two',
    )
  return queueOf(io, url)
}

/**
 * Returns the properties to check and the properties to skip. If the user named no properties, the protocol's
 * default properties are used.
 */
function selectProperties(
  { checksAll, unsupportedKinds }: SearchDefinition,
  name: string,
  named: readonly string[],
) {
  if (named.length > 0 || checksAll) return { wanted: named, skipped: [] }
  const isDefault = unsupportedKinds === undefined ? isSearchedByDefault : isSimulatedByDefault
  const all = protocols.find((one) => one.name === name)?.properties.filter(isDefault) ?? []
  const supported = all.filter(({ judge }) => !unsupportedKinds?.includes(judge.kind))
  // If the command can't check any of the properties, pass all of them so that the search itself reports why.
  const wanted = supported.length > 0 ? supported : all
  const names = (list: typeof all) => list.map((one) => one.name)
  return { wanted: names(wanted), skipped: names(all.filter((one) => !wanted.includes(one))) }
}

/** Suggests a request if the protocol is idle without one, since every property would hold vacuously. */
function suggestRequest(name: string): string[] {
  const protocol = protocols.find((one) => one.name === name)
  const [request] = Object.entries(protocol?.requests ?? {})
  if (protocol === undefined || request === undefined) return []
  const model = makeModel(protocol)
  if (choices(model, begin(model).world, { ...FAULT_FREE, timeouts: 1 }).length > 0) return []
  const [type, { to }] = request
  const { names, roleOf } = model.cluster
  const node = names.find((one) => roleOf[one] === to) ?? names[0]!
  return [`no client sends a request here; to add a request: --after "request client ${node} ${type}"`]
}

/** Converts options to scenario settings, so that `--may-crash n1` becomes `may-crash=n1`. */
export function settings(flags: readonly (readonly [string, string])[], options: Options): string[] {
  return flags.flatMap(([flag]) => {
    const name = /^--([a-z-]+)/.exec(flag)![1]!
    const value = optionValue(options, flag)
    return value === undefined ? [] : [`${name}=${value === true ? 'yes' : value}`]
  })
}

/** The time that an interrupted search gets to report its progress before it is terminated. */
const STOP_TIMEOUT_MS = 2000

async function runLine(runner: LineRunner, line: string): Promise<Result | null> {
  const outcome = await runner.line(line)
  if (outcome.kind === 'done') return outcome.result
  if (outcome.kind === 'ended') throw endedBy(outcome)
  if (outcome.problem instanceof ProblemInProtocol) throw new InvalidFiles([outcome.problem.message])
  const isCluster = line.startsWith('cluster ')
  const {
    message: text,
    marking,
    suggestion,
    column,
  } = isCluster ? problemWithSetting(line, outcome.problem) : outcome.problem
  const message = say({ text, marking })
  // Report an invalid value under its flag, because the user never typed the scenario line.
  const setting = isCluster ? undefined : /(?:^|\s)([a-z-]+)=$/.exec(line.slice(0, column))?.[1]
  if (setting !== undefined)
    throw new UsageProblem(
      `--${setting}: ${message}`,
      suggestion === null ? null : `such as --${setting} ${suggestion}`,
    )
  throw new UsageProblem(message, suggestion === null ? null : `did you mean "${suggestion}"?`)
}

/** Returns the error for a search that ended without a verdict. */
function endedBy({ cause, says }: Extract<Outcome, { kind: 'ended' }>): Error {
  switch (cause) {
    case 'stopped':
      return new NoVerdict('you stopped the search before it had a result', 'This is not a pass.')
    case 'limit':
    case 'code':
      return new InvalidFiles([says])
    case 'memory':
      return new NoVerdict(
        'the search ran out of memory before it had a result',
        'This is not a pass. Use fewer faults, states, seeds or workers.',
      )
    case 'mistake':
      return new Error(says.replace(OUR_BUG, ''))
  }
}

/** Returns the replay tokens of all counterexamples in a view. */
export function tokensIn(view: View | null): readonly string[] {
  if (view?.kind === 'stack') return view.views.flatMap(tokensIn)
  return view?.kind === 'verdict' && view.token !== null ? [view.token] : []
}

function printResult(io: Io, result: Result | null, more: readonly string[], options: Options): number {
  const { view, note: own, marking, verdicts } = result ?? NOTHING
  const notes = joined([...(own === null ? [] : [{ text: own, marking }]), ...more.map(prose)], '; ')
  if (options['json'] === true)
    printJson(io, { verdicts, view: withoutMarkings(view), note: notes.text || null })
  else {
    if (view !== null)
      print(io, renderView(forScreen(view), { width: io.columns, ascii: io.ascii, sentences: io.aloud }))
    if (notes.text !== '') print(io, wrapSpans(toned('dim', say(notes)), io.columns))
    // Print tokens unwrapped so that they can be copied.
    for (const token of tokensIn(view))
      print(io, [plain(''), toned('dim', `${programName()} debug ${token}`)])
  }
  return exitForVerdicts(verdicts.map(({ kind }) => kind))
}
