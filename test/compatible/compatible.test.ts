/** Opens the workspace that the first release (79bf9dd) wrote. It and `said.json`, which is what that release said of it, never change. */
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { Terminal } from '../e2e/terminal.ts'
import { filesUnder, readText } from '../house/source.ts'
import { expectLines } from './saidLines.ts'

const HERE = 'test/compatible'
const home = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-compatible-')))
const workspace = join(home, 'workspace')

/** Today's program with the course of then, and the home of somebody who used it then. */
beforeAll(() => {
  for (const name of ['.build', 'cli', 'package.json'])
    cpSync(join(packageRoot(), name), join(home, name), { recursive: true })
  for (const name of ['course', 'workspace'])
    cpSync(join(packageRoot(), HERE, name), join(home, name === 'course' ? '.' : name), { recursive: true })
  symlinkSync(join(packageRoot(), 'node_modules'), join(home, 'node_modules'))
  for (const folder of ['.config', 'Library/Preferences']) {
    mkdirSync(join(home, folder, 'splitbrain'), { recursive: true })
    const preferences = JSON.stringify({ schemaVersion: 1, workspace })
    writeFileSync(join(home, folder, 'splitbrain', 'preferences.json'), preferences)
  }
})

afterAll(() => rmSync(home, { recursive: true, force: true }))

function run(...words: readonly string[]): { readonly exit: number | null; readonly out: string } {
  const { SPLITBRAIN_WORKSPACE: _, XDG_CONFIG_HOME: __, ...env } = process.env
  const { status, stdout } = spawnSync(process.execPath, words, {
    cwd: home,
    encoding: 'utf8',
    env: { ...env, HOME: home },
  })
  return { exit: status, out: stdout }
}

/** Translates the verdict wording of that version into today's. Every name and number must still match. */
function reworded(text: string): string {
  return text
    .replaceAll('  broken in ', '  violated: counterexample in ')
    .replace(/(✗ \w+) broken:/g, '$1 violated:')
    .replace(/(all \d+) worlds/g, '$1 states')
    .replaceAll('Unique, no number', 'Unique: no number')
    .replaceAll('took effect 2 times', 'took effect twice')
}

describe('a workspace', () => {
  const said = JSON.parse(reworded(readText(`${HERE}/said.json`)).replaceAll('WORKSPACE', workspace)) as {
    readonly [command: string]: { readonly exit: number; readonly says: object | readonly string[] }
  }

  for (const [command, { exit, says }] of Object.entries(said)) {
    const tags = command.startsWith('replay') ? ['full'] : []
    test(command.replaceAll(workspace, 'WORKSPACE'), { tags, timeout: 120_000 }, () => {
      const now = run('cli/splitbrain.cjs', ...command.split(' '))
      if (Array.isArray(says)) expectLines(now.out, says)
      // The answer imports two names as types, which only an editor misses now.
      else
        expect(JSON.parse(now.out)).toMatchObject({
          ...says,
          ...('types' in says && { types: expect.any(Array) }),
        })
      expect(now.exit).toBe(exit)
    })
  }

  test('nothing in it was changed but what the program writes for editors', () => {
    const files = filesUnder(`${HERE}/workspace`).filter(
      (file) => !/\/(?:tsconfig\.json|globals\.d\.ts)$/.test(file),
    )
    expect(files.length).toBeGreaterThan(5)
    for (const file of files)
      expect(readFileSync(join(home, file.slice(HERE.length + 1)), 'utf8')).toBe(readText(file))
  })

  test('its notebook opens with the cells that were changed and added, and what they printed', async () => {
    const terminal = new Terminal({
      columns: 100,
      rows: 60,
      words: ['learn', 'tickets'],
      workspace,
      program: join(home, 'cli', 'splitbrain.cjs'),
    })
    try {
      await terminal.sees(/Holds in this run.*and 1 other.*Your cell.*> crash tm.*Your cell.* 1 \+ 2/s)
    } finally {
      terminal.close()
    }
  })
})
