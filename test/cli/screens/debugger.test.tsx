/** Tests navigation, the board, filters and branches in the debugger. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { answerWalk, sessionWalk, type Walk } from '../../../cli/course/walk.ts'
import { type Option, piecesOf } from '../../../cli/lines/board/pieces.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { Debugger } from '../../../cli/screens/Debugger.tsx'
import { type ChoiceMove, choiceOffers } from '../../../cli/screens/debugger/choiceOffers.ts'
import { sameCanonical } from '../../../src/core/base/canonical.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import { EXERCISE, type FakeCourse, fakeCourse, reportOf } from '../fakes.ts'
import { LOST_COORDINATOR, sessionAfter } from '../lostCoordinator.ts'
import { Mounted } from './mounted.tsx'

function played(lines = LOST_COORDINATOR): Walk {
  return sessionWalk(sessionAfter(lines))!
}

function open(size?: Size, walk = played(), course: FakeCourse = fakeCourse()): Promise<Mounted> {
  const traces = [{ name: 'the original', walk }] as const
  return Mounted.open(<Debugger where={['story']} stories={traces} saveStory={course.saveStory} />, size)
}

const LARGE = { columns: 120, rows: 50 }

test('the board still shows a violation after a recovery, but not before it happened', async () => {
  const screen = await open()
  expect(screen.text).toContain('✗ NonBlocking  rm1 voted on t1 and is in doubt: it cannot decide until a')
  await screen.type('1')
  expect(screen.text).toContain('✗ violated earlier: NonBlocking')
  await screen.type('<home>')
  expect(screen.text).toContain('properties hold in this state')
})

async function downTo(screen: Mounted, caption: string): Promise<void> {
  for (let i = 0; i < 30 && !screen.text.includes(caption); i++) await screen.type('<down>')
  expect(screen.text).toContain(caption)
}

describe('navigation', () => {
  test('opens at the last step and moves with letters and arrow keys', async () => {
    const screen = await open()
    expect(screen.text).toMatch(/step (\d+) of \1/)
    await screen.type('<home>')
    expect(screen.text).toContain('─── before the first step ─')
    await screen.type('l<right>')
    expect(screen.text).toContain('─── after step 2: tm receives “begin t1”')
    await screen.type('<left><left><left>')
    expect(screen.text).toContain('step 0 of')
  })

  test("a selected card shows its node's memory and disk, and Esc drops the selection", async () => {
    const screen = await open()
    await screen.type('<home>lll')
    await downTo(screen, 'Moves of rm1')
    expect(screen.text).toMatch(/t1 prepared.*disk · .*Moves of rm1/s)
    await screen.type('<esc>')
    expect(screen.text).toContain('─── after step 3: rm1 receives “prepare t1” from tm')
  })

  test('the timeline stays beside the board in a wide terminal, and t shows it in any other', async () => {
    expect((await open(LARGE)).lines[2]).toMatch(/╭─ rm2 .* client +tm +rm1 +rm2/)
    const screen = await open()
    await screen.type('t')
    expect(screen.text).toMatch(/client +tm +rm1 +rm2.*✗ NonBlocking/s)
    await screen.type('<esc>')
    expect(screen.text).toContain('╭─ rm2')
  })

  test('the cards slide with the selection if they do not all fit', async () => {
    const screen = await open({ columns: 40, rows: 20 }, played(['cluster raft-election n1 n2 n3 n4 n5']))
    expect(screen.text).toMatch(/ n1 .* n3 .*Tab: 2 more nodes/s)
    await screen.type('<shift-tab>')
    expect(screen.lines[2]).toMatch(/ n3 .* n4 .* n5 /)
  })

  test('z shows the timeline alone, then the state alone with clients and clocks', async () => {
    const screen = await open(LARGE)
    await screen.type('zz')
    expect(screen.text).toContain('every clock shows 2 ms, which is true')
    expect(screen.text).toMatch(/client +tm +no response yet +begin/)
  })

  test('jumps between faults, between the events of one node, and to the violation', async () => {
    const screen = await open()
    await screen.type('<home>?/next fault<enter>')
    expect(screen.text).toContain('after step 4: tm crashes')
    await screen.type('?/next fault<enter>')
    expect(screen.text).toContain("“vote yes on t1” from rm1 can't reach tm")
    await screen.type('XX')
    expect(screen.text).toContain('No fault comes before this step.')
    await screen.type('<left>n')
    expect(screen.text).toContain('Nothing happens at rm1 after this step.')
    await screen.type('lN')
    expect(screen.text).toContain('after step 2: tm receives “begin t1”')
    await screen.type('Gv')
    expect(screen.text).toContain('NonBlocking is violated here.')
    expect(screen.text).toContain('step 4 of 7')
  })

  test('reports when a trace has no violation', { tags: 'sample' }, async () => {
    const screen = await open(undefined, played(LOST_COORDINATOR.slice(0, 4)))
    await screen.type('v')
    expect(screen.text).toContain('No property is violated at the end of this trace.')
  })
})

describe('in 80 columns and 24 rows', () => {
  test('the last step offers the key that works there', async () => {
    const screen = await open()
    expect(screen.lines.at(-1)).toContain('[←] step back')
    await screen.type('<right>')
    expect(screen.text).toContain('This is the last step.')
    await screen.type('<left>')
    expect(screen.lines.at(-1)).toContain('[←→] step')
  })
})

test("the timeline's times are rounded", { tags: 'sample' }, async () => {
  const screen = await open(undefined, played(['cluster raft-election', 'run 200ms']))
  await screen.type('t')
  expect(screen.text).toMatch(/^\W*190 ms /m)
  expect(screen.text).not.toMatch(/^\W*\d+\.\d+ ms /m)
})

describe('filters', () => {
  test('the faults-only filter collapses other steps and skips them when stepping', async () => {
    const screen = await open()
    await screen.type('tF')
    expect(screen.lines[0]).toContain('faults only')
    expect(screen.text).toContain('· 3 steps')
    expect(screen.text).not.toContain('begin t1')
    await screen.type('<home><left>l')
    expect(screen.text).toContain('after step 4')
    await screen.type('F')
    expect(screen.text).toContain('begin t1')
  })

  test('the filter screen hides nodes and message types', async () => {
    const screen = await open()
    await screen.type('tf')
    expect(screen.text).toContain('[x] rm2')
    await screen.type('jjj ')
    expect(screen.text).toContain('[ ] rm2')
    await screen.type('jj <esc>')
    expect(screen.lines[0]).toContain('without rm2 prepare')
    expect(screen.text).not.toContain('prepare t1──')
    await screen.type('fa<esc>')
    expect(screen.text).toContain('prepare t1──')
  })

  test('zooming in shows writes and sends, and zooming out shows only external events', async () => {
    const screen = await open(LARGE)
    await screen.type('t+')
    expect(screen.text).toContain('■ syncs its disk')
    expect(screen.text).toContain('» sends prepare t1 to rm1, rm2')
    await screen.type('--')
    expect(screen.lines[0]).toContain('overview')
    expect(screen.text).not.toContain('─prepare t1')
  })
})

describe('branches', () => {
  test('acting on the selection branches, and O returns to the original', async () => {
    const screen = await open()
    await screen.type('<home>llll<down>x')
    expect(screen.text).toMatch(/branch 1, from step 4.*step 5 of 5.*tm restarts/s)
    await downTo(screen, 'Fire the “inquire t1” timer of rm1')
    await screen.type('<enter>')
    expect(screen.text).toContain('step 6 of 6')
    await screen.type('o')
    expect(screen.text).toContain('branch 1, from step 4, 6 steps (here)')
    await screen.type('<esc>O')
    expect(screen.text).toContain('step 4 of 7')
    await screen.type('o<down><enter>')
    expect(screen.text).toContain('step 6 of 6')
  })

  test('x resumes a paused node, as its label says, and the menu can still crash it', async () => {
    const screen = await open(undefined, played([LOST_COORDINATOR[0]!, 'pause tm']))
    await downTo(screen, 'Moves of tm')
    expect(screen.lines.at(-1)).toContain('x resume')
    await screen.type('x')
    expect(screen.text).toContain('tm resumes')
    await screen.type('<left>?/Crash tm<enter>')
    expect(screen.text).toContain('tm crashes')
  })

  test('a branch can be saved as a replayable file, and its token can be copied', async () => {
    const course = fakeCourse()
    const screen = await open(undefined, played(), course)
    await screen.type('<home>llll<down>x')
    await screen.type('safter-restart<enter>')
    expect(screen.text).toContain('Saved: after-restart')
    const file = JSON.parse(course.stories.get('after-restart')!)
    expect(file).toMatchObject({ program: 'two-phase-commit', trace: { length: 5 } })
    await screen.type('o')
    expect(screen.text).toContain('after-restart, 5 steps (here)')
    await screen.type('<esc>y')
    const again = newSession()
    again.execute(`replay ${screen.copied}`)
    expect(again.current.moments).toHaveLength(5)
    await screen.type('<esc><left>Y')
    again.execute(`replay ${screen.copied}`)
    expect(again.current.moments).toHaveLength(4)
  })

  test.each([
    [LOST_COORDINATOR.slice(0, 3)],
    [LOST_COORDINATOR],
    [
      [
        'cluster raft-log disk=prefix rule.forceLog=never',
        'run 300ms',
        'request ann leader submit command=x',
        'run 1ms',
      ],
    ],
    [
      [
        'cluster pbft',
        'byzantine r0',
        'request ann r0 submit command=A',
        'step',
        'pause r1',
        'partition r2 | r0 r1 r3',
      ],
    ],
    [['cluster gossip']],
  ])('every possible step is a move on the board, after %j', async (lines) => {
    const walk = played(lines)
    const at = walk.steps.length
    const choices = await walk.nextAt(at)
    const nodes = walk.nodes.map((name) => ({ name, side: 0 }))
    const choicesIn = (option: Option<ChoiceMove> | null): Choice[] =>
      option === null ? [] : 'options' in option ? option.options.flatMap(choicesIn) : [option.choice]
    const pieces = piecesOf(nodes, choiceOffers(walk, at, choices), true)
    const offered = pieces.flatMap(({ main, breaks, more }) => [main, breaks, ...more].flatMap(choicesIn))
    expect(choices.filter((choice) => !offered.some((one) => sameCanonical(one, choice)))).toEqual([])
  })

  test('Tab chooses among the disks that a crash within a handler can leave', async () => {
    const lines = ['cluster deposit shop bank disk=prefix', 'request ann shop pay id=o1', 'deliver pay']
    const screen = await open(undefined, played(lines))
    await screen.type('<up>?<enter><down>')
    expect(screen.text).toMatch(/✓ appends .*✗ the power fails here.*Left on its disk \(1 of 3\)/s)
    await screen.type('<tab><tab>')
    expect(screen.text).toContain('(3 of 3)')
    await screen.type('<enter>y')
    const { choice } = sessionAfter([`replay ${screen.copied}`]).current.moments.at(-1)!
    expect(choice).toMatchObject({ kind: 'deliver', crash: { after: 1, disk: 2 } })
  })

  test('the trace of an answer branches by replaying through its session', async () => {
    const session = fakeCourse().openExercise(EXERCISE)
    const { token } = reportOf(false).checks.find(({ trace }) => trace !== null)!.trace!
    const replayed = await session.replayTrace(token)
    if (replayed.kind === 'problem') throw new Error(replayed.problem.message)
    const screen = await open(
      undefined,
      answerWalk(replayed.walked, token, (next) => session.replayTrace(next)),
    )
    await screen.type('<left><up>')
    await screen.sees('Deliver “prepare” from tm to rm2')
    await screen.type('<enter>')
    await screen.sees('branch 1, from step 3')
    await screen.type('<esc>')
    expect(screen.text).toContain('after step 4: rm2 receives prepare')
  })
})

test.each([
  [40, 20],
  [40, 10],
  [80, 24],
  [120, 40],
])('in %i columns and %i rows no line is too long', async (columns, rows) => {
  const screen = await open({ columns, rows })
  for (const keys of [
    '',
    'glll',
    '<up>',
    '?<enter>',
    '<esc>+z',
    'z',
    'z',
    'zF',
    '?',
    '<esc>f',
    '<esc>s',
    '<esc><tab><enter>',
  ]) {
    await screen.type(keys)
    expect(screen.lines, keys).toHaveLength(rows)
    for (const line of screen.lines) expect(line.length, line).toBeLessThanOrEqual(columns)
  }
})
