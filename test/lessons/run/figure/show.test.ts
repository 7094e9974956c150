/** Tests `# Show:`: what a figure keeps, its table of variables in each medium, and the errors in its items. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { pictureLines } from '../../../../cli/lines/figure/pictureLines.ts'
import { lineText } from '../../../../src/core/base/views/view.ts'
import { variableRows } from '../../../../src/core/draw/shown/variableRows.ts'
import { viewText } from '../../../../src/core/draw/text.ts'
import { textWidth } from '../../../../src/core/draw/wrap.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { figureTexts } from '../../../../src/lessons/format/figure/figureSpec.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { figureIssues } from '../../../../src/lessons/run/figure/auditFigures.ts'
import { stepSentence } from '../../../../src/lessons/run/figure/figureWords.ts'
import { withShownNames } from '../../../../src/lessons/run/figure/shownNames.ts'
import { shownValues } from '../../../../src/lessons/run/figure/shownOutput.ts'
import { LessonRun } from '../../../../src/lessons/run/lessonRun.ts'
import { partsWithPicture } from '../../../../src/teaching/export/exportInput.ts'
import { describeRun } from '../../../../src/teaching/figure/describeRun.ts'
import { pictureHtml } from '../../../../src/teaching/figure/runHtml.ts'

const INPUT = { protocols, alternatives, commands }
const VOTE = [
  'cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never',
  ...['request client tm begin tx=t1', 'deliver begin', 'deliver prepare rm1', 'crash rm1', 'restart rm1'],
]
const FORCED = [VOTE[0].replace(' rule.forceVote=never', ''), ...VOTE.slice(1)]
const ZAB = [
  ...['cluster zab', 'fire n1 election', 'deliver all', 'partition n1 | n2 n3'],
  ...['request ann n1 submit command=X', 'deliver submit', 'drop propose n2', 'drop propose n3', 'heal'],
  ...['fire n2 election', 'deliver newEpoch n3', 'deliver ackEpoch n2', 'drop newEpoch n1'],
  '#: n1 follows n2.',
  ...['deliver newLeader n1', 'show log'],
]

/** The comment is on line 7 of the file, unless other cells come `before`. */
function played(show: string, lines: string[], before = '') {
  const block = ['```scenario id=c', show && `# Show: ${show}`, ...lines, '```'].join('\n')
  const lesson = parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\n${before}${block}\n`)
  const state = new LessonRun(lesson, INPUT).run('c')
  const { cell, figure, problem } = state
  expect(problem).toBeNull()
  return {
    ...{ state, cell, figure },
    said: figure.steps.slice(1).map((_, i) => stepSentence(cell, figure, i + 1)),
    table: (step: number, width = 78) => pictureLines(figure, step, width, null).map(lineText),
    issues: () => figureIssues(lesson, state, INPUT),
  }
}

describe('the table of variables', () => {
  test('marks a change, and names a discarded entry', () => {
    expect(played('current as epoch, log as history', ZAB).table(1).slice(0, 4)).toEqual([
      '    epoch  history',
      'n1  1 → 2  X discarded',
      'n2  2      empty',
      'n3  1      empty',
    ])
  })

  test('shows a variable only at the nodes that it names', () => {
    expect(played('current@n2', ZAB).figure.scenes[0].nodes.map(({ name }) => name)).toEqual(['n2'])
    expect(played('current@n9', ZAB).issues()[0].message).toContain('n9')
  })

  test('has no row for a node that has none of the variables', () => {
    const { figure } = played('x.status', [
      'cluster shard-handoff ann ctl s1 s2',
      '#: Time passes.',
      'run 5ms',
    ])
    expect(figure.scenes[0].nodes.map(({ name }) => name)).toEqual(['s1', 's2'])
  })

  test("doesn't call an entry discarded that only gets a new term", () => {
    const scene = played('log', ZAB).figure.scenes[0]
    const nodes = scene.nodes.map((node) => ({
      ...node,
      log: node.log!.map((entry) => ({ ...entry!, term: 9 })),
    }))
    expect(variableRows({ ...scene, nodes }, scene)[0]).toMatchObject({ discarded: [], isChanged: true })
  })

  test("knows a variable by its name on the lesson's card", () => {
    const card = [
      '```algorithm id=card protocol=zab',
      '# Title: Zab',
      'State',
      '  currentEpoch: its last epoch | state current',
      'On a ping | on.ping',
      '  reply | send',
      '```',
      '',
    ]
    const { table } = played('currentEpoch', ZAB, card.join('\n'))
    expect(table(1).slice(0, 2)).toEqual(['    currentEpoch', 'n1  1 → 2'])
  })

  test('shows only what is synced of a disk, and nothing in the memory of a crashed node', () => {
    const rowAfterCrash = (lines: string[], step: number) => played('t1, disk.phase', lines).table(step)[2]
    expect(rowAfterCrash(VOTE, 2)).toMatch(/^rm1 +working → prepared +\(empty\)$/)
    expect(rowAfterCrash(FORCED, 2)).toMatch(/^rm1 +working → prepared +\(empty\) → prepared$/)
    expect(rowAfterCrash(FORCED, 3)).toMatch(/^rm1 +✗ down +prepared → – +prepared$/)
  })

  test('shows a received message for one step', () => {
    const { table } = played('got prepare as request', VOTE)
    expect([table(1)[1], table(2)[1]]).toEqual(['rm1          prepare', 'rm1  ✗ down'])
  })

  test('keeps the messages in flight instead of the timeline on a short screen', () => {
    const { figure } = played('t1, send prepare vote', ['# Draw: cards', ...VOTE, 'deliver all'])
    const lines = pictureLines(figure, 1, 78, 6).map(lineText)
    expect(lines).toHaveLength(5)
    expect(lines[4]).toBe('in flight  tm→rm1 prepare  tm→rm2 prepare')
  })

  test('wraps values that are too wide, and loses none', () => {
    const lines = played('role, synced, history, acked, reports, log', ZAB).table(1, 60)
    expect(Math.max(...lines.map(textWidth))).toBeLessThanOrEqual(60)
    expect(lines.join('\n')).toContain('discarded')
  })

  test('reaches pages, speech and the exports that cannot play', () => {
    const { cell, figure, state } = played('current as <epoch>, log', ZAB)
    const html = pictureHtml(describeRun(cell, figure, { title: '' }), 1)
    expect(html).toContain('<span>&lt;epoch&gt;</span>')
    expect(html).toContain('1 → <mark>2</mark>')
    expect(shownValues(cell, figure).join('\n')).toMatch(
      /<epoch> at n1: 1, then 2 \(step 1\).*log at n1: X, then empty \(step 1\)/s,
    )
    expect(partsWithPicture(state).map((view) => viewText(view))).toEqual([
      expect.stringMatching(/^1 +n1 +1 → 2 +X discarded$/m),
    ])
  })
})

test('everything else leaves the scenes, the narration and the timeline, but not the output', () => {
  const lines = [...FORCED, 'run 300ms', 'show timeline']
  const { figure, said, state } = played('disk.phase as on disk, send prepare', lines)
  expect(said.slice(0, 4)).toEqual([
    'tm sends “prepare” to rm1 and rm2.',
    'rm1 receives “prepare” from tm, is now in doubt, and sets “on disk” to “prepared”.',
    'rm1 crashes.',
    'rm1 restarts and is now in doubt.',
  ])
  expect(said.join(' ')).not.toMatch(/timer|client|yes/)
  expect(figure.scenes.flatMap(({ clients }) => clients)).toEqual([])
  expect(new Set(figure.scenes.flatMap(({ messages }) => messages.map(({ label }) => label)))).toEqual(
    new Set(['prepare']),
  )
  expect(figure.timeline.lanes).toEqual(['tm', 'rm1', 'rm2'])
  expect(figure.timeline.rows.map(({ what }) => what.text)).toEqual([
    'prepare',
    'crash',
    'restart',
    'prepare',
  ])
  expect(figure.timeline.rows.slice(0, 3).map(({ label }) => label)).toEqual(['2', '3', '4'])
  expect(state.output).toEqual(played('', lines).state.output)
})

test('only the names after "as" are translated', () => {
  const { cell, figure } = played('t1, disk.phase as on disk', FORCED)
  expect(figureTexts(cell)).toEqual(['on disk'])
  const chinese = { ...cell, figureSays: { 'on disk': '磁盘上', t1: '错', prepared: '错' } }
  const [head, , row] = pictureLines(withShownNames(chinese, figure), 2, 78, null).map(lineText)
  expect(head).toMatch(/t1 +磁盘上$/)
  expect(row).toContain('(empty) → prepared')
  expect(stepSentence(chinese, figure, 2)).toContain('sets “磁盘上” to “prepared”')
})

test.each([
  ['curent', 'unknown item, "curent"', /current, .*disk\.promised.*log, status/],
  ['log, got propse', 'unknown message type, "propse"', /newEpoch, .*propose/],
  ['disk.nope', 'unknown item, "disk.nope"', /disk\.current/],
  ['log as', 'has no name after "as"', /ITEM as NAME/],
  ['log, role as log', 'has the same name', /rename/],
  ['send ack commit as acks', 'several types', /for each/],
])('"%s" is reported at its line, by audit and in the figure', (show, message, remedy) => {
  const { issues, figure } = played(show, ZAB)
  expect(issues()).toMatchObject([
    {
      line: 7,
      message: expect.stringContaining(message),
      remedy: expect.stringMatching(remedy),
    },
  ])
  expect(viewText(figure.views[0], { width: 1000 })).toMatch(new RegExp(`^line 7: .*${message}`))
})

test('a comment that names no item at all leaves the figure as it was', () => {
  expect(played('how a leader takes over', ZAB).figure.scenes).toEqual(played('', ZAB).figure.scenes)
})
