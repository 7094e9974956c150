/** Tests the estimate of a lesson's duration and the author's override. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'

const minutesOf = (body: string, front = '') =>
  parseLesson('42-a-lesson.md', `---\ntitle: A title\nunit: A unit\n${front}---\n${body}`).minutes

const prose = (words: number) => `\n${'word '.repeat(words)}\n`
const run = '\n```scenario\ncluster tcommit\n```\n'
const prediction = '\n```predict\nWhat?\n- [x] This :: Because.\n- [ ] That :: No.\n```\n'

test('counts one minute per hundred words and per cell, rounded to five minutes', () => {
  expect(minutesOf(prose(1000))).toBe(10)
  expect(minutesOf(prose(1000) + run.repeat(9) + prediction)).toBe(20)
  expect(minutesOf(prose(1000) + run.repeat(2))).toBe(10)
  expect(minutesOf(`${prose(1000)}\n| - | - |\n`.repeat(2))).toBe(20)
  expect(minutesOf('\nA sentence.\n')).toBe(5)
})

test('adds a minute per ten lines of application code, apart from its folded setup', () => {
  const code = 'step()\n'.repeat(90)
  const block = (source: string) => `\n\`\`\`ts app id=block\n${source}\`\`\`\n`
  expect(minutesOf(block(code))).toBe(10)
  expect(minutesOf(block(`// Setup: A schema.\n${code}\n${code}`))).toBe(10)
})

test('an author can override the estimate', () => {
  expect(minutesOf(prose(1000), 'minutes: 42\n')).toBe(42)
})

test('built-in lessons keep the estimate, so that durations are comparable', () => {
  const folder = join(import.meta.dirname, '../../../lessons')
  const own = readdirSync(folder).filter(
    (file) => /^\d/.test(file) && /^minutes:/m.test(readFileSync(join(folder, file), 'utf8')),
  )
  // Its four patterns take model readers 45 to 55 minutes by their own estimates, whereas its length gives 35.
  expect(own, 'remove the line "minutes:"').toEqual(['44-external-calls.md'])
})
