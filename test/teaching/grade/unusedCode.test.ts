/** Tests that unused code is always reported, and that a doubtful match never yields a mark. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { readZip } from '../../../src/learner/archive/readZip.ts'
import {
  type GradedAnswer,
  pointsOf,
  studentsOf,
  withholdZero,
} from '../../../src/teaching/grade/classResult.ts'
import { fillCanvas, fillMoodle } from '../../../src/teaching/grade/index.ts'
import type { Filling } from '../../../src/teaching/grade/platforms/gradebook.ts'
import {
  type AnswerOptions,
  type FoundAnswers,
  surveySubmissions,
} from '../../../src/teaching/grade/submissions/findAnswers.ts'
import { readPlatformName } from '../../../src/teaching/grade/submissions/student.ts'
import { readSubmittedFiles } from '../../../src/teaching/grade/submissions/submittedFiles.ts'
import { EXERCISE, reportOf } from '../../cli/fakes.ts'
import { zipOf } from './zip.ts'

type Files = Parameters<typeof zipOf>[0]

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-test-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const exercises = ['hash-ring', 'paxos', 'saga']
const IMPORT = "import './lib/x.ts'"

function survey(files: Files, options: Partial<AnswerOptions> = {}): FoundAnswers {
  writeFileSync(join(folder, 'class.zip'), zipOf(files))
  return surveySubmissions(readSubmittedFiles(join(folder, 'class.zip'), undefined, exercises), {
    exercises,
    only: 'paxos',
    owner: 'owner',
    starterOf: () => [{ name: 'start.ts', text: 'starter' }],
    ...options,
  })
}

const graded = (files: Files, options?: Partial<AnswerOptions>): readonly string[] =>
  survey(files, options).answers.map((one) => `${one.student.name}: ${one.problem ?? one.files[0]!.text}`)

function answer(file: string): GradedAnswer {
  const grade = { kind: 'graded', report: reportOf(true), secret: [] } as const
  return { student: readPlatformName(file)!.student, exercise: EXERCISE, problem: null, grade, similar: [] }
}

describe('unused code', () => {
  test.each(['solution.ts', 'answers/paxos-final/start.ts', 'answers/paxos/new/mine.ts', 'src/a/b.js'])(
    '%s is named, and blocks the zero of an untouched or missing answer',
    (path) => {
      const work = { [`ann/${path}`]: 'work', 'bob/paxos.ts': 'b' }
      expect(graded({ ...work, 'ann/answers/paxos/start.ts': 'starter' })[0]).toContain(
        `and ${path}: keep one`,
      )
      const [edited] = survey({ ...work, 'ann/answers/paxos/start.ts': 'edited' }).answers
      expect([edited!.problem, edited!.unused]).toEqual([null, path])
      expect(edited!.notes!.join()).toContain(path)
      if (path.includes('/paxos/')) return
      expect(graded({ ...work, 'ann/saga.ts': 's' }, { only: ['paxos', 'saga'] })[0]).toContain(
        `unless it is ${path}`,
      )
    },
  )

  test('other homework, configuration and hidden files are named, but block nothing', () => {
    const { answers, ignored } = survey({
      'ann/answers/paxos/start.ts': 'starter',
      'ann/answers/saga/start.ts': 'work',
      'ann/answers/hash-ring/start.ts': 'starter',
      'ann/vitest.config.ts': 'config',
      'ann/.mine.ts': 'hidden',
    })
    expect([answers[0]!.problem, ...answers[0]!.notes!, ...ignored.map(({ path }) => path)]).toEqual([
      null,
      'ignored answers/saga/start.ts, because saga is not assigned',
      "ignored vitest.config.ts, which the answer doesn't import",
      'ann/.mine.ts',
    ])
  })

  test('a zero is withheld, and other scores stand', () => {
    const full = answer('a_1_9_start.ts')
    const report = reportOf(false)
    const checks = report.checks.map((check) => ({ ...check, earned: 0 }))
    const zero: GradedAnswer = {
      ...full,
      grade: { kind: 'graded', report: { ...report, checks }, secret: [] },
    }
    const results = [withholdZero(zero, 'x.ts'), withholdZero(zero, undefined), withholdZero(full, 'x.ts')]
    expect(results.map((one) => pointsOf(one)?.earned)).toEqual([undefined, 0, 10])
  })
})

describe('imports', () => {
  test('versions that differ only in an imported file are two answers', () => {
    const version = (name: string): Files => ({
      [`ann/${name}/start.ts`]: IMPORT,
      [`ann/${name}/lib/x.ts`]: name,
    })
    expect(graded({ ...version('draft'), ...version('final'), 'bob.ts': 'b' })[0]).toContain('two answers')
  })

  test('a duplicate zip entry is a second version', () => {
    const files = { 'ann/start.ts': IMPORT, 'ann/lib/x.ts': 'old', 'ann/lib/./x.ts': 'new' }
    expect(graded(files)).toEqual(['ann: there are two versions of lib/x.ts: keep one'])
  })

  test('a flattened download gets its folders back', () => {
    const name = 'Ann_1_assignsubmission_file_'
    const files = { [`${name}start.ts`]: IMPORT, [`${name}x.ts`]: "import './y.js'", [`${name}y.ts`]: 'y' }
    expect(survey(files).answers[0]!.files).toContainEqual({ name: 'lib/y.ts', text: 'y' })
  })

  test('an answer that another answer imports is graded too', () => {
    const files = { 'ann/paxos.ts': 'p', 'ann/saga.ts': "import './paxos.ts'" }
    expect(graded(files, { only: ['paxos', 'saga'] })).toEqual(['ann: p', "ann: import './paxos.ts'"])
  })
})

describe('students', () => {
  test('a loose starter does not merge the class', () => {
    expect(graded({ 'start.ts': 's', 'ann/solution.ts': 'a', 'bob/answer.ts': 'b' })).toEqual([
      'ann: a',
      'bob: b',
    ])
    const same = { 'paxos.ts': 'defineNode', 'ann.ts': 'defineNode', 'bob.ts': 'defineNode' }
    expect(graded(same)[0]).toContain('may be from different students')
    expect(graded({ 'paxos.ts': 's', 'ann.ts': 'defineNode' })[0]).toContain('may be from different students')
  })

  test.each(['', 'hw/'])('a student can have the name of an exercise, in "%s"', (top) => {
    const files = { [`${top}Saga/start.ts`]: 's', [`${top}ann/start.ts`]: 'a', [`${top}bob/start.ts`]: 'b' }
    expect(graded(files)).toEqual(['Saga: s', 'ann: a', 'bob: b'])
  })

  test("results in a student's folder don't hide the student", () => {
    for (const path of ['start.ts', 'grades.csv', 'kept/README.txt', 'students/bob.html']) {
      const file = join(folder, 'class/bob', path)
      mkdirSync(dirname(file), { recursive: true })
      writeFileSync(file, '')
    }
    expect(readSubmittedFiles(join(folder, 'class')).files.map(({ path }) => path)).toEqual(['bob/start.ts'])
  })

  test('zip names that are not UTF-8 stay distinct', () => {
    const text = zipOf({ MXller: '', MYller: '' }).toString('latin1')
    const archive = Buffer.from(text.replaceAll('MXl', 'M\x81l').replaceAll('MYl', 'M\x94l'), 'latin1')
    expect(readZip(archive).map(({ path }) => path)).toEqual(['M%81ller', 'M%94ller'])
  })

  test.each(['cs-paxos-lab-', 'cs-hw1-'])('zipped checkouts called %sUSER', (prefix) => {
    const users = ['ann', 'bob', 'saga-lind']
    const paths = users.flatMap((user) => [`${prefix}${user}/start.ts`, `${prefix}${user}/.git/HEAD`])
    expect(graded(Object.fromEntries(paths.map((path) => [path, 'a'])))).toEqual(
      users.map((user) => `${user}: a`),
    )
  })
})

describe('gradebooks', () => {
  const moodle = (...names: readonly string[]) =>
    studentsOf(names.map((name) => answer(`${name}_assignsubmission_file`)))
  const marks = ({ rows }: Filling): readonly string[] => rows.map(({ mark, status }) => mark ?? status)
  const canvas = (name: string): Filling =>
    fillCanvas(
      'Student,ID,Section,Ring (7)\nPoints Possible,,,10\n"Lee, Ann",3,S,\nRoe,4711,S,',
      studentsOf([answer(`${name}_start.ts`)]),
    )

  test.each([
    ['Identifier,Full name,Status,Marker,Grade,Maximum grade', 'Grade'],
    ['ID,Name,Status,Bewerter/in,Bewertung,Bestwertung', 'Bewertung'],
  ])('a marker is not a group: %s', (head, column) => {
    const sheet = `${head}\nP 1,Wei Zhang,-,Tom,,100\nP 2,Bob,-,Wei Zhang,,100`
    expect(marks(fillMoodle(sheet, moodle('Wei Zhang_1'), column))).toEqual(['100', 'noSubmission'])
  })

  test('locked rows are recognized in other languages, or the worksheet is refused', () => {
    const fill = (yes: string, no: string): Filling =>
      fillMoodle(`I,N,S,G,M,C\nP1,A,x,,100,${yes}\nP2,B,x,,100,${no}`, moodle('A_1', 'B_2'), 'G')
    expect(marks(fill('Evet', 'Hayır'))).toEqual(['100', 'locked'])
    expect(marks(fill('Да', 'Ня'))).toEqual(['100', 'locked'])
    expect(() => fill('Bai', 'Ez')).toThrow('unclear which grades are locked')
  })

  test("a team's draft is noted, also in German", () => {
    const sheet = 'ID,Name,Status,Gruppe,B,M\nP1,A,Entwurf (nicht abgegeben),T1,,100'
    expect(fillMoodle(sheet, moodle('T1_9'), 'B').rows[0]!.note).toContain('draft')
  })

  test("a number in a Canvas group's name is not a student id", () => {
    expect(marks(canvas('hw1_team_5_4711_99001'))).toEqual(['noSubmission', '10'])
    expect(canvas('team_3_4711_99001').missing[0]!.why).toContain('could be 4711 or 3')
    expect(canvas('team_1_3_4711_99001').missing[0]!.why).toContain('could be 3 or 4711')
  })

  test('a Canvas group named after its submitter still gets the reminder', () => {
    expect(canvas('lee_3_99001').rows[0]!.note).toContain('check its other members')
    expect(canvas('leeann_3_99001').rows[0]!.note).toBeNull()
  })
})
