/**
 * Tests that the example lesson and the manual's example of a specification behave as documented.
 *
 * Also tests which checks are generated from a protocol.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { exerciseFiles } from '../../../cli/commands/new/templates/exercise.ts'
import { lessonText } from '../../../cli/commands/new/templates/lesson.ts'
import { plannedChecks } from '../../../cli/commands/new/templates/plannedChecks.ts'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { defineProtocol } from '../../../src/core/world/protocol.ts'
import { audit } from '../../../src/exercises/audit/audit.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { probeProtocol } from '../../../src/exercises/generate/probeProtocol.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { headingsOf } from '../../../src/lessons/format/structure/headings.ts'
import { folderInClone } from '../../setup/folderInClone.ts'

const course = folderInClone()

const page = readFileSync(join(packageRoot(), 'cli/manual/write/specification.md'), 'utf8')
const EXAMPLE = /<!-- \w+: systems\/exercises\/46-tickets\/(\S+) -->\n(`{3,4})\w*\n(.*?\n)\2\n/gs
const LESSON = '46-tickets.md'

function write(folder: string, files: { readonly [path: string]: string }): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

const lesson = parseLesson(LESSON, lessonText('Tickets', ['tickets']))
const lessons = [{ ...lesson, headings: headingsOf(lesson) }]

test('the claim of the example lesson is proven', () => {
  const notebook = newLessonRun(lesson)
  notebook.runAll()
  const claims = notebook.cells.filter(({ cell }) => cell.kind === 'claim')
  expect(claims.map(({ unproven }) => unproven)).toEqual([[]])
})

test('the example exercise passes its audit with the added check and wrong answer', {
  timeout: 300_000,
}, async () => {
  const home = join(course, '46-tickets')
  write(home, exerciseFiles({ name: '46-tickets', slug: 'tickets', title: 'Tickets' }))
  for (const [, file, , text] of page.matchAll(EXAMPLE)) appendFileSync(join(home, file), text)
  const { problems, advice, wrong } = await audit(loadExercise(home), {
    lessons,
    workers: 2,
  })
  expect([...problems, ...advice]).toEqual([])
  expect(wrong.map(({ name }) => name)).toContainEqual(expect.stringContaining('two-digits'))
})

test('a protocol without outputs gets checks for every request and property', () => {
  const checks = plannedChecks(
    probeProtocol(protocols.find(({ name }) => name === 'replicated-register')!)!,
    true,
  )
  expect(checks.map(({ name }) => name).join()).toMatch(
    /^completes put,completes get,.*in random runs,.*in every schedule.*,follows the specification$/,
  )
})

test('a protocol that starts on its own gets checks too', () => {
  const checks = plannedChecks(
    probeProtocol(protocols.find(({ name }) => name === 'commit-recovery')!)!,
    false,
  )
  expect(checks.map(({ name }) => name)).toContain('starts without a request')
})

test('generated clients are not named after nodes', () => {
  const { names, client, workload } = probeProtocol(protocols.find(({ name }) => name === 'vector-clocks')!)!
  expect(names).toContain('ann')
  expect(new Set([client, ...workload.map((one) => one.client)])).toEqual(
    new Set(['client-ann', 'client-bob']),
  )
})

test.each([
  ['passes a token forever', (ctx) => ctx.send(ctx.peers[0], { type: 'token' }), /exchange messages forever/],
  ['throws', () => JSON.parse('{'), /JSON/],
])('the generator names the cause if a protocol %s', (_, onToken, cause) => {
  const member = defineNode({
    start: (ctx) => ctx.send(ctx.peers[0], { type: 'token' }) ?? {},
    on: {
      token: (_state, _message, ctx) => void onToken(ctx),
      acquire: (_state, message, ctx) => ctx.reply(message, { type: 'acquire_ok' }),
    },
  })
  const ring = defineProtocol({
    name: 'ring',
    says: 'a token circles a ring',
    cluster: ['member1', 'member2'],
    roles: () => ({ member }),
    requests: { acquire: { to: 'member', fields: {}, says: 'asks for the token' } },
    properties: [],
  })
  expect(probeProtocol(ring).failure).toMatch(cause)
})
