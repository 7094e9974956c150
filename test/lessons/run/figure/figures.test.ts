/** Tests what a cell records for its figure: the steps and their sentences, the controls, and the audit of both. */
import { afterEach, describe, expect, test } from 'vitest'
import { setPhrases } from '../../../../src/core/base/text/language.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { storyOf } from '../../../../src/core/run/trace/token.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { kitFile } from '../../../../src/host/files/kitFile.ts'
import { commandsAt } from '../../../../src/lessons/format/figure/applySetting.ts'
import { changeSetting, settingsOf } from '../../../../src/lessons/format/figure/controls.ts'
import { figureSpecOf, figureTexts } from '../../../../src/lessons/format/figure/figureSpec.ts'
import { otherSettings } from '../../../../src/lessons/format/figure/settingWords.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { setupOf } from '../../../../src/lessons/format/setup.ts'
import { applyEdits } from '../../../../src/lessons/run/applyEdits.ts'
import { figureIssues } from '../../../../src/lessons/run/figure/auditFigures.ts'
import { boundWords } from '../../../../src/lessons/run/figure/boundWords.ts'
import { allVerdicts, stepSentence, verdictWords } from '../../../../src/lessons/run/figure/figureWords.ts'
import { recordFigure } from '../../../../src/lessons/run/figure/recordFigure.ts'
import { LessonPool } from '../../../../src/lessons/run/kernel/lessonPool.ts'
import { LessonRun } from '../../../../src/lessons/run/lessonRun.ts'
import { replaceLesson } from '../../../../src/lessons/translate/passages.ts'
import { runHtml } from '../../../../src/teaching/export/figureHtml.ts'
import { spaceTimeHtml } from '../../../../src/teaching/html/figure/spaceTimeHtml.ts'

const INPUT = { protocols, alternatives, commands }
const COMMIT = ['cluster two-phase-commit tm rm1 rm2', 'request client tm begin tx=t1']
const UNFORCED = [`${COMMIT[0]} open=t1 rule.forceVote=never`, COMMIT[1], 'explore AC1 crashes=1']
const DOUBT = [...COMMIT, 'deliver begin', 'deliver prepare rm1', 'crash tm', 'run 250ms']

function lessonOf(...cells: string[][]) {
  const blocks = cells.map((lines, i) => `\`\`\`scenario id=c${i}\n${lines.join('\n')}\n\`\`\``)
  return parseLesson('07-t.md', `---\ntitle: T\nunit: U\n---\n\n${blocks.join('\n\n')}\n`)
}

/** Runs the last of the cells. */
function played(...cells: string[][]) {
  const lesson = lessonOf(...cells)
  const state = new LessonRun(lesson, INPUT).run(`c${cells.length - 1}`)
  const { cell, figure } = state
  return {
    lesson,
    cell,
    figure,
    said: figure.steps.map((_, i) => stepSentence(cell, figure, i)),
    at: (...setting: string[]) => recordFigure(lesson, cell, setting, INPUT),
    advice: () => figureIssues(lesson, state, INPUT),
  }
}

afterEach(() => setPhrases('en', {}))

describe('a cell without comments', () => {
  test('has one step for each step of its counterexample, and rests on the last', { tags: 'full' }, () => {
    const { figure, said } = played(UNFORCED)
    expect(said).toEqual([
      'client has sent the request “begin” to tm.',
      'tm receives “begin” from client, sets t1 to “collecting”, and sends “prepare” to rm1 and rm2.',
      'rm1 receives “prepare” from tm, is now in doubt, and sends “vote yes” to tm.',
      'rm2 receives “prepare” from tm, is now in doubt, and sends “vote yes” to tm.',
      'tm receives “vote yes” from rm1 and sets t1 to “Yes: rm1”.',
      'tm receives “vote yes” from rm2, commits, sends “commit” to rm1 and rm2, and responds to client with “reply committed”.',
      'rm1 receives “commit” from tm and crashes.',
      'rm1 restarts and aborts.',
    ])
    expect(figure).toMatchObject({ rest: 7, checks: [{ name: 'AC1', violatedAt: 7 }], views: [] })
    expect(storyOf(figure.token).trace).toHaveLength(figure.steps[7].at)
    expect(verdictWords(figure.verdicts[0])).toEqual({
      headline: 'Violated in 7 steps: “everyone reaches the same decision” (AC1)',
      detail: 'Reason: t1 was committed by one process and aborted by another.',
    })
  })

  test.each([
    [['0 timeouts'], 'without faults'],
    [['1 loss', '2 duplicates', '0 timeouts'], 'allowing 1 lost message and 2 duplicated messages'],
    [['c Byzantine', '1 lie'], 'allowing c as a Byzantine node and 1 false message'],
    [
      ['3 ticks of 20 ms', 'clocks up to 1/10 fast or slow'],
      'allowing 60 ms of elapsed time and clock drift of up to 10%',
    ],
  ])('explains the budgets %j', (budgets, words) => {
    expect(boundWords({ driver: 'explore', budgets })).toBe(
      `The search tried every order of events, ${words}.`,
    )
    expect(boundWords({ driver: 'explore', budgets, partial: true })).not.toContain('every order')
  })

  test('does not say that a search that gave up tried every order', () => {
    const { figure } = played([...COMMIT, 'explore AC1 crashes=1 timeouts=0 depth=3'])
    expect(verdictWords(figure.verdicts[0]).detail).toBe(
      'This is not a pass: depth 3. The search allowed 1 crash.',
    )
  })

  test('says that a reachability check was reached, apart from the invariants of the same search', () => {
    const { figure } = played([...COMMIT, 'explore AC1 SomeCommit timeouts=0'])
    expect(figure.verdicts.map(verdictWords)).toEqual([
      {
        headline: 'Holds in all 17 states: “everyone reaches the same decision” (AC1)',
        detail: 'The search tried every order of events, without faults.',
      },
      {
        headline: 'Reached in at least one run: “a transaction can commit” (SomeCommit)',
        detail: 'The search allowed no faults.',
      },
    ])
  })

  test('rests on the step that violates a checked property, or where it draws the cluster', {
    tags: 'full',
  }, () => {
    const { figure, said } = played([...DOUBT, 'check AC1 NonBlocking'])
    expect(said[figure.rest]).toBe('tm crashes.')
    expect(figure.checks.map(({ violatedAt }) => violatedAt)).toEqual([null, figure.rest])
    const drawn = played([...DOUBT.toSpliced(3, 0, 'show cluster'), 'check NonBlocking'])
    expect(drawn.said[drawn.figure.rest]).toMatch(/^tm receives “begin”/)
  })

  test('states the checks that hold in one verdict', () => {
    const { figure } = played([...COMMIT, 'deliver all', 'check AC1 AC5'])
    const shown = allVerdicts(figure).map((verdict) => verdictWords(verdict).headline.match(/AC\d/g))
    expect(shown).toEqual([['AC1', 'AC5']])
  })

  test('finds where a run blocks, although its earlier states have an infinite future', {
    tags: 'full',
  }, () => {
    const { figure } = played([
      'cluster rolling-upgrade old new rule.sends=new-field',
      ...['request ann old show', 'request bob new show', 'run 10ms', 'check Yield'],
    ])
    expect(figure.checks).toMatchObject([{ name: 'Yield', kind: 'broken', violatedAt: figure.rest }])
  })

  test('keeps the output that its picture does not replace', () => {
    const { figure } = played([...COMMIT, 'deliver all', 'show timeline', 'show costs'])
    expect(figure.views.map(({ kind }) => kind)).toEqual(['table'])
    expect(played([...COMMIT, 'deliver all', 'show costs']).figure.steps).toEqual([])
  })

  test('opens where the previous cell ended', () => {
    const { said } = played(DOUBT, ['restart tm', 'show cluster'])
    expect(said).toEqual([expect.stringMatching(/^tm is down\./), 'tm restarts.'])
  })

  test('folds the heartbeats of a long run, and ends in its last state', { tags: 'full' }, () => {
    const { figure, said } = played(['cluster raft-log n1 n2 n3', 'fire n1 election', 'run 2s', 'show log'])
    expect(figure.picture).toBe('logs')
    expect(said.filter((sentence) => /heartbeat.* timer/.test(sentence)).length).toBeLessThan(2)
    expect(figure.scenes.at(-1).timeMs).toBeGreaterThan(2000)
  })

  test('shows a lost message at its step, and marks the client that got a wrong reply', () => {
    const { figure } = played([
      'cluster replicated-register n1 n2',
      ...['request ann n1 put value=A', 'deliver put', 'deliver put_ok', 'drop copy'],
      ...['request bob n2 get at=here', 'deliver all', 'check Linearizable'],
    ])
    expect(
      figure.scenes.map(({ messages }) => messages.some(({ fate }) => fate === 'lost')).indexOf(true),
    ).toBe(4)
    expect(figure.scenes.at(-1).clients).toMatchObject([
      { hue: 'good' },
      { reply: 'returns (empty)', hue: 'bad' },
    ])
  })

  test('delivers each message of an example once, even if the network keeps them all', () => {
    const { figure, said } = played([`${COMMIT[0]} network=set`, COMMIT[1], 'explore AC1 timeouts=0'])
    expect(figure.example).toBe('faultFree')
    expect(said).toContain('rm2 receives “commit” from tm and commits.')
    expect(figure.scenes.at(-1).messages).toEqual([])
  })

  test('derives its sentences from translatable phrases', () => {
    const { cell, figure } = played(UNFORCED)
    setPhrases('zh-CN', {
      restarts: '重启',
      aborts: '中止',
      '{first} and {action}': '{first}，并{action}',
      '{node} {actions}.': '{node} {actions}。',
    })
    expect(stepSentence(cell, figure, 7)).toBe('rm1 重启，并中止。')
  })
})

describe('written narration', () => {
  const NARRATED = [
    '# Figure: Caption',
    '# Controls: rule.forceVote "fsync"',
    '# Setup: Ready.',
    ...UNFORCED.slice(0, 2),
    '',
    '#3: Both vote,',
    '#: at once.',
    '#5: tm commits.',
    UNFORCED[2],
  ]

  test('groups steps, and leaves the rest to be derived', () => {
    const { cell, figure, said } = played(NARRATED)
    expect(said.slice(0, 3)).toEqual(['Ready.', 'Both vote, at once.', 'tm commits.'])
    expect(figure.steps.map(({ at }) => at)).toEqual([1, 4, 6, 7, 8])
    expect(figureSpecOf(cell).caption).toBe('Caption')
    expect(setupOf(cell)).toMatchObject({ says: 'Ready.', length: 2 })
  })

  test('covers the commands up to the next sentence', () => {
    const { figure, said } = played([
      '#0: Start.',
      COMMIT[0],
      '#: One.',
      ...DOUBT.slice(1, 4),
      '#: Two.',
      'crash tm',
    ])
    expect(said).toEqual(['Start.', 'One.', 'Two.'])
    expect(figure.steps.map(({ at, scene }) => [at, scene])).toEqual([
      [0, 0],
      [3, 3],
      [4, 4],
    ])
  })

  test('can choose the step on which the figure rests', () => {
    const { figure, said } = played(NARRATED.map((line) => line.replace('#5:', '#5!:')))
    expect(said[figure.rest]).toBe('tm commits.')
  })

  test('is not shown under another setting, where it may be false', { tags: 'full' }, () => {
    expect(
      played(NARRATED)
        .at('correct')
        .steps.filter(({ written }) => written !== null),
    ).toEqual([])
  })

  test('is translated, like the caption and the labels', () => {
    const { lesson, figure } = played(NARRATED)
    const [cell] = cellsOf(replaceLesson(lesson, ({ texts }) => texts.map((text) => `<${text}>`)))
    expect(figureSpecOf(cell)).toMatchObject({ caption: '<Caption>', controls: [{ label: '<fsync>' }] })
    expect([0, 2].map((step) => stepSentence(cell, figure, step))).toEqual(['<Ready.>', '<tm commits.>'])
  })

  test("outdates neither a saved result nor a learner's edit when it is added", () => {
    const old = new LessonRun(lessonOf(DOUBT), INPUT).run('c0')
    const lesson = lessonOf(['# Figure: New', ...DOUBT.toSpliced(2, 0, '#: New.')])
    const { source } = old.cell
    const notebook = new LessonRun(lesson, INPUT)
    notebook.revise(lesson, [{ ...old, id: 'c0', source, above: '', answer: null, goal: null, typed: [] }])
    expect(notebook.cells[0]).toMatchObject({ status: 'done', older: null })
    const changed = [{ id: 'c0', language: 'scenario', source, text: COMMIT[0] }]
    expect(cellsOf(applyEdits(lesson, { changed, scratch: [] }))[0].own).toBe('changed')
  })
})

test('a message that a traitor alters in flight shows its new text', () => {
  const { figure } = played([
    'cluster signed-messages c l1 l2',
    'run 1ms',
    'traitor l1 tells l2 value=retreat',
  ])
  const relay = figure.scenes.at(-1).messages.find(({ from }) => from === 'l1')
  expect(relay.label).toContain('retreat')
})

describe('an example that timers continue', () => {
  const ORDER = ['cluster outbox orders broker stock network=set', 'request client orders pay tx=t1']
  const SEARCH = 'explore NoLostEvent timeouts=any'

  test('rests on its last output, if the reply only acknowledges the request', () => {
    const { figure } = played([...ORDER, SEARCH])
    expect(figure.example).toBe('continued')
    expect(figure.steps[figure.rest].at).toBe(6)
  })

  test('is cut short by narration, unless that numbers a later step', () => {
    expect(played([...ORDER, '#1: Placed.', SEARCH]).figure.example).toBe('faultFree')
    const { figure, said } = played([...ORDER, '#1: Placed.', '#4!: Published.', SEARCH])
    expect([figure.example, said[figure.rest]]).toEqual(['continued', 'Published.'])
  })
})

test('a second Setup line continues the sentence', () => {
  const [cell] = cellsOf(lessonOf(['# Setup: One,', '# Setup: two,', '# Setup: three.', ...COMMIT]))
  expect(setupOf(cell)).toMatchObject({ says: 'One, two, three.', length: 2 })
})

describe('controls', () => {
  test('change the verdict, and a held one follows the schedule that failed', { tags: 'full' }, () => {
    const { at, advice } = played(['# Controls: rule.forceVote, crashes=0|1', ...UNFORCED])
    expect(at('never', '0')).toMatchObject({ verdicts: [{ kind: 'held' }], example: 'faultFree' })
    const forced = at('correct', '1')
    expect(forced).toMatchObject({ verdicts: [{ kind: 'held' }], example: 'continued' })
    expect(storyOf(forced.token).trace.map(({ kind }) => kind)).toContain('restart')
    expect(forced.scenes[forced.steps[7].scene].nodes[1]).toMatchObject({ name: 'rm1', status: 'in doubt' })
    expect(advice()).toEqual([])
  })

  test('an If comment ends the run of the settings that it selects', { tags: 'full' }, () => {
    const { at, advice, figure, cell } = played([
      '# Controls: rule.forceVote, crashes=0|1',
      '# If crashes=0: Nobody crashes.',
      '# If correct: The vote is on disk,',
      '# If: so rm1 waits.',
      '# If crashes=7: Never shown.',
      ...UNFORCED,
    ])
    const written = (run) => run.steps.slice(-2).map((step) => step.written)
    expect(written(at('correct', '0'))).toEqual([null, 'Nobody crashes.'])
    expect(written(at('correct', '1'))).toEqual([null, 'The vote is on disk, so rm1 waits.'])
    expect(figure.steps).toHaveLength(8)
    expect(figureTexts(cell)).toContain('The vote is on disk, so rm1 waits.')
    expect(advice()).toMatchObject([{ message: expect.stringContaining('"# If crashes=7" applies to no') }])
  })

  test('resize the cluster, and keep the ranges within it', () => {
    const [cell] = cellsOf(
      lessonOf(['# Controls: nodes=3|5, r=1..nodes, w=1..nodes', 'cluster abd s1 s2 s3 r=1 w=2']),
    )
    const { controls } = figureSpecOf(cell)
    expect(settingsOf(controls)).toHaveLength(3 * 3 + 5 * 5)
    expect(commandsAt(cell, ['5', '4', '2'])[0].text).toBe('cluster abd s1 s2 s3 s4 s5 r=4 w=2')
    expect(changeSetting(controls, ['5', '4', '2'], 0, '3')).toEqual(['3', '3', '2'])
  })

  test.each([
    ['see below', /is not a control/],
    ['drops=0|1', /no word drops=/],
    ['crashes=0|2', /crashes=1, which its control doesn't offer/],
    ['crashes', /at least two different values/],
    ['crashes=0|1, crashes=1|2', /two controls for crashes/],
    ['crashes=0|1 "Crashes: a|b|c"', /2 values but 3 labels/],
    ['crashes=0..999', /more than 64 settings/],
    ['nodes=3|many', /sizes of the cluster/],
  ])('"%s" is reported at its line, and the cell still runs', (text, message) => {
    const { cell, figure, advice } = played([`# Controls: ${text}`, ...UNFORCED])
    expect(figureSpecOf(cell).controls).toEqual([])
    expect(figure.verdicts).toHaveLength(1)
    expect(advice()).toMatchObject([{ line: cell.line + 1, message: expect.stringMatching(message) }])
  })

  test.each([
    ['# Controls: rule.isNew=always', /the control rule.isNew of the cell c0 changes nothing/],
    ['# Controls: rule.forceVot', /cannot run with rule.forceVot=never/],
    ['#0: Start.\n\n#2: A.\n#1: B.', /"#1: B." covers no step/],
    ['#0: Start.\n\n#2: A.\n#8: B.', /"#8: B." is past the last step, 7/],
  ])('the audit reports "%s"', { tags: 'full' }, (comment, message) => {
    const { advice } = played([...UNFORCED.slice(0, 2), comment, UNFORCED[2]])
    expect(advice()).toMatchObject([{ message: expect.stringMatching(message) }])
  })
})

test('lessons that run in parallel come back in order, with every setting', { tags: 'full' }, async () => {
  const lessons = [['# Controls: crashes=0|1', ...UNFORCED], DOUBT, COMMIT].map((lines) => lessonOf(lines))
  const pool = new LessonPool(lessons, INPUT, kitFile('kernel.js'))
  const results = await Promise.all(lessons.map((lesson) => pool.run(lesson))).finally(() => pool.close())
  expect(results.map(({ cells }) => cells[0].figure)).toEqual(
    lessons.map((lesson) => new LessonRun(lesson, INPUT).run('c0').figure),
  )
  expect(Object.values(results[0].variants.get('c0')).map(({ verdicts }) => verdicts[0].kind)).toEqual([
    'held',
    'broken',
  ])
})

test('a search with show=levels grows by one level per step, and its counts are those of shorter searches', () => {
  const search = 'explore AC1 crashes=1 timeouts=0'
  const figureOf = (more: string) =>
    new LessonRun(lessonOf([UNFORCED[0]!, COMMIT[1]!, `${search} ${more}`]), INPUT).run('c0').figure!
  const { picture, steps, scenes, views } = figureOf('show=levels')
  const levels = steps.map(({ scene }) => scenes[scene]!.levels!)
  expect([picture, views]).toEqual(['levels', []])
  expect(levels.map(({ reached }) => reached)).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  expect(levels[7]!.isViolated).toBe(true)
  const upToFive = levels[7]!.counts.slice(0, 6).reduce((sum, count) => sum + count)
  expect(figureOf('depth=5').verdicts[0]!.bound).toMatchObject({ worlds: upToFive })
})

test('a picture marks only the properties that its cell names', () => {
  const restarted = [
    ...['cluster leases server c1', 'request ann c1 get', 'run 8ms', 'crash server', 'restart server'],
    ...['request bob server put value=A', 'run 50ms', 'request ann c1 get', 'run 5ms'],
  ]
  const marked = (...more: string[]) => played([...restarted, ...more]).figure.spans!.violation?.property
  expect(marked('show spans')).toBe('ReadsLocally')
  expect(marked('check ReadsLocally', 'show spans')).toBe('')
  expect(marked('check Linearizable', 'show spans')).toBeUndefined()
  const { spans, views } = played([
    ...restarted,
    'show spans',
    'check Linearizable',
    'show spans from 5ms',
  ]).figure
  expect(spans!.timesMs[0]).toBe(5)
  expect(views).toMatchObject([{ picture: { violation: null } }])
})

describe('the wording of a figure', () => {
  const reasonOf = ({ figure }: ReturnType<typeof played>) =>
    verdictWords(allVerdicts(figure)[0], figure).detail

  test('a reason never starts in lower case, and its first word keeps its case', () => {
    expect(verdictWords(played(UNFORCED).figure.verdicts[0]).detail).toMatch(/^Reason: t1 was committed/)
  })

  test('a reason names the node behind each transaction that the picture does not name', () => {
    const skew = [
      'cluster percolator ann carl oracle row1 row2 job=go-home',
      'run 28ms',
      'check Serializable',
    ]
    expect(reasonOf(played(skew))).toMatch(/if t7 \(ann\) comes first, t8 \(carl\) should .*; if t8 comes/)
  })

  test('quotation marks are curly, except in code and in data', () => {
    const { cell, said, figure } = played([
      '# Figure: A read of "A"',
      'cluster abd s1 s2 s3 r=1 w=1',
      'client ann s1 put value=A then s3 get',
      '#4: "A" is in `put "A"`, x="A" and ["A", "B", "C"], says "s1".',
      'explore Linearizable',
    ])
    expect(figureSpecOf(cell).caption).toBe('A read of “A”')
    expect(said).toContain('“A” is in `put "A"`, x="A" and ["A", "B", "C"], says “s1”.')
    expect(verdictWords(figure.verdicts[0]).detail).toMatch(/^Stale read: .* written “A”\.$/)
  })

  test('a setting ends with the comment for its verdict', () => {
    const { cell, at, advice } = played([
      '# Controls: r=1|2|3',
      '# If holds: The quorums overlap.',
      '# If violated: They can miss each other.',
      'cluster abd s1 s2 s3 r=1 w=1 rule.writeBack=never',
      'client ann s1 put value=A then s3 get',
      'explore Linearizable',
    ])
    const endings = [at('2'), at('3')].map((run) => stepSentence(cell, run, run.steps.length - 1))
    expect(endings).toEqual(['They can miss each other.', 'The quorums overlap.'])
    expect(advice()).toEqual([])
    expect(otherSettings(cell)).toEqual([
      'In the settings that pass: The quorums overlap.',
      'In the settings that fail: They can miss each other.',
    ])
  })

  test('a page shows code as code, and a name such as l2 in a font that tells l from I', () => {
    const { cell, figure } = played([
      '# Figure: The rule `relay`',
      '# Show: orders',
      '# Draw: across',
      'cluster signed-messages c l1 l2',
      '#: l2 hears from c.',
      'run 3ms',
    ])
    const html = runHtml(cell, figure, 'title')
    expect(html).toContain('The rule <code>relay</code></figcaption>')
    expect(html).toMatch(/<b[^>]*--mono[^>]*>l2<\/b> hears from <b>c<\/b>/)
    expect(spaceTimeHtml(figure.spaceTime)).toMatch(/<text[^>]*--mono[^>]*>l2</)
  })
})
