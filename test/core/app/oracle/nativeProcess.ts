/** Runs one process of a generated program on Node's own promises. */
import { runInThisContext } from 'node:vm'

/** A call or a sleep, such as `{ method: 'add', args: [1] }`. Each process numbers its own. */
export interface Wait {
  readonly id: number
  readonly method: string
  readonly args: readonly unknown[]
}

export type Event =
  | { readonly kind: 'start'; readonly actor: string }
  | { readonly kind: 'resolve'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'reject'; readonly id: number }

/** The events that a process has handled, and what it did about the last one. */
export interface History {
  readonly id: number
  readonly events: readonly (readonly [event: Event, now: number])[]
  readonly waits: readonly Wait[]
  readonly results: readonly (readonly [actor: string, result: number | 'error'])[]
  readonly hasReadClock: boolean
}

export class NativeProcesses {
  readonly histories: History[] = [{ id: 0, events: [], waits: [], results: [], hasReadClock: false }]
  private readonly known = new Map<string, History>()
  private readonly load: (...globals: unknown[]) => (actor: string) => Promise<number>

  constructor(code: string) {
    this.load = runInThisContext(
      `(kv, redis, sleep, Date) => { ${code}\nreturn (actor) => (actor === 'ann' ? ann : actor === 'bob' ? bob : worker)() }`,
    )
  }

  async extend(id: number, event: Event, now: number): Promise<History> {
    const key = `${id} ${Object.values(event)}`
    const known = this.known.get(key) ?? this.known.get(`${key} at ${now}`)
    if (known !== undefined) return known
    const history = await this.run([...this.histories[id]!.events, [event, now]])
    this.histories.push(history)
    this.known.set(history.hasReadClock ? `${key} at ${now}` : key, history)
    return history
  }

  private async run(events: History['events']): Promise<History> {
    const promises: PromiseWithResolvers<unknown>[] = []
    const makeStep = (now: number) => ({
      now,
      waits: [] as Wait[],
      results: [] as [string, number | 'error'][],
      hasReadClock: false,
    })
    let step = makeStep(0)
    const wait = (method: string, args: unknown[]) => {
      step.waits.push({ id: promises.length, method, args })
      promises.push(Promise.withResolvers())
      return promises.at(-1)!.promise
    }
    const readClock = () => {
      step.hasReadClock = true
      return step.now
    }
    const client = new Proxy(
      {},
      {
        get:
          (_, method: string) =>
          (...args: unknown[]) =>
            wait(method, args),
      },
    )
    const start = this.load(client, client, (ms: number) => wait('sleep', [ms]), { now: readClock })

    for (const [event, now] of events) {
      step = makeStep(now)
      if (event.kind === 'resolve') promises[event.id]!.resolve(event.value)
      else if (event.kind === 'reject') promises[event.id]!.reject(new Error('timed out'))
      else
        start(event.actor).then(
          (result) => step.results.push([event.actor, result]),
          () => step.results.push([event.actor, 'error']),
        )
      // A tick that a promise's job has asked for runs after all other jobs.
      await new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)))
    }
    return { id: this.histories.length, events, ...step }
  }
}
