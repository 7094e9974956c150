/** Runs with long commands, large ballots and many slots. */
import {
  DOZENS,
  EDGES,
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
import { rules } from './rules.ts'
import { specification } from './specification.ts'

type Vote = { slot: number; ballot: number; command: string | null }

const SERVER = { self: 'n1', peers: ['n2', 'n3'], config: {} }
/** The time that a server may take to react. */
const REACTION_MS = 5

/** The server votes for these commands, and reports them after a crash. */
function follows(run: LargeRun, commands: readonly string[]): void {
  const votes = commands.map((command, i) => ({ slot: i + 1, ballot: 1, command }))
  for (const vote of votes) {
    run.receive('n2', { type: 'accept', ...vote }).wait(REACTION_MS)
    run.expect({ type: 'accepted', ballot: 1, slot: vote.slot }, rules.reply)
  }
  expectReport(run.restart(), 2, votes)
}

/** The server learns these commands from the last to the first, and then votes in the next slot. */
function learns(run: LargeRun, commands: readonly string[]): void {
  const slots = commands.map((command, i) => ({ slot: i + 1, command }))
  run.receiveAll(slots.toReversed().map((one) => ['n2', { type: 'chosen', ...one }])).wait(REACTION_MS)
  for (const { slot, command } of slots) run.expect({ type: 'apply', index: slot, command }, rules.apply)
  const slot = slots.length + 1
  run.receive('n2', { type: 'accept', ballot: 1, slot, command: 'next' }).wait(REACTION_MS)
  run.expect({ type: 'accepted', slot }, rules.reply)
}

function expectReport(run: LargeRun, ballot: number, votes: readonly Vote[]): void {
  run.receive('n3', { type: 'prepare', ballot }).wait(REACTION_MS)
  const reported = run.expect<{ votes: Vote[] }>({ type: 'promise', ballot }, rules.reply).votes
  run.expectFields(
    { type: 'promise', votes: reported.toSorted((a, b) => a.slot - b.slot) },
    { votes },
    rules.report,
  )
}

function lead(run: LargeRun, ballot: number, votes: readonly Vote[]): void {
  run.receive('operator', { type: 'lead', ballot }).wait(REACTION_MS)
  run.expect({ type: 'prepare', ballot }, rules.prepare)
  run.receive('n2', { type: 'promise', ballot, votes }).wait(REACTION_MS)
}

/** The server inherits a log, in which null is a gap, and then gets all the `submitted` commands at once. */
function leads(run: LargeRun, inherited: readonly (string | null)[], submitted: readonly string[]): void {
  const slots = [...inherited, ...submitted].map((command, i) => ({ slot: i + 1, command }))
  const [old, added] = [slots.slice(0, inherited.length), slots.slice(inherited.length)]
  lead(
    run,
    2,
    old.filter(({ command }) => command !== null).map((one) => ({ ...one, ballot: 1 })),
  )
  for (const one of old)
    run.expect({ type: 'accept', to: 'n2', ...one }, one.command === null ? rules.gap : rules.adopt)
  run
    .receiveAll(added.map(({ slot, command }) => [`c${slot}`, { type: 'submit', command }]))
    .wait(REACTION_MS)
  for (const one of added) run.expect({ type: 'accept', to: 'n2', ...one }, rules.submit)
  run.forget().wait(100 + REACTION_MS)
  for (const one of slots) run.expect({ type: 'accept', to: 'n2', ...one }, rules.resend)
  run.receiveAll(slots.map(({ slot }) => ['n2', { type: 'accepted', ballot: 2, slot }])).wait(2 * REACTION_MS)
  for (const one of slots) run.expect({ type: 'chosen', to: 'n3', ...one }, rules.chosen)
  for (const { slot } of added) run.expect({ type: 'submit_ok', to: `c${slot}`, index: slot }, rules.answer)
}

function comparesLargeBallots(run: LargeRun): void {
  for (const ballot of EDGES) {
    const vote = { slot: 1, ballot, command: 'old' }
    run.receive('n2', { type: 'accept', ...vote }).wait(REACTION_MS)
    expectReport(run, ballot + 1, [vote])
    run.forbid({ type: 'accepted' }, rules.keep, () =>
      run
        .restart()
        .receive('n2', { type: 'accept', ...vote })
        .wait(REACTION_MS),
    )
    lead(run, ballot + 2, [{ slot: 1, ballot: ballot + 1, command: 'new' }])
    run.expect({ type: 'accept', ballot: ballot + 2, slot: 1, command: 'new' }, rules.adopt)
  }
}

export function expectRulesAtScale(): void {
  const long = ['A', 'B'].map(lengthen)
  playLarge(LONG_STRINGS, specification, SERVER, (run) => follows(run, long))
  playLarge(LONG_STRINGS, specification, SERVER, (run) => leads(run, long, [lengthen('C')]))
  playLarge(LARGE_NUMBERS, specification, SERVER, comparesLargeBallots)
  playLarge(LONG_STRINGS, specification, SERVER, (run) => learns(run, long))
  playLarge(MANY_ITEMS, specification, SERVER, (run) =>
    learns(
      run,
      repeat(MANY, (n) => `v${n}`),
    ),
  )
  playLarge(MANY_ITEMS, specification, SERVER, (run) =>
    follows(
      run,
      repeat(HUNDREDS, (n) => `v${n}`),
    ),
  )
  const sparse = repeat(DOZENS, (n) => (n <= 20 || n === DOZENS ? `v${n}` : null))
  playLarge(MANY_ITEMS, specification, SERVER, (run) =>
    leads(
      run,
      sparse,
      repeat(DOZENS, (n) => `w${n}`),
    ),
  )
}
