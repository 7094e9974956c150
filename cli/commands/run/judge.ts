/** The `judge` command, which checks an external history against a consistency or isolation level. */

import { getHeapStatistics } from 'node:v8'
import { catchError, ignoreError } from '../../../src/core/base/errors.ts'
import {
  FOREIGN_MODELS,
  FORMATS,
  type ForeignOptions,
  ForeignProblem,
  type Format,
  fieldsText,
  judgeForeign,
  judgeTransactions,
  levelsOf,
  likelyModel,
  OBJECT_LEVELS,
  type ObjectLevelName,
  readForeign,
} from '../../../src/core/history/foreign/index.ts'
import { LEVELS } from '../../../src/core/history/transactions/levels.ts'
import {
  TRANSACTION_MODELS,
  type TransactionModel,
} from '../../../src/core/history/transactions/transaction.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { InvalidFiles, NoVerdict, UsageProblem } from '../../errors.ts'
import { type CliCommand, exitForVerdicts, type Io, type Options, printJson } from '../command.ts'
import { isolationLevel, LEVEL_NAMES } from '../options/isolationLevel.ts'
import { YOUNG_GENERATION_BYTES } from './isMemoryFull.ts'
import { type Judgement, judgementToJson, outcomesOf, printJudgement } from './judgeReport.ts'

const NAMES = [...Object.keys(FOREIGN_MODELS), 'bank', ...TRANSACTION_MODELS]
const OBJECT_LEVEL_NAMES = Object.keys(OBJECT_LEVELS)

export const judge: CliCommand = {
  usage: 'judge <file>',
  says: 'check a recorded history for linearizability, another consistency level or an isolation level. It reads Jepsen histories, logs and store folders, JSON and CSV, also gzipped. Use - for standard input',
  summary: 'check a history from a real system',
  options: [
    ['--model <name>', `the data type that the history operates on: ${NAMES.join(', ')}`],
    [
      '--level <name>',
      `for single operations: ${OBJECT_LEVEL_NAMES.join(', ')}; default: linearizable. For transactions: ${LEVEL_NAMES.join(', ')}; default: serializable`,
    ],
    ['--order', 'if the history is linearizable, print an order that explains it'],
    ['--total <amount>', 'for bank: the sum of all balances; default: the sum in the first read'],
    ['--negative-balances', 'for bank: allow accounts to be overdrawn'],
    ['--format <name>', 'jepsen, jsonl or csv; default: detected from the file'],
    [
      '--memory <MB>',
      'give up if the search needs more memory than this, not counting the history itself; default: 256',
    ],
    ['--json', 'print JSON'],
  ],
  run(io, [file], options) {
    const format =
      options['format'] === undefined ? undefined : (oneOf('--format', options['format'], FORMATS) as Format)
    if (options['model'] === undefined && file !== '-') throw missingModel(io, file!, format)
    const model = oneOf('--model', options['model'], NAMES)
    const { level, guarantee, run } = checkOf(model, options)
    const maxMegabytes = options['memory'] === undefined ? 256 : megabytes(options['memory'])
    const limits = { ...(format !== undefined && { format }), maxMegabytes }
    // Read the input after validating the flags, because reading can be slow or block on standard input.
    const read = file === '-' ? { text: io.read() } : readHistory(io, file!)
    if ('problem' in read) throw new UsageProblem(read.problem)
    const { text } = read
    requireMemory(text)
    let judgement: Judgement
    try {
      judgement = withNote(io, () => run(text, limits))
    } catch (error) {
      if (!(error instanceof ForeignProblem)) throw error
      const other = error.advises === 'model' ? null : modelOf(text, format)
      const advice =
        other === null || other === model || redirects(other, text, format)
          ? ''
          : `; the history looks like one for --model ${other}`
      throw new InvalidFiles([`${file}: ${error.message}${advice}`])
    }
    if (judgement.verdict.kind !== 'broken' && !judgement.history.some(({ outcome }) => outcome === 'ok'))
      throw new InvalidFiles([
        `${file}: no operation completed successfully, so there is nothing to check; ${completionAdvice(judgement)}`,
      ])
    if (options['json'] === true) printJson(io, judgementToJson(model, level, judgement))
    else printJudgement(io, guarantee, judgement, maxMegabytes)
    return exitForVerdicts([judgement.verdict.kind])
  },
}

function completionAdvice({ history, ignoredFields, statesUnknown }: Judgement): string {
  const { fail, info } = outcomesOf(history)
  if (statesUnknown)
    return fail === 0
      ? 'every operation has an unknown outcome, as after a timeout or an error'
      : `${fail} failed, and every other operation has an unknown outcome, as after a timeout or an error`
  const cause =
    info === 0
      ? 'all of them failed'
      : 'a successful operation has an "end" or a "duration" and no error, or a second record of type ok'
  return ignoredFields.length === 0 ? cause : `${cause}, and ${fieldsText(ignoredFields)}`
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

/** Parsed operations take about five times as much memory as their text, plus a fixed amount per event. */
const BYTES_PER_CHARACTER = 5
const BYTES_PER_EVENT = 450

/** Throws `NoVerdict` if the history is too large for the heap, since Node.js would otherwise abort. */
function requireMemory(text: string): void {
  const [needed, available] = [
    text.length * BYTES_PER_CHARACTER + estimateEvents(text) * BYTES_PER_EVENT,
    getHeapStatistics().heap_size_limit - YOUNG_GENERATION_BYTES,
  ].map((bytes) => Math.ceil(bytes / 1e6))
  if (needed! > available!)
    throw new NoVerdict(
      `a history of this length needs about ${needed} MB of memory, and Node.js has ${available}`,
      `NODE_OPTIONS=--max-old-space-size=${needed} gives it more`,
    )
}

/**
 * Estimates the number of invocations and responses without parsing the text. Each line or each `{...}` map
 * is assumed to be one record.
 */
function estimateEvents(text: string): number {
  const occurrences = (pattern: RegExp): number => {
    let found = 0
    while (pattern.test(text)) found++
    return found
  }
  const [lines, maps] = [occurrences(/^./gm), occurrences(/\{/g)]
  const records = lines > 2 && maps > 0 ? Math.min(lines, maps) : Math.max(lines, maps)
  return /\binvoke\b/i.test(text) ? records : 2 * records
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
      if ('text' in inside || (inside.isUnreadable && read.isFolder)) return inside
    }
  return read.isFolder
    ? { problem: `${read.problem} without a history: one of ${HISTORY_FILES.join(', ')}` }
    : read
}

/** Guesses the model from the operations. Returns null if none fits or the text is not a history. */
function modelOf(text: string, format: Format | undefined): string | null {
  return ignoreError(ForeignProblem, () => likelyModel(readForeign(text, format)))
}

/** Returns whether `model` would only refuse the history and suggest yet another model. */
function redirects(model: string, text: string, format: Format | undefined): boolean {
  // Only a refusal matters, so the search may give up at once.
  const limits = { ...(format !== undefined && { format }), maxMegabytes: 1 }
  const refusal = catchError(ForeignProblem, () => checkOf(model, {}).run(text, limits))
  return refusal instanceof ForeignProblem && refusal.advises === 'model'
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

interface Check {
  /** The level, or null for a model that has none. */
  readonly level: string | null
  /** A description of what holds if the check passes. */
  readonly guarantee: string
  run(text: string, limits: Pick<ForeignOptions, 'format' | 'maxMegabytes'>): Judgement
}

/** Returns the check that the flags ask for. Throws `UsageProblem` if a flag does not apply to the model. */
function checkOf(model: string, options: Options): Check {
  const { level: given, total } = options
  const order = options['order'] === true
  const negativeBalances = options['negativeBalances'] === true
  if (model !== 'bank' && (total !== undefined || negativeBalances))
    throw new UsageProblem(`${negativeBalances ? '--negative-balances' : '--total'} is for --model bank`)
  if (order && (levelsOf(model).length === 0 || (given ?? 'linearizable') !== 'linearizable'))
    throw new UsageProblem('--order is for linearizability, the default level for single operations')
  if (model === 'bank') {
    if (given !== undefined) throw new UsageProblem('--model bank has no levels', 'omit --level')
    if (total !== undefined && !/^-?\d+(?:\.\d+)?$/.test(String(total)))
      throw new UsageProblem(`--total takes a number, not ${total}`, 'such as --total 100')
    const rules = { negativeBalances, ...(total !== undefined && { total: Number(total) }) }
    return {
      level: null,
      guarantee: `every read has the same total${negativeBalances ? '' : ' and no negative balance'}. Transfers are not replayed`,
      run: (text, limits) => judgeForeign(text, model, { ...limits, ...rules }),
    }
  }
  if (TRANSACTION_MODELS.some((one) => one === model)) {
    const level = given === undefined ? 'serializable' : isolationLevel(given)
    return {
      level,
      guarantee: LEVELS[level].says,
      run: (text, limits) => judgeTransactions(text, model as TransactionModel, { ...limits, level }),
    }
  }
  const level = objectLevelOf(model, String(given ?? 'linearizable'))
  return {
    level,
    guarantee: OBJECT_LEVELS[level].says,
    run: (text, limits) => judgeForeign(text, model, { ...limits, level, order }),
  }
}

function objectLevelOf(model: string, given: string): ObjectLevelName {
  const levels = levelsOf(model)
  const list = `the levels of ${model} are ${levels.join(', ')}`
  if (LEVEL_NAMES.includes(given))
    throw new UsageProblem(
      `this --level is for transactions, and ${model} is a model of single operations`,
      `${list}\nmodels of transactions are ${TRANSACTION_MODELS.join(' and ')}`,
    )
  if (OBJECT_LEVEL_NAMES.includes(given) && !levels.some((level) => level === given))
    throw new UsageProblem(`--level ${given} cannot be checked for --model ${model}`, list)
  return oneOf('--level', given, levels) as ObjectLevelName
}

function oneOf(flag: string, given: string | boolean | undefined, names: readonly string[]): string {
  if (typeof given === 'string' && names.includes(given)) return given
  const list = `${flag} is one of ${names.join(', ')}`
  if (given === undefined) throw new UsageProblem('judge needs a model for the history', list)
  throw new UsageProblem(`${flag} cannot be "${given}"`, suggest(String(given), names, list))
}

function megabytes(given: string | boolean | undefined): number {
  if (/^[1-9]\d*$/.test(String(given))) return Number(given)
  throw new UsageProblem(`--memory takes megabytes, not ${given}`, 'such as --memory 512')
}
