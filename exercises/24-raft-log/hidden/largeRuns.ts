/** Runs with long commands, long logs, large terms and long timeouts. */
import {
  HUNDREDS,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY,
  MANY_ITEMS,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import { electionRules } from '../../shared/raftElectionMonitor.ts'
import { AT_ONCE_MS, elect, expectElectionsAtScale, SERVER } from '../../shared/raftLargeRuns.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type Entry = { term: number; command: string }
type Append = {
  term: number
  prevLogIndex: number
  prevLogTerm: number
  entries: Entry[]
  leaderCommit: number
}

function append(run: LargeRun, request: Append): LargeRun {
  return run.receive('n2', { type: 'AppendEntries', ...request }).wait(2 * AT_ONCE_MS)
}

function store(run: LargeRun, term: number, commands: readonly string[]): Entry[] {
  const entries = commands.map((command) => ({ term, command }))
  append(run, { term, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 })
  run.expect({ type: 'AppendEntriesResult', success: true, index: entries.length }, rules.store)
  return entries
}

/** An answer may apply one batch per timer, so this waits for each entry in turn. */
function expectApplied(run: LargeRun, log: readonly Entry[]): void {
  for (const [i, entry] of log.entries()) {
    const apply = { type: 'apply', index: i + 1, ...entry }
    run.waitFor(apply, AT_ONCE_MS).expect(apply, rules.apply)
  }
}

function appliesAfterARestart(run: LargeRun, term: number, commands: readonly string[]): void {
  const log = store(run, term, commands)
  append(run.restart(), {
    term,
    prevLogIndex: log.length,
    prevLogTerm: term,
    entries: [],
    leaderCommit: log.length,
  })
  run.expect({ type: 'AppendEntriesResult', success: true, index: log.length }, rules.persist)
  expectApplied(run, log)
}

function truncatesALongSuffix(run: LargeRun): void {
  store(
    run,
    1,
    repeat(MANY, (n) => `v${n}`),
  )
  const request = { term: 2, prevLogTerm: 1, leaderCommit: 0 }
  append(run, { ...request, prevLogIndex: 1, entries: [{ term: 2, command: 'w' }] })
  run.expect({ type: 'AppendEntriesResult', success: true, index: 2 }, rules.store)
  elect(run.restart())
  const { log } = run.expect<{ log: number[] }>({ type: 'elected' }, electionRules.majority)
  // A new leader may already have appended a no-op.
  run.expectFields({ type: 'elected', log: log.filter((term) => term <= 2) }, { log: [1, 2] }, rules.store)
}

/** The server inherits a log that n2 shares, gets all the `submitted` commands at once, and replicates them to n2. */
function leads(run: LargeRun, inherited: readonly string[], submitted: readonly string[]): void {
  const log = store(run, 1, inherited)
  const term = elect(run)
  let read = run.effects.findLastIndex(({ body }) => body.type === 'RequestVote')
  run.receiveAll(submitted.map((command, i) => [`c${i + 1}`, { type: 'submit', command }]))
  const replies = new Map<string | undefined, number>()
  for (let idleMs = 0; replies.size < submitted.length && idleMs <= 200; idleMs += AT_ONCE_MS) {
    const effects = run.wait(AT_ONCE_MS).effects.slice(read)
    read += effects.length
    for (const { to, body } of effects) {
      if (body.type === 'submit_ok') replies.set(to, Number(body['index']))
      if (body.type !== 'AppendEntries' || to !== 'n2') continue
      const { prevLogIndex, entries } = body as typeof body & Append
      // The hint in a rejection is the answer's own, so a request that n2 would reject is lost instead.
      if (prevLogIndex > log.length) continue
      const index = prevLogIndex + entries.length
      if (index > log.length) idleMs = 0
      log.push(...entries.slice(log.length - prevLogIndex))
      run.trial.deliver('n2', { type: 'AppendEntriesResult', term, success: true, index })
    }
  }
  for (const [i, command] of submitted.entries()) {
    const { index } = run.expect<{ index: number }>({ type: 'submit_ok', to: `c${i + 1}` }, rules.answer)
    run.expectFields({ type: 'AppendEntries', ...log[index - 1] }, { command }, rules.submit)
    run.expect({ type: 'apply', index, command }, rules.apply)
  }
}

export function expectRulesAtScale(): void {
  expectElectionsAtScale(specification, {})
  const [long, many] = [['A', 'B'].map(lengthen), repeat(MANY, (n) => `v${n}`)]
  playLarge(LONG_STRINGS, specification, SERVER, (run) => appliesAfterARestart(run, 1, long))
  playLarge(LONG_STRINGS, specification, SERVER, (run) => leads(run, [], long))
  playLarge(LARGE_NUMBERS, specification, SERVER, (run) => appliesAfterARestart(run, 2 ** 32 + 1, ['a', 'b']))
  playLarge(MANY_ITEMS, specification, SERVER, (run) => appliesAfterARestart(run, 1, many))
  playLarge(MANY_ITEMS, specification, SERVER, truncatesALongSuffix)
  playLarge(MANY_ITEMS, specification, SERVER, (run) => leads(run, many, ['a', 'b']))
  playLarge(MANY_ITEMS, specification, SERVER, (run) => leads(run, ['a'], many.slice(0, HUNDREDS)))
}
