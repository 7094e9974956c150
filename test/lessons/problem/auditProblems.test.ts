/** Tests how problems are parsed, generated and checked. */
// @module-tag full
import { expect, test } from 'vitest'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { audit, LESSON, RECORDED, SOURCE, versionsIn } from './sampleProblem.ts'

const withScript = (script: string): string => SOURCE.replace(/cluster abd.*enough\./s, script)
const issuesOf = (...args: Parameters<typeof audit>) =>
  audit(...args).issues.map(({ line, message }) => `${line}: ${message}`)
const seedsIn = (text: string | null) => versionsIn(text).map(({ seed }) => seed)

test('records equally many versions of each key, and asks the first two', () => {
  const counts = [...Map.groupBy(versionsIn(RECORDED), ({ key }) => key).values()].map(({ length }) => length)
  expect(counts.length).toBeGreaterThan(2)
  expect(new Set(counts).size).toBe(1)
  expect(cellsOf(LESSON).map(({ id }) => id)).toEqual(['read', 'read-2'])
  expect(audit(SOURCE, RECORDED, false)).toEqual({ issues: [], text: RECORDED })
})

test('prefers the versions that a mistake gets wrong', () => {
  const isTrap = ({ key, mistaken }) => mistaken[0] !== key
  const unguided = audit(SOURCE.replace(/^mistake.*\n/m, '')).text
  const traps = (text: string | null) => versionsIn(text).filter(isTrap).length
  expect(traps(RECORDED)).toBeGreaterThan(traps(audit(SOURCE, unguided).text))
})

test('an update keeps the recorded seeds, after any that the author pins', () => {
  const seeds = seedsIn(RECORDED)
  expect(seedsIn(audit(SOURCE.replace('count>=1', 'count>=2'), RECORDED).text)).toEqual(seeds)
  const pinned = SOURCE.replace('draws=', `seeds=${seeds.at(-1)} draws=`)
  expect(seedsIn(audit(pinned, RECORDED).text)).toEqual([seeds.at(-1), ...seeds.slice(0, -1)])
})

test('keys that were recorded for another script are never asked', () => {
  const changed = SOURCE.replace('each a|b', 'each b|a')
  expect(cellsOf(parseLesson('01-reads.md', changed, RECORDED))).toEqual([])
})

test('reports wrong keys, and leaves a damaged file alone', () => {
  const swapped = RECORDED.replace(
    /"key":"(first|second)"/g,
    (_, key) => `"key":"${key === 'first' ? 'second' : 'first'}"`,
  )
  expect(issuesOf(SOURCE, swapped, false)[0]).toContain('no longer gives')
  expect(audit(SOURCE, '<<<<').text).toBe('<<<<')
  expect(issuesOf(SOURCE, '<<<<')).toEqual(['6: problems/01-reads.json is damaged'])
})

test.each([
  ['show cluster', 'show properties', /^12: the picture is ambiguous.*in "show disk", only one has/],
  ['scatter loss=1; ', '', /^12: .* hides messages in flight/],
  ['deliver put', 'deliver put; delivr all', /^10: "delivr all" never applies/],
  ['get_ok@bob', 'got_ok@bob', /^15: the goal is never reached.*get_ok@bob/],
  ['draws=90', 'draws=5', /^15: the keys are unbalanced/],
  [
    '; deliver all\ndoes get_ok@bob:value={?}',
    '\ncan get_ok:value={?} with states=2',
    /^15: the search .* gave up/,
  ],
  ['count>=1', 'rule.quorum=none-such', /^16: .*none-such/],
  ['scatter {2..5}', 'scatter some', /^10: write it like/],
])('with "%s" changed to "%s", nothing is recorded', (from, to, message) => {
  const { issues, text } = audit(SOURCE.replace(from, to))
  expect(issues.map(({ line, message }) => `${line}: ${message}`)).toEqual([expect.stringMatching(message)])
  expect(text).toBeNull()
})

test('a "no" that another timeout would turn into a "yes" is discarded', () => {
  const script = `cluster two-phase-commit tm rm1 rm2
request ann tm begin tx=t1; deliver begin; scatter {0..2} loss=0.3
show cluster; show messages
each commit|abort
can decide@rm1:decision={?}`
  expect(issuesOf(withScript(script))[0]).toContain('if more timers fire')
})

test.each([
  ['each a|b', 'each a|b|c', /:13: .*two candidates/],
  ['draws=90', 'draw=90', /:6: .*no setting "draw"/],
  ['draws=90', 'shown=0', /:6: shown= needs a number/],
  ['does get_ok', 'expect get_ok', /:15: a script ends with/],
  [' :: A', ' A', /:16: a mistake is written/],
  ['show cluster', '# none', /:13: a problem needs a picture/],
])('rejects "%s" changed to "%s" at its line', (from, to, message) => {
  expect(() => parseLesson('01-reads.md', SOURCE.replace(from, to))).toThrow(message)
})

test('a problem block without a script stays text', () => {
  const { parts } = parseLesson('01-reads.md', withScript('Prove it.'))
  expect(parts).toMatchObject([{ kind: 'prose', markdown: expect.stringContaining('Prove it.') }])
})
