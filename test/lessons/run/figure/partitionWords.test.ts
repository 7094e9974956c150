/** A figure's sentence names the sides of a partition, wherever their nodes are in the cluster. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../../cli/course/kernels/newSession.ts'
import { narrate } from '../../../../src/core/draw/figure/narrate.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { parseNotebook } from '../../../../src/lessons/notebook/parseNotebook.ts'
import { recordFigure } from '../../../../src/lessons/run/figure/recordFigure.ts'

test.each([
  ['n1', 'n1 from n2 and n3'],
  ['n2', 'n1 and n3 from n2'],
  ['n3', 'n1 and n2 from n3'],
  ['n1 | n2 | n3', 'n1 from n2 and n3'],
])('partition %s', (sides, words) => {
  const notebook = parseNotebook(
    'n.md',
    `\`\`\`scenario\ncluster raft-election\npartition ${sides}\n\`\`\`\n`,
  )
  const { steps } = recordFigure(notebook, cellsOf(notebook)[0], [], SESSION_INPUT)
  expect(narrate(steps.at(-1).facts)).toBe(`A partition separates ${words}.`)
})
