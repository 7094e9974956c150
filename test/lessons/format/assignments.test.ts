/** Tests the assignments in `course.yaml`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { isOverdue } from '../../../src/lessons/format/course/assignments.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { assignmentIssues } from '../../../src/lessons/format/rules/assignmentRules.ts'

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-assignments-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function parse(...lines: string[]) {
  const body = lines.map((line) => `    ${line}\n`).join('')
  writeFileSync(join(folder, 'course.yaml'), `title: Mine\nassignments:\n  hw1:\n${body}`)
  return readCourseFolder(folder).assignments![0]!
}

test('an assignment has a title, a due date and weighted exercises', () => {
  const fields = ['title: Clocks', 'due: 2027-03-01T17:00', 'solution: off']
  expect(parse(...fields, 'exercises:', '- 02-vector-clock: 60', '- paxos: 2.5')).toEqual({
    id: 'hw1',
    title: 'Clocks',
    due: '2027-03-01 17:00',
    showsSolution: false,
    exercises: [
      { id: 'vector-clock', weight: 60, line: 8 },
      { id: 'paxos', weight: 2.5, line: 9 },
    ],
  })
})

test('everything but the exercises is optional, and they may be a list or a mapping', () => {
  const bare = { title: 'hw1', due: null, showsSolution: true, exercises: [{ id: 'paxos', weight: null }] }
  expect(parse('exercises: [paxos]')).toMatchObject(bare)
  expect(parse('exercises:', '  paxos: 3').exercises).toEqual([{ id: 'paxos', weight: 3, line: 5 }])
})

test('a weight may be quoted, and a late penalty is taken once or per day', () => {
  expect(parse('latePenalty: 2.5% per day', 'exercises:', '- paxos: "60"')).toMatchObject({
    latePenalty: { percent: 2.5, isPerDay: true },
    exercises: [{ weight: 60 }],
  })
  expect(parse('latePenalty: 20%', 'exercises: [paxos]').latePenalty).toEqual({
    percent: 20,
    isPerDay: false,
  })
})

test('an assignment may require a full pass', () => {
  expect(parse('partialCredit: false', 'exercises: [paxos]').needsFullPass).toBe(true)
  expect(parse('partialCredit: true', 'exercises: [paxos]').needsFullPass).toBeUndefined()
})

test.each([
  [['exercises: [paxos]', 'partialCredit: half'], ':5: "partialCredit" must be true or false, not "half"'],
  [['exercises: [paxos]', 'latePenalty: 20'], ':5: "20" is not a late penalty'],
  [['exercises: [paxos]', 'latePenalty: 120%'], ':5: "120%" is not a late penalty'],
  [['title: Clocks'], ':3: the assignment "hw1" has no list of exercises'],
  [['exercises: paxos'], ':3: the assignment "hw1" has no list of exercises'],
  [['exercise: [paxos]'], ':4: "exercise" is not a field of an assignment'],
  [['exercises: [paxos]', 'due: 2027-02-30'], ':5: "2027-02-30" is not a due date'],
  [['exercises: [paxos]', 'due: 2027-03-01 17:00 CET'], ':5: "2027-03-01 17:00 CET" is not a due date'],
  [['exercises: [paxos]', 'solution: later'], ':5: "solution" must be true or false, not "later"'],
  [['exercises:', '- paxos: 60%'], ':5: the weight of "paxos" must be a positive number'],
  [['exercises:', '- paxos: 0'], ':5: the weight of "paxos" must be a positive number'],
  [['exercises:', '- paxos: 1', '- saga'], ':6: "saga" has no weight, but other exercises do'],
  [['exercises:', '- paxos', '- 20-paxos'], ':6: "paxos" is listed twice'],
  [['exercises:', '- id: paxos', '  weight: 3'], ':5: this entry is not one exercise with its weight'],
])('%j is refused at its line', (lines, message) => {
  expect(() => parse(...lines)).toThrow(`course.yaml${message}`)
})

test('the audit reports an unknown exercise', () => {
  expect(assignmentIssues([parse('exercises: [paxos, sagga]')], ['paxos', 'saga'])).toMatchObject([
    { line: 4, message: expect.stringContaining('"sagga"'), remedy: 'did you mean saga?' },
  ])
})

test('a due date without a time lasts until midnight', () => {
  const wholeDay = parse('exercises: [paxos]', 'due: 2027-03-01')
  expect(isOverdue(wholeDay, new Date(2027, 2, 1, 23, 59, 30))).toBe(false)
  expect(isOverdue(wholeDay, new Date(2027, 2, 2))).toBe(true)
  expect(isOverdue({ ...wholeDay, due: '2027-03-01 17:00' }, new Date(2027, 2, 1, 17, 1))).toBe(true)
})
