/** Writes the report of `simulate --exec` as text, JSON and files. */

import { say, t } from '../../../src/core/base/text/language.ts'
import { ellipsize } from '../../../src/core/base/text/text.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { safeText, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { LEVELS } from '../../../src/core/history/transactions/levels.ts'
import type { ForeignOptions, ForeignReport, NodeLife } from '../../../src/systems/maelstrom/index.ts'
import {
  crashReason,
  faultText,
  lastLines,
  lineShown,
  longestFaultMs,
  nodeNames,
  OUTAGES,
  operationsText,
  WORKLOADS,
} from '../../../src/systems/maelstrom/index.ts'
import { type Io, print } from '../command.ts'
import { outcomesOf } from './judgeReport.ts'
import { anomalyJson, printWitness, verdictLine } from './printWitness.ts'

/** Operations whose completion event carries the value that they read. */
const READ_OPERATIONS = ['read', 'poll', 'list_committed_offsets']

/**
 * Writes the history and each node's standard error to `folder`. The history is in the format that `judge`
 * reads.
 */
export function writeExecFiles(io: Io, folder: string, { history, nodes }: ForeignReport): void {
  const events = history.flatMap((operation, i) => {
    const { process: by, f, key, value, result, outcome, invoke } = operation
    const keyed = (of: unknown) => (key === null ? of : [key, of])
    // A request that got no response is treated as ending just before the same client's next request.
    const next = history.find((later, j) => j > i && later.process === by)?.invoke
    const at = operation.return ?? (next === undefined ? Number.POSITIVE_INFINITY : next - 0.5)
    const reported = f === 'send' ? [result, value] : READ_OPERATIONS.includes(f) ? result : value
    const response = keyed(outcome === 'ok' ? reported : value)
    return [
      { at: invoke, event: { type: 'invoke', process: by, f, value: keyed(value) } },
      { at, event: { type: outcome, process: by, f, value: response } },
    ]
  })
  events.sort((a, b) => a.at - b.at || 0)
  io.writeFile(`${folder}/history.jsonl`, events.map(({ event }) => `${JSON.stringify(event)}\n`).join(''))
  for (const { node, stderr } of nodes) io.writeFile(`${folder}/${node}.log`, stderr)
}

export function printExecReport(io: Io, options: ForeignOptions, report: ForeignReport): void {
  const { verdict, misdeed, history, faults, changes, messages, errors, nodes } = report
  const { says: promise, hasLevel } = WORKLOADS[options.workload]!
  const held = hasLevel === true ? LEVELS[options.level ?? 'serializable'].says : promise

  const facts = [
    `${operationsText(history)}${downText(report.refused)}; ${count(nodes.length, 'process', 'processes')} of ${options.command}, ${(report.ms / 1000).toFixed(1)} s`,
    `${count(messages.arrived, 'message')} between nodes arrived, ${messages.lost} were lost${messages.astray === 0 ? '' : `, ${messages.astray} went to unknown nodes${report.astrayTo === null ? '' : `, such as ${ellipsize(report.astrayTo, MAX_NAME)}`}`}`,
    ...effortText(report),
    ...(faults.length === 0
      ? []
      : [`faults with seed ${options.seed}: ${countsOf(faults.map(({ kind }) => kind))}`]),
    ...longestFaultText(report),
    ...(changes.wanted === 0
      ? []
      : [`${changes.done} of ${count(changes.wanted, 'change')} of the members confirmed`]),
    ...(Object.keys(errors).length === 0 ? [] : [`errors by code: ${pairs(errors)}`]),
  ]
  print(io, [
    ...wrapSpans(verdictLine(verdict, held), io.columns),
    ...report.notShown.flatMap(({ text }) => wrapSpans(toned('warn', say(`not shown: ${text}`)), io.columns)),
    ...hintsOf(options, report).flatMap((hint) => wrapSpans(plain(say(hint)), io.columns)),
    ...facts.flatMap((line) => wrapSpans(toned('dim', say(safeText(line))), io.columns)),
  ])
  if (verdict.kind === 'broken' && verdict.witness.length > 0) printWitness(io, verdict)
  if (verdict.kind === 'broken' && verdict.property === 'Answers') printSilentNodes(io, report)
  if (misdeed !== null) {
    print(io, [
      plain(''),
      ...wrapSpans(plain(say('The run ended there, and all processes were stopped.')), io.columns),
    ])
    const { stderr } = nodes.find(({ node }) => node === misdeed.node)!
    const last = lastLines(stderr, MAX_LINES)
    if (last.join('') !== '')
      print(io, [
        plain(say(`The end of the log of ${misdeed.node}:`)),
        ...last.flatMap((line) => wrapSpans(toned('dim', safeText(line)), io.columns)),
      ])
  }
  if (verdict.kind === 'broken' && misdeed === null && faults.length > 0) {
    print(io, [plain(''), plain('The faults, in milliseconds since the first request:')])
    print(
      io,
      faults.map((fault) => plain(say(`  ${fault.fromMs} to ${fault.untilMs}  ${faultText(fault)}`))),
    )
  }
  const note = `External programs do not replay exactly: seed ${options.seed} repeats the requests and the faults, but not the timing.`
  print(io, [plain(''), ...wrapSpans(toned('dim', note), io.columns)])
}

/** A pass says nothing about the code behind a timeout that no fault outlasted. */
function longestFaultText({ verdict, faults }: ForeignReport): readonly string[] {
  const longestMs = longestFaultMs(faults)
  if (verdict.kind !== 'held' || longestMs === 0) return []
  const canLast = OUTAGES.some((outage) => faults.some(({ kind }) => kind === outage))
  const advice = canLast ? t('; to test longer timeouts, raise --long-fault') : ''
  return [t('the longest fault lasted {time}', { time: seconds(longestMs) }) + advice]
}

/**
 * Reports the messages per operation and the propagation latency. The Gossip Glomers challenges set limits on
 * both.
 */
function effortText({ messages, history, nodes, spread }: ForeignReport): readonly string[] {
  const sent = messages.arrived + messages.lost + messages.services
  // Exclude the final reads, which are issued under a node's name and are not client requests.
  const requests = history.filter(({ process }) => !nodes.some(({ node }) => node === process)).length
  if (sent === 0 || requests === 0) return []
  const withServices = messages.services === 0 ? '' : ', those to and from services included'
  return [
    `${(sent / requests).toFixed(1)} messages for each operation${withServices}`,
    ...(spread === null
      ? []
      : [
          `a value was in every read ${spread.medianMs} ms after it was acknowledged (median), and ${spread.mostMs} ms at most`,
        ]),
  ]
}

function hintsOf(options: ForeignOptions, report: ForeignReport): readonly string[] {
  const mismatch = unsupportedHint(options, report) ?? namesHint(options, report)
  if (mismatch !== null) return [mismatch]
  const [late, ignored] = [lateHint(report), ignoredHint(options, report)]
  const waiting = late === null && ignored === null ? null : waitingHint(report)
  return [late, ignored ?? busyHint(report), waiting].filter((hint) => hint !== null)
}

/** Late replies are normal under faults, so they matter only if a node or a type of request never succeeded. */
function lateHint({ lateReplies, silent, history }: ForeignReport): string | null {
  if (lateReplies === undefined) return null
  const { slowestMs, timeoutMs } = lateReplies
  const hasSucceeded = (type: string): boolean =>
    history.some(({ f, outcome }) => f === type && outcome === 'ok')
  const types = lateReplies.types.filter((type) => silent.length > 0 || !hasSucceeded(type))
  if (types.length === 0) return null
  return `The nodes replied to these requests only after the client had timed out: ${types.join(', ')}. The slowest reply took ${seconds(slowestMs)}, and a client waits ${seconds(timeoutMs)}.`
}

function waitingHint({ lateReplies }: ForeignReport): string | null {
  if (!lateReplies?.waiting) return null
  const { service, node, ms } = lateReplies.waiting
  return `Meanwhile, ${service} had answered ${node}, which then kept its clients waiting for ${seconds(ms)}. A handler that waits for a service must not block the loop that reads standard input.`
}

/** Reports the request types that the nodes rejected as not supported. */
function unsupportedHint({ workload }: ForeignOptions, { unknownRequests }: ForeignReport): string | null {
  const types = unknownRequests?.rejected ?? []
  if (types.length === 0) return null
  return `The nodes don't know these requests of the ${workload} workload: ${types.join(', ')}. Every reply to them was error 10 (not supported). Choose a --workload that the program implements, or add the missing handlers.`
}

/** Reports the request types that never got a reply, because many programs ignore what they don't know. */
function ignoredHint({ workload }: ForeignOptions, { unknownRequests }: ForeignReport): string | null {
  const types = unknownRequests?.ignored ?? []
  if (types.length === 0) return null
  return `No node ever replied to these requests of the ${workload} workload: ${types.join(', ')}. Check that the program has handlers for them, and that its replies are flushed.`
}

/** Suggests `--node-count` if the program seems to expect node names that start at n0. */
function namesHint({ nodes, fromZero }: ForeignOptions, { astrayTo, misdeed }: ForeignReport): string | null {
  const isIndexError = misdeed?.property === 'StaysUp' && /\bindex|out of (?:range|bounds)/i.test(misdeed.why)
  if (fromZero === true || (astrayTo !== 'n0' && !isIndexError)) return null
  const begins = astrayTo === 'n0' ? 'Messages went to n0, but the' : 'The'
  return `${begins} nodes are called ${nodeNames(nodes).join(', ')} here. For a program that expects the names n0, n1, ... use --node-count ${nodes} instead of --nodes.`
}

/** The delivery delay beyond which a node that is waiting for a reply may have timed out. */
const LATE_MS = 500

/** Warns that a violation may be caused by an overloaded machine that made correct nodes time out. */
function busyHint({ verdict, lateMs }: ForeignReport): string | null {
  if (verdict.kind !== 'broken' || lateMs < LATE_MS) return null
  return `This machine was busy: a message arrived ${seconds(lateMs)} late. Try a lower --rate before you look for a bug in the program.`
}

function downText(refused: number): string {
  return refused === 0 ? '' : `, ${refused} found no node running`
}

const MAX_LINES = 8
/** An external program can choose an arbitrarily long name. */
const MAX_NAME = 20
/** The maximum number of unresponsive nodes that the report describes. */
const MAX_NODES = 3

/** Describes the output of the nodes that were unresponsive at the end of the run. */
function printSilentNodes(io: Io, { silent, nodes }: ForeignReport): void {
  const shown = nodes.filter(({ node }) => silent.includes(node)).slice(0, MAX_NODES)
  print(io, [
    plain(''),
    ...shown.flatMap((life) => wrapSpans(plain(say(safeText(printedText(life)))), io.columns)),
  ])
}

function printedText({
  node,
  lines,
  lastLine,
  openLine,
  openIsMessage,
  unasked,
  lastUnasked,
}: NodeLife): string {
  if (lines === 0 && openLine === '') return `${node} has printed nothing.`
  const sentences = [
    ...(lastLine === null
      ? []
      : [
          `${node} printed ${count(lines, 'line')}, the last ${seconds(lastLine.atMs)} after the start: ${lineShown(lastLine.text)}`,
        ]),
    ...(openLine === ''
      ? []
      : [
          `${node} printed ${openIsMessage ? 'a whole message' : 'a line'} without a trailing newline${openIsMessage ? ', so it was never delivered' : ''}: ${lineShown(openLine)}`,
        ]),
    ...(unasked === 0
      ? []
      : [
          `${count(unasked, 'message')} from ${node} to clients did not answer a request: "in_reply_to" must be the "msg_id" of the request. The last one: ${lineShown(lastUnasked!)}`,
        ]),
  ]
  return sentences.join('\n')
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`
}

export function execReportToJson(options: ForeignOptions, report: ForeignReport) {
  const { verdict, misdeed, history, nodes, ...rest } = report
  const isTransactional = WORKLOADS[options.workload]!.hasLevel === true
  return {
    verdict: verdict.kind,
    property: verdict.property,
    why: verdict.kind === 'held' ? null : verdict.why,
    witness: verdict.kind === 'broken' ? verdict.witness : null,
    workload: options.workload,
    ...(isTransactional && {
      level: options.level ?? 'serializable',
      anomaly: 'anomaly' in verdict ? anomalyJson(verdict.anomaly) : null,
    }),
    seed: options.seed,
    replays: false,
    longestFaultMs: longestFaultMs(report.faults),
    operations: outcomesOf(history),
    misdeed: misdeed && { ...misdeed, exitCode: undefined },
    hint: hintsOf(options, report).join(' ') || null,
    nodes: nodes.map(({ stderr, ...life }) => ({ ...life, crashReason: crashReason(stderr) })),
    ...rest,
  }
}

function countsOf(names: readonly string[]): string {
  return [...Map.groupBy(names, (name) => name)].map(([name, { length: n }]) => `${n} ${name}`).join(', ')
}

function pairs(counts: { readonly [name: string]: number }): string {
  return Object.entries(counts)
    .map(([name, n]) => `${name} (${n})`)
    .join(', ')
}

export function lastLine(text: string): string {
  return text.trimEnd().split('\n').at(-1) ?? ''
}
