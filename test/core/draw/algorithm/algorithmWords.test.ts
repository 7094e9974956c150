/** Tests the sentences that describe an algorithm card. */
import { expect, test } from 'vitest'
import { blocksAt } from '../../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { brokenRules } from '../../../../src/core/draw/algorithm/algorithmWords.ts'
import { parseAlgorithm } from '../../../../src/lessons/format/algorithm/parseAlgorithm.ts'

test('a variant that breaks the same line in two blocks is quoted once', () => {
  const line = '  send a bid | send bid, rule.coin\n  ~coin=first: bid the first color'
  const algorithm = parseAlgorithm(
    'color',
    `# Title: Color\nOn start | start\n${line}\nOn bid | on.bid\n${line}`,
  )
  const run = { steps: [], algorithm: { cell: 'card', variants: ['coin=first'] } }
  const blocks = blocksAt({ algorithm, switches: [] }, run, 0)
  expect(blocks.flatMap(({ lines }) => lines).filter(({ instead }) => instead !== null)).toHaveLength(2)
  expect(brokenRules(blocks)).toHaveLength(1)
})
