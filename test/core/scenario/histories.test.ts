/** Tests the `history`, `judge` and `client` commands and their error messages. */
import { describe, expect, test } from 'vitest'
import { historyView } from '../../../src/core/draw/history.ts'
import { timelineSentences } from '../../../src/core/draw/text.ts'
import { historyOfEvents } from '../../../src/core/history/read.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { explainProblem, goldenText } from '../../../src/core/scenario/play.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { keep, replayRun } from '../../../src/core/scenario/replayRun.ts'
import { Session } from '../../../src/core/scenario/session.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'

const input = { protocols, alternatives, commands }

function played(...lines: readonly string[]): Session {
  const session = new Session(input)
  for (const line of lines) session.execute(line)
  return session
}

const verdictsOf = (session: Session, line: string) =>
  session.execute(line).verdicts.map(({ property, kind }) => [property, kind])

describe('judge', () => {
  test('checks the history of the run: a read from the primary, and a stale read from a replica', () => {
    const clients = (cluster: string, second: string) =>
      played(
        cluster,
        'request ann p put value=A',
        'deliver put p',
        'deliver put_ok ann',
        `request bob ${second} get`,
        `deliver get ${second}`,
        'deliver get_ok bob',
      )
    const asked = 'judge Linearizable SequentiallyConsistent'
    expect(verdictsOf(clients('cluster replicated-register p r1', 'p'), asked)).toEqual([
      ['Linearizable', 'held'],
      ['SequentiallyConsistent', 'held'],
    ])
    expect(verdictsOf(clients('cluster replicated-register p r1', 'r1'), asked)).toEqual([
      ['Linearizable', 'broken'],
      ['SequentiallyConsistent', 'held'],
    ])
  })

  test('a manual history lasts until a new history or cluster is started', () => {
    const session = played('history', 'history ann write 1 ok', 'history bob read ok nothing')
    expect(verdictsOf(session, 'judge Linearizable')).toEqual([['Linearizable', 'broken']])
    session.execute('history')
    session.execute('history bob read ok nothing')
    expect(verdictsOf(session, 'judge Linearizable')).toEqual([['Linearizable', 'held']])
    session.execute('cluster single-copy-register s1')
    expect(session.written).toBe(null)
  })

  test('an operation without a response may take effect, but a failed one may not', () => {
    for (const [outcome, kind] of [
      ['', 'held'],
      ['info', 'held'],
      ['fail', 'broken'],
    ] as const)
      expect(
        verdictsOf(
          played('history', `history ann write 1 ${outcome}`, 'history bob read ok 1'),
          'judge Linearizable',
        ),
      ).toEqual([['Linearizable', kind]])
  })

  test('transactions are checked against isolation levels', () => {
    const skew = played(
      'history',
      'history t1 txn read x=(empty) write y=1',
      'history t2 txn read y=nothing write x=1 ok',
      'history t1 ok',
    )
    expect(verdictsOf(skew, 'judge SnapshotIsolated Serializable')).toEqual([
      ['SnapshotIsolated', 'held'],
      ['Serializable', 'broken'],
    ])
  })

  test('the diagram brackets each operation, and leaves the bracket open without a response', () => {
    const session = played('history', 'history ann write x=1', 'history bob read x ok 1', 'history ann info')
    expect(goldenText([session.execute('judge Linearizable').view!])).toMatchInlineSnapshot(`
      "          ann             bob
           1    ┌ write x=1
           2    │               ┌ read x
           3    │               └ 1
                ╎ no response

      held  Linearizable"
    `)
  })

  test('screen reader text distinguishes invocations from responses', () => {
    const view = historyView(
      historyOfEvents([
        {
          type: 'invoke',
          process: 'ann',
          f: 'txn',
          value: [
            ['read', 'x', null],
            ['write', 'x', 1],
          ],
        },
        { type: 'ok', process: 'ann', f: 'txn', value: null },
      ]),
    )
    expect(timelineSentences(view)).toEqual([
      'Step 1: ann asks: read x=(empty).',
      'ann asks: write x=1.',
      'Step 2: ann is told: committed.',
    ])
  })
})

describe('client', () => {
  const lines = [
    'cluster replicated-register p r1 r2',
    'client ann p put value=A then r1 get',
    'client bob r2 get',
  ]

  test('sends its next request in the step that delivers the previous reply', () => {
    const session = played(...lines, 'deliver put', 'deliver put_ok ann')
    expect(session.world.wire.map(({ body, from }) => `${from} ${body.type}`).sort()).toEqual([
      'ann get',
      'bob get',
      'p copy',
      'p copy',
    ])
  })

  test('is restored from tokens and saved runs', () => {
    const session = played(...lines, 'deliver put', 'deliver put_ok ann')
    const trace = storyOf(session.token())
    expect(Object.keys(trace.clients ?? {})).toEqual(['ann', 'bob'])
    for (const again of [trace, keep(session)!]) {
      const other = new Session(input)
      expect(replayRun(other, again)).toBe(null)
      expect(other.world).toEqual(session.world)
    }
  })

  test('is omitted from the token if the run has no clients', () => {
    expect(storyOf(played('cluster abd').token())).not.toHaveProperty('clients')
  })
})

test('a cell that starts with history resets it, and an adopted notebook preserves it', () => {
  const cell = (id: string, ...text: string[]) => `\`\`\`scenario id=${id}\n${text.join('\n')}\n\`\`\`\n`
  const source = `---\ntitle: T\nunit: U\nminutes: 1\n---\n${cell('a', 'history', 'history ann write 1 ok')}\n${cell('b', 'history bob read ok nothing', 'judge Linearizable')}\n${cell('c', 'history', 'history bob read ok nothing', 'judge Linearizable')}`
  const lesson = parseLesson('01-t.md', source)
  const notebook = new LessonRun(lesson, input)
  expect(notebook.run('b').verdicts).toMatchObject([{ kind: 'broken' }])
  const other = new LessonRun(lesson, input)
  other.adopt(notebook.record, new Session(input))
  expect(other.prompt('judge Linearizable').verdicts).toMatchObject([{ kind: 'broken' }])
  expect(notebook.run('c').verdicts).toMatchObject([{ kind: 'held' }])
})

describe('an error shows the column and leaves the session unchanged', () => {
  test.each<[string, readonly string[], string]>([
    [
      'no history at all',
      ['cluster single-copy-register s1', 'judge Linearizable'],
      '^ no client has sent a request yet',
    ],
    ['an empty history', ['history', 'judge Linearizable'], '^ the history is empty: write one'],
    ['no property', ['history', 'history ann write 1 ok', 'judge'], 'expected a property: Linearizable'],
    [
      'a property for another kind of history',
      ['history', 'history ann write 1 ok', 'judge Serializable'],
      '      ^ no property for this kind of history is called "Serializable"',
    ],
    [
      'an unknown event',
      ['history', 'history ann says 1'],
      '            ^ no event is called "says"; there are read, write, txn, ok, fail, info',
    ],
    ['no event', ['history ann'], 'expected event: read'],
    [
      'two outstanding invocations',
      ['history', 'history ann write 1', 'history ann read'],
      '^ ann starts an operation before ann.1 has returned',
    ],
    [
      'a response without an invocation',
      ['history', 'history ann ok'],
      '^ ann gets the response ok, but has no pending operation',
    ],
    [
      'a write without a value',
      ['history', 'history ann write'],
      'expected what is written, such as 1 or x=1. Try: 1',
    ],
    [
      'keyed and unkeyed operations mixed',
      ['history', 'history ann write x=1 ok', 'history ann write 2 ok'],
      'expected a key, such as x=1, as elsewhere in this history; found 2',
    ],
    [
      'a value in the response to a write',
      ['history', 'history ann write 1 ok 2'],
      '^ only the response to a read carries a value; found "2"',
    ],
    ['two values', ['history', 'history ann read ok 1 2'], '^ expected one value, or none'],
    [
      'a step without a value',
      ['history', 'history t txn read x ok'],
      '^ expected a key and a value, such as read x=1. Try: x=1',
    ],
    ['no steps', ['history', 'history t txn ok'], 'expected steps, such as: read x=0 write x=1'],
    [
      'a client after the first step',
      ['cluster abd', 'request c s1 get', 'client ann s1 get'],
      '^ scripted clients must be added before the first step',
    ],
    ['a client that is a node', ['cluster abd', 'client s1 s2 get'], '^ s1 is a node'],
    ['a client without a request', ['cluster abd', 'client ann s1'], 'expected request: put'],
    ['nothing after then', ['cluster abd', 'client ann s1 get then'], 'expected node: s1'],
    ['an unknown field', ['cluster abd', 'client ann s1 get x=1'], '"get" has no field "x"'],
    [
      'an extra argument',
      ['cluster abd', 'client ann s1 get s2 get'],
      '^ expected FIELD=VALUE or "then", found "s2". Try: then',
    ],
  ])('%s', (_name, lines, message) => {
    const session = played(...lines.slice(0, -1))
    const last = lines.at(-1)!
    const before = [session.run, session.written]
    let actual = ''
    try {
      session.execute(last)
    } catch (error) {
      if (!(error instanceof ScenarioProblem)) throw error
      actual = explainProblem(last, error)
    }
    expect(actual).toContain(message)
    expect([session.run, session.written]).toEqual(before)
  })
})

test.each<[string, readonly string[]]>([
  ['client ', ['client']],
  ['client ann ', ['s1', 's2', 's3']],
  ['client ann s1 g', ['get']],
  ['client ann s1 get ', ['then']],
  ['client ann s1 get then s2 p', ['put']],
  ['history ', []],
  ['history ann w', ['write']],
  ['judge Lin', ['Linearizable']],
])('completion of "%s"', (line, options) => {
  expect(played('cluster abd').complete(line)).toEqual(options)
})
