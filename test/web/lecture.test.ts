/** Shows a figure, a puzzle and a tour in full screen, and embeds them in other pages. */
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { FrameLocator, Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { seriousViolations, useSite } from './site.ts'

const TEXT = `---
title: Lecture
unit: Tools
---

Some prose.

~~~scenario id=doubt
# Figure: A title="quoted" crash
# Controls: rule.forceVote "fsync before voting"
cluster two-phase-commit tm rm1 rm2 rule.forceVote=never
#: The client asks tm to commit.
request client tm begin tx=t1
deliver begin
#: rm1 votes yes.
deliver prepare rm1
#: tm crashes.
crash tm
~~~

~~~challenge id=twice property=EffectOnce steps=4
**Make the bank book one payment twice.**
----
cluster deposit shop bank rule.isNew=always
request ann shop pay id=o1
~~~

<!-- solution:
deliver pay
deliver add
fire shop retry
deliver add
-->
`
const site = useSite({ files: { 'lessons/01-lecture.md': TEXT.replaceAll('~~~', '```') } })
const LESSON = '01-lecture.html'
const PROJECTOR = { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' } as const

const click = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).last().click()
const sees = (scope: Page | FrameLocator, text: string | RegExp): Promise<void> =>
  scope.getByText(text).filter({ visible: true }).first().waitFor()

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close().closeAllConnections())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
}

async function copySnippet(page: Page): Promise<string> {
  await click(page, 'Embed')
  const snippet = await page.getByRole('textbox', { name: /Paste this/ }).inputValue()
  await click(page, 'Close')
  return snippet
}

test('a figure fills the screen, follows a remote, and Escape returns to the lesson', async () => {
  const page = await site.open(LESSON, PROJECTOR)
  await click(page, 'Full screen')
  await sees(page, 'Before the first step')
  await page.waitForFunction('document.fullscreenElement && !document.querySelector("[data-zooming]")')
  const box = (await page.locator('#run-doubt').boundingBox())!
  expect([box.x, box.y, box.width, box.height].map(Math.round)).toEqual([0, 0, 1280, 720])
  expect((await page.locator('.sd-name:visible').first().boundingBox())!.height).toBeGreaterThan(24)
  expect(await page.locator('#run-doubt .fig-steps').isVisible()).toBe(false)
  expect(await page.getByText('Some prose').isVisible()).toBe(false)

  const toggle = page.getByRole('switch')
  await toggle.press('Enter')
  for (const key of ['Home', 'PageDown', 'Space', 'ArrowRight', 'PageUp']) await page.keyboard.press(key)
  await sees(page, /^Step 2 of/)
  expect(await toggle.isChecked()).toBe(true)
  expect(await seriousViolations(page)).toEqual([])

  await page.keyboard.press('Escape')
  await sees(page, 'Some prose')
  await page.keyboard.press('PageDown')
  await sees(page, /^Step 2 of/)
})

test('a remote goes through a tour, whose snippet works in a file', async () => {
  const page = await site.open('playground.html#two-phase-commit', { ...PROJECTOR, reducedMotion: 'reduce' })
  await click(page, 'Full screen')
  await sees(page, 'Crash the coordinator')
  await page.keyboard.press('PageDown')
  await sees(page, /violates .*NonBlocking/)
  await page.keyboard.press('PageUp')
  await sees(page, 'Part 1 of 4')

  writeFileSync(join(site.folder, 'slides.html'), await copySnippet(page))
  const slides = (await site.open('slides.html', { ...PROJECTOR, reducedMotion: 'reduce' })).frameLocator(
    'iframe',
  )
  await sees(slides, 'Crash the coordinator')
  expect(await slides.getByText('A small course').count()).toBe(0)
})

test('snippets work on another origin, also without storage, and a wrong name is reported', async () => {
  const base = await serve(({ url }, response) => {
    const file = join(site.folder, new URL(url!, base).pathname)
    response.end(existsSync(file) ? readFileSync(file) : '')
  })
  let html = ''
  const outside = await serve((_, response) => response.setHeader('content-type', 'text/html').end(html))
  const page = await site.open(
    base.slice('http://127.0.0.1:'.length) + LESSON,
    PROJECTOR,
    'http://127.0.0.1:',
  )
  const frame = page.frameLocator('iframe')
  await page.locator('.lesson-progress').waitFor()
  await click(page, 'More')
  const figure = await copySnippet(page)
  await page.locator('.challenge .primary').click()
  await sees(page, '0 of 4 steps')
  const puzzle = await copySnippet(page)

  html = figure
  await page.goto(outside)
  expect(await page.locator('iframe').getAttribute('title')).toBe('Figure 1.1 A title="quoted" crash')
  await frame.locator('.is-lecture figcaption').click()
  await page.keyboard.press('PageDown')
  await sees(frame, 'Step 1 of 3')
  expect(await frame.locator('body').innerText()).not.toMatch(/Menu|prose|A small course/)
  await page.keyboard.press('Escape')
  await page.waitForFunction('document.activeElement === document.body')

  html = puzzle.replace('<iframe', '<iframe sandbox="allow-scripts"')
  await page.reload()
  await frame.getByText('0 of 4 steps').click()
  for (const step of [1, 2, 3, 4]) {
    await page.keyboard.press('PageDown')
    await sees(frame, `${step} of 4 steps`)
  }
  await sees(frame, /The solution was shown/)

  html = figure.replace('run-doubt', 'run-gone')
  await page.reload()
  await sees(frame, /nothing to embed under the name “run-gone”/)
})
