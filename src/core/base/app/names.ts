/**
 * Builds and reads the names of an application check's actors, processes and connections. Each is a string that extends
 * the one before it with a mark, because strings make states cheap to compare, and some of them appear in output.
 *
 * | example       | names                                                                                  |
 * |---------------|----------------------------------------------------------------------------------------|
 * | `ann`         | an actor: a request or a worker. It is also the slot of an actor that shares nothing   |
 * | `ann›stock`   | a callee: the actor that serves ann's call of the service `stock`                      |
 * | `ann›stock#2` | a second such callee, while the first name is in use                                   |
 * | `#`, `#stock` | the slot that all requests share under `processes: 'one'`, and that of a service       |
 * | `/payments`   | the slot in which the methods of the `fakeApi` called `payments` run                   |
 * | `ann~1`       | a process: the one in ann's slot after one restart                                     |
 * | `ann~1/c0`    | a channel: that process's connection `c0`, as its server knows it                      |
 * | `ann~1/c0†`   | an orphan: a channel that has closed while PostgreSQL is still running its statement   |
 */

const CALLEE = '›'
const ORDINAL = '#'
const SHARED = '#'
const RESTARTS = '~'
const CONNECTION = '/'
const ORPHAN = '†'

/** The marks that a user's name for a request or a worker must not contain. */
export const RESERVED_MARKS: readonly string[] = [CONNECTION, CALLEE, RESTARTS, ORDINAL]

/** The slot that all requests share under `processes: 'one'`. */
export const SHARED_SLOT = SHARED

/** The slot of an invariant that needs no shared memory. No actor can have this name. */
export const INVARIANT_SLOT = `${SHARED}judge`

/** Returns the first of `ann›stock`, `ann›stock#2` and so on that isn't taken. */
export function nameCallee(caller: string, service: string, isTaken: (name: string) => boolean): string {
  const first = caller + CALLEE + service
  let name = first
  for (let number = 2; isTaken(name); number++) name = first + ORDINAL + number
  return name
}

export function isCallee(actor: string): boolean {
  return actor.includes(CALLEE)
}

/** Returns the number of service calls that lead to an actor, which is 0 for a request or a worker. */
export function countCallDepth(actor: string): number {
  return actor.split(CALLEE).length - 1
}

/** Returns the request or worker on whose behalf an actor runs: `ann` for `ann›orders›stock`. */
export function findRootActor(actor: string): string {
  return actor.split(CALLEE)[0]!
}

/** Returns the service that a callee runs, such as `stock` for `ann›stock#2`, or undefined for any other actor. */
export function findService(actor: string): string | undefined {
  return isCallee(actor) ? actor.split(CALLEE).at(-1)!.split(ORDINAL)[0] : undefined
}

/** Keeps only a callee's direct caller, for display: `orders›stock` for `ann›orders›stock`. */
export function shortenActor(actor: string): string {
  return actor.split(CALLEE).slice(-2).join(CALLEE)
}

/** Returns the slot in which an actor runs under `processes: 'one'`, unless it is a worker. */
export function nameSharedSlot(actor: string): string {
  return SHARED + (findService(actor) ?? '')
}

export function isSharedSlot(slot: string): boolean {
  return slot.startsWith(SHARED)
}

/** Returns the service that runs in a slot, shared or not, or undefined if requests or a worker run there. */
export function findSlotService(slot: string): string | undefined {
  if (slot === SHARED_SLOT) return undefined
  return isSharedSlot(slot) ? slot.slice(SHARED.length) : findService(slot)
}

export function nameApiSlot(api: string): string {
  return CONNECTION + api
}

/** A restarted process gets a new name, so that a late call of the old one can't be taken for one of its own. */
export function nameProcess(slot: string, restarts: number): string {
  return slot + RESTARTS + restarts
}

/** `connection` is the process's own name for it, or empty for a call that needs no connection. */
export function nameChannel(process: string, connection: string): string {
  return process + CONNECTION + connection
}

/** Returns the process's own name for a channel, or undefined if the channel belongs to another process. */
export function findConnection(channel: string, process: string): string | undefined {
  const prefix = nameChannel(process, '')
  return channel.startsWith(prefix) ? channel.slice(prefix.length) : undefined
}

/** Returns the slot of the process that opened a channel. */
export function findChannelSlot(channel: string): string {
  return channel.split(RESTARTS)[0]!
}

/** Returns the name of the connection that replaces a lost one, on which a call may still arrive. */
export function nameReplacement(connection: string): string {
  return `${connection}'`
}

/** Matches the name of a connection that has replaced another, unless it is quoted, as in SQL. */
const REPLACEMENT = /(?<!')\b(c\d+(?:\.\d+)?)'+/g

/** Gives each connection in a text the name of the first one that it has replaced. */
export function stripReplacements(text: string): string {
  return text.replace(REPLACEMENT, '$1')
}

/** Returns what `stripReplacements` would lose. */
export function listReplacements(text: string): string[] {
  return Array.from(text.matchAll(REPLACEMENT), ({ 0: name, index }) => `${index} ${name}`)
}

/** Returns a name for a closed channel that isn't taken, so that the channel's own name is free again. */
export function nameOrphan(channel: string, isTaken: (name: string) => boolean): string {
  let name = channel + ORPHAN
  while (isTaken(name)) name += ORPHAN
  return name
}

export function isOrphan(channel: string): boolean {
  return channel.endsWith(ORPHAN)
}

/** Returns the name that a channel had before it closed. */
export function stripOrphanMarks(channel: string): string {
  return isOrphan(channel) ? stripOrphanMarks(channel.slice(0, -ORPHAN.length)) : channel
}
