/** Fuzzes the scenario language: any input gives a result or a located error, never an internal error. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import {
  explainProblem,
  goldenText,
  LineProblem,
  parseScenario,
  play,
} from '../../../src/core/scenario/play.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { Session } from '../../../src/core/scenario/session.ts'

const RUNS = Number(process.env['SEEDS'] ?? 150)
const newSession = () => new Session({ protocols, alternatives, commands })

const VALUES = [
  '',
  '0',
  '1',
  '2',
  '-1',
  '0.5',
  '5..1',
  '1/0',
  '0/1',
  '3ms',
  'any',
  'null',
  'true',
  'x',
  'a,b',
]
const ODD = ['[]', '{}', '[null]', '{"a":1}', '[1e999]', '"', '__proto__', 'constructor', '9'.repeat(400)]
const WORDS = [
  'from',
  'to',
  'by',
  'then',
  'no',
  'ok',
  'all',
  '|',
  ',',
  '=',
  '#',
  'a=',
  '__proto__=',
  'a.b.c=',
]
/** The settings that keep a search tiny. They come last, and so override any earlier ones. */
const LIMITS: { readonly [command: string]: string } = { explore: ' worlds=20', simulate: ' until=5ms' }
/** These can start a search that no argument bounds. */
const UNBOUNDED = ['fuzz', 'concurrency', 'check']

/** A line as a series of choices. Most words come from tab completion, so that lines get past the first check. */
const choices = fc.array(
  fc.nat({ max: 9999 }).chain((n) => fc.tuple(fc.constant(n), fc.noBias(fc.nat()))),
  { maxLength: 6 },
)

function lineOf(session: Session, start: string, picks: readonly (readonly [number, number])[]): string {
  return picks.reduce((line, [kind, n]) => {
    const pick = (list: readonly string[], by = n) => list[by % list.length]!
    const offered = session.complete(`${line} `)
    const word = pick(offered.length > 0 && kind % 5 > 0 ? offered : [...VALUES, ...ODD, ...WORDS])
    const isOpen = word.endsWith('=') || (word.includes('=') && kind % 3 === 0)
    return `${line} ${isOpen ? word.replace(/=.*/, '=') + pick([...VALUES, ...ODD], kind) : word}`
  }, start)
}

function execute(session: Session, line: string): void {
  const [run, steps] = [session.run, session.run?.moments.length]
  try {
    const { view } = session.execute(line)
    if (view !== null) goldenText([view])
  } catch (error) {
    if (!(error instanceof ScenarioProblem)) throw error
    expect(error.column).toBeLessThanOrEqual(line.length + 1)
    expect(explainProblem(line, error)).toContain('^')
    expect(session.run).toBe(run)
    expect(session.run?.moments.length).toBe(steps)
  }
}

test.each(['cluster fallback needed={}', 'cluster fallback needed=[1e999]'])(
  '%s is a located error',
  (line) => {
    expect(() => newSession().execute(line)).toThrow(ScenarioProblem)
  },
)

test('a number of faults that would exhaust memory is a located error', () => {
  const session = newSession()
  session.execute('cluster two-phase-commit')
  expect(() => session.execute('simulate partitions=100001')).toThrow('at most 100000 partitions')
})

test('generated commands on any protocol', { tags: 'full', timeout: 300_000 }, () => {
  const names = commands.map(({ name }) => name).filter((name) => !UNBOUNDED.includes(name))
  const command = fc.noBias(fc.constantFrom(...names, 'request', 'request', 'deliver', 'step'))
  const lines = fc.array(fc.tuple(command, choices), { minLength: 8, maxLength: 16 })
  const protocol = fc.noBias(fc.constantFrom(...protocols.map(({ name }) => name)))
  fc.assert(
    fc.property(protocol, choices, lines, (name, settings, rest) => {
      const session = newSession()
      const typed: string[] = []
      const type = (line: string) => {
        typed.push(line)
        execute(session, line)
      }
      try {
        type(lineOf(session, `cluster ${name}`, settings.slice(0, 2)))
        if (session.run === null) type(`cluster ${name}`)
        for (const [start, picks] of rest) {
          const line = lineOf(session, { expect: 'expect no', watch: 'watch 9ms' }[start] ?? start, picks)
          // Replace the counts and durations that would take thousands of steps.
          type(
            (/^(run|step|watch)/.test(line) ? line.replace(/9{400}|\b(1s|[15]00ms|until)/g, '9') : line) +
              (LIMITS[start] ?? ''),
          )
        }
      } catch (error) {
        throw new Error(typed.join('\n'), { cause: error })
      }
    }),
    { seed: 1, numRuns: RUNS },
  )
})

test('arbitrary text as a scenario file', { tags: 'full' }, () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 5 }),
    fc.constantFrom('\n', '\r', ' ', '\n----\n', '\u201c', '\u00a0', ...VALUES, ...ODD, ...WORDS),
    fc.constantFrom(...commands.map(({ name }) => `\n${name} `)),
    fc.constantFrom(
      '\nhistory ann write ',
      '\nhistory ann read ',
      '\nhistory ann txn ',
      '\njudge Linearizable',
    ),
  )
  fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const { commands: lines } = parseScenario(pieces.join(''))
      try {
        goldenText(play(newSession(), lines).views)
      } catch (error) {
        if (!(error instanceof LineProblem)) throw error
        expect(lines).toContainEqual({ line: error.line, text: error.text })
      }
    }),
    { seed: 1, numRuns: RUNS },
  )
})
