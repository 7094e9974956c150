/** Records the README's race for the website's home page. `--update` rewrites the recording. */
// isolated: an application check locks down the process
// @module-tag full
import { expect, test } from 'vitest'
import { checkText } from '../core/app/checkText.ts'
import { readText } from './source.ts'

test("the home page shows the README's race as the checker finds it today", async () => {
  const [, source] = /<!-- example: seats\.ts -->\n```ts\n(.*?)\n```/s.exec(readText('README.md'))
  const [{ trail: _, ...result }] = await checkText(source)
  await expect(`${JSON.stringify({ source, result }, null, 2)}\n`).toMatchFileSnapshot(
    '../../src/teaching/export/home/seatRace.json',
  )
})
