/** Tests `repl --answer` without a terminal, in the built-in course and in an instructor's. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'

const PROGRAM = fileURLToPath(new URL('../../../cli/splitbrain.cjs', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
const setting = {
  cwd: folder,
  env: { ...process.env, HOME: folder, SPLITBRAIN_WORKSPACE: join(folder, 'workspace') },
}
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function splitbrain(line: string, input = ''): { code: number | null; out: string; err: string } {
  const words = [PROGRAM, ...line.split(' ')]
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    ...setting,
    input,
    encoding: 'utf8',
  })
  return { code: status, out: stdout, err: stderr }
}

test('repl with the name of an exercise points to --answer', () => {
  const { code, err } = splitbrain('repl 24-raft-log')
  expect(code).toBe(2)
  expect(err).toContain('repl --answer 24-raft-log')
})

test('saving an imported file reloads the answer, and a syntax error keeps the last version', async () => {
  writeFileSync(
    join(folder, 'main.ts'),
    `import { defineNode } from 'splitbrain'
import { type } from './reply.ts'
export const limiter = defineNode({ start: () => ({}), on: { call: (_, message, ctx) => ctx.reply(message, { type }) } })`,
  )
  writeFileSync(join(folder, 'reply.ts'), "export const type = 'call_ok'")
  const child = spawn(process.execPath, [PROGRAM, 'repl', '--answer', 'token-bucket', 'main.ts'], setting)
  let [out, err] = ['', '']
  child.stderr.on('data', (text) => (err += text))
  child.stdout.on('data', (text) => (out += text))
  const call = async (client: string): Promise<string | undefined> => {
    out = ''
    child.stdin.write(`request ${client} limiter call\nrun 5ms\n`)
    while (!/call_\w+ /.test(out)) await once(child.stdout, 'data')
    return /call_\w+/.exec(out)?.[0]
  }
  try {
    expect(await call('ann')).toBe('call_ok')
    writeFileSync(join(folder, 'reply.ts'), "export const type = 'call_refused'")
    expect(await call('bob')).toBe('call_refused')
    writeFileSync(join(folder, 'reply.ts'), '\nexport const type = = 1')
    expect(await call('carl')).toBe('call_refused')
  } finally {
    child.stdin.end()
    await once(child, 'close')
  }
  expect(err).toMatch(/^Reloaded main\.ts.*\nreply\.ts:2:\d+: /)
  const again = splitbrain('repl --answer token-bucket main.ts')
  expect([again.code, again.err]).toEqual([2, expect.stringContaining('reply.ts:2:')])
})

test('pictures go into new exercises, variants and handouts', { timeout: 300_000 }, () => {
  for (const line of [
    'new course course',
    'new exercise 50-tickets --course course',
    'new variant token-bucket --course course',
  ])
    expect(splitbrain(line)).toMatchObject({ code: 0 })
  const assignment = '\nassignments:\n  hw1:\n    exercises: [tickets]\n'
  appendFileSync(join(folder, 'course/course.yaml'), assignment)
  expect(splitbrain('handout handout --course course')).toMatchObject({ code: 0 })
  expect(existsSync(join(folder, 'course/exercises/shared/pictureParts.ts'))).toBe(true)
  expect(existsSync(join(folder, 'handout/exercises/50-tickets/hidden/solution.ts'))).toBe(false)

  const solution = 'course/exercises/50-tickets/hidden/solution.ts'
  const lines = 'request ann n1 take\nrun 5ms\nshow cluster\n'
  expect(splitbrain(`repl --answer tickets ${solution} --course handout`, lines).out).toContain('issued 1')

  const picture = join(folder, 'course/exercises/50-tickets/picture.ts')
  writeFileSync(picture, `import './hidden/solution.ts'\n${readFileSync(picture, 'utf8')}`)
  expect(splitbrain('handout leaky --course course').err).toContain('picture.ts imports hidden/solution.ts')
})

test.each([
  ['06-or-set', 'cluster or-set a b\nrequest ann a add element=milk\ndeliver add\nfire a gossip', 'milk'],
  ['13-outbox', 'request ann orders pay tx=t1\nrun 100ms', 't1'],
])("the checker's bookkeeping in %s is never shown", (id, lines, value) => {
  const solution = fileURLToPath(new URL(`../../../exercises/${id}/hidden/solution.ts`, import.meta.url))
  const shows = 'show network\nshow choices\nrun 10ms\nshow disk\nshow state\n'
  const { out, err } = splitbrain(`repl --answer ${id} ${solution}`, `${lines}\n${shows}`)
  expect(out).toMatch(new RegExp(`${value}.* synced`))
  expect((out + err).replace(/\s+/g, ' ')).not.toMatch(/what was (heard|seen)/)
})

test('--timeout replaces the time limit, and the report suggests a higher one', () => {
  const solution = fileURLToPath(
    new URL('../../../exercises/24-raft-log/hidden/solution.ts', import.meta.url),
  )
  const { code, out } = splitbrain(`check raft-log ${solution} --deep --timeout 1`)
  expect(code).toBe(4)
  expect(out.replace(/\s+/g, ' ')).toMatch(/not finished after 1 s.*--timeout 2\b/)
})
