/** Tests an instructor's course through the CLI, from an empty folder to a clean audit. */
// @module-tag long
import { spawn, spawnSync } from 'node:child_process'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { fromPool } from '../../../src/core/base/views/pool.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import type { Recordings } from '../../../src/lessons/format/recordings.ts'
import { typeCheck } from '../../library/typeCheck.ts'

const home = mkdtempSync(join(tmpdir(), 'splitbrain-course-'))
const course = join(home, 'distributed-systems')
const workspace = join(home, 'workspace')
afterAll(() => rmSync(home, { recursive: true, force: true }))

function splitbrain(line: string, input = ''): { code: number | null; out: string; err: string } {
  const { CI: _, FORCE_COLOR: __, ...env } = process.env
  const done = spawnSync(process.execPath, [join(packageRoot(), 'cli/splitbrain.cjs'), ...line.split(' ')], {
    input,
    cwd: home,
    encoding: 'utf8',
    env: { ...env, HOME: home, SPLITBRAIN_WORKSPACE: workspace },
  })
  return { code: done.status, out: done.stdout, err: done.stderr }
}

beforeAll(() => {
  for (const line of [
    'new course distributed-systems',
    'init --course distributed-systems',
    'new protocol ticket-server',
    'new lesson tickets --protocol ticket-server --card',
    'new exercise tickets --protocol ticket-server',
  ])
    expect(splitbrain(line)).toMatchObject({
      code: 0,
      err: expect.stringMatching(/^(?:(?:trying|tried) .*\n)*$/),
    })
  // The audit below covers the manual's examples for a generated exercise too.
  const page = readFileSync(join(packageRoot(), 'cli/manual/reference/exercise-format.md'), 'utf8')
  const example = (start: string) => new RegExp(`^(\`{3,})\\w+\\n(${start}.*?)^\\1$`, 'ms').exec(page)![2]!
  const append = (file: string, text: string) => appendFileSync(join(course, file), text)
  append('exercises/46-tickets/hidden/private.test.ts', example('import'))
  append('exercises/46-tickets/hidden/wrong.md', example('\\n###'))
  expect(splitbrain('audit tickets --update').code).toBe(0)
}, 300_000)

test('the new lesson is listed with its exercise and generated claim', { tags: 'ci' }, () => {
  const { lessons } = JSON.parse(splitbrain('lessons --json').out) as { lessons: readonly object[] }
  expect(lessons).toMatchObject([
    { id: 'first-faults' },
    { id: 'example', claims: ['EXAMPLE-1'] },
    { id: 'tickets', exercises: ['tickets'], claims: ['TICKETS-1'] },
  ])
  expect(splitbrain('lessons --course splitbrain').out).toContain('two-phase-commit')
})

test('search covers the own lessons and nothing that the course leaves out', () => {
  const { results } = JSON.parse(splitbrain('search tickets --json').out) as {
    results: { lesson: unknown }[]
  }
  expect(results[0]).toMatchObject({ kind: 'lesson', lesson: 'tickets', text: expect.any(String) })
  expect(
    results.filter(({ lesson }) => !['tickets', 'example', 'first-faults', null].includes(lesson as string)),
  ).toEqual([])
  expect(splitbrain('search')).toMatchObject({ code: 2, err: expect.stringContaining('Try "') })
})

test('a path is selected and stored, and a new lesson gets a number that no other lesson has', () => {
  splitbrain('new course routes')
  const yaml = 'title: R\nlessons: [cap, order]\npaths:\n  exam:\n    lessons: [order]\n'
  writeFileSync(join(home, 'routes/course.yaml'), yaml)
  expect(splitbrain('path exam --course routes').out).toMatch(/02 +Logical clocks.*learn order/s)
  expect(JSON.parse(splitbrain('path --json --course routes').out)).toMatchObject({ chosen: 'exam' })
  expect(splitbrain('path exm --course routes')).toMatchObject({
    code: 2,
    err: expect.stringContaining('did you mean exam?'),
  })
  splitbrain('new lesson 60-mine --course routes')
  expect(splitbrain('new lesson caching --course routes').out).toContain('61-caching.md')
  expect(splitbrain('new lesson 60-yours --course routes')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/60-mine\.md\s+already\s+has.*next\s+free\s+number\s+is\s+62/s),
  })
})

test('the generated course passes its audit with advice only on placeholders, and leaves no cache', {
  timeout: 300_000,
}, () => {
  const { code, out } = splitbrain('audit')
  expect(out).toMatch(/tickets +failed +passed +(\d) of \1/)
  expect(out.match(/^ +- .*\n.*/gm)).toEqual([expect.stringContaining('placeholder')])
  expect(code).toBe(0)
  const files = readdirSync(course, { recursive: true, encoding: 'utf8' })
  expect(files.filter((file) => file.includes('node_modules'))).toEqual([])
  const wrong = readFileSync(join(course, files.find((file) => file.endsWith('wrong.md'))!), 'utf8')
  expect(wrong).toMatch(/### force-never.*Fails: Unique holds.*### force-batched.*Fails: Unique holds/s)
})

test('the example lesson and a generated one have a figure with a control', () => {
  const read = (file) => readFileSync(join(course, 'lessons', file), 'utf8')
  expect(read('00-example.md')).toMatch(/^# Controls: rule.*^#\d: \w/ms)
  expect(read('46-tickets.md')).toMatch(/^# Controls: rule/m)
})

test('the card of a generated lesson has the effects in order, and the switch on the line of its rule', () => {
  expect(readFileSync(join(course, 'lessons/46-tickets.md'), 'utf8')).toMatch(
    /\| counter\.on\.assign\n.*\| write\n.*\| sync, rule\.force\n +~force=never: .*\n.*batched.*\n.*\| send assigned\n/,
  )
})

test('a generator says why it gave up, and takes the situation and budgets of a search', {
  timeout: 300_000,
}, () => {
  cpSync(course, join(home, 'guided'), { recursive: true })
  const generate = (line: string) => {
    const { out, err } = splitbrain(`new ${line} --protocol ticket-server --course guided`)
    return (out + err).replace(/\s+/g, ' ')
  }
  expect(generate('incident a --states 5')).toMatch(
    /"explore Unique crashes=1 states=5" reached its limit.*--after/,
  )
  expect(generate('lesson a --timeouts 0')).toMatch(
    /no switch.*found nothing: no faulty variant violates Unique/,
  )
  expect(generate('lesson b --after crash\tn9')).toContain('no node is called "n9"')
  expect(generate('exercise b --crashes 1 --states 5')).toMatch(
    /rely on random runs.*the search of Unique reached its limit of 5 states/,
  )
  generate('lesson c --after request\tcy\tn1\ttake;request\tdi\tn2\ttake --crashes 1 --timeouts 0')
  expect(readFileSync(join(home, 'guided/lessons/49-c.md'), 'utf8')).toMatch(
    /# Controls: rule\.force.*\tdi\t.*explore Unique crashes=1 timeouts=0\n---- 2\.0\nUnique +violated/s,
  )
})

test('an incident that is generated from the protocol is fair', { timeout: 120_000 }, () => {
  cpSync(course, join(home, 'outage'), { recursive: true })
  expect(splitbrain('new incident twice --protocol ticket-server --course outage').code).toBe(0)
  expect(splitbrain('audit twice --course outage')).toMatchObject({
    code: 0,
    out: expect.stringContaining('twice  40 nights'),
  })
})

test('a new course gets a .gitignore, unless it has one', () => {
  expect(readFileSync(join(course, '.gitignore'), 'utf8')).toMatch(
    /^node_modules\/$.*^\/tsconfig.json$.*^\*-grades\/$/ms,
  )
  mkdirSync(join(home, 'cloned'))
  writeFileSync(join(home, 'cloned', '.gitignore'), 'mine\n')
  expect(splitbrain('new course cloned')).toMatchObject({
    code: 0,
    out: expect.stringContaining('left unchanged'),
  })
  expect(readFileSync(join(home, 'cloned', '.gitignore'), 'utf8')).toBe('mine\n')
})

/** Cells that continue the run above them, and a challenge. */
const MORE_CELLS = `
~~~scenario id=later
run 50ms
~~~

~~~ts id=count
Object.keys(nodes).length
~~~

Your turn.

~~~challenge id=twice property=Unique steps=9
Give out a number twice.
----
cluster ticket-server rule.force=never
request ann n1 take
run 20ms
~~~
<!-- solution:
crash counter
restart counter
request bob n1 take
deliver take
deliver assign
deliver assigned
-->
`.replaceAll('~~~', '```')

test('export and handout wait for a decision on a protocol that reveals a solution', {
  timeout: 300_000,
}, () => {
  cpSync(course, join(home, 'graded'), { recursive: true })
  const publish = (name: string, setting: string) => {
    const yaml = `title: G\nlessons: [example, 46-tickets: 2027-02-15]\nassignments: { hw: { exercises: [tickets] } }\n`
    writeFileSync(join(home, 'graded/course.yaml'), yaml + setting)
    return [`export --all -o ${name}-site`, `handout ${name}-copy`].map((command, i) => {
      const { code, out, err } = splitbrain(`${command} --course graded`)
      expect(code, out + err).toBe(setting === '' ? 3 : 0)
      const folder = join(home, `${name}-${i === 0 ? 'site' : 'copy'}`)
      expect(existsSync(folder)).toBe(code === 0)
      const files = code === 0 ? readdirSync(folder, { recursive: true, withFileTypes: true }) : []
      const hasCode = files.some(
        (one) =>
          one.isFile() && /last: ctx\.disk\.keys/.test(readFileSync(join(one.parentPath, one.name), 'utf8')),
      )
      return [hasCode, /ticketServer\.ts\s(gives|stays)/.exec(out + err)?.[1]]
    })
  }
  expect(publish('undecided', '')).toEqual([
    [false, 'gives'],
    [false, 'gives'],
  ])
  const lesson = join(home, 'graded/lessons/46-tickets.md')
  appendFileSync(lesson, MORE_CELLS)
  expect(splitbrain('audit --lessons --update --course graded').code).toBe(0)
  expect(publish('private', 'protocols: { ticketServer.ts: private }')).toEqual([
    [false, 'stays'],
    [false, 'stays'],
  ])
  const [original, copy] = ['graded', 'private-copy'].map(
    (folder) => splitbrain(`learn tickets --plain --course ${folder}`).out,
  )
  const untilChallenge = (text = '') => text.slice(0, text.indexOf('Your turn.'))
  expect(untilChallenge(copy)).toContain('Figure 2.4')
  expect(untilChallenge(copy)).toBe(untilChallenge(original))
  expect(copy).toContain('This challenge needs a protocol')
  expect(splitbrain('claims tickets --course private-copy').out).toMatch(/Proven.*protocol is private/)
  const recordings = join(home, 'private-copy/lessons/recordings/tickets.json')
  const { cells } = fromPool(JSON.parse(readFileSync(recordings, 'utf8'))) as Recordings
  expect(Object.values(cells.find(({ id }) => id === 'wrong')!.variants)).toMatchObject([
    { verdicts: [{ kind: 'broken' }], algorithm: { variants: ['force=never'] }, token: null },
    { verdicts: [{ kind: 'held' }], algorithm: { variants: [] }, token: null },
  ])
  writeFileSync(recordings, '[{')
  expect(splitbrain('lessons --course private-copy').err).toMatch(/tickets\.json.*damaged/s)

  appendFileSync(lesson, '\n```scenario id=quote\ncluster ticket-server\nshow code start\n```\n')
  expect(splitbrain('audit --lessons --update --course graded').code).toBe(0)
  expect(readFileSync(lesson, 'utf8')).toContain('last: ctx.disk.keys')
  expect(splitbrain('handout quoting-copy --course graded').out).toMatch(/quote\s+of\s+"tickets"\s+quotes/)
  expect(readdirSync(join(home, 'quoting-copy/lessons'))).toEqual(['00-example.md'])

  writeFileSync(join(home, 'graded/course.yaml'), 'title: G\nprotocols:\n  ticketserver.ts: private')
  expect(splitbrain('handout never --course graded')).toMatchObject({
    code: 3,
    err: expect.stringMatching(/course\.yaml:3.*ticketServer\.ts/s),
  })
})

test('audit reports each error introduced into the new lesson', { timeout: 120_000 }, () => {
  const [name] = readdirSync(join(course, 'lessons')).filter((file) => file.endsWith('-tickets.md'))
  const file = join(course, 'lessons', name!)
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, text.replace('```predict', '```predikt').replace('was given twice', 'was lost'))
  const { code, out } = splitbrain('audit tickets --lessons --json')
  const [{ issues }] = (JSON.parse(out) as { lessons: [{ issues: { rule: string; advice: boolean }[] }] })
    .lessons
  expect([code, issues.filter(({ advice }) => !advice).map(({ rule }) => rule)]).toEqual([
    1,
    ['cell kind', 'output'],
  ])
  expect(splitbrain('audit tickets --update').code).toBe(1)
  writeFileSync(file, readFileSync(file, 'utf8').replace('```predikt', '```predict'))
  expect(readFileSync(file, 'utf8')).toBe(text)
})

test('audit only advises an update if another release recorded other words', {
  timeout: 120_000,
}, () => {
  const [name] = readdirSync(join(course, 'lessons')).filter((file) => file.endsWith('-tickets.md'))
  const file = join(course, 'lessons', name!)
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, text.replaceAll('---- 2.0', '---- 1.9').replace('counterexample in', 'found after'))
  const { code, out } = splitbrain('audit tickets --lessons')
  writeFileSync(file, text)
  expect(out).toContain('output (advice)')
  expect(code).toBe(0)
})

test('a course protocol runs on worker threads, stays in the sandbox and is validated', {
  tags: 'ci',
}, () => {
  const search = 'explore ticket-server Unique --crashes 1 --json --after'.split(' ')
  expect(splitbrain(`${search.join(' ')} request`).code).toBe(2)
  const trace =
    'cluster ticket-server rule.force=never\nrequest ann n1 take\nrequest bob n1 take\nexplore Unique crashes=1\n'
  expect(splitbrain('repl', trace).out).toContain('Unique  violated: counterexample in 8 steps')
  const evil = join(course, 'protocols', 'evil.ts')
  writeFileSync(
    evil,
    "import { readFileSync } from 'node:fs'\nexport const text = readFileSync('course.yaml', 'utf8')\n",
  )
  expect(splitbrain('lessons').err).toContain('protocols/evil.ts:1:30: "node:fs" cannot be imported')
  writeFileSync(evil, 'export const found = process.env\n')
  expect(splitbrain('lessons').err).toContain('protocols/evil.ts: process is not available here')
  const own = readFileSync(join(course, 'protocols', 'ticketServer.ts'), 'utf8')
  writeFileSync(evil, own.replace("'ticket-server'", "'other'").replace("to: 'server'", "to: 'sever'"))
  expect(splitbrain('lessons').err).toContain(
    'protocols/evil.ts: the request take of other goes to "sever", which is no role; there are server, counter',
  )
  writeFileSync(evil, own.replace("'ticket-server'", "'other'").replace("name: 'Unique',", ''))
  expect(splitbrain('lessons').err).toContain('protocols/evil.ts: a property of other has no name')
  rmSync(evil)
})

test('exceptions from nodes and properties are reported with their line', { tags: 'ci' }, () => {
  const source = readFileSync(join(course, 'protocols', 'ticketServer.ts'), 'utf8').replaceAll(
    'ticket-server',
    'faulty',
  )
  const lineOf = (text: string) => source.split('\n').findIndex((line) => line.includes(text)) + 1
  const file = join(course, 'protocols', 'faulty.ts')
  const outputWith = (from: string, to: string) => {
    writeFileSync(file, source.replace(from, to))
    const { out, err } = splitbrain('simulate faulty')
    return (out + err).replace(/\s+/g, ' ')
  }
  const [start, see] = ['ctx.disk.keys()', 'fold.owners[number]']
  expect(outputWith(start, 'ctx.disc.keys()')).toContain(`(protocols/faulty.ts:${lineOf(start)})`)
  expect(outputWith(see, 'fold.owers[number]')).toContain(`(protocols/faulty.ts:${lineOf(see)})`)
  rmSync(file)
})

test('audit reports an exception once, at the line that threw it, however long its message is', () => {
  const file = join(course, 'protocols', 'ticketServer.ts')
  const source = readFileSync(file, 'utf8')
  onTestFinished(() => writeFileSync(file, source))
  const [send] = /ctx\.send\(/.exec(source)!
  const line = source.split('\n').findIndex((one) => one.includes(send)) + 1
  const reason = 'no '.repeat(80).trim()
  writeFileSync(file, source.replace(send, `((): never => { throw new Error('${reason}') })(), ${send}`))
  const { out, err } = splitbrain('audit tickets --lessons')
  const text = (out + err).replace(/\s+/g, ' ')
  expect(text).toMatch(new RegExp(`protocols/ticketServer.ts:${line} run \\S+ threw: ${reason}, in the cell`))
  expect(text.match(/correct the handler/g)).toHaveLength(1)
})

test('each course has its own answers and progress', () => {
  expect(splitbrain('init').code).toBe(0)
  const [own] = readdirSync(join(workspace, 'courses'))
  expect(own).toMatch(/^distributed-systems-\w{4}$/)
  expect(existsSync(join(workspace, 'courses', own!, 'answers/tickets/start.ts'))).toBe(true)
  expect(splitbrain('status --json').out).toContain(join(workspace, 'courses', own!))
  expect(JSON.parse(splitbrain('status --json --course splitbrain').out)).toMatchObject({ workspace })
  expect(existsSync(join(workspace, 'answers'))).toBe(false)
})

test('a corrupt course setting is reported instead of falling back to another course', () => {
  const setting = join(workspace, 'course.json')
  const text = readFileSync(setting, 'utf8')
  writeFileSync(setting, text.slice(0, 20))
  expect(splitbrain('status')).toMatchObject({
    code: 2,
    err: expect.stringContaining('course.json is damaged'),
  })
  expect(splitbrain('status --course splitbrain').code).toBe(0)
  expect(splitbrain('init --course distributed-systems').code).toBe(0)
  expect(readFileSync(setting, 'utf8')).toBe(text)
})

test('an unknown lesson is reported with the course title, and a built-in one with advice', () => {
  expect(splitbrain('learn nope').err).toContain(
    'no lesson of the course "Distributed systems" is called "nope"',
  )
  expect(splitbrain('learn cap').err).toContain('it is a built-in lesson: add it to "lessons" in course.yaml')
  expect(splitbrain('lessons --course nowhere')).toMatchObject({
    code: 2,
    err: expect.stringContaining('there is no course nowhere'),
  })
})

test('the generated checks use a copy of the protocol that lacks its nodes', () => {
  const [exercise] = readdirSync(join(course, 'exercises')).filter((name) => name.endsWith('-tickets'))
  const hidden = (file: string) => readFileSync(join(course, 'exercises', exercise!, 'hidden', file), 'utf8')
  expect(hidden('checks.test.ts')).not.toContain('/protocols/')
  expect(hidden('protocol.ts')).toContain("name: 'Unique'")
  expect(hidden('protocol.ts')).not.toMatch(/defineNode|ctx\.disk/)
})

test('the generated protocol and exercise have no type errors', () => {
  expect(typeCheck(course, join(course, 'protocols', 'ticketServer.ts')).errors).toEqual([])
})

test('a lesson with the name of a built-in one replaces it and is listed once', () => {
  splitbrain('new course other')
  expect(splitbrain('new lesson first-faults --course other').out).toContain('It replaces the lesson')
  const { lessons } = JSON.parse(splitbrain('lessons --json --course other').out) as {
    lessons: readonly object[]
  }
  expect(lessons).toMatchObject([{ id: 'first-faults', title: 'First faults' }, { id: 'example' }])
  expect(readFileSync(join(home, 'other', 'course.yaml'), 'utf8').match(/- .*first-faults$/gm)).toHaveLength(
    1,
  )
})

test('CRLF line endings in course.yaml are preserved', () => {
  splitbrain('new course windows')
  const file = join(home, 'windows', 'course.yaml')
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('\n', '\r\n'))
  splitbrain('new lesson order-of-events --course windows')
  expect(readFileSync(file, 'utf8')).toMatch(/^(?:.*\r\n)+ {2}- \d\d-order-of-events\r\n$/)
})

test('lessons created concurrently are all listed, even with a stale lock file', async () => {
  splitbrain('new course busy')
  const lock = join(home, 'busy', 'course.yaml.lock')
  writeFileSync(lock, `${spawnSync(process.execPath, ['--version']).pid} ${hostname()}`)
  const names = ['ann', 'bob', 'cem', 'dee']
  const words = (name: string) => `cli/splitbrain.cjs new lesson ${name} --course ${home}/busy`.split(' ')
  const ended = names.map((name) => {
    const child = spawn(process.execPath, words(name), { cwd: packageRoot(), stdio: 'ignore' })
    return new Promise((resolve) => child.once('close', resolve))
  })
  expect(await Promise.all(ended)).toEqual([0, 0, 0, 0])
  const listed = readFileSync(join(home, 'busy', 'course.yaml'), 'utf8').matchAll(/- \d\d-(\w+)$/gm)
  expect([...listed].map(([, name]) => name).sort()).toEqual(names)
  expect(existsSync(lock)).toBe(false)
})

test('the counterexample of a generated search can be replayed', { timeout: 120_000 }, () => {
  const [exercise] = readdirSync(join(course, 'exercises')).filter((name) => name.endsWith('-tickets'))
  const solution = readFileSync(join(course, 'exercises', exercise!, 'hidden/solution.ts'), 'utf8')
  const [own] = readdirSync(join(workspace, 'courses')).filter((name) => name.startsWith('distributed'))
  const answer = join(workspace, 'courses', own!, 'answers/tickets/start.ts')
  const starter = readFileSync(answer, 'utf8')
  writeFileSync(answer, solution.replace('if (number === null)', 'if (true)'))
  const { out } = splitbrain('check tickets')
  const replayed = splitbrain(`replay ${/sb1\.\S+/.exec(out)![0]}`).out
  writeFileSync(answer, starter)
  expect(out).toContain('✗ Unique holds in every schedule')
  expect(replayed).toContain('was given twice')
})

test('suggested commands repeat --workspace and --course', () => {
  const places = '--workspace elsewhere --course distributed-systems'
  const next = new RegExp(`splitbrain ${places} (hint tickets)`)
  const { out } = splitbrain(`check tickets ${places}`)
  expect(out).toMatch(next)
  expect(splitbrain(`${places} ${next.exec(out)![1]}`).code).toBe(0)
})

test('refuses to write into a course that is an installed package', () => {
  const folder = join(home, 'node_modules', 'installed')
  splitbrain('new course node_modules/installed')
  expect(splitbrain('new lesson locks --course installed')).toMatchObject({
    code: 2,
    err: expect.stringContaining('the next installation would delete'),
  })
  expect(readdirSync(join(folder, 'lessons'))).toEqual(['00-example.md', 'README.md'])
})
