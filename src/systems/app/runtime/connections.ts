/** The connections of one copy of the application. */
import type { Server } from 'node:net'
import { sum } from '../../../core/base/collections.ts'
import type { Session } from './call.ts'

/** A pool or a client that we have created for the application. */
export interface Loan<Client = unknown> {
  readonly client: Client
  /** Returns the number of its connections, or null if it can't be reused, as when one of them is still in use. */
  countIdle(): number | null
  end(): void
}

export class Connections {
  readonly sessions = new Set<Session>()
  /** The servers that the copy itself has started, such as its HTTP server, with the ports that they asked for. */
  readonly listeners = new Map<Server, number>()
  private readonly loans = new Map<unknown, Loan>()

  /** If they aren't `isExclusive`, code outside the check may use them too, so we never close them. */
  constructor(readonly isExclusive: boolean) {}

  /** Returns this copy's client for the server that `key` identifies, and creates it on first use. */
  borrow<Client>(key: unknown, create: () => Loan<Client>): Client {
    if (!this.loans.has(key)) this.loans.set(key, create())
    return this.loans.get(key)!.client as Client
  }

  /** Whether another process may take them over: all must belong to our loans, and be idle, open and untainted. */
  get isReusable(): boolean {
    const counts = [...this.loans.values()].map((loan) => loan.countIdle())
    return (
      counts.every((count) => count !== null) &&
      sum(counts) === this.sessions.size &&
      [...this.sessions].every(({ isClosed, isTainted }) => !isClosed && !isTainted)
    )
  }

  closeListeners(): void {
    for (const listener of this.listeners.keys()) if (listener.listening) listener.close()
    this.listeners.clear()
  }

  close(): void {
    if (this.isExclusive) for (const session of this.sessions) session.close()
    for (const loan of this.loans.values()) loan.end()
    this.sessions.clear()
    this.loans.clear()
  }
}
