/** The `judge` command, which checks an external history for linearizability or transaction isolation. */
import { getHeapStatistics } from 'node:v8'
import { count } from '../../../src/base/verdict.ts'
import { type Line, toned } from '../../../src/base/view.ts'
import { safeLine, wrapSpans } from '../../../src/draw/wrap.ts'
import { FORMATS, type Format, readForeign } from '../../../src/history/foreign/foreign.ts'
import {
  FOREIGN_MODELS,
  type ForeignJudgement,
  judgeForeign,
  judgeTransactions,
  type TransactionJudgement,
} from '../../../src/history/foreign/judgeForeign.ts'
import { likelyModel } from '../../../src/history/foreign/likelyModel.ts'
import { ForeignProblem } from '../../../src/history/foreign/problem.ts'
import { LEVELS, type LevelName } from '../../../src/history/transactions/levels.ts'
import { TRANSACTION_MODELS, type TransactionModel } from '../../../src/history/transactions/transaction.ts'
import { nearest } from '../../../src/scenario/words.ts'
import { InvalidFiles, NoVerdict, UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'
import { isolationLevel, LEVEL_NAMES } from '../options/isolationLevel.ts'
import { anomalyJson, printWitness } from './printWitness.ts'

const NAMES = [...Object.keys(FOREIGN_MODELS), ...TRANSACTION_MODELS]

type Judgement = ForeignJudgement | TransactionJudgement

export const judge: CliCommand = {
  usage: 'judge <file>',
  says: 'check a recorded history: is it linearizable, or do its transactions keep an isolation level? It reads Jepsen operations, log lines, history.txt or a store folder, JSON and CSV; gzip too; - is standard input',
  summary: 'check a history that another system recorded',
  options: [
    ['--model <name>', `what the operations are: ${NAMES.join(', ')}`],
    ['--level <name>', `for transactions: ${LEVEL_NAMES.join(', ')}; default: serializable`],
    ['--format <name>', 'jepsen, jsonl or csv; default: judge finds out from the file'],
    ['--memory <MB>', 'give up above this; default: 256'],
    ['--json', 'one JSON object'],
  ],
  run(io, [file], options) {
    const format =
      options['format'] === undefined ? undefined : (oneOf('--format', options['format'], FORMATS) as Format)
    if (options['model'] === undefined && file !== '-') throw missingModel(io, file!, format)
    const model = oneOf('--model', options['model'], NAMES)
    const level = levelOf(model, options['level'])
    const maxMegabytes = options['memory'] === undefined ? 256 : megabytes(options['memory'])
    const limits = { ...(format !== undefined && { format }), maxMegabytes }
    // Read the input after validating the flags, because reading can be slow or block on standard input.
    const read = file === '-' ? { text: io.read() } : readHistory(io, file!)
    if ('problem' in read) throw new UsageProblem(read.problem)
    const { text } = read
    requireMemory(text)
    let judgement: Judgement
    try {
      judgement = withNote(io, () =>
        level === null
          ? judgeForeign(text, model, limits)
          : judgeTransactions(text, model as TransactionModel, { ...limits, level }),
      )
    } catch (error) {
      if (!(error instanceof ForeignProblem)) throw error
      const other = error.message.includes('--model') ? null : modelOf(text, format)
      const advice =
        other === null || other === model ? '' : `; the history looks like one for --model ${other}`
      throw new InvalidFiles([`${file}: ${error.message}${advice}`])
    }
    if (options['json'] === true) printJson(io, judgementToJson(model, level, judgement))
    else printJudgement(io, level, judgement, maxMegabytes)
    return { held: EXIT.good, broken: EXIT.failed, gaveUp: EXIT.gaveUp }[judgement.verdict.kind]
  },
}

const NOTE = 'judging; Ctrl-C ends it'

/** Runs `work`, showing a status message in a terminal so that the program doesn't appear to hang. */
function withNote(io: Io, work: () => Judgement): Judgement {
  if (!io.interactive) return io.compute(work)
  io.err(NOTE)
  try {
    return io.compute(work)
  } finally {
    io.err(`\r${' '.repeat(NOTE.length)}\r`, 'verbatim')
  }
}

/** Parsed operations take about five times as much memory as their text. */
const BYTES_PER_CHARACTER = 5
/** The part of the heap limit that is reserved for the young generation. */
const YOUNG_GENERATION_BYTES = 200e6

/** Throws `NoVerdict` if the history is too large for the heap, since Node.js would otherwise abort. */
function requireMemory(text: string): void {
  const [needed, available] = [
    text.length * BYTES_PER_CHARACTER,
    getHeapStatistics().heap_size_limit - YOUNG_GENERATION_BYTES,
  ].map((bytes) => Math.ceil(bytes / 1e6))
  if (needed! > available!)
    throw new NoVerdict(
      `a history of this length needs about ${needed} MB of memory, and Node.js has ${available}`,
      `NODE_OPTIONS=--max-old-space-size=${needed} gives it more`,
    )
}

/** History file names used by Jepsen's store and by `simulate --keep`, in order of preference. */
const HISTORY_FILES = ['history.edn', 'history.txt', 'history.jsonl', 'history.json', 'jepsen.log']

/** Reads a history from a file, or from a folder that contains one. */
function readHistory(io: Io, file: string): ReturnType<Io['readFile']> {
  const read = io.readFile(file)
  if ('text' in read) return read
  for (const folder of [file, `${file}/latest`])
    for (const name of HISTORY_FILES) {
      const inside = io.readFile(`${folder}/${name}`)
      if ('text' in inside) return inside
    }
  return read.problem.endsWith('it is a folder')
    ? { problem: `${read.problem} without a history: one of ${HISTORY_FILES.join(', ')}` }
    : read
}

/** Guesses the model from the operations. Returns null if none fits or the text is not a history. */
function modelOf(text: string, format: Format | undefined): string | null {
  try {
    return likelyModel(readForeign(text, format))
  } catch (error) {
    if (error instanceof ForeignProblem) return null
    throw error
  }
}

function missingModel(io: Io, file: string, format: Format | undefined): UsageProblem {
  const read = readHistory(io, file)
  if ('problem' in read) return new UsageProblem(read.problem)
  requireMemory(read.text)
  const likely = modelOf(read.text, format)
  const list = `--model is one of ${NAMES.join(', ')}`
  return new UsageProblem(
    'judge needs a model for the history',
    likely === null ? list : `this one looks like --model ${likely}\n${list}`,
  )
}

/** Returns the isolation level to check, or null if the model is not transactional. */
function levelOf(model: string, given: string | boolean | undefined): LevelName | null {
  const isTransactional = TRANSACTION_MODELS.some((one) => one === model)
  if (!isTransactional && given !== undefined)
    throw new UsageProblem(
      `--level is for transactions, and ${model} is a model of single operations`,
      `models of transactions are ${TRANSACTION_MODELS.join(' and ')}`,
    )
  if (!isTransactional) return null
  return given === undefined ? 'serializable' : isolationLevel(given)
}

function oneOf(flag: string, given: string | boolean | undefined, names: readonly string[]): string {
  if (typeof given === 'string' && names.includes(given)) return given
  const list = `${flag} is one of ${names.join(', ')}`
  if (given === undefined) throw new UsageProblem('judge needs a model for the history', list)
  const near = nearest(String(given), names)
  throw new UsageProblem(`${flag} cannot be "${given}"`, near === null ? list : `did you mean ${near}?`)
}

function megabytes(given: string | boolean | undefined): number {
  if (/^[1-9]\d*$/.test(String(given))) return Number(given)
  throw new UsageProblem(`--memory takes megabytes, not ${given}`, 'such as --memory 512')
}

function printJudgement(io: Io, level: LevelName | null, judgement: Judgement, maxMegabytes: number): void {
  const { history, verdict } = judgement
  const processes = new Set(history.map((operation) => operation.process)).size
  const unknown = history.filter(({ outcome }) => outcome === 'info').length
  const of = `${count(history.length, 'operation')} of ${count(processes, 'process', 'processes')}${unknown === 0 ? '' : `, ${unknown} of unknown outcome`}`
  const says = {
    held: toned(
      'good',
      `${verdict.property} held: ${level === null ? 'one order of the operations explains every answer and agrees with real time' : LEVELS[level].says}`,
    ),
    broken: toned(
      'bad',
      `${verdict.property} is broken${verdict.kind === 'broken' ? `: ${verdict.why}` : ''}`,
    ),
    gaveUp: toned(
      'warn',
      `gave up${verdict.kind === 'gaveUp' ? `: ${verdict.why}` : ''}. This is not a pass`,
    ),
  }[verdict.kind]
  print(io, [...wrapSpans(oneLine(says), io.columns), toned('dim', of)])
  if (verdict.kind === 'gaveUp' && verdict.why.includes('MB of memory'))
    print(io, [toned('dim', `--memory ${4 * maxMegabytes} gives it four times as much`)])
  if (verdict.kind !== 'broken') return
  printWitness(io, verdict)
  if ('mayBeJoined' in judgement && judgement.mayBeJoined)
    print(io, [[], ...wrapSpans(toned('dim', JOINED), io.columns)])
}

const JOINED =
  'The operations of each client stand together, without a time. If these were files of several clients, nobody knows who was first: write a time into each record.'

/** Sanitizes text from the input file and flattens it to one line. */
function oneLine(line: Line): Line {
  return line.map((span) => ({ ...span, text: safeLine(span.text) }))
}

function judgementToJson(model: string, level: LevelName | null, { history, verdict }: Judgement) {
  const { kind, property } = verdict
  return {
    verdict: kind,
    property,
    model,
    operations: history.length,
    why: verdict.kind === 'held' ? null : verdict.why,
    witness: verdict.kind === 'broken' ? verdict.witness : null,
    ...(level !== null && { level, anomaly: 'anomaly' in verdict ? anomalyJson(verdict.anomaly) : null }),
  }
}
