/** A course with an exercise on Ben-Or's consensus, whose answers keep the votes of every round, as students' do. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

export const FAIR_COIN = 'ctx.pick([state.x, 1 - state.x])'
/** Two nodes with different inputs then never decide. */
export const NO_COIN = 'state.x'

export const answerWith = (coin: string): string => `import { defineNode } from 'splitbrain'

function vote(state, ctx, type, value) {
  state.awaits = type
  for (const to of [ctx.self, ...ctx.peers]) ctx.send(to, { type, round: state.round, value })
}

function advance(state, ctx) {
  const n = ctx.peers.length + 1
  const f = (n - 1) >> 1
  for (;;) {
    const votes = [...(state.votes.get(state.awaits + state.round)?.values() ?? [])]
    if (votes.length < n - f) return
    const count = (value) => votes.filter((one) => one === value).length
    const best = count(1) > count(0) ? 1 : 0
    if (state.awaits === 'report') {
      vote(state, ctx, 'proposal', count(best) > n / 2 ? best : '?')
      continue
    }
    state.round += 1
    state.x = count(best) > 0 ? best : ${coin}
    vote(state, ctx, 'report', state.x)
    if (count(best) <= f) continue
    ctx.output({ type: 'decide', value: best })
    vote(state, ctx, 'proposal', best)
    state.awaits = 'nothing'
  }
}

function receive(state, { from, body }, ctx) {
  const key = body.type + body.round
  state.votes.set(key, (state.votes.get(key) ?? new Map()).set(from, body.value))
  advance(state, ctx)
}

export const node = defineNode({
  start: () => ({ round: 1, awaits: 'input', x: 0, votes: new Map() }),
  on: {
    input(state, { body }, ctx) {
      state.x = body.value
      vote(state, ctx, 'report', state.x)
      advance(state, ctx)
    },
    report: receive,
    proposal: receive,
  },
})
`

const HEADER = `import { answer, byHand, defineProtocol, makeModel, property, underFaults } from 'splitbrain/checks'
import { expect, test } from 'vitest'

const decides = property({
  name: 'Termination',
  says: 'two nodes decide',
  first: 0,
  see: (decided, seen) => decided + Number(seen.kind === 'output'),
  judge: { kind: 'atRest', broken: (decided) => (decided < 2 ? 'too few nodes decided' : null) },
})
const inputs = [{ value: 0 }, { value: 1 }]
const cluster = () =>
  makeModel(
    defineProtocol({
      name: 'ben-or',
      cluster: ['n1', 'n2', 'n3'],
      roles: () => answer('node'),
      requests: { input: { to: 'node', fields: inputs[0], inputs, says: 'gives a node its input' } },
      properties: [decides],
    }),
  )
const split = (run) =>
  run.crash('n3').request('n1', { type: 'input', value: 0 }, 'ann').request('n2', { type: 'input', value: 1 }, 'bob')
const meta = { rung: 2, points: 1, expected: 'the nodes decide', why: 'a coin breaks every tie', hints: ['Flip.'] }
`

/** The body of each check, by its name. */
export const CHECKS = {
  survivors: 'expect(underFaults(cluster(), { runs: 10, script: split })).toHold()',
  chaos: `const faults = { untilMs: 900, crashes: 1, downMs: 50, lateMs: 200 }
  expect(underFaults(cluster(), { runs: 600, faults })).toHold()`,
  'first picks': "expect(split(byHand(cluster())).wait(50)).toAnnounce({ type: 'decide' })",
  'drawn picks': "expect(split(byHand(cluster()).drawPicks()).wait(5000)).toAnnounce({ type: 'decide' })",
  'every seed': `for (let seed = 1; seed <= 30; seed++)
    expect(split(byHand(cluster()).drawPicks(seed)).wait(5000)).toAnnounce({ type: 'decide' })`,
  'both values': `const runs = Array.from({ length: 30 }, (_, seed) => split(byHand(cluster()).drawPicks(seed)).wait(5000))
  if (new Set(runs.map((run) => run.outputs[0].body.value)).size < 2) runs[0].fail('one value always wins')`,
}

/** Writes the course into `folder`, and returns the exercise's own folder. */
export function writeBenOrCourse(folder: string, checks: readonly (keyof typeof CHECKS)[]): string {
  const tests = checks.map((name) => `test('${name}', { meta }, () => {\n  ${CHECKS[name]}\n})\n`)
  const files = {
    'course.yaml': 'title: Coins\nid: coins\nlessons:\n  - 01-ben-or\n',
    'lessons/01-ben-or.md': '---\ntitle: Ben-Or\nunit: Consensus\nexercises: [ben-or]\n---\n\nFlip a coin.\n',
    'exercises/01-ben-or/task.md': '---\nlesson: ben-or\n---\n\n# Ben-Or\n\nImplement the node.\n',
    'exercises/01-ben-or/start.ts': answerWith(NO_COIN),
    'exercises/01-ben-or/hidden/solution.ts': answerWith(FAIR_COIN),
    'exercises/01-ben-or/hidden/checks.test.ts': [HEADER, ...tests].join('\n'),
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return join(folder, 'exercises/01-ben-or')
}
