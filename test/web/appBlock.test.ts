// @module-tag long
/** Follows a reader through a `ts app` block in Chromium, on the website and on a notebook's live page. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { fence, MARKUP, runIn } from './liveNotebook.ts'
import { seriousViolations, useSite } from './site.ts'

const SEATS = `// Figure: Two buyers
const db = createPostgres('CREATE TABLE seats (id int PRIMARY KEY, owner text); INSERT INTO seats VALUES (7, NULL)')
async function book(user: string, condition: string) {
  const { rows } = await db.query('SELECT owner FROM seats WHERE id = 7')
  if (rows[0].owner) return false
  return (await db.query('UPDATE seats SET owner = $1 WHERE id = 7' + condition, [user])).rowCount === 1
}
const race = (condition: string) => ({
  requests: { ann: () => book('ann', condition), bob: () => book('${MARKUP}', condition) },
  atEnd: { OneWinner: ({ ann, bob }) => !(ann === true && bob === true) },
  faults: { crashes: 1 },
})
checkApp('bug', { ...race(''), expect: 'OneWinner' })
checkApp('fix', race(' AND owner IS NULL'))`

const ENDLESS = `const redis = createRedis()
async function append(name) { for (let i = 0; i < 20; i++) await redis.rpush('log', name) }
checkApp('long', { requests: { a: () => append('a'), b: () => append('b') }, atEnd: { Any: () => true }, maxStates: 1e8 })`

const NOTEBOOK = `# Seats\n${fence('ts app id=seats', SEATS)}`
const lesson = (id: string, body: string): string =>
  `---\ntitle: ${id}\nunit: One\nminutes: 5\n---\n\nSome text.\n${body}`

const site = useSite({
  files: {
    'lessons/01-seats.md': lesson('seats', fence('ts app id=seats', SEATS)),
    'lessons/02-plain.md': lesson('plain', fence('scenario id=plain', 'cluster two-phase-commit tm rm1')),
  },
})

const click = (scope: Locator, name: string | RegExp): Promise<void> =>
  scope.getByRole('button', { name }).click()

async function openBlock(name: string, width = 1200): Promise<{ page: Page; block: Locator }> {
  const page = await site.open(name, { viewport: { width, height: 800 } })
  const block = page.locator('#run-seats.is-mounted')
  await block.waitFor()
  return { page, block }
}

function listScripts(page: Page): Promise<string[]> {
  return page.evaluate("[...document.scripts].map(({ src }) => src.split('/').at(-1))")
}

function exportNotebook(source: string, output: string, ...flags: readonly string[]): string {
  writeFileSync(join(site.folder, 'note.md'), source)
  const { status, stderr } = runIn(site.folder, 'export', 'note.md', '-o', output, ...flags)
  expect(status, stderr).toBe(0)
  return readFileSync(join(site.folder, output), 'utf8')
}

async function run(block: Locator, source: string): Promise<void> {
  await block.locator('.cm-content').fill(source)
  await block.locator('.is-stale').waitFor({ state: 'attached' })
  await block.locator('.tool.run').click()
}

test('a reader steps through the bug by keyboard and switches to the fix, which loads no worker', {
  tags: 'ci',
}, async () => {
  const { page, block } = await openBlock('01-seats.html', 390)
  const figure = block.locator('.fig-run')
  expect(await figure.innerText()).toContain('bug: OneWinner is violated')

  await block.getByRole('slider').press('Home')
  expect(await figure.locator('[data-row]:visible').count()).toBe(0)
  expect(await figure.locator('.app-state').innerText()).toMatch(/7\s+NULL/)
  for (let step = 0; step < 3; step++) await page.keyboard.press('ArrowRight')
  expect(await figure.locator('.app-caption').innerText()).toMatch(/^Step 3 of 4 ann runs line 6: UPDATE/)
  expect(await figure.locator('.app-state').innerText()).toMatch(/7\s+'ann'\s+was NULL/)
  expect(await block.locator('[data-line].is-current').innerText()).toMatch(/^ 6 .*UPDATE/)

  await click(figure, 'fix')
  expect(await figure.innerText()).toMatch(/fix: OneWinner held.*0 rows/s)
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('[document.documentElement.scrollWidth, self.hacked]')).toEqual([390, undefined])
  expect((await listScripts(page)).filter((name) => /^app|^compiler/.test(name))).toEqual(['app.js'])
})

test('an edit can be run, stopped and corrected, and survives a reload', async () => {
  const { page, block } = await openBlock('01-seats.html')
  const status = block.locator('.tools .status')
  await click(block, 'Edit')
  await run(block, ENDLESS)
  await status.getByText(/Searching: [\d,]+ states/).waitFor()
  await click(block, 'Stop')
  await status.getByText('Stopped').waitFor()

  await run(block, 'const a = 1\nconst b = )')
  await status.getByText('The cell failed').waitFor()
  expect(await block.locator('.fig-run').innerText()).toContain('2  const b = )')

  await run(block, SEATS.replace('AND owner IS NULL', 'AND true'))
  await status.getByText(/^Ran in/).waitFor()
  await click(block.locator('.fig-run'), 'fix')
  expect(await block.locator('.fig-run').innerText()).toContain('✗ fix: OneWinner is violated')

  await page.reload()
  await block.locator('.cm-content').getByText('AND true').waitFor()
  await click(block, 'Reset')
  await block.locator('.is-stale').waitFor({ state: 'detached' })
  expect(await page.locator('.earlier-edits').count()).toBe(0)
  await click(block, 'Undo')
  await block.locator('.cm-content').getByText('AND true').waitFor()
})

test('on a live page, a reader takes over, injects a fault, undoes it, and breaks the invariant', {
  tags: 'ci',
}, async () => {
  exportNotebook(NOTEBOOK, 'live.html', '--live')
  const { page, block } = await openBlock('live.html', 390)
  await block.getByRole('slider').press('Home')
  await click(block, 'Take over')
  await click(block.getByRole('group', { name: /1 crash left/ }), 'bob crashes')
  await click(block, 'Undo')
  await click(block, /^bob runs line 4/)
  await block.getByRole('button', { name: /^bob runs line 6/ }).waitFor()
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)

  // The first move has the focus.
  for (const next of [/^ann runs line 4/, /^ann runs line 6/, /^bob runs line 6/]) {
    await block.locator('.app-move:focus', { hasText: next }).waitFor()
    await page.keyboard.press('Enter')
  }
  expect(await block.locator('.app-outcome').innerText()).toBe('✗ OneWinner is violated')
  expect(await page.evaluate('self.hacked')).toBeUndefined()
  await click(block, 'Back to the figure')
  expect(await block.locator('.app-caption').innerText()).toBe('Before the first step')
})

test('a reader takes over from the beginning, whatever step is shown, and can start over', async () => {
  const { block } = await openBlock('01-seats.html')
  await block.getByRole('slider').press('ArrowLeft')
  await click(block, 'Take over')
  await click(block, /^ann runs line 4/)
  await click(block, /^bob runs line 4/)
  await block.getByRole('button', { name: /^bob runs line 6/ }).waitFor()
  await click(block, 'Start over')
  await block.getByRole('button', { name: /^bob runs line 4/ }).waitFor()
  expect(await block.getByRole('button', { name: /runs line 4/ }).count()).toBe(2)
})

test('without scripts, a page has the numbered code and the result of every check', async () => {
  const page = await site.open('01-seats.html', { javaScriptEnabled: false })

  expect(await page.locator('#run-seats').innerText()).toMatch(
    / 4 {4}const \{ rows \}.*✗ bug.*SELECT.*✓ fix/s,
  )
})

test('Markdown keeps every line of the block, because its results cite them by number', () => {
  expect(exportNotebook(NOTEBOOK, 'out.md')).toContain(fence('ts app id=seats', SEATS))
})

test('a page without a block gets none of this code', { tags: 'ci' }, async () => {
  const page = await site.open('02-plain.html')
  await page.locator('.fig.is-live').waitFor()
  const live = exportNotebook(`# Plain\n${fence('ts id=sum', '40 + 2')}`, 'plain.html', '--live')

  expect((await listScripts(page)).filter((name) => name.startsWith('app'))).toEqual([])
  expect(live).not.toMatch(/data-path="web\/(?:app|compiler)/)
  const hasChecker = (name: string): boolean =>
    /clientRetries|SqlError/.test(readFileSync(join(site.folder, 'web', `${name}.js`), 'utf8'))
  expect(['page', 'lesson', 'cells', 'player', 'kernel', 'appWorker'].filter(hasChecker)).toEqual([
    'appWorker',
  ])
})
