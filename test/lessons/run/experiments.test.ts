/** Tests trials, sweeps and plots on a real kernel, against the same runs typed by hand. */
// @module-tag full
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { NO_LESSON, newKernel, newSession, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { runsIn } from '../../../src/core/draw/records/recordTable.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { exampleOf, experimentLines, FUNCTION_NAMES } from '../../../src/core/scenario/functionHelp.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { GUEST_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { completeLine } from '../../../src/lessons/run/completion.ts'
import { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'

const kernel = newKernel(NO_LESSON)
afterAll(() => kernel.close())

const ask = (line, { audience = 'screen', on = kernel, seen } = {}) =>
  new Promise((done) => on.ask({ kind: 'line', line, audience }, { done, seen }))

async function type(line, options) {
  const outcome = await ask(line, options)
  if (outcome.kind !== 'done') return `error: ${outcome.problem?.message ?? outcome.says}`
  return outcome.result.view ? viewText(outcome.result.view, { width: 200 }) : ''
}

const value = async (code) =>
  JSON.parse(
    await type(`JSON.stringify(${code})`, { audience: 'pipe' }).then((text) => text.replaceAll('\n', '')),
  )

function byHand(commands) {
  const session = newSession()
  for (const line of commands.split('; ')) session.execute(line)
  return session
}

test('a trial measures the run that its commands give by hand, and leaves the current one alone', async () => {
  const commands =
    'cluster raft-log seed=3 delay=4..4; run 1s; request ann leader submit command=a; run 100ms; crash leader; run 1s'
  await type('cluster zab')
  await type(`const t = trial('${commands}')`)
  const { moments } = byHand(commands).current
  const elected = moments.filter(({ outputs }) => outputs.some(({ body }) => body.type === 'elected'))
  expect(await value('[t.now, t.steps, t.messages]')).toEqual([
    2100,
    moments.length,
    moments.flatMap(({ sent }) => sent).length,
  ])
  // The request, the replication, its acknowledgment and the reply take 4 ms each.
  expect(await value('t.requests.map((q) => [q.sentMs, q.latencyMs, q.outcome])')).toEqual([[1000, 16, 'ok']])
  expect(
    await value(
      "periods(t, (nodes) => !Object.values(nodes).some((n) => n?.role === 'leader')).map((p) => [p.fromMs, p.toMs])",
    ),
  ).toEqual([
    [0, elected[0].timeUs / 1000],
    [1100, elected[1].timeUs / 1000],
  ])
  expect(kernel.notebook.session.current.origin.program).toBe('zab')
})

test('a plot gives medians with their spread, offers the highest run first, and draws no bar for too few values', async () => {
  await type(`const rows = sweep({ g: ['a', 'b', 'c'], seed: 4 }, ({ g, seed }) => {
    trial('cluster zab seed=' + seed + '; run ' + g.charCodeAt(0) + 'ms')
    return { y: g === 'c' && seed > 1 ? undefined : seed ** (g === 'a' ? 1 : 2), big: seed > 3 }
  })`)
  const { result } = await ask("plot(rows, { x: 'g', y: 'y' })")
  expect(viewText(result.view)).toMatch(
    /4 rows each\)\na +█+─+┤ +2.5\nb +█+─+┤ +6.5\nc +no value +1 of 4 have a value$/,
  )
  expect(runsIn(result.view)[0]).toEqual({
    label: 'g=b y=16 seed=4',
    row: 7,
    rank: 'highest',
    commands: 'cluster zab seed=4\nrun 98ms',
  })
  expect(await type("plot(rows, { x: 'g', y: 'big' })")).toMatch(/\na .* 25 +\(1\/4\)/)
  expect((await ask('open(rows, 7)')).result.commands).toEqual(['cluster zab seed=4', 'run 98ms'])
  expect(kernel.notebook.session.world.timeUs).toBe(98_000)
})

test('a list of records is a table for a person, and prints as before in a pipe', async () => {
  for (const line of ['[{ b: 1, a: 2 }]', 'console.table([{ b: 1, a: 2 }])']) {
    expect(await type(line)).toBe('b  a\n1  2')
    expect(await type(line, { audience: 'pipe' })).toBe('[{"a":2,"b":1}]')
  }
  expect(
    await type("sweep({ seed: 1 }, () => ({ now: trial('cluster zab').now }))", { audience: 'pipe' }),
  ).toBe('row  seed  now\n0    1     0')
})

test.each([
  [
    "sweep({ seed: 3 }, () => ({ n: trial('cluster zab; run').steps }))",
    "2 of 3 trials: they repeat an earlier trial, because the commands don't use seed",
  ],
  ["trial('cluster raft-election seed=5; simulate').now", "simulate ignores the cluster's seed"],
  ["trial('cluster gossip s1 s2 s3; run 1s').now", 'add pick=random'],
  ["trial('cluster raft-election; run until elected within 5ms').timedOut", /^true.*reached its time limit/s],
  ["trial('cluster raft-log; run 500ms; simulate').now", 'no client sends a request'],
  [
    "periods(trial('cluster raft-election; run 1s; partition leader; run 1s'), (nodes) => false)",
    'a leader was cut off',
  ],
  [
    "sweep({ ms: [5] }, ({ ms }) => trial('cluster zab; crsh n1'))",
    /"crsh n1".*Did you mean "crash".*with ms=5/,
  ],
  ["trial('cluster zab; simulate loss=0.1').now", 'only in the first half'],
  ["trial('cluster zab; simulate until=6').now", 'for seconds, write until=6s'],
  ['simulate until=1s faults=2s', "at most the run's 1000 ms"],
  ["trial('cluster raft-election n1 n2 n3 preVote').now", 'preVote was read as the name of a node'],
  ['cluster two-phase-commit 5', 'list the names of its nodes'],
  ['cluster zab loss=0.1', 'then type: simulate loss=0.1'],
  [
    "plot(sweep({ a: [1, 2], b: [1, 2] }, ({ a, b }) => ({ y: a + b })), { x: 'a', y: 'y' })",
    "mixes several values of b; add by: 'b'",
  ],
  [
    "plot(sweep({ seed: 2 }, ({ seed }) => ({ y: trial('cluster raft-election seed=' + seed + '; run 1s').outputs.filter((o) => o.type === 'election').length })), { y: 'y' })",
    /y is 0 in every row.*outputs of type elected, and its nodes have .*role/s,
  ],
  ['sweep({ ms: [5] }, () => ({ ms: 6 }))', 'already has a column "ms"'],
  ['sweep({ ms: 5 }, () => ({}))', 'only seed may be a count'],
  ['sweep({ seed: 10001 }, () => ({}))', 'at most 10,000 combinations'],
  ["for (;;) trial('cluster zab')", 'at most 10,000 trials'],
  ['sweep({ seed: 1 }, () => { for (;;); })', /^error/],
  ["trial('servers redis r')", 'real servers start only in'],
  ["trial('cluster zab; edit')", 'only computes'],
  ['curve([1, 2, 3])', /For example:\ncurve\('/],
  ["plot([{ a: 1 }], { x: 'a', y: 'b' })", 'the rows have a'],
])('%s says %s', async (line, says) => {
  expect(await type(line)).toMatch(says)
})

test('a sound experiment gets no warning', async () => {
  expect(await type(experimentLines().slice(1, 10).map(lineText).join('\n'))).toMatch(/gapMs[^!]*30\/30$/)
})

test('the advice about a time limit goes away once it is followed, and bars then point to as', async () => {
  const sweepOf = (ms) => `const late = sweep({ seed: 5 }, ({ seed }) => {
    const t = trial('cluster raft-election seed=' + seed + '; run until elected within 190ms')
    return { ms: ${ms} }
  })`
  expect(await type(sweepOf('t.now'))).toContain('return null')
  expect(await type(sweepOf('t.timedOut ? null : t.now'))).toBe('')
  expect(await type("plot(late, { y: 'ms' })")).toContain("add as: 'bars'")
  expect(await type("plot(late, { as: 'bars', y: 'ms' })")).not.toContain('!')
})

test('a run that a chart offers stops at the measured event', async () => {
  const { result } = await ask(`plot(sweep({ seed: 1 }, () => {
    const t = trial('cluster multi-paxos delay=5..10 seed=1; run 1s; request ann leader submit command=a; simulate seed=1 until=1s faults=1s loss=20%')
    return { latency: t.requests[0].latencyMs }
  }), { as: 'cdf', x: 'latency' })`)
  const commands = runsIn(result.view)[0].commands.split('\n')
  expect(commands.slice(-2)).toEqual(['goto 1127.486ms', 'show spans from 1000ms'])
  expect(byHand(commands.join('; ')).world.clients.ann[0].outcome).toBe('ok')
})

test('a log that is cut says how much is missing', async () => {
  expect(await type("console.log('x '.repeat(15_000))")).toMatch(/…\n! 10,001 more characters/)
})

test('help lists the parameters of a protocol, and suggests its name', async () => {
  expect(await type('help raft-election-watched')).toMatch(/^rangeMs=150 +an election timeout/m)
  expect(await type('help abd')).toMatch(/^Requests .*put value=/m)
  const swim = await type('help swim')
  for (const names of [
    /^Nodes +a, b, c$/m,
    /^Properties .*LiveIsTrusted/m,
    /^Outputs .*lists \{ member, status: .*suspect/m,
  ])
    expect(swim).toMatch(names)
  expect((await ask('help raft-elction')).problem.offers[0].line).toBe('help raft-election')
})

test("Tab completes the properties of the learner's values, without running their code", async () => {
  await type(`const one = trial('cluster raft-election; run 1s'); let calls = 0
    const lazy = { get value() { return { inner: ++calls } }, hidden: new Proxy({ a: 1 }, { ownKeys: () => (++calls, ['a']) }) }`)
  const { session, variables } = kernel.notebook
  const complete = (head) => completeLine(session, head, ['one', 'lazy'], variables)
  expect(
    ['one.ou', 'one.outputs[3]?.at', 'one.outputs.findLastI', 'Math.fl', 'lazy.v'].flatMap(complete),
  ).toEqual(['one.outputs', 'one.outputs[3]?.atMs', 'one.outputs.findLastIndex', 'Math.floor', 'lazy.value'])
  expect(['lazy.value.', 'lazy.hidden.', 'Math.rand'].flatMap(complete)).toEqual([])
  expect(await type('calls')).toBe('0')
})

test.each(FUNCTION_NAMES)('the example of %s works', async (name) => {
  expect(await type(`help ${name}`)).toContain(exampleOf(name).split('\n')[0])
  expect(await type(exampleOf(name))).not.toMatch(/^error|^! /m)
})

test("an error gives guest code none of the program's classes", async () => {
  const caught = (code) =>
    `(() => { try { ${code} } catch (e) { return Object.getPrototypeOf(e) === RangeError.prototype } })()`
  expect(
    await value(`[${["trial('crsh')", 'sweep({ seed: 1e9 }, () => 1)', 'periods(1)'].map(caught)}]`),
  ).toEqual([true, true, true])
})

describe('on a kernel of its own', () => {
  const own = (limits = {}) => {
    const on = new Kernel(NO_LESSON, SESSION_INPUT, kitFile('kernel.js'), null, {
      ...GUEST_LIMITS,
      ...limits,
    })
    onTestFinished(() => on.close())
    return on
  }

  test("a learner's variables keep working", async () => {
    const on = own()
    await type('const plot = 3, trial = 4, _ = 5; function open() { return 6 }', { on })
    await type('1', { on })
    expect(await type('plot + trial + _ + open() + sweep({ seed: 2 }, () => ({})).length', { on })).toBe('20')
  })

  test('a restart that keeps the trials still forgets the run and the names', async () => {
    const on = own()
    await type('cluster zab', { on })
    await type('const earlier = 1', { on })
    on.restart(true)
    expect(await type('typeof earlier', { on })).toContain('undefined')
    expect(await type('step', { on })).toMatch(/^error: .*cluster/)
  })

  test("a sweep outlasts the cell's clock, reports its progress, and stops without losing variables", async () => {
    const on = own({ cellMs: 1000 })
    await type('const kept = 42', { on })
    const seen = (progress, ms) => progress.total === 9000 && ms > 2500 && on.stop()
    const line =
      "sweep({ seed: 9000 }, ({ seed }) => ({ n: trial('cluster raft-log seed=' + seed + '; run 5s').steps }))"
    expect(await type(line, { on, seen })).toContain('stopped; the finished trials are kept')
    expect(await type('kept', { on })).toBe('42')
  })
})

test('faults= sets how long simulate loses messages', () => {
  const lastLossMs = (settings) =>
    byHand(`cluster raft-election; simulate until=4s loss=30% ${settings}`).current.moments.findLast(
      ({ choice }) => choice.kind === 'drop',
    ).timeUs / 1000
  expect(['faults=1s', '', 'faults=4s'].map((one) => Math.ceil(lastLossMs(one) / 1000))).toEqual([1, 2, 4])
})

test('faults that last to the end of a run leave its progress without a verdict', () => {
  const result = byHand('cluster raft-log').execute('simulate seed=10 until=5s faults=5s loss=40%')
  expect(result.verdicts.filter(({ kind }) => kind === 'broken')).toEqual([])
  expect(result.warnings.map(({ message }) => message).join()).toContain('Progress has no verdict')
})

test('a trial warns of a missing verdict only once the code reads verdicts, and gives the remedy', async () => {
  const run = "trial('cluster raft-log; simulate seed=10 until=5s faults=5s loss=40%')"
  expect(await type(`${run}.now`)).toBe('5000')
  expect(await type(`${run}.verdicts`)).toMatch(/Progress has no verdict.*twice as long/s)
})

test('a request has one of three outcomes, and a latency only if it succeeded', async () => {
  const requests = await value(
    "trial('cluster raft-log; simulate seed=3 until=5s faults=5s loss=30%').requests",
  )
  const kinds = new Set(requests.map(({ outcome, latencyMs }) => `${outcome} ${typeof latencyMs}`))
  expect([...kinds].sort()).toEqual(['fail undefined', 'ok number', 'unknown undefined'])
})

test('a long run with several leaders opens with its spans, unless it names a picture', async () => {
  const lastOf = (end) => value(`trial('cluster raft-election; ${end}').commands.split('\\n').at(-1)`)
  expect([
    await lastOf('run 3s'),
    await lastOf('run 2s; crash leader; run 1s'),
    await lastOf('run 2s; crash leader; run 1s; show votes'),
  ]).toEqual(['run 3s', 'show spans', 'show votes'])
})

test('faults can name a follower, and one side of a partition', () => {
  for (let seed = 1; seed <= 8; seed++) {
    const { world } = byHand(
      `cluster raft-election a b c d e seed=${seed}; run 1s; partition follower; crash follower`,
    )
    const [leader] = Object.keys(world.nodes).filter((name) => world.nodes[name].state?.role === 'leader')
    const [down] = Object.keys(world.nodes).filter((name) => !world.nodes[name].up)
    const linksOf = (name) => world.cut.filter((link) => link.startsWith(`${name}>`)).length
    expect([world.cut.length, linksOf(leader), linksOf(down)]).toEqual([8, 1, 1])
  }
  expect(byHand('cluster raft-log; partition n3').world.cut).toEqual(
    byHand('cluster raft-log; partition n3 | n1 n2').world.cut,
  )
})

test('the spans of a partial partition name every link that is cut', () => {
  const session = byHand('cluster raft-election n1 n2 n3 n4 n5; run; partition n3 | n1 n2; run')
  expect(viewText(session.execute('show spans').view)).toContain('links cut: n1–n3, n2–n3')
})
