/** Takes a course whose own lessons 41 and 42 have the names of the built-in ones through the real program. */
// @module-tag long
// @module-tag full
import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PROGRAM } from '../../e2e/terminal.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

test('its lessons, exercise and protocol are its own', { tags: 'ci', timeout: 300_000 }, () => {
  const cwd = scratch()
  const run = (line: string) => {
    const words = [PROGRAM, ...line.split(' '), '--workspace', 'w']
    const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' })
    expect(status, `${line}\n${stdout}${stderr}`).toBe(0)
    return stdout
  }
  run('new course c')
  writeFileSync(join(cwd, 'c/course.yaml'), 'title: Mine\nstrict: true\nlessons:\n  - percolator\n')
  for (const thing of ['protocol spanner', 'lesson 41-broadcast', 'lesson 42-spanner', 'exercise 42-spanner'])
    run(`new ${thing} --course c`)

  const { lessons } = JSON.parse(run('lessons --json --course c'))
  expect(lessons.map(({ number, id, unit }) => [number, id, unit === 'Global order'])).toEqual([
    ['30', 'percolator', false],
    ['41', 'broadcast', false],
    ['42', 'spanner', false],
  ])
  const { exercises } = JSON.parse(run('exercises --json --course c'))
  expect(exercises.map(({ id, title }) => `${id}: ${title}`).slice(1)).toEqual(['spanner: Spanner'])
  for (const language of ['en', 'zh-CN'])
    expect(run(`learn 42 --plain --course c --language ${language}`)).not.toContain('TrueTime')
  expect(run('gallery spanner --plain --course c')).not.toContain('TrueTime')
  run('audit spanner --course c')

  cpSync(join(cwd, 'c/exercises/42-spanner/hidden/solution.ts'), join(cwd, 'class/ann/spanner/start.ts'))
  cpSync(join(cwd, 'c/exercises/42-spanner/hidden/solution.ts'), join(cwd, 'class/ann/percolator/start.ts'))
  expect(JSON.parse(run('grade class --json --course c')).exercises).toEqual(['percolator', 'spanner'])
  run('handout out --course c')
  expect(readFileSync(join(cwd, 'out/exercises/42-spanner/task.md'), 'utf8')).not.toContain('ε')
})
