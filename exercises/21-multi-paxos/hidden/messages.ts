/** The messages and outputs of a server, as the specifications see them. */
import { labelBy, labels, type Specification } from 'splitbrain/checks'
import type { Vote as AnyVote } from '../../shared/paxosAcceptors.ts'

export type Command = string | null
export type Vote = AnyVote<Command>

export type Request =
  | { type: 'prepare'; ballot: number }
  | { type: 'accept'; ballot: number; slot: number; command: Command }
export type PeerMessage =
  | Request
  | { type: 'promise'; ballot: number; votes: readonly Vote[] }
  | { type: 'accepted'; ballot: number; slot: number }
  | { type: 'chosen'; slot: number; command: Command }
export type In = PeerMessage | { type: 'lead'; ballot: number } | { type: 'submit'; command: string }
export type Out = PeerMessage | { type: 'submit_ok'; index: number } | { type: 'error'; code: number }
export type Apply = { type: 'apply'; index: number; command: Command }
export type ServerSpecification = Specification<In, Out, Apply>

/** How long a server may take to react to a message. */
export const REACT_MS = 5
export const NOT_LEADER = 11

const isCommand = (value: unknown): boolean => value === null || typeof value === 'string'
const isSlot = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 1

export const sends: ServerSpecification['sends'] = {
  prepare: { ballot: 'number' },
  promise: { ballot: 'number', votes: [{ slot: isSlot, ballot: 'number', command: isCommand }] },
  accept: { ballot: 'number', slot: isSlot, command: isCommand },
  accepted: { ballot: 'number', slot: isSlot },
  chosen: { slot: isSlot, command: isCommand },
  submit_ok: { index: 'number' },
  error: { code: 'number' },
}
export const outputs: ServerSpecification['outputs'] = { apply: { index: 'number', command: isCommand } }

export const describe = (command: Command): string => (command === null ? 'a no-op' : JSON.stringify(command))
export const lastSlot = (votes: readonly Vote[]): number => Math.max(0, ...votes.map(({ slot }) => slot))
export const slotsUpTo = (last: number): number[] => Array.from({ length: last }, (_, i) => i + 1)

export const label = labelBy({ error: ({ code }) => ['error:', `code ${code}`] }, labels.multiPaxos)
