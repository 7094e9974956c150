/**
 * Keeps the application away from every server but ours and its own. It is no sandbox: child processes, worker threads and native
 * drivers have sockets of their own.
 */
import { Socket as DatagramSocket } from 'node:dgram'
import { Socket } from 'node:net'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { HOST } from '../../lab/privateServer.ts'
import type { Activity } from '../runtime/activity.ts'
import type { Server } from '../runtime/call.ts'
import { getCaller } from '../runtime/caller.ts'
import type { Method } from '../runtime/patches.ts'
import { findCallingPackage } from '../runtime/stack.ts'
import { connectLocally, findListener, watchListeners } from './ownListeners.ts'

export interface Address {
  readonly host?: string | undefined
  readonly port?: number | string | undefined
  /** A Unix socket. */
  readonly path?: string | null | undefined
}

export const SUPPORTED_DRIVERS = data('pg 8, ioredis 5, ioredis 6, mysql2 3')

/** Returns the check's own server at an address, or undefined if the address is anyone else's. */
export function findServer({ ports }: Activity, { host, port, path }: Address): Server | undefined {
  return !path && host === HOST ? ports.get(Number(port)) : undefined
}

/** Stops the check because of an attempt to reach a foreign address, and returns the error for the caller. */
export function blockAddress(activity: Activity, { host = 'localhost', port, path }: Address): Error {
  const address = data(path || `${host}:${port}`)
  return activity.stop(
    'invalid',
    sentence`blocked an attempt to reach ${address}, which isn't one of the check's own servers; use their URLs, and replace any other service with a fakeApi`,
  )
}

/** Blocks foreign addresses until the activity ends, and refuses an actor's writes through a driver without a gate. */
export function guardSockets(activity: Activity): void {
  const { patches } = activity
  watchListeners(activity)
  patches.replace<Method<Socket>>(
    Socket.prototype,
    'connect',
    (connect) =>
      function (...args) {
        const address = readAddress(args)
        const isDead = getCaller()?.process?.state === 'dead'
        if (!isDead && findServer(activity, address) !== undefined) return connect.apply(this, args)
        const { host = 'localhost', port, path } = address
        const listener = isDead || path || 'encrypted' in this ? undefined : findListener(host, Number(port))
        if (listener !== undefined) {
          const onConnect = args.flat().at(-1)
          connectLocally(activity, this, listener)
          return typeof onConnect === 'function' ? this.once('connect', onConnect) : this
        }
        // This makes Node hold back whatever is written.
        Object.assign(this, { connecting: true })
        if (isDead) return this
        const error = blockAddress(activity, address)
        setImmediate(() => this.destroy(error))
        return this
      },
  )
  for (const name of ['_write', '_writev'])
    patches.replace<Method<Socket>>(
      Socket.prototype,
      name,
      (write) =>
        function guardedWrite(...args) {
          const error = inspectWrite(activity, this, guardedWrite)
          return error === null ? write.apply(this, args) : args.at(-1)(error)
        },
    )
  patches.replace<Method>(DatagramSocket.prototype, 'send', () => () => {
    throw blockAddress(activity, { path: 'a UDP socket' })
  })
}

/** A socket without a remote address is a pipe, such as standard output, or hasn't connected yet. */
function inspectWrite(activity: Activity, socket: Socket, write: Method<Socket>): Error | null {
  const caller = getCaller()
  if (caller?.role === 'checker' || activity.gatedSockets.has(socket)) return null
  const address = { host: socket.remoteAddress, port: socket.remotePort }
  if (address.host === undefined) return null
  if (findServer(activity, address) === undefined) return blockAddress(activity, address)
  if (activity.kind === 'migration' || caller?.role === 'invariant') return null
  const driver = findCallingPackage(write)
  return activity.stop(
    'unsupported',
    driver === null
      ? sentence`the application uses a driver whose calls can't be scheduled; use one of ${SUPPORTED_DRIVERS}, from node_modules`
      : sentence`the calls of ${data(`"${driver}"`)} can't be scheduled; use one of ${SUPPORTED_DRIVERS}`,
  )
}

/** `net.connect` passes its arguments on as one array. */
function readAddress(args: readonly unknown[]): Address {
  const [first, second] = Array.isArray(args[0]) ? (args[0] as unknown[]) : args
  if (typeof first === 'object' && first !== null) return first
  if (Number.isNaN(Number(first))) return { path: String(first) }
  return { port: Number(first), host: typeof second === 'string' ? second : undefined }
}
