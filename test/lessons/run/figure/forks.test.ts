/** Tests how the settings of a figure share their steps, fork, and take their own captions and sentences. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import type { FigureRun } from '../../../../src/core/base/views/figure.ts'
import { keptStep } from '../../../../src/core/draw/figure/keptStep.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { storyOf } from '../../../../src/core/run/trace/token.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { defineNode, defineProtocol, property } from '../../../../src/index.ts'
import { isSameSource } from '../../../../src/lessons/format/comments/cellComments.ts'
import { figureComments } from '../../../../src/lessons/format/figure/figureComments.ts'
import { figureTexts } from '../../../../src/lessons/format/figure/figureSpec.ts'
import { captionAt, otherSettings } from '../../../../src/lessons/format/figure/settingWords.ts'
import type { ScenarioCell } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { figureIssues } from '../../../../src/lessons/run/figure/auditFigures.ts'
import { exampleWords, stepSentence, verdictLine } from '../../../../src/lessons/run/figure/figureWords.ts'
import { forkWords, withoutRepeatedStart } from '../../../../src/lessons/run/figure/forkWords.ts'
import { recordFigure } from '../../../../src/lessons/run/figure/recordFigure.ts'
import { LessonRun } from '../../../../src/lessons/run/lessonRun.ts'
import { describeRun } from '../../../../src/teaching/figure/describeRun.ts'

const INPUT = { protocols, alternatives, commands }

const VOTE = `# Figure: A vote in memory is lost
# Figure(correct): A vote on disk survives
# Controls: rule.forceVote "fsync", crashes=0|1
# Setup: The client commits.
cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never
request client tm begin tx=t1

#1: Prepare.
#3: Votes in memory.
#3(correct): Votes
#: on disk.
#5: Commit.
#7: rm1 forgets.
#7(correct): rm1 remembers.
explore AC1 crashes=1`

/** The same figure as an earlier release would have it. */
const RELEASED = `# If correct: All is well.\n${VOTE.replace(/^.*(\(correct\)|#: on disk).*\n/gm, '')}`

const SCRIPT = `# Controls: rule.inDoubt=abort|correct "In doubt: abort|ask"
cluster two-phase-commit tm rm1 rm2 rule.inDoubt=abort
request client tm begin tx=t1
#: rm1 votes.
deliver begin
deliver prepare rm1
#: rm1 gives up.
#(correct): rm1 asks.
fire rm1 inquire
#: rm2 votes.
deliver prepare rm2
#: The outcomes differ.
#!(correct): Both commit.
deliver all
check AC1`

function played(source: string) {
  const lesson = parseLesson(
    '07-t.md',
    `---\ntitle: T\nunit: U\n---\n\n\`\`\`scenario id=c\n${source}\n\`\`\`\n`,
  )
  const state = new LessonRun(lesson, INPUT).run('c')
  const cell = state.cell as ScenarioCell
  const figure = state.figure!
  return {
    cell,
    figure,
    at: (...setting: string[]) => recordFigure(lesson, cell, setting, INPUT, null, figure),
    said: (run: FigureRun) => run.steps.map((_, i) => stepSentence(cell, run, i)),
    advice: () => figureIssues(lesson, state, INPUT).map(({ message }) => message),
  }
}

describe('a setting with comments of its own', () => {
  test('shares the sentences before the fork, and each side quotes the other there', () => {
    const { cell, figure, at, said } = played(VOTE)
    const correct = at('correct', '1')
    expect(said(figure)).toEqual([
      'The client commits.',
      'Prepare.',
      'Votes in memory.',
      'Commit.',
      'rm1 forgets.',
    ])
    expect(said(correct).slice(0, 4)).toEqual([
      'The client commits.',
      'Prepare.',
      'Votes on disk.',
      'rm1 remembers.',
    ])
    expect([figure, correct].map(({ fork, rest }) => [fork, rest])).toEqual([
      [2, 4],
      [2, 2],
    ])
    expect(forkWords(cell, figure)).toEqual({
      mark: '“fsync” makes the difference',
      quote: 'With “fsync” on: Votes on disk.',
    })
    expect(forkWords(cell, correct)?.quote).toBe('With “fsync” off: Votes in memory.')
  })

  test('lends them to no other setting', () => {
    const { cell, figure, at, said } = played(VOTE)
    expect(said(at('correct', '0'))).not.toContain('Votes on disk.')
    expect([figure, at('correct', '1'), at('never', '0')].map((run) => captionAt(cell, run))).toEqual([
      'A vote in memory is lost',
      'A vote on disk survives',
      'With “crashes” set to “0”',
    ])
    expect(otherSettings(cell)).toEqual(['Another run (“fsync” on): A vote on disk survives.'])
  })

  test('derives the step of a script that it has no sentence for, and rests where it says', () => {
    const { at, said } = played(SCRIPT)
    const correct = at('correct')
    expect(said(correct).slice(1)).toEqual([
      'rm1 votes.',
      'rm1 asks.',
      expect.stringMatching(/^rm2 receives “prepare” from tm/),
      'Both commit.',
    ])
    expect([correct.fork, correct.rest]).toEqual([2, 4])
  })

  test('has them translated, and they outdate no saved result', () => {
    expect(figureTexts(played(VOTE).cell)).toEqual(
      expect.arrayContaining(['A vote on disk survives', 'Votes on disk.']),
    )
    expect(isSameSource('scenario', VOTE, RELEASED)).toBe(true)
    expect(figureComments('# Controls(correct): a\n# If(correct): b').variations).toEqual([])
  })
})

describe('a setting of a released lesson', () => {
  test('gets derived steps from the fork on, and ends with its paragraph', () => {
    const { cell, figure, at, said } = played(RELEASED)
    const correct = at('correct', '1')
    expect(said(correct).slice(1, 3)).toEqual([
      'Prepare.',
      'rm1 receives “prepare” from tm, is now in doubt, and sends “vote yes” to tm.',
    ])
    expect(said(correct).at(-1)).toBe('All is well.')
    expect(captionAt(cell, correct)).toBe('With “fsync” on')
    // An fsync changes nothing that a derived sentence would mention.
    expect(forkWords(cell, figure)?.quote).toBeNull()
  })

  test('goes on until the participant in doubt has learned the decision, and says so', () => {
    const { at, said } = played(RELEASED)
    const correct = at('correct', '1')
    expect(said(correct).at(-2)).toContain('rm1 receives “commit” from tm and commits.')
    expect(exampleWords(correct)).toContain('then lets its timers fire')
  })

  test('has the same steps up to the fork without any narration too', () => {
    const { figure, at, said } = played(RELEASED.replace(/^#\d.*\n/gm, ''))
    const correct = at('correct', '1')
    expect([figure.fork, correct.fork]).toEqual([2, 2])
    expect(said(correct).slice(1, 3)).toEqual(said(figure).slice(1, 3))
  })

  test('delivers the messages that only the correct rule sends before a synchronous round ends', () => {
    const cluster = 'cluster signed-messages c l1 l2 rule.mustRelay=never'
    const { at } = played(`# Controls: rule.mustRelay\n${cluster}\nexplore IC1 traitors=c lies=1`)
    const { trace } = storyOf(at('correct').token!)
    const relayed = trace.findLastIndex((one) => one.kind === 'deliver' && one.parcel.from !== 'c')
    expect(relayed).toBeGreaterThan(0)
    expect(relayed).toBeLessThan(trace.findLastIndex(({ kind }) => kind === 'fire'))
  })

  test('keeps its caption while the verdict stays', () => {
    const { cell, at } = played(RELEASED.replace('0|1', '1|2'))
    expect(captionAt(cell, at('never', '2'))).toBe('A vote in memory is lost')
  })

  test('shares no sentence with a cluster of another size', () => {
    const { at, said } = played(RELEASED.replace('crashes=0|1', 'nodes=3|4'))
    expect(said(at('never', '4'))).not.toContain('Prepare.')
  })

  test('tells a long run in a few steps', () => {
    const source =
      '# Controls: heartbeatMs=50|40\ncluster raft-log n1 n2 n3 heartbeatMs=50\nfire n1 election\nrun 10ms'
    const requests = ['a', 'b', 'c', 'd', 'e', 'f'].map(
      (one) => `\nrequest ann n1 submit command=${one}\nrun 10ms`,
    )
    const { figure, at } = played(source + requests.join(''))
    expect(figure.steps.length).toBeGreaterThan(24)
    const { steps } = at('40')
    expect(steps.length).toBeLessThanOrEqual(16)
    expect([steps[0]!.at, steps.length > 5]).toEqual([0, true])
  })
})

test('the audit reports a fork in the setup, and comments that apply to nothing', () => {
  const hidden = VOTE.replace('tx=t1\n', 'tx=t1\ndeliver begin\ndeliver prepare rm1\n').replace(
    /^#[\d:].*\n/gm,
    '',
  )
  expect(played(hidden).advice()).toEqual([
    "in the cell c, rule.forceVote makes its difference in the setup, where readers don't see it",
  ])
  expect(played(VOTE).advice()).toEqual([])
  expect(played(VOTE.replace('#7(correct)', '#7(corect)').replace('#5:', '#2(correct):')).advice()).toEqual([
    'in the cell c, "#2(correct): Commit." covers no step',
    'in the cell c, the comments marked (corect) apply to no setting',
  ])
})

test('a change of setting keeps the step', () => {
  const run = (length: number, fork: number | null, rest: number) => ({ steps: Array(length), fork, rest })
  expect(keptStep(run(6, 2, 2), 4, run(9, 2, 2))).toBe(4)
  expect(keptStep(run(9, 2, 2), 8, run(6, 2, 2))).toBe(5)
  expect(keptStep(run(6, 2, 5), 2, run(9, 3, 3))).toBe(3)
  expect(keptStep(run(6, null, 5), 5, run(9, null, 8))).toBe(8)
})

test("a verdict's line leaves out the property's name, but never that the search gave up", () => {
  const [broken] = played(VOTE).figure.verdicts
  expect(verdictLine(broken!)).toMatch(/^Violated: “[^”]+”$/)
  const [gaveUp] = played(`${VOTE} states=3`).figure.verdicts
  expect(verdictLine(gaveUp!)).toMatch(/^The search gave up, so this is not a pass: “/)
})

test('a second faulty variant is compared with the correct rule, in the words of the author', () => {
  const { cell, at } = played(
    SCRIPT.replace('abort|correct', 'abort|commit|correct').replace('abort|ask', 'abort|commit|ask'),
  )
  expect(forkWords(cell, at('commit'))!.quote).toBe('With “In doubt” set to “ask”: rm1 asks.')
})

test("a check's verdict is about the whole run, wherever the figure rests", () => {
  const { cell, figure } = played(SCRIPT)
  for (const rest of [figure.fork, figure.rest]) {
    const { verdicts } = describeRun(cell, { ...figure, rest }, { title: '' })
    expect(verdicts.map(({ headline }) => headline)).toEqual([expect.stringMatching(/^t1 was committed/)])
  }
})

test("a search's verdict names the step of its violation", () => {
  const { verdicts, checks } = played(VOTE).figure
  expect(verdictLine(verdicts[0], checks)).toMatch(/^Violated in step 4: “/)
})

test.each([
  [
    'g1 restarts late with its clock set back by 7 ms.',
    'g1 restarts with its clock set back by 7 ms. It waits.',
    '… It waits.',
  ],
  [
    'The clock reads 11 again, so g1 repeats it.',
    'The clock reads 11 again, but g1 waits.',
    '… but g1 waits.',
  ],
  ['时钟再次读到 11，g1 重复。', '时钟再次读到 11，但 g1 等待。', '… 但 g1 等待。'],
  ['tm fails, and forgets.', 'tm fails, and recovers.', null],
  ['n1 never sends e to n2, and fails.', 'n1 sends e to n2, and fails.', null],
])('after “%s”, a fork quotes only what is new', (told, twin, quote) => {
  expect(withoutRepeatedStart(twin, told)).toBe(quote ?? twin)
})

test('the example of random runs draws its picks if the first options would tie forever', () => {
  const flip = (_state, { from }, ctx) =>
    ctx.pick(['tie', 'win']) === 'tie' ? ctx.send(from, { type: 'flip' }) : ctx.output({ type: 'won' })
  const start = (ctx) => {
    if (ctx.self === 'a') ctx.send('b', { type: 'flip' })
    return {}
  }
  const player = defineNode({ start, on: { flip } })
  const judge = { kind: 'always', broken: () => null }
  const properties = [property({ name: 'Any', says: 'anything goes', first: 0, see: () => 0, judge })]
  const toss = defineProtocol({ name: 'toss', cluster: ['a', 'b'], roles: { player }, properties })
  const source = '---\ntitle: T\n---\n```scenario id=c\ncluster toss\nfuzz Any seeds=2\n```'
  const { figure } = new LessonRun(parseLesson('07-t.md', source), { ...INPUT, protocols: [toss] }).run('c')

  expect(storyOf(figure.token).trace.at(-1).picks).toEqual([1])
})
