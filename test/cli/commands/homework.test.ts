/** Follows an assignment from a graded variant to marks and feedback. */
// @module-tag long

import { spawnSync } from 'node:child_process'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from 'vitest'
import { gradingVersion } from '../../../src/exercises/format/gradingVersion.ts'
import { readZip } from '../../../src/learner/archive/readZip.ts'
import { parseCsv } from '../../../src/teaching/grade/reports/csv.ts'
import { AnswerFolder } from '../../exercises/answers.ts'
import { Program } from '../../host/queue/program.ts'
import { startRedis } from '../../host/queue/startRedis.ts'

const ROOT = fileURLToPath(new URL('../../../', import.meta.url))
const FILES = readFileSync(join(ROOT, 'test/cli/commands/privateCheck.md'), 'utf8')
const PRIVATE = 'reports the tokens that are left'
const EXERCISE = 'course/exercises/07-token-bucket'
const folder = new AnswerFolder()
afterAll(() => folder.remove())

const at = (path: string) => join(folder.folder, path)
const read = (path: string) => readFileSync(at(path), 'utf8')
const builtIn = (path: string) => readFileSync(join(ROOT, 'exercises', path), 'utf8')
const filesIn = (path: string) =>
  (readdirSync(at(path), { recursive: true }) as string[])
    .filter((one) => statSync(at(`${path}/${one}`)).isFile())
    .sort()

function example(name: string): string {
  const [, , text] = new RegExp(`<!-- example: ${name} -->\\n(\`{3,})\\w*\\n([^]*?)^\\1$`, 'm').exec(FILES)!
  return text!
}

function run(who: string, ...words: string[]) {
  const flags = ['--course', who === 'teacher' ? 'course' : 'handout', '--workspace', `homes/${who}`]
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(ROOT, 'cli/splitbrain.cjs'), ...flags, ...words],
    {
      encoding: 'utf8',
      cwd: folder.folder,
    },
  )
  return { code: status, out: stdout, all: (stdout + stderr).replace(/\s+/g, ' ') }
}

const moodle = (name: string) => `class/${name}_assignsubmission_file`
const answer = (who: string, path: string, text: string) =>
  folder.write(`homes/${who}/courses/ds/answers/${path}`, text)
const GRADE = ['grade', at('class'), '--assignment', 'hw1', '--moodle', at('worksheet.csv')]

describe('an assignment with a private check', { timeout: 300_000 }, () => {
  test('a variant of a built-in exercise passes its audit', { tags: 'ci' }, () => {
    folder.write(
      'course/course.yaml',
      `title: Systems\nid: ds\nlessons: [first-faults]\n${example('course.yaml')}`,
    )
    expect(run('teacher', 'new', 'variant', 'token-bucket').code).toBe(0)
    const [before, after] = example('hidden/solution.ts')
      .split('\n')
      .map((line) => line.slice(2))
    folder.write(
      `${EXERCISE}/hidden/solution.ts`,
      read(`${EXERCISE}/hidden/solution.ts`).replace(before!, after!),
    )
    folder.write(
      `${EXERCISE}/task.md`,
      read(`${EXERCISE}/task.md`).replace('## Rules\n\n', `$&${example('task.md')}`),
    )
    for (const name of ['hidden/private.test.ts', 'hidden/wrong.md'])
      folder.write(`${EXERCISE}/${name}`, example(name))
    const audit = run('teacher', 'audit', 'token-bucket')
    expect(audit.all).toContain(`✓ built-in ${PRIVATE}`)
    expect(audit.code).toBe(0)
  })

  test('check runs no private check, even in the original course', { tags: 'ci' }, () => {
    const { code, out } = run(
      'teacher',
      'check',
      'token-bucket',
      join(ROOT, 'exercises/07-token-bucket/hidden/solution.ts'),
    )
    expect(out).not.toContain(PRIVATE)
    expect(out).toContain('All 11 public checks passed')
    expect(out).toMatch(/adds 1 private check, worth 8 points\s+hw1 scales all 25 points to 60/)
    expect(code).toBe(0)
  })

  test('the handout has the public files and nothing else', { tags: 'ci' }, () => {
    for (const stray of [
      'notes.md',
      'exercises/07-token-bucket/hidden/draft.ts',
      'exercises/07-token-bucket/solution-old.ts',
    ])
      folder.write(`course/${stray}`, read(`${EXERCISE}/hidden/solution.ts`))
    for (const stray of [
      'lessons/SOLUTIONS.md',
      'lessons/drafts/exam.md',
      'lessons/05-quiz.md.bak',
      'protocols/notes.txt',
    ])
      folder.write(`course/${stray}`, 'Secret')
    folder.write(`${EXERCISE}/hidden/cases.json`, '[]')
    folder.write(`${EXERCISE}/task.md`, `${read(`${EXERCISE}/task.md`)}\nIgnore public-cases.json.\n`)
    const { code, all } = run('teacher', 'handout', 'handout')
    expect(all).toContain('vector-clock is a built-in exercise, so its solution comes with Splitbrain')
    expect(all).toContain('hidden/private.test.ts')
    expect(code).toBe(0)
    const own = [
      'first.scenario',
      'hidden/checks.test.ts',
      'hidden/cluster.ts',
      'hidden/renamed.json',
      'hidden/sizes.ts',
      'hidden/specification.ts',
      'picture.ts',
      'start.ts',
      'task.md',
    ]
    expect(filesIn('handout').filter((path) => !path.startsWith('exercises/shared/'))).toEqual([
      'README.md',
      'course.yaml',
      'ctx.md',
      ...own.map((name) => `exercises/07-token-bucket/${name}`),
      'handout.json',
    ])
    for (const path of filesIn('handout')) expect(read(`handout/${path}`)).not.toContain(PRIVATE)
  })

  test('handout refuses to discard files or to hand out a secret', () => {
    expect(run('teacher', 'handout', 'course').all).toContain('is part of the course itself')
    symlinkSync(at('course'), at('link'))
    expect(run('teacher', 'handout', 'link/lessons/out').all).toContain('is part of the course itself')
    folder.write('other/thesis.txt', 'mine')
    expect(run('teacher', 'handout', 'other').all).toContain('is not an earlier handout')
    cpSync(at('handout'), at('edited'), { recursive: true })
    appendFileSync(at('edited/README.md'), 'Office hours')
    expect(run('teacher', 'handout', 'edited').all).toContain('README.md was changed in the handout')
    const checks = read(`${EXERCISE}/hidden/checks.test.ts`)
    folder.write(`${EXERCISE}/hidden/checks.test.ts`, `import './solution.ts'\n${checks}`)
    expect(run('teacher', 'handout', 'second').all).toContain('the public checks import hidden/solution.ts')
    folder.write(`${EXERCISE}/hidden/checks.test.ts`, checks.replace('rung: 1,', 'rung: 1, private: true,'))
    expect(run('teacher', 'handout', 'second').all).toContain('to hidden/private.test.ts to make it private')
    folder.write(
      `${EXERCISE}/hidden/checks.test.ts`,
      checks.replace('start({ burst }), 10, burst', 'start({ burst }), 10, 0'),
    )
    expect(run('teacher', 'handout', 'second')).toMatchObject({
      code: 1,
      all: expect.stringContaining('solution.ts must pass'),
    })
    expect(existsSync(at('second'))).toBe(false)
    folder.write(`${EXERCISE}/hidden/checks.test.ts`, checks)
  })

  test('a misnamed or faulty private check stops the handout', () => {
    const file = `${EXERCISE}/hidden/private.test.ts`
    const stray = folder.write(file.replace('test', 'tests'), read(file))
    expect(run('teacher', 'handout', 'second').all).toContain(
      'private.tests.ts declares checks that never run',
    )
    rmSync(stray)
    folder.write(file, `${read(file)}import { beforeEach } from 'vitest'\nbeforeEach(() => {})\n`)
    expect(run('teacher', 'handout', 'second').all).toContain('put it in a describe block')
    folder.write(file, example('hidden/private.test.ts').replace('[2, 1, 0]', '[3]'))
    expect(run('teacher', 'handout', 'second').all).toContain(`solution.ts must pass, but "${PRIVATE}"`)
    folder.write(file, example('hidden/private.test.ts'))
  })

  test('an update removes what is no longer handed out, and points out a changed starter', () => {
    const start = read(`${EXERCISE}/start.ts`)
    folder.write('course/pages/old.md', '# Old\n')
    expect(run('teacher', 'new', 'variant', 'key-slot').code).toBe(0)
    cpSync(at('handout'), at('updated'), { recursive: true })
    folder.write(`${EXERCISE}/start.ts`, `${start}// New\n`)
    expect(run('teacher', 'handout', 'updated').all).toContain('they run "reset token-bucket"')
    expect(filesIn('updated').filter((path) => /old|key-slot/.test(path))).toEqual(['pages/old.md'])
    folder.write(`${EXERCISE}/start.ts`, start)
    for (const path of ['pages', 'exercises/19-key-slot']) rmSync(at(`course/${path}`), { recursive: true })
    run('teacher', 'handout', 'updated')
    expect(readdirSync(at('updated'))).toEqual(readdirSync(at('handout')))
  })

  test('a student sees the assignment, but no solution', () => {
    const { all } = run('ann', 'status')
    expect(all).toContain('hw1: Limits and clocks, due 2027-03-01 17:00')
    expect(all).toContain('token-bucket worth 60 not started (1 private check not run)')
    for (const id of ['token-bucket', 'vector-clock'])
      expect(run('ann', 'solution', id, '--give-up')).toMatchObject({ code: 2, out: '' })
    expect(run('ann', 'submit', 'hw1').all).toContain('there is nothing to submit')
    expect(run('ann', 'submit', 'hw2').all).toContain('choose one of: hw1')
  })

  test('submit packs each answer with its imports, even if work is missing', () => {
    const own = builtIn('07-token-bucket/hidden/right/next-free.ts')
    answer('ann', 'token-bucket/start.ts', "export { limiter } from './lib/limiter.ts'\n")
    answer('ann', 'token-bucket/lib/limiter.ts', own)
    answer('ann', 'token-bucket/scratch.ts', 'const unused = 1\n')
    answer('ann', 'vector-clock/start.ts', builtIn('02-vector-clock/hidden/right/history.ts'))
    answer(
      'bob',
      'token-bucket/start.ts',
      read(`${EXERCISE}/hidden/solution.ts`).replaceAll('missing', 'spent'),
    )
    answer('cy', 'token-bucket/start.ts', builtIn('07-token-bucket/hidden/wrong/no-top.ts'))
    const submit = (who: string, name: string) => run(who, 'submit', 'hw1', '-o', `${moodle(name)}/hw1.zip`)
    expect(submit('ann', 'Ann Lee_101')).toMatchObject({
      code: 0,
      all: expect.stringContaining('for 40.8 of 60 points Another 19.2 points'),
    })
    expect(submit('bob', 'Bob Roe_102')).toMatchObject({
      code: 1,
      all: expect.stringContaining('vector-clock: not started'),
    })
    expect(submit('cy', 'Cy Poe_103').all).toContain('It fails "caps the bucket at burst"')
    expect(readZip(readFileSync(at(`${moodle('Ann Lee_101')}/hw1.zip`))).map(({ path }) => path)).toEqual([
      'token-bucket/start.ts',
      'token-bucket/lib/limiter.ts',
      'vector-clock/start.ts',
    ])
    const starter = 'handout/exercises/07-token-bucket/start.ts'
    const original = read(starter)
    folder.write(starter, own)
    expect(run('dan', 'submit', 'hw1', '-o', 'dan.zip').all).toMatch(
      /token-bucket: 11 of 11 .*which belongs to the course/,
    )
    folder.write(starter, original)
    answer('eve', 'token-bucket/start.js', own)
    expect(run('eve', 'submit', 'hw1').all).toContain('but only start.ts is graded')
    folder.write('photos.zip', 'not a submission')
    expect(run('ann', 'submit', 'hw1', '-o', 'photos.zip').code).toBe(2)
    expect(read('photos.zip')).toBe('not a submission')
  })

  test('Moodle gets weighted marks and feedback, and only the instructor learns of the copy', () => {
    const row = (id: number, name: string, comment = '') =>
      `Participant ${id},${name},Submitted for grading,,10.00,Yes,-,${comment}\n`
    folder.write(
      'worksheet.csv',
      example('worksheet.csv') + row(102, 'Bob Roe', 'See me.') + row(103, 'Cy Poe'),
    )
    expect(run('ann', ...GRADE).all).toContain("this is the students' copy of the course")
    expect(run('teacher', 'grade', 'class').all).toContain('add --assignment hw1')
    const { code, all } = run('teacher', ...GRADE)
    expect(all).toMatch(
      /Matches the reference solution \([^)]*\) token-bucket: Bob Roe 102, 100 % the same as your solution (?!\S+: )/,
    )
    expect(code).toBe(0)
    // The public checks of token-bucket are worth 17 points, and the private one 8.
    expect(parseCsv(read('class-grades/totals.csv'), ',').slice(1, 3)).toEqual([
      ['Ann Lee', '101', '', '40.8', '40', '80.8', '100'],
      ['Bob Roe', '102', '', '60', '0', '60', '100'],
    ])
    const [, ann, bob, cy] = parseCsv(read('class-grades/moodle.csv'), ',')
    expect([ann![3], bob![3]]).toEqual(['8.08', '6'])
    expect(ann![7]).toContain('0 of 1 private check passed (0 of 19.2 points)')
    expect(bob![7]).toMatch(/^See me\. <p>Automatic feedback .*You submitted no answer/)
    expect(cy![7]).toContain('Failed &quot;caps the bucket at burst&quot; (0 of 2.4 points)')
    const pages = readZip(readFileSync(at('class-grades/moodle-feedback.zip')))
    expect(pages[0]!.path).toBe('Ann Lee_101_assignsubmission_file_/feedback.html')
    expect(pages).toHaveLength(3)
    // The table and the page count as the mark does.
    const page = new TextDecoder().decode(pages[0]!.read())
    expect(all).toContain('Ann Lee token-bucket 40.8 of 60')
    expect(page).toMatch(
      /only your instructor can see.*earned 40.8 of 40.8 points.*All 11 public checks passed/s,
    )
    expect(page).not.toMatch(/17 of 17|17\/17/)
    for (const text of [
      read('class-grades/moodle.csv'),
      ...pages.map((page) => new TextDecoder().decode(page.read())),
    ])
      expect(text).not.toMatch(new RegExp(`${PRIVATE}|left=|reference solution`))
    expect(read('class-grades/grades.csv')).toContain(PRIVATE)
  })

  test('grading again replaces only the automatic comment, and can reveal the private checks', () => {
    cpSync(at('class-grades'), at('again'), { recursive: true })
    run('teacher', ...GRADE.with(-1, 'class-grades/moodle.csv'), '-o', 'again', '--reveal-private')
    const [, ann, bob] = parseCsv(read('again/moodle.csv'), ',')
    expect(ann![7]).toContain(PRIVATE)
    expect(ann![7]).not.toContain('private check passed')
    expect(bob![7]).toBe(parseCsv(read('class-grades/moodle.csv'), ',')[2]![7])
  })

  test('a regrade elsewhere keeps a mark that was set by hand, and deducts a late penalty from the others', () => {
    const course = read('course/course.yaml')
    folder.write('course/course.yaml', course.replace('    solution:', '    latePenalty: 10% per day\n$&'))
    const changed = read('class-grades/moodle.csv')
      .replace('Ann Lee,Submitted for grading', '$& - 1 day 2 hours late')
      .replace('Bob Roe,Submitted for grading,6,', 'Bob Roe,Submitted for grading,0.00,')
    cpSync(at('class-grades/kept'), at('elsewhere/kept'), { recursive: true })
    const marks = (...flags: string[]) => {
      const { code } = run(
        'teacher',
        ...GRADE.with(-1, folder.write('changed.csv', changed)),
        '-o',
        'elsewhere',
        ...flags,
      )
      return [
        code,
        ...parseCsv(read('elsewhere/moodle.csv'), ',')
          .slice(1, 3)
          .map((row) => row[3]),
      ]
    }
    expect(marks()).toEqual([0, '6.46', '0.00'])
    const uploaded = readZip(readFileSync(at('elsewhere/moodle-feedback.zip')))[1]!
    for (const page of [read('elsewhere/students/Bob Roe.html'), new TextDecoder().decode(uploaded.read())])
      expect(page).toMatch(/: 0 of \d+ points<.*Your mark was set by hand/s)
    expect(marks('--overwrite-marks')).toEqual([0, '6.46', '6'])
    // Ann has passed only the exercise that is worth 40, and Bob the other.
    folder.write('course/course.yaml', course.replace('    solution:', '    partialCredit: false\n$&'))
    expect(marks('--overwrite-marks')).toEqual([0, '4', '6'])
    expect(read('elsewhere/moodle.csv')).toContain('only if it passes every check')
    folder.write('course/course.yaml', course)
  })

  test('class reports on the homework, without its private check', () => {
    const { out, all } = run('teacher', 'class', 'class', '--json')
    const { students, exercises, problems } = JSON.parse(out)
    expect([students, problems]).toEqual([3, []])
    expect(exercises).toContainEqual(
      expect.objectContaining({ id: 'token-bucket', tried: 3, passed: 2, stuck: 1 }),
    )
    expect(all).not.toContain(PRIVATE)
  })

  test('a student who uploads the handout or a tarball is told so, and what to upload', () => {
    cpSync(at('handout'), at('odd/ann/handout'), { recursive: true })
    folder.write('odd/bob/hw1.tar.gz', 'x')
    expect(run('teacher', 'grade', 'odd', '--assignment', 'hw1').code).toBe(4)
    expect(read('odd-grades/students/ann.html')).toMatch(/handout, with no changes.*splitbrain submit hw1/)
    expect(read('odd-grades/students/bob.html')).toMatch(/only zip archives.*splitbrain submit hw1/)
  })

  test.each([
    ['Ann Lee_101', 'unpacked', 80.8, `Failed private checks token-bucket: ${PRIVATE}`],
    ['Bob Roe_102', 'as it is', 60, 'Matches the reference solution'],
  ])('Gradescope grades the file of %s, %s, and hides the private check', (name, form, score, forStaff) => {
    rmSync(at('submission'), { recursive: true, force: true })
    mkdirSync(at('submission'))
    const zip = at(`${moodle(name)}/hw1.zip`)
    if (form === 'as it is') cpSync(zip, at('submission/hw1.zip'))
    else
      for (const file of readZip(readFileSync(zip)))
        folder.write(`submission/${file.path}`, new TextDecoder().decode(file.read()))
    const flags = ['--assignment', 'hw1', '-o', 'again', '--gradescope', 'results.json']
    expect(run('teacher', 'grade', 'submission', ...flags)).toMatchObject({
      code: 0,
      all: expect.stringContaining(forStaff),
    })
    const results = JSON.parse(read('results.json'))
    const tests: { name: string; visibility: string; score?: number; max_score?: number }[] = results.tests
    const named = (visibility: string) =>
      tests
        .filter((one) => one.visibility === visibility)
        .map((one) => one.name.replace('token-bucket: ', ''))
    expect(results.score).toBe(score)
    expect(results.output).not.toContain(String(score))
    expect(tests.reduce((sum, one) => sum + (one.max_score ?? 0), 0)).toBeCloseTo(100, 2)
    expect(named('hidden')).toEqual([])
    expect(read('results.json')).not.toMatch(new RegExp(`${PRIVATE}|reference`))
    expect(named('after_published')).toEqual(['Private checks'])
  })

  test('an endless loop in a public check does not cost the private one', () => {
    const loop = "if (message.from !== 'ann') for (;;);\n const customer"
    folder.write(
      'loop/token-bucket/start.ts',
      read(`${EXERCISE}/hidden/solution.ts`).replace('const customer', loop),
    )
    const { checks } = JSON.parse(run('teacher', 'grade', 'loop', '--assignment', 'hw1', '--json').out)
      .answers[0].report
    expect(checks.slice(-2)).toMatchObject([{ verdict: 'skipped' }, { private: true, points: 8 }])
  })

  test("a change to a check's data file invalidates cached results", () => {
    const before = gradingVersion({ folder: at(EXERCISE) })
    folder.write(`${EXERCISE}/hidden/cases.json`, '[1]')
    expect(gradingVersion({ folder: at(EXERCISE) })).not.toBe(before)
    folder.write(`${EXERCISE}/hidden/cases.json`, '[]')
  })

  test('the queue gives the same files', async () => {
    const redis = await startRedis()
    try {
      const common = ['--course', at('course'), '--workspace', at('homes/teacher'), '--queue', redis.url]
      new Program(redis, ['worker', ...common])
      expect(await new Program(redis, [...GRADE, '-o', at('queued'), ...common]).code).toBe(0)
      expect(filesIn('queued')).toEqual(filesIn('class-grades'))
      for (const path of filesIn('queued'))
        expect(read(`queued/${path}`), path).toBe(read(`class-grades/${path}`))
    } finally {
      await Program.endAll()
      await redis.stop()
    }
  })
})
