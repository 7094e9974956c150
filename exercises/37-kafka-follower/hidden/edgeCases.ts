/** The edge cases of single rules, in runs that compare the follower with the rules after every message. */
import { byHand, everyCrash, type ScriptedRun } from 'splitbrain/checks'
import { cluster, LEADERS, readLog } from './cluster.ts'
import { type Leader, type Response, respond } from './leader.ts'
import { after, type In, positionOf, type Replica, rules } from './specification.ts'
import { expectFetch, expectReplica } from './stepByStep.ts'

const [b1, b2, b3] = LEADERS as [Leader, Leader, Leader]

/** A run in which the check plays the controller and the leaders. */
class Script {
  readonly run = byHand(cluster())
  private replica: Replica = { epoch: -1, leader: null, log: [] }

  announce({ epoch, name }: Leader): this {
    return this.receive('ctl', { type: 'leader', epoch, leader: name })
  }

  /** Returns the leader's response to the current fetch, with at most `batch` records. */
  responseOf(leader: Leader, batch: number): Response {
    return respond(leader, positionOf(this.replica), batch)
  }

  answer(leader: Leader, batch: number): this {
    return this.receive(leader.name, this.responseOf(leader, batch))
  }

  receive(from: string, input: Exclude<In, { type: 'read' }>): this {
    const [next, rule] = after(this.replica, input)
    expectReplica(this.run.receive('follower', from, input), next, rule === rules.adopt ? rules.keep : rule)
    if (next.epoch !== this.replica.epoch || next.log.length !== this.replica.log.length)
      expectFetch(this.run, next, rule)
    this.replica = next
    return this
  }

  /** Answers the current fetch, and fails unless the high watermark is then `wanted`. */
  expectWatermark(leader: Leader, batch: number, wanted: number): this {
    const step = this.run.trace.length + 2
    const read = this.answer(leader, batch).run.branch()
    const { length } = readLog(read)
    const found = read.sent.findLast(({ body }) => body.type === 'read_ok')?.body['highWatermark']
    if (found !== wanted)
      read.fail(
        `the high watermark is ${String(found)} instead of ${wanted}, after the leader sent ${leader.highWatermark} to a log of length ${length}`,
        rules.watermark,
        step,
      )
    return this
  }
}

export function followsOneBrokerTwice(): void {
  new Script().announce(b1).announce({ ...b1, epoch: 1 })
}

/** Every fetch is lost for 20 seconds. */
export function repeatsALostFetch(): void {
  const run = new Script().announce(b1).run.pause('b1')
  for (let n = 0; n < 200; n++) {
    run.drop({ type: 'fetch' }).wait(101)
    if (!run.world.wire.some(({ body }) => body.type === 'fetch'))
      run.fail('the fetch was lost, and follower did not send another within 100 ms', rules.retry)
  }
}

/** The leader's value lies beyond the log, and then rises without new records. */
export function raisesTheWatermark(): void {
  new Script().announce(b3).expectWatermark(b3, 1, 1)
  new Script()
    .announce(b1)
    .answer(b1, 3)
    .expectWatermark({ ...b1, highWatermark: 2 }, 0, 2)
}

/** The new leader has a lower high watermark than the old one. */
export function keepsTheWatermark(): void {
  const next = { ...b3, name: 'b1', epoch: 3, highWatermark: 1 }
  new Script().announce(b3).answer(b3, 3).announce(next).expectWatermark(next, 0, 3)
}

/** Wherever the follower crashes while it adopts an epoch, it fetches from the leader of the epoch that it names. */
export function adoptsAnEpochAtomically(): void {
  const adopt = (one: ScriptedRun): ScriptedRun =>
    one.receive('follower', 'ctl', { type: 'leader', epoch: 1, leader: 'b2' })
  for (const run of everyCrash(new Script().announce(b1).run, 'follower', adopt)) {
    const { to, body } = run.sent.findLast(({ body }) => body.type === 'fetch')!
    const epoch = Number(body['epoch'])
    if (LEADERS[epoch]?.name !== to)
      run.fail(
        `after a crash, follower sent a fetch for epoch ${epoch} to ${to}, which does not lead that epoch`,
        rules.durableEpoch,
        run.trace.length - 1,
      )
  }
}

/** `endOffset` lies at the end of the log, beyond it, and at its start. */
export function truncatesAtTheEnds(): void {
  for (const log of [b3.log, b1.log, b3.log.slice(2)]) {
    const next = { ...b3, log, highWatermark: 0 }
    new Script()
      .announce(b2)
      .answer({ ...b2, highWatermark: 0 }, 2)
      .announce(next)
      .answer(next, 1)
  }
}

/** Each late response differs from the current fetch in one field: `epoch`, `offset` or `lastEpoch`. */
export function ignoresLateResponses(): void {
  const replaced = new Script().announce(b1)
  const records = replaced.responseOf(b1, 2)
  replaced.announce(b2).receive('b1', records)
  const script = new Script().announce(b1).answer(b1, 1)
  const second = script.responseOf(b1, 1)
  const diverged = script.receive('b1', second).receive('b1', second).announce(b2).responseOf(b2, 1)
  script.receive('b2', diverged).answer(b2, 1).receive('b2', diverged)
}
