/** Tests the chat with long texts, many texts and a long backlog. */
import { type BulkRun, message, output, show } from '../../shared/bulkRun.ts'
import { type Start, sampleOf, withLongAndMany } from '../../shared/largeSizes.ts'

const BOB = { role: 'process', self: 'bob', peers: ['ann', 'carl'] }

function releasesBacklog(start: Start, texts: readonly string[]): void {
  const run = start(BOB)
  const posts = texts.map((text, i) =>
    message('ann', 'bob', { type: 'post', text, stamp: { ann: i + 1, bob: 0, carl: 0 } }),
  )
  run.receiveAll(posts.slice(1)).expectNone(output('bob', { type: 'deliver' }))
  run.receiveAll(posts.slice(0, 1)).expect(texts.map((text) => output('bob', { type: 'deliver', text })))
  const shown = run.emitted.filter(({ body }) => body.type === 'deliver')
  const early = shown.find(({ body }, i) => body['text'] !== texts[i])
  if (early !== undefined) run.fail(`bob showed ${show(early.body['text'])} out of turn`)
  run
    .forget()
    .receiveAll(sampleOf(posts))
    .expectNone(output('bob', { type: 'deliver' }))
  expectOrder(run, texts)
  run.receive('bob', 'user', { type: 'write', text: 'q' })
  run.expect([message('bob', 'carl', { type: 'post', stamp: { ann: texts.length, bob: 1, carl: 0 } })])
}

function stampsOwnTexts(start: Start, texts: readonly string[]): void {
  const run = start(BOB)
  for (const [i, text] of texts.entries()) {
    const post = { type: 'post', text, stamp: { ann: 0, bob: i + 1, carl: 0 } }
    run.forget().receive('bob', 'user', { type: 'write', text })
    run.expect([output('bob', { type: 'deliver', text }), message('bob', 'ann', post)])
  }
  expectOrder(run, texts)
}

function expectOrder(run: BulkRun, texts: readonly string[]): void {
  const [first, middle, last] = sampleOf(texts) as [string, string, string]
  run.ask('bob', 'user', { type: 'compare', a: first, b: middle }, { type: 'compare_ok', relation: 'before' })
  run.ask('bob', 'user', { type: 'compare', a: last, b: middle }, { type: 'compare_ok', relation: 'after' })
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    "ann's first text arrives after all her others. bob then shows each once and in order, and can compare them",
    releasesBacklog,
  )
  withLongAndMany(
    'bob shows and posts each text that he writes with the next stamp, and can compare them',
    stampsOwnTexts,
  )
}
