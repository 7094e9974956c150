/** PostgreSQL's parser runs in a page that may fetch nothing. */
import { expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../e2e/launchChromium.ts'
import { openSqlPage } from './sqlPage.ts'

test("the simulated PostgreSQL answers without violating a live page's policy", async () => {
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const run = await openSqlPage(browser)
  expect(await run(3)).toEqual({ ok: { command: 'UPDATE', rowCount: 1, rows: [{ v: 3 }] } })
})
