/** Checks that each planted bug fails the check that it names, with a trace that replays. */
import { expect, test } from 'vitest'
import { partOf } from '../../content/parts.ts'
import { checkStore, plantedBugs } from '../stores.ts'

export function findBugs(file: string): void {
  test.each(partOf(file, plantedBugs()))('$name', { timeout: 300_000 }, async ({ check, source }) => {
    const { checks } = await checkStore(source(), 7, { only: check })
    const result = checks.find(({ name }) => name === check)
    expect(result?.verdict).toBe('failed')
    expect(result?.why).not.toMatch(/in place/)
  })
}
