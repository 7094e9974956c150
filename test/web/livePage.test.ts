/** Follows a colleague through a notebook's live page in Chromium, from `file:` and offline. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { launchChromium } from '../e2e/launchChromium.ts'
import { fence, runIn, SEATS } from './liveNotebook.ts'
import { seriousViolations } from './site.ts'

const NAME = `"><img src=x onerror=hacked=1> 'seats.md`
/** The byte order mark and the line endings must survive the download. */
const SOURCE = `\ufeff${SEATS}${fence('ts id=sum', '40 + 2')}`.replaceAll('\n', '\r\n')
const BUILT_IN = `# Commit\n${fence('scenario id=commit', 'cluster two-phase-commit tm rm1\nrequest client tm begin tx=t1\nexplore AC1')}`

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
const problems: string[] = []
let browser: Browser

function publish(name: string, source: string, page: string, ...flags: readonly string[]): void {
  writeFileSync(join(folder, name), source)
  const { status, stderr } = runIn(folder, ...flags, 'export', name, '--live', '-o', page)
  expect(status, stderr).toBe(0)
}

beforeAll(async () => {
  publish(NAME, SOURCE, 'seats.html')
  browser = await launchChromium()
})
afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()))
  expect(problems.splice(0)).toEqual([])
})
afterAll(async () => {
  await browser?.close()
  rmSync(folder, { recursive: true })
})

async function open(name: string, options: BrowserContextOptions = {}): Promise<Page> {
  const address = pathToFileURL(join(folder, name)).href
  const context = await browser.newContext({ offline: true, reducedMotion: 'reduce', ...options })
  context.setDefaultTimeout(55_000)
  context.on('weberror', (error) => problems.push(String(error.error())))
  context.on('console', (message) => problems.push(message.text()))
  context.on('request', (request) => {
    const url = request.url()
    if (url !== address && !/^(?:blob|data):/.test(url)) problems.push(`requested ${url}`)
  })
  const page = await context.newPage()
  await page.goto(address)
  return page
}

const click = (scope: Locator, name: string): Promise<void> => scope.getByRole('button', { name }).click()
const verdict = (figure: Locator): Promise<string> =>
  figure.locator('.fig-verdicts > [aria-live]').innerText()

/** Replaces the commands of a cell, runs them, and returns the figure's text. */
async function rerun(figure: Locator, commands: string): Promise<string> {
  await figure.locator('.cm-content').fill(commands)
  await figure.locator('.is-stale').waitFor({ state: 'attached' })
  await figure.locator('.tool.run').click()
  await figure.locator('.is-stale').waitFor({ state: 'detached' })
  return figure.locator('.fig-run').innerText()
}

test('a colleague steps, flips the fix, takes over, edits and downloads, and nothing is stored', async () => {
  const page = await open('seats.html', { viewport: { width: 390, height: 800 } })
  const figure = page.locator('#run-race.is-live')
  expect(await verdict(figure)).toBe('oversold.')
  await click(figure, 'Previous step')
  expect(await figure.locator('.fig-story').innerText()).toMatch(
    /^Step 1 of 2\s+server receives “book” from ann/,
  )
  expect(await figure.locator('.fig-step:visible').count()).toBe(0)
  await click(figure, 'All steps')
  expect(await figure.locator('.fig-step:visible').count()).toBe(3)

  await figure.getByLabel('Count the seats').click()
  expect(await verdict(figure)).toContain('Holds in all 4 states')
  await figure.getByRole('button', { name: 'Take over' }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)

  await click(figure, 'Take over')
  await click(figure, 'Share')
  const shared = await figure.locator('dialog input').inputValue()
  expect(shared).toMatch(/^replay sb/)
  await click(figure.locator('dialog'), 'Close')
  await click(figure, 'Back to the figure')

  await click(figure, 'Edit')
  const oneBuyer = 'cluster seats\nrequest ann server book\nexplore\nshow code book'
  expect(await rerun(figure, oneBuyer)).toMatch(/Holds in all 2 states.*state\.seats -= 1/s)
  expect(await rerun(figure, shared)).toContain('server receives “book”')
  expect(await rerun(figure, 'cluster zab\nshow code')).toContain("doesn't include the source of zab")

  const [download] = await Promise.all([page.waitForEvent('download'), page.locator('.download').click()])
  expect(readFileSync(await download.path())).toEqual(
    Buffer.from(SOURCE.replace(' <!-- a hidden remark -->', '')),
  )
  expect(await page.locator('.download').getAttribute('download')).toBe(NAME)

  expect(await page.locator('#run-sum').innerText()).toContain('42')
  expect(await page.locator('#run-sum button, .lecture-embed, a:not([href^="data:"])').count()).toBe(0)
  const stored =
    'indexedDB.databases().then((all) => all.length + localStorage.length + sessionStorage.length)'
  expect(await page.evaluate(stored)).toBe(0)
  expect(await page.evaluate('self.hacked')).toBeUndefined()
})

test('without scripts, and in print, it has the result of each setting and no controls', async () => {
  const printed = await open('seats.html')
  await printed.locator('.take-over').waitFor()
  await printed.emulateMedia({ media: 'print' })
  for (const page of [printed, await open('seats.html', { javaScriptEnabled: false })]) {
    expect(await page.locator('main').innerText()).toMatch(/seats: off\s+oversold.*seats: on\s+Holds.*42/s)
    expect(await page.locator('button:visible, input:visible').count()).toBe(0)
  }
})

test('a page in Chinese reruns and quotes a built-in protocol', async () => {
  publish('commit.md', BUILT_IN, 'commit.html', '--language', 'zh-CN')
  const figure = (await open('commit.html')).locator('#run-commit.is-live')
  await click(figure, '编辑')
  const text = await rerun(
    figure,
    'cluster two-phase-commit tm rm1\ncrash rm1\nshow code forceVote\ncrash rm1',
  )
  expect(text).not.toMatch(/already|is down/)
  expect(text).toMatch(/\p{Script=Han}/u)
  expect(await rerun(figure, 'cluster two-phase-commit\nshow code forceVote')).toContain('commit/')
})
