/** Tests that the audit of an algorithm card notices when the card or its code changes. The code is an instructor's. */
// @module-tag full
// isolated: loading a protocol in the sandbox freezes the built-in objects, and registers the protocol
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { protocolText } from '../../../../cli/commands/new/templates/protocol.ts'
import { SESSION_INPUT as input } from '../../../../cli/course/kernels/newSession.ts'
import { kitFile } from '../../../../src/host/files/kitFile.ts'
import { loadProtocols } from '../../../../src/host/protocolLoader/courseProtocols.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { auditLesson } from '../../../../src/lessons/run/auditLesson.ts'
import { litTexts, sourceWith } from './cards.ts'

/** Its fence is on line 6. */
const CARD = `\`\`\`algorithm id=card protocol=tickets
# Title: Tickets
# Omits: restarts | start
State
  last: the last number | state last
Server, on a request    | on.take timers.retry
  ask the counter       | send assign
Counter                 | on.assign
  write a number        | write
  fsync                 | sync, rule.force
  ~batched: sometimes fsync
  send the number       | send assigned
Server, on the number   | on.assigned
  reply                 | send take_ok
\`\`\``
const SEND = "ctx.send(from, { type: 'assigned', client, number })"
const EDITS: { readonly [name: string]: readonly [string, string] } = {
  tickets: ['', ''],
  unsynced: ['rule.force(ctx)', ''],
  early: [`rule.force(ctx)\n        }\n        ${SEND}`, `${SEND}\nrule.force(ctx)\n}`],
  chatty: ['ask(ctx, message.from)', "ask(ctx, message.from); ctx.reply(message, { type: 'wait' })"],
  grown: ['timers: {', 'timers: { tidy() {},'],
  lazy: ['=> ctx.disk.sync(),', '=> (ctx.disk.keys().length < 99 ? ctx.disk.sync() : undefined),'],
  rewrapped: ['=> ctx.disk.sync(),', '=>\n // Durable.\n ctx.disk.sync(),'],
}

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-cards-'))
afterAll(() => rmSync(folder, { recursive: true }))

function audit(source: string, options = {}) {
  const run = () => Promise.reject(new Error('the lesson has no claims'))
  return auditLesson(parseLesson('07-t.md', source), source, {
    input,
    entry: kitFile('kernel.js'),
    run,
    ...options,
  })
}

describe('a card of a sandboxed protocol', () => {
  let recorded = ''
  const issuesAfter = async (from: string, to: string) =>
    (await audit(recorded.replace(from, to))).issues.map(({ line, message }) => `${line}: ${message}`)

  test('a line with only a rule lights when that rule is called, whatever the next line does', () => {
    const card = CARD.replace('| sync, rule.force', '| rule.force').replace('| send assigned', '| nothing')
    const rows = [
      'cluster tickets',
      'request ann n1 take',
      'deliver take',
      'dup assign',
      '#: New.',
      'deliver assign',
      '#: Known.',
      'deliver assign',
    ]
    expect(litTexts(input, card, rows).map((lit) => lit.includes('fsync @counter'))).toEqual([true, false])
  })

  test('a line with only a rule stays dark in a branch that was not taken', () => {
    const card = CARD.replace('| sync, rule.force', '| rule.force')
    const rows = ['cluster tickets', 'request ann n1 take', 'deliver take', 'dup assign', 'deliver assign']
    expect(litTexts(input, card, [...rows, '#: Known.', 'deliver assign'])).toEqual([
      ['Counter @counter', 'send the number @counter'],
    ])
  })

  test('a line whose rule is never called there is a finding of the sixth rule set', async () => {
    const source = recorded.replace('  reply  ', '  sync again | rule.force\n  reply  ')
    const { issues } = await audit(source)
    expect(issues).toMatchObject([
      { message: 'no run lights "sync again"', remedy: expect.stringContaining('calls its rule') },
    ])
  })

  test('a card that starts a timer in one place has to account for its other starts', async () => {
    const arming = (omits: string) =>
      recorded
        .replace('| start', `| start ${omits}`)
        .replace('Counter  ', 'Server, on a retry | timers.retry\n  wait again | arm retry\nCounter  ')
    const { issues } = await audit(arming(''))
    expect(issues.map(({ message }) => message)).toEqual([
      'server.on.take arms retry, but no line that it lights says so',
    ])
    expect((await audit(arming('arm:retry'))).issues).toEqual([])
  })

  beforeAll(async () => {
    for (const [name, edit] of Object.entries(EDITS))
      writeFileSync(join(folder, `${name}.ts`), protocolText(name).replace(...edit))
    expect(await loadProtocols(folder)).toEqual([])
    recorded = (await audit(sourceWith(CARD), { updates: true })).text
  })

  test('is lit, including its rule', () => {
    const rows = [
      'cluster tickets rule.force=never',
      'request ann n1 take',
      'deliver take',
      '#: A number.',
      'deliver assign',
    ]
    expect(litTexts(input, CARD, rows)).toEqual([
      ['Counter @counter', 'write a number @counter', 'fsync !counter', 'send the number @counter'],
    ])
  })

  test('passes once its rules are fingerprinted', async () => {
    expect((await audit(sourceWith(CARD))).issues).toMatchObject([
      { message: 'the card has no fingerprint of rule.force yet' },
    ])
    expect(await audit(recorded)).toMatchObject({ issues: [], text: recorded })
  })

  test.each([
    ['unsynced', ['15: no run lights "fsync"']],
    [
      'early',
      [
        '13: counter.on.assign sends assigned, but no line that it lights says so',
        '17: no run lights "send the number"',
      ],
    ],
    ['chatty', ['11: server.on.take sends wait, but no line that it lights says so']],
    ['grown', ['6: the card has no line for server.timers.tidy']],
    ['lazy', ['15: rule.force has changed since "fsync" was written']],
    ['rewrapped', []],
  ])('the edit %s of the code gives %j', async (name, issues) => {
    expect(await issuesAfter('protocol=tickets', `protocol=${name}`)).toEqual(issues)
  })

  test.each([
    ['write, send assigned', 'an earlier line already names'],
    ['send take_ok', 'correct its evidence'],
  ])('a dark line with the evidence %j gets the remedy %j', async (evidence, remedy) => {
    const { issues } = await audit(recorded.replace('| send assigned', `| ${evidence}`))
    expect(JSON.stringify(issues.find(({ line }) => line === 17))).toContain(remedy)
  })

  test('a changed rule can be mere advice, but a dark line cannot', async () => {
    const adviceIn = async (name: string) =>
      (await audit(recorded.replace('=tickets', `=${name}`), { allowsRewording: true })).issues.map(
        ({ isAdvice }) => isAdvice === true,
      )
    expect([await adviceIn('lazy'), await adviceIn('unsynced')]).toEqual([[true], [false]])
  })

  test.each([
    ['=tickets', '=tikets', '6: no protocol is called "tikets"'],
    ['on.take', 'on.take on.give', '11: tickets has no handler "on.give"'],
    ['| start', '| start rule.other', '8: tickets has no rule "rule.other"'],
    ['| start', '| start send:nonesuch', '8: the code of tickets has no "nonesuch"'],
    ['send take_ok', 'send take_ok, no send nonesuch', '19: the code of tickets has no "nonesuch"'],
    ['state last', 'state lest', '10: no node of tickets has the field "lest"'],
    ['~batched', '~bached', '16: rule.force has no variant "bached"'],
    [', rule.force\n  ~batched: sometimes fsync', '', '6: the card has no line for rule.force'],
    ['on.assigned', 'server', '6: the card has no line for server.on.assigned'],
  ])('writing %j as %j is reported', async (from, to, issue) => {
    expect(await issuesAfter(from, to)).toEqual([issue])
  })
})
