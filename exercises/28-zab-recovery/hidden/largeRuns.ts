/** Runs with long commands, long histories and large epochs. */
import {
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type History = readonly { readonly epoch: number; readonly counter: number; readonly command: string }[]

const SERVER = { self: 'n1', peers: ['n2', 'n3'], config: { electionMs: 200, pingMs: 50 } }

const propose = (epoch: number, commands: readonly string[]): History =>
  commands.map((command, i) => ({ epoch, counter: i + 1, command }))

function install(run: LargeRun, epoch: number, history: History): void {
  run.receive('n2', { type: 'newLeader', epoch, history })
  run.expect({ type: 'ack', epoch, length: history.length }, rules.install)
}

function expectReportAfterRestart(run: LargeRun, synced: number, history: History): void {
  run.restart().receive('n3', { type: 'newEpoch', epoch: synced + 1 })
  run.expect({ type: 'ackEpoch', epoch: synced + 1, synced, history }, rules.report)
}

/** Lets the server campaign, gives it one report, and returns its epoch. It must lead with `newest`. */
function expectLeadsWith(
  run: LargeRun,
  newest: History,
  report: { synced: number; history: History },
): number {
  run.forget().waitFor({ type: 'newEpoch' }, 410)
  const { epoch } = run.expect<{ epoch: number }>({ type: 'newEpoch' }, rules.timeout)
  run.receive('n3', { type: 'ackEpoch', epoch, ...report }).waitFor({ type: 'newLeader' }, 25)
  run.expect({ type: 'newLeader', to: 'n3', epoch, history: newest }, rules.newest)
  return epoch
}

/** The server installs one history, then another that differs only at its end, and at last inherits a longer one. */
function installsAndLeads(run: LargeRun, commands: readonly string[]): void {
  const first = propose(1, commands)
  install(run, 1, first)
  expectReportAfterRestart(run, 1, first)
  const longest = [...first.slice(0, -1), ...propose(3, [`${commands[0]}a`, `${commands[0]}b`])]
  install(run, 3, longest.slice(0, -1))
  expectReportAfterRestart(run, 3, longest.slice(0, -1))
  expectReportAfterRestart(run, expectLeadsWith(run, longest, { synced: 3, history: longest }), longest)
}

function prefersALaterEpochToALongHistory(run: LargeRun): void {
  const long = propose(
    1,
    repeat(MANY, (n) => `v${n}`),
  )
  install(run, 1, long)
  install(run, 2, long.slice(0, 1))
  expectReportAfterRestart(run, 2, long.slice(0, 1))
  expectLeadsWith(run, long.slice(0, 1), { synced: 1, history: long })
}

function comparesEpochs(run: LargeRun, epoch: number): void {
  const [older, newer] = [propose(epoch, ['a', 'b']), propose(epoch + 1, ['c'])]
  install(run, epoch, older)
  expectReportAfterRestart(run, epoch, older)
  run.restart().receive('n2', { type: 'newLeader', epoch, history: older })
  run.expect({ type: 'refused', epoch: epoch + 1 }, rules.keep)
  expectLeadsWith(run, newer, { synced: epoch + 1, history: newer })
}

export function expectRulesAtScale(): void {
  playLarge(LONG_STRINGS, specification, SERVER, (run) => installsAndLeads(run, ['A', 'B'].map(lengthen)))
  playLarge(MANY_ITEMS, specification, SERVER, (run) =>
    installsAndLeads(
      run,
      repeat(MANY, (n) => `v${n}`),
    ),
  )
  playLarge(MANY_ITEMS, specification, SERVER, prefersALaterEpochToALongHistory)
  for (const epoch of EDGES)
    playLarge(LARGE_NUMBERS, specification, SERVER, (run) => comparesEpochs(run, epoch))
}
