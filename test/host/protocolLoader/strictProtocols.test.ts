/** A slip in a strict protocol is an error or gets a warning, in the sandbox and in the library alike. */
// @module-tag full
// isolated: loading a protocol into the sandbox freezes the built-in objects
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { transformSync } from 'esbuild'
import { describe, expect, test } from 'vitest'
import { defineNode } from '../../../src/core/node/node.ts'
import { evaluateProperties } from '../../../src/core/run/explore/evaluateProperties.ts'
import { storyOf } from '../../../src/core/run/trace/token.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { ProblemInProtocol } from '../../../src/core/scenario/problem.ts'
import { replayRun } from '../../../src/core/scenario/replayRun.ts'
import { type Result, Session } from '../../../src/core/scenario/session.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { compileAnswer } from '../../../src/host/compiler/compileAnswer.ts'
import { loadInSandbox } from '../../../src/host/protocolLoader/addCourseProtocols.ts'
import { scratch } from '../../systems/runtime/scratch.ts'
import { DNS, S3_LEADER, WIRE } from './designs.ts'

async function inSandbox(source: string): Promise<Protocol> {
  const file = join(scratch(), 'own.ts')
  writeFileSync(file, source)
  const compiled = await compileAnswer(file)
  if (compiled.kind !== 'compiled') throw new Error(compiled.problem.message)
  const { program } = compiled
  return loadInSandbox({ file, compiled: program, isDesign: false }).protocols[0]!.protocol
}

async function inLibrary(source: string): Promise<Protocol> {
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs' })
  const module = { exports: {} as { default: Protocol } }
  new Function('require', 'module', code)(() => ({ defineNode, defineProtocol }), module)
  return module.exports.default
}

function changed(source: string, from: string, to: string): string {
  expect(source).toContain(from)
  return source.replace(from, to)
}

function sessionOf(protocol: Protocol): Session {
  return new Session({ protocols: [protocol], alternatives: [], commands })
}

function play(protocol: Protocol, script: string, session = sessionOf(protocol)): Result {
  return script
    .split('; ')
    .map((line) => session.execute(line))
    .at(-1)!
}

const warningsOf = ({ warnings = [] }: Result): string[] => warnings.map(({ message }) => message)

const RACE = 'request ann enactor1 enact plan=1; request bob enactor2 enact plan=2'
const FIXED = `cluster dns conditional=true; ${RACE}`
const CAMPAIGNS = 'request ann worker1 campaign; request bob worker2 campaign'
const WIRES = 'request ann alice wire; request cat alice wire'
const RESOLVES = '({ dns }) => dns.plans.includes(dns.active)'
const LIVELOCK = 'Conserved can become true after any repair, but a livelock could still prevent that'

describe.each([
  ['the sandbox', inSandbox],
  ['the library', inLibrary],
])('in %s', (_, load) => {
  const lineOf = (source: string, text: string): string =>
    load === inSandbox ? `own.ts:${source.slice(0, source.indexOf(text)).split('\n').length})` : ''

  test.each([
    [
      DNS,
      `cluster dns conditional=X; ${RACE}; explore dups=1 drops=1`,
      'the state of dns has {active: 1, plans: [2]}',
      906,
      [],
    ],
    [
      S3_LEADER,
      `cluster s3-leader fenced=X; ${CAMPAIGNS}; explore ticks=2 tick=30s`,
      'the state of table has {highest: 2, last: 1}',
      485,
      [],
    ],
    [
      WIRE,
      `cluster wire resend=X; ${WIRES}; explore Conserved crashes=1 may-crash=alice`,
      'the state of alice has {balance: 2}; the state of bob has {balance: 2}',
      157,
      [LIVELOCK, expect.stringContaining('crash')],
    ],
  ])(
    'design %# has its bug, and its fix holds without noise',
    async (source, script, why, worlds, warnings) => {
      const protocol = await load(source)
      const broken = play(protocol, script.replace('=X', '=false'))
      expect(broken.found).toMatchObject([{ kind: 'broken', why }])
      const fixed = play(protocol, script.replace('=X', '=true'))
      expect(fixed.found).toMatchObject([{ kind: 'held', bound: { worlds } }])
      expect([...warningsOf(broken), ...warningsOf(fixed)]).toEqual(warnings)
    },
  )

  test('a token replays the violation', async () => {
    const protocol = await load(DNS)
    const { view } = play(protocol, `cluster dns; ${RACE}; explore`)
    const session = sessionOf(protocol)
    expect(replayRun(session, storyOf((view as { token: string }).token))).toBeNull()
    expect(session.execute('check').verdicts).toMatchObject([{ kind: 'broken' }])
  })

  test.each([
    ["type: 'clean'", "type: 'cleanup'", 'dns has no handler for "cleanup"; did you mean "clean"?'],
    ["send('dns', { type: 'clean'", "send('enactor1', { type: 'clean'", 'for "clean"; it is handled by dns'],
    ["send('dns', { type: 'clean'", "send('dsn', { type: 'clean'", 'the cluster has no node "dsn"'],
    ["ctx.send(from, { type: 'applied'", "ctx.broadcast({ type: 'aplied'", 'did you mean "applied"?'],
    ['s.active = body.plan', 's.actve = body.plan', 'the state has no field "actve"; did you mean "active"?'],
    ['<= s.active', '<= s.actve', 'the state has no field "actve"'],
    ['> body.active', '> body.actve', 'the message current has no field "actve"; did you mean "active"?'],
    ['> body.active', '> (body.actve ?? 0)', 'the message current has no field "actve"'],
    ['> body.active', '> body.version', "test for it with 'version' in body"],
    ['clean(s, { body })', 'clean(s, { body, plan })', 'did you mean "body.plan"?'],
    ['config.conditional', 'config.conditonal', 'no parameter "conditonal"; did you mean "conditional"?'],
    ['s.active = body.plan', "ctx.arm('expire', 5)", '"timers" has no handler for "expire"'],
    ['s.active = body.plan', "ctx.disarm('expire')", '"timers" has no handler for "expire"'],
  ])('%s as %s throws at its line', async (from, to, message) => {
    const source = changed(DNS, from, to)
    const [verdict] = play(await load(source), `${FIXED}; explore`).found!
    expect(verdict).toMatchObject({ property: 'NoThrow', why: expect.stringContaining(message) })
    expect(verdict).toMatchObject({ why: expect.stringContaining(lineOf(source, to)) })
  })

  test.each([
    "if ('extra' in body || 'extra' in s) return",
    'const { extra = 0, more: renamed = 1 } = body; if (extra + renamed !== 1) throw new Error()',
    'if (body.extra ?? body.more?.x ?? body.other !== undefined) return',
    'ctx.log(JSON.stringify([s, body, ctx.config]), s, { ...s, ...body }, Object.entries(s))',
    'ctx.log(structuredClone(s), structuredClone(body), String(body))',
    "ctx.output({ type: 'saw', s, body, config: ctx.config })",
    "ctx.broadcast({ type: 'clean', plan: 0 })",
    "for (const peer of ctx.peers) ctx.send(peer, { type: 'clean', plan: 0 })",
    'const { send } = ctx; send(ctx.self, { type: "applied", plan: 0 })',
  ])('%s is no false alarm', async (code) => {
    const source = changed(DNS, 'current(_, { body }, ctx) {', `current(s, { body }, ctx) { ${code};`)
    expect(play(await load(source), `${FIXED}; explore`).found).toMatchObject([{ kind: 'held' }])
  })

  test('a handler may store its message', async () => {
    const keeps = changed(
      DNS,
      'clean(s, { body }) {',
      'clean(s, message) { const { body } = message; s.last = [message];',
    )
    const protocol = await load(changed(keeps, 'active: 0,', 'active: 0, last: [],'))
    for (const command of ['explore', 'simulate'])
      expect(play(protocol, `${FIXED}; ${command}`).found).toMatchObject([{ kind: 'held' }])
  })

  test('strict: false allows a missing field', async () => {
    const source = changed(
      changed(DNS, '> body.active', '> body.actve'),
      "name: 'dns',",
      "name: 'dns', strict: false,",
    )
    expect(play(await load(source), `${FIXED}; explore`).found).toMatchObject([{ kind: 'held' }])
  })

  test.each([
    [
      '({ dns }) => dns.actve >= 0',
      'Resolves threw: the state of dns has no field "actve"; did you mean "active"?',
    ],
    ['({ enactor }) => enactor !== null', 'the cluster has no node "enactor"; did you mean "enactor1"?'],
    ['(_, { roles }) => roles.enactors.length > 0', 'no role "enactors"; did you mean "enactor"?'],
    ['(_, { disks }) => disks.dns.active > 0', 'a disk has no field "active"; it has keys, logs'],
    ['(nodes) => Object.values(nodes).every((one) => one.active >= 0)', 'write (nodes, { roles })'],
    ['({ dns }) => { dns.active >= 0 }', 'Resolves must return true or false, but it returned undefined'],
    ['({ dns }) => dns.plans', 'but it returned an object'],
  ])('the predicate %s is a mistake in the protocol', async (predicate, message) => {
    const protocol = await load(changed(DNS, RESOLVES, predicate))
    for (const command of ['explore', 'fuzz Resolves', 'simulate', 'check', 'expect Resolves']) {
      expect(() => play(protocol, `${FIXED}; ${command}`)).toThrow(ProblemInProtocol)
      expect(() => play(protocol, `${FIXED}; ${command}`)).toThrow(message)
    }
    const session = sessionOf(protocol)
    session.execute('cluster dns')
    const shown = evaluateProperties(session.current.model, session.world, 10)
    expect(shown).toMatchObject([{ kind: 'open', why: expect.stringContaining(message) }])
  })

  test.each([
    ['invariants:', 'invariant:', 'unknown field "invariant"; did you mean "invariants"?'],
    [
      'const enactor = defineNode({',
      'const enactor = defineNode({ timer: {},',
      '"timer"; did you mean "timers"?',
    ],
    ['const dns = defineNode({', 'const dns = defineNode({ timer: {},', '"timer"; did you mean "timers"?'],
    ['start:', 'strat:', 'did you mean "start"?'],
    ['fields:', 'field:', 'did you mean "fields"?'],
    ["to: 'enactor'", "to: 'enactor1'", 'no role "enactor1" for the request enact; did you mean "enactor"?'],
    ['{ enact: { to', '{ enakt: { to', 'no handler for the request "enakt"; did you mean "enact"?'],
    ['conditional: false', 'conditional: { defualt: false }', 'did you mean "default"?'],
    [RESOLVES, 'true', '"invariants" of dns must look like this'],
    ['invariants:', 'eventually: { Resolves: () => true }, invariants:', 'two properties called Resolves'],
  ])('%s as %s is rejected when it loads', async (from, to, message) => {
    await expect(load(changed(DNS, from, to))).rejects.toThrow(message)
  })

  test.each([
    ['cluster dns conditional=null', 'conditional must have the same type as its default'],
    ['cluster dns; request ann enactor1 enact plan=one', 'plan must have the same type as its default, 1'],
    ['cluster dns; request ann dns enact', 'it is handled by enactor1, enactor2'],
    ['cluster dns; client ann dns enact', 'it is handled by enactor1, enactor2'],
  ])('%s is rejected', async (script, message) => {
    const protocol = await load(DNS)
    expect(() => play(protocol, script)).toThrow(message)
  })

  test('a node that fails to start is an error', async () => {
    const protocol = await load(changed(DNS, 'active: 0', 'active: undefined'))
    expect(() => play(protocol, 'cluster dns')).toThrow('the field "active" of the state is undefined')
  })

  test('an error that only a repair reaches is reported', async () => {
    const armed = changed(
      WIRE,
      's.seen.add(id)\n    },\n  },',
      's.seen.add(id)\n    },\n  },\n  timers: { audit: (s) => void s.balanc },',
    )
    const protocol = await load(
      changed(armed, 'start: () => ({ balance: 2', "start: (ctx) => (ctx.arm('audit', 1), { balance: 2"),
    )
    const [verdict] = play(protocol, `cluster wire; ${WIRES}; explore Conserved timeouts=0`).found!
    expect(verdict).toMatchObject({ property: 'NoThrow', trace: [{ kind: 'repair' }, { kind: 'fire' }] })
  })
})

describe('a pass says what it leaves out', () => {
  const TIMER = changed(
    DNS,
    'start: () => ({ active',
    "timers: { sweep: (_, ctx) => ctx.arm('sweep', 5) }, start: (ctx) => (ctx.arm('sweep', 5), { active",
  )
  const UNUSED = changed(DNS, '    clean(s', '    reset() {},\n    clean(s')

  test.each([
    [DNS, 'cluster dns; explore', 'these handlers never ran, so they are untested: enactor.on.enact,'],
    [DNS, 'cluster dns; request ann enactor1 enact; explore', 'a request may be missing: enactor2'],
    [UNUSED, `${FIXED}; fuzz Resolves seeds=20 may-crash=enactor1`, 'so they are untested: dns.on.reset'],
    [TIMER, `${FIXED}; explore timeouts=0`, 'so they are untested: dns.timers.sweep'],
    [DNS, `${FIXED}; check`, 'nothing that Resolves reads ever changed'],
    [
      DNS,
      `${FIXED}; crash dns; expect Resolves`,
      'Resolves was skipped while a node that it reads was down: dns',
    ],
    [changed(DNS, RESOLVES, '() => true'), `${FIXED}; explore`, 'Resolves reads no field of any node'],
    [changed(DNS, RESOLVES, '({ dns }) => dns.active >= 0'), `${FIXED}; explore crashes=1`, 'was down: dns'],
    [
      changed(DNS, 's.active = body.plan', ''),
      `cluster dns; request ann enactor1 enact plan=0; simulate`,
      'nothing that Resolves reads',
    ],
    [
      changed(DNS, '> body.active', '> body.actve'),
      `${FIXED}; run; check`,
      'had no effect, because on.current threw',
    ],
    [
      S3_LEADER,
      `cluster s3-leader; ${CAMPAIGNS}; explore ticks=2 tick=3s`,
      'the search covered only 6000 ms',
    ],
    [WIRE, `cluster wire; ${WIRES}; explore Conserved`, 'never crashed, so recovery is untested: alice'],
  ])('case %#', async (source, script, warning) => {
    const result = play(await inLibrary(source), script)
    expect(result.verdicts).toMatchObject([{ kind: 'held' }])
    expect(warningsOf(result).join('\n')).toContain(warning)
  })

  test('handlers that ran before the search count', async () => {
    expect(warningsOf(play(await inLibrary(DNS), `${FIXED}; step; step; explore`))).toEqual([])
  })

  test('check adds no duplicates when it looks ahead', async () => {
    const protocol = await inLibrary(changed(WIRE, 'if (!s.seen.has(id)) ', ''))
    expect(play(protocol, `cluster wire; ${WIRES}; step; check`).verdicts).toMatchObject([{ kind: 'held' }])
  })
})

test.each(['explore crashes=1', 'fuzz Resolves'])(
  '%s names a node that forgot its state',
  async (command) => {
    expect(warningsOf(play(await inLibrary(DNS), `${FIXED}; ${command}`))).toEqual([
      expect.stringContaining('dns restarted with empty memory'),
    ])
  },
)

test('a full definition gets none of the defaults', async () => {
  const node = defineNode({ on: {} })
  const params = { size: { default: 1, says: '' } }
  const full = defineProtocol({
    name: 'full',
    cluster: ['n1'],
    roles: () => ({ node }),
    properties: [],
    params,
  })
  expect(makeModel(full).assignment['n1']!.config).toEqual({})
  expect(Object.keys(full)).not.toEqual(expect.arrayContaining(['strict']))
  expect(full.label).toBeUndefined()
  const source =
    "import { defineProtocol } from 'splitbrain'\nexport default defineProtocol({ name: 'own', roles: () => ({}) })"
  await expect(inSandbox(source)).rejects.toThrow('own needs "cluster"')
})
