/** Tests what the live cluster tells about a run, and the pace at which it plays. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { livePage } from '../../../cli/lines/trace/livePage.ts'
import { asciiText } from '../../../cli/terminal/theme.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { eventText } from '../../../src/core/draw/live/eventText.ts'
import {
  type LiveAction,
  sendRequest,
  toggleNode,
  togglePartition,
} from '../../../src/core/draw/live/liveActions.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { playFrame } from '../../../src/core/draw/live/playFrame.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { sessionAfter } from '../lostCoordinator.ts'
import { TWO_LEADERS } from '../twoLeaders.ts'

/** Plays a run frame by frame, as the debugger does. */
function watching(lines: readonly string[]) {
  const session = sessionAfter(lines)
  let timeUs = session.world.timeUs
  const view = () => liveViewOf(session.current, session.current.moments.length, timeUs)
  return {
    session,
    view,
    events: () => view().events.map(eventText),
    page: (width = 80, height = 20) => livePage(view(), [], { width, height }).lines.map(lineText),
    frames(count: number, speed = 1): void {
      for (let i = 0; i < count; i++) {
        const frame = playFrame(session.current.model, session.world, view(), speed)
        for (const { world, moment } of frame?.steps ?? []) session.push(world, moment)
        timeUs = frame?.timeUs ?? timeUs
      }
    },
    act(action: LiveAction): void {
      const choice = action(session.current.model, session.world)
      if (typeof choice !== 'string') session.take(choice)
    },
  }
}

describe('a Raft partition', () => {
  test('shows a leader on each side, their terms, and which entries are committed', () => {
    const page = watching(TWO_LEADERS).page().join('\n')
    expect(page).toMatch(/┏━ n1 ━+ T1 ━┓ ╭─ n2 ─+ T1 ─╮ +╎ +╭─ n3 ─+ T2 ─╮ ┏━ n4 ━+ T2 ━┓/)
    expect(page).toMatch(/★ n1 +\[1 x1\] \[1 x2\] \(1 x3\)/)
    expect(page).toMatch(/★ n4 +\[1 x1\] \[1 x2\] \[2 x4\] \(2 x5\)/)
    expect(page).toMatch(/310 ms {2}partition n1 n2 \| n3 n4 n5\n.*476 ms {2}n4 is leader in term 2/)
    expect(page).toMatch(/✗ AppendEntries term 2 ─●/)
  })

  test('reports the old leader stepping down and losing its entry once the network heals', () => {
    const run = watching([...TWO_LEADERS, 'heal', 'run 100ms'])
    expect(run.events()).toEqual(expect.arrayContaining(['the partition heals', 'n1 steps down in term 2']))
    for (const node of ['n1', 'n2']) {
      const own = run.view().events.filter(({ nodes }) => nodes.includes(node))
      expect(own.map(({ says }) => says).join(), node).toMatch(/term 2,discards x3/)
    }
    expect(run.view().lost).toEqual([])
  })

  test('lists repeated heartbeats as no event, even lost ones', () => {
    const [short, long] = ['200ms', '2s'].map((time) =>
      watching(['cluster raft-log', 'run 300ms', 'crash n3', `run ${time}`]),
    )
    expect(long!.events()).toEqual(short!.events())
  })
})

test('a blocked two-phase commit shows the crashed coordinator and the participants in doubt', () => {
  const run = watching([
    'cluster two-phase-commit',
    'request client tm begin tx=t1',
    'run 2ms',
    'crash tm',
    'run 300ms',
  ])
  expect(run.events().slice(-3)).toEqual(['rm1, rm2 are in doubt', 'tm crashes', "rm1, rm2 can't reach tm"])
  expect(run.page()[1]).toMatch(/✗ down.*◐ in doubt.*◐ in doubt/)
  expect(run.view().nodes[1]!.values).toContainEqual({
    column: 't1',
    isKey: true,
    text: 'prepared',
    tone: 'warn',
  })
})

test("a lease expires by its holder's clock, although no step marks that moment", () => {
  const expiry = (...more: string[]): number => {
    const run = watching(['cluster leases', ...more, 'request client a get', 'run 5ms', 'crash server'])
    expect(run.page()[1]).toContain('★ holds lease')
    run.frames(60)
    expect(run.page()[1]).toContain('○ lease expired')
    return run.view().events.find(({ says }) => says.includes('lease expires'))!.timeUs
  }
  expect(expiry('clock a rate=1/2')).toBeGreaterThan(1.9 * expiry())
})

test('a card names a timer as one, and does not repeat its name as a role', () => {
  const raft = watching(['cluster raft-log'])
  expect(raft.page()[2]).toContain('election timer')
  expect(raft.page(160, 41)[2]).toMatch(/election in \d+ ms/)
  const five = watching(TWO_LEADERS).page()
  expect([five[2], five[3]]).toEqual([expect.stringContaining('election'), expect.stringContaining('│ in ━')])
  expect(watching(['cluster leases']).page()[1]).not.toContain('server')
})

test('a lost message leaves the view once nothing is pending', () => {
  const run = watching(['cluster leases', 'crash server', 'request client server put value=A', 'run 5ms'])
  expect(run.events().at(-1)).toBe("client can't reach server")
  expect(run.view().lost).toEqual([])
})

test('a hash ring is drawn below the cards', () => {
  const run = watching(['cluster key-placement points=1'])
  expect(run.view().ring?.points.length).toBeGreaterThan(1)
  for (const page of [run.page(), run.page(160, 41)]) {
    expect(page[0]).toContain('╭─ ring ')
    expect(page.join('\n')).toMatch(/Hash ring.*\n.*A n1 +\d+\.\d%/)
  }
})

test('a gossip site carries its keys as records', () => {
  const run = watching(['cluster gossip', 'request client a put key=x value="A B"', 'run 1ms'])
  expect(run.view().nodes[0]!.records).toEqual([
    { key: 'x', value: 'A B', version: { at: expect.any(Number), by: 'a' } },
  ])
})

describe('playback', () => {
  test('a message moves in every frame of its hop', () => {
    const run = watching(['cluster two-phase-commit', 'request client tm begin tx=t1', 'deliver begin'])
    const heads = Array.from({ length: 4 }, () => {
      const row = run.page().find((line) => line.includes('▶'))!
      run.frames(1)
      return row.lastIndexOf('▶')
    })
    expect(heads).toEqual([...new Set(heads)].sort((a, b) => a - b))
  })

  test('timers drain on one scale, so the shortest bar fires first', () => {
    const run = watching(['cluster raft-log'])
    const bars = (): number[] => [...run.page()[3]!.matchAll(/━+/g)].map(([bar]) => bar.length)
    const before = bars()
    run.frames(10)
    expect(bars().every((length, i) => length < before[i]!)).toBe(true)
    run.frames(12)
    expect(run.events()[0]).toBe(`n${before.indexOf(Math.min(...before)) + 1} is candidate in term 1`)
  })
})

describe('requests', () => {
  test.each([
    ['raft-log', 'command'],
    ['two-phase-commit', 'tx'],
    ['leases', 'value'],
    ['raft-kv', 'value'],
    ['or-set', 'element'],
  ])('in %s, all come from one client, and each has a new %s', (protocol, field) => {
    const run = watching([`cluster ${protocol}`])
    for (let i = 0; i < 12; i++) run.act(sendRequest)
    const values = run.session.world.wire.flatMap(({ from, body }) =>
      from === 'client' ? (body[field] ?? []) : [],
    )
    expect(Object.keys(run.session.world.clients)).toEqual(['client'])
    expect(values.length).toBeGreaterThan(1)
    expect(new Set(values).size).toBe(values.length)
  })

  test('go to the leader with the highest term', () => {
    const { current, world } = sessionAfter(TWO_LEADERS)
    expect(sendRequest(current.model, world)).toMatchObject({ to: 'n4', body: { command: 'x6' } })
  })
})

test('a wide character that is half covered leaves its row aligned', () => {
  const canvas = new Canvas(6, 1)
  canvas.put(0, 0, plain('語語語語'))
  canvas.set(1, 0, '│', 'dim')
  expect(canvas.lines().map(lineText)).toEqual([' │語語'])
})

test('every protocol fits its page in ASCII, through requests and faults', () => {
  for (const { name } of Object.values(protocols)) {
    const run = watching([`cluster ${name}`])
    for (const action of [
      sendRequest,
      togglePartition,
      sendRequest,
      toggleNode(1),
      togglePartition,
      toggleNode(1),
    ]) {
      run.act(action)
      run.frames(7, 2)
      for (const [width, height] of [
        [40, 8],
        [60, 15],
        [80, 20],
        [160, 41],
      ] as const) {
        const page = run.page(width, height)
        expect(page.length, name).toBeLessThanOrEqual(height)
        expect(Math.max(...page.map(textWidth)), name).toBeLessThanOrEqual(width)
        expect(asciiText(page.join('')), name).not.toMatch(/[^ -~]|undefined|NaN/)
      }
    }
  }
})
