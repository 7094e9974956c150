/** Follows the course map on a phone, and tests link previews, the Back button and the families' pictures. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { newSession } from '../../cli/course/kernels/newSession.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { seriousViolations, useSite } from './site.ts'

const PHONE = { viewport: { width: 390, height: 700 }, reducedMotion: 'reduce' } as const
const lesson = (title: string, unit: string): string =>
  `---\ntitle: ${title}\nunit: ${unit}\nminutes: 5\nsources: []\n---\n\nClocks & "causes" disagree.\n\n\`\`\`predict id=guess\nDo they?\n- [x] They do :: Right.\n- [ ] Never :: Wrong.\n\`\`\`\n`

const site = useSite({
  files: {
    'course.yaml': 'id: small\ntitle: A small course\nassignments:\n  hw1:\n    exercises: [store-durable]\n',
    'lessons/01-order.md': lesson('Order', 'Tools'),
    'lessons/02-quorums.md': lesson('Quorums', 'Trade-offs'),
  },
  copies: { 'exercises/01-chat': 'exercises/02-vector-clock', 'exercises/shared': 'exercises/shared' },
  flags: ['--site-url', 'https://example.org/course', '--repository', 'https://example.org/code'],
})

const follow = (page: Page, name: string | RegExp) =>
  page.getByRole('main').getByRole('link', { name }).first().click()
const showPane = (page: Page, name: string) => page.getByRole('tab', { name }).click()
const unit = (page: Page, name: string) => page.locator('.unit', { hasText: name })

test('the map starts the course, continues it, and leads to the project and back', async () => {
  const page = await site.open('index.html', PHONE)
  await page.locator('.unit:not([open])', { hasText: 'Trade-offs' }).waitFor()
  const start = await page.getByRole('link', { name: 'Start the course' }).first().boundingBox()
  expect(start!.y).toBeLessThan(500)
  await follow(page, 'Start the course')
  await page.getByRole('button', { name: 'They do' }).click()
  await page.getByText('You have finished this lesson').waitFor()
  await page.locator('.bar a').click()
  await page.getByText('1 of 2 lessons · 0 of 1 exercise · 0 of 1 stage').waitFor()
  expect(await unit(page, 'Tools').locator('.count').textContent()).toBe('1 of 1')
  const links = await page.getByRole('link', { name: 'Continue' }).all()
  expect(await Promise.all(links.map((link) => link.getAttribute('href')))).toEqual([
    '02-quorums.html',
    '02-quorums.html',
  ])

  await page.locator('.unit:not([open])', { hasText: 'Tools' }).locator('summary').click()
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
  await follow(page, 'The final project')
  await page.locator('.stages').getByRole('link', { name: 'A durable server' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  await page.goBack()
  await page.getByRole('link', { name: 'Continue' }).first().waitFor()
  expect(await unit(page, 'Tools').getAttribute('open')).toBe('')
})

test('on a phone, the map has its height before its script folds it', async () => {
  const page = await site.open('index.html', PHONE)
  const height = async (): Promise<number> => {
    await page.evaluate('document.fonts.ready')
    return (await page.locator('#course-map').boundingBox())!.height
  }
  await page.locator('.unit:not([open])').first().waitFor()
  const folded = await height()
  await page.route('**/page.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }))
  await page.reload()
  expect(await page.locator('.route.is-live').count()).toBe(0)
  expect(await height()).toBe(folded)
})

test('the editor is one tap away, and a result outlasts a reload', { timeout: 120_000 }, async () => {
  const page = await site.open('exercise-chat.html', PHONE)
  const editor = page.getByRole('textbox', { name: 'Your answer, start.ts' })
  await editor.waitFor()
  await follow(page, 'Reference for ctx')
  await page.getByRole('tab', { name: 'ctx reference', selected: true }).waitFor()
  await page.goBack()
  await page.getByRole('tab', { name: 'Task', selected: true }).waitFor()
  await showPane(page, 'Code')
  expect((await page.locator('.workbench').boundingBox())!.y).toSatisfy((top: number) => top > 0 && top < 150)
  await editor.press('ControlOrMeta+a')
  await page.keyboard.insertText(
    readFileSync(join(packageRoot(), 'exercises/02-vector-clock/hidden/solution.ts'), 'utf8'),
  )
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  const score = await page.locator('.score.good').textContent()

  await page.reload()
  await page.locator('.score.good').waitFor()
  expect(await page.locator('.score.good').textContent()).toBe(score)
  expect(await seriousViolations(page)).toEqual([])
  await page.goto(page.url().replace('exercise-chat', 'exercises'))
  await page
    .getByRole('row', { name: /(\d+) of \1 checks passed/ })
    .locator('[data-done]')
    .waitFor()
})

test('a page has a preview with the published addresses', async () => {
  const page = await site.open('01-order.html')
  const tag = (name: string) => page.locator(`meta[property="og:${name}"]`).getAttribute('content')
  expect(await Promise.all(['description', 'url', 'image'].map(tag))).toEqual([
    'Clocks & "causes" disagree.',
    'https://example.org/course/01-order.html',
    'https://example.org/course/web/preview.png',
  ])
  for (const file of ['web/preview.png', await page.locator('[rel=icon]').getAttribute('href')])
    expect(existsSync(join(site.folder, file!))).toBe(true)
  expect(await page.getByRole('link', { name: 'Source code' }).getAttribute('href')).toBe(
    'https://example.org/code',
  )
  expect(readFileSync(join(site.folder, 'getting-started.html'), 'utf8')).toContain(
    'git clone https://example.org/code ',
  )
})

test('a reload and Back both return to the results of a search', async () => {
  const page = await site.open('search.html')
  await page.locator('#words').fill('quorums')
  await page.reload()
  expect(await page.locator('#words').inputValue()).toBe('quorums')
  await page.locator('#found a').first().click()
  await page.waitForURL((url) => !url.pathname.endsWith('search.html'))
  await page.goBack()
  await page.locator('#found a').first().waitFor()
  expect(await page.locator('#words').inputValue()).toBe('quorums')
})

test("the player pairs a traitor's orders, and Back closes a dialog without leaving it", async () => {
  const session = newSession()
  for (const line of ['cluster oral-messages c l1 l2 l3', 'traitor c tells l2 value=retreat'])
    session.execute(line)
  const page = await site.open(`playground.html#${session.token()}`, PHONE)
  const picture = page.getByRole('region', { name: 'Who told whom what' })
  await picture.locator('.idea').getByText('c told l1 "attack", but l2 "retreat".').waitFor()
  expect(await picture.locator('.id-chip').allTextContents()).toEqual(['attack', 'retreatlie', 'attack'])
  expect(await seriousViolations(page)).toEqual([])
  const share = page.getByRole('button', { name: 'Share', exact: true })
  await share.click()
  await page.getByRole('dialog').waitFor()
  await page.goBack()
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
  await picture.waitFor()

  // A dialog that is closed in another way takes its entry out of the history.
  await share.click()
  await page.getByRole('dialog').press('Escape')
  await expect.poll(() => page.evaluate('history.state')).toBe(null)
})
