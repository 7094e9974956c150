/** Tests `claims --mutate` as an instructor uses it, on a course with its own protocol. */
// @module-tag long
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { PROGRAM } from '../../e2e/terminal.ts'

const course = mkdtempSync(join(tmpdir(), 'splitbrain-mutate-'))
afterAll(() => rmSync(course, { recursive: true, force: true }))
cpSync(join(packageRoot(), 'test/compatible/second/course/protocols'), join(course, 'protocols'), {
  recursive: true,
})
mkdirSync(join(course, 'lessons/bugs'), { recursive: true })
writeFileSync(join(course, 'course.yaml'), 'title: Tickets\nid: tickets\nlessons: [35-tickets]\n')

const TAKE = 'request ann n1 take\nrequest bob n1 take'
const SLOW = { timeout: 120_000 }

function run({ faults = '', occurs = '', notes = '' }, ...words: string[]) {
  const cell = (id: string, rule: string, search: string) =>
    `\`\`\`scenario id=${id}\ncluster ticket-server ${rule}\n${TAKE}\nexplore Unique ${search}\n\`\`\``
  const parts = [
    '---\ntitle: Tickets\nunit: Tools\n---',
    cell(`right ${occurs}`, '', faults),
    cell('wrong', 'rule.force=never', 'crashes=1'),
    '```claim id=T-1 verdict=true holds=right:Unique mutant=wrong:Unique\n"Tickets are unique."\n```',
  ]
  writeFileSync(join(course, 'lessons/35-tickets.md'), `${parts.join('\n\n')}\n`)
  writeFileSync(join(course, 'lessons/bugs/tickets.yaml'), notes)
  const env = {
    ...process.env,
    HOME: course,
    SPLITBRAIN_WORKSPACE: join(course, 'work'),
    SPLITBRAIN_NO_CACHE: '1',
  }
  const args = [PROGRAM, '--course', course, 'claims', 'tickets', ...words]
  return spawnSync(process.execPath, args, { encoding: 'utf8', env })
}

function mutate(lesson: Parameters<typeof run>[0]) {
  const { status, stdout, stderr } = run(lesson, '--mutate', '--json')
  const bugs: { id: string; kind: string; status: string; missedBy: string[] }[] =
    JSON.parse(stdout).lessons[0].bugs
  return { status, stderr, bugs, rows: bugs.map((bug) => [bug.kind, bug.status, ...bug.missedBy].join(' ')) }
}

test('a proof without a crash misses the disk bugs, and notes can account for them', SLOW, () => {
  const weak = mutate({})
  expect(weak.rows).toEqual(['skip-sync survived T-1', 'skip-write survived', 'variant noticed T-1'])
  expect(weak.status).toBe(1)
  const [sync, , variant] = weak.bugs.map(({ id }) => id)
  const notes = `tests:
  - name: survives a crash
    scenario: ${JSON.stringify(`cluster ticket-server\n${TAKE}\nexplore Unique crashes=1`)}
unrelated:
  - { claim: T-1, bugs: ["${sync}", "${variant}"], reason: The claim assumes no crashes. }
`
  expect(mutate({ notes })).toMatchObject({
    status: 0,
    rows: ['skip-sync elsewhere', 'skip-write elsewhere', 'variant noticed'],
  })
})

test('a proof with a crash notices every bug, and a bad note is an error at its line', SLOW, () => {
  const notes =
    'harmless:\n  - { bugs: [gone], reason: None. }\ntests:\n  - { name: idle, scenario: cluster ticket-server }\n'
  const { status, rows, stderr } = mutate({ faults: 'crashes=1', notes })
  expect(rows).toEqual(['skip-sync noticed', 'skip-write noticed', 'variant noticed'])
  expect(stderr).toContain('bugs/tickets.yaml:2: there is no bug gone')
  expect(stderr).toContain('bugs/tickets.yaml:4: the test "idle" failed without any bug: it checks nothing')
  expect(status).toBe(3)
})

test('an entry without a reason is rejected before anything runs', { ...SLOW, tags: 'ci' }, () => {
  const { status, stderr } = run({ notes: 'harmless:\n  - bugs: [one]\n' }, '--mutate')
  expect(stderr).toMatch(/bugs\/tickets\.yaml:2: .*reason/)
  expect(status).toBe(3)
})

test('a missing occurs= is advice in an own course, but an event that never occurs is an error', SLOW, () => {
  const unnamed = run({ faults: 'crashes=1' })
  expect(unnamed.stdout).toContain('Advice: the cell right names no event')
  expect(unnamed.status).toBe(0)
  const empty = run({ faults: 'crashes=1', occurs: 'occurs=restart,ticket:number=3' })
  expect(empty.stdout.replace(/\s+/g, ' ')).toContain('proves nothing, because ticket:number=3 never occurs')
  expect(empty.status).toBe(1)
})
