/** Runs with long names, many locks, many ended transactions, a long queue and a long cycle. */
import {
  DOZENS,
  HUNDREDS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules } from './monitor.ts'
import { specification } from './specification.ts'

// A right answer may need cubic time for these, so they only just exceed 64 and 100.
const CYCLE = 70
const QUEUE = 102
const MANAGER = { self: 'manager', peers: ['app'], config: {} }

function acquire(run: LargeRun, tx: string, n: number, key: number, mode = 'exclusive'): LargeRun {
  return run.receive('app', { type: 'acquire', tx, n, low: key, high: key, mode })
}

function expectGranted(run: LargeRun, tx: string, n: number, key: number): void {
  acquire(run, tx, n, key).expect({ type: 'granted', tx, n }, rules.grant)
}

function expectWaits(run: LargeRun, tx: string, n: number, key: number, mode = 'exclusive'): void {
  run.forbid({ type: 'aborted' }, rules.victim, () =>
    run.forbid({ type: 'granted', tx, n }, rules.blocked, () => acquire(run, tx, n, key, mode)),
  )
}

const release = (run: LargeRun, tx: string): LargeRun => run.receive('app', { type: 'release', tx })

function queuesBehind(run: LargeRun, holder: string, readers: readonly string[]): void {
  expectGranted(run, holder, 1, 0)
  for (const tx of readers) expectWaits(run, tx, 1, 0, 'shared')
  release(run, holder)
  for (const tx of readers) run.expect({ type: 'granted', tx, n: 1 }, rules.grant)
  run.forbid({ type: 'granted' }, rules.ended, () => acquire(run, holder, 1, 1))
}

function holdsManyLocks(run: LargeRun): void {
  for (let n = 1; n <= DOZENS; n++) expectGranted(run, 'holder', n, 2 * n)
  expectGranted(run, 'between', 1, 3)
  for (const n of [1, DOZENS]) expectWaits(run, `t${n}`, 1, 2 * n)
  release(run, 'holder')
  for (const n of [1, DOZENS]) run.expect({ type: 'granted', tx: `t${n}` }, rules.grant)
}

function remembersManyEndings(run: LargeRun): void {
  const names = repeat(HUNDREDS, (n) => `t${n}`)
  for (const tx of names) release(run, tx)
  // An eviction may go by age or by name.
  for (const tx of ['t1', 't2', `t${HUNDREDS}`, 't10', 't99'])
    run.forbid({ type: 'granted', tx }, rules.ended, () => acquire(run, tx, 1, 0))
}

function breaksALongCycle(run: LargeRun): void {
  for (let n = 1; n <= CYCLE; n++) expectGranted(run, `t${n}`, 1, n)
  for (let n = 1; n < CYCLE; n++) expectWaits(run, `t${n}`, 2, n + 1)
  acquire(run, `t${CYCLE}`, 2, 1).expect({ type: 'aborted' }, rules.deadlock)
}

export function expectRulesAtScale(): void {
  playLarge(LONG_STRINGS, specification, MANAGER, (run) =>
    queuesBehind(run, lengthen('A'), ['B', 'C'].map(lengthen)),
  )
  playLarge(MANY_ITEMS, specification, MANAGER, holdsManyLocks)
  playLarge(MANY_ITEMS, specification, MANAGER, remembersManyEndings)
  playLarge(MANY_ITEMS, specification, MANAGER, (run) =>
    queuesBehind(
      run,
      'writer',
      repeat(QUEUE, (n) => `t${n}`),
    ),
  )
  playLarge(MANY_ITEMS, specification, MANAGER, breaksALongCycle)
}
