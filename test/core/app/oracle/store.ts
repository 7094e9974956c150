/** The one counter, lease and lock that generated programs use, for the brute force and as the checker's servers. */

export interface Store {
  readonly counter: number
  readonly leaseEnd: number
  /** The time until the lock expires, or 0 if it is free. */
  readonly lockMs: number
}

export const EMPTY_STORE: Store = { counter: 0, leaseEnd: -1, lockMs: 0 }

export const SERVERS = `
const redis = createRedis({}, { autoResendUnfulfilledCommands: false })
const kv = fakeApi({
  counter: 0,
  leaseEnd: -1,
  get() { return this.counter },
  add(amount) { return (this.counter += amount) },
  put(value) { return (this.counter = value) },
  swap(expected, value) { if (this.counter !== expected) return false; this.counter = value; return true },
  hasReached(goal) { return this.counter >= goal },
  lease(end) { this.leaseEnd = end },
  getLease() { return this.leaseEnd },
})`

export function execute(store: Store, method: string, args: readonly unknown[]): [Store, reply: unknown] {
  const { counter, leaseEnd, lockMs } = store
  const [first, second, , ttlMs] = args as [number, number, string, number]
  switch (method) {
    case 'get':
      return [store, counter]
    case 'add':
      return [{ ...store, counter: counter + first }, counter + first]
    case 'put':
      return [{ ...store, counter: first }, first]
    case 'swap':
      return counter === first ? [{ ...store, counter: second }, true] : [store, false]
    case 'hasReached':
      return [store, counter >= first]
    case 'lease':
      return [{ ...store, leaseEnd: first }, null]
    case 'getLease':
      return [store, leaseEnd]
    case 'set':
      return lockMs > 0 ? [store, null] : [{ ...store, lockMs: ttlMs }, 'OK']
    case 'exists':
      return [store, Number(lockMs > 0)]
    case 'del':
      return [{ ...store, lockMs: 0 }, Number(lockMs > 0)]
    default:
      throw new Error(`the store has no method ${method}`)
  }
}
