/** Tests the accounting and the exit code of `grade`, with gradebooks and as Gradescope's autograder. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { AnswerFolder } from '../../exercises/answers.ts'

const PROGRAM = fileURLToPath(new URL('../../../cli/splitbrain.cjs', import.meta.url))
const solution = readFileSync(
  new URL('../../../exercises/02-vector-clock/hidden/solution.ts', import.meta.url),
  'utf8',
)
const folder = new AnswerFolder()
afterAll(() => folder.remove())

function grade(words: string): { code: number | null; out: string; err: string } {
  const args = [PROGRAM, 'grade', ...words.split(' ')]
  const { status, signal, error, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder.folder,
    encoding: 'utf8',
    // The compile cache is the only state that other tests could change between two runs.
    env: { ...process.env, NODE_COMPILE_CACHE: join(folder.folder, 'compiled') },
  })
  if (status === null) throw new Error(`grade ended with ${error ?? signal}\n${stderr}`)
  return { code: status, out: stdout, err: stderr }
}

const read = (file: string): string => readFileSync(join(folder.folder, file), 'utf8')
const sheet = (...names: string[]): string =>
  `Identifier,Full name,Grade,Maximum Grade\n${names.map((name) => `Participant ${name},,100\n`).join('')}`

test('accounts for every submission and row, and fails only if a mark is lost', { timeout: 120_000 }, () => {
  folder.write('class/Ann_1_assignsubmission_file/vector-clock.ts', solution)
  folder.write('class/Bob_2_assignsubmission_file/vector-clock.ts', solution)
  folder.write('class/Bob_2_assignsubmission_file/token-bucket.ts', 'export {}')
  folder.write('all.csv', sheet('1,Ann', '2,Bob', '3,Cy'))
  folder.write('some.csv', sheet('1,Ann'))

  const unclear = grade('class --moodle all.csv')
  expect([unclear.code, unclear.err]).toEqual([
    2,
    expect.stringContaining('only 1 of 2 students submitted token-bucket'),
  ])

  const all = grade('class --moodle all.csv --exercise vector-clock')
  expect([all.code, all.out]).toEqual([
    0,
    expect.stringContaining('3 rows in moodle.csv: 2 filled in, 1 without a submission.'),
  ])
  expect(read('class-grades/moodle.csv')).toContain(
    'Ann,100,100\r\nParticipant 2,Bob,100,100\r\nParticipant 3,Cy,,100',
  )

  expect(grade('class --exercise vector-clock,paxos').out).toMatch(
    /Bob \(2\): not graded, there is no answer to paxos/,
  )

  // A mere copy of the graded file cannot be the missing answer.
  folder.write('class/Bob_2_assignsubmission_file/token-bucket.ts', solution)
  const some = grade('class --moodle some.csv --exercise vector-clock,paxos --exercise saga --json')
  expect(some.code).toBe(4)
  expect(JSON.parse(some.out)).toMatchObject({
    exercises: ['vector-clock', 'saga', 'paxos'],
    submissions: [
      { student: 'Ann', status: 'graded', points: 19, notes: ['no answer to saga, paxos'] },
      { student: 'Bob', status: 'unmatched', reason: 'the mark is not in moodle.csv: no row has the id 2' },
    ],
    gradebooks: [{ platform: 'moodle', rows: [{ row: 2, name: 'Ann', status: 'filled' }] }],
  })
})

test('Gradescope tells a student without an answer what to submit', () => {
  folder.write('wrong/answer.py', 'print(1)')
  folder.write('wrong/helper.py', 'print(2)')
  expect(grade('wrong --exercise vector-clock --secret-seed 5 --gradescope wrong.json').code).toBe(0)
  expect(JSON.parse(read('wrong.json'))).toMatchObject({
    score: 0,
    visibility: 'visible',
    output: expect.stringContaining('Submit start.ts'),
  })
})

test('Gradescope withholds results that depend on a secret seed', { timeout: 120_000 }, () => {
  folder.write('one/start.ts', 'not TypeScript')
  const words = 'one --exercise vector-clock --secret-seed 5 --gradescope one.json'
  const visibilities = (flags: string): Set<string> => {
    const { code, out, err } = grade(words + flags)
    expect(code, out + err).toBe(0)
    return new Set(read('one.json').match(/(?<="visibility": ")\w+/g))
  }
  expect(visibilities('')).toEqual(new Set(['after_published']))
  expect(visibilities(' --visibility after_due_date')).toEqual(new Set(['after_due_date']))
})

test('a status that is not understood leaves the mark blank if it may hide a late penalty', {
  timeout: 120_000,
}, () => {
  folder.write(
    'late/course.yaml',
    'title: Late\nlessons: [order]\nassignments:\n  hw1:\n    latePenalty: 20%\n    exercises: [vector-clock]\n',
  )
  // SES rejects this text unless the compiler escapes it.
  const answer = `${solution}\nconsole.log('This needs no import. It is all here.')\n`
  for (const name of ['Ann_1', 'Bob_2'])
    folder.write(`handed-in/${name}_assignsubmission_file/vector-clock.ts`, answer)
  folder.write(
    'late.csv',
    `Identifier,Full name,Status,Grade,Maximum Grade
Participant 1,Ann,已提交请评分 - 1 天之后,,100
Participant 2,Bob,Submitted for grading – 1 day late,,100
`,
  )
  const { code, out, err } = grade('handed-in --course late --assignment hw1 --moodle late.csv --json')
  expect(code, err).toBe(4)
  expect(JSON.parse(out).gradebooks[0].rows).toMatchObject([
    { name: 'Ann', status: 'notGraded', mark: null },
    { name: 'Bob', status: 'filled', mark: '80' },
  ])
})
