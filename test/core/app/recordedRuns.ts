/** Stores the runs of real Redis and BullMQ, and judges whether a simulation allows them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'

export interface Run<Call> {
  readonly seed: number
  readonly calls: readonly Call[]
}

/** Lists what the simulation may do in a call. `answer` leaves out the order of members or messages. */
export type Predict<State, Call> = (state: State, call: Call) => Prediction<State>[]

export interface Prediction<State> {
  readonly state: State
  readonly answer: string
  readonly matches: boolean
}

/** Follows every state that fits the real answers so far. States are frozen, so a simulation that changes one throws. */
export function judgeRuns<State, Call>(
  runs: readonly Run<Call>[],
  begin: (seed: number) => { start: State; predict: Predict<State, Call> },
) {
  const tally = { runs: runs.length, calls: 0, ambiguous: 0, mismatches: [] as string[] }
  for (const { seed, calls } of runs) {
    const { start, predict } = begin(seed)
    let states = [start]
    for (const [i, call] of calls.entries()) {
      const predictions = states.flatMap((state) => predict(freeze(state), call))
      const answers = new Set(predictions.map(({ answer }) => answer))
      const fitting = predictions.filter(({ matches }) => matches)
      states = [...new Map(fitting.map(({ state }) => [JSON.stringify(state), state])).values()]
      tally.calls++
      if (answers.size > 1) tally.ambiguous++
      if (states.length > 0) continue
      tally.mismatches.push(
        `seed ${seed}, call ${i}: ${JSON.stringify(call)}, simulated ${[...answers].join(' or ')}`,
      )
      break
    }
  }
  return tally
}

export function readRuns<Call>(file: URL): Run<Call>[] {
  return JSON.parse(gunzipSync(readFileSync(file)).toString()).runs
}

/** `RUNS` and `FIRST_SEED` select the seeds, and `RECORD=1` rewrites the file. */
export async function collectRuns<Call>(
  { file, version, count }: { file: URL; version: string; count: number },
  record: (seed: number) => Promise<Call[]>,
): Promise<Run<Call>[]> {
  const { RUNS = count, FIRST_SEED = 1, RECORD } = process.env
  const runs: Run<Call>[] = []
  for (let seed = Number(FIRST_SEED); runs.length < Number(RUNS); seed++)
    runs.push({ seed, calls: await record(seed) })
  if (RECORD === '1') writeFileSync(file, gzipSync(JSON.stringify({ version, runs }), { level: 9 }))
  return runs
}

export function freeze<Value>(value: Value): Value {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value))
    Object.values(value).forEach(freeze)
  return Object.freeze(value)
}
