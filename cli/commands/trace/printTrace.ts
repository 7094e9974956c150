/** The plain-text debugger, which prints a trace, its states and the possible next steps. */

import { inEnglish, say } from '../../../src/core/base/text/language.ts'
import { withoutMarkings } from '../../../src/core/base/text/localizableText.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { clusterWithRing } from '../../../src/core/draw/clusterView.ts'
import { stepText } from '../../../src/core/draw/inspect.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { withPicks } from '../../../src/core/draw/timeline/forScreen.ts'
import { mermaidParts } from '../../../src/core/draw/timeline/mermaid.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { suggest } from '../../../src/core/scenario/words.ts'
import { choiceSentence, choiceText } from '../../../src/core/world/stepWording.ts'
import { headingOf } from '../../../src/lessons/code/listing.ts'
import { MARK_LEGEND, markedListing, type StepCode } from '../../../src/lessons/code/stepCode.ts'
import { TraceCannotContinue, violationPosition, type Walk } from '../../course/walk.ts'
import { UsageProblem } from '../../errors.ts'
import { sightPage, sightSentences } from '../../lines/trace/sight.ts'
import { isShown, type TimelineFilter, timeRows } from '../../lines/trace/timeline.ts'
import { wrapAfter } from '../../lines/wrapAfter.ts'
import { type Io, print, printJson } from '../command.ts'

interface PlainTrace {
  readonly walk: Walk
  /** The reason why the replay stopped early, or null. */
  readonly stopped: string | null
  /** A warning that the replay ended in a different state than the original run, or null. */
  readonly changed: string | null
}

/** The parts of a trace to print. */
export interface TraceView {
  readonly filter: TimelineFilter
  /** The positions at which to print the state. */
  readonly places: readonly number[]
  /** Whether to list the possible next steps at the last position in `places`. */
  readonly next: boolean
  /** Whether to add the cluster picture and the code of the step at each position. */
  readonly cluster: boolean
  readonly code: boolean
}

/** Prints the timeline and the state at each requested position. */
export function printTrace(io: Io, trace: PlainTrace, wanted: Partial<TraceView> = {}): void {
  const { walk } = trace
  const { filter = null, places = [walk.steps.length] } = wanted
  print(io, diagramLines(io, walk, filter))
  for (const at of places) {
    print(io, [plain(''), ...placeLines(io, walk, at, filter?.hiddenNodes ?? new Set())])
    if (wanted.cluster && walk.run !== undefined) {
      const view = clusterWithRing(walk.run.model, walk.run.worlds[at]!)
      print(io, [plain(''), ...renderView(view, { width: io.columns, ascii: io.ascii, sentences: io.aloud })])
    }
    if (wanted.code && walk.codeAt !== undefined) print(io, codeLines(io, walk.codeAt(at)))
  }
  const notice = trace.stopped ?? trace.changed
  if (notice !== null) print(io, [plain(''), ...wrapSpans(toned('warn', say(notice)), io.columns)])
}

function codeLines({ columns, aloud }: Io, { functions, ran }: StepCode): Line[] {
  if (functions.length === 0) return [plain(''), plain('No handler runs in this step.')]
  return functions.flatMap((code) => {
    const lines = new Set(ran?.filter(({ owner }) => owner === code).map(({ first }) => first))
    const marks = aloud ? `Lines that ran: ${[...lines].join(', ')}.` : MARK_LEGEND
    return [
      plain(''),
      ...wrapSpans(
        [...headingOf(code.name, code), ...toned('dim', ran === null ? '' : `  ${marks}`)],
        columns,
      ),
      ...markedListing(code, aloud ? null : ran, columns),
    ]
  })
}

/** Prints only the diagram on standard output, so that it can be piped. */
export function printMermaid(
  io: Io,
  { walk, stopped, changed }: PlainTrace,
  filter: TimelineFilter,
  part: number,
): void {
  const rows = walk.picture.rows.filter(({ step }) => isShown(walk.steps[step]!, filter))
  const parts = mermaidParts({ ...walk.picture, rows }, walk.token(walk.steps.length))
  if (part > parts.length)
    throw new UsageProblem(
      `the diagram has ${count(parts.length, 'part')}, so there is no part ${part}`,
      parts.length === 1 ? 'leave out --part' : `choose --part 1 to ${parts.length}`,
    )
  io.out(parts[part - 1]!.source)
  if (parts.length > 1)
    io.err(
      `This is part ${part} of ${parts.length}, because the timeline is too long for one Mermaid diagram. Choose another with --part, or shorten it with --node, --type or --zoom overview.\n`,
    )
  const notice = stopped ?? changed
  if (notice !== null) io.err(`${notice}\n`)
}

function diagramLines(io: Io, { picture, steps }: Walk, filter: TimelineFilter | null): Line[] {
  if (filter === null || io.aloud) {
    const shown =
      filter === null ? picture.rows : picture.rows.filter((row) => isShown(steps[row.step]!, filter))
    return renderView(withPicks({ ...picture, rows: shown }), {
      width: io.columns,
      ascii: io.ascii,
      sentences: io.aloud,
    })
  }
  return timeRows(picture, steps, filter, io.columns, io.ascii).map((row) => row.line)
}

function placeLines(io: Io, walk: Walk, at: number, hidden: ReadonlySet<string>): Line[] {
  const sight = walk.sightAt(at)
  const head = at === 0 ? 'Before the first step' : `After step ${at} of ${walk.steps.length}`
  const says: Line = [
    { text: say(head), tone: 'strong' },
    {
      text: sight.says === '' ? '' : `: ${say({ text: sight.says, marking: sight.marking })}`,
      tone: 'plain',
    },
    { text: ` (${sight.timeUs / 1000} ms)`, tone: 'dim' },
  ]
  return [
    ...wrapSpans(says, io.columns),
    ...(io.aloud
      ? sightSentences(sight, walk.nodes, hidden, io.columns)
      : sightPage(sight, walk.nodes, hidden, io.columns, io.ascii).lines),
  ]
}

/** Prints the possible next steps at a position, numbered from 1. */
export async function printNext(io: Io, walk: Walk, at: number): Promise<void> {
  const next = await walk.nextAt(at)
  print(io, [
    plain(''),
    toned('strong', say(next.length === 0 ? 'No further step is possible.' : 'What can happen next:')),
    ...next.flatMap((choice, i) =>
      wrapAfter(`${String(i + 1).padStart(4)}  `, plain(say(choiceSentence(choice))), io.columns),
    ),
  ])
}

/** Branches the trace at position `at` by taking the numbered choices in order. */
export async function makeBranch(walk: Walk, at: number, numbers: readonly number[]): Promise<Walk> {
  let [now, place] = [walk, at]
  try {
    for (const number of numbers) {
      const next = await now.nextAt(place)
      const choice = next[number - 1]
      if (choice === undefined)
        throw new UsageProblem(
          `after step ${place} there are ${next.length} choices, and none has the number ${number}`,
          '--next lists them',
        )
      now = await now.take(place, choice)
      place = now.steps.length
    }
  } catch (error) {
    if (error instanceof ScenarioProblem || error instanceof TraceCannotContinue)
      throw new UsageProblem(error.message)
    throw error
  }
  return now
}

/** Parses a step number, `start`, `end`, `fault` or `violation` as a position in the trace. */
export function parsePlace(walk: Walk, word: string): number {
  const last = walk.steps.length
  const count = /^\d+$/.test(word) ? Number(word) : null
  if (count !== null && count <= last) return count
  if (count !== null)
    throw new UsageProblem(`this trace has ${last} steps, and no step ${word}`, `--at ${last}`)
  switch (word) {
    case 'start':
      return 0
    case 'end':
      return last
    case 'fault': {
      const step = walk.steps.findIndex((one) => one.isFault)
      if (step < 0) throw new UsageProblem('this trace has no fault', '--at end')
      return step + 1
    }
    case 'violation':
    case 'broken': {
      const at = violationPosition(walk)
      if (at === null) throw new UsageProblem('no property is violated at the end of this trace', '--at end')
      return at
    }
    default:
      throw new UsageProblem(
        `--at needs the number of a step, or start, end, fault or violation, not "${word}"`,
        '--at violation',
      )
  }
}

/** Returns all names not listed in `words`. Throws `UsageProblem` if a listed name is not in `all`. */
export function allExcept(words: string, all: readonly string[], what: string): ReadonlySet<string> {
  const names = words.split(',').filter(Boolean)
  for (const name of names)
    if (!all.includes(name)) {
      throw new UsageProblem(
        `there is no ${what} "${name}" in this trace; there are ${all.join(', ')}`,
        suggest(name, all, null),
      )
    }
  return new Set(all.filter((name) => !names.includes(name)))
}

/** Prints the trace as JSON. */
export async function printTraceJson(
  io: Io,
  { walk, stopped, changed }: PlainTrace,
  wanted: TraceView,
): Promise<void> {
  const { filter, places, next } = wanted
  const at = places.at(-1)!
  printJson(io, {
    token: walk.token(walk.steps.length),
    nodes: walk.nodes,
    steps: walk.steps.map((step, i) => ({
      step: i + 1,
      says: inEnglish(() => say(walk.saysAt(i + 1))),
      shown: isShown(step, filter),
      ...withoutMarkings(step),
    })),
    places: places.map((place) => ({ at: place, ...withoutMarkings(stepText(walk.sightAt(place))) })),
    next: next
      ? (await walk.nextAt(at)).map((choice, i) => ({ number: i + 1, says: choiceText(choice) }))
      : null,
    brokenAt: violationPosition(walk),
    stopped,
    changed,
  })
}
