/** Tests the narrow timeline beside the code of a failure. */
import { expect, test } from 'vitest'
import { drawnSteps, stepTimeline } from '../../../cli/lines/exercise/stepTimeline.ts'
import { lineText } from '../../../src/core/base/view.ts'

test('a long message type is continued at a capital, and not inside a word', () => {
  const what = { kind: 'message', from: 'n2', to: 'n1', text: 'AppendResult T1', fate: 'delivered' }
  const view = { kind: 'timeline', lanes: ['n1', 'n2'], rows: [{ label: '1', step: 0, what }] }
  const focus = { at: 1, wrong: 1, handler: 1, node: 'n1', width: 20, height: 5 }
  const text = stepTimeline(view, drawnSteps(view, 1), focus).map(lineText).join('\n')
  expect(text).toMatch(/ Append .*\n +Result T1$/)
})
