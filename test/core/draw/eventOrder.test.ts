/** Tests that diagrams and timelines draw events in their real order, or say that they don't. */
import { describe, expect, test } from 'vitest'
import { randomStream } from '../../../src/core/base/random.ts'
import { withoutMarkings } from '../../../src/core/base/text/localizableText.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { recordSpaceTime } from '../../../src/core/draw/spaceTime/recordSpaceTime.ts'
import { timelineFrame } from '../../../src/core/draw/spaceTime/text/laneFrame.ts'
import { paintDiagram } from '../../../src/core/draw/spaceTime/text/paintDiagram.ts'
import { drawTimeline } from '../../../src/core/draw/spaceTime/text/timelineLines.ts'
import { bareDiagram } from '../../../src/core/draw/spaceTime/timelineDiagram.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { timelineOf } from '../../../src/core/draw/timeline/timeline.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { apply } from '../../../src/core/world/apply.ts'
import { clusterIn } from '../../../src/core/world/clusterDetails.ts'
import { possibleMoves } from '../../../src/core/world/possibleMoves.ts'
import { svgFlaws, textFlaws } from './timeFlaws.ts'

function played(...lines: readonly string[]): Session {
  const session = new Session({ protocols, alternatives, commands })
  for (const line of lines) session.execute(line)
  return session
}

const BEGIN = ['cluster two-phase-commit tm rm1 rm2', 'request ann tm begin tx=t1', 'deliver begin']

describe('a vote that arrives after its sender has crashed', () => {
  const session = played(...BEGIN, 'deliver prepare rm1', 'deliver prepare rm2', 'crash rm1', 'deliver vote')
  const view = session.timelineView()

  test('leaves before the crash in a diagram', () => {
    expect(`\n${viewText(view, { width: 80, spaceTime: true })}`).toMatchInlineSnapshot(`
      "
                ann              tm               rm1              rm2
        1 ms    ●──begin t1─────▶│                │                │
        2 ms    │                ●──prepare t1───▶┼───────────────▶│
                │               vote yes on t1 ╭──●                │
                │                │             ┆  ✗ crash          │
        3 ms    │ vote yes on t1 │◀────────────╯                   │"
    `)
  })

  test('is the only message that a timeline puts on a rail, or else marks as sent earlier', () => {
    expect(viewText(view)).toMatchInlineSnapshot(`
      "          ann              tm               rm1              rm2
        1 ms    ●──begin t1─────▶│                │                │
        2 ms    │                ●──prepare t1───▶│                │
                │                │             ╭──● vote yes on t1 │
        2 ms    │                ●──prepare t1─┆──┼───────────────▶│
        2 ms    │                │             ┆  ✗ crash          │
        3 ms    │ vote yes on t1 │◀────────────╯                   │"
    `)
    const { lines } = drawTimeline(view, 80, { hasRails: false })
    const marked = lines.map(({ line }) => lineText(line)).filter((line) => line.includes('sent earlier'))
    expect(marked).toEqual([expect.stringMatching(/◀.*vote yes on t1 \(sent earlier\)/)])
  })

  test('has one row once JSON has lost when it was sent', () => {
    expect(JSON.stringify(withoutMarkings(view))).not.toContain('stepsInFlight')
    expect(viewText(withoutMarkings(view))).toMatch(/crash.*\n.*◀.*vote yes on t1─*● +│$/)
  })

  test('has the same origin in a timeline that is built in two parts', () => {
    const { model, moments } = session.current
    const { rows } = timelineOf(model, moments.slice(-1), { labels: 'time', earlier: moments.slice(0, -1) })
    expect(rows[0].stepsInFlight).toBe(3)
  })

  test('breaks the rules if its arrow is placed where it arrives', () => {
    const flat = bareDiagram(withoutMarkings(view))
    const frame = timelineFrame(view, 80)
    const rows = paintDiagram(flat, [], frame)
    Object.assign(flat.arrows.at(-1), { sent: bareDiagram(view).arrows.at(-1).sent })
    expect(textFlaws(rows, frame, [])).toContainEqual(
      expect.stringMatching(/^Order: crash on "rm1".* above sending/),
    )
  })
})

test('a duplicate leaves the event that sent the original', () => {
  const session = played(...BEGIN, 'dup prepare rm1', 'deliver prepare rm1', 'deliver prepare rm1')
  const [begin, ...prepares] = bareDiagram(session.timelineView()).arrows
  expect(prepares.map(({ sent }) => sent)).toEqual([begin.ended, begin.ended])
})

test.each([
  ['two-phase commit', BEGIN],
  ['Paxos', ['cluster paxos', 'fire p1 attempt', 'fire p2 attempt']],
  ['Raft', ['cluster raft-log', 'fire n1 election']],
  ['PBFT', ['cluster pbft', 'request ann r0 submit command=A', 'request bob r0 submit command=B']],
])('random runs of %s with faults keep the four rules', { tags: 'full' }, (_, setup) => {
  for (let seed = 0; seed < 25; seed++) {
    const random = randomStream(seed, 'diagram')
    const session = played(...setup)
    const { model, moments } = session.current
    for (let i = 0; i < 30; i++) {
      const all = possibleMoves(clusterIn(model, session.world)).map(({ choice }) => choice)
      const usual = all.filter(({ kind }) => kind === (i % 8 === 0 ? 'fire' : 'deliver'))
      const choices = usual.length > 0 && random.chance(0.75) ? usual : all
      const applied = apply(model, session.world, random.choose(choices))
      if (applied.kind === 'applied') session.batch(() => session.push(applied.world, applied.moment))
    }
    const ends = [0, ...moments.flatMap((_, i) => (random.chance(0.15) ? i + 1 : [])), moments.length]
    const recorded = recordSpaceTime(session.current, { from: 0, to: moments.length, isTimed: true })
    expect(recorded.arrows.length).toBeGreaterThan(0)
    for (const diagram of [recorded, bareDiagram(session.timelineView())]) {
      const frame = timelineFrame({ kind: 'timeline', lanes: diagram.lanes, rows: [] }, 80)
      const inText = (['arrival', 'sending'] as const).flatMap((step) =>
        textFlaws(paintDiagram(diagram, ends, frame, step), frame, ends, diagram.arrows),
      )
      expect([...inText, ...svgFlaws(diagram, 640, ends)], `seed ${seed}`).toEqual([])
    }
  }
})
