/**
 * Job control and terminal handling: Ctrl-Z and `fg`, a crashing screen, a closed pipe, and a resized
 * terminal.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, expect, test, vi } from 'vitest'
import { scratch } from '../systems/runtime/scratch.ts'
import { KEYS, PROGRAM, Terminal } from './terminal.ts'

const NODE = process.execPath
const COMMAND = `'${NODE}' '${PROGRAM}'`
let terminal: Terminal | null = null

afterEach(() => {
  terminal?.close()
  terminal = null
})

/** Checks that the shell gets its main screen and a visible cursor back. */
function isGivenBack({ written }: Terminal): boolean {
  const last = (sequence: string) => written.lastIndexOf(`\u001b[?${sequence}`)
  return last('1049l') > last('1049h') && isCursorShown({ written })
}

function isCursorShown({ written }: Pick<Terminal, 'written'>): boolean {
  return written.lastIndexOf('\u001b[?25h') >= written.lastIndexOf('\u001b[?25l')
}

test.each([
  ['the prompt', `${COMMAND} repl two-phase-commit`, 'two-phase-commit: tm rm1 rm2', 'quit'],
  ['the course map', COMMAND, '? more', 'q'],
  ['the course map under npm', 'npm start', '? more', 'q'],
])(
  'Ctrl-Z on %s gives the shell its terminal, and fg comes back to the same place',
  { timeout: 60_000 },
  async (_, command, shows, leave) => {
    const t = new Terminal({ columns: 80, rows: 24, run: ['bash', '--norc', '--noprofile', '-i'] })
    terminal = t
    t.type(`${command}\r`)
    await t.sees(shows)
    t.type('\u001a')
    await t.sees('Stopped')
    expect(isGivenBack(t)).toBe(true)
    t.type('stty -a | tr " " "\\n" | grep -x -e icanon -e echo | paste -sd+\r')
    await t.sees(/^(icanon\+echo|echo\+icanon)$/m)
    t.type('fg\r')
    await t.sees(shows)
    await t.quiet()
    expect(isCursorShown(t)).toBe(leave === 'quit')
    t.type('?')
    await t.sees('[Enter] do it')
    t.type(KEYS.esc)
    await t.sees('? more')
    t.type(leave === 'q' ? 'q' : `${leave}\r`)
    await t.sees(/^bash\S*[$#] *$/m)
    t.type('echo "code $?"\r')
    await t.sees('code 0')
  },
)

test('a crashing screen restores the terminal, reports the error, and exits with a nonzero code', {
  timeout: 60_000,
}, async () => {
  const file = fileURLToPath(new URL('./crashing.tsx', import.meta.url))
  const t = new Terminal({ columns: 80, rows: 24, run: [NODE, '--import', 'tsx', file] })
  terminal = t
  await t.sees('step 2 of 2')
  t.type(KEYS.home)
  expect(await t.ended()).toBe(70)
  expect(isGivenBack(t)).toBe(true)
  expect(t.written.slice(t.written.lastIndexOf('\u001b[?1049l'))).toContain(
    'this is our bug, not yours: nobody can look there',
  )
})

test.each([
  ['the course map', ''],
  ['a lesson', 'learn first-faults'],
  ['the prompt', 'repl two-phase-commit'],
])('closing the window on %s ends the program like a signal', { timeout: 60_000 }, async (_, words) => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-closed-'))
  const code = join(folder, 'code')
  const t = new Terminal({
    columns: 80,
    rows: 24,
    run: ['bash', '-c', `trap 'true' HUP; ${COMMAND} ${words}; echo $? > '${code}'`],
  })
  terminal = t
  await t.sees(/\? more|two-phase-commit: tm/)
  t.hangUp()
  await vi.waitFor(() => expect(readFileSync(code, 'utf8')).toBe('129\n'), 20_000)
  rmSync(folder, { recursive: true })
})

test('a pipe that closes early ends the program silently', async () => {
  const program = spawn(NODE, [PROGRAM, '--workspace', scratch(), 'learn', '09', '--plain'], {
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let said = ''
  program.stderr.on('data', (text) => {
    said += text
  })
  const ended = new Promise<number | null>((resolve) => program.on('exit', resolve))
  program.stdout.once('data', () => program.stdout.destroy())
  expect([await ended, program.signalCode, said]).toEqual([0, null, ''])
})

test.each([
  [['check', '01'], ''],
  [['repl', 'two-phase-commit'], 'request ann tm begin\nnonsense\n'],
])('a closed pipe leaves the exit code of %j as it is', { timeout: 120_000 }, async (words, input) => {
  const findCode = async (isClosed: boolean) => {
    const program = spawn(NODE, [PROGRAM, '--workspace', scratch(), ...words])
    for (const stream of [program.stdout, program.stderr]) isClosed ? stream.destroy() : stream.resume()
    program.stdin.end(input)
    return (await once(program, 'exit'))[0]
  }
  const code = await findCode(false)
  expect([code > 0, await findCode(true)]).toEqual([true, code])
})

test('a closed pipe ends a prompt whose input never ends, and not as a success', async () => {
  const program = spawn(NODE, [PROGRAM, '--workspace', scratch(), 'repl', 'raft-kv'])
  program.stdout.destroy()
  program.stdin.write('run 1ms\n')
  expect((await once(program, 'exit'))[0]).toBe(141)
})

test('the debugger and the prompt follow the terminal as it grows and shrinks', {
  timeout: 60_000,
}, async () => {
  const t = new Terminal({ columns: 120, rows: 40, words: ['repl', 'two-phase-commit'] })
  terminal = t
  await t.sees('two-phase-commit: tm rm1 rm2')
  t.type('request client tm begin\rdeliver begin\r')
  await t.sees('step 2 · 1 ms')
  t.type('\u0014')
  await t.sees('step 2 of 2')
  for (const [columns, rows] of [
    [40, 20],
    [80, 24],
    [30, 8],
    [120, 40],
  ] as const) {
    t.resize(columns, rows)
    await t.sees(columns < 40 ? '30 columns' : 'step 2 of 2')
    await t.quiet()
    expect(t.lines().every((line) => line.length <= columns)).toBe(true)
  }
  t.type(KEYS.esc)
  await t.sees('> deliver begin')
  t.signal('SIGTERM')
  expect(await t.ended()).toBe(143)
  expect(isGivenBack(t)).toBe(true)
})
