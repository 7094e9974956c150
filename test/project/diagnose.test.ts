/** Tests that the failure of a store opens at its cause, with a hint about that cause. */
import { expect, test } from 'vitest'
import { lineText } from '../../src/core/base/views/view.ts'
import { handlerAt } from '../../src/exercises/check/report/shownHandler.ts'
import { functionListings } from '../../src/exercises/excerpt/functionListings.ts'
import { checkStore, designSource, firstHintOf, plantedBugs } from './stores.ts'
import { editedStore } from './variations.ts'

const LONG = { timeout: 300_000 }

async function failureOf(source, stage: number, only: string) {
  const { checks } = await checkStore(source, stage, { only, inspects: false })
  const failed = checks.find(({ name }) => name === only)!
  expect(failed.verdict).toBe('failed')
  const { picture, wrongStep } = failed.trace!
  const marked = picture.rows.filter(({ step }) => step + 1 === wrongStep).map(({ what }) => what.text)
  return { hint: firstHintOf(failed), marked: marked.join('\n'), handler: handlerAt(failed, wrongStep) }
}

test.each([
  ['unsynced', /( {2}ctx\.disk\.sync\(\)\n)(.*\n)/, '$2$1', /before a sync/],
  ['repeatedAfterNewer', 'request.seq <= session.seq', 'request.seq === session.seq', /seq \d+/],
  ['torn', "ctx.disk.torn('log')", 'false', /./],
  ['malformedReply', "'ok', result:", "'ok', value:", /ok/],
])('a single server gets the hint %s', LONG, async (hint, old, text, marked) => {
  const source = designSource('oneServer').map((file) =>
    file.name === 'start.ts' ? { ...file, text: file.text.replace(old, text) } : file,
  )
  const failure = await failureOf(source, 2, 'stays linearizable on one server that crashes')
  expect(failure).toMatchObject({ hint, marked: expect.stringMatching(marked) })
})

test.each([
  ['raft/votes-twice', 'agreedTwice', /RequestVote/],
  ['raft/old-leader-obeyed', 'earlierTerm', /AppendEntries/],
])('%s gets the hint %s, beside the handler with the bug', LONG, async (name, hint, handler) => {
  const { source, check } = plantedBugs().find((bug) => bug.name === name)!
  const failure = await failureOf(source(), 7, check)
  expect(failure.hint).toBe(hint)
  expect(failure.handler!.code.functions[0]!.name).toMatch(handler)
})

test('a wrong session is blamed on the step that stored it', { ...LONG, tags: ['full'] }, async () => {
  const source = editedStore('raft', ['stateMachine.ts', '{ seq: write.seq, result }', '{ seq: 0, result }'])
  const { marked } = await failureOf(source, 2, 'stays linearizable on one server that crashes')
  expect(marked).toContain('apply c1.1, index 2')
})

test('the excerpt of a dropped shard has the line that dropped it, however deep it is', LONG, async () => {
  const { source, check } = plantedBugs(['shards']).find(({ name }) => name === 'shards/dropped-when-sent')!
  const failed = (await checkStore(source(), 8, { only: check })).checks.find(({ name }) => name === check)!
  const excerpt = functionListings(failed, 120).flatMap(({ lines }) => lines)
  expect(excerpt.map(lineText).join('\n')).toContain('emptyShard(shard.owner')
})
