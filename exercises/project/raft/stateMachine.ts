/** The replicated state machine: the data, and a session for each client that makes its retries harmless. */
import { execute, type Reply, type Result, type Write } from './contract.ts'

/** A client's latest write. */
type Session = { seq: number; result: Result }

export interface Machine {
  data: Map<string, string>
  sessions: Map<string, Session>
}

/** A machine as JSON, for a snapshot. Without the sessions, a retry would run again after a restore. */
export type MachineImage = { data: [string, string][]; sessions: [string, Session][] }

export function imageOf({ data, sessions }: Machine): MachineImage {
  return { data: [...data], sessions: [...sessions] }
}

export function restore({ data, sessions }: MachineImage): Machine {
  return { data: new Map(data), sessions: new Map(sessions) }
}

/**
 * Executes a write unless it has run before, because a retried write can be in the log twice. Returns null if
 * the client has moved on and no longer needs a reply.
 */
export function applyOnce({ data, sessions }: Machine, write: Write): Reply | null {
  const session = sessions.get(write.client)
  if (session && write.seq < session.seq) return null
  if (session && write.seq === session.seq) return { type: 'ok', result: session.result }
  const { value, result } = execute(data.get(write.key) ?? null, write)
  if (value === null) data.delete(write.key)
  else data.set(write.key, value)
  sessions.set(write.client, { seq: write.seq, result })
  return { type: 'ok', result }
}
