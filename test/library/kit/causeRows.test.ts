/** Tests which messages the timeline of an answer's trace marks as late, duplicated, retried or unsynced. */
import { expect, test } from 'vitest'
import { byHand, defineNode, defineProtocol, makeModel } from '../../../src/checks.ts'
import { storyOf, walkedTrace } from '../../../src/library/kit/trace.ts'

const server = defineNode({
  start(ctx) {
    ctx.arm('timeout', 100)
    return {}
  },
  on: {
    tell: (_state, { body }, ctx) => ctx.send('n2', { type: body.what }),
    put(_state, request, ctx) {
      ctx.disk.write('x', 1)
      if (request.body.syncs) ctx.disk.sync()
      ctx.reply(request, { type: 'ok' })
    },
    old() {},
    fresh() {},
  },
  timers: { timeout() {} },
})
const model = makeModel(
  defineProtocol({ name: 'notes', cluster: ['n1', 'n2', 'n3'], roles: () => ({ server }), properties: [] }),
)

const tell = (run, what: string) => run.request('n1', { type: 'tell', what }).deliver({ type: 'tell' })
/** n1 sends `old` to n2 in step 2. */
const sent = () => tell(byHand(model), 'old')
const timeout = (node: string) => ({ kind: 'fire', node, timer: 'timeout', arg: null })
const rowsOf = (run) => storyOf(model, run.trace, 'notes').picture.rows
const notesOf = (run, about: string): string[] =>
  rowsOf(run).flatMap(({ step, what }) => (what.about === about ? [`${step + 1} ${what.text}`] : []))

test.each([
  ['a later message overtakes it', () => tell(sent(), 'fresh').deliver({ type: 'fresh' }), 6],
  ['its sender restarts', () => sent().crash('n1').restart('n1'), 5],
  ['its receiver restarts', () => sent().crash('n2').restart('n2'), 5],
  ['its receiver times out', () => sent().take(timeout('n2')), 4],
])('a message is late if %s', { tags: 'full' }, (_, before, step) => {
  const run = before().deliver({ type: 'old' })
  expect(notesOf(run, 'late')).toEqual([`${step} late: sent at step 2`])
  expect(walkedTrace(model, run).steps.at(-1)!.isFault).toBe(true)
})

test.each([
  ['a later message stays behind it', () => tell(sent(), 'fresh')],
  ['only a bystander times out', () => sent().take(timeout('n3'))],
])('a message is not late if %s', (_, before) => {
  expect(notesOf(before().deliver({ type: 'old' }), 'late')).toEqual([])
})

test('the second delivery is the duplicate, and names the step that sent the original', () => {
  const run = sent().duplicate({ type: 'old' }).deliverAll()
  expect(notesOf(run, 'late')).toEqual(['5 duplicate: sent at step 2'])
})

test('a request shows its seq, and only the same request of the same client is a retry', () => {
  const run = byHand(model)
  for (const [client, seq] of [
    ['ann', 4],
    ['bob', 4],
    ['ann', 5],
    ['ann', 5],
  ])
    run.request('n1', { type: 'put', seq }, client).deliver({ type: 'put' })
  const arrows = rowsOf(run).flatMap(({ what }) => (what.kind === 'message' ? [what.text] : []))
  expect(arrows).toEqual(['put seq=4', 'put seq=4', 'put seq=5', 'seq 5 again'])
})

test('a reply ahead of a sync is marked only if it arrives and a crash loses the write', () => {
  const put = (syncs: boolean) => byHand(model).request('n1', { type: 'put', syncs }).deliver({ type: 'put' })
  const marksOf = (run) => notesOf(run, 'disk').filter((note) => note.startsWith('2 '))
  expect(marksOf(put(false).deliverAll().crash('n1'))).toEqual(['2 n1 sends ok before a sync'])
  expect(marksOf(put(false).crash('n1'))).toEqual([])
  expect(marksOf(put(false).deliverAll())).toEqual([])
  expect(marksOf(put(true).deliverAll().crash('n1'))).toEqual([])
})
