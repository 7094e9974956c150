/** Takes an incident from `new incident` through a handout and plain dialogues to its marks. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { temporaryFolder } from '../../../src/host/files/temporaryFolder.ts'

const folder = temporaryFolder()
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function run(course: string, who: string, command: string, input = '') {
  const words = [join(packageRoot(), 'cli/splitbrain.cjs'), '--course', course, '--workspace', `homes/${who}`]
  const { status, stdout, stderr } = spawnSync(process.execPath, [...words, ...command.split(' ')], {
    cwd: folder,
    input,
    encoding: 'utf8',
  })
  return { status, text: stdout + stderr }
}

/** Reasons from the printed evidence alone, as a student would. */
function solve(text: string): string {
  const letter = (words: string): string => new RegExp(`^(\\w)  ${words}`, 'm').exec(text)![1]!
  const lines = [...text.matchAll(/^(billing:\d+) \S+ (\w+).* (\w+)$/gm)].map(([, place, verb, id]) => ({
    place,
    verb,
    id,
  }))
  const finishedAt = (i: number): number =>
    lines.findIndex(({ verb, id }) => verb === 'finished' && id === lines[i]!.id)
  const repeats = [...lines.keys()].filter(
    (i) => lines[i - 1]?.verb === 'received' && finishedAt(i) >= 0 && finishedAt(i) < i,
  )
  const alibi = (fits: (isCharged: boolean, hasRestarted: boolean) => boolean): string | undefined =>
    lines[
      repeats.find((i) =>
        fits(
          lines[i]!.verb === 'charged',
          lines.slice(finishedAt(i), i).some(({ verb }) => verb === 'process'),
        ),
      ) ?? -1
    ]?.place
  return [
    [letter('Billing never'), alibi((isCharged) => !isCharged)],
    [letter('Billing remembers'), alibi((isCharged, hasRestarted) => isCharged !== hasRestarted)],
    [letter('Billing charges'), alibi((isCharged) => isCharged)],
  ]
    .flatMap(([name, place]) => (place === undefined ? [] : `clear ${name} ${place}\n`))
    .join('')
}

test('an instructor assigns an incident, and a copied answer loses its marks', () => {
  mkdirSync(join(folder, 'course'))
  writeFileSync(
    join(folder, 'course/course.yaml'),
    'title: Ops\nassignments:\n  hw1:\n    incidents:\n      - double: 50\n',
  )
  expect(run('course', 'teacher', 'new incident double').status).toBe(0)
  expect(run('course', 'teacher', 'handout handout').text).toMatch(/roster\.yaml.*secret: /s)
  writeFileSync(
    join(folder, 'course/roster.yaml'),
    'secret: a-secret-of-some-length\nstudents: [ann, [007, Bob Li]]\n',
  )
  expect(run('course', 'teacher', 'handout handout').status).toBe(0)
  expect(readdirSync(join(folder, 'handout/lessons/incidents'))).toEqual(['double.json'])
  expect(readdirSync(join(folder, 'handout'))).not.toContain('roster.yaml')
  expect(readFileSync(join(folder, 'handout/lessons/incidents/double.json'), 'utf8')).not.toMatch(
    /rule\.|inbox|seed|ann|Twilio/,
  )

  expect(run('handout', 'ann', 'incident double --student eve')).toEqual({
    status: 2,
    text: expect.stringContaining('no student "eve"'),
  })
  const { text } = run('handout', 'ann', 'incident double --student ann', 'suspects\n')
  const fix = /^(\d) {2}Record the order and the charge/m.exec(text)![1]
  const answered = run(
    'handout',
    'ann',
    'incident double --student ann',
    `hint\n${solve(text)}fix ${fix}\n`,
  ).text
  expect(answered).toMatch(/has no hints.*is noted.*your choice/s)
  expect(answered).not.toMatch(/[✓✗]/)
  expect(run('handout', 'ann', 'submit hw1 -o class/ann.zip')).toEqual({
    status: 0,
    text: expect.stringContaining('2 of 2 alibis and a fix'),
  })
  for (const name of ['Bob Li', 'stranger'])
    cpSync(join(folder, 'class/ann.zip'), join(folder, `class/${name}.zip`))

  const graded = run('course', 'teacher', 'grade class --assignment hw1')
  expect(graded).toEqual({ status: 4, text: expect.stringContaining('roster.yaml') })
  const totals = readFileSync(join(folder, 'class-grades/totals.csv'), 'utf8')
  expect(totals).toMatch(/^ann,.*\b50,50\b/m)
  expect(Number(/^Bob Li,\D*([\d.]+)/m.exec(totals)![1])).toBeLessThanOrEqual(25)
})

test('a built-in incident is investigated in a plain dialogue, and found by the search', () => {
  const first = run('splitbrain', 'eve', 'incident charged-twice --seed 3').text
  const { status, text } = run(
    'splitbrain',
    'eve',
    'incident charged-twice --seed 3',
    `${solve(first)}more\n1\nundo\nsolution\nfix 1\nfix 2\nfix 3\nfix 4\ndebrief\n`,
  )
  expect(status).toBe(0)
  expect(text).toMatch(
    /is cleared.*Deliver.*solution was shown.*Choose a fix.*What really happened.*twilio\.com/s,
  )
  expect(text).not.toContain('Solved')
  expect(text).not.toContain('The figure shows')
  expect(text).not.toContain('**')
  expect(text).toMatch(/Type a number, more.*Lose “.*Type debrief.*What really happened/s)
  expect(text.slice(0, text.indexOf('Type a number, more'))).not.toContain('Lose “')
  expect(run('splitbrain', 'eve', 'incident').text).toMatch(/◐ +charged-twice/)
  expect(run('splitbrain', 'eve', 'search two leaders in one term alert').text).toContain(
    'incident two-leaders',
  )
})

test('in a plain dialogue, the last alibi accuses, and starting again gives no second try', () => {
  const play = (input: string): string =>
    run('splitbrain', 'joe', 'incident charged-twice --seed 3', input).text
  const first = play('')
  const line = /^orders:\d+/m.exec(first)![0]
  expect(play(`clear A ${line}\nwithdraw A\nclear B ${line}\nclear B ${line}\nclear C ${line}\n`)).toMatch(
    /^[^✓✗]*withdrawn[^✓✗]*accuses the other[^✓✗]*✗ Not quite.*--seed 4/s,
  )
  expect(play(`${solve(first)}solution\nfix 1\nfix 2\nfix 3\nfix 4\ndebrief\n`)).toContain(
    'your accusation failed',
  )
  expect(run('splitbrain', 'joe', 'incident').text).toMatch(/◐ +charged-twice/)
})
