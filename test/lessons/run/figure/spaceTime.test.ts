/** Tests space-time diagrams: what they record, which figures get one, and how each medium draws them. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { pictureLines } from '../../../../cli/lines/figure/pictureLines.ts'
import { lineText, type TimelineView } from '../../../../src/core/base/views/view.ts'
import { boundsOf, overlaps } from '../../../../src/core/draw/spaceTime/layout/geometry.ts'
import { layOutAcross } from '../../../../src/core/draw/spaceTime/layout/layOutAcross.ts'
import { layOutDown } from '../../../../src/core/draw/spaceTime/layout/layOutDown.ts'
import { arrowText, noteText } from '../../../../src/core/draw/spaceTime/spaceTimeWords.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { figureTexts } from '../../../../src/lessons/format/figure/figureSpec.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { figureIssues } from '../../../../src/lessons/run/figure/auditFigures.ts'
import { LessonRun } from '../../../../src/lessons/run/lessonRun.ts'
import { describeRun } from '../../../../src/teaching/figure/describeRun.ts'
import { pictureHtml, pictureWords } from '../../../../src/teaching/figure/runHtml.ts'
import { viewHtml } from '../../../../src/teaching/html/viewHtml.ts'

const INPUT = { protocols, alternatives, commands }
const BEGIN = ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1', 'deliver begin']
const FAULTS = [
  ...[...BEGIN, 'dup prepare rm1', 'deliver prepare rm1', 'drop vote', 'fire tm votes'],
  ...['deliver decision rm2', 'deliver prepare rm2', 'deliver prepare rm1', 'crash rm1'],
]
const PBFT = [
  '# Show: committed as executed',
  '# Draw: across, prePrepare as pre-prepare, prepare commit as voting',
  ...['cluster pbft', 'crash r3', 'request ann r0 submit command=A', 'run 30ms'],
]

/** The cell's first line is line 7 of the file. */
function played(...lines: string[]) {
  const block = ['```scenario id=c', ...lines, '```'].join('\n')
  const lesson = parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\n${block}\n`)
  const state = new LessonRun(lesson, INPUT).run('c')
  const { cell, figure, problem } = state
  expect(problem).toBeNull()
  const last = figure.steps.length - 1
  return {
    cell,
    figure,
    last,
    diagram: figure.spaceTime,
    run: describeRun(cell, figure, { title: '' }),
    text: (height: number | 'whole') => pictureLines(figure, last, 76, height).map(lineText),
    issues: () => figureIssues(lesson, state, INPUT).map(({ line, message }) => `${line}: ${message}`),
  }
}

describe('a recording', () => {
  test('keeps the fate of each message', () => {
    const { arrows } = played(...FAULTS).diagram
    expect(arrows.map((arrow) => `${arrow.to} ${arrowText(arrow)}`)).toEqual(
      expect.arrayContaining([
        'rm1 prepare',
        'rm1 prepare (duplicate)',
        'rm2 prepare (late)',
        'tm vote yes (lost)',
      ]),
    )
  })

  test("gives a message its author's name", () => {
    const { diagram, cell } = played('# Show: t1, send prepare as PREPARE, send vote', ...FAULTS)
    expect(new Set(diagram.arrows.map(({ label }) => label.text))).toEqual(
      new Set(['PREPARE', 'vote yes', 'vote no']),
    )
    expect(figureTexts(cell)).toEqual([])
  })

  test("names a timer only if the figure doesn't choose what to show", () => {
    const timers = (...lines: string[]) =>
      played(...lines, ...FAULTS)
        .diagram.notes.filter(({ kind }) => kind === 'timer')
        .map(noteText)
    expect([timers(), timers('# Show: t1, send prepare decision')]).toEqual([
      ['timer: votes'],
      ['timer fires'],
    ])
  })

  test("has a node's values, its time in doubt and its crash on its lane", () => {
    const { notes, periods } = played(...FAULTS).diagram
    const own = ({ lane }: { lane: string }) => lane === 'rm1'
    expect(notes.filter(own).map(noteText)).toEqual(expect.arrayContaining(['t1: prepared', 'crash']))
    expect(periods.filter(own).map(({ kind }) => kind)).toEqual(['down', 'waits'])
  })

  test('has only the variables and messages that the author selects', () => {
    const { notes, arrows, lanes } = played('# Show: locks, send vote', ...BEGIN, 'deliver all').diagram
    expect(lanes).toEqual(['tm', 'rm1', 'rm2'])
    expect(arrows.map(arrowText)).toEqual(['vote yes', 'vote yes'])
    expect(new Set(notes.flatMap(({ name }) => name?.text ?? []))).toEqual(new Set(['locks']))
  })
})

test.each([
  ['a conversation', BEGIN, 'down'],
  ['a partition', [...BEGIN, 'partition tm | rm1 rm2'], undefined],
  ['a partition, on request', ['# Draw: down', ...BEGIN, 'partition tm | rm1 rm2'], 'down'],
  ['a run without messages', [BEGIN[0], 'crash tm'], undefined],
  ['cards, on request', ['# Draw: cards', ...BEGIN], undefined],
  ['another picture, on request', ['# Draw: across', ...BEGIN, 'show spans'], 'across'],
])('the direction for %s', (_, lines, direction) => {
  expect(played(...lines).diagram?.direction).toBe(direction)
})

test('a write is drawn before the crash that follows it, and a loss after the partition that causes it', () => {
  const { notes } = played(
    ...['# Show: paid, clients', 'cluster outbox orders broker stock rule.place=commit-then-send'],
    ...['request client orders pay tx=t1', 'deliver pay crash=2', 'restart orders'],
  ).diagram
  expect(notes.map(noteText)).toEqual(['paid: t1', 'crash midway', 'restart'])

  const { diagram } = played('# Draw: down', ...BEGIN, 'partition tm rm1 | rm2', 'run 1ms')
  const { paths, rules, bars } = layOutDown(diagram, 640)
  const lost = paths.find(({ arrow }) => arrow.fate === 'lost')
  expect(lost.b.y).toBeGreaterThan(rules[0].a.y)
  expect(lost.b.x).toBeCloseTo(bars.find(({ period }) => period.kind === 'cut').a.x)
})

test("a violation's label doesn't hide a message that passes it", () => {
  const { diagram } = played(...BEGIN, 'deliver prepare rm2')
  const says = 'every participant reaches the same decision in the end'
  const violation = { at: 2, lane: '', kind: 'violation', says, label: { text: '' }, hue: 'bad' }
  const layout = layOutDown({ ...diagram, notes: [violation] }, 326)
  expect(layout.crossings(layout.labels.find(({ note }) => note))).toBe(0)
})

test('in text, a message that is in flight for a whole step leaves in the step that sent it', () => {
  const { text } = played(...BEGIN, 'deliver prepare rm1', 'deliver prepare rm2', 'deliver vote')
  expect(text('whole').join('\n')).toMatch(/yes ╭──●.*prepare ╰─▶.*◀─+vote yes──╯/s)
})

test('a legend leaves out the identifier of a property that the verdict states', () => {
  const lines = [
    'cluster lock-store rule.accepts=always',
    'run 3ms',
    'pause ann',
    'run 45ms',
    'resume ann',
    'run 200ms',
    'show spans',
  ]
  expect(
    played(...lines)
      .text('whole')
      .join(),
  ).toContain('violates NoLostUpdate')
  expect(
    played(...lines, 'check NoLostUpdate')
      .text('whole')
      .join(),
  ).not.toContain('NoLostUpdate')
})

describe('# Draw:', () => {
  test('orders the lanes, marks refused messages, and has its phases translated', () => {
    const { diagram, text } = played('# Draw: lanes rm1 tm, refused prepare', ...BEGIN, 'deliver prepare rm1')
    expect(diagram.lanes).toEqual(['rm1', 'tm', 'client', 'rm2'])
    expect(text('whole').join('\n')).toContain('prepare (ref')
    expect(figureTexts(played(...PBFT).cell)).toContain('voting')
  })

  test.each([
    ['sideways', '7: "sideways" in "# Draw:" is not an option'],
    ['down, cards', '7: "cards" in "# Draw:" contradicts "down"'],
    ['lanes rm9', '7: "# Draw:" names an unknown lane, "rm9"'],
    ['refused veto', '7: "# Draw:" names an unknown message type, "veto"'],
    ['veto as voting', '7: "# Draw:" names an unknown message type, "veto"'],
  ])('audit reports %s', (options, issue) => {
    expect(played(`# Draw: ${options}`, ...BEGIN).issues()).toEqual([expect.stringContaining(issue)])
  })

  test('audit reports options without a diagram', () => {
    expect(played('# Draw: lanes tm', BEGIN[0], 'crash tm').issues().join()).toContain(
      'no space-time diagram',
    )
  })
})

describe('on the website', () => {
  test('a diagram grows with the steps, and a screen reader hears the fates', () => {
    const { run, last } = played(...FAULTS)
    expect(pictureHtml(run, 1)).not.toMatch(/lost|crash/)
    expect(pictureHtml(run, last)).toMatch(/\(lost\).*sd-crash h-bad sd-now/s)
    expect(pictureWords(run, last)).toContain('prepare (late) from tm to rm2.')
  })

  test('a violation leaves its property to the verdict', () => {
    const { run, last } = played(
      '# Draw: down',
      '# Show: send assign',
      'cluster kafka-group rule.commits=before',
      'deliver assign crash=1',
      'run 1s',
      'check NoSkippedRecord',
    )
    expect(pictureHtml(run, last)).toMatch(/sd-violation.*>violation</)
    expect(pictureHtml(run, last)).not.toContain('NoSkippedRecord')
  })

  test.each([326, 640])('no label overlaps another or leaves a width of %i', (width) => {
    const layouts = [
      layOutDown(played(...FAULTS).diagram, width),
      layOutAcross(
        played(
          ...PBFT.with(
            1,
            '# Draw: across, submit as request, prePrepare as propose, prepare as prepare, commit as commit, submit_ok as reply',
          ),
        ).diagram,
        width,
      ),
    ]
    for (const { labels, height } of layouts)
      for (const [i, a] of labels.entries()) {
        const { x, y, w, h } = boundsOf(a)
        expect(x >= 0 && x + w <= width && y >= 0 && y + h <= height).toBe(true)
        expect(labels.slice(0, i).filter((b) => overlaps(a, b))).toEqual([])
      }
  })

  test('a long timeline is text, with sentences for a screen reader', () => {
    const what = { kind: 'message', from: 'a', to: 'b', text: '<ping>', fate: 'received' } as const
    const timeline = (length: number): TimelineView => ({
      kind: 'timeline',
      lanes: ['a', 'b'],
      rows: Array.from({ length }, (_, step) => ({ label: String(step + 1), step, what })),
    })
    expect(viewHtml(timeline(3), '')).toMatch(/<svg.*3\. &lt;ping&gt;/)
    expect(viewHtml(timeline(200), '')).not.toContain('<svg')
    expect(viewHtml(timeline(200), '')).toContain('Step 200: b receives &lt;ping&gt; from a.')
  })
})

describe('in a terminal', () => {
  test('the values are on the lanes', () => {
    expect(
      played(...FAULTS)
        .text('whole')
        .join('\n'),
    ).toMatch(/│[ ┆]+■ .*t1: prepared/)
  })

  describe('an all-to-all round that the website draws as tiles', () => {
    const ROUND = [
      ...['cluster pbft', 'request ann r0 submit command=A', 'deliver submit', '#: The backups prepare.'],
      ...[
        'deliver prePrepare r1',
        'deliver prePrepare r2',
        'deliver prePrepare r3',
        'deliver prepare r1 from r2',
      ],
      ...['crash r3', '#: The others commit.', 'deliver all'],
    ]

    test('has the state of each node, and a row for each kind of message in flight', () => {
      const { figure, last } = played('# Draw: cards', ...ROUND)
      const lines = pictureLines(figure, last - 1, 76, null).map(lineText)
      expect(lines).toMatchInlineSnapshot(`
        [
          "                      1   prepared",
          "★ r0  view 0         (A)  ·",
          "  r1  view 0         (A)  1",
          "  r2  view 0         (A)  ·",
          "✗ r3  down (view 0)  (A)  ·",
          "[entry] committed   (entry) not known to be committed",
          "in flight  PREPARE A  r1→r0,r2,r3✗  r2→r0,r3✗  r3→r0,r1,r2",
          "           COMMIT A  r1→r0,r2,r3✗",
        ]
      `)
    })

    test.each([0, 7, 20])('keeps its height at every step if it is offered %i rows', (rows) => {
      const { figure } = played('# Draw: cards', ...ROUND)
      const pictures = figure.steps.map((_, step) => pictureLines(figure, step, 76, rows).map(lineText))
      expect(new Set(pictures.map(({ length }) => length)).size).toBe(1)
      expect(pictures.join()).not.toContain('│')
    })

    test('keeps its lanes if it has no narration', () => {
      const { text } = played('# Draw: cards', ...ROUND.filter((line) => !line.startsWith('#:')))
      expect(text(12).join()).toContain('│')
    })

    test('keeps its lanes in plain text, or if its author asks, and so does a run with few messages', () => {
      expect(
        played('# Draw: cards', ...ROUND)
          .text('whole')
          .join(),
      ).toContain('│')
      expect(
        played('# Draw: down', ...ROUND)
          .text(12)
          .join(),
      ).toContain('│')
      expect(
        played('# Draw: cards', '#: A vote is lost.', ...FAULTS)
          .text(12)
          .join(),
      ).toContain('│')
    })
  })

  test('a broadcast runs across, in fewer rows if it must', () => {
    const { text } = played(...PBFT)
    expect(text(7)).toMatchInlineSnapshot(`
      [
        "                      pre-prepare       voting",
        "             submit A             PREPARE A COMMIT A                REPLY",
        "ann ─────────────●─────────────────────────────────────────────────────▲──",
        "r0  ─────────────▼──────────●─────────▲─▲─────●─▲─▲── executed: 1=A ───●──",
        "r1  ────────────────────────▼─────────●─▲─────▼─●─▲── executed: 1=A ──────",
        "r2  ────────────────────────▼─────────▼─●─────▼─▼─●── executed: 1=A ──────",
        "r3   ✗ crash ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌✗╌╌╌╌╌╌╌╌╌✗╌✗╌╌╌╌╌✗╌✗╌✗╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌",
      ]
    `)
    expect(text(14)).toHaveLength(11)
  })
})

describe("a figure's labels", () => {
  const ELECTION = ['fire n1 election', 'deliver RequestVote n2']
  const labelsOf = (show: string, ...commands: string[]) => {
    const { diagram } = played(
      `# Show: ${show}`,
      '# Draw: down',
      '#: It begins.',
      'cluster raft-election',
      ...commands,
    )
    return [...new Set(diagram.arrows.map(({ label }) => label.text))]
  }

  test('leave out a term that never varies', () => {
    expect(labelsOf('send RequestVote', ...ELECTION)).toEqual(['RequestVote'])
  })

  test('keep a term that tells two messages apart', () => {
    expect(labelsOf('send RequestVote', ...ELECTION, ...ELECTION)).toEqual([
      'RequestVote term 1',
      'RequestVote term 2',
    ])
  })

  test('keep a part that the author promotes', () => {
    expect(labelsOf('send RequestVote with lastLogTerm', ...ELECTION)).toEqual(['RequestVote lastLogTerm 0'])
  })
})
