/** Tests what all kinds of picture share in both front ends: their marks, their fixed layout, and no view of the future. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newLessonRun } from '../../../../cli/course/kernels/newSession.ts'
import { describeFigure } from '../../../../cli/lines/figure/describeFigure.ts'
import { pictureLines } from '../../../../cli/lines/figure/pictureLines.ts'
import { printedLines } from '../../../../cli/lines/lesson/figureCell.ts'
import { lineText } from '../../../../src/core/base/views/view.ts'
import { paintDrawing } from '../../../../src/core/draw/declared/paintDrawing.ts'
import { parseDrawing } from '../../../../src/core/draw/declared/parseDrawing.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { describeRun } from '../../../../src/teaching/figure/describeRun.ts'
import { pictureHtml } from '../../../../src/teaching/figure/runHtml.ts'
import { drawingHtml } from '../../../../src/teaching/html/figure/drawingHtml.ts'

function played(...lines: string[]) {
  const lesson = parseLesson(
    '07-t.md',
    ['---', 'title: T', 'unit: U', '---', '```scenario id=c', ...lines, '```'].join('\n'),
  )
  const { cell, figure, problem } = newLessonRun(lesson).run('c')
  expect(problem).toBeNull()
  const textOf = (rows): string => rows.map(lineText).join('\n')
  return {
    texts: figure.steps.map((_, step) => textOf(pictureLines(figure, step, 100, null))),
    figure,
    html: pictureHtml(describeRun(cell, figure, { title: '' }), figure.steps.length - 1),
    plain: textOf(printedLines(describeFigure(lesson, cell)!, figure, 100, true).lines),
  }
}

const FORGOTTEN_VOTE = [
  ...['cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never', 'request client tm begin tx=t1'],
  ...[
    '#!: All vote.',
    'deliver begin',
    'deliver prepare rm1',
    'deliver prepare rm2',
    'deliver vote from rm1',
    'deliver vote from rm2',
  ],
  ...['#: Two crash.', 'crash rm1', 'crash rm2', '#: One restarts.', 'restart rm1', 'check AC1'],
]
const SKEW = [
  'cluster percolator ann carl oracle row1 row2 job=go-home',
  '#: They read.',
  'run 4ms',
  '#: They commit.',
  'run 24ms',
]
const PAUSE = [
  'cluster lock-store rule.accepts=always',
  '#: Ann pauses.',
  'run 3ms',
  'pause ann',
  '#: She writes.',
  'run 45ms',
  'resume ann',
  'run 200ms',
]

describe.each([
  ['a diagram', ['# Draw: down', ...FORGOTTEN_VOTE], /✗ crash/, /sd-crash/],
  ['a table', ['# Show: t1', ...FORGOTTEN_VOTE], /rm2 +✗ down/, /mark-down/],
  ['tiles', ['# Draw: cards', ...FORGOTTEN_VOTE], /✗ .*down/, /st-down/],
  ['a grid', [...SKEW, 'crash row1', 'show idea', 'check Serializable'], /row1.*✗ down/, /mark-down/],
  ['lanes', [...PAUSE, 'crash bob', 'run 50ms', 'show spans', 'check NoLostUpdate'], /✗ down/, /lanes-down/],
])('%s', (_, lines, downText, downHtml) => {
  test('marks a node that is down, and the violation, once they have happened', () => {
    const { texts, html } = played(...lines)
    expect(texts.at(-1)).toMatch(downText)
    expect(texts.at(-1).match(/\[!] violation/g)).toHaveLength(1)
    expect(texts[1]).not.toMatch(/✗|\[!]/)
    expect(html).toMatch(downHtml)
    expect(html).toMatch(/violation<\//)
  })

  test('in plain text, is drawn to its last step, and states its violation once', () => {
    const { plain } = played(...lines)
    expect(plain).toContain('[!] violation')
    expect(plain.match(/Violated|violates/g)).toHaveLength(1)
  })
})

test('the violation is on the row of the node whose event caused it', () => {
  expect(played('# Show: t1', ...FORGOTTEN_VOTE).texts.at(-1)).toMatch(
    /^rm1 .*abort ↻ restarted \[!] violation$/m,
  )
})

test('votes name a node that is down, and keep their columns', () => {
  const { texts } = played('cluster paxos', '#: A crash.', 'crash a3', '#: A ballot.', 'run 1s', 'show votes')
  expect(texts.at(-1)).toContain('a3 ✗ down')
  expect(new Set(texts.map((text) => text.split('\n')[0])).size).toBe(1)
})

test('a grid has the columns of its whole run from the start', () => {
  const { texts } = played(...SKEW, 'show idea')
  expect([...new Set(texts.map((text) => text.split('\n')[0]))]).toEqual([
    expect.stringMatching(/6 +7 +8 +9 +10/),
  ])
})

test('lanes hide what happens later', () => {
  const { texts } = played(...PAUSE, 'show spans')
  expect(texts.map((text) => text.includes('token 2'))).toEqual([false, false, true])
})

test('lanes show a request in its own step, and its response only once that has arrived', () => {
  const { texts } = played(
    'cluster two-phase-commit',
    '#: Nothing.',
    'run 5ms',
    '#: A request.',
    'request ann tm begin',
    'run 1ms',
    '#: The end.',
    'run 20ms',
    'show spans',
  )
  expect(texts.map((text) => /begin(: reply committed)?/.exec(text)?.[0])).toEqual([
    undefined,
    undefined,
    'begin',
    'begin: reply committed',
  ])
})

test('the lanes of a search cover its counterexample', () => {
  const { texts } = played(...FORGOTTEN_VOTE.slice(0, 2), 'explore AC1 crashes=1 show=spans')
  expect(texts.at(-1)).toContain('✗ down')
})

test('a node that its protocol declares stopped is down', () => {
  const { texts } = played('# Show: alive', 'cluster swim s1 s2 s3', 'request ops s1 stop', 'run 5ms')
  expect(texts.at(-1)).toMatch(/s1 +✗ down/)
})

test("a message's name can quote its fields, and other braces stay", () => {
  const { texts } = played('# Show: send prepare as prepare {tx} {a}', ...FORGOTTEN_VOTE)
  expect(texts[1]).toContain('prepare t1 {a}')
})

test('a declared drawing has the same mark for down, and a title on its axis', () => {
  const drawing = parseDrawing({
    lang: 'lanes id=a',
    text: '# Figure: F\n# Axis title: offset\na: 0-3 up | 3-6 dead {down}',
  })!
  expect(paintDrawing(drawing, 60).map(lineText).join()).toMatch(/╌ ✗ dead ╌.*offset →/)
  expect(drawingHtml(drawing)).toMatch(/lanes-down.*✕ dead.*offset →/)
})

describe('the cause of a violation', () => {
  const TWO_VOTES = [
    'cluster raft-election n1 n2 n3 rule.isFree=always',
    ...['#: A restart.', 'crash n2', 'restart n2'],
    ...['#: n1 wins.', 'fire n1 election', 'deliver RequestVote n2', 'deliver RequestVoteResult n1'],
    ...['#: n3 wins.', 'fire n3 election', 'deliver RequestVote n2', 'deliver RequestVoteResult n3'],
    'check ElectionSafety',
  ]

  test('a table recalls an earlier restart', () => {
    const { texts } = played('# Show: votedFor', ...TWO_VOTES)
    expect(texts.map((text) => text.includes('restarted'))).toEqual([false, true, false, true])
  })

  test('a short diagram keeps the crash, and marks what it omits', () => {
    const { figure } = played('# Draw: down', ...TWO_VOTES)
    const rows = pictureLines(figure, figure.rest, 78, 7).map(lineText)
    expect(rows).toHaveLength(7)
    expect(rows.join()).toMatch(/✗ crash.*⋮.*\[!] violation/)
  })

  test('"# Draw:" chooses a picture that the protocol has', () => {
    expect(played('# Draw: votes', ...TWO_VOTES).texts.at(-1)).toContain('in both quorums')
    expect(played('# Draw: spans', ...TWO_VOTES).figure.picture).toBe('lanes')
    for (const shape of ['votes', 'idea'])
      expect(played(`# Draw: ${shape}`, 'cluster heartbeats', 'run 1ms').figure.picture).toBe('stage')
  })

  test('a diagram can show that a timer is not set again', () => {
    const run = ['cluster gossip a b way=push rule.again=never', '#: A round.', 'fire a gossip']
    const { texts } = played('# Show: timers@a', '# Draw: down', ...run)
    expect(texts.at(-1)).toMatch(/timers: gossip.*timer fires.*timers: \(empty\)/s)
  })

  test.each([
    ['nodes=3 points=1 rule.next=no-wrap', /\? +443 keys/],
    ['copies=2 rule.copies=next-points', /n3 ×2 107 keys/],
  ])('a ring with %s has a row for the keys that it fails', (settings, row) => {
    const run = [`cluster key-placement ring ${settings}`, 'request ann ring leave node=n3', 'deliver all']
    expect(played('# Draw: idea', ...run).texts.at(-1)).toMatch(row)
  })

  test('a crowded diagram omits idle lanes, unless they are named', () => {
    const run = ['cluster percolator', '#: A prewrite.', 'run 12ms']
    const lanesOf = (draw: string) => played('# Show: send prewrite', draw, ...run).figure.spaceTime.lanes
    expect(lanesOf('# Draw: down')).not.toContain('oracle')
    expect(lanesOf('# Draw: down, lanes oracle')).toContain('oracle')
  })

  test.each([
    ['ok', /committed.*read x=1/s],
    ['fail', /read x=1.*aborted/s],
  ])('a read follows the commit of its value, unless it is dirty: %s', (outcome, order) => {
    const lines = ['', 't1 txn write x=1', 't2 txn write y=1 read x=1', `t1 ${outcome}`, 't2 ok'].map(
      (line) => `history ${line}`,
    )
    const text = [...lines, 'judge ReadCommitted'].join('\n')
    const lesson = parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\`\`\`scenario id=c\n${text}\n\`\`\``)
    const [{ rows }] = newLessonRun(lesson).run('c').figure.views
    expect(rows.map(({ what }) => what.text).join()).toMatch(order)
  })
})
