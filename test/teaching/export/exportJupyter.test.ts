/** Tests that Jupyter exports conform to nbformat 4.5 and have the right content. */
// @module-tag full
import * as v from 'valibot'
import { expect, test } from 'vitest'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { exportJupyter } from '../../../src/teaching/export/exportJupyter.ts'

/** The schema, from `nbformat.v4.5.schema.json`. `additionalProperties: false` maps to a strict object. */
const lines = v.array(v.string())
const id = v.pipe(v.string(), v.regex(/^[a-zA-Z0-9-_]{1,64}$/))
const output = v.variant('output_type', [
  v.strictObject({ output_type: v.literal('stream'), name: v.string(), text: lines }),
  v.strictObject({
    output_type: v.literal('display_data'),
    data: v.record(v.string(), lines),
    metadata: v.looseObject({}),
  }),
])
const cell = v.variant('cell_type', [
  v.strictObject({ cell_type: v.literal('markdown'), id, metadata: v.looseObject({}), source: lines }),
  v.strictObject({
    cell_type: v.literal('code'),
    id,
    metadata: v.looseObject({}),
    execution_count: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0))),
    source: lines,
    outputs: v.array(output),
  }),
])
const NOTEBOOK = v.strictObject({
  cells: v.array(cell),
  metadata: v.looseObject({ language_info: v.looseObject({ name: v.string() }) }),
  nbformat: v.literal(4),
  nbformat_minor: v.pipe(v.number(), v.minValue(5)),
})

const LESSON = parseLesson(
  '09-small.md',
  `---
title: Small
unit: Tools
sources: [A paper]
---

See [locks](08-locks.md). <!-- not shown -->

\`\`\`scenario id=paid
cluster deposit shop bank
request ann shop pay id=o1
deliver all
show wire
show timeline
\`\`\`

\`\`\`scenario id=${'long-'.repeat(20)}name
cluster nothing
\`\`\`

\`\`\`predict
How often?
- [x] Twice :: It asks again.
- [ ] Once :: It does not.
\`\`\`
`,
)

const notebook = new LessonRun(LESSON, { protocols, alternatives, commands })
notebook.runAll()
const text = exportJupyter({ lesson: LESSON, cells: notebook.cells })
const { cells } = v.parse(NOTEBOOK, JSON.parse(text))

test('every cell has a unique id', () => {
  expect(new Set(cells.map((one) => one.id)).size).toBe(cells.length)
})

test('a timeline is exported as an image with alt text, and as plain text', () => {
  const paid = cells.find((one) => one.id.endsWith('paid'))
  if (paid?.cell_type !== 'code') throw new Error('no code')
  expect(paid.source.join('')).toMatch(/^cluster deposit shop bank\nrequest ann/)
  expect(paid.execution_count).toBe(1)
  const [wire, timeline] = paid.outputs
  expect(wire).toMatchObject({ output_type: 'stream', name: 'stdout' })
  if (timeline?.output_type !== 'display_data') throw new Error('no picture')
  expect(timeline.data['text/plain']!.join('')).toContain('●──pay o1─')
  const html = timeline.data['text/html']!.join('')
  const [, alt, svg] = /^<img alt="([^"]+)" src="data:image\/svg\+xml;base64,([^"]+)">/.exec(html)!
  expect(alt).toContain('pay')
  expect(alt).not.toContain('──')
  expect(Buffer.from(svg!, 'base64').toString()).toMatch(/^<svg [\s\S]*<\/svg>\n$/)
})

test("a cell's error goes to stderr", () => {
  const wrong = cells.find((one) => one.id.includes('long-long'))
  expect(wrong).toMatchObject({ outputs: [{ output_type: 'stream', name: 'stderr' }] })
})

test('the prose has no comments and no links to missing files', () => {
  const words = cells.flatMap((one) => (one.cell_type === 'markdown' ? one.source : [])).join('')
  expect(words).toContain('See locks (lesson 08).')
  expect(words).not.toContain('not shown')
})
