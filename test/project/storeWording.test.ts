/** Tests the placeholders of the project's briefs and checks. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Results } from '../../src/exercises/check/report/results.ts'
import { PROJECT_FOLDER } from '../../src/exercises/format/project.ts'
import { fillBrief, fillHint, fillStage } from '../../src/exercises/format/storeWording.ts'
import { stage } from './stores.ts'

test('a reworded brief gets the same names, and unmarked prose stays as it is', () => {
  const brief = [
    'Open `start.ts` or null it. <!--defines-->See the contract for<!--/--> `get`.',
    '<!--typescript-->',
    '## Any heading',
    '<!--/-->',
    'Use <!--null-->null<!--/-->',
    'here.',
  ].join('\n')
  expect(fillBrief(brief)).toBe(
    'Open `start.ts` or null it. See the contract for `get`.\n## Any heading\nUse null\nhere.',
  )
  expect(fillBrief(brief, 'go')).toBe(
    'Open `store.go` or null it. See the contract for `get`.\nUse nil\nhere.',
  )
  expect(fillBrief(brief, 'other')).toContain(' `PROTOCOL.md` defines `get`.\nUse null')
})

test('a loaded stage shows no placeholder, whatever the language of the store', () => {
  const loaded = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => stage(n))
  const filled = (['python', 'go', 'other'] as const).flatMap((language) =>
    loaded.map((one) => fillStage(one, language)),
  )
  for (const { task, checks } of [...loaded, ...filled])
    expect([task, ...checks.flatMap(({ hints }) => hints)].join('\n')).not.toMatch(/<!--|\{\{/)
})

test('every placeholder in the checks has a wording', () => {
  const shared = join(PROJECT_FOLDER, 'shared')
  const source = readdirSync(shared).map((name) => readFileSync(join(shared, name), 'utf8'))
  expect(source.join('\n')).toContain('{{ ')
  expect(fillHint(source.join('\n'))).not.toContain('{{ ')
})

test.each([
  [undefined, 'recover in start, see {{ this }}'],
  ['python', 'recover in __init__, see {{ this }}'],
] as const)('the result of a check is filled in for %s', (language, expected) => {
  const checks = stage(1).checks.slice(0, 1)
  const results = new Results(checks, { declarations: {} } as never, 'start.ts', undefined, language)
  const rest = { hint: null, fuelStop: null, stack: null, names: [], log: [], bounds: [], dropped: 0 }
  const outcome = { ...rest, name: checks[0]!.name, expected: 'recover in {{ start }}, see {{ this }}' }
  results.receive({ kind: 'checkEnded', outcome: { ...outcome, verdict: 'failed' } as never })
  expect(results.finish({ kind: 'dismissed' }, false).checks[0]!.expected).toBe(expected)
})
