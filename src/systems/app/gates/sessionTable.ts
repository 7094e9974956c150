/** Decides what becomes of a call on a driver's connection. The three gates share these rules. */
import { AsyncResource } from 'node:async_hooks'
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Activity } from '../runtime/activity.ts'
import type { Server, Session } from '../runtime/call.ts'
import { getCaller } from '../runtime/caller.ts'
import type { Connections } from '../runtime/connections.ts'
import type { Method } from '../runtime/patches.ts'
import { type Address, blockAddress, findServer } from './socketGuard.ts'

/** A call is submitted on a session, fails with an error, or goes `direct` to the driver as if there were no gate. */
export type Route<Kind extends Session> = Kind | Error | 'direct'

export class SessionTable<Client extends object, Kind extends Session> {
  private readonly entries = new WeakMap<Client, { session: Kind; owner: Connections | undefined }>()

  constructor(
    private readonly activity: Activity,
    private readonly readAddress: (client: Client) => Address,
    private readonly open: (client: Client, server: Server) => Kind,
  ) {}

  /** Call this when a client connects. It assigns the connection to the copy of the application that is running. */
  adopt(client: Client): void {
    const server = findServer(this.activity, this.readAddress(client))
    const owner = getCaller()?.process?.connections
    if (server === undefined || owner === undefined || this.entries.has(client)) return
    const session = this.open(client, server)
    this.entries.set(client, { session, owner })
    owner.sessions.add(session)
  }

  find(client: Client): Kind | undefined {
    return this.entries.get(client)?.session
  }

  /** Our own calls and a migration's go direct. An unknown address, or another copy's connection, stops the check. */
  route(client: Client): Route<Kind> {
    const { activity } = this
    const caller = getCaller()
    if (caller?.role === 'checker') return 'direct'
    const address = this.readAddress(client)
    const server = findServer(activity, address)
    if (server === undefined) return blockAddress(activity, address)
    if (activity.kind === 'migration') return 'direct'

    if (!this.entries.has(client))
      this.entries.set(client, { session: this.open(client, server), owner: undefined })
    const { session, owner } = this.entries.get(client)!
    const user = caller?.process?.connections
    if (user?.isExclusive && user !== owner)
      return activity.stop(
        'invalid',
        sentence`this connection was opened outside the copy of the application that uses it; create each pool and client inside "app"`,
      )
    user?.sessions.add(session)
    return session
  }
}

/**
 * Wraps a pool's method for borrowing a connection, to count the waits in `Caller.borrowing`. A pool runs a waiter's
 * callback from whichever request has released a connection, so the callback is bound to the waiter's context.
 */
export function gatePool(borrow: Method): Method {
  return function (callback) {
    const caller = getCaller()
    if (caller?.borrowing === undefined) return borrow.call(this, callback)
    caller.borrowing++
    const finish = (): void => void caller.borrowing!--
    if (typeof callback !== 'function') return borrow.call(this).finally(finish)
    const resume = AsyncResource.bind((...args: unknown[]) => {
      finish()
      if (caller.process?.state !== 'dead') callback(...args)
    })
    return borrow.call(this, resume)
  }
}
