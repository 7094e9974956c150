/** Tests that screens mark picks and merge idle steps, while recordings and JSON keep their form. */
import { expect, test } from 'vitest'
import { withoutMarkings } from '../../../src/core/base/text/localizableText.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { forScreen } from '../../../src/core/draw/timeline/forScreen.ts'
import { timelineOf } from '../../../src/core/draw/timeline/timeline.ts'
import { defineNode } from '../../../src/core/node/node.ts'
import { defineProtocol, makeModel } from '../../../src/core/world/protocol.ts'
import { byHand } from '../../../src/library/kit/script/scriptedRun.ts'

const node = defineNode<object, { type: 'roll' }>({
  start: () => ({}),
  on: {
    roll: (_state, _message, ctx) => ctx.output({ type: ctx.pick(['only']), eyes: ctx.pick([1, 2, 3]) }),
  },
})
const model = makeModel(defineProtocol({ name: 'die', roles: { node } }))
const run = byHand(model).wait(0).request('node', { type: 'roll' }, 'ann').deliver({ type: 'roll' }, 0, 2)
run.wait(5).wait(5).request('node', { type: 'roll' }, 'ann').deliverAll()
const view = timelineOf(model, run.moments.slice(1), { labels: 'step' })

test('a screen shows each pick among several options, and one row for idle steps', () => {
  expect(viewText(forScreen(view))).toMatchInlineSnapshot(`
    "          ann             node
         2    » asks node: roll
         3    ●──roll────────▶│
              │               » picks option 3 of 3
              │               ✓ only eyes=3
         5    ╌╌ nothing happens until 11 ms
         6    » asks node: roll
         7    ●──roll────────▶│
              │               » picks option 1 of 3
              │               ✓ only eyes=1"
  `)
})

test('a recording has every idle step, and no pick', () => {
  expect(viewText(view).match(/nothing happens|picks/g)).toEqual(Array(3).fill('nothing happens'))
  expect(JSON.stringify(withoutMarkings(view))).not.toMatch(/pick|idle/)
})
