/** Tests that `claims` reports a claim as proven only when its runs support it. */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { claimRows } from '../../../cli/commands/lesson/claims.ts'
import { newKernel } from '../../../cli/course/kernels/newSession.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { CellRunner } from '../../../src/lessons/run/claims/cellRunner.ts'

const PROGRAM = fileURLToPath(new URL('../../../cli/splitbrain.cjs', import.meta.url))

function claims(...words: readonly string[]): { code: number | null; out: string; err: string } {
  const done = spawnSync(process.execPath, [PROGRAM, 'claims', ...words], { encoding: 'utf8' })
  return { code: done.status, out: done.stdout, err: done.stderr }
}

/** Builds a lesson with one claim that expects the same run to both hold and fail. */
const lessonOn = (more = '') =>
  parseLesson(
    '90-court.md',
    `---
title: Court
unit: Tools
minutes: 5
---

Read on.${more}

\`\`\`scenario id=search
cluster tcommit
explore AC1 timeouts=any
----
\`\`\`

\`\`\`claim id=COURT-1 verdict=false literal=search:AC1 fixed=search:AC1
"It never holds."
\`\`\`
`,
  )

describe('claims for one lesson', () => {
  test('describes each bug that the proof detects, and prints progress to standard error', () => {
    const { code, out, err } = claims('first-faults')
    expect([code, err]).toEqual([0, '1 of 1  first-faults  2 of 2 proven\n'])
    expect(out).toBe(`MS-4  True. "Even two services and a single request can fail in more ways than
  you can check by hand."
  Proven in first-faults. With a flaw the proof fails, as it should:
  - The cell "careful" breaks EffectOnce if the bank books every request that
    arrives (rule.isNew=always).

MS-9  False. "Each service's metrics are enough to tell which request went
  wrong, so calls needn't carry an ID."
  Proven in first-faults. With a flaw the proof fails, as it should:
  - The cell "named" breaks Attributed if the ledger does not record which
    payment was booked (rule.reference=none).

`)
  })

  test('accepts a lesson number and prints JSON', () => {
    const { claims: rows } = JSON.parse(claims('01', '--json').out)
    expect(rows.map(({ id, home, proven }: { [key: string]: unknown }) => [id, home, proven])).toEqual([
      ['MS-4', 'first-faults', true],
      ['MS-9', 'first-faults', true],
    ])
  })

  test('rejects an unknown lesson', () => {
    expect(claims('nope')).toEqual({
      code: 2,
      out: '',
      err: 'splitbrain: no lesson is called "nope"\nnpx splitbrain lessons lists them all\n',
    })
  })
})

test('a claim is not proven if its run has a different verdict', async () => {
  const lesson = lessonOn()
  const other = lessonOn(' COURT-1 is told elsewhere.')
  const runner = new CellRunner(newKernel, 1)
  const rows = await claimRows(lesson, [lesson, { ...other, id: 'elsewhere' }], (one, cell) =>
    runner.run(one, cell),
  )
  runner.close()
  expect(rows).toEqual([
    {
      id: 'COURT-1',
      verdict: 'false',
      statement: '"It never holds."',
      home: 'court',
      lessons: ['court', 'elsewhere'],
      cells: ['search'],
      proven: false,
      missing: [
        'literal: in the cell search, expected "AC1 violated" but got "held"',
        expect.stringContaining('the cell search names no event'),
      ],
      advice: [],
      flaws: [],
      noFlaw: null,
      at: '90-court.md:15',
    },
  ])
})
