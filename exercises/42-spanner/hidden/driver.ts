/** Scripts a cluster under the monitor. Messages take no time, except those that the script holds back. */
import { byHand, type Choice, makeModel, type ScriptedRun, type TaskRule } from 'splitbrain/checks'
import { protocol } from './cluster.ts'
import { type Judge, Monitor } from './monitor.ts'
import { type AnyMessage, type Keys, rules, type Writes } from './rules.ts'

/** The error of each node's clock, as a multiple of ε. */
export type Clocks = { readonly [node: string]: -1 | 0 | 1 }

type Held = { readonly type: string; readonly tx?: string; readonly from?: string; readonly to?: string }
type Duty = { readonly node: string; readonly text: string; readonly rule: TaskRule; readonly dueMs: number }

/** Far more steps than a right answer takes in one call, even if it polls every millisecond. */
const MAX_STEPS = 10_000
const ENDLESS = 'the nodes keep sending messages or firing timers without a pause'

/** Lets 100 ms pass, so that no clock is negative, and then skews the clocks. */
export function skewed(run: ScriptedRun, clocks: Clocks, epsilonMs: number): ScriptedRun {
  run.take({ kind: 'wait', untilUs: 100_000 })
  for (const [node, error] of Object.entries(clocks))
    if (error !== 0) run.take({ kind: 'clock', node, stepUs: error * epsilonMs * 1000, rate: null })
  return run
}

export class Driver {
  private readonly run: ScriptedRun
  private readonly monitor: Monitor
  private duties: Duty[] = []
  private held: Held[] = []
  private readonly counts = { write: 0, read: 0 }

  constructor(
    clocks: Clocks,
    private readonly epsilonMs = 4,
  ) {
    const names = ['s1', 's2', ...('s3' in clocks ? ['s3'] : []), 'reader']
    const model = makeModel(protocol(), { names, params: { epsilonMs }, options: { delayMs: [0, 0] } })
    this.run = skewed(byHand(model), clocks, epsilonMs)
    this.monitor = new Monitor(this.judge())
  }

  /** Starts the next of the transactions t1, t2 and so on. */
  write(coordinator: string, writes: Writes): this {
    const n = ++this.counts.write
    return this.request(coordinator, { type: 'write', tx: `t${n}`, writes }, n, ['ann', 'amy', 'abe'])
  }

  /** Starts the next of the transactions r1, r2 and so on. */
  read(keys: Keys): this {
    const n = ++this.counts.read
    return this.request('reader', { type: 'read', tx: `r${n}`, keys }, n, ['bob', 'bea', 'ben'])
  }

  /** Keeps the matching messages in flight, including those that are sent later. */
  hold(pattern: Held): this {
    this.held.push(pattern)
    return this
  }

  /** Ends the oldest `hold`. */
  release(): this {
    this.held.shift()
    return this.wait(0)
  }

  wait(ms: number): this {
    const untilUs = this.run.world.timeUs + ms * 1000
    for (let steps = 0; steps < MAX_STEPS; steps++) {
      const next = this.nextStep(untilUs)
      if (next === null) {
        if (untilUs > this.run.world.timeUs) this.take({ kind: 'wait', untilUs })
        return this
      }
      this.take(next)
    }
    return this.run.fail(ENDLESS, rules.progress)
  }

  /** Waits until the nodes have sent everything that they owe, which may take several periods of 10ε. */
  settle(): this {
    for (let steps = 0; this.duties.length > 0; steps++) {
      if (steps === MAX_STEPS) this.run.fail(ENDLESS, rules.progress)
      const untilUs = (Math.min(...this.duties.map(({ dueMs }) => dueMs)) + 1) * 1000
      this.take(this.nextStep(untilUs) ?? { kind: 'wait', untilUs })
      this.wait(0)
    }
    return this
  }

  /** A client accepts only the reply to its latest request, so a transaction needs one that is free. */
  private request(to: string, body: AnyMessage, n: number, names: readonly string[]): this {
    const isBusy = (name: string): boolean =>
      this.run.trace.filter((step) => step.kind === 'request' && step.client === name).length >
      this.run.sent.filter((message) => message.to === name).length
    this.run.request(to, body, names.find((name) => !isBusy(name)) ?? `${names[0]}${n}`)
    return this.wait(0)
  }

  private nextStep(untilUs: number): Choice | null {
    const { wire, nodes } = this.run.world
    for (const { from, to, body, op } of wire) {
      const fields: { readonly [field: string]: unknown } = { ...body, from, to }
      const isHeld = this.held.some((held) =>
        Object.entries(held).every(([key, value]) => fields[key] === value),
      )
      if (!isHeld) return { kind: 'deliver', parcel: { from, to, body, op } }
    }
    const [first] = Object.entries(nodes)
      .flatMap(([node, { timers }]) => timers.map((timer) => ({ node, ...timer })))
      .sort((a, b) => a.dueUs - b.dueUs || a.order - b.order)
    if (first === undefined || first.dueUs > untilUs) return null
    return { kind: 'fire', node: first.node, timer: first.timer, arg: first.arg }
  }

  private take(choice: Choice): void {
    const { run, monitor } = this
    const { sent, timeUs } = run.take(choice).moments.at(-1)!
    for (const { node, text, rule, dueMs } of this.duties)
      if (timeUs > dueMs * 1000) run.fail(`${node} didn't ${text} within ${10 * this.epsilonMs} ms`, rule)
    if (choice.kind === 'deliver')
      monitor.received(choice.parcel.to, choice.parcel.from, choice.parcel.body as AnyMessage)
    for (const { from, to, body } of sent) monitor.sent(from, to, body as AnyMessage)
    monitor.handled()
  }

  private judge(): Judge {
    const { run } = this
    const now = (): number => run.world.timeUs / 1000
    const others = (node: string, text: string): Duty[] =>
      this.duties.filter((duty) => duty.node !== node || duty.text !== text)
    return {
      now,
      step: () => run.trace.length,
      must(holds, rule, happened, step = run.trace.length) {
        if (!holds) run.fail(happened, rule, step, run.trace.length)
      },
      owes: (node, text, rule) => {
        const isNew = others(node, text).length === this.duties.length
        if (isNew) this.duties.push({ node, text, rule, dueMs: now() + 10 * this.epsilonMs })
      },
      done: (node, text) => {
        this.duties = others(node, text)
      },
    }
  }
}
