/**
 * Lets a copy of the application connect to a port on which it listens itself, as supertest does. Such a connection is
 * made in memory. So it can't reach anybody else, it takes no real time, and the server's handler runs in the async
 * context of the request that has connected.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { ServerResponse } from 'node:http'
import { type AddressInfo, Server, Socket } from 'node:net'
import process from 'node:process'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { HOST } from '../../lab/privateServer.ts'
import type { Activity } from '../runtime/activity.ts'
import { getCaller } from '../runtime/caller.ts'
import type { Method } from '../runtime/patches.ts'

const LOCAL_HOSTS = [HOST, 'localhost', '::1', '::', '0.0.0.0']
const REQUEST_CHANNEL = 'http.server.request.start'

/** Both ends of each connection in memory. */
const localSockets = new WeakSet<object>()

/**
 * Assigns each new listener to the running copy. Several copies may ask for the same port, so each really gets a free
 * one, on the loopback address. A migration's listeners are closed when it ends.
 */
export function watchListeners({ patches }: Activity): void {
  // Node keeps `_listen2` for code that wraps it. Giving `listen` a host would delay the port, which supertest reads at once.
  patches.replace<Method<Server>>(
    Server.prototype,
    '_listen2',
    (listen) =>
      function (host, port, family, ...rest) {
        const caller = getCaller()
        const isOwned = caller?.process !== undefined || caller?.role === 'migration'
        if (!isOwned || port === null || !LOCAL_HOSTS.includes(host ?? HOST))
          return listen.call(this, host, port, family, ...rest)
        if (caller.process === undefined) patches.onRestore(() => this.close())
        else caller.process.connections.listeners.set(this, port)
        return listen.call(this, HOST, 0, 4, ...rest)
      },
  )
  // A handler runs as the request that has opened its connection, so no other request may reuse that.
  const preventReuse = (message: unknown): void => {
    const { socket, response } = message as { socket: Socket; response: ServerResponse }
    if (localSockets.has(socket)) response.shouldKeepAlive = false
  }
  subscribe(REQUEST_CHANNEL, preventReuse)
  patches.onRestore(() => unsubscribe(REQUEST_CHANNEL, preventReuse))
}

/** Returns the running copy's listener that has, or has asked for, a loopback port. Returns undefined if none has. */
export function findListener(host: string, port: number): Server | undefined {
  if (!LOCAL_HOSTS.includes(host)) return undefined
  for (const [listener, wanted] of getCaller()?.process?.connections.listeners ?? []) {
    const bound = listener.address() as AddressInfo | null
    if (bound !== null && [bound.port, wanted].includes(port)) return listener
  }
  return undefined
}

/** Does what `client.connect` would, without a network. */
export function connectLocally(activity: Activity, client: Socket, listener: Server): void {
  activity.assume(sentence`a connection to the application's own port neither waits nor fails`)
  const accepted = new Socket({ allowHalfOpen: true })
  const address = listener.address() as AddressInfo
  forward(client, accepted, address)
  forward(accepted, client, address)
  process.nextTick(() => {
    listener.emit('connection', accepted)
    client.emit('connect')
    client.emit('ready')
  })
}

/** Replaces the methods with which a socket would use its handle. Data arrives on the next tick. */
function forward(from: Socket, to: Socket, address: AddressInfo): void {
  const send = (chunk: Buffer | null, done?: () => void): void =>
    process.nextTick(() => {
      if (!to.destroyed) to.push(chunk)
      done?.()
    })
  localSockets.add(from)
  from.once('close', () => send(null))
  Object.assign(from, {
    _peername: address,
    _sockname: address,
    _read() {},
    _write: (chunk: string, encoding: BufferEncoding, done: () => void) =>
      send(Buffer.from(chunk, encoding), done),
    _writev: null,
    _final: (done: () => void) => send(null, done),
  })
}
