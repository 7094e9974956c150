/** Compares each fetch of a scripted run with the rules, to name a mistake before it causes a loop. */
import { byHand, type ScriptedRun } from 'splitbrain/checks'
import { announce, cluster, LEADERS, readLog } from './cluster.ts'
import { logText, type Position, respond } from './leader.ts'
import { after, fetchText, positionOf, type Replica, type Rule, rules } from './specification.ts'

/** A response that is about to arrive. */
export interface Exchange {
  readonly run: ScriptedRun
  readonly before: Replica
  readonly next: Replica
  deliver(run: ScriptedRun): ScriptedRun
}

/**
 * Lets the follower copy the log of each of these epochs in turn, `batch` records at a time. `inspect` is called
 * before each response arrives.
 */
export function followStepByStep(
  epochs: readonly number[],
  batch = 2,
  inspect?: (exchange: Exchange) => void,
): void {
  const run = byHand(cluster())
  let replica: Replica = { epoch: -1, leader: null, log: [] }
  for (const epoch of epochs) {
    const leader = LEADERS[epoch]!
    replica = { ...replica, epoch, leader: leader.name }
    expectFetch(announce(run, epoch), replica, rules.keep)
    for (;;) {
      const response = respond(leader, positionOf(replica), batch)
      if (response.type === 'records' && response.records.length === 0) break
      const [next, rule] = after(replica, response)
      const deliver = (one: ScriptedRun): ScriptedRun => one.receive('follower', leader.name, response)
      inspect?.({ run, before: replica, next, deliver })
      replica = next
      expectReplica(deliver(run), replica, rule)
      expectFetch(run, replica, rule)
    }
  }
}

/** Reads the log in a branch. A mismatch is blamed on the last step, in which `rule` applied. */
export function expectReplica(run: ScriptedRun, { log }: Replica, rule: Rule): void {
  const found = readLog(run.branch())
  if (logText(found) === logText(log)) return
  const kept = rule === rules.truncate ? found[log.length] : undefined
  run.fail(
    kept === undefined
      ? `the follower has ${logText(found)} instead of ${logText(log)}`
      : `after diverged, the follower kept the record of epoch ${kept.epoch} at offset ${log.length}: it has ${logText(found)} instead of ${logText(log)}`,
    rule,
    run.trace.length,
  )
}

/** Takes the newest fetch off the network. `rule` is the one that has determined the log's length. */
export function expectFetch(run: ScriptedRun, replica: Replica, rule: Rule): void {
  const position = positionOf(replica)
  const wanted = fetchText(replica.leader, position)
  const fetch = run.world.wire.findLast(({ body }) => body.type === 'fetch')
  if (fetch === undefined)
    run.fail(`follower did not send a fetch with ${wanted}`, rule === rules.adopt ? rule : rules.prompt)
  const sent = fetch.body as unknown as Position
  const found = fetchText(fetch.to, sent)
  const mislabeled = {
    ...rules.position,
    hint: 'lastEpoch is the epoch of your last record, which can be 0. A record keeps the epoch in which it was written.',
  }
  if (found !== wanted)
    run.fail(
      `follower sent a fetch with ${found}, instead of ${wanted}`,
      sent.offset === position.offset ? mislabeled : rule,
    )
  run.drop({ type: 'fetch' })
}
