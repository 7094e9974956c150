/** Tests that expected output survives a change of wording, but no change of results. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { newLessonRun, newSession } from '../../../../cli/course/newSession.ts'
import { matchOutput } from '../../../../src/compat/recordings/matchOutput.ts'
import { sameReason } from '../../../../src/compat/recordings/sameFacts.ts'
import { linesView, type View } from '../../../../src/core/base/view.ts'
import { protocols } from '../../../../src/core/protocols/index.ts'
import { goldenText, parseScenario, play, withExpected } from '../../../../src/core/scenario/play.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { matchCell } from '../../../../src/lessons/run/matchCell.ts'

const scenario = parseScenario(readFileSync(new URL('released.scenario', import.meta.url), 'utf8'))
const RELEASED = scenario.expected!
const { views } = play(newSession(), scenario.commands)
const source = { commands: scenario.commands.map(({ text }) => text).join('\n'), protocols }

type Edit = readonly [string | RegExp, string]

function edited(text: string, [from, to]: Edit): string {
  const changed = text.replace(from, to)
  expect(changed).not.toBe(text)
  return changed
}

const REWORDINGS: readonly Edit[] = [
  [/worlds/g, 'states'],
  [/held in all/g, 'holds in a total of'],
  ['broken in 4 steps', 'violated by a counterexample of 4 steps'],
  ['\no1 at bank took effect 2 times', '\nDuplicate execution: request o1 was applied\ntwice by bank.'],
  ['gave up: depth 3', 'inconclusive: reached the depth limit of 3'],
  [/This is not a pass[^.]*\. It saw/, 'A violation may exist. The search covered'],
  [/held so far {2}/g, 'holds  '],
  [/bob reads "old" fits[\s\S]*answered/, 'Stale read: "new" was already stored when bob read "old".'],
  [/Effect once: [^\n]*\n[^\n]*/, 'Idempotence: no node applies a request again'],
  ['property         says', 'property  description'],
  [
    /node {2}messages sent {2}forced writes\n.*\n.*\n.*/,
    'node  messages  fsyncs\nshop  2         0\nbank  2         2\nall   4         2',
  ],
  ['   node  what     now', '   node  field    value'],
  ['others may be', 'concurrent with'],
  ['nothing is in flight', 'no messages are in flight'],
  ['13 steps in 500 ms: 9 messages, 1 lost', 'ran 13 steps over 500 ms, with 9 messages sent and 1 dropped'],
]

const CHANGES: readonly Edit[] = [
  ['AC1 AC2  held', 'AC1 AC2  broken'],
  ['AC1 AC2  held', 'AC1 AC2  never held'],
  ['AC1  gave up', 'AC1  held'],
  ['AC1 AC2  held', 'AC1  held'],
  ['AC1 AC2  held', 'AC1 AC2 AC3  held'],
  ['EffectOnce  broken', 'EffectTwice  broken'],
  ['broken       EffectOnce', 'held so far  EffectOnce'],
  ['held    Seq', 'broken  Seq'],
  ['held so far  Attributed\n', ''],
  ['held so far  Attributed', 'held so far  Booked'],
  ['1 crash of tm', '1 crash of rm1'],
  ['1 crash of tm', '1 crash'],
  ['1 crash of tm', '1 process crash of tm'],
  ['tm, 3 timeouts', 'tm, 3 pauses'],
  ['tm, 3 timeouts', 'tm, any number of timeouts'],
  ['all 15', 'the first 15'],
  ['; it had a fault, after which nothing is demanded', ''],
  ['1 lost', '1 crash'],
  ['\no1 at bank', '\no1 at shop'],
  ['EffectOnce       o1 at bank took effect 2 times', 'EffectOnce       bank applied o1 3 times'],
  ['EffectOnce       o1 at bank took effect 2 times', 'EffectOnce       o1 was applied by shop 2 times'],
  ['\no1 at bank took effect 2 times', '\no1 at bank took effect 2 times\nAC1  held in 1 random run'],
  ['bob reads "old"', 'bob reads "new"'],
  ['bob reads "old"', 'ann reads "old"'],
  ['└ old', '└ new'],
  ['○ retry', '○ check'],
  ['open     none', 'open     some'],
  ['balance  20', 'deposit  20'],
  ['bank  add id=o1', 'bank  pay id=o1'],
  ['o1 o1  synced', 'o1 o1  not synced'],
  ['no answer yet', 'ok'],
  ['messages sent  forced writes', 'forced writes  messages sent'],
  ['phase  others', 'votes  others'],
  ['Attributed       Attr', 'Available        Attr'],
  ['nothing is in flight', 'from  to  message'],
  ['nothing is in flight', 'something is in flight'],
  ['\no1 at bank took effect 2 times', '\no1 at bank took effect late'],
  ['nothing is in flight\n\n', ''],
  [/$/, '\n\nheld so far  AC1'],
  [/\n\nbroken {2}Linearizable[\s\S]*/, ''],
]

const REWORDED = REWORDINGS.reduce(edited, RELEASED)

describe('the output of a scenario', () => {
  test('matches what a released version printed', () => {
    expect(matchOutput(views, RELEASED, source).kind).not.toBe('different')
    expect(matchOutput(views, goldenText(views), source)).toEqual({ kind: 'exact' })
  })

  test.each(REWORDINGS)('matches with %s reworded', (...edit) => {
    expect(matchOutput(views, edited(RELEASED, edit), source)).toEqual({ kind: 'reworded' })
  })

  test('matches with everything reworded at once', () => {
    expect(matchOutput(views, REWORDED, source)).toEqual({ kind: 'reworded' })
  })

  test.each(CHANGES)('differs if %j is changed to %j', (...edit) => {
    expect(matchOutput(views, edited(RELEASED, edit), source).kind).toBe('different')
  })

  test('differs if any one number is changed, whether or not the text is reworded', { tags: 'full' }, () => {
    for (const text of [RELEASED, REWORDED])
      for (const { index } of text.matchAll(/\d(?!\d)/g)) {
        const changed = `${text.slice(0, index)}${text[index] === '7' ? 8 : 7}${text.slice(index + 1)}`
        expect(matchOutput(views, changed, source).kind, text.slice(index - 30, index + 1)).toBe('different')
      }
  })

  test('is reported at the changed result, not at an earlier rewording', () => {
    const text = edited(REWORDED, ['balance  20', 'balance  10'])
    expect(matchOutput(views, text, source)).toEqual({
      kind: 'different',
      at: text.split('\n').indexOf('   bank  balance  10'),
      expected: '   bank  balance  10',
      printed: '   bank  balance  20',
    })
  })

  test('matches the first release, which printed a null value as "nothing"', () => {
    const lines = [
      'cluster single-copy-register s1',
      'request ann s1 get',
      'deliver all',
      'judge Linearizable',
    ]
    const session = newSession()
    const read = lines.flatMap((line) => session.execute(line).view ?? [])
    const kindWith = (value: string) =>
      matchOutput(read, edited(goldenText(read), [/\(empty\)/g, value]), source).kind
    expect([kindWith('nothing'), kindWith('written')]).toEqual(['reworded', 'different'])
  })

  test('of a picture of spans may use an earlier label for an event, but not any other label', () => {
    const session = newSession()
    const lines = [
      'cluster redlock ann bob s1',
      'fire ann attempt',
      'deliver set',
      'deliver yes',
      'clock s1 +40ms',
      'fire bob attempt',
      'deliver set',
      'deliver yes',
      'show spans',
    ]
    const spans = lines.flatMap((line) => session.execute(line).view ?? [])
    const kindWith = (label: string) => {
      const relabeled = JSON.parse(edited(JSON.stringify(spans), [/holds until/, label])) as View[]
      return matchOutput(spans, goldenText(relabeled).trimEnd(), source).kind
    }
    expect([kindWith('has it until'), kindWith('lost it at')]).toEqual(['reworded', 'different'])
  })

  test('must be exact in a view that declares no prose', () => {
    const table: View = { kind: 'table', columns: ['worlds'], rows: [[{ text: '3' }]] }
    expect(matchOutput([table], 'states\n3', source).kind).toBe('different')
    expect(matchOutput([linesView('3 worlds')], '3 states', source).kind).toBe('different')
  })
})

test.each([
  [
    'bob reads (empty) fits nowhere: after ann writes "A"',
    'Stale read: bob read an empty value, not "A".',
    true,
  ],
  ['the story ends with l1 in doubt', 'the counterexample ends with l1 in doubt', true],
  ['l1 decides to attack', 'l1 decides to retreat', false],
  ['rm1 committed, and rm2 aborted', 'Disagreement: rm1 chose abort while rm2 chose commit', false],
  ['n1 and n2 lead term 3', 'n1, n2 and n3 lead term 3', false],
  ['bob read 1 after 2', 'the value went from 2 to 2 for bob', false],
  ['the balance is -5', 'the account now shows 5', false],
  ['l1 decides', '', false],
])('without a diagram, the reasons %j and %j agree: %s', (old, now, agree) => {
  const data = { names: new Set(['ann', 'bob']), seen: new Set<string>() }
  expect([sameReason(old, now, data, false), sameReason(now, old, data, false)]).toEqual([agree, agree])
})

describe('a cell', () => {
  const lessonWith = (cell: string) =>
    parseLesson(
      '14-own.md',
      `---\ntitle: Own\nunit: Own\nminutes: 5\nneeds: []\nexercises: []\nsources: []\n---\n\n\`\`\`${cell}\n\`\`\`\n`,
    )

  test.each([
    ['holds  AC1', { matches: true, isReworded: true }],
    ['violated  AC1', { matches: false }],
  ])('that expects %j is marked %j', (expected, state) => {
    const lesson = lessonWith(`scenario id=one\ncluster two-phase-commit\ncheck AC1\n----\n${expected}`)
    expect(newLessonRun(lesson).run('one')).toMatchObject(state)
  })

  test('of TypeScript must match exactly', () => {
    const lesson = lessonWith('ts id=one\n1\n----\n3 states')
    const { cell } = newLessonRun(lesson).cells[0]!
    const summary: View = { kind: 'lines', prose: 'summary', lines: [[{ text: '3 worlds', tone: 'plain' }]] }
    expect(cell.kind === 'ts' && matchCell(lesson, cell, [summary], protocols)).toEqual({ matches: false })
  })
})

test.each([
  ['check\n', 'check\n----\nnew\n'],
  ['# note\r\ncheck\r\n----\r\nold\r\n\r\nolder', '# note\r\ncheck\r\n----\r\nnew\r\n'],
])('recording new output in %j keeps the commands and line endings', (before, after) => {
  expect(withExpected(before, 'new')).toBe(after)
})

test('a search of a single state still matches the wording "all 1 state"', () => {
  const commands = 'cluster two-phase-commit\nexplore AC1 timeouts=any'
  const now = play(newSession(), parseScenario(commands).commands).views
  expect(goldenText(now)).toContain('held in 1 state up to')
  const old = 'AC1  held in all 1 state up to depth 1; any number of timeouts'
  expect(matchOutput(now, old, { commands, protocols })).toEqual({ kind: 'reworded' })
})

describe('output recorded before a protocol gained properties and marks', () => {
  function kindOf(commands: string, ...edits: Edit[]) {
    const now = play(newSession(), parseScenario(commands).commands).views
    return matchOutput(now, edits.reduce(edited, goldenText(now).trimEnd()), { commands, protocols }).kind
  }

  test('matches without an added property that held', () => {
    const simulate = 'cluster raft-key-value\nsimulate seed=4 until=300ms'
    expect(kindOf(simulate, [' Progress', ''])).toBe('reworded')
    expect(kindOf(simulate, [' Linearizable', ''])).toBe('different')
    expect(kindOf('cluster deposit\ncheck', [/\n.*Booked.*/, ''])).toBe('reworded')
    expect(kindOf('cluster outbox\nshow properties', [/\nInOrder.*(\n .*)*/, ''])).toBe('reworded')
  })

  test('differs without a property that a command names, or that is violated', () => {
    expect(kindOf('cluster deposit\ncheck EffectOnce Booked', [/\n.*Booked.*/, ''])).toBe('different')
    const moved = 'cluster hash-slots\nsimulate seed=1 until=600ms'
    expect(kindOf(moved, [/\n\nKeysStay[\s\S]*/, ''])).toBe('different')
  })

  test('matches without the added marks, but not without only some of them or another row', () => {
    const write =
      'cluster write-lease\nrequest ann a put value=A\nrequest bob b put value=B\nrun 5ms\nshow timeline'
    expect(kindOf(write, [/\n.*✓ (waits|served).*/g, ''])).toBe('reworded')
    expect(kindOf(write, [/\n.*✓ waits.*/, ''])).toBe('different')
    expect(kindOf(write, [/\n.*✓ (waits|served|lease 1).*/g, ''])).toBe('different')
  })

  test('matches around a command that lists no verdict', () => {
    const commands = 'cluster rolling-upgrade\nsimulate seed=1 until=600ms\nshow costs'
    expect(kindOf(commands, ['14 steps in', 'ran 14 steps in'])).toBe('reworded')
  })
})

test('the choices of the first release match, with their options counted from 0', () => {
  const commands = 'cluster tcommit\nshow choices'
  const now = play(newSession(), parseScenario(commands).commands).views
  const kindOf = (...picks: string[]) =>
    matchOutput(now, picks.map((pick) => `spec's timer next fires, picking ${pick}`).join('\n'), {
      commands,
      protocols,
    }).kind
  expect(kindOf('0 0', '0 2', '1 0', '1 2', '2 0', '2 2')).toBe('reworded')
  expect(kindOf('1 1', '1 3', '2 1', '2 3', '3 1', '3 3')).toBe('different')
  expect(kindOf('0 0', '0 2', '1 0', '1 2', '2 0')).toBe('different')
})

test('a diagram of Spread still matches the label "hears nothing", beside newer wording', () => {
  const commands = [
    'cluster gossip a b c d way=push rule.partners=children network=set',
    'request ann a put key=x value=A',
    'explore Spread crashes=1 may-crash=b timeouts=any',
  ].join('\n')
  const now = play(newSession(), parseScenario(commands).commands).views
  const released = edited(goldenText(now), [/no update yet/g, 'hears nothing']).trimEnd()
  expect(matchOutput(now, released, { commands, protocols }).kind).toBe('reworded')

  const timeline = (label: string): View => ({
    kind: 'timeline',
    lanes: ['a', 'b'],
    rows: [
      { label: '1', step: 0, what: { kind: 'mark', lane: 'a', mark: 'resume', text: 'resumes' } },
      { label: '', step: 0, what: { kind: 'mark', lane: 'a', mark: 'doubt', text: label } },
    ],
  })
  const mixed = goldenText([timeline('hears nothing')]).trimEnd()
  expect(matchOutput([timeline('no update yet')], mixed, source).kind).toBe('reworded')
})
