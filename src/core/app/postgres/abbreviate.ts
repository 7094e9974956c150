/** Shortens a state for `CachedServer`, because field names and the texts of statements make up most of its JSON. */
import type { PostgresState, RunningStatement } from './state.ts'

/** Two states have the same abbreviation only if they are equal. */
export function abbreviate(state: PostgresState, numberText: (text: string) => number): unknown {
  const abbreviateStatement = (running: RunningStatement): unknown =>
    Object.values({ ...running, text: numberText(running.text) })
  return Object.values({
    ...state,
    tables: state.tables.map((rows) => rows.map(Object.values)),
    sessions: state.sessions.map((session) =>
      Object.values({ ...session, running: session.running && abbreviateStatement(session.running) }),
    ),
  })
}
