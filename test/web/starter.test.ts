/** Tests that the browser spares an untouched starter the second pass in insertion order. */
import { expect, test } from 'vitest'
import { readText } from '../house/source.ts'
import { courseWith, pageChecker } from './pageChecker.ts'
import { useSite } from './site.ts'

const site = useSite({ files: courseWith(['lease-server']) })

test('it is checked once, and earns the same as an edited one', { timeout: 240_000 }, async () => {
  const check = await pageChecker(await site.open('glossary.html'), 'lease-server')
  const starter = readText('exercises/16-lease-server/start.ts')
  const untouched = await check({ 'start.ts': starter })
  const edited = await check({ 'start.ts': `${starter}\n` })
  expect([untouched.keepsOrder, edited.keepsOrder]).toEqual([undefined, true])
  expect(untouched.checks.map(({ earned }) => earned)).toEqual(edited.checks.map(({ earned }) => earned))
})
