/** Tests what a learner sees after an upgrade has changed an exercise's starter or its checks. */
import { readFileSync, writeFileSync } from 'node:fs'
import { afterAll, expect, test } from 'vitest'
import { NO_PROGRESS, progressText, withExercise } from '../../../src/learner/workspace/progress.ts'
import { runCli } from '../../e2e/runCli.ts'
import { AnswerFolder } from '../../exercises/answers.ts'
import { readText } from '../../house/source.ts'

const home = new AnswerFolder()
afterAll(() => home.remove())

const RELEASED = readText('test/compatible/starters/token-bucket.txt')
const CURRENT = readText('exercises/07-token-bucket/start.ts')

function workspace(name: string, starter: string) {
  const file = home.write(`${name}/answers/token-bucket/start.ts`, starter)
  const run = (...words: string[]) => runCli(['--workspace', `${home.folder}/${name}`, ...words]).stdout
  const status = () => JSON.parse(run('status', '--json')).exercises.find(({ id }) => id === 'token-bucket')
  return { file, run, status }
}

test.each([
  ['unix', RELEASED],
  ['windows', RELEASED.replaceAll('\n', '\r\n')],
])('an untouched starter with %s line ends is not started, and is replaced', (name, starter) => {
  const { file, run, status } = workspace(name, starter)
  expect(RELEASED).not.toBe(CURRENT)
  expect(status().standing).toBe('not started')
  run('init')
  expect(readFileSync(file, 'utf8')).toBe(CURRENT)
})

test('an edited starter of an earlier release is kept', () => {
  const { file, run, status } = workspace('edited', `${RELEASED}// my idea\n`)
  run('init')
  expect(status().standing).toBe('started')
  expect(readFileSync(file, 'utf8')).toBe(`${RELEASED}// my idea\n`)
})

test('checking an answer that passed weaker checks explains the failure, and is no longer stale', () => {
  const { run, status } = workspace('stale', `${RELEASED}// passed\n`)
  const passed = { checks: 3, held: 3, earned: 9, points: 9, passed: true }
  const progress = withExercise(NO_PROGRESS, 'token-bucket', {
    ...passed,
    edition: 'old',
    passedEditions: ['old'],
  })
  writeFileSync(`${home.folder}/stale/progress.json`, progressText(progress))
  expect(status().standing).toBe('stale')
  expect(run('check', 'token-bucket')).toMatch(/You passed an earlier version of these checks[\s\S]*Requires/)
  expect(status()).toMatchObject({ standing: 'started', passedEarlier: true })
  expect(run('status')).toContain('points, passed the earlier checks')
})
