/** Watches a cluster, reads its code and edits a protocol in a real terminal. */
// @module-tag long
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { runCli } from './runCli.ts'
import { KEYS, PROGRAM, type Start, Terminal } from './terminal.ts'

const SLOW = { timeout: 120_000 }

function open(words: string[], more: Partial<Start> = {}): Terminal {
  const terminal = new Terminal({ columns: 80, rows: 24, words, ...more })
  onTestFinished(() => terminal.close())
  return terminal
}

function change(workspace: string, from: string, to: string): void {
  const file = join(workspace, 'protocols/two-phase-commit/commit/twoPhaseCommitParticipant.ts')
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
}

test(
  'watch plays an election, a digit crashes the leader, and the prompt continues from there',
  SLOW,
  async () => {
    const terminal = open(['repl', 'raft-log'])
    await terminal.sees('raft-log: n1 n2 n3')
    terminal.type('watch\r')
    await terminal.sees(/n\d is leader in term 1/)
    const leader = /n(\d) is leader/.exec(terminal.text())![1]!
    terminal.type(`${leader}>>`)
    await terminal.sees(/n\d is leader in T[2-9]/)
    terminal.type('pc')
    await terminal.sees(/\d+ [●○] /)
    terminal.type('q')
    await terminal.sees(/> watch\n +at step/)
    terminal.type('show cluster\r')
    await terminal.sees(`✗ n${leader} down`)
  },
)

test('playback stops at a violation', { ...SLOW, tags: 'ci' }, async () => {
  const terminal = open(['repl', 'raft-election n1 n2 n3 n4 rule.isMajority=half'])
  await terminal.sees('raft-election/half: n1')
  terminal.type('partition n1 n2 | n3 n4\r')
  await terminal.sees('step 1')
  terminal.type('watch\r')
  await terminal.sees('ElectionSafety is violated')
  await terminal.sees('[p] play')
})

test('without motion, the play key goes to the next change and describes it', SLOW, async () => {
  const terminal = open(['repl', 'raft-log'], { env: { SPLITBRAIN_MOTION: 'off' } })
  await terminal.sees('raft-log: n1 n2 n3')
  terminal.type('watch\r')
  await terminal.sees('step 0 of 0')
  terminal.type('p')
  await terminal.sees(/ n\d: candidate, term 1\./)
  await terminal.sees('step 1 of 1')
})

test(
  'each save reruns the lesson, a broken save keeps the last version, and "edit off" goes back',
  SLOW,
  async () => {
    const terminal = open(['repl', 'two-phase-commit'], { rows: 60 })
    const workspace = join(terminal.home, 'workspace')
    await terminal.sees('two-phase-commit: tm')
    terminal.type('edit\r')
    await terminal.sees('1. Press Enter to find the file and line')
    change(workspace, 'rule.forceVote(ctx.disk)', 'void 404')
    await terminal.sees(/Violated.*“everyone reaches the same decision”\s+\d+\. \w/, 60_000)
    change(workspace, 'void 404', 'const = 1')
    await terminal.sees(/doesn't load: commit\/twoPhaseCommitParticipant\.ts:\d+/)
    terminal.type(':')
    await terminal.sees('two-phase-commit: tm', 60_000)
    terminal.type('show code participant.vote\r')
    await terminal.sees('void 404', 60_000)
    terminal.type(`edit off${KEYS.enter}`)
    await terminal.sees('Prompt · two-phase-commit')
    terminal.type('show code participant.vote\r')
    await terminal.sees('rule.forceVote(ctx.disk)')
  },
)

test('without a terminal, edit compares once and reports through its exit code', {
  ...SLOW,
  tags: 'ci',
}, () => {
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(workspace, { recursive: true }))
  const edit = (...more: string[]) => runCli(['edit', 'two-phase-commit', '--workspace', workspace, ...more])
  expect(edit()).toMatchObject({ status: 0, stdout: expect.stringContaining('still unchanged') })
  change(workspace, 'rule.forceVote(ctx.disk)', 'const = 1')
  expect(edit()).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/twoPhaseCommitParticipant\.ts:\d+/),
  })
  change(workspace, 'const = 1', '')
  expect(edit()).toMatchObject({ status: 1, stdout: expect.stringMatching(/real +AC1 held → violated/) })
  expect(edit('--reset').stdout).toContain('Your changes are in')
})

test("an instructor's protocol has its picture, code and flaw, from inside the sandbox", SLOW, () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const run = (cwd: string, words: string[], input = '') => {
    const env = {
      ...process.env,
      HOME: folder,
      XDG_CONFIG_HOME: folder,
      SPLITBRAIN_WORKSPACE: join(folder, 'work'),
    }
    return spawnSync(process.execPath, [PROGRAM, ...words], { cwd, env, input, encoding: 'utf8' })
  }
  const course = join(folder, 'course')
  expect(run(folder, ['new', 'course', 'course']).status).toBe(0)
  expect(run(course, ['new', 'protocol', 'seats', '--course', course]).status).toBe(0)
  const lines = [
    'cluster seats rule.force=never',
    'request ann n1 take',
    'step',
    'step',
    'show cluster',
    'show code take',
    'show flaw',
    'show code counter inline',
  ]
  const { stdout, stderr } = run(course, ['run', '-', '--course', course], lines.join('\n'))
  expect(stderr).toBe('')
  expect(stdout).toMatch(/last ticket\n(?:.*\n)*. counter +1/)
  expect(stdout).toContain('take(state, message, ctx) {')
  expect(stdout).toMatch(/rule\.force\(ctx\)\n.*rule\.force=never\n.*rule\.force\(\) \{\}/)
  expect(stdout).toContain(
    '- force: (ctx: Context): void => ctx.disk.sync()\n+ force: () => {}\ncalled in counter.on.assign:',
  )
})

test('edit suggests what to break, and a digit opens it in an installed editor', SLOW, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const opened = join(folder, 'opened')
  writeFileSync(join(folder, 'nano'), `#!/bin/sh\necho "$@" > ${opened}\n`, { mode: 0o755 })
  const run = [
    'env',
    '-u',
    'EDITOR',
    `PATH=${folder}`,
    process.execPath,
    PROGRAM,
    'edit',
    'raft-log',
  ] as const
  const terminal = open([], { run })
  await terminal.sees(/\[1\] rule\.\w+, so that[\s\S]*\[3\] rule\./)
  terminal.type('1')
  await expect.poll(() => readFileSync(opened, 'utf8'), SLOW).toMatch(/^\+\d+ .*raft\w+\.ts$/m)
})

test('leaving check --watch prints the last report', SLOW, async () => {
  const terminal = open(['check', 'two-phase-commit', '--watch'], { rows: 100 })
  await terminal.sees(/\d+ of \d+ checks passed/, SLOW.timeout)
  terminal.type('q')
  expect(await terminal.ended()).toBe(0)
  await terminal.sees(/\d+ of \d+ held/)
})
