/** Tests one-way partitions in scenarios, in the library and in the pictures of a run. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { leadersOf } from '../../../src/core/draw/clusterView.ts'
import { toggleOneWay } from '../../../src/core/draw/live/liveActions.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { paintLinks } from '../../../src/core/draw/live/paintLinks.ts'
import { paintTiles, placeTiles } from '../../../src/core/draw/live/paintTiles.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import { oneWayOf } from '../../../src/core/world/faults/oneWay.ts'
import { byHand } from '../../../src/library/byHand.ts'

function after(...lines: string[]) {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session
}

const elected = (settings = '') => [
  `cluster raft-election n1 n2 n3 ${settings}`,
  'run until elected',
  'run 20ms',
]
const roles = ({ world }: ReturnType<typeof after>) =>
  Object.values(world.nodes).map(({ state }) => (state as { role: string }).role)

describe('a scenario', () => {
  test('a leader that cannot receive keeps its followers, unless CheckQuorum makes it resign', () => {
    const deaf = ['partition n2 n3 > n1', 'run 2s']
    expect(roles(after(...elected(), ...deaf))).toEqual(['leader', 'follower', 'follower'])
    expect(roles(after(...elected('checkQuorum=true'), ...deaf))[0]).not.toBe('leader')
  })

  test('a leader that cannot send is replaced, and learns of it', () => {
    const [first, ...others] = roles(after(...elected(), 'partition n1 > n2 n3', 'run 2s'))
    expect(first).toBe('follower')
    expect(others).toContain('leader')
  })

  test.each([
    ['partition n1 > n2 > n3', 'exactly two sides'],
    ['partition n1 > n2 | n3', 'exactly two sides'],
    ['partition n1 >', 'exactly two sides'],
    ['partition n1 < n2', 'SENDERS > RECEIVERS'],
    ['partition n1 > n1 n2', 'n1 is on both sides'],
  ])('%s is refused', (line, message) => {
    expect(() => after(...elected(), line)).toThrow(message)
  })
})

describe('the pictures', () => {
  test.each(['show timeline', 'show spans'])('%s names the direction', (line) => {
    const { view } = after(...elected(), 'partition n2 n3 > n1', 'run 100ms').execute(line)
    expect(viewText(view!, { width: 200, sentences: true })).toContain("n2 n3 can't reach n1")
  })

  test.each([
    ['n1 > n2 n3', '▶✗', '◀──'],
    ['n2 n3 > n1', '✗◀', '──▶'],
    ['n1 n3 > n2', '▶✗', '◀──'],
  ])('the live cluster draws %s with a stopped arrow and a passing one', (sides, stopped, passing) => {
    const run = after(...elected(), `partition ${sides}`).current
    const view = liveViewOf(run, run.moments.length)
    const [canvas, places] = [new Canvas(80, 10), placeTiles(view, 80)!]
    paintTiles(canvas, view, places)
    paintLinks(canvas, view, places)
    const lines = canvas.lines().map(lineText)
    expect([lines[1], lines[3], lines[9]]).toEqual(
      [stopped, passing, 'one-way partition'].map((text) => expect.stringContaining(text)),
    )
  })

  test("the player's key stops the leader from receiving", () => {
    const { current, world } = after(...elected(), 'partition n1 > n2 n3', 'run 2s', 'heal')
    const [leader] = leadersOf(current.model, world)
    expect(leader).not.toBe('n1')
    expect(oneWayOf(toggleOneWay(current.model, world).links)).toMatchObject({ to: [leader] })
  })

  test.each([[[]], [['a>b', 'b>a']], [['a>b', 'c>d']], [['a>b', 'b>c']]])(
    '%j is not called one-way',
    (links) => {
      expect(oneWayOf(links)).toBeNull()
    },
  )
})

describe('the library', () => {
  const { model } = after(...elected()).current

  test('cutOneWay cuts one direction', () => {
    expect(byHand(model).cutOneWay(['n2', 'n3'], ['n1']).world.cut).toEqual(['n2>n1', 'n3>n1'])
    expect(() => byHand(model, { strict: true }).cutOneWay(['n2'], ['n7'])).toThrow('cutOneWay() names "n7"')
  })

  test.each(['swarm', 'rounds'] as const)('random runs of %s are one-way only on request', (strategy) => {
    const kinds = (oneWay?: number) => {
      const faults = { untilMs: 4000, partitions: 20, oneWay }
      const { moments } = simulate(model, { untilMs: 4000, faults, strategy })
      const cuts = moments.flatMap(({ choice }) => (choice.kind === 'cut' ? [choice.links] : []))
      return new Set(cuts.filter((links) => links.length > 0).map((links) => oneWayOf(links) !== null))
    }
    expect([kinds(), kinds(1), kinds(0.5)]).toEqual([
      new Set([false]),
      new Set([true]),
      new Set([true, false]),
    ])
  })
})
