/**
 * Compares the outcomes that the checker finds in a generated program with those that brute force finds.
 *
 * Without a deadline, the two must be equal. With one, the checker deliberately lets some time pass during a call, but not
 * enough to cross a distant deadline. So it must find every outcome of instant calls and pauses, and only outcomes that
 * arbitrarily slow calls can have.
 */
import { AppModel, retryAfterRefinement } from '../../../../src/core/app/model/appModel.ts'
import type { AppState, Move } from '../../../../src/core/app/model/state.ts'
import { AppSearch } from '../../../../src/core/app/search/searchApp.ts'
import { openText } from '../checkText.ts'
import { type Delays, listOutcomes } from './bruteForce.ts'
import { type Family, generateProgram, type Program } from './generateProgram.ts'
import { SERVERS } from './store.ts'

/** Plants a bug in the checker, by changing the moves of a state. */
export type AlterMoves = (moves: readonly Move[], state: AppState) => readonly Move[]

export interface Comparison {
  readonly seed: number
  readonly text: string
  readonly outcomes: number
  /** Each of these could be a false pass. */
  readonly missed: readonly string[]
  /** Each of these could be a false alarm. */
  readonly invented: readonly string[]
}

const DELAYS: { readonly [family in Family]: Delays } = {
  promises: 'calls',
  sleeps: 'calls',
  polling: 'calls',
  fastCalls: 'sleeps',
  deadlines: 'anything',
}

/** A larger program is replaced by another, before the checker has seen it. */
const MAX_WORLDS = 1500

export async function compareOutcomes(seed: number, alterMoves?: AlterMoves): Promise<Comparison> {
  for (let attempt = 0; ; attempt++) {
    const program = generateProgram(seed, attempt)
    const { family } = program
    const possible = await listOutcomes(program, DELAYS[family], MAX_WORLDS)
    const required =
      possible && family === 'deadlines' ? await listOutcomes(program, 'sleeps', Infinity) : possible
    if (possible === null || required === null) continue
    const text = writeCheck(program)
    const found = await searchOutcomes(text, alterMoves)
    const [missed, invented] = [required.difference(found), found.difference(possible)]
    return { seed, text, outcomes: found.size, missed: [...missed], invented: [...invented] }
  }
}

export function isDisagreement({ missed, invented }: Pick<Comparison, 'missed' | 'invented'>): boolean {
  return missed.length + invented.length > 0
}

/** The invariants log what they see. Expecting one of them to fail keeps the search going after a stuck request. */
function writeCheck({
  family,
  code,
  hasWorker,
  isShared,
  isWatched,
  faults,
  clientRetries,
}: Program): string {
  const options = {
    faults,
    clientRetries,
    processes: isShared ? 'one' : 'many',
    ...(family === 'fastCalls' && { fastCalls: true, startWithinMs: 0 }),
  }
  return `${SERVERS}
${code}
const show = (result) => (result instanceof Error ? 'error' : (result ?? 'running'))
const report = (when) => ({ ann, bob }) => !console.log(when, show(ann), show(bob), kv.counter)
checkApp('generated', {
  requests: { ann, bob },
  workers: { ${hasWorker ? 'worker' : ''} },
  always: { ${isWatched ? "Meanwhile: report('meanwhile')" : ''} },
  atEnd: { Finally: report('finally') },
  expect: 'Finally',
  maxStates: 100_000,
  ...${JSON.stringify(options)},
})`
}

/** Returns what the invariants of a check log, and any finding other than a pass. */
export async function searchOutcomes(text: string, alterMoves?: AlterMoves): Promise<Set<string>> {
  const opened = await openText(text)
  if (opened.kind === 'error') return new Set([opened.text.text])
  const model = new AppModel(opened.app, opened.app.checks[0]!)
  return retryAfterRefinement(() => {
    const search = new AppSearch(model, {})
    if (alterMoves !== undefined) plantBug(search, alterMoves)
    const finding = search.run()
    const edges = [...search.evidence.byInvariant.values()].flatMap(({ edges }) => [...edges.keys()])
    const outcomes = new Set(edges.flatMap(({ effects }) => effects.annotations.map(({ text }) => text)))
    if (finding.kind === 'violated') outcomes.add('stuck')
    else if (finding.kind !== 'held') outcomes.add(JSON.stringify(finding))
    return outcomes
  })
}

function plantBug({ scheduler }: AppSearch, alterMoves: AlterMoves): void {
  const schedule = scheduler.schedule.bind(scheduler)
  scheduler.schedule = (state) => {
    const { moves, isSettled } = schedule(state)
    return { moves: alterMoves(moves, state), isSettled }
  }
}
