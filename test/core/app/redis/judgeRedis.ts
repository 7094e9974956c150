/** Judges whether the simulated Redis allows real runs, down to the milliseconds of a TTL and the words of an error. */
import { type Choose, listOutcomes } from '../../../../src/core/app/choices.ts'
import { createRedisServer } from '../../../../src/core/app/redis/createRedisServer.ts'
import type { RedisState } from '../../../../src/core/app/redis/state.ts'
import { judgeRuns, type Prediction, type Run } from '../recordedRuns.ts'
import type { Move } from './generateMoves.ts'

export interface RedisCall extends Move {
  /** The call ran between these two times, inclusive. */
  readonly from: number
  readonly to: number
  /** The last command's reply, as `formatReply` returns it. */
  readonly reply: string
}

export const RECORDING = new URL('runs.json.gz', import.meta.url)

const server = createRedisServer()

export function judgeRedis(runs: readonly Run<RedisCall>[]) {
  return judgeRuns(runs, () => ({ start: server.start(0), predict }))
}

/** Leaves out the details of a script's error that aren't simulated: its line, its variable and its digest. */
export function formatReply(reply: unknown): string {
  return JSON.stringify(reply, (_, value) => {
    if (typeof value?.message !== 'string') return value
    const error = value.message
      .replace(/ script: (?:\w+, )?on @user_script:\d+\.$/, '')
      .replace(/user_script:\d+:/, 'user_script:')
      .replace(/(?:local|global|field) '.*' \((a \w+ value)\)/, '$1')
      // Valkey has reworded this one.
      .replace('Lua redis lib command', 'Command')
    return { error }
  })
}

function predict(before: RedisState, call: RedisCall): Prediction<RedisState>[] {
  const times = Array.from({ length: call.to - call.from + 1 }, (_, i) => call.from + i)
  return times.flatMap((now) => {
    const outcomes = listOutcomes((choose) => simulate(before, call, now, choose))
    return outcomes.map(({ result: { state, reply }, unusual }) => ({
      state,
      answer: unusual.includes('memberOrder') ? outcomes[0]!.result.reply : reply,
      matches: reply === call.reply,
    }))
  })
}

function simulate(before: RedisState, { connection, commands }: Move, now: number, choose: Choose) {
  let state = before
  let reply = ''
  for (const action of server.listActions(state, now))
    if (choose(2, 'clockPace') === 1) state = server.act(state, action, { now, choose }).state
  for (const command of commands) {
    const stepped = server.step(state, String(connection), command, { now, choose })
    const answer = stepped.replies[0]!
    state = stepped.state
    reply = formatReply('ok' in answer ? answer.ok : answer.error)
  }
  return { state, reply }
}
