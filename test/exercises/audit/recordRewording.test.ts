/** Tests that an instructor can reword an exercise without invalidating stored results or old check names. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { knownAnswers } from '../../../src/exercises/audit/knownAnswers.ts'
import { renameProblems, untestedChecks } from '../../../src/exercises/audit/problems.ts'
import { recordRewording } from '../../../src/exercises/audit/recordRewording.ts'
import { checksHash, checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import { gradingVersion } from '../../../src/exercises/format/gradingVersion.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { currentCheckName, readRenames, renamesFile } from '../../../src/exercises/format/renames.ts'
import { NO_PROGRESS, withExercise } from '../../../src/learner/workspace/progress.ts'
import { withCurrentChecks } from '../../../src/learner/workspace/withCurrentChecks.ts'
import { runCli } from '../../e2e/runCli.ts'
import { AnswerFolder } from '../answers.ts'

let home: AnswerFolder
beforeEach(() => {
  home = new AnswerFolder()
})
afterEach(() => home.remove())

const checksText = (names: readonly string[], points = 1) =>
  `import { test } from 'vitest'\n${names.map((name) => `test('${name}', { meta: { rung: 1, points: ${points}, expected: 'e', why: 'w', hints: ['h'] } }, () => {})\n`).join('')}`

/** Writes a course with one exercise, and loads that. */
function exercise(course: string, names: readonly string[], files: object = {}, slug = '41-tickets') {
  const all = {
    'task.md': '# Tickets\n',
    'start.ts': '',
    'hidden/solution.ts': 'const one = 1\n',
    'hidden/checks.test.ts': checksText(names),
    ...files,
  }
  for (const [name, text] of Object.entries(all)) home.write(`${course}/exercises/${slug}/${name}`, text)
  return loadExercise(join(home.folder, course, 'exercises', slug))
}
const renamed = (checks: object) => ({ 'hidden/renamed.json': JSON.stringify({ checks }) })

test('reworded checks count as the earlier version, until they change again', () => {
  const [old, now] = [exercise('old', ['a', 'b']), exercise('now', ['a', 'c'])]
  const version = checksVersion(old)
  expect(checksVersion(now)).not.toBe(version)
  expect(recordRewording(now, old)).toEqual({ kind: 'recorded', version, renamed: 1 })
  expect([checksVersion(now), currentCheckName(now, 'b')]).toEqual([version, 'c'])
  expect(gradingVersion(now)).not.toBe(gradingVersion(old))
  expect(recordRewording(now, old).kind).toBe('unchanged')
  expect(checksVersion(exercise('now', ['a', 'c', 'd']))).not.toBe(version)
})

test('a second rewording leads back to the first version and names', () => {
  const [first, second] = [exercise('first', ['a']), exercise('second', ['b'])]
  recordRewording(second, first)
  const third = exercise('third', ['c'], { 'hidden/renamed.json': readFileSync(renamesFile(second), 'utf8') })
  recordRewording(third, second)
  expect(checksVersion(third)).toBe(checksVersion(first))
  expect(['a', 'b', 'constructor'].map((name) => currentCheckName(third, name))).toEqual([
    'c',
    'c',
    'constructor',
  ])
})

test('a result stored before the rewording was recorded stays fresh too', () => {
  const [old, now] = [exercise('old', ['a']), exercise('now', ['b'])]
  const hash = checksHash(now)
  recordRewording(now, old)
  const stored = { edition: hash, passedEditions: [hash, 'older'], hinted: { a: 2, b: 1 } }
  const { exercises } = withCurrentChecks(withExercise(NO_PROGRESS, 'tickets', stored), () =>
    readRenames(now),
  )
  const edition = checksVersion(now)
  expect(exercises['tickets']).toMatchObject({
    edition,
    passedEditions: [edition, 'older'],
    hinted: { b: 2 },
  })
})

test('reading whether an exercise was passed needs no file', () => {
  const unreadable = () => expect.unreachable()
  const progress = withCurrentChecks(withExercise(NO_PROGRESS, 'tickets', { passed: true }), unreadable)
  expect(progress.exercises['tickets']!.passed).toBe(true)
})

test.each([
  [checksText(['a', 'b', 'c']), 'the number of checks changed from 2 to 3'],
  [checksText(['a', 'c'], 2), 'the points or the level of "a" changed'],
  [checksText(['b', 'c']), 'it is unclear which check replaces "a": add it to hidden/renamed.json'],
])('more than a rewording is refused (%#)', (text, why) => {
  const now = exercise('now', [], { 'hidden/checks.test.ts': text })
  expect(recordRewording(now, exercise('old', ['a', 'b']))).toEqual({ kind: 'refused', why })
  expect(existsSync(renamesFile(now))).toBe(false)
})

test('wrong answers may name a check by its former name', async () => {
  const now = exercise('now', ['b'], {
    ...renamed({ a: 'b' }),
    'hidden/wrong/file.ts': '// fails: a\n',
    'hidden/wrong.md':
      '### edit\n\nIs wrong.\n\nFails: a\n\n```diff\n- const one = 1\n+ const one = 2\n```\n',
  })
  expect((await knownAnswers(now)).wrong.map(({ expected }) => expected)).toEqual(['b', 'b'])
})

test('a variant with the released names needs no wrong answers for them', () => {
  const variant = exercise('now', ['has no edge', 'added'], {}, '07-token-bucket')
  expect(untestedChecks(variant, [])).toEqual([expect.stringContaining('"added"')])
})

test('audit reports entries that lead to no check or hide a current one', () => {
  expect(renameProblems(exercise('now', ['a', 'b'], renamed({ a: 'b', c: 'd', d: 'c', e: 'b' })))).toEqual([
    expect.stringContaining('"a", which is still a check'),
    expect.stringMatching(/"c".*not a check/),
    expect.stringMatching(/"d".*not a check/),
  ])
})

test.each(['{', '{ "check": {} }', '{ "checks": { "a": 1 } }', '[1]'])(
  'the invalid file %s is reported',
  (text) => {
    expect(() => exercise('now', ['a'], { 'hidden/renamed.json': text })).toThrow(/renamed\.json: /)
  },
)

test('a new handout keeps the version of the old one, and names no private check', {
  tags: 'full',
  timeout: 300_000,
}, () => {
  const run = (...words: string[]) => {
    const { status, stdout, stderr } = runCli(words, {
      cwd: home.folder,
      env: { HOME: home.folder, SPLITBRAIN_WORKSPACE: join(home.folder, 'workspace') },
    })
    expect(status, stdout + stderr).toBe(0)
    return stdout
  }
  const hidden = 'exercises/07-token-bucket/hidden'
  for (const course of ['old', 'now']) {
    home.write(
      `${course}/course.yaml`,
      'id: limits\ntitle: Limits\nlessons: []\nassignments:\n  hw1:\n    exercises: [token-bucket]\n',
    )
    run('new', 'variant', 'token-bucket', '--course', course)
    home.write(`${course}/${hidden}/private.test.ts`, checksText([`secret ${course}`]))
  }
  const checks = readFileSync(join(home.folder, 'now', hidden, 'checks.test.ts'), 'utf8')
  home.write(`now/${hidden}/checks.test.ts`, checks.replace('caps the bucket at burst', 'has a capacity'))
  const original = checksVersion({ folder: join(home.folder, 'old', hidden, '..') })
  expect(run('audit', '--reworded', 'old', '--course', 'now')).toContain(
    `version ${original}; 2 checks renamed`,
  )
  const [before, after] = ['old', 'now'].map((course) => {
    run('handout', `${course}-handout`, '--course', course)
    return loadExercise(join(home.folder, `${course}-handout`, hidden, '..'))
  })
  expect(checksVersion(after!)).toBe(checksVersion(before!))
  expect(currentCheckName(after!, 'holds no more than burst')).toBe('has a capacity')
  expect(readFileSync(renamesFile(after!), 'utf8')).not.toContain('secret')
})
