/** Loads the first lesson and the home page in Chromium: what waits for a click, and what must not move. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { useSite } from './site.ts'

const site = useSite({ files: { 'course.yaml': 'title: Loading\nlessons: [first-faults]\n' } })
const LESSON = '01-first-faults.html'

async function open(): Promise<Page> {
  const page = await site.open(LESSON)
  await page.locator('.lesson-progress').waitFor()
  return page
}

const loaded = (page: Page): Promise<string[]> =>
  page.evaluate("Object.keys(splitbrain).flatMap((name) => name.split('.').slice(1))")

test('a timeline and a run of the evidence load when they are opened', async () => {
  const page = await open()
  expect(await loaded(page)).toEqual([])
  for (const name of ['More', 'Timeline'])
    await page.locator('#run-good').getByRole('button', { name }).click()
  await page.locator('#run-good .fig-timeline svg:visible').waitFor()
  await page.evaluate("for (const fold of document.querySelectorAll('.answer')) fold.open = true")
  await page.getByTitle('Breaking line 8').click()
  await page.getByRole('dialog').getByRole('button', { name: 'Pause' }).waitFor()
  expect(await loaded(page)).toEqual(['timelines', 'evidence'])
})

test('a run of the evidence has an address, can be embedded, and is a link without scripts', async () => {
  const id = await (await open()).locator('.fig:has(> [data-evidence])').nth(8).getAttribute('id')
  for (const address of [`#${id}`, `?embed=${id}`]) {
    const page = await site.open(LESSON + address)
    expect(Math.abs((await page.locator(`#${id}.is-live`).boundingBox())!.y)).toBeLessThan(100)
  }
  const page = await open()
  const review = page.locator('#problems ~ .predict').first()
  await review.locator('li:has(b.bad) .option').first().click()
  await review.getByRole('link', { name: 'Show the evidence' }).click()
  await page.locator('.is-live:target').waitFor()
  const still = await site.open(`${LESSON}#${id}`, { javaScriptEnabled: false })
  await still.locator(':target a').click()
  await still.locator(':target .fig-run').waitFor()
})

test.each([
  [LESSON, '.lesson-progress'],
  ['index.html', '.sbp-stage .st-node'],
])('nothing on %s moves when its scripts arrive', async (name, ready) => {
  for (const width of [390, 1400]) {
    const page = await site.open('glossary.html', {
      viewport: { width, height: 844 },
      reducedMotion: 'reduce',
    })
    await page.route('**/page.js', (route) => route.abort(), { times: 1 })
    await page.goto(page.url().replace('glossary.html', name))
    const places = async (): Promise<unknown> => {
      await page.evaluate('document.fonts.ready')
      return page
        .locator('main > h2, .fig-paper:visible, .home-stage .st-node:visible')
        .evaluateAll((all) =>
          all.map((one) => one.getBoundingClientRect()).map(({ x, y }) => [x, y].map(Math.round)),
        )
    }
    const before = await places()
    await page.addScriptTag({ url: 'web/page.js' })
    for (const part of [ready, '.fig.is-live']) await page.locator(part).first().waitFor()
    expect(await places()).toEqual(before)
  }
})

test("a challenge loads the lesson's cells, and announces a solution in its author's words", async () => {
  const page = await open()
  for (const name of [/^Play the/, /Deliver “pay/, /Deliver “add o1”/, /Fire/, /Deliver “add o1”/]) {
    await page.getByRole('button', { name }).click()
    await page.locator('.puzzle[aria-busy=false]').waitFor()
  }
  expect(await page.locator('.pz-verdict').innerText()).toContain('paid $20 for a $10 order.')
  expect(await loaded(page)).toEqual(['cells'])
})
