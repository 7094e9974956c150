/** The `EventEmitter` that the simulated clients extend. */
import { data, sentence } from '../../../base/text/localizableText.ts'
import { getLoop } from '../eventLoop.ts'
import { completePrototype } from './surface.ts'

type Listener = (...args: unknown[]) => unknown

interface Subscription {
  readonly event: string
  readonly listener: Listener
  readonly isOnce: boolean
}

export class Emitter {
  #subscriptions: readonly Subscription[] = []
  readonly #onSubscribe: (event: string) => void

  /** `onSubscribe` tells a client which of its events the application observes. */
  constructor(onSubscribe: (event: string) => void = () => {}) {
    this.#onSubscribe = onSubscribe
    getLoop().heap.revealClient(this, () => this.#subscriptions.flatMap(Object.values))
  }

  #add(subscription: Subscription, { isFirst }: { isFirst: boolean }): this {
    this.#onSubscribe(subscription.event)
    const others = this.#subscriptions
    this.#subscriptions = isFirst ? [subscription, ...others] : [...others, subscription]
    return this
  }

  on(event: string, listener: Listener): this {
    return this.#add({ event, listener, isOnce: false }, { isFirst: false })
  }

  addListener(event: string, listener: Listener): this {
    return this.on(event, listener)
  }

  once(event: string, listener: Listener): this {
    return this.#add({ event, listener, isOnce: true }, { isFirst: false })
  }

  prependListener(event: string, listener: Listener): this {
    return this.#add({ event, listener, isOnce: false }, { isFirst: true })
  }

  prependOnceListener(event: string, listener: Listener): this {
    return this.#add({ event, listener, isOnce: true }, { isFirst: true })
  }

  off(event: string, listener: Listener): this {
    const last = this.#subscriptions.findLast((one) => one.event === event && one.listener === listener)
    this.#subscriptions = this.#subscriptions.filter((one) => one !== last)
    return this
  }

  removeListener(event: string, listener: Listener): this {
    return this.off(event, listener)
  }

  removeAllListeners(event?: string): this {
    this.#subscriptions = this.#subscriptions.filter((one) => event !== undefined && one.event !== event)
    return this
  }

  emit(event: string, ...args: unknown[]): boolean {
    const listeners = this.listeners(event)
    if (event === 'error' && listeners.length === 0) throw args[0]
    this.#subscriptions = this.#subscriptions.filter((one) => one.event !== event || !one.isOnce)
    for (const listener of listeners) Reflect.apply(listener, this, args)
    return listeners.length > 0
  }

  listeners(event: string): Listener[] {
    return this.#subscriptions.flatMap((one) => (one.event === event ? one.listener : []))
  }

  listenerCount(event: string): number {
    return this.listeners(event).length
  }

  setMaxListeners(): this {
    return this
  }
}

completePrototype('EventEmitter', Emitter.prototype, {
  methods: ['rawListeners', 'eventNames', 'getMaxListeners'],
})

/** Emits one of a client's own events. An invariant causes none, and those of the top level follow its last line. */
export function announce(client: Emitter, event: string, ...args: unknown[]): void {
  const loop = getLoop()
  if (client.listenerCount(event) === 0) return
  if (loop.role === 'loading') loop.earlyEvents.push(loop.makeJob(() => client.emit(event, ...args)))
  else if (loop.role !== 'invariant') client.emit(event, ...args)
}

/** Emits `error` for a broken connection. Node exits if that has no listener left, or if a listener throws or exits. */
export function announceError(client: Emitter, error: unknown): void {
  try {
    client.emit('error', error)
  } catch {
    getLoop().warn(
      'exit',
      sentence`if the connection breaks here, Node exits, because the client's ${data("'error'")} listener throws, exits or has been removed; check ${data('crashes: 1')}`,
    )
  }
}
