/** Tests that the shortcuts for long scenarios don't change what a session reports. */
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { LineProblem, parseScenario, play } from '../../../src/core/scenario/play.ts'
import { Session } from '../../../src/core/scenario/session.ts'

const newSession = () => new Session({ protocols, alternatives, commands })
const playOn = (session: Session, ...lines: string[]) =>
  play(session, parseScenario(lines.join('\n')).commands)
const requests = (n: number, tag: string) =>
  Array.from({ length: n }, (_, i) => `request ann s1 put value=${tag}${i}\ndeliver all`)

test('discarded states are recomputed, also after going back and taking other steps', {
  tags: 'full',
}, () => {
  const session = newSession()
  playOn(session, 'cluster single-copy-register', ...requests(560, 'a'), 'goto 1200', ...requests(130, 'b'))
  const { model, worlds, moments } = session.current
  const stored = Object.values(Object.getOwnPropertyDescriptors(worlds)).filter(
    ({ value }) => value !== undefined,
  )
  expect(moments).toHaveLength(1590)
  expect(stored.length).toBeLessThan(1150)
  const expected = replay(
    model,
    worlds[0]!,
    moments.map(({ choice }) => choice),
  ).worlds
  for (const step of [1025, 1200, 1201, 1535, 1537, 1582, 1100, 1590])
    expect(worlds[step]).toEqual(expected[step])
})

test('a scenario appends in place, leaves earlier runs intact and undoes a line that fails halfway', () => {
  const session = newSession()
  playOn(session, 'cluster two-phase-commit', 'request ann tm begin')
  const earlier = session.current
  const seen: unknown[] = []
  const { commands: lines } = parseScenario('step\nstep\ntraitor rm1 nonsense')
  expect(() => play(session, lines, () => seen.push(session.current.moments))).toThrow(LineProblem)
  expect(seen[2]).toBe(seen[1])
  expect(earlier.moments).toHaveLength(1)
  expect(session.current.moments).toHaveLength(3)
  expect(session.world.traitors).toEqual([])
})

test('expect forgets the steps that were taken back', () => {
  const round = (tx: string) => [`request ann tm begin tx=${tx}`, 'deliver all', 'expect sent vote tx=a']
  const { verdicts } = playOn(
    newSession(),
    'cluster two-phase-commit',
    ...round('a'),
    'goto 0',
    ...round('b'),
    ...round('a'),
  )
  expect(verdicts.map(({ kind }) => kind)).toEqual(['held', 'broken', 'held'])
})
