/** Follows the examples of the README in the real program, and keeps the Chinese README's in step. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { PROGRAM } from '../e2e/terminal.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { readText } from './source.ts'

const FULL = { tags: 'full', timeout: 300_000 }
const blocks = readText('README.md').matchAll(/<!-- example: (\S+) -->\n(`{3,4})\w*\n(.*?\n)\2\n/gs)
const examples = Object.fromEntries(Array.from(blocks, ([, name, , text]) => [name, text]))

function shell(cwd: string, command: string, input = '') {
  const line = command.replace('npx splitbrain', `"${process.execPath}" "${PROGRAM}"`)
  const env = { ...process.env, SPLITBRAIN_WORKSPACE: join(cwd, 'workspace') }
  return spawnSync(line, { shell: true, cwd, env, input, encoding: 'utf8' })
}

test('the session at the prompt', FULL, () => {
  const [command, ...lines] = examples.session.split('\n')
  const typed = lines.filter((line) => line.startsWith('> ')).map((line) => line.slice(2))
  const { stdout } = shell(scratch(), command.slice(2), `${typed.join('\n')}\n`)
  const shown = lines.filter((line) => !line.startsWith('> ')).join('\n')
  for (const part of shown.split('...\n')) expect(stdout).toContain(part)
})

test('the race has the counterexample shown', FULL, () => {
  const home = scratch()
  writeFileSync(join(home, 'seats.ts'), examples['seats.ts'])
  const command = 'npx splitbrain run seats.ts'
  expect(`$ ${command}\n${shell(home, command).stdout}`).toBe(examples.output)
})

test('the commands for teaching write a handout and grade a class', FULL, () => {
  const home = scratch()
  const clone = join(home, 'clone')
  cpSync(join(packageRoot(), 'lessons/semester'), join(clone, 'lessons/semester'), { recursive: true })
  mkdirSync(join(home, 'class/ann/book-once'), { recursive: true })
  const solution = readText('exercises/01-book-once/hidden/solution.ts')
  writeFileSync(join(home, 'class/ann/book-once/start.ts'), solution)
  for (const command of examples.teaching.trim().split('\n')) {
    const { status, stdout, stderr } = shell(clone, command)
    expect(status, `${command}\n${stdout}${stderr}`).toBe(0)
  }
  expect(readFileSync(join(home, 'handout/course.yaml'), 'utf8')).toContain('week12:')
  expect(readFileSync(join(home, 'class-grades/totals.csv'), 'utf8')).toContain('ann,,,5,0,5,20')
})

test('the Chinese README has the same examples, apart from their comments', () => {
  const code = (text: string) => text.replace(/ +(?:\/\/|#) .*/g, '')
  const chinese = code(readText('README.zh-CN.md'))
  expect(Object.keys(examples)).toHaveLength(4)
  for (const text of Object.values(examples)) expect(chinese).toContain(code(text))
})
