/** The `debug` command, which steps through the trace of a token, a file or a failed check. */

import { t } from '../../../src/core/base/text/language.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { changedSince } from '../../../src/core/scenario/replayRun.ts'
import { Checker, checkExercise } from '../../../src/exercises/check/checker.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { withPrivateChecks } from '../../../src/exercises/format/privateChecks.ts'
import { shownFailure } from '../../../src/exercises/format/shownFailure.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { saveTrace } from '../../../src/learner/workspace/saveTrace.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import { checkOf } from '../../../src/library/kit/trace.ts'
import { isTrace } from '../../../src/systems/maelstrom/index.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { readToken, readTraceFile, replayTrace } from '../../course/readToken.ts'
import { answerWalk, type OpenTrace, sessionWalk } from '../../course/walk.ts'
import { UsageProblem } from '../../errors.ts'
import { NO_FILTER, ZOOMS, type Zoom } from '../../lines/trace/timeline.ts'
import { type CliCommand, EXIT, type Io, type Options, print, tell } from '../command.ts'
import { findExercise } from '../findExercise.ts'
import { numberOf as integerOption } from '../options/numberOption.ts'
import { applyTimeout, TIMEOUT_OPTION } from '../options/timeoutOption.ts'
import { ownAnswer } from '../run/serveTarget.ts'
import { openScenario } from './openScenario.ts'
import { openTrace, type PlacesToShow } from './openTrace.ts'
import {
  allExcept,
  makeBranch,
  parsePlace,
  printMermaid,
  printNext,
  printTrace,
  printTraceJson,
  type TraceView,
} from './printTrace.ts'

export const debug: CliCommand = {
  usage: 'debug <trace> [file]',
  says: 'step through a trace from a token, a .story or .scenario file, or the first failed check of an exercise',
  summary: 'step through a trace',
  options: [
    ['--at <step>', 'print the state after this step: a number, start, end, fault or violation'],
    ['--every', 'print the state after every step'],
    ['--next', 'print a numbered list of the possible next steps'],
    ['--take <numbers>', 'start a branch by taking these steps from the --next list, such as 3 or 3,1'],
    ['--node <names>', 'show only the steps of these nodes, such as n1,n2'],
    ['--type <types>', 'show only messages of these types'],
    ['--faults', 'show only faults'],
    ['--zoom <level>', 'the level of detail: overview, steps or detail; default: steps'],
    ['--save <name>', 'save the trace or branch in your workspace, as stories/NAME.story'],
    ['--cluster', 'also print a picture of the cluster after the step'],
    ['--code', 'also print the code that the step ran'],
    ['--mermaid', 'print the timeline as a Mermaid sequence diagram'],
    [
      '--part <number>',
      'with --mermaid, the part to print if the timeline needs several diagrams; default: 1',
    ],
    TIMEOUT_OPTION,
    ['--json', 'print JSON'],
  ],
  async run(io, [word, file], options) {
    applyTimeout(options)
    if (options['part'] !== undefined && options['mermaid'] !== true)
      throw new UsageProblem(
        '--part selects a part of a Mermaid diagram',
        'add --mermaid, or leave out --part',
      )
    const trace = await openStory(io, word!, file, placesToShow(io, options))
    if (trace === null) return EXIT.good
    if (typeof trace === 'number') return trace
    try {
      if (isOnScreen(io, options)) {
        const { showTrace } = await import('../../screens/ui.tsx')
        return await showTrace(trace, io)
      }
      await printWalk(io, trace, options)
    } finally {
      await trace.close()
    }
    return trace.stopped === null ? EXIT.good : EXIT.failed
  },
}

/** The options that select text output instead of the interactive debugger. */
const TEXT_OPTIONS = [
  'at',
  'every',
  'next',
  'take',
  'node',
  'type',
  'faults',
  'zoom',
  'save',
  'cluster',
  'code',
  'mermaid',
  'json',
]

function isOnScreen(io: Io, options: Options): boolean {
  return io.interactive && !TEXT_OPTIONS.some((option) => options[option] !== undefined)
}

/**
 * Returns the positions that the options select, or null if all may be needed. A position such as `broken` is
 * only known after the replay.
 */
function placesToShow(io: Io, options: Options): PlacesToShow {
  const at = options['at'] ?? 'end'
  if (isOnScreen(io, options) || options['every'] === true) return null
  if (at === 'start' || at === 'end') return at === 'start' ? [0] : []
  return /^\d+$/.test(String(at)) ? [Number(at)] : null
}

async function printWalk(io: Io, opened: OpenTrace, options: Options): Promise<void> {
  const text = (name: string): string | null => (typeof options[name] === 'string' ? options[name] : null)
  const take = text('take')
  const part = integerOption(options, 'part', 1, 1, 1_000_000)
  const from = parsePlace(opened.walk, text('at') ?? 'end')
  const numbers = take === null ? [] : take.split(',').map(numberOf)
  const walk = await makeBranch(opened.walk, from, numbers)
  const at = take === null ? from : walk.steps.length
  const zoom = text('zoom') ?? 'steps'
  if (!ZOOMS.some((one) => one === zoom))
    throw new UsageProblem(`zoom is ${ZOOMS.join(', ')}, not "${zoom}"`, '--zoom detail')
  const [nodes, types] = [text('node'), text('type')]
  const allTypes = [...new Set(walk.steps.flatMap((step) => step.types))].sort()
  const wanted: TraceView = {
    filter: {
      ...NO_FILTER,
      zoom: zoom as Zoom,
      faultsOnly: options['faults'] === true,
      ...(nodes !== null && { hiddenNodes: allExcept(nodes, walk.nodes, 'node') }),
      ...(types !== null && { hiddenTypes: allExcept(types, allTypes, 'message') }),
    },
    places: options['every'] === true ? [...Array(walk.steps.length + 1).keys()] : [at],
    next: options['next'] === true,
    cluster: options['cluster'] === true,
    code: options['code'] === true,
  }
  const [extra] = ['cluster', 'code'].filter((name) => options[name] === true)
  const formats = ['json', 'mermaid'].filter((name) => options[name] === true)
  if (formats.length + Number(extra !== undefined) > 1)
    throw new UsageProblem(
      `--${formats[0]} can't be combined with --${formats[1] ?? extra}`,
      'leave out one of them',
    )
  if (extra !== undefined && walk.run === undefined)
    throw new UsageProblem(
      `--${extra} needs the trace of a protocol, not of your own code`,
      `leave out --${extra}`,
    )
  const trace = { ...opened, walk }
  if (options['json'] === true) await printTraceJson(io, trace, wanted)
  else if (options['mermaid'] === true) printMermaid(io, trace, wanted.filter, part)
  else {
    printTrace(io, trace, wanted)
    if (wanted.next) await printNext(io, walk, at)
    if (take !== null) print(io, [plain(''), plain(walk.token(walk.steps.length) ?? '')])
  }
  const name = text('save')
  if (name !== null) {
    const message = saveTrace(() => io.workspace, name, walk.text())
    const sentence = lineText(message)
    if (message[0]?.tone !== 'good') throw new UsageProblem(sentence)
    io.err(`${sentence}\n`)
  }
}

function numberOf(word: string): number {
  if (/^[1-9]\d*$/.test(word)) return Number(word)
  throw new UsageProblem(`--take needs numbers such as 3 or 3,1, not "${word}"`, '--next lists them')
}

/**
 * Opens the trace of a token, exercise or file. Returns null if the exercise has no failing check, or an exit
 * code if the file is an invalid scenario.
 */
async function openStory(
  io: Io,
  word: string,
  file: string | undefined,
  places: PlacesToShow,
): Promise<OpenTrace | number | null> {
  if (/^sb\d/.test(word)) return openToken(io, word, file)
  if (word.endsWith('.scenario')) return openScenario(io, word, file)
  const read = io.readFile(word)
  if ('problem' in read) {
    if (/[./]/.test(word))
      throw new UsageProblem(read.problem, 'give a token, a .story file, or the name of an exercise')
    return openFailedCheck(io, word, file)
  }
  const { text } = read
  if (isTrace(text)) return openTrace(io, word, text, file, places)
  if (/^\s*sb\d/.test(text)) return openToken(io, text.trim(), file)
  return openOnProtocols(readTraceFile(word, text))
}

/** Opens the trace in a token. An exercise's trace is replayed against the learner's answer. */
export async function openToken(io: Io, token: string, file: string | undefined): Promise<OpenTrace> {
  const trace = readToken(token)
  const from = checkOf(trace.program)
  if (from === null) return openOnProtocols(trace)
  const exercise = await findExercise(from.exercise)
  // An instructor can replay a private check's token from `grades.csv`.
  return openAnswerTrace(io, withPrivateChecks(exercise), token, file)
}

function openOnProtocols(trace: ReturnType<typeof readToken>): OpenTrace {
  const session = newSession()
  const stopped = replayTrace(session, trace)
  const walk = sessionWalk(session)
  if (walk === null) throw new UsageProblem('this trace has no steps')
  const changed = stopped === null ? changedSince(session, trace) : null
  return { where: ['Splitbrain', trace.program, 'trace'], walk, stopped, changed, close: async () => {} }
}

async function openFailedCheck(io: Io, word: string, file: string | undefined): Promise<OpenTrace | null> {
  const exercise = await findExercise(word)
  if (exercise.kind === 'app')
    throw new UsageProblem(
      t("debug steps through a cluster, so it doesn't apply to {id}", { id: exercise.id }),
      t('{command} draws the whole run that fails', { command: `${programName()} check ${exercise.id}` }),
    )
  const answer = file ?? ownAnswer(io, exercise)
  // The failure that `check` shows may not be the first to occur.
  const stopAtFirst = !exercise.checks.some(({ isHappyPath }) => isHappyPath)
  const report = await checkExercise(exercise, answer, { stopAtFirst, types: false })
  if (report.problem !== null) throw new UsageProblem(report.problem.message, report.problem.next)
  const failed = shownFailure(report.checks.filter((check) => check.verdict === 'failed'))
  if (failed === null) {
    tell(
      io,
      `No check fails, so there is no trace. ${programName()} check ${exercise.id} prints the report.\n`,
    )
    return null
  }
  if (failed.trace === null)
    throw new UsageProblem(
      `"${failed.name}" fails without a trace: ${failed.happened ?? 'it was stopped'}`,
      `${programName()} check ${exercise.id} prints more`,
    )
  const trace = await openAnswerTrace(io, exercise, failed.trace.token, file)
  return { ...trace, walk: { ...trace.walk, wrongStep: failed.trace.wrongStep } }
}

async function openAnswerTrace(
  io: Io,
  exercise: Exercise,
  token: string,
  file: string | undefined,
): Promise<OpenTrace> {
  const answer = file ?? ownAnswer(io, exercise)
  const checker = new Checker(exercise)
  const replay = await checker.replayTrace(answer, token)
  if (replay.kind === 'problem') {
    await checker.close()
    const { message, place, next } = replay.problem
    throw new UsageProblem(place === null ? message : `${place}: ${message}`, next)
  }
  const { stopped, changed } = replay.walked
  return {
    where: ['Splitbrain', `${exerciseNumber(exercise)} ${exercise.title}`, 'trace'],
    walk: answerWalk(replay.walked, token, (next) => checker.replayTrace(answer, next)),
    stopped,
    changed,
    close: () => checker.close(),
  }
}
