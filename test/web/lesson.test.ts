/** Takes a lesson on the website in Chromium, by clicking. */
// @module-tag long
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { seriousViolations, useSite } from './site.ts'
import { SMALL_COURSE } from './smallLesson.ts'

const site = useSite(SMALL_COURSE)
const LESSON = '01-commit.html'

const click = (scope: Page | Locator, name: string | RegExp): Promise<void> =>
  scope.getByRole('button', { name, exact: true }).click()

async function openCommands(cell: Locator): Promise<void> {
  for (const name of [/^More$/, /^(?:Commands|Code)$/]) {
    const toggle = cell.getByRole('button', { name })
    if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click()
  }
}

/** Returns all that a figure says about its run. */
async function outputOf(cell: Locator): Promise<string> {
  const texts = await cell.locator('.fig-verdicts, .fig-steps, .fig-views, .fig-timeline').allTextContents()
  return [await cell.locator('.fig-picture').getAttribute('aria-label'), ...texts].join('')
}

/** Runs a cell, and returns the text of its output. */
async function run(cell: Locator): Promise<string> {
  await openCommands(cell)
  await click(cell, 'Run')
  await cell.locator('.status', { hasText: /^(?!$|Loading|Running|Searching|Edited|Stopped)/ }).waitFor()
  expect(await cell.locator('.status').textContent()).toMatch(/^Ran in|^The cell failed/)
  return outputOf(cell)
}

async function edit(cell: Locator, text: string): Promise<void> {
  await openCommands(cell)
  if ((await cell.getByRole('textbox').count()) === 0) await click(cell, 'Edit')
  await cell.getByRole('textbox').fill(text)
  await cell.getByText('Edited.').waitFor()
}

function storedText(page: Page): Promise<string> {
  return page.evaluate(`(async () => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const [{ name }] = await indexedDB.databases()
    const database = await result(indexedDB.open(name))
    return JSON.stringify(await result(database.transaction('records').objectStore('records').getAll()))
  })()`)
}

test('questions and a challenge are answered by clicking, and are remembered', { tags: 'ci' }, async () => {
  const page = await site.open(LESSON, { viewport: { width: 400, height: 800 } })
  const isShown = (text: string): Promise<boolean> => page.getByText(text).isVisible()
  await page.getByText('0 of 3 done').waitFor()
  expect(await isShown('The zeppelin explains')).toBe(false)
  expect(await page.locator('.predict').getByRole('img').getAttribute('aria-label')).toMatch(/orders/)
  expect(await page.locator('.fig-preview').textContent()).not.toMatch(/zeppelin|violat/i)
  await click(page, 'Never')
  const texts = ['A zeppelin would say', 'has landed', 'One zeppelin is enough', 'The zeppelin explains']
  expect(await Promise.all(texts.map(isShown))).toEqual([true, true, false, true])
  expect(await page.locator('.predict').getByText('Incorrect.').filter({ visible: true }).count()).toBe(1)
  await click(page, 'Only with two crashes')
  expect(await isShown('One zeppelin is enough')).toBe(true)
  expect(await isShown('It depends, or')).toBe(true)

  expect(await isShown('Not even for a zeppelin')).toBe(false)
  await click(page, 'False')
  expect(await Promise.all(['Not even for', 'Correct. Your verdict: False.'].map(isShown))).toEqual([
    true,
    true,
  ])

  await click(page, 'Play the challenge')
  await click(page, 'Lose “begin t1” from client to tm')
  await page.getByText('1 of 4 steps').waitFor()
  await click(page, 'Undo')
  await click(page, 'Deliver “begin t1” from client to tm')
  await click(page, 'Deliver “prepare t1” from tm to rm1')
  await page.getByText('2 of 4 steps').waitFor()
  await click(page, 'Hint')
  expect(await isShown('Think of a zeppelin')).toBe(true)
  await page.locator('.puzzle summary', { hasText: 'Commands' }).click()
  await page.getByPlaceholder('type a command').fill('crash tn')
  await click(page, 'Execute')
  expect(await page.locator('.puzzle pre.bad').textContent()).toMatch(/crash tn\n +\^.*tm/)
  expect(await seriousViolations(page)).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400)
  await click(page, 'Crash tm')
  await page.getByText('Solved in 3 steps').waitFor()

  await page.reload()
  await page.getByText('You have finished this lesson').waitFor()
  expect(await page.locator('.option[aria-pressed=true]').textContent()).toBe('Never')
  expect(await page.locator('#site-menu [data-done]').textContent()).toBe('01 Commit')
  await click(page, 'Play the challenge')
  await page.getByText('Solved in 3 steps').waitFor()
  await click(page, 'Watch the run')
  await page.getByRole('dialog').getByText('NonBlocking').first().waitFor()
})

test("a challenge's solution that was shown doesn't count as solved", async () => {
  const page = await site.open(LESSON)
  for (const name of ['Play the challenge', 'Hint', 'Show a solution']) await click(page, name)
  await page.locator('.pz-verdict', { hasText: 'The solution was shown' }).waitFor()
  await page.reload()
  await page.getByText('Solution shown.').waitFor()
})

test('opening an optional part records its questions for review', async () => {
  const page = await site.open('02-tickets.html')
  const stored = (): Promise<string> => storedText(page)
  await page.locator('.storage-warning').waitFor({ state: 'attached' })
  expect(await stored()).not.toContain('gaps')
  await page.getByText('Gaps', { exact: true }).click()
  await expect.poll(stored, { timeout: 60_000 }).toMatch(/opened[^\]]*gaps/)
})

test('a puzzle is solved by tapping on a phone, and its link shows the solution to someone else', async () => {
  const phone = { viewport: { width: 390, height: 800 }, hasTouch: true }
  const page = await site.open(LESSON, phone)
  const challenge = page.locator('section.challenge')
  const tap = async (name: string): Promise<void> => {
    await challenge.getByRole('button', { name, exact: true }).tap()
    await page.locator('.puzzle[aria-busy=false]').waitFor()
  }
  await tap('Play the challenge')
  expect(await challenge.innerText()).toMatch(/Leave a participant blocked[\s\S]*0 of 4 steps/)
  expect(await challenge.innerText()).not.toMatch(/\bpar\b|NonBlocking|two-phase-commit|request client/)
  await tap('Deliver “begin t1” from client to tm')
  expect(await page.getByRole('group', { name: 'rm1' }).innerText()).toMatch(/prepare\s+from tm/)
  expect(await seriousViolations(page)).toEqual([])
  for (const move of ['Lose “prepare t1” from tm to rm2', 'Deliver “prepare t1” from tm to rm1', 'Crash tm'])
    await tap(move)
  expect(await page.locator('.pz-verdict').innerText()).toMatch(
    /Solved in 4 steps\. Can you do it in 3\?\s+rm1 .* in doubt/,
  )
  await tap('Share this solution')
  expect(await seriousViolations(page)).toEqual([])

  const { hash } = new URL(await page.getByLabel('Link to this solution').inputValue())
  const friend = await site.open(LESSON + hash, phone)
  await friend.getByRole('dialog').getByText('NonBlocking').first().waitFor()
  await click(friend, 'Close')
  expect(await friend.locator('.pz-tools').innerText()).toContain('0 of 4 steps')
})

test('options are shuffled, and an answer is stored by its written position', async () => {
  const page = await site.open(LESSON)
  await click(page, 'Never')
  await page.getByText('1 of 3 done').waitFor()
  const options = await page.locator('.option').allTextContents()
  expect(options).toEqual(['Only with two crashes', 'Never', 'Yes, in a dual write'])
  const stored = await page.evaluate<string>(`new Promise((done) => {
    indexedDB.open('splitbrain/course').onsuccess = ({ target: { result: database } }) => {
      const [name] = database.objectStoreNames
      database.transaction(name).objectStore(name).getAll().onsuccess = ({ target }) => done(target.result.join())
    }
  })`)
  expect(stored).toMatch(/"zeppelin-guess": ?0/)
})

test('a drawing scrolls on a phone', async () => {
  const page = await site.open('02-tickets.html', { viewport: { width: 390, height: 800 } })
  const width = await page
    .locator('pre', { hasText: '-- take --' })
    .evaluate((drawing) => drawing.scrollWidth)
  expect(width).toBeGreaterThan(390)
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
})

test('cells run in any order, and print what the export recorded', { tags: 'ci' }, async () => {
  const page = await site.open(LESSON)
  await page.getByText('0 of 3 done').waitFor()
  for (const id of ['again', 'quoted', 'verdict', 'durable', 'sum']) {
    const cell = page.locator(`#run-${id}`)
    const recorded = await outputOf(cell)
    expect(recorded.trim()).not.toBe('Timeline')
    await cell.locator('.fig-views, .fig-steps, [aria-live], .fig-timeline > div').evaluateAll((parts) => {
      for (const part of parts) part.replaceChildren()
    })
    expect((await run(cell)).replace(/\s/g, ''), id).toBe(recorded.replace(/\s/g, ''))
  }
  await page.getByText('Show the answer').last().click()
  const lab = page.locator('#run-real')
  expect(await lab.innerText()).toMatch(/Redis 7.0.15.*recorded zeppelin/s)
  expect(await lab.getByRole('button').count()).toBe(0)
})

test('a cell is edited, stopped in a search, remembered and reset', async () => {
  const page = await site.open(LESSON)
  const [cell, next] = [page.locator('#run-happy'), page.locator('#run-verdict')]
  await edit(cell, 'cluster two-phase-comit')
  expect(await run(cell)).toContain('Try: two-phase-commit')

  await edit(
    cell,
    'cluster raft-log n1 n2 n3 n4 n5\nexplore ElectionSafety timeouts=9 crashes=3 states=900000000',
  )
  await click(cell, 'Run')
  await cell.getByText(/Searching: [\d,]+ states/).waitFor()
  await click(cell, 'Stop')
  await cell.getByText('Stopped').waitFor()

  await edit(
    cell,
    'cluster dual-write orders inventory\nrequest client orders place tx=t1\ndeliver place\ndeliver deduct\ndrop deducted\nrun 200ms',
  )
  expect(await run(next)).toMatch(/t1 was committed by one process/)
  await page.reload()
  expect(await cell.getByRole('textbox').innerText()).toContain('drop deducted')
  await click(cell, 'Reset')
  expect(await run(next)).not.toMatch(/violated/i)
})

test('an edited protocol changes a verdict, and its mistakes are reported at their line', {
  timeout: 180_000,
}, async () => {
  const page = await site.open(LESSON)
  await openCommands(page.locator('#run-durable'))
  await click(page.locator('#run-durable'), 'Edit the protocol')
  const dialog = page.getByRole('dialog')
  const file = 'commit/twoPhaseCommitParticipant.ts'
  const source = readFileSync(new URL(`../../src/core/protocols/${file}`, import.meta.url), 'utf8')
  const line = source.split('\n').findIndex((text) => text.includes('rule.forceVote(ctx.disk)')) + 1
  const rerunWith = async (replacement: string): Promise<void> => {
    await dialog.getByRole('textbox').press('ControlOrMeta+a')
    await page.keyboard.insertText(source.replace('rule.forceVote(ctx.disk)', replacement))
    await click(dialog, 'Rerun the lesson')
  }
  await dialog.getByText(/Try an experiment.*rule\.\w+, so that /).waitFor()
  await dialog.locator('.cm-marked').first().waitFor()
  await dialog.getByLabel('File').selectOption(file)
  await rerunWith('const = 1')
  await dialog.getByText(`${file}:${line}: Expected identifier`).waitFor()
  await rerunWith('')
  await dialog.getByText(/^Of 5 cells, 1 changed verdict/).waitFor()
  for (const name of ['Restore this file', 'Undo', 'Rerun the lesson']) await click(dialog, name)
  await dialog.getByText(/^Of 5 cells, 1 changed verdict/).waitFor()
  await dialog.getByText(/AC1 held → violated in \d+ steps/).click()
  await dialog.locator('svg:visible').waitFor()
  expect(await seriousViolations(page)).toEqual([])
  expect(await storedText(page), 'the files that are not edited').toContain('"commit/atomicCommit.ts"')
  await click(dialog, 'Close')
  expect(await run(page.locator('#run-durable'))).toContain('Holds in all')
})

test("a course's own protocol runs and plays, from a subfolder of a file host", async () => {
  const types: Record<string, string> = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript' }
  const requested: string[] = []
  const server = createServer(({ url = '' }, response) => {
    requested.push(url)
    if (!url.startsWith('/class/')) return void response.writeHead(404).end()
    response.setHeader('content-type', types[extname(url)] ?? 'application/octet-stream')
    response.end(readFileSync(join(site.folder, url.slice('/class/'.length))))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close().closeAllConnections())
  const host = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const page = await site.open('02-tickets.html', {}, `${host}/class/`)
  const cell = page.locator('#run-ticket')
  expect(await run(cell)).toMatch(/state\.given \+= 1.*ticket 1/s)
  expect(await cell.getByRole('button', { name: 'Edit the protocol' }).count()).toBe(0)
  await click(cell, 'Take over')
  await cell.locator('.fig-player').getByText('n1').first().waitFor()

  const tryFetch = `fetch('${host}/probe', { mode: 'no-cors' }).then(() => 'sent', () => 'refused')`
  const worker = page.workers()[0]!
  expect([await page.evaluate(tryFetch), await worker.evaluate(tryFetch)]).toEqual(['refused', 'refused'])
  expect(await worker.evaluate('origin')).toBe('null')
  expect(requested).not.toContain('/probe')
})

test('without JavaScript, a lesson has its output and folds, and no dead buttons', async () => {
  const page = await site.open(LESSON, { javaScriptEnabled: false })
  expect(await page.locator('main button:visible').count()).toBe(0)
  await page.getByText('Never', { exact: true }).click()
  expect(await page.locator('main').innerText()).toMatch(/tm receives.*A zeppelin would say so/s)
})
