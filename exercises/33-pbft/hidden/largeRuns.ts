/** Runs with long commands, many sequence numbers, many replicas and large views. */
import {
  DOZENS,
  EDGES,
  LARGE_NUMBERS,
  type LargeRun,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  MANY_NODES,
  playLarge,
  repeat,
} from '../../shared/largeInputs.ts'
import type { Certificate, Proposal } from './committee.ts'
import { rules } from './rules.ts'
import { specification } from './specification.ts'

/** The names sort by their numbers, so the node under test is a backup in view 0 and the primary of view 1. */
const nameReplicas = (count: number): string[] =>
  repeat(count, (n) => `r${String(n - 1).padStart(count > 10 ? 2 : 1, '0')}`)
const FOUR = nameReplicas(4)

function identify(names: readonly string[], self = names[1]!) {
  return { self, peers: names.filter((name) => name !== self), config: { timeoutMs: 1000 } }
}

function vote(run: LargeRun, type: string, from: string, proposal: Proposal): LargeRun {
  const signed = type === 'commit' ? proposal : { ...proposal, signature: run.trial.sign(from, proposal) }
  return run.receive(from, { type, ...signed })
}

function askForView(run: LargeRun, by: string, view: number, proposals: readonly Proposal[] = []): LargeRun {
  const certificates: Certificate[] = proposals.map((one) => ({
    ...one,
    signatures: ['r0', 'r2', 'r3'].map((signer) => ({ by: signer, signature: run.trial.sign(signer, one) })),
  }))
  const signature = run.trial.sign(by, { view, certificates })
  return run.receive(by, { type: 'viewChange', by, view, certificates, signature })
}

/** Takes a proposal through the three phases, with the smallest quorum. The backups with the highest names vote. */
function executes(run: LargeRun, names: readonly string[], proposal: Proposal): void {
  const quorum = Math.floor((names.length + Math.floor((names.length - 1) / 3)) / 2) + 1
  const [primary, last, others] = [names[0]!, names.at(-1)!, names.slice(2 - quorum, -1)]
  run.forbid({ type: 'commit' }, rules.commit, () => {
    vote(run, 'prePrepare', primary, proposal).expect(
      { type: 'prepare', to: last, ...proposal },
      rules.prepare,
    )
    for (const from of others) vote(run, 'prepare', from, proposal)
  })
  vote(run, 'prepare', last, proposal).expect({ type: 'commit', to: last, ...proposal }, rules.commit)
  run.forbid({ type: 'execute' }, rules.execute, () => {
    for (const from of [primary, ...others]) vote(run, 'commit', from, proposal)
  })
  vote(run, 'commit', last, proposal)
  run.expect({ type: 'execute', index: proposal.seq, command: proposal.command }, rules.execute)
}

/** The replica executes these commands as a backup, and then proposes them again as the primary of view 1. */
function carriesOver(run: LargeRun, commands: readonly string[]): void {
  const proposals = commands.map((command, i) => ({ view: 0, seq: i + 1, command }))
  for (const proposal of proposals) executes(run, FOUR, proposal)
  askForView(askForView(run, 'r2', 1), 'r3', 1)
  const { certificates } = run.expect<{ certificates: Certificate[] }>(
    { type: 'viewChange', view: 1 },
    rules.join,
  )
  const sorted = certificates.toSorted((a, b) => a.seq - b.seq)
  run.expectFields({ type: 'viewChange', certificates: sorted }, { certificates: proposals }, rules.report)
  run.expect({ type: 'newView', proposals: proposals.map((one) => ({ ...one, view: 1 })) }, rules.repeat)
}

function proposesEach(run: LargeRun, commands: readonly string[]): void {
  for (const [i, command] of commands.entries()) {
    run.receive(`c${i + 1}`, { type: 'submit', command })
    run.expect({ type: 'prePrepare', view: 0, seq: i + 1, command }, rules.propose)
  }
}

function tellsLongCommandsApart(run: LargeRun): void {
  const [accepted, other] = ['A', 'B'].map((ending) => ({ view: 0, seq: 1, command: lengthen(ending) }))
  vote(run, 'prePrepare', 'r0', accepted!)
  run.forbid({ type: 'commit' }, rules.commit, () => vote(run, 'prepare', 'r2', other!))
  vote(run, 'prepare', 'r3', accepted!)
  run.forbid({ type: 'execute' }, rules.execute, () =>
    vote(vote(run, 'commit', 'r0', accepted!), 'commit', 'r2', other!),
  )
}

function comparesLargeViews(run: LargeRun): void {
  for (const edge of EDGES) {
    askForView(askForView(run, 'r2', edge + 1), 'r3', edge).expect(
      { type: 'viewChange', view: edge },
      rules.join,
    )
    // The replica is the primary of every fourth view.
    const view = edge + 2 + ((4 - ((edge + 1) % 4)) % 4)
    askForView(run, 'r2', view, [{ view: edge, seq: 1, command: 'old' }])
    askForView(run, 'r3', view, [{ view: edge + 1, seq: 1, command: 'new' }])
    run.expect({ type: 'newView', view, proposals: [{ view, seq: 1, command: 'new' }] }, rules.repeat)
  }
}

export function expectRulesAtScale(): void {
  const [backup, primary] = [identify(FOUR), identify(FOUR, 'r0')]
  const [long, many] = [['A', 'B'].map(lengthen), repeat(DOZENS, (n) => `v${n}`)]
  playLarge(LONG_STRINGS, specification, backup, tellsLongCommandsApart)
  playLarge(LONG_STRINGS, specification, backup, (run) => carriesOver(run, long))
  playLarge(LONG_STRINGS, specification, primary, (run) => proposesEach(run, long))
  playLarge(LARGE_NUMBERS, specification, backup, comparesLargeViews)
  playLarge(MANY_ITEMS, specification, backup, (run) => carriesOver(run, many))
  playLarge(MANY_ITEMS, specification, primary, (run) => proposesEach(run, many))
  const names = nameReplicas(MANY_NODES)
  playLarge(MANY_ITEMS, specification, identify(names), (run) =>
    executes(run, names, { view: 0, seq: 1, command: 'A' }),
  )
}
