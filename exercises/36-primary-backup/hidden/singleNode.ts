/** Scenarios in which one node runs alone and the check plays the others, so that each tests one rule. */
import { type Body, byHand, everyCrash, type ScriptedRun } from 'splitbrain/checks'
import { cluster, type Entry, logText, type View } from './cluster.ts'
import { rules } from './serverRules.ts'
import * as views from './viewsSpecification.ts'

const PUT = { type: 'put', value: 'A' }
const SECOND: View = { number: 2, primary: 's2', backup: 's3' }
const THIRD: View = { number: 3, primary: 's3', backup: 's1' }

function alone(node: string): ScriptedRun {
  const run = byHand(cluster())
  for (const other of run.model.cluster.names) if (other !== node) run.pause(other)
  return run.drop({})
}

function lastSent(run: ScriptedRun, node: string, type: string): Body | undefined {
  return run.sent.findLast(({ from, body }) => from === node && body.type === type)?.body
}

function announce(run: ScriptedRun, to: string, view: View): ScriptedRun {
  return run.receive(to, 'views', { type: 'view', view })
}

/** Delivers a log with one write for each letter of `values`. */
function replicate(run: ScriptedRun, view: View, values: string): ScriptedRun {
  const log = [...values].map((value, i) => ({ client: 'bob', n: i + 1, value }))
  return run.receive(view.backup, view.primary, { type: 'replicate', view, log })
}

/** Promotes the backup of `view`, and returns the log that it continues. */
function inheritedLog(run: ScriptedRun, { number, primary, backup }: View): string {
  const spare = ['s1', 's2', 's3'].find((name) => name !== primary && name !== backup)!
  const before = run.sent.length
  announce(run, backup, { number: number + 1, primary: backup, backup: spare }).wait(250)
  const sent = run.sent.slice(before).findLast(({ body }) => body.type === 'replicate')
  if (sent === undefined)
    return run.fail(
      `${backup} became the primary of view ${number + 1}, but sent no replicate within 200 ms`,
      rules.newView,
    )
  return logText((sent.body['log'] ?? []) as Entry[])
}

export function rejectsUnlessPrimary(): void {
  for (const server of ['s2', 's3'])
    for (const request of [PUT, { type: 'get' }]) {
      const run = alone(server).receive(server, 'ann', request)
      if (!lastSent(run, server, 'error'))
        run.fail(
          `${server} did not reply error to a ${request.type}, although s1 is the primary of its view`,
          rules.reject,
        )
    }
}

export function makesADuplicateWait(): void {
  const run = alone('s1').request('s1', PUT, 'ann').duplicate(PUT).deliver(PUT).deliver(PUT)
  if (lastSent(run, 's1', 'put_ok'))
    run.fail('s1 replied put_ok to a duplicate request, although s2 had acknowledged nothing', rules.wait)
}

/** View 3 has the same two servers as view 1. */
export function needsAnAckInEachView(): void {
  const ack = { type: 'ack', number: 1, length: 1 }
  const view = { number: 3, primary: 's1', backup: 's2' }
  const waiting = alone('s1').receive('s1', 'ann', PUT).wait(250)
  const late = announce(waiting.branch(), 's1', view).receive('s1', 's2', ack)
  if (lastSent(late, 's1', 'put_ok'))
    late.fail('s1 replied put_ok in view 3 on an ack for view 1', rules.newView)
  const run = announce(waiting.receive('s1', 's2', ack).drop({ to: 's2' }), 's1', view)
  const step = run.trace.length
  if (!run.wait(250).world.wire.some(({ body }) => body.type === 'replicate'))
    run.fail(
      's1 sent no replicate in view 3, although s2 had acknowledged its log only in view 1',
      rules.newView,
      step,
    )
}

export function staysInItsView(): void {
  const run = announce(alone('s2'), 's2', SECOND).wait(250).crash('s2').restart('s2')
  replicate(run, { number: 1, primary: 's1', backup: 's2' }, 'A')
  if (lastSent(run, 's2', 'ack'))
    run.fail('s2 had led view 2, crashed, and then sent an ack for view 1', rules.fence)
}

export function adoptsAShorterLog(): void {
  const run = replicate(alone('s1').receive('s1', 'ann', PUT), THIRD, '')
  const step = run.trace.length
  const log = inheritedLog(run, THIRD)
  if (log !== '[]')
    run.fail(`the first log of view 3 was empty, but s1 kept ${log} from view 1`, rules.replace, step)
}

/** A new backup may report a view, by heartbeat or ack, only with that view's whole first log on its disk. */
export function reportsOnlyAStoredLog(): void {
  const isSynced = (run: ScriptedRun): boolean => lastSent(run.wait(110), 's3', 'heartbeat')?.['synced'] === 2
  const told = announce(alone('s3'), 's3', SECOND)
  if (isSynced(told))
    told.fail('s3 sent a heartbeat with synced 2, although it had received no log in view 2', rules.synced)
  for (const run of everyCrash(told, 's3', (one) => replicate(one, SECOND, 'AB'))) {
    const crash = run.trace.length - 1
    if (!isSynced(run) && !lastSent(run, 's3', 'ack')) continue
    const log = inheritedLog(run, SECOND)
    if (log !== '["A" "B"]')
      run.fail(
        `s3 reported that it had stored ["A" "B"] in view 2, but a crash left it with ${log}`,
        {
          says: rules.replace.says,
          hint: 'Store the whole log together with synced in one sync, and send the ack only after that.',
        },
        crash,
      )
  }
}

/** s3 becomes the backup in view 2, and catches up only long after the primary has gone silent. */
export function promotesOnlyASyncedBackup(): void {
  const run = alone('views')
  const current = (): View | undefined => lastSent(run, 'views', 'view')?.['view'] as View | undefined
  const beat = (servers: readonly string[], synced: number): void => {
    for (let ms = 0; ms < 1000 && current()?.primary !== 's3'; ms += 100) {
      for (const from of servers) run.receive('views', from, { type: 'heartbeat', synced })
      run.wait(100)
    }
  }
  beat(['s1', 's3'], 1)
  // A view service that hasn't replaced the silent backup has another bug, which its own check explains.
  if (current()?.number !== 2) return
  beat(['s3'], 1)
  if (current()?.primary === 's3')
    run.fail(
      'views promoted s3, the backup of view 2, although its heartbeats had synced 1',
      views.rules.synced,
    )
  beat(['s3'], 2)
  if (current()?.primary !== 's3')
    run.fail(
      'views did not promote s3 within 1000 ms of its heartbeat with synced 2, although s1 was silent',
      views.rules.replace,
    )
}
