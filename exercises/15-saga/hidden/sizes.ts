/** Tests the orchestrator with long IDs, many sagas and many services. */
import { type BulkRun, message, output } from '../../shared/bulkRun.ts'
import { type Start, withLongAndMany, withMany } from '../../shared/largeSizes.ts'

const SERVICES = ['s1', 's2']
/** Fewer than 99, because that index means that there is no pivot. */
const MANY_SERVICES = 90

const outcomes = (sagas: readonly string[], outcome: string) =>
  sagas.map((saga) => output('o', { type: 'saga', saga, outcome }))

/** `refuser` is the service that refuses its step, if there is one. */
function startSagas(start: Start, peers: readonly string[], pivot: number, refuser?: string): BulkRun {
  const run = start({ role: 'orchestrator', self: 'o', peers, config: { pivot } })
  run.respond = ({ to, body: { type, saga } }) =>
    to === 'ann'
      ? null
      : { type: type === 'undo' ? 'undone' : to === refuser ? 'refused' : 'done', saga: saga! }
  return run
}

function begin(run: BulkRun, sagas: readonly string[]): BulkRun {
  return run.receiveAll(sagas.map((saga) => message('ann', 'o', { type: 'begin', saga })))
}

function completesAll(start: Start, sagas: readonly string[], peers: readonly string[]): void {
  const run = begin(startSagas(start, peers, 99), sagas)
  run.expect(peers.flatMap((service) => sagas.map((saga) => message('o', service, { type: 'do', saga }))))
  run.expect(outcomes(sagas, 'completed'))
  run.expect(sagas.map((saga) => message('o', 'ann', { type: 'begin_ok', saga, outcome: 'completed' })))
}

function compensatesAll(start: Start, sagas: readonly string[], peers: readonly string[]): void {
  const run = startSagas(start, peers, 99, peers.at(-1))
  const undos = (services: readonly string[]) =>
    services.flatMap((service) => sagas.map((saga) => message('o', service, { type: 'undo', saga })))
  run.loses = ({ to, body }) => body.type === 'undo' && to !== peers.at(-1)
  begin(run, sagas)
    .forget()
    .expect(undos(peers.slice(-2, -1)), 2000)
  run.loses = () => false
  run
    .forget()
    .restart('o')
    .expect(outcomes(sagas, 'compensated'), 20_000)
    .expect(undos(peers.slice(0, -1)))
}

function retriesLatePivot(start: Start, peers: readonly string[]): void {
  const run = startSagas(start, peers, peers.length - 1)
  run.loses = ({ to }) => to === peers.at(-1)
  begin(run, ['t']).wait(5000).restart('o')
  run.loses = () => false
  run.expect(outcomes(['t'], 'completed'), 20_000)
}

export function expectRulesAtLargeSizes(): void {
  const completes = 'every saga calls every service, completes, and replies to its client'
  withLongAndMany(completes, (start, sagas) => completesAll(start, sagas, SERVICES))
  withMany(completes, (start, services) => completesAll(start, ['t'], services), MANY_SERVICES)
  const compensates =
    'the last service refuses every saga, and each undo is lost. The orchestrator sends it again, restarts, and compensates every earlier step'
  withLongAndMany(compensates, (start, sagas) => compensatesAll(start, sagas, SERVICES))
  withMany(compensates, (start, services) => compensatesAll(start, ['t'], services), MANY_SERVICES)
  withMany(
    'the last of many services is the pivot, and is silent for 5 s. The saga completes, even after a restart',
    retriesLatePivot,
    MANY_SERVICES,
  )
}
