/** Tests the lists of commands that `--help` and `help` print. */
// @module-tag full
// isolated: changes the language
import { afterAll, expect, test } from 'vitest'
import { COMMANDS } from '../../cli/commands/index.ts'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { runProgram } from '../../cli/program.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'

afterAll(() => setLanguage('en'))

async function printed(words: string): Promise<string[]> {
  let text = ''
  const write = (more: string): void => {
    text += more
  }
  const program = { version: '0', commands: COMMANDS, io: () => ({}) as never, debug: true }
  expect(await runProgram({ ...program, out: write, err: write }, words.split(' '))).toBe(0)
  return text.trimEnd().split('\n')
}

const commandsIn = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => /^ {2}(?!help )([a-z]+)/.exec(line)?.[1] ?? [])

test('every command is in one group, and in help --all', async () => {
  const pages = await Promise.all(['help', 'help course', 'help experiment', 'help teach'].map(printed))
  const all = await printed('help --all')
  expect(commandsIn(all)).toEqual(commandsIn(pages.flat()))
  expect(commandsIn(all).sort()).toEqual(Object.keys(COMMANDS).sort())
  expect(all.join('\n')).toContain('--workspace <folder>')
  expect((await printed('help check'))[0]).toMatch(/^Usage: .* check /)
})

test.each(['en', 'zh-CN'])('each list but the whole one fits 80x24 in %s', async (tag) => {
  await setLanguage(tag)
  for (const words of ['--help', 'help course', 'help experiment', 'help teach']) {
    const lines = await printed(words)
    expect(lines.length).toBeLessThan(24)
    expect(lines.filter((line) => textWidth(line) > 80)).toEqual([])
  }
})
