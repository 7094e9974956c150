/** Audits a copy of the twelve-week course: its plan, and each built-in lesson with the numbers and links that it has there. */
import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { readCourseFolder } from '../../src/lessons/format/course/courseFolder.ts'
import { PROGRAM } from '../e2e/terminal.ts'
import { scratch } from '../systems/runtime/scratch.ts'

const FOLDER = join(packageRoot(), 'lessons/semester')
const SLOW = { timeout: 600_000 }

function audit(names: string[], edit = (yaml: string) => yaml) {
  const cwd = scratch()
  cpSync(FOLDER, join(cwd, 'term'), { recursive: true })
  const file = join(cwd, 'term/course.yaml')
  writeFileSync(file, edit(readFileSync(file, 'utf8')))
  const words = [PROGRAM, 'audit', ...names, '--course', 'term', '--workspace', 'workspace']
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' })
  return { status, output: stdout + stderr }
}

test('the plan has no finding, unless an assignment names an unknown exercise', SLOW, () => {
  expect(audit([])).toEqual({ status: 0, output: expect.stringMatching(/^Checked course.yaml.*\n$/) })
  const broken = audit([], (yaml) => yaml.replace(/- pbft(?=: \d+$)/m, '- pbtf'))
  expect(broken.status).not.toBe(0)
  expect(broken.output).toContain('pbtf')
})

test.each(readCourseFolder(FOLDER).plan)('$lesson passes its audit', SLOW, ({ lesson }) => {
  const { status, output } = audit([lesson, '--lessons'])
  expect(status, output).toBe(0)
  expect(output).toMatch(new RegExp(`${lesson} +\\d+ cells`))
})
