/** Runs with long values, long logs, many waiting clients, many servers, large view numbers and a long timeout. */
import {
  EDGES,
  HUNDREDS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_DURATIONS,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  MANY_NODES,
  MONTH_MS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './serverRules.ts'
import { specification } from './serverSpecification.ts'
import * as views from './viewsSpecification.ts'

type Entry = { client: string; n: number; value: string | null }

const SERVERS = ['s1', 's2', 's3']
const BACKUP = { self: 's2', peers: ['s1', 's3', 'views'], config: { servers: SERVERS, timeoutMs: 300 } }
/** The time within which a primary sends its log. */
const RESEND_MS = 200
/** The most new entries in one message, because a right answer may store the whole log once for each of them. */
const MAX_NEW_ENTRIES = 100

/** The backup stores a log in view `number`, restarts, is promoted, and serves a retry of the oldest write and a read. */
function failsOver(run: LargeRun, number: number, log: readonly Entry[]): void {
  const replicate = { type: 'replicate', view: { number, primary: 's1', backup: 's2' }, log }
  for (let length = MAX_NEW_ENTRIES; length < log.length; length += MAX_NEW_ENTRIES)
    run.receive('s1', { ...replicate, log: log.slice(0, length) })
  run.receive('s1', replicate).expect({ type: 'ack', number, length: log.length }, rules.ack)
  run.restart().wait(100).expect({ type: 'heartbeat', synced: number }, rules.synced)
  const view = { number: number + 1, primary: 's2', backup: 's3' }
  run.receive('views', { type: 'view', view })
  run.forbid({ type: 'ack' }, rules.fence, () => run.restart().receive('s1', replicate))
  const { client, value } = log[0]!
  run.receiveAll([
    [client, { type: 'put', value }],
    ['ann', { type: 'get' }],
  ])
  run.wait(RESEND_MS)
  run.expect({ type: 'replicate', view, log: [...log, { client: 'ann', n: 1, value: null }] }, rules.append)
  run.receive('s3', { type: 'ack', number: view.number, length: log.length + 1 })
  run.expect({ type: 'get_ok', value: log.findLast((entry) => entry.value !== null)!.value }, rules.value)
}

/** The primary gets all these writes before its backup acknowledges any. */
function writes(run: LargeRun, values: readonly string[]): void {
  const log = values.map((value, i) => ({ client: `c${i + 1}`, n: 1, value }))
  run.receiveAll(log.map(({ client, value }) => [client, { type: 'put', value }]))
  run.forget().wait(RESEND_MS).expect({ type: 'replicate', log }, rules.append)
  run.receive('s2', { type: 'ack', number: 1, length: log.length })
  for (const { client } of log) run.expect({ type: 'put_ok', to: client }, rules.reply)
}

export function expectServerAtScale(): void {
  const write = (value: string | null, i: number): Entry => ({ client: `c${i + 1}`, n: 1, value })
  const primary = { ...BACKUP, self: 's1', peers: ['s2', 's3', 'views'] }
  const long = ['A', 'B'].map(lengthen)
  playLarge(LONG_STRINGS, specification, BACKUP, (run) => failsOver(run, 1, long.map(write)))
  playLarge(LONG_STRINGS, specification, primary, (run) => writes(run, long))
  const mostlyReads = repeat(MANY, (n) => (n <= 2 ? `v${n}` : null))
  playLarge(MANY_ITEMS, specification, BACKUP, (run) => failsOver(run, 1, mostlyReads.map(write)))
  playLarge(MANY_ITEMS, specification, primary, (run) =>
    writes(
      run,
      repeat(HUNDREDS, (n) => `v${n}`),
    ),
  )
  for (const edge of EDGES)
    playLarge(LARGE_NUMBERS, specification, BACKUP, (run) => failsOver(run, edge, [write('A', 0)]))
}

const identifyViews = (servers: readonly string[], timeoutMs: number) => ({
  self: 'views',
  peers: servers,
  config: { servers, timeoutMs },
})

/** Only the primary and the last spare are running. */
function findsTheLastSpare(run: LargeRun, servers: readonly string[]): void {
  const spare = servers.at(-1)!
  let view = { number: 1, backup: 's2' }
  for (
    let beats = 0;
    view.backup !== spare && view.number <= servers.length + 1 && beats < 10 * servers.length;
    beats++
  ) {
    run.wait(100).receive(spare, { type: 'heartbeat', synced: 1 })
    view = run
      .receive('s1', { type: 'heartbeat', synced: 1 })
      .expect<{ view: typeof view }>({ type: 'view' }, views.rules.answer).view
  }
  run.expectFields({ type: 'view', view }, { view: { backup: spare } }, views.rules.running)
}

function waitsForALongTimeout(run: LargeRun): void {
  const next = { type: 'view', view: { number: 2 } }
  run.receiveAll(SERVERS.map((from) => [from, { type: 'heartbeat', synced: 1 }]))
  run.forbid(next, views.rules.silent, () => run.idle(MONTH_MS - 1))
  run.idle(2 * MONTH_MS + 1)
  if (!run.hasPaused) run.expect(next, views.rules.replace)
}

export function expectViewsAtScale(): void {
  const servers = repeat(MANY_NODES, (n) => `s${n}`)
  playLarge(MANY_ITEMS, views.specification, identifyViews(servers, 300), (run) =>
    findsTheLastSpare(run, servers),
  )
  playLarge(LONG_DURATIONS, views.specification, identifyViews(SERVERS, MONTH_MS), waitsForALongTimeout)
}
