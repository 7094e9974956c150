/** Tests that the table of choices agrees with released tokens, and with what properties are excused by. */
import { expect, test } from 'vitest'
import { protocols } from '../../../src/core/protocols/index.ts'
import { toleratedModel, toleratedRun } from '../../../src/core/run/fuzz/toleratedRuns.ts'
import { storyOf, tokenOf } from '../../../src/core/run/trace/token.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import {
  CHOICE_KINDS,
  excusesProgress,
  FAULTS,
  faultOf,
  harmSeen,
  isFault,
} from '../../../src/core/world/choiceKinds.ts'
import type { Disturbance } from '../../../src/core/world/property.ts'
import { FAULT_KINDS } from '../../../src/core/world/tolerance.ts'
import { EVERY_CHOICE } from '../run/trace/releasedTokens.ts'

const body = { type: 'ping' }
const parcel = { from: 'a', to: 'b', body, op: { client: 'ann', n: 1 } }
const trace: readonly Choice[] = [
  { kind: 'deliver', parcel, picks: [1], crash: { after: 2, disk: 1 }, atUs: 5 },
  { kind: 'deliver', parcel: { ...parcel, op: null }, injected: true },
  { kind: 'fire', node: 'a', timer: 'retry', arg: null, picks: [0] },
  { kind: 'wait', untilUs: 7 },
  { kind: 'wait', untilUs: 9, rates: { a: [9, 10] } },
  { kind: 'request', client: 'ann', to: 'a', body },
  { kind: 'restart', node: 'a', crash: { after: 0, disk: 0 } },
  { kind: 'resume', node: 'a' },
  { kind: 'heal' },
  { kind: 'repair' },
  { kind: 'drop', parcel },
  { kind: 'duplicate', parcel },
  { kind: 'crash', node: 'a', disk: 'cache' },
  { kind: 'cut', links: ['a>b'] },
  { kind: 'pause', node: 'a' },
  { kind: 'clock', node: 'a', stepUs: -3, rate: null },
  { kind: 'delay', parcel, byUs: 4 },
  { kind: 'corrupt', parcel, into: { type: 'pong' } },
  { kind: 'traitor', node: 'a' },
  { kind: 'lie', node: 'a', to: 'b', body: null, instead: parcel },
  { kind: 'lie', node: 'a', to: 'b', body, instead: null },
]
const story = { program: 'ping', rules: [], names: ['a', 'b'], params: {}, options: {}, trace }

/** An example of each kind that is newer than `EVERY_CHOICE`. */
const NEWER_CHOICES: readonly Choice[] = [
  { kind: 'boot', picksByNode: { a: [0, 2] } },
  { kind: 'slow', links: ['a>b'], byUs: 200 },
  { kind: 'heal', links: ['b>a'] },
  { kind: 'arm', fault: { kind: 'pause', node: 'a' }, trigger: { when: 'at', atUs: 3 }, forUs: 5 },
  {
    kind: 'arm',
    fault: null,
    trigger: { when: 'after', word: 'ping', node: null, from: 'a', to: null },
    forUs: 0,
  },
]

test('every kind of choice survives a token', () => {
  const whole = { ...story, trace: [...trace, ...NEWER_CHOICES] }
  const kinds = new Set(whole.trace.map(({ kind }) => kind))
  expect(kinds, 'add an example to NEWER_CHOICES').toEqual(new Set(Object.keys(CHOICE_KINDS)))
  expect(storyOf(tokenOf(whole))).toStrictEqual(whole)
})

test('every released kind of choice is encoded as in a released token', () => {
  expect(tokenOf(story)).toBe(EVERY_CHOICE)
  expect(storyOf(EVERY_CHOICE)).toStrictEqual(story)
})

test('a fault has a name for `tolerates` if and only if it has a limit in random runs', () => {
  for (const { tolerance, limits } of FAULTS) expect(tolerance !== null).toBe(limits.length > 0)
})

test('faults that share a disturbance have the same harm', () => {
  for (const { disturbance: what, harm } of FAULTS)
    if (what !== null) expect(harmSeen({ kind: 'disturbance', what }), what).toBe(harm)
})

/** Every random run begins by setting each clock, even if none may drift. */
function isTrueClock(choice: Choice): boolean {
  return choice.kind === 'clock' && choice.stepUs === 0 && choice.rate?.[0] === choice.rate?.[1]
}

test.each(FAULT_KINDS)('random runs inject exactly the faults that "%s" names in `tolerates`', (name) => {
  const tolerance = { faults: [name] }
  const protocol = protocols.find((one) => one.name === (name === 'byzantine' ? 'pbft' : 'two-phase-commit'))!
  const model = toleratedModel(protocol, tolerance)
  const injected = new Set<string | null>()
  for (let seed = 1; seed <= 4; seed++) {
    const run = toleratedRun(model, tolerance, seed)
    for (const choice of run.trace)
      if (isFault(choice) && !isTrueClock(choice)) injected.add(faultOf(choice)!.tolerance)
    // Random runs draw a delay for every message, instead of making a choice that delays one.
    if (run.model.options.delayMs[1] > 1) injected.add('delay')
  }
  // A message that meets a crash or a partition is lost.
  if (name === 'crash' || name === 'partition') injected.delete('loss')
  expect([...injected]).toEqual([name])
})

test.each<[Disturbance, boolean, boolean]>([
  ['crash', true, true],
  ['loss', true, true],
  ['corruption', true, true],
  ['lie', true, true],
  ['partition', true, false],
  ['pause', true, false],
  ['clock', true, false],
  ['duplicate', false, false],
  ['timeout', false, false],
])('%s excuses a missing reply: %s; loses a pending read: %s', (what, excuses, destroys) => {
  expect(excusesProgress({ kind: 'disturbance', what })).toBe(excuses)
  expect(harmSeen({ kind: 'disturbance', what }) === 'destroys').toBe(destroys)
})
