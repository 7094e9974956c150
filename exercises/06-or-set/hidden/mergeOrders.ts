/** Merges the states of two replicas that keep adding and removing one element, in every order. */
import type { Body, ScriptedRun } from 'splitbrain/checks'
import { ask, expectList, start } from './cluster.ts'
import { mergeRules, rules } from './specification.ts'

/** A state that a replica has sent to c, with the adds of milk that it had seen and those it knew were removed. */
interface SentState {
  readonly from: string
  readonly body: Body
  readonly added: readonly string[]
  readonly removed: readonly string[]
}

/** Lets a second pass, and returns the last state that one replica has sent to another. All states are lost. */
function lastState(run: ScriptedRun, from: string, to: string): Body | undefined {
  const before = run.sent.length
  const sent = run.wait(1001).drop({ type: 'state' }).sent.slice(before)
  const state = sent.findLast((one) => one.from === from && one.to === to && one.body.type === 'state')
  return state?.body
}

function nextState(run: ScriptedRun, from: string, to: string): Body {
  return lastState(run, from, to) ?? run.fail(`${from} sent no state to ${to} for a second`, rules.gossip)
}

/** Delivers a state, and loses any that the replica sends in response. */
const merge = (run: ScriptedRun, to: string, from: string, state: Body): ScriptedRun =>
  run.receive(to, from, state).drop({ type: 'state' })

/** Checks what c lists after each sequence of up to three states that continues `merged`. */
function mergeEach(run: ScriptedRun, states: readonly SentState[], merged: readonly SentState[]): void {
  const branches = states
    .filter((state) => !merged.includes(state))
    .map((state) => ({ next: merge(run.branch(), 'c', state.from, state.body), all: [...merged, state] }))
  for (const { next, all } of branches) {
    const removed = all.flatMap((state) => state.removed)
    const isListed = all.flatMap((state) => state.added).some((add) => !removed.includes(add))
    expectList(next, 'c', isListed ? ['milk'] : [], isListed ? mergeRules.present : mergeRules.absent)
  }
  if (merged.length < 2) for (const { next, all } of branches) mergeEach(next, states, all)
}

/** a and b each add milk and remove it, and then learn of the other's add. a also adds it a second time. */
export function expectEveryMergeOrder(): void {
  const run = start({ names: ['a', 'b', 'c'], properties: [] }).cut(['a'], ['b'], ['c'])
  const states: SentState[] = []
  const capture = (from: string, added: readonly string[], removed: readonly string[]): void => {
    states.push({ from, body: nextState(run, from, 'c'), added, removed })
  }
  ask(ask(run, 'a', 'add'), 'b', 'add')
  const [toA, toB] = [nextState(run, 'b', 'a'), nextState(run, 'a', 'b')]
  capture('a', ['a1'], [])
  capture('b', ['b1'], [])
  ask(ask(run, 'a', 'remove'), 'b', 'remove')
  capture('a', ['a1'], ['a1'])
  capture('b', ['b1'], ['b1'])
  merge(merge(run.heal(), 'a', 'b', toA), 'b', 'a', toB).cut(['a'], ['b'], ['c'])
  capture('a', ['a1', 'b1'], ['a1'])
  capture('b', ['a1', 'b1'], ['b1'])
  ask(run, 'a', 'add')
  capture('a', ['a1', 'b1', 'a2'], ['a1'])
  mergeEach(run.heal(), states, [])
}

/** c learns that a's add was removed from a state that still has milk, because of b's add. */
export function removesEachAddSeparately(): void {
  const run = start({ names: ['a', 'b', 'c'], properties: [] }).cut(['a'], ['b'], ['c'])
  ask(ask(run, 'a', 'add'), 'b', 'add')
  for (const { from, to, nextRemoveAt } of [
    { from: 'a', to: 'c', nextRemoveAt: 'a' },
    { from: 'b', to: 'a', nextRemoveAt: 'b' },
    { from: 'a', to: 'c' },
    { from: 'b', to: 'c' },
  ]) {
    const state = lastState(run, from, to)
    // A replica that stops gossiping has another bug, which its own check explains.
    if (state === undefined) return
    merge(run.heal(), to, from, state).cut(['a'], ['b'], ['c'])
    if (nextRemoveAt !== undefined) ask(run, nextRemoveAt, 'remove')
  }
  expectList(run, 'c', [], {
    ...rules.absent,
    hint: 'Merge each add separately. An add that the sender has removed is gone, even if the sender still has the element from another add.',
  })
}
