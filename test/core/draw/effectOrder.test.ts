/** Tests that every view of a step shows its effects in the order in which they happened. */
import { describe, expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { NO_FILTER, shownPicture } from '../../../cli/lines/trace/timeline.ts'
import { stepsOf } from '../../../src/core/draw/steps.ts'
import { timelineOf } from '../../../src/core/draw/timeline/timeline.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import { noteOf } from '../../../src/core/scenario/commands/note.ts'
import { goldenText, parseScenario, play } from '../../../src/core/scenario/play.ts'
import { begin } from '../../../src/core/world/apply.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { soloTimeline } from '../../../src/library/kit/conformance/soloTimeline.ts'

const careless = defineProtocol({
  name: 'careless',
  says: 'replies before it syncs',
  cluster: ['store'],
  requests: { put: { to: 'store', fields: {}, says: 'stores a value' } },
  roles: () => ({
    store: defineNode({
      start: () => ({}),
      on: {
        put(_state, message, ctx) {
          ctx.disk.write('x', 1)
          ctx.reply(message, { type: 'ok' })
          ctx.output({ type: 'stored' })
          ctx.disk.sync()
          ctx.log('synced')
          ctx.reply(message, { type: 'ok' })
        },
      },
    }),
  }),
  properties: [],
})
const model = makeModel(careless)
const request = { kind: 'request', client: 'ann', to: 'store', body: { type: 'put' } }
const sentMessage = { from: 'ann', to: 'store', body: request.body, op: { client: 'ann', n: 1 } }
const stepsWith = (handlerPath) =>
  replay(model, begin(model).world, [request, { kind: 'deliver', parcel: sentMessage, ...handlerPath }])
    .moments
const textsOf = ({ rows }) => rows.filter(({ step }) => step === 1).map(({ what }) => what.text)
const detailOf = (steps) =>
  shownPicture(timelineOf(model, steps, { labels: 'step' }), stepsOf(model, steps), {
    ...NO_FILTER,
    zoom: 'detail',
  })

describe('a handler that replies before it syncs', () => {
  const DID = ['writes x=1', 'sends ok to ann', 'syncs its disk', 'sends ok to ann']

  test('on the failure screen', () => {
    expect(stepsOf(model, stepsWith({}))[1].did.map(({ text }) => text)).toEqual(DID)
  })

  test('in a random run', () => {
    const { moments } = simulate(model, { seed: 1, requests: [{ atMs: 0, ...request }] })
    const steps = stepsOf(model, moments).filter(({ node }) => node === 'store')
    expect(steps.flatMap(({ did }) => did.map(({ text }) => text))).toEqual(DID)
  })

  test('in a timeline', () => {
    expect(textsOf(timelineOf(model, stepsWith({}), { labels: 'step' }))).toEqual(['put', 'stored', 'synced'])
  })

  test("in the debugger's details", () => {
    expect(textsOf(detailOf(stepsWith({})))).toEqual([
      'put',
      'writes x=1',
      'sends ok to ann',
      'stored',
      'syncs its disk',
      'synced',
      'sends ok to ann',
    ])
  })

  test('with a crash before the sync', () => {
    expect(textsOf(detailOf(stepsWith({ crash: { after: 2, disk: 0 } })))).toEqual([
      'put',
      'writes x=1',
      'sends ok to ann',
      'crash, unsynced writes lost',
    ])
  })

  test('in the timeline of a specification', () => {
    expect(textsOf(soloTimeline(model, { self: 'store', flag: null }, stepsWith({})))).toEqual([
      'from ann: put',
      'to ann: ok',
      'stored',
      'synced',
      'to ann: ok',
    ])
  })

  test('at the prompt', () => {
    expect(noteOf(model, stepsWith({}).slice(1)).text).toMatch(
      /; sends ok to ann; store: stored; sends ok to ann$/,
    )
  })
})

function run(session, text) {
  const { views } = play(session, parseScenario(text).commands)
  return { printed: goldenText(views).trimEnd() }
}

describe('a commit that a crash follows at once', () => {
  const { printed } = run(
    newSession(),
    `cluster outbox orders broker stock network=set rule.place=commit-then-send
request client orders pay tx=t1
explore NoLostEvent crashes=1 timeouts=any`,
  )

  test('is drawn before the crash', () => {
    expect(printed).toMatch(/■ commit \(on disk\).*\n.*✗ crash.*\n.*repaired.*\n.*✓ commit \(recovered\)/)
  })
})
