/** The cluster that answers run in, which is the learner's generator alone, and helpers that drive it. */
import {
  answer,
  byHand,
  defineProtocol,
  everyCrash,
  makeModel,
  type Protocol,
  property,
  type ScriptedRun,
} from 'splitbrain/checks'
import { idText, isWellFormed, rules, timestampOf } from './specification.ts'

type Order = {
  readonly ids: readonly number[]
  /** The highest ID that had been returned when each client sent its latest request. */
  readonly floors: { readonly [client: string]: number }
  readonly broken: string | null
}

const increasing = property<Order>({
  name: 'Increasing',
  says: 'every ID is new, and higher than any that was returned before its request was sent',
  first: { ids: [], floors: {}, broken: null },
  see(fold, seen) {
    if (seen.kind === 'invoke')
      return { ...fold, floors: { ...fold.floors, [seen.op.client]: fold.ids.at(-1) ?? -1 } }
    if (seen.kind !== 'return' || seen.body.type !== 'next_ok') return fold
    const { client } = seen.op
    const [id, floor] = [Number(seen.body['id']), fold.floors[client] ?? -1]
    if (fold.ids.includes(id)) return { ...fold, broken: `ID ${idText(id)} was issued twice` }
    if (id < floor)
      return { ...fold, broken: `${client} received ID ${idText(id)} after ID ${idText(floor)}` }
    return { ...fold, ids: [...fold.ids, id].sort((a, b) => a - b) }
  },
  judge: { kind: 'always', broken: ({ broken }) => broken },
})

export function protocol(): Protocol {
  const { generator } = answer('generator')
  return defineProtocol({
    name: 'id-generator',
    says: 'a Snowflake generator that survives clock rollbacks and crashes',
    cluster: ['generator'],
    roles: () => ({ generator }),
    params: { worker: { default: 6, says: "the generator's worker ID, from 0 to 255" } },
    assign: (names, config) =>
      Object.fromEntries(names.map((name) => [name, { role: 'generator', peers: [], config }])),
    requests: { next: { to: 'generator', fields: {}, says: 'requests an ID' } },
    properties: [increasing],
  })
}

/** Drives one generator in a run whose messages take no time, and checks each ID as it is sent. */
export class Driver {
  readonly run: ScriptedRun
  private clockMs = 0
  private previous = -1
  private hasRestarted = false
  private highestClockMs = 0
  /** How often `start` has run since the previous ID. */
  private starts = 1

  constructor(private readonly worker = 6) {
    this.run = byHand(makeModel(protocol(), { params: { worker }, options: { delayMs: [0, 0] } }))
  }

  /** Requests `count` IDs at the same instant. */
  ask(count = 1): this {
    for (let n = 0; n < count; n++) {
      const { run } = this
      run.request('generator', { type: 'next' }, 'ann').deliver({ to: 'generator', type: 'next' })
      const replies = run.moments.at(-1)!.sent.filter(({ to }) => to === 'ann')
      if (replies.length !== 1 || replies[0]!.body.type !== 'next_ok')
        run.fail('ann asked for an ID and did not get exactly one next_ok', rules.reply)
      const id = replies[0]!.body['id']
      if (typeof id !== 'number') return run.fail('the field id of next_ok is not a number', rules.layout)
      const sent = `generator sent ID ${idText(id)}`
      if (!isWellFormed(id, this.worker))
        run.fail(`${sent}, and its worker ID is ${this.worker}`, rules.layout)
      if (id <= this.previous)
        run.fail(
          `${sent} after ID ${idText(this.previous)}`,
          this.hasRestarted ? rules.increasingAfterRestart : rules.increasing,
        )
      if (timestampOf(id) < Math.floor(this.clockMs))
        run.fail(`${sent} when its clock read ${this.clockMs}`, rules.floor)
      const next = this.previous < 0 ? 0 : timestampOf(this.previous) + (this.previous % 16 === 15 ? 1 : 0)
      const ceiling = Math.max(next, this.highestClockMs, this.clockMs) + 2000 * this.starts
      if (timestampOf(id) > ceiling)
        run.fail(`${sent}, although the ceiling for its timestamp was ${Math.floor(ceiling)}`, rules.ceiling)
      this.starts = 0
      this.previous = id
      run.deliver({ to: 'ann' })
    }
    return this
  }

  /** After a quiet second, requests `count` IDs in each of 25 milliseconds, and limits the syncs that they take. */
  askSteadily(count: number): void {
    const { run } = this.wait(1001)
    const before = run.moments.length
    for (let ms = 0; ms < 25; ms++) this.wait(1).ask(count)
    const syncs = run.moments
      .slice(before)
      .flatMap(({ wrote }) => wrote)
      .filter(({ effect }) => effect.kind === 'sync').length
    if (syncs > 20)
      run.fail(`generator synced ${syncs} times in 25 ms, but the limit is 20 a second`, rules.syncs)
  }

  /** Crashes the generator at every point of a request, and asks again with the clock set back to 0. */
  askThroughCrashes(): void {
    const next = (run: ScriptedRun): ScriptedRun => run.receive('generator', 'ann', { type: 'next' })
    for (const run of everyCrash(this.run, 'generator', next)) {
      const crash = run.trace.length - 1
      run.take({ kind: 'clock', node: 'generator', stepUs: -this.clockMs * 1000, rate: null })
      const id = Number(
        next(run)
          .moments.at(-1)!
          .sent.find(({ to }) => to === 'ann')?.body['id'],
      )
      const sent = `generator sent ID ${idText(id)}`
      if (id <= this.previous)
        run.fail(`${sent} after ID ${idText(this.previous)}`, rules.increasingAfterRestart, crash)
    }
  }

  jump(ms: number): this {
    this.highestClockMs = Math.max(this.highestClockMs, this.clockMs)
    this.clockMs += ms
    this.run.take({ kind: 'clock', node: 'generator', stepUs: ms * 1000, rate: null })
    return this
  }

  wait(ms: number): this {
    this.clockMs += ms
    this.run.wait(ms)
    return this
  }

  restart(): this {
    this.hasRestarted = true
    this.starts++
    this.run.crash('generator').restart('generator')
    return this
  }
}
