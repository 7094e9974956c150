/** Tests which flaws are injected into a claim's cells, and what is reported if they go undetected. */
// @module-tag full
import { afterAll, describe, expect, test } from 'vitest'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { kitFile } from '../../../../src/host/files/kitFile.ts'
import { cellsOf } from '../../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { CellRunner } from '../../../../src/lessons/run/claims/cellRunner.ts'
import { proveClaim } from '../../../../src/lessons/run/claims/proveClaim.ts'
import { Kernel } from '../../../../src/lessons/run/kernel/kernel.ts'

/** Saga runs for a trip: with a refused step, without failures, and with a barely sufficient state limit. */
const LESSON = `---
title: Flaws
unit: Tools
minutes: 5
---

\`\`\`scenario id=stops
cluster saga trip flight hotel wire=set amounts=1,0 rule.onRefusal=stop
request client trip begin
explore AllOrCompensated timeouts=any
\`\`\`

\`\`\`scenario id=refused
cluster saga trip flight hotel wire=set amounts=1,0
request client trip begin
explore AllOrCompensated EffectOnce timeouts=any
\`\`\`

\`\`\`scenario id=smooth
cluster saga trip flight hotel wire=set amounts=2,2
request client trip begin
explore AllOrCompensated EffectOnce timeouts=any
\`\`\`

\`\`\`scenario id=tight
cluster saga trip flight wire=set amounts=1
request client trip begin
explore AllOrCompensated timeouts=any worlds=60
\`\`\`

`
const input = { protocols, alternatives, commands }
const runner = new CellRunner((lesson) => new Kernel(lesson, input, kitFile('kernel.js')), 1)
afterAll(() => runner.close())

function claimOf(words: string, text = '"Sagas are easy."') {
  const lesson = parseLesson(
    '90-flaws.md',
    `${LESSON}\`\`\`claim id=X verdict=false literal=stops:AllOrCompensated ${words}\n${text}\n\`\`\`\n`,
  )
  const claim = cellsOf(lesson).find((cell) => cell.kind === 'claim')!
  return proveClaim(lesson, claim, (one, cell) => runner.run(one, cell))
}

describe('the flaw inferred from the violating cell', () => {
  test('causes a violation in a cell that exercises it', async () => {
    const { missing, flaws } = await claimOf('fixed=refused:AllOrCompensated')
    expect(missing).toEqual([])
    expect(flaws).toMatchObject([
      { cell: 'refused', property: 'AllOrCompensated', flaw: 'rule.onRefusal=stop', verdict: 'broken' },
    ])
  })

  test('is not detected by a cell that it does not affect', async () => {
    const { missing, flaws } = await claimOf('fixed=smooth:AllOrCompensated')
    expect(flaws).toMatchObject([{ cell: 'smooth', verdict: 'held' }])
    expect(missing).toEqual([
      'AllOrCompensated holds in smooth even with rule.onRefusal=stop. Next: add a request, a node or a fault to the cell until the flaw breaks it, or name another flaw.',
    ])
  })

  test('needs to be detected by only one of the passing cells', async () => {
    const { missing, flaws } = await claimOf('fixed=smooth:AllOrCompensated,refused:AllOrCompensated')
    expect([missing, flaws.map(({ verdict }) => verdict)]).toEqual([[], ['held', 'broken']])
  })
})

describe('an explicit flaw', () => {
  test('is used if no violating cell has a rule for the property', async () => {
    const { missing, flaws } = await claimOf('fixed=smooth:EffectOnce flaw=smooth:rule.onDo=every-time')
    expect(missing).toEqual([])
    expect(flaws).toMatchObject([{ cell: 'smooth', property: 'EffectOnce', verdict: 'broken' }])
  })

  test('is required if no flaw can be inferred', async () => {
    const { missing } = await claimOf('fixed=refused:EffectOnce')
    expect(missing).toEqual([
      'The claim names no flaw that breaks EffectOnce in refused. Next: add flaw=refused:WORD to the claim, or flaw=none and a paragraph "No flaw: REASON".',
    ])
  })

  test('must also be detected', async () => {
    const { missing } = await claimOf('fixed=smooth:EffectOnce flaw=smooth:rule.onRefusal=stop')
    expect(missing).toEqual([
      expect.stringMatching(/^EffectOnce holds in smooth even with rule.onRefusal=stop\./),
    ])
  })

  test('can be any word of the cluster line', async () => {
    const { missing, flaws } = await claimOf(
      'fixed=smooth:AllOrCompensated flaw=smooth:amounts=1,0+rule.onRefusal=stop',
    )
    expect([missing, flaws.map(({ flaw }) => flaw)]).toEqual([[], ['amounts=1,0 rule.onRefusal=stop']])
  })

  test('proves nothing if the cell cannot run with it', async () => {
    const { missing, flaws } = await claimOf('fixed=refused:EffectOnce flaw=refused:rule.onDo=twice')
    expect(flaws).toMatchObject([{ verdict: 'stopped' }])
    expect(missing[0]).toMatch(/^refused cannot run with rule.onDo=twice: .*no variant/)
  })

  test('proves nothing if the search gives up, and the limit is reported', async () => {
    const { missing, flaws } = await claimOf('fixed=tight:AllOrCompensated flaw=tight:crashes=2')
    expect(flaws).toMatchObject([{ verdict: 'gaveUp', why: '60 states' }])
    expect(missing).toEqual([
      'tight gave up at 60 states before crashes=2 broke AllOrCompensated. Next: make the cell smaller, or raise the limit of its search with states=.',
    ])
  })
})

test('a claim that gives a reason needs no flaw', async () => {
  const proof = await claimOf(
    'fixed=smooth:AllOrCompensated flaw=none',
    '"Easy."\nNo flaw: nothing is refused.',
  )
  expect(proof).toEqual({ missing: [], flaws: [] })
})

test('no flaws are tested if a cell is already violated', async () => {
  const { missing, flaws } = await claimOf('fixed=stops:AllOrCompensated')
  expect([missing.length, flaws]).toEqual([1, []])
})
