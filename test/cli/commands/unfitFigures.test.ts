/** Tests that `audit` passes a page only if none of its cells shows an error or gives up. */
// @module-tag full
import { beforeAll, expect, test } from 'vitest'
import { createUserFolder } from '../../e2e/userFolder.ts'

const FAULTY = `import { defineNode, defineProtocol, property } from 'splitbrain'
const node = defineNode({ start: () => ({}), on: { poke() { throw new Error('ouch') } } })
export const faulty = defineProtocol({
  name: 'faulty', cluster: ['n1'], rules: {}, roles: () => ({ node }),
  requests: { poke: { to: 'node', fields: {}, says: 'throws' } },
  properties: [property({ name: 'Fine', says: 'all is well', first: 0, see: () => 0, judge: { kind: 'always', broken: () => null } })],
})
`
/** Flips a coin until it shows heads. The others have a livelock in some runs, a picture that throws, or an endless timer. */
const COIN = `import { defineNode, defineProtocol, property } from 'splitbrain'
const rules = { flip: (ctx) => ctx.pick([false, true]) }
const node = (rule) => defineNode({
  start: (ctx) => (ctx.send(ctx.self, { type: 'flip' }), { flips: 0 }),
  on: { flip(state, _, ctx) {
    state.flips++
    if (rule.flip(ctx)) ctx.output({ type: 'heads' })
    else ctx.send(ctx.self, { type: 'flip' })
  } },
})
const looping = defineNode({
  start: (ctx) => (ctx.pick([false, true]) && ctx.send(ctx.self, { type: 'again' }), {}),
  on: { again: (_state, _message, ctx) => ctx.send(ctx.self, { type: 'again' }) },
})
const fragile = defineNode({ start: () => ({}), on: {}, picture() { throw new Error('smudge') } })
const ticking = defineNode({ start: (ctx) => (ctx.arm('tick', 100), {}), on: {}, timers: { tick: (_, ctx) => ctx.arm('tick', 100) } })
const properties = [property({ name: 'Done', says: 'it ends', first: 0, see: () => 0, judge: { kind: 'atRest', broken: () => null } })]
export const coin = defineProtocol({ name: 'coin', cluster: ['n1'], rules, roles: (rule) => ({ node: node(rule) }), properties })
export const stuck = defineProtocol({ name: 'stuck', cluster: ['n1'], rules: {}, roles: () => ({ looping }), properties, tolerates: [{ faults: ['delay'] }] })
export const endless = defineProtocol({ name: 'endless', cluster: ['n1'], rules: {}, roles: () => ({ node: node({ flip: () => false }) }), properties, tolerates: [{ faults: ['delay'] }] })
export const drawn = defineProtocol({ name: 'drawn', cluster: ['n1'], rules: {}, roles: () => ({ fragile }), properties })
export const restless = defineProtocol({ name: 'restless', cluster: ['n1'], rules: {}, roles: () => ({ ticking }), properties })
`
const FENCING = 'cluster fencing-token rule.accepts=always\nrequest ann a put\nrequest bob b put'
const DEPOSIT = 'cluster deposit rule.isNew=always\nrequest ann shop pay id=o1'
const POKE = 'cluster faulty\nrequest ann n1 poke'
const SHALLOW = `# Controls: rule.isNew, depth=2|5|99\n${DEPOSIT}\nexplore EffectOnce depth=99`

let user: ReturnType<typeof createUserFolder>
beforeAll(() => {
  user = createUserFolder('--course', 'c')
  user.write('c/protocols/faulty.ts', FAULTY)
  user.write('c/protocols/coin.ts', COIN)
})

function auditCells(cells: readonly (readonly [info: string, source: string])[]) {
  user.write('c/course.yaml', 'title: C\n')
  const fences = cells.map(([info, source]) => `\`\`\`${info}\n${source}\n\`\`\`\n`)
  user.write('c/lessons/46-page.md', `---\ntitle: Page\n---\n\n${fences.join('\n')}`)
  const { code, out } = user.run('audit page --update --json')
  const issues: { message: string; remedy: string }[] = JSON.parse(out).lessons[0].issues
  return { code, issues }
}

test('a page with only a title and a sound figure has no issues', () => {
  const cell = `# Controls: rule.accepts\n${FENCING}\nexplore FencedMonotonic ticks=1 tick=10s`
  expect(auditCells([['scenario id=a', cell]])).toEqual({ code: 0, issues: [] })
})

test('a search that reads the clock without ticks fails', () => {
  const cells = [['scenario id=a', `${FENCING}\nexplore FencedMonotonic`]] as const
  const issues = [{ remedy: expect.stringContaining('ticks=1') }]
  expect(auditCells(cells)).toMatchObject({ code: 1, issues })
})

test.each([
  ['runs that are too long', 'cluster stuck\nfuzz Done seeds=4 tolerated=yes', 'not checked'],
  ['nodes that never rest', 'cluster restless\nexplore Done timeouts=1', 'did not judge Done'],
  ['a check of a livelock', 'cluster coin\nstep 5\ncheck Done', 'checks Done before'],
  ['a picture that throws', '# Figure: A node\ncluster drawn\nrun 1ms\nshow cluster', 'smudge'],
])('a figure with %s fails', (_, source, says) => {
  const issues = [{ message: expect.stringContaining(says) }]
  expect(auditCells([['scenario id=a', source]])).toMatchObject({ code: 1, issues })
})

test('a livelock is not shown as a pass, so a control that ends it changes something', () => {
  const cell = '# Figure: Flips\n# Controls: pick=first|random\ncluster coin\nrun 20ms pick=first\ncheck Done'
  expect(auditCells([['scenario id=a gives-up=yes', cell]])).toEqual({ code: 0, issues: [] })
  const { out } = user.run('learn page --plain')
  expect(out).toContain('Not violated, but not judged')
  expect(out).not.toMatch(/✓ (Holds|Not violated)/)
})

test('only a cell that explores is advised to use fuzz', () => {
  const remedyOf = (source: string) => auditCells([['scenario id=a', source]]).issues[0]!.remedy
  expect(remedyOf(SHALLOW)).toContain('"fuzz"')
  expect(remedyOf('cluster endless\nfuzz Done seeds=1 tolerated=yes')).toContain('use a scripted run')
})

test('a "run until" that expires gets advice', () => {
  const wait = 'cluster coin\nrun until heads within 50ms'
  const issues = [{ message: expect.stringContaining('run until heads') }]
  expect(auditCells([['scenario id=a', wait]])).toMatchObject({ code: 0, issues })
  expect(auditCells([['scenario id=a', `${wait} pick=random`]])).toEqual({ code: 0, issues: [] })
})

test('an endless "deliver all" is reported as such', () => {
  const { issues } = auditCells([['scenario id=a', 'cluster coin\ndeliver all']])
  expect(JSON.stringify(issues)).toContain('still in flight')
})

test('a page that course.yaml omits is not mistaken for an unknown exercise', () => {
  user.write('c/course.yaml', 'title: C\nlessons: [first-faults]\n')
  user.write('c/lessons/46-page.md', '---\ntitle: Page\n---\n')
  expect(user.run('audit page')).toMatchObject({ code: 2, err: expect.stringContaining('add "- page"') })
})

test('every setting that gives up is named', () => {
  const { code, issues } = auditCells([['scenario id=a', SHALLOW]])
  expect(code).toBe(1)
  expect(issues.map(({ message }) => message)).toEqual([
    'the cell a with rule.isNew=always depth=2 or rule.isNew=correct depth=2 gives up (depth 2), so readers get no verdict',
    'the cell a with rule.isNew=correct depth=5 gives up (depth 5), so readers get no verdict',
  ])
})

test.each([
  ['a step', `${POKE}\ndeliver all`],
  ['the setup', `# Setup: Ann pokes.\n${POKE}\ndeliver all\n\n#: Bob asks.\nrequest bob n1 poke`],
  ['a search', `${POKE}\nexplore Fine`],
  ['random runs', `${POKE}\nfuzz Fine partitions=0`],
])('an error in %s fails an audit that is not strict, and is reported once', (_, source) => {
  expect(auditCells([['scenario id=a', source]])).toMatchObject({
    code: 1,
    issues: [{ message: expect.stringContaining('ouch') }],
  })
})

test.each([
  ['50-short', ''],
  ['51-long', ' --card'],
])('the draft %s passes with advice about its placeholders', { timeout: 120_000 }, (name, flag) => {
  user.write('c/course.yaml', 'title: C\nstrict: true\nshuffle: true\n')
  user.run(`new lesson ${name} --protocol fencing-token${flag}`)
  const draft = user.read(`c/lessons/${name}.md`)
  expect(draft).toContain('explore FencedMonotonic ticks=1')
  expect(draft.includes('```algorithm')).toBe(flag !== '')
  const { code, out } = user.run(`audit ${name} --json`)
  expect([code, JSON.parse(out).lessons[0].issues]).toMatchObject([
    0,
    [{ message: expect.stringMatching(/placeholder on lines (\d+, ){3}\d+$/) }],
  ])
})

test('a cell may ask for an error, or for a search that gives up', () => {
  const cells = [
    ['scenario id=a', `# This violates NoThrow.\n${POKE}\nexplore Fine`],
    ['scenario id=b gives-up=yes', SHALLOW],
  ] as const
  expect(auditCells(cells)).toEqual({ code: 0, issues: [] })
})

test("a lesson's figure may have verbs, roles and an expected violation", () => {
  const write =
    '# Figure: A write\ncluster raft-kv\n#: The client writes.\nwrite x 1\n#: The leader fails.\nkill leader\ncheck LogMatching'
  const expecting = (rule: string) =>
    `# Figure: A retry\ncluster deposit${rule}\ndrop added\npay o1\ncheck EffectOnce expect=violated`
  const cells = [
    ['scenario id=a', write],
    ['scenario id=b', expecting(' rule.isNew=always')],
  ]
  expect(auditCells(cells)).toEqual({ code: 0, issues: [] })
  expect(user.run('learn page --plain').out).toMatch(/The client writes\..*The leader fails\./s)
  expect(auditCells([['scenario id=b', expecting('')]]).code).toBe(1)
})
